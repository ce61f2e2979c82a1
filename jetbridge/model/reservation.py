"""A reservation: capacity for some servers of one flavor, for one project and one period."""

from __future__ import annotations

from collections.abc import Iterable, Mapping, Sequence
from dataclasses import dataclass, replace
from datetime import datetime, timedelta

from jetbridge.errors import Invalid
from jetbridge.model.footprint import restored
from jetbridge.model.request_spec import RequestSpec
from jetbridge.model.waiting import is_preemptible
from jetbridge.views.states import ReservationStatus

RESERVATION_HINT = "jetbridge:reservation"
"""With the value "none", a new server stays out of its project's reservations."""
OUT_OF_SERVICE = "a device or host is out of service, or is not handed over in time"
"""Why a reservation is at risk, unless it has its own ``risk``."""


@dataclass(frozen=True)
class Reservation:
    """A reservation.

    ``spec`` and ``amounts`` describe one server. ``hosts`` has each server's host, or "" if that was removed.
    ``missing`` counts the servers for which no host has capacity any more, and ``risk`` may say why. ``server`` is the
    existing server that it was made for.

    It bears the hand-over with reservations that were granted before it: its devices may be ready ``delay`` seconds after
    its start, and its servers stop ``early`` seconds before its end. Once ``closed``, it has ended whatever the clock says.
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
    server: str | None = None
    delay: int = 0
    early: int = 0
    closed: bool = False
    risk: str | None = None

    @property
    def project(self) -> str:
        return self.spec.project_id

    @property
    def flavor(self) -> str:
        return self.spec.flavor.flavorid

    @property
    def count(self) -> int:
        return len(self.hosts)

    @property
    def ready(self) -> datetime:
        return self.start + timedelta(seconds=self.delay)

    @property
    def stop(self) -> datetime:
        return self.end - timedelta(seconds=self.early)

    def following(self, request: RequestSpec | None) -> Reservation:
        """Return the reservation with its server's present request, unless that cannot be reserved."""
        if request is None or is_preemptible(request.full_flavor):
            return self
        return replace(self, spec=replace(restored(request), force_host=None, home=None))

    def needs_the_same_as(self, other: Reservation) -> bool:
        return _resources(self.spec) == _resources(other.spec)

    def has_ended(self, now: datetime) -> bool:
        return self.closed or self.end <= now

    def status(self, now: datetime) -> ReservationStatus:
        if self.has_ended(now):
            return "cancelled" if self.cancelled else "ended"
        return "active" if self.start <= now else "scheduled"


def _resources(spec: RequestSpec) -> tuple[object, ...]:
    devices = {each.request_id: each for each in spec.pci_requests}
    groups = {each.requester_id: replace(each, providers=()) for each in spec.groups}
    return spec.flavor, spec.numa_topology, devices, groups


def whole_length(reservation: Reservation, others: Iterable[Reservation], gap: timedelta) -> timedelta:
    """Return the length of the reservation together with those of its project and flavor that adjoin it, and so on."""
    start, end = reservation.start, reservation.end
    same = [each for each in others if (each.project, each.flavor) == (reservation.project, reservation.flavor)]
    for each in sorted(same, key=lambda each: each.start):
        if end <= each.start <= end + gap:
            end = each.end
    for each in sorted(same, key=lambda each: each.end, reverse=True):
        if start - gap <= each.end <= start and not each.cancelled:
            start = each.start
    return end - start


def check_reservation_hint(hints: Mapping[str, Sequence[str]]) -> None:
    """Raises ``Invalid``."""
    if RESERVATION_HINT in hints and tuple(hints[RESERVATION_HINT]) != ("none",):
        raise Invalid(
            f"Invalid scheduler hint {RESERVATION_HINT}: its only value is none. Leave it out to use a reservation of"
            " the project for the server's flavor."
        )


def may_use_reservation(spec: RequestSpec) -> bool:
    return tuple(spec.hints.get(RESERVATION_HINT, ())) != ("none",)
