"""Keeps the record of reserved devices that are not used, which count as use in the order of the queue."""

from __future__ import annotations

from collections import Counter

from jetbridge.db import reservations, unused_reservations
from jetbridge.db.connection import Connection
from jetbridge.db.unused_reservations import Unused
from jetbridge.model.reservation import Reservation
from jetbridge.queueing.blockers import unused_places
from jetbridge.queueing.state import State
from jetbridge.queueing.timetable import Timetable
from jetbridge.quota import demand


def changes(conn: Connection, state: State) -> list[tuple[Reservation, int]]:
    """Return the reservations whose number of unused devices differs from the recorded one, each with that number."""
    if not any(each.start <= state.now for each in state.reservations):
        return []
    stored = {each.id: each for each in reservations.current(conn, state.now)}
    recorded = Counter({uuid: period.devices for uuid, period in unused_reservations.current(conn).items()})
    unused = Counter[str]()
    for place in unused_places(Timetable(state)):
        if place.reservation in stored:
            unused[place.reservation] += min(
                place.devices, demand.devices_without_ports(stored[place.reservation].spec)
            )
    return [(each, unused[uuid]) for uuid, each in stored.items() if unused[uuid] != recorded[uuid]]


def record(conn: Connection, state: State) -> None:
    """Store the changes. Call it under the queue's lock."""
    for reservation, devices in changes(conn, state):
        unused_reservations.end(conn, reservation.id, state.now)
        if devices:
            unused_reservations.begin(conn, reservation, Unused(devices, counted_devices=devices), state.now)
