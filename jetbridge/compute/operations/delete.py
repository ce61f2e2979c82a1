"""The end of a server on its host. Its steps may run again from the first one, so they have no undo."""

from __future__ import annotations

import logging
from collections.abc import Callable, Sequence
from dataclasses import dataclass, replace

from jetbridge.compute import nics, ownership, tracker, vgpus
from jetbridge.compute.arqs import drop_accelerators
from jetbridge.compute.host import AgentHost, about
from jetbridge.compute.record import event_begins, event_failed, operation_failed
from jetbridge.db import actions, belongings, builds
from jetbridge.db.belongings import Belongings
from jetbridge.db.connection import Connection
from jetbridge.errors import JetbridgeError, PlacementUnavailable
from jetbridge.model.context import RequestContext
from jetbridge.model.server import Server
from jetbridge.pci.device import PciDevice
from jetbridge.steps.runtime import Step, StepFailed, run_steps

logger = logging.getLogger(__name__)

EVENT = "compute_terminate_instance"


def _nobody_told() -> None:
    """Whoever takes up what another process began is followed by a pass that reports the host."""


@dataclass(frozen=True)
class DeleteContext:
    """``report`` tells Placement what the host's providers have; it raises ``JetbridgeError``."""

    host: AgentHost
    context: RequestContext
    server: Server
    compute_node_id: int
    build_id: int
    has: Belongings
    deallocated: bool = False
    freed: tuple[PciDevice, ...] = ()
    report: Callable[[], None] = _nobody_told


def _stop(delete: DeleteContext) -> DeleteContext:
    ownership.destroy_domain(delete.host, delete.context, delete.server.uuid)
    return delete


def _undefine(delete: DeleteContext) -> DeleteContext:
    ownership.undefine_domain(delete.host, delete.context, delete.server.uuid)
    return delete


def _remove_files(delete: DeleteContext) -> DeleteContext:
    ownership.remove_files(delete.host, delete.context, delete.server)
    return delete


def _release_ports(delete: DeleteContext) -> DeleteContext:
    nics.release_ports(delete.host, delete.context, delete.server.uuid)
    return delete


def _let_go_vgpus(delete: DeleteContext) -> DeleteContext:
    vgpus.let_go(delete.host, delete.context, delete.server.uuid, delete.compute_node_id)
    return delete


def _drop_accelerators(delete: DeleteContext) -> DeleteContext:
    drop_accelerators(delete.host, delete.context, delete.server.uuid)
    return delete


def _shares_cards(delete: DeleteContext) -> bool:
    return bool(delete.host.settings.accelerator_device_spec)


def _free_devices(delete: DeleteContext) -> DeleteContext:
    """Of a card that the accelerator service gives away in parts these are reserved in Placement until the card is free, and nothing but a
    report lowers that."""
    host, uuid = delete.host, delete.server.uuid
    freed = tracker.free_devices(host, delete.context, uuid, delete.compute_node_id)
    if freed:
        try:
            delete.report()
        except JetbridgeError as error:
            logger.warning(
                "What server %s had is offered again later: %s", uuid, error, extra=about(delete.context, uuid)
            )
    return replace(delete, freed=freed)


def _deallocate(delete: DeleteContext) -> DeleteContext:
    """A Placement that is away holds nobody up: the server stays noted, and its allocation is taken back later."""
    host, uuid = delete.host, delete.server.uuid
    if host.placement is None:
        return delete
    try:
        host.placement.by(host.source, delete.context, uuid).delete_allocations(uuid)
    except PlacementUnavailable as error:
        logger.warning(
            "The allocation of server %s is taken back later: %s", uuid, error, extra=about(delete.context, uuid)
        )
        return delete
    return replace(delete, deallocated=True)


def _leave(delete: DeleteContext) -> DeleteContext:
    """With the answer to the request, and the end of the record: nobody else would write them of a server that is gone."""
    host, uuid = delete.host, delete.server.uuid

    def answer(conn: Connection) -> None:
        # Its action ends with all others of the server.
        actions.finish_event(conn, uuid, delete.context.request_id, EVENT, now=host.now())
        builds.finish(conn, delete.build_id, now=host.now())

    freed = tracker.leave(
        host,
        delete.context,
        uuid,
        delete.compute_node_id,
        has=delete.has,
        deallocated=delete.deallocated,
        beside=answer,
    )
    return replace(delete, freed=(*delete.freed, *freed))


DELETE_STEPS: tuple[Step[DeleteContext], ...] = (
    Step("stop", _stop),
    Step("undefine", _undefine),
    Step("files", _remove_files),
    Step("ports", _release_ports, needed=lambda delete: delete.has.nics),
    Step("vgpus", _let_go_vgpus, needed=lambda delete: delete.has.vgpus),
    # What can't be given back now is by reconciliation.
    Step("accelerators", _drop_accelerators, needed=lambda delete: delete.has.arqs),
    # These two before the server is seen to be gone: who boots then must find room.
    Step("devices", _free_devices, needed=_shares_cards),
    Step("deallocate", _deallocate),
    Step("leave", _leave),  # only now: a device whose guest may still run is nobody else's
)


def delete_server(
    host: AgentHost, context: RequestContext, server: Server, compute_node_id: int
) -> Sequence[PciDevice] | None:
    """Leave nothing of the server on the host. As ``finish_delete``."""
    return finish_delete(host.database.write(lambda conn: begin_delete(conn, host, context, server, compute_node_id)))


def begin_delete(
    conn: Connection, host: AgentHost, context: RequestContext, server: Server, compute_node_id: int
) -> DeleteContext:
    """From here on the delete is this host's to end, whatever happens to this process."""
    uuid, first = server.uuid, DELETE_STEPS[0].name
    build = builds.start(conn, uuid, host.owner, kind="delete", host=host.name, step=first, now=host.now())
    event_begins(host, conn, context, uuid, EVENT)
    return DeleteContext(host, context, server, compute_node_id, build.id, belongings.of_server(conn, uuid))


def finish_delete(start: DeleteContext) -> Sequence[PciDevice] | None:
    """A failure leaves the server in ERROR, to be deleted again. Its lock is held by the caller. Answers the devices that it gave back, as
    they were, None when there is no saying: it failed."""
    host, context, uuid = start.host, start.context, start.server.uuid
    logger.info("Deleting server %s from host %s", uuid, host.name, extra=about(context, uuid))
    left_nothing = False
    host.visits.begin()
    try:
        done = run_steps(DELETE_STEPS, start, observe=host.observe)
        left_nothing = done.deallocated and start.server.compute_node_id is not None
    except StepFailed as failed:
        reason = str(failed)

        def fail(conn: Connection) -> None:
            event_failed(host, conn, context, uuid, EVENT, reason)
            builds.fail(conn, start.build_id, reason, now=host.now())

        host.database.write(fail)
        operation_failed(host, context, uuid, failed.cause, to_error=True, of_delete=True)
        return None
    finally:
        host.visits.end(counts=left_nothing)
    logger.info("Server %s is gone from host %s", uuid, host.name, extra=about(context, uuid))
    return done.freed
