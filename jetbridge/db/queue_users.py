"""Cancels the waiting requests and jobs of a user who has lost access to their project."""

from __future__ import annotations

from datetime import datetime

from jetbridge.db import jobs, operations, queue, servers
from jetbridge.db.connection import Connection
from jetbridge.errors import WaitEnded
from jetbridge.model.jobs.job import Cause
from jetbridge.model.workflow import storing
from jetbridge.sentences.message import own


def cancel_requests(conn: Connection, user_id: str, project_id: str, now: datetime) -> None:
    """End the waits now, and record why. The scheduler's next pass then fails the operations."""
    queue.lock(conn)
    for uuid in jobs.servers_with_open_jobs(conn, user_id, project_id):
        if job := servers.get(conn, uuid, deleted_too=True).job:
            jobs.end_following(conn, uuid, job, Cause.ACCESS_ENDED)
    error = WaitEnded(reason=own("it was cancelled, because its user was removed from the project."))
    failure = storing(error=error.message, error_code=error.code, fault_code=error.http_status, cancelled=True)
    for entry in (each for each in queue.entries(conn) if each.since and each.project_id == project_id):
        servers.get(conn, entry.instance_uuid, deleted_too=True)  # locks its operations
        operation = operations.get(conn, entry.operation_id)
        if operation.fields.caller.user != user_id:
            continue
        queue.extend_wait(conn, entry.instance_uuid, now)
        if operation.state == "waiting":
            operations.save(conn, operation.updated(failure))
