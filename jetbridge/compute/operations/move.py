"""The hosts' steps of resize, cold migration and evacuation."""

from __future__ import annotations

from collections.abc import Callable
from dataclasses import replace
from functools import partial

from jetbridge.compute import claims, disks, domain, ownership, store
from jetbridge.compute.devices.base import Fit, HostTransaction
from jetbridge.compute.holders import known_guests
from jetbridge.compute.host import AgentHost
from jetbridge.compute.operations import guest, volume_moves
from jetbridge.db import claims as claim_rows
from jetbridge.db import compute_nodes, request_specs
from jetbridge.db.connection import Connection
from jetbridge.errors import ClaimLost, Conflict, JetbridgeError
from jetbridge.extra_specs.resolve import stored_settings
from jetbridge.model.claim import Claim, Role
from jetbridge.model.disk import revert_advice
from jetbridge.model.firmware import for_recreated_disk, in_effect, recorded, with_firmware
from jetbridge.model.host_platform import platform_of
from jetbridge.model.verdict import Selection
from jetbridge.model.workflow import storing
from jetbridge.model.workflow.released import DEFINE_GUEST
from jetbridge.steps.runner import StepRun


def reserve(host: AgentHost, run: StepRun) -> None:
    """Claim the destination host's resources for the server."""
    details, uuid = run.details, str(run.details.target)
    if uuid in run.claims:
        return
    spec = request_specs.from_json(details.spec)
    selection = replace(Selection.from_message(details.selection), allocation=details.allocations[uuid])
    server = replace(run.server, flavor=spec.full_flavor, folder_name=guest.new_folder(run.server, uuid))
    wanted = Claim(uuid, server, Role.INCOMING, host.name, selection.compute_node_id, spec)
    try:
        guest.clean(host, run)  # an earlier move may have left a discarded claim on this host
        if run.server.host != host.name and host.connection.domain_by_uuid(server.uuid) is not None:
            if not known_guests(host, [server.uuid]):
                raise Conflict(
                    f"Host {host.name} has a guest of this server that is newer than the database. Run `jetbridge audit`"
                )
            ownership.destroy_domain(host, run.context, server.uuid)
        if run.workflow.copies_disks:
            disks.require_space_for_copy(host, run.context, run.server, may_link=not run.workflow.is_migration)
        claims.reserve(host, run.context, wanted, selection, partial(_record_claim, host, run))
    except ClaimLost:
        raise  # another server won the race, so do not exclude this host
    except JetbridgeError:
        run.commit(failed_hosts=[*details.failed_hosts, host.name])
        raise


def _record_claim(host: AgentHost, run: StepRun, conn: Connection, fit: Fit) -> None:
    run.save(conn, storing(shared=fit.shared))
    volume_moves.reserve(host, run, conn)


def copy_disks(host: AgentHost, run: StepRun) -> None:
    _copy(host, run, run.source.host)


def recover_disks(host: AgentHost, run: StepRun) -> None:
    """Copy a dead host's disks from shared storage. Without shared storage, start again from the image."""
    if not run.details.disk_left_behind and disks.is_reachable(host, run.server, run.source.server.folder):
        _copy(host, run, None)
        return
    if run.details.needs_shared_storage:
        raise Conflict(
            f"Host {host.name} cannot see the server's disk. Evacuate without onSharedStorage to start from the image"
        )
    run.commit(disk_left_behind=True)
    server = run.target.server  # an installer may have been ejected and deleted
    guest.create_disks(host, run, replace(server, image_ref=None) if run.target.spec.cds.installer else server)
    _fit_firmware_to_image(host, run)


