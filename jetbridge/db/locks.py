"""Named locks, held until the transaction ends, for objects that have no row of their own."""

from __future__ import annotations

import sqlalchemy as sa
from sqlalchemy.engine import Connection

# The upsert locks the row whether or not it existed.
_INSERT = "INSERT INTO locks (name) VALUES (:name)"
_POSTGRESQL = sa.text(f"{_INSERT} ON CONFLICT (name) DO UPDATE SET name = excluded.name")
_MARIADB = sa.text(f"{_INSERT} ON DUPLICATE KEY UPDATE name = name")


def acquire(conn: Connection, name: str) -> None:
    """Wait for other transactions that hold the lock. SQLite has only one writer, so it needs no lock."""
    if conn.dialect.name != "sqlite":
        conn.execute(_POSTGRESQL if conn.dialect.name == "postgresql" else _MARIADB, {"name": name})
