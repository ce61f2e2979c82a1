"""Ends the builds and deletes that never reached a host and whose process died."""

from __future__ import annotations

import logging
from collections.abc import Callable, Collection
from datetime import datetime, timedelta

from jetbridge.accelerator.bindings import ServerBindings
from jetbridge.conductor.accelerators import STEP_NAMES, drop_orphaned_arqs
from jetbridge.conductor.operations.build import EVENT
from jetbridge.conductor.outcome import context_of, server_failed
from jetbridge.db import operations, servers
from jetbridge.db.connection import Connection
from jetbridge.db.engine import Database
from jetbridge.db.servers import ServerFilter
from jetbridge.model.server import Server, TaskState, VmState

logger = logging.getLogger(__name__)

BEFORE_A_HOST = "scheduling"


def reconcile_unplaced(
    database: Database,
    *,
    now: Callable[[], datetime],
    service_down_time: int,
    dead_owners: Collection[str] = (),
    starting: bool = False,
    catching_up: bool = False,
    bindings: ServerBindings | None = None,
) -> int:
    """End abandoned builds and deletes of servers without a host. Return the number of affected servers.

    - ``starting``: no other process uses this database, so all unfinished work is abandoned.
    - ``catching_up``: the services have just restarted, so an old build may still be waiting in a durable queue.
    - ``bindings``: if given, orphaned ARQs are deleted too.
    """
    with database.read() as conn:
        dead = operations.dead(conn, now=now(), service_down_time=service_down_time, dead_owners=dead_owners)
        unbegun = [
            build
            for build in dead
            if build.kind == "build"
            and (build.step in (None, *STEP_NAMES) if build.host is None else build.step is None and not catching_up)
        ]
    silent = now() - timedelta(seconds=service_down_time)

    def forgotten(server: Server) -> bool:
        touched = server.updated_at or server.created_at
        return server.compute_node_id is None and server.uuid not in running and (starting or touched < silent)

    ended = 0
    for build in unbegun:
        ended += _fail(database, build.instance_uuid, build.id, "the process that was scheduling it has stopped", now)
    # read after the loop, so that a build that just ended does not delay its server's delete
    with database.read() as conn:
        building = servers.find(conn, ServerFilter(vm_states=frozenset({VmState.BUILDING})))
        deleting = servers.find(conn, ServerFilter(task_states=frozenset({TaskState.DELETING})))
        running = operations.busy_servers(conn)
    for server in building:
        if server.task_state is not TaskState.DELETING and forgotten(server) and not catching_up:
            ended += _fail(database, server.uuid, None, "the request was lost before it was scheduled", now)
    for server in deleting:
        if forgotten(server):
            ended += _finish_delete(database, server.uuid, now)
    if bindings is not None:
        drop_orphaned_arqs(database, bindings)
    return ended


def _fail(database: Database, uuid: str, build_id: int | None, why: str, now: Callable[[], datetime]) -> int:
    message = f"The build stopped in step {BEFORE_A_HOST}: {why}. Delete the server and create it again."

    def write(conn: Connection) -> bool:
        server = servers.get_many(conn, [uuid]).get(uuid)  # locks the row until commit
        if build_id is None and (
            server is None or server.vm_state is not VmState.BUILDING or operations.running(conn, instance_uuid=uuid)
        ):
            return False  # a conductor started the build since the first read, and it may even have finished
        return server_failed(conn, context_of(server), uuid, build_id, message, EVENT, now())

    failed = database.write(write)
    if failed:
        logger.warning("Server %s is in ERROR: %s", uuid, message, extra={"server": uuid})
    return int(failed)


def _finish_delete(database: Database, uuid: str, now: Callable[[], datetime]) -> int:
    def write(conn: Connection) -> bool:
        server = servers.get_many(conn, [uuid]).get(uuid)
        if server is None or server.compute_node_id is not None:
            return False
        return servers.soft_delete(conn, uuid, now=now())

    return int(database.write(write))
