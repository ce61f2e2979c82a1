"""Applies Jetbridge's SQLite settings to the embedded Placement's database."""

from __future__ import annotations

import logging
import sqlite3
from contextlib import closing
from pathlib import Path
from typing import Any

from sqlalchemy import URL, CreateEnginePlugin, QueuePool, event
from sqlalchemy.dialects import plugins
from sqlalchemy.engine import Engine
from sqlalchemy.pool import ConnectionPoolEntry

from jetbridge.db.connect import BUSY_TIMEOUT_MS
from jetbridge.errors import DatabaseUnusable

logger = logging.getLogger(__name__)


def prepare(path: Path) -> bool:
    """Create the file with mode 0600 if it is missing, and enable WAL mode.

    Return whether it has no tables yet. Raises ``DatabaseUnusable``.
    """
    try:
        path.touch(mode=0o600)
    except OSError as error:
        raise DatabaseUnusable(url=path, reason=error) from error
    return _open_and_close(path) == 0


def checkpoint(path: Path) -> None:
    """Checkpoint the write-ahead log into the file. Call this after all other connections are closed.

    The file can then be copied alone, or replaced by an older one. SQLite would apply a leftover log to the
    replacement.
    """
    if not path.exists():
        return
    try:
        _open_and_close(path)
    except DatabaseUnusable as error:  # nothing is lost: the next connection reads the log
        logger.warning("Could not checkpoint the write-ahead log of %s: %s", path, error.message)


def _open_and_close(path: Path) -> int:
    """Enable WAL mode and count the schema's objects. Raises ``DatabaseUnusable``.

    The query opens the log, and closing the last connection checkpoints it.
    """
    try:
        with closing(sqlite3.connect(path)) as connection:
            connection.execute(f"PRAGMA busy_timeout = {BUSY_TIMEOUT_MS}")
            connection.execute("PRAGMA journal_mode = WAL")
            (tables,) = connection.execute("SELECT count(*) FROM sqlite_master").fetchone()
    except (sqlite3.DatabaseError, OSError) as error:
        raise DatabaseUnusable(url=path, reason=error) from error
    return int(tables)


class PooledConnections(CreateEnginePlugin):
    """Makes an oslo.db engine pool its connections.

    By default it opens one per transaction, and closing the last one checkpoints, syncs and deletes the log:
    https://www.sqlite.org/wal.html#ckpt
    """

    NAME = "jetbridge.kept_open"

    def __init__(self, url: URL, kwargs: dict[str, Any]) -> None:
        kwargs.update(poolclass=QueuePool, pool_recycle=-1, pool_pre_ping=False)

    def update_url(self, url: URL) -> URL:
        return url

    def engine_created(self, engine: Engine) -> None:
        @event.listens_for(engine, "reset")
        def discard_abandoned(connection: sqlite3.Connection, record: ConnectionPoolEntry, state: object) -> None:
            if connection.in_transaction:  # oslo.db would not begin another transaction on it
                record.invalidate(soft=True)


def url_of(path: Path) -> str:
    """Return a URL whose engine keeps its connections open until it is disposed of."""
    plugins.register(PooledConnections.NAME, __name__, PooledConnections.__name__)
    return f"sqlite:///{path}?plugin={PooledConnections.NAME}"


def tune_engine(engine: Engine) -> None:
    """Apply the settings that SQLite does not store in the file to each new connection, and close the open ones."""

    def tune(connection: Any, record: object) -> None:
        connection.execute(f"PRAGMA busy_timeout = {BUSY_TIMEOUT_MS}")
        # In WAL mode, a power cut then loses at most the last commits and corrupts nothing. The agents write those
        # again.
        connection.execute("PRAGMA synchronous = NORMAL")

    event.listen(engine, "connect", tune)
    engine.dispose()
