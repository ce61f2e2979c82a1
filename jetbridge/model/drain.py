"""The planned move of one server, volume or snapshot during a drain."""

from __future__ import annotations

from dataclasses import dataclass
from typing import Any, Literal

MoveState = Literal["blocked", "waiting", "moving", "confirming", "moved", "skipped", "failed", "cancelled"]


@dataclass
class Move:
    """``summary`` is the plan as the user sees it. ``spec`` is the request spec for the destination.

    ``nics`` are the server's NIC ids at planning time. If they change, the spec is out of date.
    With ``is_volume``, ``server`` is the ID of a volume or snapshot.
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
