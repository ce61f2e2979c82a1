"""The host's steps of a delete and an undelete."""

from __future__ import annotations

import logging
from collections.abc import Callable
from contextlib import AbstractContextManager, nullcontext, suppress
from dataclasses import replace

from jetbridge.compute import claims, domain, firmware, kept_disks, lost_disks, ownership, store
from jetbridge.compute.devices.base import FollowUp, HostTransaction
from jetbridge.compute.host import AgentHost, log_fields
from jetbridge.compute.operations import guest, power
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
        remove_domain(host, run, waits, run.part)
        with run.part("files"):
            kept = _keep_or_remove_files(host, run)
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
            claims.release(host, context, replace(claim, keep_disk=kept), mark_deleted)
    hosts_to_clean = {each.host for each in run.claims.values() if each is not claim}
    if kept and not kept_disks.is_still_kept(host, server):
        hosts_to_clean.add(host.name)  # a forced delete has come meanwhile
    for other in sorted(hosts_to_clean):
        with suppress(JetbridgeError):  # that host's next periodic pass also removes the claim
            host.bus.cast(context, "compute", "update_resources", {}, source=host.source, server=other)


def remove_domain(
    host: AgentHost, run: StepRun, waits: StopWaits, part: Callable[[str], AbstractContextManager[object]] = nullcontext
) -> None:
    """Power off and undefine the guest of a server that is being deleted. A kept disk gets its firmware state."""
    context, server = run.context, run.server
    with part("stop"):
        power.spare_cards(host, context, server.uuid, waits)
        ownership.destroy_domain(host, context, server.uuid)
    with part("undefine"):
        if run.current is not None and run.current.kept_until is not None:
            firmware.try_to_save(host, server.uuid)
        ownership.undefine_domain(host, context, server.uuid)


def _keep_or_remove_files(host: AgentHost, run: StepRun) -> bool:
    """Return whether the server's folder stays for an undelete."""
    server, claim = run.server, run.current
    if claim and claim.kept_until and ownership.owns_folder(host, server) and kept_disks.has_room_for(host, server):
        domain.remove_job(host, run.context, claim)
        lost_disks.note_deletion(host, claim)
        return True
    ownership.remove_files(host, run.context, server)
    return False


def define_again(host: AgentHost, run: StepRun) -> None:
    """Define the guest of an undeleted server. If that fails, its disk is safe, and each start tries again."""
    claim = run.current
    assert claim is not None
    try:
        power.define_from_claim(host, run.context, claim, run.check_cancelled)
    except JetbridgeError as error:
        guest.keep_undefined(host, run, claim, error)
        return
    guest.record_power_state(host, run)
    if host.connection.disks.paths(claim.server.folder).config_drive is not None:  # it may name an old address or job
        domain.make_config_drive(host, run.context, replace(claim, server=replace(claim.server, config_drive=True)))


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
