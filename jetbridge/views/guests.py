"""What a server's guest reports: its readiness, its GPUs and its recipes."""

from typing_extensions import TypedDict


class GuestStatus(TypedDict):
    """``code`` names the cause, for programs. ``message`` has the cause and the next step."""

    state: str
    code: str
    message: str


class GuestGpu(GuestStatus):
    """``state`` is ``ready``, ``no_driver``, ``unusable`` or ``unknown``."""

    product_name: str
    guest_address: str | None
    driver: str | None


class GuestGpus(GuestStatus):
    """The status is that of the worst GPU."""

    gpus: list[GuestGpu]


class GuestRecipe(GuestStatus):
    """``state`` is ``pending``, ``running``, ``done``, ``skipped``, ``failed`` or ``not_run``."""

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
    """Its state is ``off``, ``starting``, ``installing``, ``ready``, ``failed`` or ``unknown``."""
    cuda_version: str | None
    pytorch_install: str | None
    """A command for the guest."""
    guest_warnings: list[GuestWarningView]
