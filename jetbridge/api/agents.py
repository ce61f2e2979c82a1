"""Sends a user's request to the service that runs it. Errors name the host only if the user may see it."""

from __future__ import annotations

import logging
import time
from collections.abc import Sequence
from functools import partial

from jetbridge.api.call import Call
from jetbridge.api.readers import reader_of
from jetbridge.api.services import ApiServices
from jetbridge.db import operations as operation_rows
from jetbridge.errors import Conflict, JetbridgeError, UnknownDestination
from jetbridge.model.context import RequestContext
from jetbridge.model.operation import IN_PROGRESS, Operation
from jetbridge.model.server import Server
from jetbridge.model.workflow import Details
from jetbridge.rpc.bus import Payload
from jetbridge.rpc.wire import decode_error
from jetbridge.steps import workflows

logger = logging.getLogger(__name__)

SOURCE = "api"
WAIT_SECONDS = 50.0
"""How long a response waits for its operation, which continues afterwards. Clients and proxies give up at 60 s."""


def call_agent(call: Call, server: Server, method: str, payload: Payload, timeout: float = 60.0) -> Payload:
    return call_host(call.services, call.context, server.host, method, payload, timeout)


def call_host(
    services: ApiServices,
    context: RequestContext,
    host: str | None,
    method: str,
    payload: Payload,
    timeout: float = 60.0,
) -> Payload:
    try:
        return services.bus.call(context, "compute", method, payload, source=SOURCE, server=host, timeout=timeout)
    except JetbridgeError as error:
        _word_for_caller(services, context, error)
        raise


def raise_failure(call: Call, details: Details) -> None:
    """Raise the error of an operation, if it has one."""
    if details.error is not None:
        error = decode_error({"code": details.error_code or Conflict.__name__, "message": details.error, "facts": {}})
        error.message = details.error
        _word_for_caller(call.services, call.context, error)
        raise error


def read_for(call: Call, text: str) -> str:
    """Return the caller's wording of a host's message."""
    with call.services.database.read() as conn:
        return reader_of(conn, call.context).read(text)


def _word_for_caller(services: ApiServices, context: RequestContext, error: JetbridgeError) -> None:
    """Replace the error's message. The log gets what the caller may not read."""
    with services.database.read() as conn:
        visible = reader_of(conn, context).read(error.message)
    if visible != error.message:
        logger.warning("[%s] %s", context.request_id, error.message)
        error.message = visible


def send_operations(call: Call, operations: Sequence[Operation]) -> None:
    """Send a request's operations. If the first one's service is unreachable, cancel them all and raise."""
    error = workflows.announce(call.services.bus, call.context, operations[0], SOURCE)
    if error is not None:
        cancel_unsent(call, operations, error)
        if operations[0].host and isinstance(error, UnknownDestination):
            error.with_sentence("unavailable.host_down", own_host=True)
        _word_for_caller(call.services, call.context, error)
        raise error
    for operation in operations[1:]:  # the first schedules the others, unless they may wait in the queue
        workflows.announce(call.services.bus, call.context, operation, SOURCE)


def wait_for_end(call: Call, operation: Operation) -> Operation:
    """Return the operation once it has ended, or as it is after ``WAIT_SECONDS``."""
    start = time.monotonic()
    while operation.state in IN_PROGRESS and (waited := time.monotonic() - start) < WAIT_SECONDS:
        time.sleep(min(0.02 + waited / 4, 0.5))
        with call.services.database.read() as conn:
            operation = operation_rows.get(conn, operation.id)
    return operation


def run_and_wait(call: Call, operation: Operation, *, may_fail: bool = False) -> Operation:
    """Send the operation and return it as ``wait_for_end`` does. Raises its error, unless it ``may_fail``."""
    if operation.state in IN_PROGRESS:
        send_operations(call, [operation])
    operation = wait_for_end(call, operation)
    if not may_fail:
        raise_failure(call, operation.fields)
    return operation


def cancel_unsent(call: Call, operations: Sequence[Operation], error: JetbridgeError) -> None:
    for operation in reversed(operations):
        call.services.database.write(partial(workflows.skip_unsent, seen=operation, error=error))
