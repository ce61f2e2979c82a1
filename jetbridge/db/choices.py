"""What an admin has allowed members with ``jetbridge allow``. Nothing is cached, so all services see a change at once."""

from __future__ import annotations

import enum

import sqlalchemy as sa
from sqlalchemy.engine import Connection

from jetbridge.db import locks
from jetbridge.db.tables import choices

_t = choices.c


class Choice(enum.StrEnum):
    EXTEND = "extend"
    RESERVE = "reserve"
    NAMES = "names"


def store(conn: Connection, choice: Choice, allowed: bool, amount: int | None = None) -> None:
    locks.acquire(conn, "choices")
    conn.execute(choices.delete().where(_t.name == choice.value))
    if allowed:
        conn.execute(choices.insert().values(name=choice.value, amount=amount))


def exists(choice: Choice) -> sa.Exists:
    return sa.exists().where(_t.name == choice.value)


def shows_names(conn: Connection) -> bool:
    """Return whether members see who of another project has the GPUs, or waits for them."""
    return bool(conn.scalar(sa.select(exists(Choice.NAMES))))


def allows_reservations(conn: Connection, configured: bool | None) -> bool:
    """``configured`` is ``[reservations]enabled``, which wins if it is set."""
    return bool(conn.scalar(sa.select(exists(Choice.RESERVE)))) if configured is None else configured


def extension_seconds(conn: Connection) -> int:
    """Return the time that a member may add to a turn whose flavor has no maximum."""
    return conn.scalar(sa.select(_t.amount).where(_t.name == Choice.EXTEND.value)) or 0
