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
from jetbridge.steps.runner import Job

logger = logging.getLogger(__name__)


def delete(host: AgentHost, job: Job, waits: StopWaits, report: Callable[[], None]) -> None:
    """Remove the guest, then free its resources. ``report`` updates the host's providers in Placement."""
    context, server, claim = job.context, job.server, job.current
    with waits.ignoring(server.domain_name):
        with job.part("stop"):
            ownership.destroy_domain(host, context, server.uuid)
        with job.part("undefine"):
            ownership.undefine_domain(host, context, server.uuid)
        with job.part("files"):
            ownership.remove_files(host, context, server)
    if claim is not None:
        _free_devices(host, job, claim, report)
    with job.part("deallocate"):
        deallocated = _deallocate(host, job)

    def mark_deleted(conn: Connection) -> None:
        if servers.soft_delete(conn, server.uuid, nics=bool(server.networks), job=server.job is not None):
            notice_events.server_deleted(conn, server, context)
        if deallocated:
            consumers.forget_unless_building(conn, server.uuid)
        job.complete(conn)

    with job.part("mark-deleted"):
        if claim is None:
            host.database.write(mark_deleted)
        else:
            claims.release(host, context, claim, mark_deleted)
    for other in sorted({each.host for each in job.claims.values() if each is not claim}):
        with suppress(JetbridgeError):  # that host's next periodic pass also removes the claim
            host.bus.cast(context, "compute", "update_resources", {}, source=host.source, server=other)


def _free_devices(host: AgentHost, job: Job, claim: Claim, report: Callable[[], None]) -> None:
    """Free the devices before the server is deleted, so that a new server can use them immediately afterwards."""
    drivers = host.drivers_of(claim)
    for driver in (each for each in reversed(drivers) if each.step):
        with job.part(str(driver.step)):
            driver.teardown(job.context, claim)
    early = [driver for driver in drivers if driver.releases_early()]

    def release(tx: HostTransaction) -> bool:
        for driver in early:
            driver.release(tx, claim)
        return FollowUp.REPORT in tx.follow_ups

    if not early:
        return
    with job.part("devices"):
        if store.locked(host, job.context, claim.compute_node_id, release):
            try:
                report()
            except JetbridgeError as error:
                _warn(job, "update Placement after freeing the devices", error)


def _deallocate(host: AgentHost, job: Job) -> bool:
    """Delete the allocation, and return whether that succeeded. If not, the conductor deletes it later."""
    if host.placement is None:
        return False
    try:
        host.placement.by(host.source, job.context, job.server.uuid).delete_allocations(job.server.uuid)
    except PlacementUnavailable as error:
        _warn(job, "delete the allocation", error)
        return False
    return True


def _warn(job: Job, action: str, error: JetbridgeError) -> None:
    uuid = job.server.uuid
    logger.warning(
        "Could not %s of server %s; will retry: %s", action, uuid, error, extra=log_fields(job.context, uuid)
    )
