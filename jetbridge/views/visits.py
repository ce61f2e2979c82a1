"""A lease on a visit, which runs a stopped server's guest so that its files can be fetched."""

from typing import Literal

from typing_extensions import TypedDict

from jetbridge.views.sentences import SentenceView


class VisitView(TypedDict):
    id: str
    """The lease's id."""
    server: str
    """The server's id."""
    state: Literal["starting", "running", "ending", "ended"]
    """A tunnel reaches the guest while it is ``running``. The server is as it was once the last lease has ``ended``."""
    lease_seconds: int
    """The lease ends this long after its last renewal."""
    ended_by: Literal["done", "start", "stop", "room", "failure"] | None
    """``start`` is the server's own turn or the end of its wait. ``room`` is another server that needs the memory."""
    sentence: SentenceView | None
    """Why it has failed."""


class VisitResult(TypedDict):
    visit: VisitView
