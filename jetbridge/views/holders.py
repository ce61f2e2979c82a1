"""Who has the GPUs, and who waits for them."""

from typing import Literal

from typing_extensions import TypedDict

HolderState = Literal["held", "borrowed", "reserved", "waiting", "free", "offline", "lost"]


class HolderView(TypedDict):
    """Some GPUs of one model. Where names are hidden, one row counts all other projects, and its names are null."""

    model: str
    count: int
    state: HolderState
    """``borrowed`` GPUs are given back when others need them.
    ``reserved`` GPUs are the unused ones of an active reservation. ``waiting`` ones are requested in the queue.
    ``offline`` ones are held on a host that is down, so no deadline frees them. ``lost`` ones are missing or do not
    respond, and their server has yet to give them up."""
    user: str | None
    project: str | None
    name: str | None
    """Of the server or the reservation."""
    server_id: str | None
    """Null unless the caller can look up the server."""
    until: str | None
    """The end of the turn or the reservation, or the expected start of a request. A count has the earliest known one."""
    position: int | None
    """In the queue. A count has the first one."""


class HolderList(TypedDict):
    holders: list[HolderView]
    hides_names: bool
    """Whether a row counts other projects, because the admin has not chosen to show their names."""
