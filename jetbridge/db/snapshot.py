"""Copies an SQLite database while it is in use."""

from __future__ import annotations

import sqlite3
from contextlib import closing
from pathlib import Path

from jetbridge.db.tables import auth_tokens, users
from jetbridge.errors import DatabaseUnusable


def snapshot(source: Path, target: Path) -> str | None:
    """Write a consistent, checked copy and return its schema revision. Raises ``DatabaseUnusable``.

    Tokens are left out, because a restore would revive those revoked since.
    """
    try:
        with closing(sqlite3.connect(source)) as original, closing(sqlite3.connect(target)) as copy:
            original.backup(copy)
            (problem,) = copy.execute("PRAGMA quick_check(1)").fetchone()
            if problem != "ok":
                raise sqlite3.DatabaseError(problem)
            tables = {name for (name,) in copy.execute("SELECT name FROM sqlite_master")}
            if auth_tokens.name in tables:
                copy.execute(str(auth_tokens.delete()))
            # A restore must not make a used invitation valid again. Placement's database has another table `users`.
            if {auth_tokens.name, users.name} <= tables:
                copy.execute(f"UPDATE {users.name} SET invitation = NULL, invitation_expires = NULL")
            copy.commit()
            copy.execute("VACUUM")  # free pages may hold erased data
            if "alembic_version" not in tables:
                return None
            revision: str | None = copy.execute("SELECT max(version_num) FROM alembic_version").fetchone()[0]
            return revision
    except sqlite3.DatabaseError as error:
        raise DatabaseUnusable(url=source, reason=error) from error


def servers_with_tasks(copy: Path) -> list[str]:
    """Return the servers that were in the middle of an operation when the copy was made."""
    with closing(sqlite3.connect(copy)) as conn:
        rows = conn.execute("SELECT uuid FROM instances WHERE deleted = 0 AND task_state IS NOT NULL ORDER BY id")
        return [uuid for (uuid,) in rows]
