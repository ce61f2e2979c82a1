"""The recipes that a new server can run."""

from typing_extensions import TypedDict


class LicenceView(TypedDict):
    """A recipe needs its acceptance only for a GPU of this PCI vendor."""

    name: str
    vendor_id: str
    title: str
    url: str


class OfferedRecipe(TypedDict):
    name: str
    title: str
    description: str
    default_with_gpu: bool
    licence: LicenceView | None


class RecipeList(TypedDict):
    recipes: list[OfferedRecipe]
    uses_nvidia_repository: bool
