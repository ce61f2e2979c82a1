"""The requests that wait for devices."""

from typing_extensions import TypedDict

from jetbridge.views.sentences import SentenceView
from jetbridge.views.states import QueueState


class QueueEntryView(TypedDict):
    server_id: str
    server_name: str
    project_id: str
    project_name: str
    user_id: str
    user: str
    """The name of the server's owner."""
    flavor: str
    action: str
    devices: int
    position: int | None
    state: QueueState
    """``waiting``, or ``starting`` once it has its devices and no position."""
    reason: str
    """The detail of the ``sentence``."""
    duration_seconds: int | None
    """The length that a member has stated for the turn."""
    starts_with_seconds: int | None
    """The longest duration with which it would start now, if there is one."""
    since: str
    expires_at: str | None
    expected_start: str | None
    moves: bool
    """Whether the server will start on another host."""
    preempted: bool
    cancellable: bool
    sentence: SentenceView


class QueueView(TypedDict):
    queue: list[QueueEntryView]
    project_id: str | None
    """The listed project, or null for all projects."""
    others_waiting: int
    """The number of requests of the projects that are not listed."""
