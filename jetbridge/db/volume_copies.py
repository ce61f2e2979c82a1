"""Stores the copies of local volumes. Lock the volume before changing its rows."""

from __future__ import annotations

import sqlalchemy as sa

from jetbridge.db.codec import from_row, to_row
from jetbridge.db.connection import Connection
from jetbridge.db.tables import operations, volume_copies
from jetbridge.model.operation import IN_PROGRESS, UNFINISHED
from jetbridge.model.volume_copy import CopyRole, VolumeCopy

_t, _b = volume_copies.c, operations.c


def listing(conn: Connection, **equal: str | int) -> list[VolumeCopy]:
    """Return the copies that have these column values."""
    return _load(conn, sa.select(volume_copies).filter_by(**equal))


def arriving(conn: Connection, volume_id: str, *, unless_with: str | None = None) -> VolumeCopy | None:
    """Return the destination of the volume's move, if one is in progress, unless it is part of that server's move."""
    is_running = sa.exists().where(_b.id == _t.operation_id, _b.state.in_(IN_PROGRESS))
    if unless_with is not None:
        is_running = is_running.where(_b.instance_uuid != unless_with)
    query = sa.select(volume_copies).where(_t.volume_id == volume_id, _t.role == CopyRole.INCOMING.value, is_running)
    return next(iter(_load(conn, query)), None)


def move_has_ended(conn: Connection, copy: VolumeCopy) -> bool:
    return conn.execute(sa.select(_b.id).where(_b.id == copy.operation_id, _b.state.in_(UNFINISHED))).first() is None


def save(conn: Connection, copy: VolumeCopy) -> VolumeCopy:
    delete(conn, copy)
    conn.execute(volume_copies.insert().values(to_row(volume_copies, copy, role=copy.role.value)))
    return copy


def delete(conn: Connection, copy: VolumeCopy) -> None:
    conn.execute(volume_copies.delete().where(_t.uuid == copy.uuid, _t.host == copy.host))


def forget(conn: Connection, **equal: str) -> None:
    """Delete the rows that have these column values, so that their files are left alone."""
    conn.execute(volume_copies.delete().filter_by(**equal))


def forget_unless_unconfirmed(conn: Connection) -> None:
    """Like ``forget``, for all copies except the kept ones of moves that wait for their confirmation."""
    waits = sa.exists().where(_b.id == _t.operation_id, _b.state == "waiting")
    conn.execute(volume_copies.delete().where(sa.or_(_t.role != CopyRole.KEPT.value, ~waits)))


def _load(conn: Connection, query: sa.Select[tuple[object, ...]]) -> list[VolumeCopy]:
    rows = conn.execute(query.order_by(_t.volume_id, _t.uuid, _t.host))
    return [from_row(VolumeCopy, row, role=CopyRole(row.role)) for row in rows]
