"""Words stored messages and those of other services for the caller. ``sentences/message.py`` says how."""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import replace
from functools import cache, partial
from http import HTTPStatus

from jetbridge.db import compute_nodes, faults
from jetbridge.db.connection import Connection
from jetbridge.model.context import RequestContext
from jetbridge.model.server import FULL_DISK, Server
from jetbridge.policy.engine import allowed
from jetbridge.sentences.message import Reader, own

SHOW_HOST = "jetbridge:servers:show:host"


def reader_of(conn: Connection, context: RequestContext) -> Reader:
    """Return the caller as a reader, for use within this transaction."""
    host_names = cache(partial(compute_nodes.all_names, conn))
    return Reader(allowed(context, SHOW_HOST), allowed(context, "jetbridge:devices:list"), host_names)


def visible_faults(conn: Connection, context: RequestContext, servers: Sequence[Server]) -> dict[str, faults.Fault]:
    """Return the newest fault of each server, worded for the caller. A full disk is a fault only while it lasts."""
    newest = faults.latest(conn, [server.uuid for server in servers])
    for server in servers:
        if server.paused_on_full_disk:
            code, since = HTTPStatus.INSUFFICIENT_STORAGE.value, server.updated_at or server.created_at
            newest[server.uuid] = faults.Fault(server.uuid, code, own(FULL_DISK), None, server.host, since)
    if not newest:
        return {}
    read = reader_of(conn, context).read
    return {
        uuid: replace(
            fault, message=faults.shortened(read(fault.whole_message)), details=fault.details and read(fault.details)
        )
        for uuid, fault in newest.items()
    }
