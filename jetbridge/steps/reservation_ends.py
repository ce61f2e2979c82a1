"""Stops and releases the servers of reservations that have ended. They keep their disks, and are never deleted."""

from __future__ import annotations

import logging
from datetime import timedelta
from functools import partial

from jetbridge.config.settings import Settings
from jetbridge.db import reservations, servers, services
from jetbridge.db.clock import utcnow
from jetbridge.db.connection import Connection
from jetbridge.db.engine import Database
from jetbridge.errors import JetbridgeError
from jetbridge.model import states
from jetbridge.model.context import RequestContext
from jetbridge.model.operation import Operation
from jetbridge.model.server import Footprint, Server, VmState
from jetbridge.rpc.bus import Bus
from jetbridge.steps import turns, workflows
from jetbridge.steps.evictions import Eviction

logger = logging.getLogger(__name__)

RETRY_AFTER = timedelta(minutes=1)
"""The pause after a release that failed."""


def holds_resources(server: Server) -> bool:
    """Return whether a server that started in a reservation still has its resources, or is getting them."""
    if server.host is None:
        return server.task_state is not None or server.vm_state is VmState.BUILDING
    return server.footprint is Footprint.FULL


def release_servers(database: Database, bus: Bus, settings: Settings, source: str) -> None:
    """Begin the releases that are due. A server that is busy, or whose host is down, is left for a later call."""
    now = utcnow()
    with database.read() as conn:
        due = [uuid for uuid, end in reservations.end_times(conn).items() if end <= now]
    for uuid in due:
        try:
            operation = database.write(partial(_begin, uuid, settings))
        except JetbridgeError as error:
            logger.warning("Could not release server %s after its reservation; will retry: %s", uuid, error)
            continue
        if operation is not None:
            logger.info("The reservation of server %s has ended", uuid, extra={"server": uuid})
            workflows.announce(bus, RequestContext.from_message(operation.details["context"]), operation, source)


def _begin(uuid: str, settings: Settings, conn: Connection) -> Operation | None:
    """Queue the release if it is still due.

    Check under the server's row lock, because a start or another conductor may have come first.
    """
    server, now = servers.get(conn, uuid, deleted_too=True), utcnow()
    end = reservations.end_times(conn, uuid).get(uuid)
    if end is None or end > now or (server.task_state is not None and not server.deleted):
        return None
    if server.deleted or not holds_resources(server):
        reservations.set_membership(conn, uuid, None)
        return None
    if server.launched_at is None or server.host not in services.live_hosts(conn, now, settings.service_down_time):
        return None
    if Eviction.RESERVATION.failed_within(conn, server, RETRY_AFTER, now):
        return None
    context = Eviction.RESERVATION.context(server)
    if server.vm_state is VmState.RESIZED:
        return workflows.proceed(conn, context, server, states.CONFIRM)
    return turns.begin_release(conn, context, server, grace_seconds=settings.queue_grace_seconds)
