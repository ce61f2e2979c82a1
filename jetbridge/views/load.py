"""A server's load, and its release for being idle."""

from typing_extensions import TypedDict


class LoadFigures(TypedDict):
    """GPUs and CPUs are in percent, disk and network in bytes per second. Null means unknown."""

    time: str
    gpu: float | None
    gpu_peak: float | None
    cpu: float | None
    disk: float | None
    network: float | None


class LoadPoint(LoadFigures):
    seconds: int
    """How much of this step was measured."""


class IdleView(TypedDict):
    since: str | None
    limit_seconds: int | None
    release_at: str | None
    """Set once the owner has been warned."""
    only_when_needed: bool
    """The server is released only if a waiting request needs its devices."""
    postponed_until: str | None


class LoadSummary(TypedDict):
    load: LoadFigures | None
    idle: IdleView


class ServerLoad(LoadSummary):
    id: str
    name: str
    reporter: bool
    """Whether the flavor makes the guest report its GPU load."""


class LoadHistory(ServerLoad):
    start: str
    end: str
    step_seconds: int
    history: list[LoadPoint]
