"""Detects whether a transaction committed before its connection was lost.

Each transaction first inserts a unique token. A retry violates the primary key exactly when the first attempt
committed.
"""

from __future__ import annotations

from datetime import datetime

from sqlalchemy.engine import Connection

from jetbridge.db.clock import utcnow
from jetbridge.db.tables import commits


def insert(conn: Connection, token: str) -> None:
    """Insert a transaction's token.

    Raises ``IntegrityError`` if a transaction has committed the same token. Waits if that commit is in progress.
    """
    conn.execute(commits.insert().values(token=token, created_at=utcnow()))


def purge(conn: Connection, older_than: datetime) -> int:
    """Delete older tokens and return their number. No retry needs a token older than ``engine.RETRY_SECONDS``."""
    return conn.execute(commits.delete().where(commits.c.created_at < older_than)).rowcount