def _fit_firmware_to_image(host: AgentHost, run: StepRun) -> None:
    """The server's firmware may have been changed for a boot loader that only its lost disk had."""
    claim, node = run.target, store.node(host)
    server, properties = claim.server, claim.spec.image_properties
    if recorded(properties) is None or properties.get("kernel_id") or not domain.wants_root_disk(server):
        return
    if platform_of(node.cpu_info).arch != "x86_64":
        return
    loaders = host.connection.disks.boot_loaders(server.folder)
    own = in_effect(properties)
    wanted = for_recreated_disk(loaders, own)
    if wanted == own or (wanted == "bios" and _requires_secure_boot(claim)):
        return
    if wanted == "uefi" and not compute_nodes.has_uefi(node):
        raise Conflict(
            f"The server's image boots only with UEFI, which host {host.name} lacks."
            " Install the package ovmf there, or name another host"
        )
    changed = replace(claim, spec=with_firmware(claim.spec, wanted))
    run.commit(lambda conn: claim_rows.save(conn, changed))


def _requires_secure_boot(claim: Claim) -> bool:
    return stored_settings(claim.spec.full_flavor, claim.spec.image_properties).text("os:secure_boot") == "required"


def _copy(host: AgentHost, run: StepRun, source_host: str | None) -> None:
    """A start cannot be reverted, so it may link the disks."""
    old, new, is_start = run.source.server, run.target.server, not run.workflow.is_migration
    progress, share = guest.progress_of(host, run), volume_moves.disks_share(host, run)
    # A released server's disk gets the size of a new flavor only at its next start, so the change can be undone.
    root_gb = run.details.root_gb if DEFINE_GUEST in run.workflow.steps else new.flavor.root_gb
    disks.copy(
        host,
        run.context,
        run.server,
        source_host,
        old.folder,
        new.folder,
        root_gb,
        lambda percent: progress(percent * share),
        may_link=is_start,
    )


def check_disk(host: AgentHost, run: StepRun) -> None:
    """Fail a confirmation that would delete the only copy of the disk or of a volume."""
    if not ownership.owns_folder(host, run.server):
        raise Conflict(f"Folder {run.server.folder} is missing. {revert_advice(run.server.uuid)}")
    volume_moves.require_files(host, run)


def check_old_disk(host: AgentHost, run: StepRun) -> None:
    """Fail a revert that would leave the only copy of the disk.

    If the new disk is lost too, the revert goes on. The move could otherwise never end, and no disk could be recovered.
    """
    old = run.source.server
    if not ownership.owns_folder(host, old) and _target_has_disk(host, run):
        raise Conflict(
            f"The server cannot return to its old disk, because folder {old.folder} is missing."
            f" It keeps its new disk. Run `openstack server resize confirm {old.uuid}`"
        )


def _target_has_disk(host: AgentHost, run: StepRun) -> bool:
    try:
        missing = host.bus.call(
            run.context, "compute", "find_missing_data", {}, source=host.source, server=run.target.host
        )
    except JetbridgeError:  # if the revert then fails, the new disk is kept
        return False
    return run.server.uuid not in missing["servers"]


def switch(host: AgentHost, run: StepRun) -> None:
    """Make the target claim the server's current one, and this host's copies of its volumes the valid ones."""
    with volume_moves.switching(host, run) as switch_volumes:
        _make_current(host, run, run.target, switch_volumes)
    # The source's claim has a new role too. One transaction for both hosts could deadlock with an opposite move.
    if (source := run.claims.get(run.details.source)) is not None and source.host != host.name:
        host.database.write(lambda conn: compute_nodes.mark_changed(conn, source.compute_node_id))


def switch_back(host: AgentHost, run: StepRun) -> None:
    _make_current(host, run, run.source)


def _make_current(
    host: AgentHost, run: StepRun, entering: Claim, in_transaction: Callable[[Connection], None] = lambda conn: None
) -> None:
    leaving = run.current

    def write(tx: HostTransaction) -> None:
        shared = dict(run.details.shared)
        if leaving is not None and entering.overlaps:
            claims.exchange(host, tx, leaving, entering, shared)
        run.save(tx.conn, storing(shared=shared))
        claim_rows.switch(tx.conn, leaving, entering)
        in_transaction(tx.conn)

    if leaving is not entering:
        store.locked(host, run.context, entering.compute_node_id, write)
