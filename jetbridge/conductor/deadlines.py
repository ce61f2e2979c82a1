"""Starts the operations that are due: shelving or releasing at a time limit, and confirming a resize after its window."""

from __future__ import annotations

import logging
from contextlib import suppress
from datetime import datetime, timedelta
from functools import partial
from uuid import uuid4

from jetbridge.db import claims, operations, servers, services, time_limits
from jetbridge.db.clock import utcnow
from jetbridge.db.connection import Connection
from jetbridge.db.engine import Database
from jetbridge.errors import JetbridgeError, ServerInvalidState
from jetbridge.model import states
from jetbridge.model.context import ADMIN_ID, RequestContext
from jetbridge.model.footprint import releases_on_stop
from jetbridge.model.operation import Operation
from jetbridge.model.server import Server, VmState
from jetbridge.model.time_limit import Timer
from jetbridge.rpc.bus import Bus
from jetbridge.steps import turns, waiting, workflows
from jetbridge.steps.evictions import Eviction

logger = logging.getLogger(__name__)

RETRY_AFTER = timedelta(minutes=15)
"""Each failed shelve restarts the guest, so it is not retried in every pass."""


def confirm_overdue(database: Database, window: int, service_down_time: int) -> None:
    """Queue the confirmation of resizes that have waited ``window`` seconds, unless the new host is down. 0: never."""

    def write(conn: Connection) -> None:
        now = utcnow()
        for candidate in operations.unfinished(conn):
            waited = (now - (candidate.updated_at or candidate.created_at)).total_seconds()
            if candidate.state != "waiting" or waiting.waits_in_queue(candidate) or waited < window:
                continue
            server, operation = workflows.load(conn, candidate)
            agents = services.computes(conn, [str(server.host)]).values()
            if operation.state == "waiting" and any(each.is_alive(now, service_down_time) for each in agents):
                context = RequestContext(ADMIN_ID, ADMIN_ID, frozenset({"admin"}), f"req-{uuid4()}")
                with suppress(ServerInvalidState):
                    workflows.proceed(conn, context, server, states.CONFIRM)

    if window:
        database.write(write)


def shelve_expired(database: Database, bus: Bus, now: datetime, service_down_time: int) -> None:
    """Shelve or release the servers whose time limit has ended. A failed attempt is retried in a later pass."""
    with database.read() as conn:
        expired = [server for server, timer in time_limits.running(conn) if _is_expired(conn, server, timer, now)]
        up = services.live_hosts(conn, now, service_down_time) if expired else ()
    for server in expired:
        if server.host not in up:
            continue
        context = Eviction.TIME_LIMIT.context(server)
        fields = {"request_id": context.request_id, "server": server.uuid}
        try:
            operation = database.write(partial(_begin, context, server.uuid, now))
        except JetbridgeError as error:
            logger.warning("Could not stop server %s at its deadline; will retry: %s", server.uuid, error, extra=fields)
            continue
        if operation is not None:
            logger.info("Server %s reached its time limit: %s", server.uuid, operation.details["action"], extra=fields)
            workflows.announce(bus, context, operation, "conductor")


def _is_expired(conn: Connection, server: Server, timer: Timer | None, now: datetime) -> bool:
    if timer is None:
        return False
    flavors = [server.flavor]
    if server.vm_state is VmState.RESIZED:  # the server still holds the old flavor's devices
        flavors += [claim.spec.flavor for claim in claims.of_server(conn, server) if claim.live]
    return any(timer.has_ended(flavor, now) for flavor in flavors)


def _begin(context: RequestContext, uuid: str, now: datetime, conn: Connection) -> Operation | None:
    """Start the shelve or the release if the server is still expired.

    Check again under the server's row lock, because an extension or another conductor may have come first.
    """
    server = servers.get(conn, uuid)
    if server.task_state is not None or not _is_expired(conn, server, time_limits.of_server(conn, server), now):
        return None
    if Eviction.TIME_LIMIT.failed_within(conn, server, RETRY_AFTER, now):
        return None
    if server.vm_state is VmState.RESIZED:  # the next pass checks the new flavor's time limit
        return workflows.proceed(conn, context, server, states.CONFIRM)
    if releases_on_stop(server.flavor):
        return turns.begin_release(conn, context, server)
    is_running = server.vm_state in (VmState.ACTIVE, VmState.PAUSED)
    return workflows.begin(conn, context, server, "shelve", transition=states.SHELVE_EXPIRED, start_guest=is_running)
