"""The plan and the progress of a host's drain."""

from typing import Literal

from typing_extensions import TypedDict

from jetbridge.views.states import MoveState


class PlannedMove(TypedDict):
    id: str
    name: str
    project_id: str
    destination: str | None
    reason: str | None
    """Why it cannot move, waits or has failed."""


class PlannedServerMove(PlannedMove):
    status: str
    flavor: str
    restarts: bool
    is_starting: bool
    """Its start goes on at the destination."""
    job_id: str | None
    """The job that runs on it. After that, the server moves released, and needs no free GPU."""


class PlannedVolumeMove(PlannedMove):
    kind: Literal["volume", "snapshot"]
    size: int
    """In GiB."""


class DrainPlan(TypedDict):
    host: str
    servers: list[PlannedServerMove]
    volumes: list[PlannedVolumeMove]
    """The volumes and snapshots that no server takes along."""


class MoveProgress(TypedDict):
    state: MoveState
    moved: bool
    progress: int | None
    """In percent, while it moves."""


class ServerMove(PlannedServerMove, MoveProgress):
    pass


class VolumeMove(PlannedVolumeMove, MoveProgress):
    pass


class DrainView(TypedDict):
    id: int
    host: str
    running: bool
    cancelled: bool
    started_at: str
    servers: list[ServerMove]
    volumes: list[VolumeMove]


class LatestDrain(TypedDict):
    drain: DrainView | None


class StartedDrain(TypedDict):
    drain: DrainView
