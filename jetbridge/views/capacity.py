"""How many more servers of each flavor fit."""

from typing import Literal

from typing_extensions import TypedDict


class FlavorCapacity(TypedDict):
    id: str
    name: str
    vcpus: int
    memory_mb: int
    disk_gb: int
    waits: bool
    """Whether a request waits for devices without asking to."""
    max_wait_seconds: int
    time_limit_seconds: int | None
    idle_limit_seconds: int | None
    preemptible: bool
    releases_on_stop: bool
    devices: dict[str, int]
    """One server's devices, by product name, or else by alias or resource class."""
    models: dict[str, int]
    """One server's devices, by the models of the fleet that can serve the request."""
    gpus: dict[str, int]
    """Those of ``models`` that are GPUs, vGPUs or accelerators."""
    gpu_vendors: list[str]
    gpu_ids: list[str]
    vgpu: bool
    moving: int
    """The number of servers that move between hosts, and for which such devices are kept."""
    fits: int
    """The number of servers that the caller can start now."""
    limited_by: Literal["hosts", "quota", "flavor"]
    reason: str | None
    """Why none fits."""


class CapacityList(TypedDict):
    flavors: list[FlavorCapacity]
