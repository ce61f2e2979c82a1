"""Reads the users in an SQLite file of any schema, and adds the record of ended access to an unpacked backup.

The backup keeps its schema revision, because it may be restored in order to go back to an earlier release.
"""

from __future__ import annotations

import sqlite3
from collections.abc import Iterator, Mapping
from contextlib import closing, contextmanager
from pathlib import Path

import sqlalchemy as sa

from jetbridge.db import application_credentials as credential_rows
from jetbridge.db import damage
from jetbridge.db import users as rows
from jetbridge.db.tables import application_credentials, console_tickets, ended_access, logins, services, users
from jetbridge.model.application_credential import ApplicationCredential
from jetbridge.model.ended_access import EndedAccess, Key
from jetbridge.model.user import StoredUser, UserRecords

_SERVICES = sa.select(services.c.uuid)


def read(database: Path) -> UserRecords | None:
    """Return None if the file is missing, empty or damaged."""
    try:
        with connected(database, "ro") as conn:
            tables = sa.inspect(conn).get_table_names()
            conn.execute(_SERVICES).all()  # fails unless it is Jetbridge's database
            return UserRecords(
                rows.read(conn) if users.name in tables else {},
                rows.read_logins(conn) if logins.name in tables else {},
                rows.read_ended(conn) if ended_access.name in tables else {},
            )
    except (*damage.ERRORS, sa.exc.DBAPIError):
        return None


def have_common_history(first: Path, second: Path) -> bool:
    """Return False if one was created anew, as after the loss of the other. Each service's row gets a random UUID."""
    try:
        with connected(first, "ro") as one, connected(second, "ro") as other:
            return not set(one.scalars(_SERVICES)).isdisjoint(other.scalars(_SERVICES))
    except (*damage.ERRORS, sa.exc.DBAPIError):  # one is damaged
        return False


def end_access(copy: Path, ended: Mapping[Key, EndedAccess]) -> None:
    """Store the records, and delete the tickets of consoles and tunnels."""
    with connected(copy, "rw") as conn:
        if sa.inspect(conn).has_table(console_tickets.name):
            conn.execute(console_tickets.delete())
        if ended:
            ended_access.create(conn, checkfirst=True)
            rows.save_changes(conn, ended_access, rows.read_ended(conn), ended)


def set_users(copy: Path, changed: Mapping[str, StoredUser]) -> bool:
    """Store the rows. Return False if the backup is of a release without them."""
    with connected(copy, "rw") as conn:
        if not sa.inspect(conn).has_table(users.name):
            return False
        rows.save_changes(conn, users, rows.read(conn), changed)
    return True


def end_credentials(copy: Path) -> tuple[list[ApplicationCredential], list[ApplicationCredential]]:
    """Delete the application credentials that ``end_access`` has recorded. Return those, and the ones that remain."""
    with connected(copy, "rw") as conn:
        if not sa.inspect(conn).has_table(application_credentials.name):
            return [], []
        return credential_rows.delete_ended(conn), credential_rows.listing(conn)


@contextmanager
def connected(database: Path, mode: str) -> Iterator[sa.Connection]:
    with (
        closing(sqlite3.connect(f"{database.resolve().as_uri()}?mode={mode}", uri=True)) as connection,
        sa.create_engine("sqlite://", creator=lambda: connection, poolclass=sa.StaticPool).begin() as conn,
    ):
        yield conn
