"""Deletes a server from its host. Every step is idempotent, so an interrupted delete starts again."""

from __future__ import annotations

import logging
from collections.abc import Callable, Sequence
from contextlib import suppress
from dataclasses import dataclass, replace

from jetbridge.compute import claims, ownership, store
from jetbridge.compute.devices.base import DeviceDriver, FollowUp, HostTransaction
from jetbridge.compute.host import AgentHost, log_fields
from jetbridge.compute.record import event_begins, event_failed, operation_failed, recovery_context
from jetbridge.db import actions, consumers, operations, servers
from jetbridge.db import claims as claim_rows
from jetbridge.db.connection import Connection
from jetbridge.errors import JetbridgeError, PlacementUnavailable
from jetbridge.model.claim import Claim, Role
from jetbridge.model.context import RequestContext
from jetbridge.model.operation import Operation
from jetbridge.model.server import Server, TaskState
from jetbridge.steps.runtime import Step, StepFailed, run_steps

logger = logging.getLogger(__name__)

EVENT = "compute_terminate_instance"


FIRST = "stop"


@dataclass(frozen=True)
class DeleteContext:
    """The state of a delete's steps.

    ``claim`` is the server's current claim, if any. Each of ``other_claims`` is removed by its own host after the
    delete. ``report`` updates the host's providers in Placement.
    """

    host: AgentHost
    context: RequestContext
    server: Server
    operation_id: int
    claim: Claim | None
    other_claims: tuple[Claim, ...]
    drivers: tuple[DeviceDriver, ...] = ()
    deallocated: bool = False
    report: Callable[[], None] | None = None


def _stop(delete: DeleteContext) -> DeleteContext:
    ownership.destroy_domain(delete.host, delete.context, delete.server.uuid)
    return delete


def _undefine(delete: DeleteContext) -> DeleteContext:
    ownership.undefine_domain(delete.host, delete.context, delete.server.uuid)
    return delete


def _remove_files(delete: DeleteContext) -> DeleteContext:
    ownership.remove_files(delete.host, delete.context, delete.server)
    return delete


def _device_step(name: str) -> Step[DeleteContext]:
    def teardown(delete: DeleteContext) -> DeleteContext:
        assert delete.claim is not None
        for driver in delete.drivers:
            if driver.step == name:
                driver.teardown(delete.context, delete.claim)
        return delete

    return Step(name, teardown, needed=lambda delete: any(driver.step == name for driver in delete.drivers))


def _release_early(delete: DeleteContext) -> DeleteContext:
    claim, uuid = delete.claim, delete.server.uuid
    assert claim is not None

    def write(tx: HostTransaction) -> bool:
        for driver in delete.drivers:
            if driver.releases_early():
                driver.release(tx, claim)
        return FollowUp.REPORT in tx.follow_ups

    if store.locked(delete.host, delete.context, claim.compute_node_id, write) and delete.report is not None:
        try:
            delete.report()
        except JetbridgeError as error:
            logger.warning(
                "Could not update Placement after freeing the devices of server %s; will retry: %s",
                uuid,
                error,
                extra=log_fields(delete.context, uuid),
            )
    return delete


def _deallocate(delete: DeleteContext) -> DeleteContext:
    """Remove the allocation. If Placement is unreachable, the conductor removes it later."""
    host, uuid = delete.host, delete.server.uuid
    if host.placement is None:
        return delete
    try:
        host.placement.by(host.source, delete.context, uuid).delete_allocations(uuid)
    except PlacementUnavailable as error:
        logger.warning(
            "Could not delete the allocation of server %s; will retry: %s",
            uuid,
            error,
            extra=log_fields(delete.context, uuid),
        )
        return delete
    return replace(delete, deallocated=True)


def _finish(delete: DeleteContext) -> DeleteContext:
    """Release the claim, delete the server and end the operation, in one transaction."""
    host, uuid = delete.host, delete.server.uuid

    def write(conn: Connection) -> None:
        actions.finish_event(conn, uuid, delete.context.request_id, EVENT, now=host.now())
        operations.finish(conn, delete.operation_id, now=host.now())
        servers.soft_delete(conn, uuid, now=host.now())
        if delete.deallocated:
            consumers.forget(conn, uuid)

    if delete.claim is None:
        host.database.write(write)
    else:
        claims.release(host, delete.context, delete.claim, write)
    return delete


def delete_steps(device_steps: Sequence[str | None]) -> tuple[Step[DeleteContext], ...]:
    return (
        Step(FIRST, _stop),
        Step("undefine", _undefine),
        Step("files", _remove_files),
        *(_device_step(name) for name in reversed(device_steps) if name),
        # A user who sees the server disappear must be able to boot on its resources at once.
        Step("devices", _release_early, needed=lambda delete: any(each.releases_early() for each in delete.drivers)),
        Step("deallocate", _deallocate),
        Step("leave", _finish),
    )


def begin_delete(conn: Connection, host: AgentHost, context: RequestContext, server: Server) -> DeleteContext:
    """Record the delete, so that this host finishes it even after a crash."""
    operation = operations.start(
        conn, server.uuid, host.owner, kind="delete", host=host.name, step=FIRST, now=host.now()
    )
    event_begins(host, conn, context, server.uuid, EVENT)
    held = claim_rows.of_server(conn, server)
    current = next((claim for claim in held if claim.role is Role.CURRENT), None)
    return DeleteContext(
        host, context, server, operation.id, current, tuple(each for each in held if each is not current)
    )


def finish_delete(start: DeleteContext) -> None:
    """Run the steps under the server's lock. A failure leaves the server in ERROR, to be deleted again."""
    host, context, uuid = start.host, start.context, start.server.uuid
    logger.info("Deleting server %s from host %s", uuid, host.name, extra=log_fields(context, uuid))
    drivers = host.drivers_of(start.claim) if start.claim else ()
    try:
        run_steps(
            delete_steps([each.step for each in host.drivers]), replace(start, drivers=drivers), observe=host.observe
        )
    except StepFailed as failed:
        reason = str(failed)

        def fail(conn: Connection) -> None:
            event_failed(host, conn, context, uuid, EVENT, reason)
            operations.fail(conn, start.operation_id, reason, now=host.now())

        host.database.write(fail)
        operation_failed(host, context, uuid, failed.cause, to_error=True, of_delete=True)
        return
    logger.info("Server %s is gone from host %s", uuid, host.name, extra=log_fields(context, uuid))
    for other in sorted({claim.host for claim in start.other_claims}):
        with suppress(JetbridgeError):  # the other host's next periodic pass also removes the claim
            host.bus.cast(context, "compute", "update_resources", {}, source=host.source, server=other)


def resume(host: AgentHost, server: Server) -> None:
    """Restart an interrupted delete under its original request ID."""
    with host.database.read() as conn:
        pending = [
            each for each in actions.of_server(conn, server.uuid) if each.action == "delete" and not each.finish_time
        ]
    context = recovery_context(server)
    if pending:
        context = replace(context, request_id=pending[0].request_id)
    finish_delete(host.database.write(lambda conn: begin_delete(conn, host, context, server)))


def recover(host: AgentHost, operation: Operation) -> None:
    """Finish a delete whose process died."""
    host.database.write(lambda conn: operations.fail(conn, operation.id, "the process is gone", now=host.now()))
    server = store.server(host, operation.instance_uuid)
    if server is not None and server.task_state is TaskState.DELETING:
        resume(host, server)
