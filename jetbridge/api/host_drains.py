"""Finds and cancels the drain of a host. Both the drain's own route and the enabling of the host cancel it."""

from __future__ import annotations

from jetbridge.db import compute_nodes, operations
from jetbridge.db.connection import Connection
from jetbridge.model.operation import UNFINISHED, Operation
from jetbridge.model.workflow import storing


def latest(conn: Connection, host: str) -> Operation | None:
    """Raises ``HostNotFound``."""
    return next(reversed(operations.of_server(conn, compute_nodes.of_host(conn, host).uuid)), None)


def cancel(conn: Connection, host: str) -> Operation | None:
    """Let a running drain end after its current move. Return it, for the caller to announce."""
    newest = latest(conn, host)
    drain = newest and operations.lock(conn, newest.id)
    if drain is None or drain.state not in UNFINISHED:
        return None
    return operations.save(conn, drain.updated(storing(cancelled=True)))
