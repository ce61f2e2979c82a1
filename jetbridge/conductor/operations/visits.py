"""The conductor's steps of a visit, and the step in which a start or a release waits for a visit's end.

A step that waits stays queued. A message wakes it, and the periodic pass repeats it, which notices an expired lease.
"""

from __future__ import annotations

from dataclasses import dataclass
from functools import partial
from uuid import uuid4

from jetbridge.conductor.orphans import SOURCE
from jetbridge.config.settings import Settings
from jetbridge.db import compute_nodes, consumers, operations, request_specs, servers
from jetbridge.db.clock import utcnow
from jetbridge.db.connection import Connection
from jetbridge.errors import ClaimLost
from jetbridge.model import visit
from jetbridge.model.host_search import MAX_LOST_CLAIMS
from jetbridge.model.operation import Operation
from jetbridge.model.visit import VisitEnd
from jetbridge.model.workflow import AWAIT_VISIT, END_VISIT, UPDATE_ALLOCATION, storing
from jetbridge.placement.client import PlacementClient
from jetbridge.steps import admission, visits
from jetbridge.steps.runner import StepRun


@dataclass(frozen=True)
class VisitSteps:
    settings: Settings
    placement: PlacementClient

    def schedule(self, run: StepRun) -> None:
        """Choose a small size on the server's own host, and allocate it. Runs again when the host refuses the claim."""
        details, uuid = run.details, run.server.uuid
        may_retry = details.error_code == ClaimLost.__name__ and details.attempts < MAX_LOST_CLAIMS
        if details.error is not None and not may_retry:
            run.database.write(partial(run.complete, following=UPDATE_ALLOCATION))
            return
        client, target = self.placement.by(SOURCE, run.context, uuid), details.target or str(uuid4())
        run.commit(
            lambda conn: consumers.record(conn, target),
            target=target,
            attempts=details.attempts + 1,
            error=None,
            error_code=None,
            error_host=None,
        )
        client.delete_allocations(target)
        with run.database.read() as conn:
            sizes = visits.sizes(conn, run.server, self.settings)
        request = {
            "server_uuid": uuid,
            "claim_uuid": target,
            "specs": [request_specs.to_json(spec) for spec in sizes],
            "held": client.allocations(uuid).by_provider,
        }
        chosen = run.runner.bus.call(run.context, "scheduler", "select_visit", request, source=SOURCE)
        run.commit(
            selection=chosen["selection"],
            target_host=chosen["selection"]["host"],
            spec=chosen["spec"],
            allocations={target: chosen["allocation"]},
        )


def hold(run: StepRun) -> None:
    """Keep the guest running while a lease is valid, unless the server is due to give back what it has held."""

    def write(conn: Connection) -> None:
        server, stored = run.check(conn)
        assert server is not None
        now = utcnow()
        if admission.overdue(conn, server, now):
            stored = visits.end(conn, stored, VisitEnd.STOP)
        elif not visit.valid(stored.fields.leases, now):
            stored = visits.end(conn, stored, VisitEnd.DONE)
        run.complete(conn, storing(has_token=False), again=bool(stored.fields.leases))

    run.database.write(write)


def close(run: StepRun) -> None:
    """End the visit, and wake the operation that waits for that."""
    uuid = run.server.uuid

    def write(conn: Connection) -> list[Operation]:
        run.check(conn)
        servers.update(conn, uuid, visit=None)
        if run.current is not None:  # the queue has planned without the visit
            compute_nodes.mark_changed(conn, run.current.compute_node_id)
        run.complete(conn, storing(leases={}))
        unfinished = operations.unfinished(conn, instance_uuid=uuid)
        return [operation for operation in unfinished if operation.step in (AWAIT_VISIT, END_VISIT)]

    for operation in run.database.write(write):
        run.runner.send(operation.fields.caller, operation)


def await_end(run: StepRun) -> None:
    """End the server's visit, and go on once that has closed."""
    is_stop = run.workflow.frees_devices or run.details.cancelled

    def write(conn: Connection) -> Operation | None:
        ending = visits.end_of_server(conn, run.server.uuid, VisitEnd.STOP if is_stop else VisitEnd.START)
        run.complete(conn, storing(has_token=False), again=ending is not None)
        return ending

    if ending := run.database.write(write):
        run.runner.send(ending.fields.caller, ending)
