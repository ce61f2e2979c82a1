"""Finds the servers whose resources a refused request could use.

A released server is stopped and holds only its disks, ports and drives (``Footprint.DISKS_ONLY``), so it is left out.
"""

from __future__ import annotations

import sqlalchemy as sa

from jetbridge.db.connection import Connection
from jetbridge.db.kinds import KINDS
from jetbridge.db.tables import NOT_DELETED, instances
from jetbridge.model.server import Footprint, VmState

_i = instances.c
_HAS_DEVICES = sa.or_(*(sa.exists().where(kind.owner == _i.uuid) for kind in KINDS if kind.owner is not None))
_UNRELEASED_SERVERS = (
    sa.select(_i.uuid)
    .where(NOT_DELETED, _i.host.is_not(None), sa.func.coalesce(_i.footprint, "") != Footprint.DISKS_ONLY.value)
    .order_by(sa.case((_i.vm_state == VmState.STOPPED.value, 0), else_=1), _i.id)
)


def find(conn: Connection, *, project_id: str | None, host: str | None, with_devices: bool, limit: int) -> list[str]:
    """Return the UUIDs of servers that are not released, stopped ones first. None means any project, or any host."""
    query = _UNRELEASED_SERVERS.where(_HAS_DEVICES) if with_devices else _UNRELEASED_SERVERS
    if project_id is not None:
        query = query.where(_i.project_id == project_id)
    if host is not None:
        query = query.where(_i.host == host)
    return list(conn.execute(query.limit(limit)).scalars())
