"""The services of hosts and controllers that an admin lets guests of the routed network reach."""

from __future__ import annotations

import sqlalchemy as sa
from sqlalchemy.engine import Connection

from jetbridge.db import routed
from jetbridge.db.codec import from_row, to_row
from jetbridge.db.tables import host_allowances
from jetbridge.model.networks.routed import HostAllowance

_t = host_allowances.c


def create(conn: Connection, allowance: HostAllowance) -> None:
    routed.touch(conn)
    conn.execute(host_allowances.insert().values(to_row(host_allowances, allowance)))


def listing(conn: Connection) -> tuple[HostAllowance, ...]:
    rows = conn.execute(sa.select(host_allowances).order_by(_t.port_min, _t.protocol, _t.id))
    return tuple(from_row(HostAllowance, row) for row in rows)


def delete(conn: Connection, allowance_id: str) -> bool:
    """Delete an allowance and return whether it existed."""
    routed.touch(conn)
    return conn.execute(host_allowances.delete().where(_t.id == allowance_id)).rowcount == 1
