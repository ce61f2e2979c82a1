"""Stores login keys. Change them under the lock of ``db.users``."""

from __future__ import annotations

from dataclasses import asdict
from datetime import datetime

import sqlalchemy as sa
from sqlalchemy.engine import Connection

from jetbridge.db.codec import from_row
from jetbridge.db.tables import ended_access, login_keys
from jetbridge.model.admittance import LoginKey
from jetbridge.model.ended_access import LOGIN_KEY, EndedAccess

_k, _e = login_keys.c, ended_access.c


def listing(conn: Connection, **equal: str) -> list[LoginKey]:
    """Return the keys that have these column values, by name."""
    query = sa.select(login_keys).filter_by(**equal).order_by(_k.name)
    return [from_row(LoginKey, row) for row in conn.execute(query)]


def add(conn: Connection, key: LoginKey) -> None:
    conn.execute(login_keys.insert(), asdict(key))


def end(conn: Connection, now: datetime, **equal: str) -> int:
    """Delete the keys that have these column values, and record that for a later restore. Return their number."""
    keys = listing(conn, **equal)
    for key in keys:
        conn.execute(login_keys.delete().where(_k.id == key.id))
        conn.execute(ended_access.insert(), asdict(EndedAccess(LOGIN_KEY, key.id, key.digest, None, now)))
    return len(keys)


def delete_ended(conn: Connection) -> None:
    """Delete the keys of a backup that a later database has recorded as ended."""
    conn.execute(login_keys.delete().where(_k.id.in_(sa.select(_e.subject).where(_e.kind == LOGIN_KEY))))
