"""Sends a user's request to the service that runs it. Errors name the host only if the user may see it."""

from __future__ import annotations

from collections.abc import Sequence
from functools import partial

from jetbridge.api.call import Call
from jetbridge.api.host_names import redact_host_in_errors
from jetbridge.errors import JetbridgeError
from jetbridge.model.operation import Operation
from jetbridge.model.server import Server
from jetbridge.rpc.bus import Payload
from jetbridge.steps import workflows

SOURCE = "api"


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
        with redact_host_in_errors(call.context, operations[0].host):
            raise error
    for operation in operations[1:]:  # the first schedules the others, unless they may wait in the queue
        workflows.announce(call.services.bus, call.context, operation, SOURCE)


def cancel_unsent(call: Call, operations: Sequence[Operation], error: JetbridgeError) -> None:
    for operation in reversed(operations):
        call.services.database.write(partial(workflows.skip_unsent, seen=operation, error=error))
