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
    deadline: str | None
    latest: str | None
    """The deadline that the owner can reach by extending."""
    seconds_left: int | None


class DeadlineList(TypedDict):
    deadlines: list[DeadlineView]
