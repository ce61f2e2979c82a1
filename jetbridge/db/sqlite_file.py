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
    """Make the file its owner's alone, and have it write ahead; whether it is new, that is without tables. Raises
    ``DatabaseUnusable``."""
    try:
        path.touch(mode=0o600)
    except OSError as error:
        raise DatabaseUnusable(url=path, reason=error) from error
    return _open_and_close(path) == 0


def fold(path: Path) -> None:
    """Nobody has the file open any more: what its log still holds goes into it, so that the file alone can be copied, or replaced by an
    older one: SQLite would take a log that is left beside it for that one's."""
    if not path.exists():
        return
    try:
        _open_and_close(path)
    except DatabaseUnusable as error:  # nothing is lost: whoever opens it next reads the log
        logger.warning("Could not checkpoint the write-ahead log of %s: %s", path, error.message)


def _open_and_close(path: Path) -> int:
    """Have the file write ahead, and count its tables. SQLite opens the log to read them, and whoever closes the file last folds it.
    Raises ``DatabaseUnusable``."""
    try:
        with closing(sqlite3.connect(path)) as connection:
            connection.execute(f"PRAGMA busy_timeout = {BUSY_TIMEOUT_MS}")
            connection.execute("PRAGMA journal_mode = WAL")
            (tables,) = connection.execute("SELECT count(*) FROM sqlite_master").fetchone()
    except (sqlite3.DatabaseError, OSError) as error:
        raise DatabaseUnusable(url=path, reason=error) from error
    return int(tables)


class KeptOpen(CreateEnginePlugin):
    """Has an engine of oslo.db keep its connections. It would open and close one for each transaction, and whoever closes the last one copies
    the whole log into the file, waits for the disk, and deletes the log: https://www.sqlite.org/wal.html#ckpt"""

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
    """For an engine that keeps its connections open until it is disposed of."""
    plugins.register(KeptOpen.NAME, __name__, KeptOpen.__name__)
    return f"sqlite:///{path}?plugin={KeptOpen.NAME}"


def tune_engine(engine: Engine) -> None:
    """What every connection needs and the file can't keep. Open ones are closed."""

    def tune(connection: Any, record: object) -> None:
        connection.execute(f"PRAGMA busy_timeout = {BUSY_TIMEOUT_MS}")
        # With a write-ahead log a power cut loses the last commits at most and breaks nothing; what is lost, agents write again.
        connection.execute("PRAGMA synchronous = NORMAL")

    event.listen(engine, "connect", tune)
    engine.dispose()
