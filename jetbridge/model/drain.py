"""One server's part in the drain of a host."""

from __future__ import annotations

from dataclasses import dataclass
from typing import Any, Literal

MoveState = Literal["blocked", "waiting", "moving", "confirming", "moved", "skipped", "failed", "cancelled"]


@dataclass
class Move:
    """``summary`` is the plan as the user sees it. ``spec`` requests the new claim, and was built for these ``nics``."""

    server: str
    summary: dict[str, Any]
    state: MoveState
    reason: str | None
    spec: dict[str, Any] | None
    nics: list[int]
    migration: int | None = None  # the operation's id
