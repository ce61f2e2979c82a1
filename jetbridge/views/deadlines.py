"""When a server will be stopped."""

from typing_extensions import TypedDict


class DeadlineView(TypedDict):
    """A server stops at its ``deadline`` or its ``reservation_end``, whichever is earlier."""

    id: str
    name: str
    project_id: str
    reservation_end: str | None
    own_limit_seconds: int | None
    """The time limit that an admin has given this server."""
    limit_seconds: int | None
    """The time limit of each turn: the server's own, or else its flavor's."""
    duration_seconds: int | None
    """The length that a member has stated for this turn, also while its request waits."""
    deadline: str | None
    latest: str | None
    """The deadline that the owner can reach by extending. Null also if no admin has limited it."""
    seconds_left: int | None


class DeadlineList(TypedDict):
    deadlines: list[DeadlineView]
