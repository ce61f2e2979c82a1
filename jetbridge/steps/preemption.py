"""The queue's entry to ``steps/evictions.py``."""

from __future__ import annotations

from jetbridge.config.settings import Settings
from jetbridge.db.connection import Connection
from jetbridge.model.operation import Operation
from jetbridge.steps import evictions


def begin(conn: Connection, server_uuid: str, grace_seconds: int) -> Operation | None:
    return evictions.preempt(conn, server_uuid, Settings(queue_grace_seconds=grace_seconds))
