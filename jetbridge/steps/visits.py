"""Begins, prolongs and ends a visit: the boot of a stopped server's guest, so that its files can be fetched.

A visit lasts while one of its leases is valid, and gives way to everything else. The queue plans as if there were none.
A start or a release of the server first ends it, and so does another server's turn that lacks its memory.

Read the server first, which locks it. Announce a returned operation after the commit.
"""

from __future__ import annotations

from dataclasses import replace

from jetbridge import limits
from jetbridge.config.settings import Settings
from jetbridge.db import claims, operations, request_specs, servers
from jetbridge.db.clock import utcnow
from jetbridge.db.connection import Connection
from jetbridge.model import small_size, visit
from jetbridge.model.context import RequestContext
from jetbridge.model.operation import Operation
from jetbridge.model.request_spec import RequestSpec
from jetbridge.model.server import Server, Visit
from jetbridge.model.visit import VisitEnd
from jetbridge.model.workflow import VISIT, storing
from jetbridge.quota.checks import Quotas
from jetbridge.steps import turns, workflows


def of_server(conn: Connection, server_uuid: str) -> Operation | None:
    """Return the server's unfinished visit."""
    unfinished = operations.unfinished(conn, instance_uuid=server_uuid)
    return next((operation for operation in unfinished if workflows.workflow_of(operation).gives_way), None)


def sizes(conn: Connection, server: Server, settings: Settings) -> list[RequestSpec]:
    """Return what the visit of a released server may claim on its own host, best first. Only small sizes count.

    The last has no ``home``, so it may take the memory of a free GPU. The visit ends if someone then asks for that.
    """
    usual, *small = small_size.choices(turns.start_spec(conn, server, settings, without_gpus=True, stay=True))
    fitting = small or [usual]
    return [*fitting, replace(fitting[-1], home=None)]


def begin(conn: Connection, context: RequestContext, server: Server, quotas: Quotas, settings: Settings) -> Operation:
    """Queue a visit, whose first lease has the request's ID. Raises ``OverQuota``."""
    claim = claims.current(conn, server)
    assert claim is not None
    if server.is_released:
        quotas.reserve(conn, server, sizes(conn, server, settings)[0], context.request_id)
    servers.update(conn, server.uuid, visit=Visit.OF_RELEASED if server.is_released else Visit.OF_HOLDING)
    update = storing(
        leases=visit.extended({}, context.request_id, utcnow()),
        spec=request_specs.to_json(claim.spec),
        source=claim.uuid,
        start_guest=True,
        without_gpus=server.is_released,
        grace_seconds=settings.queue_grace_seconds,  # so that it ends within one hand-over
    )
    return workflows.begin(conn, context, server, VISIT, update)


def is_open(operation: Operation) -> bool:
    """Return whether the visit's guest runs or is being started, and will go on."""
    details = operation.fields
    return operation.state in ("queued", "running") and bool(details.leases) and not _has_failed(operation)


def _has_failed(operation: Operation) -> bool:
    """A lost claim is no failure as long as the visit may try again."""
    return operation.fields.error is not None and operation.step != next(iter(workflows.workflow_of(operation).steps))


def extend(conn: Connection, operation: Operation, lease_id: str) -> Operation:
    """Add or renew a lease of an open visit. Raises ``Invalid`` if it has too many."""
    leases = limits.VISIT_LEASES.check(visit.extended(operation.fields.leases, lease_id, utcnow()))
    return operations.save_details(conn, operation.updated(storing(leases=leases)))


def leave(conn: Connection, operation: Operation, lease_id: str) -> Operation:
    """End one lease. The visit ends with its last."""
    leases = visit.valid(operation.fields.leases, utcnow())
    leases.pop(lease_id, None)
    if not leases:
        return end(conn, operation, VisitEnd.DONE)
    return operations.save_details(conn, operation.updated(storing(leases=leases)))


def end(conn: Connection, operation: Operation, cause: VisitEnd) -> Operation:
    """End all leases, so that the visit shuts its guest down."""
    if not operation.fields.leases:
        return operation
    return operations.save_details(conn, operation.updated(storing(leases={}, visit_end=cause.value)))


def end_of_server(conn: Connection, server_uuid: str, cause: VisitEnd) -> Operation | None:
    servers.get(conn, server_uuid, deleted_too=True)
    operation = of_server(conn, server_uuid)
    return end(conn, operation, cause) if operation else None
