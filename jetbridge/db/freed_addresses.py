"""Holds a freed fixed or floating IP of the routed network for its project for a while.

A host that has lost its link still counts the address among its old security groups, so another project must not get it.
The clients of a floating IP still connect to it.
"""

from __future__ import annotations

from datetime import timedelta

import sqlalchemy as sa
from sqlalchemy.engine import Connection

from jetbridge.db.clock import utcnow
from jetbridge.db.tables import freed_addresses

HOLD = timedelta(hours=24)

_t = freed_addresses.c


def record(conn: Connection, address: str, project_id: str) -> None:
    now = utcnow()
    conn.execute(freed_addresses.delete().where(sa.or_(_t.address == address, _t.freed_at < now - HOLD)))
    conn.execute(freed_addresses.insert().values(address=address, project_id=project_id, freed_at=now))


def is_withheld(conn: Connection, address: str, project_id: str) -> bool:
    return conn.execute(_withheld(project_id).where(_t.address == address)).first() is not None


def withheld(conn: Connection, project_id: str) -> dict[str, timedelta]:
    """Return the addresses that are held for other projects, each with the time since it was freed, longest first."""
    now, query = utcnow(), _withheld(project_id).add_columns(_t.freed_at).order_by(_t.freed_at)
    return {address: now - freed_at for address, freed_at in conn.execute(query)}


def _withheld(project_id: str) -> sa.Select[str]:
    return sa.select(_t.address).where(_t.project_id != project_id, _t.freed_at >= utcnow() - HOLD)
