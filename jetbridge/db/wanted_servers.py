"""Stores the servers without a time limit whose GPUs another person waits for. Hold ``db.queue.lock`` to mark one."""

from __future__ import annotations

from collections.abc import Collection

import sqlalchemy as sa
from sqlalchemy.engine import Connection

from jetbridge.db.batches import batches
from jetbridge.db.tables import operations, wanted_servers

_t, _b = wanted_servers.c, operations.c
_CURRENT = sa.select(_t.instance_uuid, _t.event).where(_b.id == _t.operation_id, _b.state == "waiting")


def current(conn: Connection) -> dict[str, str]:
    """Return the event of each server for which the recorded request still waits."""
    return {row.instance_uuid: row.event for row in conn.execute(_CURRENT)}


def is_current(conn: Connection, server_uuid: str, event: str) -> bool:
    return conn.execute(_CURRENT.where(_t.instance_uuid == server_uuid, _t.event == event)).first() is not None


def mark(conn: Connection, server_uuid: str, event: str, operation_id: int) -> bool:
    """Record that a request waits for the server. Return whether the event is new."""
    earlier = conn.scalar(sa.select(_t.event).where(_t.instance_uuid == server_uuid))
    conn.execute(wanted_servers.delete().where(_t.instance_uuid == server_uuid))
    conn.execute(wanted_servers.insert(), {"instance_uuid": server_uuid, "event": event, "operation_id": operation_id})
    return bool(earlier != event)


def unmark(conn: Connection, server_uuids: Collection[str]) -> None:
    """Record that nobody waits for the servers. Their events stay, so that no turn gets a second notice."""
    for batch in batches(sorted(server_uuids)):
        conn.execute(wanted_servers.update().where(_t.instance_uuid.in_(batch)).values(operation_id=None))
