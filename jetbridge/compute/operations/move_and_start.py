"""The hosts' steps of a start that moves a released server. It shares the others with migrations and with ``turns``."""

from __future__ import annotations

import time
from functools import partial

from jetbridge.compute import domain, mobility, other_cards
from jetbridge.compute.host import AgentHost
from jetbridge.compute.operations import guest, move, power, turns
from jetbridge.db import actions, servers
from jetbridge.db import mobility as mobility_rows
from jetbridge.db.connection import Connection
from jetbridge.errors import Conflict, JetbridgeError
from jetbridge.model.claim import Claim
from jetbridge.model.mobility import MIN_MEASURED_BYTES
from jetbridge.model.workflow import MOVE_EVENT
from jetbridge.sentences.message import own
from jetbridge.steps.runner import StepRun
from jetbridge.virt.holders import RUNNING

ADDRESS_EVENT = "compute_change_address"


def hand_over(host: AgentHost, run: StepRun, waits: power.StopWaits) -> None:
    """Put the firmware state into the guest folder, and unbind the ports, unless the guest has been edited by hand."""
    if edits := mobility.measure(host, run.source).manual_edits:
        raise Conflict(f"The guest has {edits}, added by hand, so it can start only on its own host")
    guest.shut_down(host, run, waits)
    run.commit(lambda conn: actions.start_event(conn, run.server.uuid, run.context.request_id, MOVE_EVENT))


def transfer_disks(host: AgentHost, run: StepRun) -> None:
    """Copy the disks, and record the rate. On shared storage, only give their files a second name."""
    source, target = run.source, run.target
    storage_id = mobility.report_storage(host, target.compute_node_id)
    with host.database.read() as conn:
        is_shared = mobility_rows.storage_of(conn, source.host).storage_id == storage_id
        size = mobility_rows.measurement(conn, run.server.uuid)
    began = time.monotonic()
    move.copy_disks(host, run)
    if size is not None and size.disk_bytes >= MIN_MEASURED_BYTES and not (is_shared or run.resumed):
        rate = max(int(size.disk_bytes / (time.monotonic() - began)), 1)
        for claim in (source, target):
            host.database.write(
                partial(mobility_rows.save_copy_rate, compute_node_id=claim.compute_node_id, bytes_per_second=rate)
            )


def claim_devices(host: AgentHost, run: StepRun) -> None:
    turns.grow_claim(host, run, run.target, run.details.allocations[run.details.uuid])


def start_guest(host: AgentHost, run: StepRun) -> None:
    """Define and start the guest. Unless that certainly failed, ``may_run`` keeps the server from returning."""

    def define_and_start(claim: Claim) -> None:
        if _is_running(host, run):
            return
        check_cancelled = partial(guest.progress_of(host, run), 100)
        power.define_from_claim(host, run.context, claim, check_cancelled, run.details.layout)
        may_have_run = run.details.may_run
        run.commit(may_run=True)
        try:
            domain.start_domain(host, run.context, claim, tries=power.START_TRIES)
        except JetbridgeError:
            run.commit(may_run=may_have_run or _is_running(host, run))
            raise

    other_cards.start(host, run, define_and_start)
    guest.record_power_state(host, run)
    run.commit(partial(_note_new_addresses, host, run))


def _is_running(host: AgentHost, run: StepRun) -> bool:
    info = power.info_of(host, run.server)
    return info is not None and info.state in RUNNING


def _note_new_addresses(host: AgentHost, run: StepRun, conn: Connection) -> None:
    before = {nic.id: nic.fixed_ips for nic in run.server.networks}
    changes = [
        f"from {', '.join(before[nic.id])} to {', '.join(nic.fixed_ips)}"
        for nic in servers.get(conn, run.server.uuid).networks
        if before.get(nic.id) and nic.fixed_ips and nic.fixed_ips != before[nic.id]
    ]
    if changes:
        text = own(f"The server moved to another host, and its address changed {' and '.join(changes)}.")
        actions.note(conn, run.server.uuid, run.context.request_id, ADDRESS_EVENT, text, host=host.name, now=host.now())
