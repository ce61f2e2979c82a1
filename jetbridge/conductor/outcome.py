"""Records the start and the failure of builds."""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import dataclass
from datetime import datetime

from jetbridge.accelerator.profile import PROFILE
from jetbridge.db import actions, consumers, faults, operations, servers
from jetbridge.db.connection import Connection
from jetbridge.db.engine import Database
from jetbridge.model.context import ADMIN_ID, RequestContext
from jetbridge.model.operation import Operation
from jetbridge.model.server import Server, TaskState, VmState
from jetbridge.pci.port import ACCELERATOR_VNICS


@dataclass(frozen=True)
class Started:
    """A newly started build. ``accelerated`` is True if its server may need accelerators."""

    build: Operation
    accelerated: bool


def context_of(server: Server | None) -> RequestContext:
    """Return an admin context for background work, with the ID of the request that created the server."""
    request_id = server.request_id if server and server.request_id else "req-reconcile"
    return RequestContext(user=ADMIN_ID, project=ADMIN_ID, roles=frozenset({"admin"}), request_id=request_id)


def start_builds(
    database: Database, context: RequestContext, uuids: Sequence[str], owner: str, now: datetime, event: str
) -> dict[str, Started]:
    """Start a build for each waiting server, in order.

    Servers that are deleted, being deleted or already have a build are skipped, because the message may arrive twice.
    """

    def write(conn: Connection) -> dict[str, Started]:
        started = {}
        for uuid, server in servers.get_many(conn, uuids).items():
            # The read locked the server's row. If two conductors get the message, the second sees the first one's
            # build.
            if not _is_waiting(server) or operations.has_any(conn, uuid):
                continue
            if server.task_state is None:
                servers.update(conn, uuid, task_state=TaskState.SCHEDULING, now=now)
            consumers.note(conn, uuid, now=now)
            started[uuid] = Started(operations.start(conn, uuid, owner, now=now), _may_want_accelerators(server))
            actions.start_event(conn, uuid, context.request_id, event, now=now)
        return started

    return database.write(write)


def _is_waiting(server: Server) -> bool:
    free = server.task_state in (None, TaskState.SCHEDULING)
    return server.vm_state is VmState.BUILDING and free and server.compute_node_id is None


def _may_want_accelerators(server: Server) -> bool:
    of_ports = any(nic.vnic_type in ACCELERATOR_VNICS for nic in server.networks)
    return of_ports or PROFILE in server.flavor.extra_specs


def server_failed(
    conn: Connection,
    context: RequestContext,
    uuid: str,
    build_id: int | None,
    message: str,
    event: str,
    now: datetime,
) -> bool:
    """Fail the build, set the server to ERROR and record the fault. Return whether the server was set to ERROR.

    Nothing changes if the build has already ended. A server that is being deleted keeps its state and task.
    """
    if build_id is not None and not operations.fail(conn, build_id, message, now=now):
        return False
    failed = servers.update(
        conn,
        uuid,
        expected_task_states=(TaskState.SCHEDULING, TaskState.SPAWNING, None),
        vm_state=VmState.ERROR,
        task_state=None,
        now=now,
    )
    if failed:
        faults.add(conn, uuid, faults.SERVER_ERROR, message, now=now)
    actions.finish_event(conn, uuid, context.request_id, event, result="Error", details=message, now=now)
    actions.finish(conn, uuid, context.request_id, error=message, now=now)
    return failed
