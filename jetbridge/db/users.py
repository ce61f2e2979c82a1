"""Stores the changes that the API makes to users, and the access that has ended.

The service cannot write to the password file.
"""

from __future__ import annotations

from collections.abc import Callable, Mapping
from dataclasses import asdict
from typing import Any, TypeVar

import sqlalchemy as sa
from sqlalchemy.engine import Connection
from sqlalchemy.exc import DBAPIError

from jetbridge.db import admittance, locks
from jetbridge.db.engine import Database
from jetbridge.db.tables import auth_tokens, console_tickets, ended_access, host_credentials, known_names, logins, users
from jetbridge.model.admittance import Standing
from jetbridge.model.ended_access import EndedAccess, Key
from jetbridge.model.user import KnownName, KnownNames, Login, StoredUser, UserRecords

T = TypeVar("T")

_ALL = users.select()
_NAMES = known_names.select()
_FORMER_NAMES = _NAMES.where(known_names.c.left_at.is_not(None))


def read(conn: Connection) -> dict[str, StoredUser]:
    return {row["name"]: StoredUser(**row) for row in conn.execute(_ALL).mappings()}


def read_logins(conn: Connection) -> dict[str, Login]:
    return {row["user_id"]: Login(**row) for row in conn.execute(logins.select()).mappings()}


def read_ended(conn: Connection) -> dict[Key, EndedAccess]:
    records = (EndedAccess(**row) for row in conn.execute(ended_access.select()).mappings())
    return {each.key: each for each in records}


def read_names(conn: Connection) -> KnownNames:
    """Return every user and project that exists, or once did."""
    return {(row["kind"], row["id"]): KnownName(**row) for row in conn.execute(_NAMES).mappings()}


def read_former_names(conn: Connection) -> KnownNames:
    """Return the removed users, and the projects without members."""
    return {(row["kind"], row["id"]): KnownName(**row) for row in conn.execute(_FORMER_NAMES).mappings()}


def known_name(conn: Connection, kind: str, id: str) -> KnownName | None:
    row = conn.execute(_NAMES.where(known_names.c.kind == kind, known_names.c.id == id)).mappings().first()
    return KnownName(**row) if row else None


def read_records(conn: Connection) -> UserRecords:
    return UserRecords(read(conn), read_logins(conn), read_ended(conn), read_names(conn))


def read_with_serials(conn: Connection) -> tuple[Mapping[str, StoredUser], Mapping[str, str], Mapping[str, Standing]]:
    """Return what each request needs."""
    return read(conn), *admittance.serials_and_standings(conn)


def try_read(database: Database, reader: Callable[[Connection], T]) -> T | None:
    """Return None at once if the database is unreachable, or has not been upgraded yet."""
    try:
        with database.read_once() as conn:
            return reader(conn)
    except DBAPIError:
        return None


def lock(conn: Connection) -> None:
    locks.acquire(conn, "users")


def save(conn: Connection, before: UserRecords, after: UserRecords) -> None:
    save_changes(conn, users, before.users, after.users)
    save_changes(conn, logins, before.logins, after.logins)
    save_changes(conn, ended_access, before.ended, after.ended)
    save_changes(conn, known_names, before.names, after.names)


def save_changes(conn: Connection, table: sa.Table, before: Mapping[Any, Any], after: Mapping[Any, Any]) -> None:
    """Write the rows that differ."""
    for key, row in before.items():
        if after.get(key) != row:
            conn.execute(table.delete().where(*(column == getattr(row, column.name) for column in table.primary_key)))
    if new := [asdict(row) for key, row in after.items() if before.get(key) != row]:
        conn.execute(table.insert(), new)


def end_short_lived_secrets(conn: Connection) -> None:
    """Delete a restored dump's tokens, tickets and invitations, which may have been revoked or used since."""
    conn.execute(auth_tokens.delete())
    conn.execute(console_tickets.delete())
    conn.execute(users.update().values(invitation=None, invitation_expires=None))
    conn.execute(host_credentials.update().values(token=None, token_expires_at=None))
