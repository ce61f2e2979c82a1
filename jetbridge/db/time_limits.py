"""The timers of servers whose flavor has a time limit. A timer counts only while its server holds its devices."""

from __future__ import annotations

from dataclasses import asdict
from datetime import datetime

import sqlalchemy as sa
from sqlalchemy.engine import Connection

from jetbridge.db import servers
from jetbridge.db.tables import NOT_DELETED, instances, time_limits
from jetbridge.model.claim import Claim, Role
from jetbridge.model.server import Server
from jetbridge.model.time_limit import Timer, limit_seconds

_t, _i = time_limits.c, instances.c


def start(conn: Connection, claim: Claim, now: datetime) -> None:
    """Start the timer for a new claim. A move or resize keeps a timer that is already running."""
    if limit_seconds(claim.spec.flavor) is None:
        return
    server = servers.get(conn, claim.server.uuid, deleted_too=True)
    if claim.role is Role.CURRENT or limit_seconds(server.flavor) is None or of_server(conn, server) is None:
        save(conn, server.uuid, Timer(now))


def end(conn: Connection, server_uuid: str) -> None:
    conn.execute(time_limits.delete().where(_t.instance_uuid == server_uuid))


def save(conn: Connection, server_uuid: str, timer: Timer) -> None:
    end(conn, server_uuid)
    conn.execute(time_limits.insert().values(instance_uuid=server_uuid, **asdict(timer)))


def of_server(conn: Connection, server: Server) -> Timer | None:
    row = conn.execute(
        sa.select(_t.started_at, _t.extended_seconds, _t.extended_for).where(_t.instance_uuid == server.uuid)
    ).first()
    return None if row is None or server.host is None else Timer(*row)


def running(conn: Connection, project_id: str | None = None) -> list[tuple[Server, Timer]]:
    query = sa.select(time_limits).join(instances, _i.uuid == _t.instance_uuid).where(NOT_DELETED, _i.host.is_not(None))
    rows = conn.execute(query if project_id is None else query.where(_i.project_id == project_id))
    timers = {row.instance_uuid: Timer(row.started_at, row.extended_seconds, row.extended_for) for row in rows}
    return [(server, timers[uuid]) for uuid, server in servers.get_many(conn, timers).items()]
