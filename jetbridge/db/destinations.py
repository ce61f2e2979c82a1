"""The destinations outside the routed network that an admin lets guests reach."""

from __future__ import annotations

import sqlalchemy as sa
from sqlalchemy.engine import Connection

from jetbridge.db import routed
from jetbridge.db.codec import from_row, to_row
from jetbridge.db.tables import destinations
from jetbridge.model.networks.outbound_access import Destination

_t = destinations.c


def create(conn: Connection, destination: Destination) -> None:
    routed.touch(conn)
    conn.execute(destinations.insert().values(to_row(destinations, destination)))


def listing(conn: Connection) -> tuple[Destination, ...]:
    rows = conn.execute(sa.select(destinations).order_by(_t.target, _t.privileged_ports, _t.id))
    return tuple(from_row(Destination, row) for row in rows)


def delete(conn: Connection, destination_id: str) -> bool:
    """Delete a destination and return whether it existed."""
    routed.touch(conn)
    return conn.execute(destinations.delete().where(_t.id == destination_id)).rowcount == 1
