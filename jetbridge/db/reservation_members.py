"""Stores which servers run in which reservations, and the later ones that they carry on into."""

from __future__ import annotations

from collections.abc import Sequence
from datetime import datetime, timedelta
from typing import NamedTuple

import sqlalchemy as sa
from sqlalchemy.engine import Connection

from jetbridge.db.codec import canonical, decoded
from jetbridge.db.tables import reservation_servers, reservations

_t, _m = reservations.c, reservation_servers.c
_DELETE = reservation_servers.delete().where(_m.instance_uuid == sa.bindparam("server"))


class Membership(NamedTuple):
    """``chain`` has the server's present reservation, or its last one, and then those that it carries on into.

    It has run in reservations ``since`` that start, and must stop at ``until``.
    """

    chain: tuple[str, ...]
    since: datetime | None
    until: datetime


def enter(conn: Connection, server_uuid: str, reservation_uuid: str | None, now: datetime) -> None:
    """Record the reservation in which a server is about to start, or with None that it is in none."""
    conn.execute(_DELETE, {"server": server_uuid})
    if reservation_uuid is not None:
        stop_before(conn, reservation_uuid, now)  # the server may have taken the place of one that would carry on
        start = conn.scalar(sa.select(_t.start_at).where(_t.uuid == reservation_uuid))
        row = {"instance_uuid": server_uuid, "reservation_uuid": reservation_uuid, "since": start}
        conn.execute(reservation_servers.insert(), row)


def set_chain(conn: Connection, server_uuid: str, chain: Sequence[str]) -> None:
    values = {"reservation_uuid": chain[0], "successors": canonical(chain[1:]) if chain[1:] else None}
    conn.execute(reservation_servers.update().where(_m.instance_uuid == server_uuid).values(values))


def stop_before(conn: Connection, reservation_uuid: str, now: datetime, *, cancelled: bool = False) -> None:
    """Let no server carry on into the reservation. If it is ``cancelled``, none carries on from it either."""
    for server, (chain, _, _) in read(conn, now).items():
        if reservation_uuid in chain[0 if cancelled else 1 :]:
            set_chain(conn, server, chain[: max(chain.index(reservation_uuid), 1)])
            conn.execute(reservations.update().where(_t.uuid == reservation_uuid).values(updated_at=now))


def read(conn: Connection, now: datetime, server_uuid: str | None = None) -> dict[str, Membership]:
    """Return the memberships of all servers, or of one. A server may have been released or deleted since it entered."""
    query = sa.select(reservation_servers)
    rows = conn.execute(query if server_uuid is None else query.where(_m.instance_uuid == server_uuid)).all()
    chains = [[row.reservation_uuid, *decoded(row.successors or "[]")] for row in rows]
    stops = _stops(conn, {uuid for chain in chains for uuid in chain}) if rows else {}
    found = {}
    for row, chain in zip(rows, chains, strict=True):
        if known := [uuid for uuid in chain if uuid in stops]:
            ahead = [uuid for uuid in known if stops[uuid] > now] or known[-1:]
            found[row.instance_uuid] = Membership(tuple(ahead), row.since, stops[ahead[-1]])
    return found


def current(conn: Connection, now: datetime) -> dict[str, str]:
    """Return the reservation in which each server runs, or last ran."""
    return {server: each.chain[0] for server, each in read(conn, now).items()}


def end_times(conn: Connection, now: datetime, server_uuid: str | None = None) -> dict[str, datetime]:
    """Return when each member must stop."""
    return {server: each.until for server, each in read(conn, now, server_uuid).items()}


def _stops(conn: Connection, uuids: set[str]) -> dict[str, datetime]:
    query = sa.select(_t.uuid, _t.end_at, _t.early_seconds, _t.closed_at).where(_t.uuid.in_(uuids))
    return {
        uuid: datetime.min if closed else end - timedelta(seconds=early or 0)
        for uuid, end, early, closed in conn.execute(query)
    }
