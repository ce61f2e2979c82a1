"""The number of SSH sessions that each API process relays. A row expires, because a killed process leaves it behind."""

from __future__ import annotations

from datetime import datetime, timedelta

import sqlalchemy as sa
from sqlalchemy.engine import Connection

from jetbridge.db.tables import ssh_sessions

LIFETIME = timedelta(seconds=45)

_t = ssh_sessions.c


def record(conn: Connection, process: str, sessions: int, now: datetime) -> None:
    conn.execute(ssh_sessions.delete().where((_t.process == process) | (_t.expires_at <= now)))
    if sessions:
        conn.execute(ssh_sessions.insert().values(process=process, sessions=sessions, expires_at=now + LIFETIME))


def count(conn: Connection, now: datetime) -> int:
    return sum(conn.scalars(sa.select(_t.sessions).where(_t.expires_at > now)))
