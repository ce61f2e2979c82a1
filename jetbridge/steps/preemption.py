"""Preempts a server: a clean shutdown that releases its devices, followed by a start that waits in the queue."""

from __future__ import annotations

import logging
from datetime import timedelta

from jetbridge.db import actions, operations, servers
from jetbridge.db.clock import utcnow
from jetbridge.db.connection import Connection
from jetbridge.errors import OverQuota
from jetbridge.model import states
from jetbridge.model.operation import Operation
from jetbridge.model.server import VmState
from jetbridge.model.waiting import is_preemptible
from jetbridge.quota.checks import Quotas
from jetbridge.steps import turns, workflows
from jetbridge.steps.evictions import PREEMPTION_NOTICE, Eviction
from jetbridge.steps.runner import Job

logger = logging.getLogger(__name__)

RETRY_AFTER = timedelta(minutes=1)
"""The pause after a preemption that failed."""


def begin(conn: Connection, server_uuid: str, grace_seconds: int) -> Operation | None:
    """Queue the shutdown, or the step that must precede it.

    A busy server is barred from new tasks and retried later.
    """
    server, now = servers.get(conn, server_uuid, deleted_too=True), utcnow()
    if server.deleted or server.host is None or server.launched_at is None or server.is_released:
        return None
    context = Eviction.PREEMPTION.context(server)
    if server.vm_state is VmState.RESIZED and server.task_state is None:  # its old claim holds devices too
        return workflows.proceed(conn, context, server, states.CONFIRM)
    if not is_preemptible(server.flavor):
        return None
    if server.task_state is not None or operations.unfinished(conn, instance_uuid=server.uuid):
        if server.preempted_at is None or now - server.preempted_at > PREEMPTION_NOTICE / 2:
            servers.update(conn, server.uuid, preempted_at=now)
        return None
    if Eviction.PREEMPTION.failed_within(conn, server, RETRY_AFTER, now):
        return None
    logger.info("Preempting server %s", server.uuid, extra={"server": server.uuid})
    runs = server.vm_state in (VmState.ACTIVE, VmState.PAUSED)  # a server that its owner has stopped stays stopped
    return turns.begin_release(conn, context, server, grace_seconds=grace_seconds, preempted=runs)


def requeue(job: Job) -> None:
    """End the release and begin the start in one transaction, so that a crash cannot lose the server's place."""
    context, without_gpus = Eviction.PREEMPTION.context(job.server), job.details.without_gpus

    def write(conn: Connection) -> Operation | None:
        job.complete(conn)
        server = servers.get(conn, job.server.uuid)
        try:
            return turns.begin_start(conn, context, server, Quotas(), without_gpus=without_gpus, preempted=True)
        except OverQuota as error:
            actions.set_message(
                conn, server.uuid, job.context.request_id, f"Not returned to the queue. {error.message}"
            )
            return None

    if operation := job.database.write(write):
        job.runner.send(context, operation)
