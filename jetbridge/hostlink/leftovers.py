"""The calls that an ended session has left running on a joined host."""

from __future__ import annotations

from collections.abc import Sequence
from concurrent.futures import Future


class Leftovers:
    """Keeps the names of the locks under which the control plane made each call. The next session holds them."""

    def __init__(self) -> None:
        self.calls: dict[Future[None], Sequence[str]] = {}

    def locks(self) -> list[str]:
        """Return the locks of the calls that are still running."""
        return sorted({name for names in self.calls.copy().values() for name in names})

    def add(self, call: Future[None], locks: Sequence[str]) -> None:
        self.calls[call] = locks
        call.add_done_callback(self.calls.pop)
