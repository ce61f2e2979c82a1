"""The host's steps that release a stopped server's GPUs, CPUs and memory, and claim them again at its next start.

The server keeps one claim, which shrinks and grows in place.
"""

from __future__ import annotations

import logging
from collections.abc import Callable
from dataclasses import replace

from jetbridge.compute import (
    claims,
    domain,
    firmware,
    jobs,
    lost_cards,
    lost_disks,
    manual_edits,
    mobility,
    ownership,
    root_disk,
    store,
    volume_records,
)
from jetbridge.compute.devices.base import FollowUp, HostTransaction
from jetbridge.compute.host import AgentHost, log_fields
from jetbridge.compute.operations import guest, power
from jetbridge.db import claims as claim_rows
from jetbridge.db import compute_nodes, request_specs, servers, time_limits
from jetbridge.db.connection import Connection
from jetbridge.errors import ClaimLost, JetbridgeError
from jetbridge.model.claim import Claim
from jetbridge.model.footprint import reduced
from jetbridge.model.server import Footprint
from jetbridge.model.verdict import Selection
from jetbridge.model.workflow import Allocation
from jetbridge.quota.checks import keep_use
from jetbridge.steps.runner import StepRun

logger = logging.getLogger(__name__)


def stop_guest(host: AgentHost, run: StepRun, waits: power.StopWaits) -> None:
    """Shut the guest down cleanly, and force it off after the grace period."""
    manual_edits.report_losses(host, run.context, store.current_claim(host, run.server.uuid))
    power.shut_down(host, run.context, run.server, waits, run.details.grace_seconds)
    firmware.back_up(host, run.server.uuid)
    guest.record_power_state(host, run)


def release_resources(host: AgentHost, run: StepRun, report: Callable[[], None]) -> None:
    """Take the devices out of the domain's definition, and only then free them with the CPUs and memory.

    ``report`` updates the host's providers in Placement.
    """
    context, uuid, claim = run.context, run.server.uuid, store.current_claim(host, run.server.uuid)
    drivers, has_lost_card = host.drivers_of(claim), lost_cards.holds_one(host, claim.server)
    ownership.destroy_domain(host, context, uuid)  # a start can fail after the guest has begun to run
    jobs.after_stop(host, context, claim.server)
    domain.remove_job(host, context, claim)
    guest.record_power_state(host, run)
    kept_devices = {address: request for driver in drivers for address, request in driver.kept(context, claim).items()}
    run.commit(lambda conn: servers.update(conn, uuid, stale_definition=True))
    domain.vacate(host, context, uuid, kept_devices)
    mobility.try_to_measure(host, claim)
    reduced_claim = replace(
        claim, spec=reduced(claim.spec, Footprint.DISKS_ONLY, set(kept_devices.values())), topology=None
    )
    for driver in reversed(drivers):
        driver.vacate(context, claim, reduced_claim)

    def write(tx: HostTransaction) -> bool:
        run.save(tx.conn)
        _keep_quota_for_next_job(tx.conn, run)
        if has_lost_card:  # a card that has moved is offered at its new address
            tx.follow_ups.add(FollowUp.REFRESH)
        for driver in reversed(drivers):
            driver.shrink(tx, claim, reduced_claim)
        claim_rows.resize(tx.conn, reduced_claim)
        time_limits.end(tx.conn, uuid)
        return FollowUp.REPORT in tx.follow_ups

    # Placement must withhold an uncleaned device before the server's allocation of it ends.
    if store.locked(host, context, claim.compute_node_id, write):
        try:
            report()
        except JetbridgeError as error:
            fields = log_fields(context, uuid)
            logger.warning("Could not update Placement after releasing %s; will retry: %s", uuid, error, extra=fields)


def _keep_quota_for_next_job(conn: Connection, run: StepRun) -> None:
    """Keep a colleague from taking the quota between two turns of a list. A start has reserved its own."""
    job = run.server.job
    if job is not None and job.needs_another_turn and run.workflow.frees_devices and not run.server.is_released:
        keep_use(conn, run.server, run.context.request_id)


def write_note(host: AgentHost, run: StepRun) -> None:
    """Describe the server and its volumes as they are now, which a restore of the database would otherwise lose."""
    if ownership.owns_folder(host, run.server):
        lost_disks.write_server_note(host, store.current_claim(host, run.server.uuid))
    volume_records.rewrite_notes(host, [str(each.volume_id) for each in run.server.local_volumes])


def claim_again(host: AgentHost, run: StepRun) -> None:
    grow_claim(host, run, run.source, run.details.allocations[str(run.details.target)])


def grow_claim(host: AgentHost, run: StepRun, held: Claim, allocation: Allocation) -> None:
    """Grow the released server's claim to the resources that the scheduler selected."""
    details = run.details
    selection = replace(Selection.from_message(details.selection), allocation=allocation)
    enlarged_claim = replace(held, spec=replace(request_specs.from_json(details.spec), home=None))

    def complete(conn: Connection) -> None:
        if enlarged_claim.spec.footprint is Footprint.WITHOUT_GPUS:
            _require_no_rival(conn, held, selection)
        run.complete(conn)

    try:
        ownership.destroy_domain(host, run.context, run.server.uuid)  # an administrator may have started it by hand
        root_disk.grow_before_start(host, run.context, run.server)
        claims.grow(host, run.context, held, enlarged_claim, selection, complete)
    except ClaimLost:
        raise  # another server won the race, and the scheduler may find other devices
    except JetbridgeError:
        run.commit(failed_hosts=[*details.failed_hosts, host.name])
        raise


def _require_no_rival(conn: Connection, held: Claim, selection: Selection) -> None:
    """Raise ``ClaimLost`` if another server without GPUs may have claimed since the scheduler chose this one's size.

    Each alone would leave a free GPU its memory, but both together might not.
    """
    if compute_nodes.get(conn, held.compute_node_id).generation - 1 == selection.generation:  # the lock adds one
        return
    others = (each for each in claim_rows.of_node(conn, held.compute_node_id) if each.uuid != held.uuid)
    if any(each.live and each.spec.footprint is Footprint.WITHOUT_GPUS for each in others):
        raise ClaimLost(reason="the host has changed since the server's size was chosen")
