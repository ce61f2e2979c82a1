"""The power actions, which include those that release a server's GPUs, CPUs and memory, and that claim them again.

A released server keeps its disks on its host, and must claim the other resources again to start. ``footprint`` says
how much of its flavor a server holds.
"""

from __future__ import annotations

import logging
from typing import Any

from fastapi import Response

from jetbridge.api.agents import send_operations
from jetbridge.api.call import Call
from jetbridge.api.compute.action_arguments import no_argument
from jetbridge.api.compute.fit_check import require_fit
from jetbridge.api.compute.servers import admit
from jetbridge.db.connection import Connection
from jetbridge.errors import Conflict, JetbridgeError
from jetbridge.model.admission import under_way
from jetbridge.model.operation import Operation
from jetbridge.steps import admission, turns, workflows

logger = logging.getLogger(__name__)


def power(call: Call, server_id: str, name: str) -> Response:
    """Queue a power action, with the release or the claim that the server needs for it."""
    context = call.context

    def write(conn: Connection) -> Operation | None:
        server, action, facts = admit(call, conn, server_id, name)
        if under_way(action, facts):
            return None
        if action.claims:
            quotas, without_gpus = call.services.quotas, action.without_gpus
            return turns.begin_start(
                conn, context, server, quotas, without_gpus=without_gpus, transition=action.transition
            )
        if action.workflow.frees_devices:
            return turns.begin_release(conn, context, server, transition=action.transition)
        return workflows.begin(conn, context, server, str(action.kind))

    check_start(call, server_id, name)
    if operation := call.services.database.write(write):
        logger.info("[%s] server %s: %s accepted", context.request_id, operation.instance_uuid, name)
        send_operations(call, [operation])
    return Response(status_code=202)


def check_start(call: Call, server_id: str, name: str, *, may_wait: bool = True) -> None:
    """Raise the error with which the power action would be refused now, also by the quota or the scheduler."""
    with call.services.database.read() as conn:
        server, action, facts = admit(call, conn, server_id, name)
        if not action.claims or under_way(action, facts):
            return
        spec = turns.start_spec(conn, server, without_gpus=action.without_gpus)
        admission.reserve_quota(conn, call.services.quotas, call.context, server, action.needs.quota, spec)
    try:
        require_fit(call, server, action, spec, may_wait=may_wait)
    except Conflict as error:
        if not action.without_gpus and spec.pins_memory and _starts_without_gpus(call, server.uuid):
            error.message += f" To start it without its GPUs: `jetbridge start --without-gpus {server.uuid}`."
        raise


def _starts_without_gpus(call: Call, server_id: str) -> bool:
    try:
        check_start(call, server_id, "start-without-gpus", may_wait=False)
    except JetbridgeError:
        return False
    return True


def release(call: Call, server_id: str, argument: Any) -> Response:
    no_argument("jetbridge:release", argument)
    return power(call, server_id, "release")


def start_without_gpus(call: Call, server_id: str, argument: Any) -> Response:
    no_argument("jetbridge:startWithoutGpus", argument)
    return power(call, server_id, "start-without-gpus")
