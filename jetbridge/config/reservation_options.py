"""Options of reservations."""

from __future__ import annotations

from dataclasses import dataclass

from jetbridge.config.setting import flag, integer

MAX_DAYS = 3650


@dataclass(frozen=True)
class ReservationOptions:
    reservations_enabled: bool | None = flag(
        "[reservations]enabled",
        None,
        "Allow reservations. Any request may then be refused for resources that are reserved."
        " If it is unset, `jetbridge allow reserve` decides.",
    )
    reservations_max_duration_hours: int = integer(
        "[reservations]max_duration_hours", 168, "The longest reservation of a member, in hours.", maximum=MAX_DAYS * 24
    )
    reservations_max_advance_days: int = integer(
        "[reservations]max_advance_days", 30, "How many days ahead a member's reservation may start.", maximum=MAX_DAYS
    )
    reservations_max_per_project: int = integer(
        "[reservations]max_per_project", 20, "The most scheduled and active reservations of a project.", maximum=10_000
    )
