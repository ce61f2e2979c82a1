"""Stores reservations, and which servers run in them. Hold ``db.queue.lock`` to add one or to change its hosts."""

from __future__ import annotations

from collections.abc import Iterable, Sequence
from dataclasses import replace
from datetime import datetime
from typing import Any

import sqlalchemy as sa
from sqlalchemy.engine import Connection

from jetbridge.db import request_specs
from jetbridge.db.clock import utcnow
from jetbridge.db.codec import canonical, decoded
from jetbridge.db.tables import compute_nodes, reservation_servers, reservations
from jetbridge.model.reservation import Reservation

_t, _m, _n = reservations.c, reservation_servers.c, compute_nodes.c
_CHECKSUM = sa.select(sa.func.count(), sa.func.max(_t.updated_at)).where(_t.end_at > sa.bindparam("now"))
_MEMBERS = sa.select(_m.instance_uuid, _m.reservation_uuid)
_DELETE_MEMBERSHIP = reservation_servers.delete().where(_m.instance_uuid == sa.bindparam("server"))


def create(conn: Connection, reservation: Reservation) -> None:
    row = {
        "uuid": reservation.id,
        "name": reservation.name,
        "project_id": reservation.project,
        "user_id": reservation.user,
        "spec": canonical(request_specs.to_json(replace(reservation.spec, force_host=None))),
        "amounts": canonical(dict(reservation.amounts)),
        "nodes": _node_ids_json(conn, reservation.hosts),
        "pinned": reservation.spec.force_host is not None,
        "missing": reservation.missing,
        "cancelled": reservation.cancelled,
        "start_at": reservation.start,
        "end_at": reservation.end,
        "created_at": reservation.created_at,
        "updated_at": reservation.created_at,
    }
    conn.execute(reservations.insert(), row)


def current(conn: Connection, now: datetime, project_id: str | None = None) -> list[Reservation]:
    """Return the reservations that have not ended, in the order in which they were granted."""
    return _find(conn, project_id, _t.end_at > now)


def recent(conn: Connection, project_id: str | None, limit: int) -> list[Reservation]:
    """Return the reservations that end last, whether or not they have ended."""
    return _find(conn, project_id, order=_t.end_at.desc(), limit=limit)


def matching(conn: Connection, key: str, project_id: str | None = None) -> list[Reservation]:
    """Return the reservations with this ID or name."""
    return _find(conn, project_id, (_t.uuid == key) | (_t.name == key))


def checksum(conn: Connection) -> tuple[Any, ...]:
    """Return a value that changes with the current reservations, and is empty if there are none."""
    count, changed = conn.execute(_CHECKSUM, {"now": utcnow()}).one()
    return (count, changed) if count else ()


def place(conn: Connection, uuid: str, hosts: Sequence[str], missing: int, now: datetime) -> None:
    """Store the reservation's hosts, and the number of its servers for which no host has capacity."""
    conn.execute(
        reservations.update()
        .where(_t.uuid == uuid)
        .values(nodes=_node_ids_json(conn, hosts), missing=missing, updated_at=now)
    )


def cancel(conn: Connection, uuid: str, now: datetime) -> None:
    """End a reservation now. One that has not begun is deleted, because no server can have used it."""
    conn.execute(reservations.delete().where(_t.uuid == uuid, _t.start_at > now))
    ended = reservations.update().where(_t.uuid == uuid, _t.end_at > now)
    conn.execute(ended.values(end_at=now, cancelled=True, updated_at=now))


def set_membership(conn: Connection, server_uuid: str, reservation_uuid: str | None) -> None:
    """Record the reservation in which a server is about to start, or with None that it is in none."""
    conn.execute(_DELETE_MEMBERSHIP, {"server": server_uuid})
    if reservation_uuid is not None:
        conn.execute(reservation_servers.insert(), {"instance_uuid": server_uuid, "reservation_uuid": reservation_uuid})


def members(conn: Connection) -> dict[str, str]:
    """Return the reservation in which each server last started. The server may have been released or deleted since."""
    return {row.instance_uuid: row.reservation_uuid for row in conn.execute(_MEMBERS)}


def end_times(conn: Connection, server_uuid: str | None = None) -> dict[str, datetime]:
    """Return the end of the reservation of each of the ``members``, or of one."""
    query = sa.select(_m.instance_uuid, _t.end_at).where(_t.uuid == _m.reservation_uuid)
    rows = conn.execute(query if server_uuid is None else query.where(_m.instance_uuid == server_uuid))
    return {row.instance_uuid: row.end_at for row in rows}


def purge(conn: Connection, before: datetime, *, dry_run: bool) -> int:
    """Delete and count the reservations that ended before this time and that no server is left in."""
    old = _t.end_at < before, ~sa.exists().where(_m.reservation_uuid == _t.uuid)
    if dry_run:
        return conn.execute(sa.select(sa.func.count()).select_from(reservations).where(*old)).scalar_one()
    return conn.execute(reservations.delete().where(*old)).rowcount


def _node_ids_json(conn: Connection, hosts: Iterable[str]) -> str:
    """Return the compute node IDs of the hosts. IDs are stored because they survive a rename."""
    rows = conn.execute(sa.select(_n.host, _n.id).where(_n.host.in_(set(hosts)), _n.deleted == 0))
    ids = {row.host: row.id for row in rows}
    return canonical([ids.get(host, 0) for host in hosts])


def _find(
    conn: Connection,
    project_id: str | None,
    *conditions: sa.ColumnElement[bool],
    order: sa.ColumnElement[Any] = _t.created_at,
    limit: int | None = None,
) -> list[Reservation]:
    query = sa.select(reservations).where(*conditions).order_by(order, _t.uuid).limit(limit)
    rows = conn.execute(query if project_id is None else query.where(_t.project_id == project_id)).all()
    if not rows:
        return []
    node_ids = {node for row in rows for node in decoded(row.nodes)}
    names = {
        row.id: row.host for row in conn.execute(sa.select(_n.id, _n.host).where(_n.id.in_(node_ids), _n.deleted == 0))
    }
    found = []
    for row in rows:
        hosts = tuple(names.get(node, "") for node in decoded(row.nodes))
        spec = replace(request_specs.from_json(decoded(row.spec)), force_host=hosts[0] if row.pinned else None)
        other_fields = row.start_at, row.end_at, hosts, row.created_at, row.missing, row.cancelled
        found.append(Reservation(row.uuid, row.name, row.user_id, spec, decoded(row.amounts), *other_fields))
    return found
