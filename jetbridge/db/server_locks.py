"""Records whether a server's owner or an administrator locked it."""

from __future__ import annotations

import sqlalchemy as sa
from sqlalchemy.engine import Connection

from jetbridge.db.tables import instances

OWNER = "owner"
ADMIN = "admin"


def holder(conn: Connection, uuid: str) -> str | None:
    """Return the holder of the lock, and hold the server's row until the transaction ends."""
    return conn.execute(sa.select(instances.c.locked_by).where(instances.c.uuid == uuid).with_for_update()).scalar()


def set_holder(conn: Connection, uuid: str, locked_by: str | None) -> None:
    conn.execute(instances.update().where(instances.c.uuid == uuid).values(locked_by=locked_by))
