"""Records the action events and faults of an operation."""

from __future__ import annotations

import logging
from collections.abc import Iterator
from contextlib import contextmanager

from jetbridge.compute.host import AgentHost, log_fields
from jetbridge.db import actions, faults, servers
from jetbridge.db.connection import Connection
from jetbridge.errors import JetbridgeError, error_text
from jetbridge.model.context import ADMIN_ID, RequestContext
from jetbridge.model.server import Server, VmState
from jetbridge.model.states import NOT_DELETING

logger = logging.getLogger(__name__)


@contextmanager
def action_event(host: AgentHost, context: RequestContext, server_uuid: str, event: str) -> Iterator[None]:
    """Record an event around the host's work, and end the action with it."""
    host.database.write(lambda conn: event_begins(host, conn, context, server_uuid, event))
    try:
        yield
    except Exception as error:
        text = str(error)
        host.database.write(lambda conn: event_failed(host, conn, context, server_uuid, event, text))
        raise
    host.database.write(lambda conn: event_ends(host, conn, context, server_uuid, event))


def event_begins(host: AgentHost, conn: Connection, context: RequestContext, server_uuid: str, event: str) -> None:
    actions.start_event(conn, server_uuid, context.request_id, event, host=host.name, now=host.now())


def event_ends(host: AgentHost, conn: Connection, context: RequestContext, server_uuid: str, event: str) -> None:
    """End the event and its action."""
    actions.finish_event(conn, server_uuid, context.request_id, event, now=host.now())
    actions.finish(conn, server_uuid, context.request_id, now=host.now())


def event_failed(
    host: AgentHost, conn: Connection, context: RequestContext, server_uuid: str, event: str, text: str
) -> None:
    """Fail the event and its action."""
    actions.finish_event(conn, server_uuid, context.request_id, event, result="Error", details=text, now=host.now())
    actions.finish(conn, server_uuid, context.request_id, error=text, now=host.now())


def operation_failed(
    host: AgentHost,
    context: RequestContext | None,
    server_uuid: str,
    error: Exception,
    *,
    to_error: bool,
    of_delete: bool = False,
) -> None:
    """Record the fault and end the task. With ``to_error``, set ERROR. A delete's task ends only with ``of_delete``."""
    message = error_text(error)
    code = error.http_status if isinstance(error, JetbridgeError) else 500

    def write(conn: Connection) -> None:
        faults.add(conn, server_uuid, code, message, host=host.name, now=host.now())
        states = None if of_delete else NOT_DELETING
        changes: servers.Changes = {"task_state": None}
        if to_error:
            changes["vm_state"] = VmState.ERROR
        servers.update(conn, server_uuid, expected_task_states=states, now=host.now(), **changes)

    host.database.write(write)
    logger.error(
        "Operation on server %s on host %s failed: %s",
        server_uuid,
        host.name,
        message,
        extra=log_fields(context, server_uuid),
        exc_info=None if isinstance(error, JetbridgeError) else error,
    )


def recovery_context(server: Server) -> RequestContext:
    """Return a context for the owner, with the ID of the request that created the server."""
    return RequestContext(
        user=server.user_id,
        project=server.project_id or ADMIN_ID,
        roles=frozenset({"admin"}),
        request_id=server.request_id or "req-reconcile",
    )
