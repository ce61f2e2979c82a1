"""Decides whether a joined host counts as up, from how its last sessions ended."""

from __future__ import annotations

from dataclasses import dataclass

STABLE_SECONDS, MAX_FAILURES = 30.0, 3
"""A session has failed if it ends before ``STABLE_SECONDS``. After ``MAX_FAILURES`` in a row, the host is unstable."""


@dataclass(frozen=True)
class Stability:
    """``cause`` and ``was_ready`` describe the last of the failed sessions."""

    failures: int = 0
    cause: str = ""
    was_ready: bool = False

    def after(self, cause: str | None, seconds: float, *, was_ready: bool) -> Stability:
        """Account for a session that has ended. ``cause`` is None if its agent was stopped."""
        if cause is None or (was_ready and seconds >= STABLE_SECONDS):
            return Stability()
        return Stability(self.failures + 1, cause, was_ready)

    def counts_as_up(self, ready_seconds: float | None) -> bool:
        """Return whether a session may write heartbeats. ``ready_seconds`` is None until it serves.

        An unstable host must first get further than it did the last time.
        """
        if self.failures < MAX_FAILURES:
            return True
        return ready_seconds is not None and (not self.was_ready or ready_seconds >= STABLE_SECONDS)

    @property
    def problem(self) -> str | None:
        if self.failures < MAX_FAILURES:
            return None
        return f"its sessions keep ending, the last one because {self.cause}"
