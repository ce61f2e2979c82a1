"""Stores the mail and chat channels, and the key of their secrets."""

from __future__ import annotations

from collections.abc import Callable
from typing import Any

import sqlalchemy as sa
from sqlalchemy.engine import Connection

from jetbridge.db import locks
from jetbridge.db.codec import canonical, decoded, from_row, to_row
from jetbridge.db.tables import channel_keys, channels, deliveries
from jetbridge.model.sending import Channel

_ALL = sa.select(channels).order_by(channels.c.name)
_NAMED = sa.select(channels).where(channels.c.name == sa.bindparam("name"))


def lock(conn: Connection) -> None:
    """Lock the channels and their deliveries."""
    locks.acquire(conn, "channels")


def listing(conn: Connection) -> list[Channel]:
    return [_channel(row) for row in conn.execute(_ALL)]


def find(conn: Connection, name: str) -> Channel | None:
    row = conn.execute(_NAMED, {"name": name}).first()
    return _channel(row) if row else None


def save(conn: Connection, channel: Channel) -> None:
    row = to_row(channels, channel, projects=canonical(channel.projects))
    if not conn.execute(channels.update().where(channels.c.name == channel.name).values(row)).rowcount:
        conn.execute(channels.insert(), row)


def remove(conn: Connection, name: str) -> None:
    conn.execute(channels.delete().where(channels.c.name == name))
    conn.execute(deliveries.delete().where(deliveries.c.channel == name))


def key(conn: Connection) -> str:
    return str(conn.execute(sa.select(channel_keys.c.secret)).scalar_one())


def ensure_key(conn: Connection, create: Callable[[], str]) -> str:
    if conn.execute(sa.select(channel_keys.c.id)).first() is None:
        conn.execute(channel_keys.insert(), {"id": 1, "secret": create()})
    return key(conn)


def _channel(row: Any) -> Channel:
    return from_row(Channel, row, projects=tuple(decoded(row.projects)))
