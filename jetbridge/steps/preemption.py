"""Preempts a server: a clean shutdown that releases its devices, followed by a start that waits in the queue."""

from __future__ import annotations

import logging
from datetime import timedelta
from uuid import uuid4

from jetbridge.db import actions, operations, servers
from jetbridge.db.clock import utcnow
from jetbridge.db.connection import Connection
from jetbridge.errors import OverQuota
from jetbridge.model import states
from jetbridge.model.context import RequestContext
from jetbridge.model.operation import Operation
from jetbridge.model.server import Server, VmState
from jetbridge.model.waiting import is_preemptible
from jetbridge.quota.checks import Quotas
from jetbridge.steps import turns, workflows
from jetbridge.steps.runner import Job

logger = logging.getLogger(__name__)

USER = "preemption"
"""The user ID in the server's action history, which shows the owner why the server was stopped."""

RETRY_AFTER = timedelta(minutes=1)
"""The pause after a preemption that failed."""


def begin(conn: Connection, server_uuid: str, grace_seconds: int) -> Operation | None:
    """Queue the shutdown, or a step towards it. Return None if the server is busy; a later pass tries again."""
    server = servers.get(conn, server_uuid, deleted_too=True)
    if server.deleted or server.task_state is not None or server.launched_at is None or server.is_released:
        return None
    if server.vm_state is VmState.RESIZED:  # its old claim holds devices too
        return workflows.proceed(conn, _context(server), server, states.CONFIRM)
    if not is_preemptible(server.flavor) or operations.unfinished(conn, instance_uuid=server.uuid):
        return None
    for action in actions.of_server(conn, server.uuid, limit=1):
        if action.user_id == USER and action.message and utcnow() - (action.finish_time or utcnow()) < RETRY_AFTER:
            return None
    logger.info("Preempting server %s", server.uuid, extra={"server": server.uuid})
    runs = server.vm_state in (VmState.ACTIVE, VmState.PAUSED)  # a server that its owner has stopped stays stopped
    return turns.begin_release(conn, _context(server), server, grace_seconds=grace_seconds, preempted=runs)


def requeue(job: Job) -> None:
    """End the release and begin the start in one transaction, so that a crash cannot lose the server's place."""
    context = _context(job.server)

    def write(conn: Connection) -> Operation | None:
        job.complete(conn)
        server = servers.get(conn, job.server.uuid)
        try:
            return turns.begin_start(conn, context, server, Quotas(), preempted=True)
        except OverQuota as error:
            actions.set_message(
                conn, server.uuid, job.context.request_id, f"Not returned to the queue. {error.message}"
            )
            return None

    if operation := job.database.write(write):
        job.runner.send(context, operation)


def _context(server: Server) -> RequestContext:
    return RequestContext(USER, server.project_id, frozenset({"admin"}), f"req-{uuid4()}")
