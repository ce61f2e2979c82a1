"""What a server's guest reports: its readiness, its GPUs and its recipes."""

from typing_extensions import TypedDict

from jetbridge.views.states import GpuStateName, ReadinessState, RecipeState


class GuestCause(TypedDict):
    """``code`` names the cause, for programs. ``message`` has the cause and the next step."""

    code: str
    message: str


class GuestStatus(GuestCause):
    state: ReadinessState


class GuestGpu(GuestCause):
    state: GpuStateName
    product_name: str
    guest_address: str | None
    driver: str | None


class GuestGpus(GuestCause):
    """The status is that of the worst GPU."""

    state: GpuStateName
    gpus: list[GuestGpu]


class GuestRecipe(GuestCause):
    state: RecipeState
    name: str
    title: str


class GuestWarningView(TypedDict):
    code: str
    message: str


class GuestState(TypedDict):
    gpu_state: GuestGpus | None
    """Null for a server without GPUs."""
    recipes: list[GuestRecipe]
    readiness: GuestStatus
    cuda_version: str | None
    pytorch_install: str | None
    """A command for the guest."""
    guest_warnings: list[GuestWarningView]
