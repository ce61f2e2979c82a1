"""Stores the changes that the API makes to users. The service cannot write to the password file."""

from __future__ import annotations

from dataclasses import asdict

from sqlalchemy.engine import Connection
from sqlalchemy.exc import DBAPIError

from jetbridge.db import locks
from jetbridge.db.engine import Database
from jetbridge.db.tables import users
from jetbridge.model.user import StoredUser

_ALL = users.select()


def read(conn: Connection) -> dict[str, StoredUser]:
    return {row["name"]: StoredUser(**row) for row in conn.execute(_ALL).mappings()}


def try_read(database: Database) -> dict[str, StoredUser] | None:
    """Return None at once if the database is unreachable, or has not been upgraded yet."""
    try:
        with database.read_once() as conn:
            return read(conn)
    except DBAPIError:
        return None


def lock(conn: Connection) -> None:
    locks.acquire(conn, "users")


def store(conn: Connection, user: StoredUser) -> None:
    delete(conn, user.name)
    conn.execute(users.insert().values(asdict(user)))


def delete(conn: Connection, name: str) -> None:
    conn.execute(users.delete().where(users.c.name == name))
