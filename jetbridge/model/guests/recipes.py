"""The recipes that a guest can run, and the server properties that choose them. Pure."""

from __future__ import annotations

from collections.abc import Mapping
from typing import NamedTuple

from jetbridge.errors import Invalid
from jetbridge.views.recipes import LicenceView

RECIPES_KEY = "jetbridge:recipes"
LICENCE_KEY = "jetbridge:accept_licence"

GPU_DRIVER, JUPYTER = "gpu-driver", "jupyter"
NONE = "none"
"""Runs no recipe. The guest still reports that it has booted, and its login name."""

SCRIPT = "/run/jetbridge-recipes"
"""The guest's copy of the script. Its arguments name recipes to run at once."""
JUPYTER_UNIT = "jetbridge-jupyter"
JUPYTER_PORT = 18888  # not 8888, which the owner's own Jupyter or container may need
JUPYTER_TOKEN = f"/run/{JUPYTER_UNIT}/token"


class Licence(NamedTuple):
    """A recipe needs its acceptance only for a GPU of this vendor."""

    name: str
    vendor_id: str
    title: str
    url: str

    def view(self) -> LicenceView:
        return {"name": self.name, "vendor_id": self.vendor_id, "title": self.title, "url": self.url}


class Recipe(NamedTuple):
    title: str
    description: str
    default_with_gpu: bool = False
    licence: Licence | None = None


NVIDIA = Licence(
    "nvidia", "10de", "NVIDIA Driver License Agreement", "https://www.nvidia.com/en-us/drivers/nvidia-license/"
)
RECIPES = {
    GPU_DRIVER: Recipe(
        "GPU driver",
        "Installs the driver for an NVIDIA, AMD or Intel GPU. It may reboot the guest once.",
        default_with_gpu=True,
        licence=NVIDIA,
    ),
    JUPYTER: Recipe("JupyterLab", "Installs JupyterLab and starts it at each boot. `jetbridge jupyter` opens it."),
}
"""In the order in which they run."""


def requested(metadata: Mapping[str, str]) -> tuple[str, ...]:
    names = _words(metadata.get(RECIPES_KEY, ""))
    return tuple(name for name in RECIPES if name in names)


def accepts_licence(metadata: Mapping[str, str]) -> bool:
    return metadata.get(LICENCE_KEY) == NVIDIA.name


def check_properties(metadata: Mapping[str, str]) -> None:
    """Raise ``Invalid`` for an unknown recipe or licence."""
    value = metadata.get(RECIPES_KEY, NONE)
    if value != NONE and not RECIPES.keys() >= _words(value):
        raise Invalid(
            f"The property {RECIPES_KEY} cannot be {value!r}. Name recipes with commas between them, as in"
            f" {','.join(RECIPES)}, or give {NONE}."
        )
    if LICENCE_KEY in metadata and not accepts_licence(metadata):
        raise Invalid(
            f"The property {LICENCE_KEY} cannot be {metadata[LICENCE_KEY]!r}. Give {NVIDIA.name} to accept the"
            f" {NVIDIA.title}, or leave it out."
        )


def _words(value: str) -> set[str]:
    return {word.strip() for word in value.split(",")}
