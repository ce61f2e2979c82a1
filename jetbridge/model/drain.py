"""The planned move of one server, volume or snapshot during a drain."""

from __future__ import annotations

from dataclasses import dataclass
from typing import Any

from jetbridge.views import states

MoveState = states.MoveState
AWAITS_JOB = "It moves when its job has ended."


@dataclass
class Move:
    """``summary`` is the plan as the user sees it. ``spec`` is the request spec for the destination.

    ``nics`` are the server's NIC ids at planning time. If they change, the spec is out of date.
    With ``is_volume``, ``server`` is the ID of a volume or snapshot.

    A job would not survive the move, so its server is released first, and moves without its GPUs.
    The drain waits for the end of a job unless it is ``interruptible``. None stands for any job.
    """

    server: str
    summary: dict[str, Any]
    state: MoveState
    reason: str | None
    spec: dict[str, Any] | None
    nics: list[int]
    migration: int | None = None  # the operation's id
    is_volume: bool = False
    own_operation: int | None = None  # the server's start or rescue, which moves it in place of a migration
    interruptible: list[str] | None = None
    had_job: bool = False
    release: int | None = None  # the operation that interrupts its job

    def may_interrupt(self, job_id: str) -> bool:
        return self.interruptible is None or job_id in self.interruptible
