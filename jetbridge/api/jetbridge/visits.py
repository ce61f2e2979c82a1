"""/jetbridge/v1/servers/KEY/visits: runs a stopped server's guest under a lease, without a turn."""

from __future__ import annotations

from fastapi import APIRouter

from jetbridge.api.agents import SOURCE
from jetbridge.api.call import Call, ComputeCall
from jetbridge.api.compute.servers import admit, find
from jetbridge.api.console_proxy import TUNNEL_RULE
from jetbridge.api.jetbridge.access import PREFIX, find_server
from jetbridge.api.policy import needs
from jetbridge.api.results import returns
from jetbridge.db import operations
from jetbridge.db.clock import utcnow
from jetbridge.db.connection import Connection
from jetbridge.errors import NotFound
from jetbridge.model import refusals, visit
from jetbridge.model.admission import Facts
from jetbridge.model.failure import failure_code
from jetbridge.model.operation import UNFINISHED, Operation
from jetbridge.model.visit import VisitEnd
from jetbridge.model.workflow import HOLD_VISIT, VISIT, WORKFLOWS
from jetbridge.network.tunnels import tunnel_nics
from jetbridge.sentences import Sentence
from jetbridge.steps import visits, waiting, workflows
from jetbridge.views.visits import VisitResult, VisitView

router = APIRouter(prefix=f"{PREFIX}/servers/{{key}}/visits", dependencies=[needs(TUNNEL_RULE)])


@router.post("", **returns(VisitResult, 201))
def create(key: str, call: ComputeCall) -> VisitResult:
    """Boot a stopped server's guest on its own host, so that a tunnel reaches its files. Return a lease.

    A released server gets a small size and no GPUs. It stays stopped, and keeps its place in the queue and its jobs.
    The guest shuts down when its last lease ends, when the server is started or stopped, or when another server needs
    the memory. If the guest runs for a visit already, the lease joins that.
    """
    uuid, context = find_server(call.services, call.context, key).uuid, call.context

    def write(conn: Connection) -> Operation:
        server, _, facts = admit(call, conn, uuid, VISIT)
        tunnel_nics(server, neutron=call.services.neutron is not None)
        _require_rest(facts)
        if facts.visit is not None:
            return visits.extend(conn, facts.visit, context.request_id)
        return visits.begin(conn, context, server, call.services.quotas, call.services.settings)

    return _announced(call, call.services.database.write(write), context.request_id)


@router.put("/{lease_id}", **returns(VisitResult))
def renew(key: str, lease_id: str, call: ComputeCall) -> VisitResult:
    """Renew a lease, and show its state. A lease that has ended stays so."""
    uuid = find_server(call.services, call.context, key).uuid

    def write(conn: Connection) -> Operation:
        operation = _latest(call, conn, uuid, lease_id)
        return visits.extend(conn, operation, lease_id) if _has_lease(operation, lease_id) else operation

    return {"visit": _view(call.services.database.write(write), lease_id)}


@router.delete("/{lease_id}", **returns(VisitResult))
def end(key: str, lease_id: str, call: ComputeCall) -> VisitResult:
    """End a lease, and show its state. The request can be repeated."""
    uuid = find_server(call.services, call.context, key).uuid

    def write(conn: Connection) -> Operation:
        operation = _latest(call, conn, uuid, lease_id)
        return visits.leave(conn, operation, lease_id) if lease_id in operation.fields.leases else operation

    return _announced(call, call.services.database.write(write), lease_id)


def _require_rest(facts: Facts) -> None:
    """Refuse a server that does anything but wait in the queue, and one whose last visit is ending."""
    server = facts.server
    for operation in facts.unfinished:
        if not (workflows.workflow_of(operation).ends_visit and waiting.waits_in_queue(operation)):
            raise refusals.BUSY.of(kind=operation.kind, step=operation.step).error(server)
    if facts.visit is not None and not visits.is_open(facts.visit):
        raise refusals.BUSY.of(kind=VISIT, step=facts.visit.step).error(server)
    if server.has_open_job and not facts.unfinished:  # its host has yet to notice that the guest is off
        raise refusals.BUSY.of(kind="job", step="release").error(server)


def _latest(call: Call, conn: Connection, uuid: str, lease_id: str) -> Operation:
    """Lock the server, and return its latest visit."""
    find(call, uuid, conn)
    operation = visits.of_server(conn, uuid) or operations.latest(conn, uuid, lambda workflow: workflow.gives_way)
    if operation is None:
        raise NotFound(noun="Visit", key=lease_id)
    return operation


def _has_lease(operation: Operation, lease_id: str) -> bool:
    return visits.is_open(operation) and lease_id in visit.valid(operation.fields.leases, utcnow())


def _announced(call: Call, operation: Operation, lease_id: str) -> VisitResult:
    workflows.announce(call.services.bus, call.context, operation, SOURCE)  # or the periodic pass finds the step
    return {"visit": _view(operation, lease_id)}


def _view(operation: Operation, lease_id: str) -> VisitView:
    details = operation.fields
    view: VisitView = {
        "id": lease_id,
        "server": operation.instance_uuid,
        "state": "running" if operation.step == HOLD_VISIT else "starting",
        "lease_seconds": int(visit.LEASE.total_seconds()),
        "ended_by": None,
        "sentence": None,
    }
    if _has_lease(operation, lease_id):
        return view
    is_ending = operation.state in UNFINISHED and not visits.is_open(operation)
    view["state"] = "ending" if is_ending else "ended"
    view["ended_by"] = VisitEnd(details.visit_end or VisitEnd.DONE).value
    if details.error is not None and details.visit_end is None:
        view["ended_by"] = "failure"
        view["sentence"] = Sentence.of(failure_code(WORKFLOWS[VISIT], details), action=details.action).view()
    return view
