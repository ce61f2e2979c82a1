"""A reservation: capacity for some servers of one flavor, for one project and one period."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from dataclasses import dataclass
from datetime import datetime

from jetbridge.errors import Invalid
from jetbridge.model.request_spec import RequestSpec

RESERVATION_HINT = "jetbridge:reservation"
"""With the value "none", a new server stays out of its project's reservations."""


@dataclass(frozen=True)
class Reservation:
    """A reservation.

    ``spec`` and ``amounts`` describe one server. ``hosts`` has each server's host, or "" if that was removed.
    ``missing`` counts the servers for which no host has capacity any more.
    """

    id: str
    name: str
    user: str
    spec: RequestSpec
    amounts: Mapping[str, int]
    start: datetime
    end: datetime
    hosts: tuple[str, ...]
    created_at: datetime
    missing: int = 0
    cancelled: bool = False

    @property
    def project(self) -> str:
        return self.spec.project_id

    @property
    def flavor(self) -> str:
        return self.spec.flavor.flavorid

    @property
    def count(self) -> int:
        return len(self.hosts)

    def status(self, now: datetime) -> str:
        if self.end <= now:
            return "cancelled" if self.cancelled else "ended"
        return "active" if self.start <= now else "scheduled"


def check_reservation_hint(hints: Mapping[str, Sequence[str]]) -> None:
    """Raises ``Invalid``."""
    if RESERVATION_HINT in hints and tuple(hints[RESERVATION_HINT]) != ("none",):
        raise Invalid(
            f"Invalid scheduler hint {RESERVATION_HINT}: its only value is none. Leave it out to use a reservation of"
            " the project for the server's flavor."
        )


def may_use_reservation(spec: RequestSpec) -> bool:
    return tuple(spec.hints.get(RESERVATION_HINT, ())) != ("none",)
