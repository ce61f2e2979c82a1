"""Sends a user's request to the service that runs it. Errors name the host only if the user may see it."""

from __future__ import annotations

import time
from collections.abc import Sequence
from functools import partial

from jetbridge.api.call import Call
from jetbridge.api.host_names import hidden_hosts, redact_host_in_errors, redact_hosts
from jetbridge.db import operations as operation_rows
from jetbridge.errors import Conflict, JetbridgeError, UnknownDestination
from jetbridge.model.operation import IN_PROGRESS, Operation
from jetbridge.model.server import Server
from jetbridge.rpc.bus import Payload
from jetbridge.rpc.wire import decode_error
from jetbridge.steps import workflows

SOURCE = "api"
WAIT_SECONDS = 50.0
"""How long a response waits for its operation, which continues afterwards. Clients and proxies give up at 60 s."""


def call_agent(call: Call, server: Server, method: str, payload: Payload, timeout: float = 60.0) -> Payload:
    with redact_host_in_errors(call.context, server.host):
        return call.services.bus.call(
            call.context, "compute", method, payload, source=SOURCE, server=server.host, timeout=timeout
        )


def send_operations(call: Call, operations: Sequence[Operation]) -> None:
    """Send a request's operations. If the first one's service is unreachable, cancel them all and raise."""
    error = workflows.announce(call.services.bus, call.context, operations[0], SOURCE)
    if error is not None:
        cancel_unsent(call, operations, error)
        if operations[0].host and isinstance(error, UnknownDestination):
            error.with_sentence("unavailable.host_down", own_host=True)
        with redact_host_in_errors(call.context, operations[0].host):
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
    details = operation.fields
    if details.error is not None and not may_fail:
        with call.services.database.read() as conn:
            message = redact_hosts(hidden_hosts(conn, call.context, [details.error]), details.error)
        raise decode_error({"code": details.error_code or Conflict.__name__, "message": message, "facts": {}})
    return operation


def cancel_unsent(call: Call, operations: Sequence[Operation], error: JetbridgeError) -> None:
    for operation in reversed(operations):
        call.services.database.write(partial(workflows.skip_unsent, seen=operation, error=error))
