"""Keeps the record of reserved devices that are not used, which count as use in the order of the queue."""

from __future__ import annotations

from jetbridge.db import reservations, unused_reservations
from jetbridge.db.connection import Connection
from jetbridge.db.unused_reservations import Unused
from jetbridge.model.reservation import Reservation
from jetbridge.queueing.blockers import unused_places
from jetbridge.queueing.state import State
from jetbridge.queueing.timetable import Timetable
from jetbridge.quota import demand


def changes(conn: Connection, state: State) -> list[tuple[Reservation, Unused]]:
    """Return the reservations whose unused devices differ from the recorded ones, each with those."""
    if not any(each.start <= state.now for each in state.reservations):
        return []
    stored = {each.id: each for each in reservations.current(conn, state.now)}
    recorded = dict.fromkeys(stored, Unused())
    for uuid, period in unused_reservations.current(conn).items():
        recorded[uuid] = Unused(period.devices, period.category, period.counted_devices)
    unused = dict.fromkeys(stored, Unused())
    for place in unused_places(Timetable(state)):
        if (reservation := stored.get(place.reservation)) is None:
            continue
        if devices := min(place.devices, demand.devices_without_ports(reservation.spec)):
            before = unused[reservation.id]
            counted = before.counted_devices + place.counted_devices
            unused[reservation.id] = Unused(before.devices + devices, place.category.value, counted)
    return [(each, unused[uuid]) for uuid, each in stored.items() if unused[uuid] != recorded[uuid]]


def record(conn: Connection, state: State) -> None:
    """Store the changes. Call it under the queue's lock."""
    for reservation, unused in changes(conn, state):
        unused_reservations.end(conn, reservation.id, state.now)
        if unused.devices:
            unused_reservations.begin(conn, reservation, unused, state.now)
