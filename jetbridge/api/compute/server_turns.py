"""The actions that release a stopped server's GPUs, CPUs and memory, and that start it again."""

from __future__ import annotations

from typing import Any

from fastapi import Response

from jetbridge.api.agents import send_operations
from jetbridge.api.call import Call
from jetbridge.api.compute.action_arguments import no_argument
from jetbridge.api.compute.server_workflows import require_up
from jetbridge.api.compute.servers import find, refuse_locked
from jetbridge.db.connection import Connection
from jetbridge.errors import Conflict
from jetbridge.model import states
from jetbridge.model.footprint import releases_on_stop
from jetbridge.model.operation import Operation
from jetbridge.model.server import Footprint, Server, VmState
from jetbridge.steps import turns, workflows


def begin_power(call: Call, conn: Connection, server: Server, kind: str) -> Operation:
    """Queue a power action, with the release or the claim that the server needs for it."""
    context, quotas = call.context, call.services.quotas
    if kind == "stop" and server.launched_at and (releases_on_stop(server.flavor) or server.is_released):
        return turns.begin_release(conn, context, server, transition=states.STOP)
    if kind == "start" and server.footprint is not Footprint.FULL:
        return turns.begin_start(conn, context, server, quotas)
    if kind == "hard-reboot" and server.is_released:
        return turns.begin_start(conn, context, server, quotas, transition=states.HARD_REBOOT)
    return workflows.begin(conn, context, server, kind)


def release(call: Call, server_id: str, argument: Any) -> Response:
    no_argument("jetbridge:release", argument)

    def write(conn: Connection) -> Operation:
        server = find(call, server_id, conn)
        refuse_locked(call, server)
        if server.vm_state in (VmState.ACTIVE, VmState.PAUSED):
            raise Conflict(f"Instance {server.uuid} is running. Stop it first: openstack server stop {server.uuid}")
        operation = turns.begin_release(conn, call.context, server)
        require_up(call, conn, server, str(server.host))
        return operation

    send_operations(call, [call.services.database.write(write)])
    return Response(status_code=202)


def start_without_gpus(call: Call, server_id: str, argument: Any) -> Response:
    no_argument("jetbridge:startWithoutGpus", argument)

    def write(conn: Connection) -> Operation:
        server = find(call, server_id, conn)
        refuse_locked(call, server)
        states.START.check(server)
        if server.footprint is Footprint.FULL:
            raise Conflict(f"Instance {server.uuid} still holds its GPUs. First run: jetbridge release {server.uuid}")
        return turns.begin_start(conn, call.context, server, call.services.quotas, without_gpus=True)

    send_operations(call, [call.services.database.write(write)])
    return Response(status_code=202)
