"""The actions that release a stopped server's GPUs, CPUs and memory, and that start it again.

A released server keeps its disks on its host, and must claim the other resources again to start. ``footprint`` says
how much of its flavor a server holds.
"""

from __future__ import annotations

from typing import Any

from fastapi import Response

from jetbridge.api.agents import send_operations
from jetbridge.api.call import Call
from jetbridge.api.compute.action_arguments import no_argument
from jetbridge.api.compute.fit_check import require_fit
from jetbridge.api.compute.server_workflows import require_up
from jetbridge.api.compute.servers import find, refuse_locked
from jetbridge.db import queue
from jetbridge.db.connection import Connection
from jetbridge.errors import Conflict
from jetbridge.model import states
from jetbridge.model.footprint import releases_on_stop
from jetbridge.model.operation import Operation
from jetbridge.model.request_spec import RequestSpec
from jetbridge.model.server import Footprint, Server, VmState
from jetbridge.model.workflow import CLAIM_AND_START, POWER
from jetbridge.steps import turns, workflows


def begin_power(call: Call, conn: Connection, server: Server, kind: str) -> Operation:
    """Queue a power action, with the release or the claim that the server needs for it."""
    context, quotas = call.context, call.services.quotas
    if kind == "stop" and server.launched_at and (releases_on_stop(server.flavor) or server.is_released):
        return turns.begin_release(conn, context, server, transition=states.STOP)
    if _claims_again(server, kind):
        return turns.begin_start(conn, context, server, quotas, transition=POWER[kind].transition)
    return workflows.begin(conn, context, server, kind)


def refuse_busy(call: Call, server_id: str, kind: str, *, without_gpus: bool = False) -> None:
    """Raise if the power action must claim again, and the quota or the server's host does not allow that now."""
    if kind not in ("start", "hard-reboot") or not _claims_again(find(call, server_id), kind):
        return

    def admit(conn: Connection) -> tuple[Server, RequestSpec]:
        server = find(call, server_id, conn)
        refuse_locked(call, server)
        POWER[kind].transition.check(server)
        require_up(call, conn, server, str(server.host))
        spec = turns.start_spec(conn, server, without_gpus=without_gpus)
        call.services.quotas.reserve(
            conn, server, spec, call.context.request_id
        )  # only a check: the quota is reserved when the action begins
        return server, spec

    server, spec = call.services.database.write(admit)
    require_fit(call, server, CLAIM_AND_START, spec)


def state_hint(call: Call, server_id: str, action: str) -> str | None:
    """Return advice for an action that the server's state forbids, if it is queued or runs without its GPUs."""
    with call.services.database.read() as conn:
        server = find(call, server_id, conn)
        entry = queue.of_server(conn, server.uuid)
    if entry and entry.since and entry.parked:
        return f"It waits for devices: see `jetbridge queue`, or cancel with `jetbridge queue --cancel {server.uuid}`."
    if action == "os-start" and server.footprint is Footprint.WITHOUT_GPUS and server.vm_state is VmState.ACTIVE:
        return f"It runs without its GPUs. To claim them, run `openstack server stop {server.uuid}` and start it again."
    return None


def _claims_again(server: Server, kind: str) -> bool:
    """Return whether the action must claim resources. A hard reboot of a server without its GPUs does not."""
    return server.footprint is not Footprint.FULL if kind == "start" else kind == "hard-reboot" and server.is_released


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
    refuse_busy(call, server_id, "start", without_gpus=True)

    def write(conn: Connection) -> Operation:
        server = find(call, server_id, conn)
        refuse_locked(call, server)
        states.START.check(server)
        if server.footprint is Footprint.FULL:
            raise Conflict(f"Instance {server.uuid} still holds its GPUs. First run: jetbridge release {server.uuid}")
        return turns.begin_start(conn, call.context, server, call.services.quotas, without_gpus=True)

    send_operations(call, [call.services.database.write(write)])
    return Response(status_code=202)
