"""The host's step of a delete."""

from __future__ import annotations

import logging
from collections.abc import Callable
from contextlib import suppress

from jetbridge.compute import claims, ownership, store
from jetbridge.compute.devices.base import FollowUp, HostTransaction
from jetbridge.compute.host import AgentHost, log_fields
from jetbridge.compute.operations.power import StopWaits
from jetbridge.db import consumers, servers
from jetbridge.db.connection import Connection
from jetbridge.errors import JetbridgeError, PlacementUnavailable
from jetbridge.model.claim import Claim
from jetbridge.steps import notice_events
from jetbridge.steps.runner import StepRun

logger = logging.getLogger(__name__)


def delete(host: AgentHost, run: StepRun, waits: StopWaits, report: Callable[[], None]) -> None:
    """Remove the guest, then free its resources. ``report`` updates the host's providers in Placement."""
    context, server, claim = run.context, run.server, run.current
    with waits.ignoring(server.domain_name):
        with run.part("stop"):
            ownership.destroy_domain(host, context, server.uuid)
        with run.part("undefine"):
            ownership.undefine_domain(host, context, server.uuid)
        with run.part("files"):
            ownership.remove_files(host, context, server)
    if claim is not None:
        _free_devices(host, run, claim, report)
    with run.part("deallocate"):
        deallocated = _deallocate(host, run)

    def mark_deleted(conn: Connection) -> None:
        if servers.soft_delete(conn, server.uuid, nics=bool(server.networks), job=server.job is not None):
            notice_events.server_deleted(conn, server, context)
        if deallocated:
            consumers.forget_unless_building(conn, server.uuid)
        run.complete(conn)

    with run.part("mark-deleted"):
        if claim is None:
            host.database.write(mark_deleted)
        else:
            claims.release(host, context, claim, mark_deleted)
    for other in sorted({each.host for each in run.claims.values() if each is not claim}):
        with suppress(JetbridgeError):  # that host's next periodic pass also removes the claim
            host.bus.cast(context, "compute", "update_resources", {}, source=host.source, server=other)


def _free_devices(host: AgentHost, run: StepRun, claim: Claim, report: Callable[[], None]) -> None:
    """Free the devices before the server is deleted, so that a new server can use them immediately afterwards."""
    drivers = host.drivers_of(claim)
    for driver in (each for each in reversed(drivers) if each.step):
        with run.part(str(driver.step)):
            driver.teardown(run.context, claim)
    early = [driver for driver in drivers if driver.releases_early()]

    def release(tx: HostTransaction) -> bool:
        for driver in early:
            driver.release(tx, claim)
        return FollowUp.REPORT in tx.follow_ups

    if not early:
        return
    with run.part("devices"):
        if store.locked(host, run.context, claim.compute_node_id, release):
            try:
                report()
            except JetbridgeError as error:
                _warn(run, "update Placement after freeing the devices", error)


def _deallocate(host: AgentHost, run: StepRun) -> bool:
    """Delete the allocation, and return whether that succeeded. If not, the conductor deletes it later."""
    if host.placement is None:
        return False
    try:
        host.placement.by(host.source, run.context, run.server.uuid).delete_allocations(run.server.uuid)
    except PlacementUnavailable as error:
        _warn(run, "delete the allocation", error)
        return False
    return True


def _warn(run: StepRun, action: str, error: JetbridgeError) -> None:
    uuid = run.server.uuid
    logger.warning(
        "Could not %s of server %s; will retry: %s", action, uuid, error, extra=log_fields(run.context, uuid)
    )
