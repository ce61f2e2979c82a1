"""Empty, migrated databases. The migrations take longer than most tests, so they run once and the file is copied."""

from __future__ import annotations

import tempfile
from functools import cache
from pathlib import Path

from jetbridge.db.connection import Connection
from jetbridge.db.engine import Database
from jetbridge.db.tables import metadata


def new_database(path: Path) -> Database:
    """Create a migrated SQLite database at ``path``."""
    path.write_bytes(migrated())
    return Database(f"sqlite:///{path}")


@cache
def migrated() -> bytes:
    """Return the bytes of a migrated SQLite file."""
    with tempfile.TemporaryDirectory() as folder:
        path = Path(folder) / "migrated.sqlite3"
        database = Database(f"sqlite:///{path}")
        database.upgrade()
        with database.read() as conn:
            conn.exec_driver_sql("PRAGMA wal_checkpoint(TRUNCATE)")
        database.close()
        return path.read_bytes()


def delete_all_rows(conn: Connection) -> None:
    """Delete all rows from every table."""
    for table in metadata.sorted_tables:
        conn.execute(table.delete())
