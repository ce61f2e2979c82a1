"""Shelve the servers whose time limit has ended. A failed shelve leaves the server as it was, and is retried."""

from __future__ import annotations

import logging
from dataclasses import replace
from datetime import datetime, timedelta
from functools import partial
from uuid import uuid4

from jetbridge.db import actions, claims, servers, services, time_limits
from jetbridge.db.connection import Connection
from jetbridge.db.engine import Database
from jetbridge.errors import JetbridgeError
from jetbridge.model import states
from jetbridge.model.context import RequestContext
from jetbridge.model.operation import Operation
from jetbridge.model.server import Server, VmState
from jetbridge.model.time_limit import Timer
from jetbridge.rpc.bus import Bus
from jetbridge.steps import workflows

logger = logging.getLogger(__name__)

USER = "time-limit"
"""The user ID in the server's action history, which shows the owner why the server was shelved."""

RETRY_AFTER = timedelta(minutes=15)
"""Each failed shelve restarts the guest, so it is not retried in every pass."""


def shelve_expired(database: Database, bus: Bus, now: datetime, service_down_time: int) -> None:
    with database.read() as conn:
        expired = [server for server, timer in time_limits.running(conn) if _is_expired(conn, server, timer, now)]
        up = services.up(conn, now, service_down_time) if expired else ()
    for server in expired:
        if server.host not in up:
            continue
        context = RequestContext(USER, server.project_id, frozenset({"admin"}), f"req-{uuid4()}")
        about = {"request_id": context.request_id, "server": server.uuid}
        try:
            operation = database.write(partial(_begin, context, server.uuid, now))
        except JetbridgeError as error:
            logger.warning(
                "Could not shelve server %s at its deadline; will retry: %s", server.uuid, error, extra=about
            )
            continue
        if operation is not None:
            logger.info("Server %s reached its time limit: %s", server.uuid, operation.details["action"], extra=about)
            workflows.announce(bus, context, operation, "conductor")


def _is_expired(conn: Connection, server: Server, timer: Timer | None, now: datetime) -> bool:
    if timer is None:
        return False
    flavors = [server.flavor]
    if server.vm_state is VmState.RESIZED:  # the server still holds the old flavor's devices
        flavors += [claim.spec.flavor for claim in claims.of_server(conn, server) if claim.live]
    return any(timer.has_ended(flavor, now) for flavor in flavors)


def _begin(context: RequestContext, uuid: str, now: datetime, conn: Connection) -> Operation | None:
    """Start the shelve if the server is still expired.

    Check again under the server's row lock, because an extension or another conductor may have come first.
    """
    server = servers.get(conn, uuid)
    if server.task_state is not None or not _is_expired(conn, server, time_limits.of_server(conn, server), now):
        return None
    for action in actions.of_server(conn, uuid, limit=1):
        if action.user_id == USER and action.message and now - (action.finish_time or now) < RETRY_AFTER:
            return None
    if server.vm_state is VmState.RESIZED:  # the next pass checks the new flavor's time limit
        return workflows.proceed(conn, context, server, states.CONFIRM)
    if server.vm_state is VmState.ERROR:  # a server in ERROR still holds its devices
        server = replace(server, vm_state=VmState.STOPPED)
    return workflows.begin(conn, context, server, "shelve")
