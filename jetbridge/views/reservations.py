"""Reservations of devices for a period."""

from typing import NotRequired

from typing_extensions import TypedDict

from jetbridge.views.states import ReservationStatus


class IdAndName(TypedDict):
    id: str
    name: str


class ReservationView(TypedDict):
    id: str
    name: str
    project_id: str
    user_id: str
    flavor: IdAndName
    server: IdAndName | None
    """The existing server that the reservation was made for."""
    count: int
    start: str
    end: str
    ready: str
    """When its servers can start. Later than ``start`` if the devices must be handed over first."""
    stop: str
    """When its servers are stopped, at or before ``end``."""
    status: ReservationStatus
    at_risk: bool
    missing: int
    """The number of its servers for which no host has room."""
    risk: str | None
    servers: list[IdAndName]
    """The servers that run in it now."""
    carrying_on: list[IdAndName]
    """The servers that will continue into it from an earlier reservation."""
    hosts: NotRequired[list[str]]
    """Only for callers who may see hosts."""


class ListedReservation(ReservationView):
    project_name: str
    user: str
    """The name of the person who made it."""


class ReservationList(TypedDict):
    reservations: list[ListedReservation]
    enabled: bool
    max_duration_seconds: int | None
    """Null if the caller has no such limit."""
    max_advance_seconds: int | None


class ReservationResult(TypedDict):
    reservation: ReservationView


class CreatedReservation(ReservationResult):
    warning: str | None
