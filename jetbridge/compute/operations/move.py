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
from jetbridge.errors import ClaimLost, Conflict, JetbridgeError, NotSupported
from jetbridge.extra_specs.resolve import stored_settings
from jetbridge.model.claim import Claim, Role
from jetbridge.model.disk import revert_advice
from jetbridge.model.firmware import for_recreated_disk, in_effect, recorded, with_firmware
from jetbridge.model.host_platform import platform_of
from jetbridge.model.verdict import Selection
from jetbridge.model.workflow import storing
from jetbridge.model.workflow.released import DEFINE_GUEST
from jetbridge.steps.runner import Job


def reserve(host: AgentHost, job: Job) -> None:
    """Claim the destination host's resources for the server."""
    details, uuid = job.details, str(job.details.target)
    if uuid in job.claims:
        return
    spec = request_specs.from_json(details.spec)
    selection = replace(Selection.from_message(details.selection), allocation=details.allocations[uuid])
    server = replace(job.server, flavor=spec.full_flavor, folder_name=guest.new_folder(job.server, uuid))
    wanted = Claim(uuid, server, Role.INCOMING, host.name, selection.compute_node_id, spec)
    try:
        guest.clean(host, job)  # an earlier move may have left a released claim on this host
        if job.server.host != host.name and host.connection.domain_by_uuid(server.uuid) is not None:
            if not known_guests(host, [server.uuid]):
                raise Conflict(
                    f"Host {host.name} has a guest of this server that is newer than the database. Run `jetbridge audit`"
                )
            ownership.destroy_domain(host, job.context, server.uuid)
        if job.workflow.copies_disks:
            disks.require_space_for_copy(host, job.context, job.server, may_link=not job.workflow.is_migration)
        claims.reserve(host, job.context, wanted, selection, partial(_record_claim, host, job))
    except ClaimLost:
        raise  # another server won the race, so do not exclude this host
    except JetbridgeError:
        job.commit(failed_hosts=[*details.failed_hosts, host.name])
        raise


def _record_claim(host: AgentHost, job: Job, conn: Connection, fit: Fit) -> None:
    job.save(conn, storing(shared=fit.shared))
    volume_moves.reserve(host, job, conn)


def copy_disks(host: AgentHost, job: Job) -> None:
    _copy(host, job, job.source.host)


def recover_disks(host: AgentHost, job: Job) -> None:
    """Copy a dead host's disks from shared storage. Without shared storage, start again from the image."""
    if not job.details.disk_left_behind and disks.is_reachable(host, job.server, job.source.server.folder):
        _copy(host, job, None)
        return
    if job.details.needs_shared_storage:
        raise Conflict(
            f"Host {host.name} cannot see the server's disk. Evacuate without onSharedStorage to start from the image"
        )
    job.commit(disk_left_behind=True)
    server = job.target.server  # an installer may have been ejected and deleted
    guest.create_disks(host, job, replace(server, image_ref=None) if job.target.spec.cds.installer else server)
    _fit_firmware_to_image(host, job)


def _fit_firmware_to_image(host: AgentHost, job: Job) -> None:
    """The server's firmware may have been changed for a boot loader that only its lost disk had."""
    claim, node = job.target, store.node(host)
    server, properties = claim.server, claim.spec.image_properties
    if recorded(properties) is None or properties.get("kernel_id") or not domain.wants_root_disk(server):
        return
    if platform_of(node.cpu_info).arch != "x86_64":
        return
    try:
        loaders = host.connection.disks.boot_loaders(server.folder)
    except NotSupported:  # an older agent
        return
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
    job.commit(lambda conn: claim_rows.save(conn, changed))


def _requires_secure_boot(claim: Claim) -> bool:
    return stored_settings(claim.spec.full_flavor, claim.spec.image_properties).text("os:secure_boot") == "required"


def _copy(host: AgentHost, job: Job, source_host: str | None) -> None:
    """A start cannot be reverted, so it may link the disks. Unlike a migration, it must never copy unencrypted."""
    old, new, is_start = job.source.server, job.target.server, not job.workflow.is_migration
    progress, share = guest.progress_of(host, job), volume_moves.disks_share(host, job)
    # A released server's disk gets the size of a new flavor only at its next start, so the change can be undone.
    root_gb = job.details.root_gb if DEFINE_GUEST in job.workflow.steps else new.flavor.root_gb
    disks.copy(
        host,
        job.context,
        job.server,
        source_host,
        old.folder,
        new.folder,
        root_gb,
        lambda percent: progress(percent * share),
        may_link=is_start,
        encrypted=is_start,
    )


def check_disk(host: AgentHost, job: Job) -> None:
    """Fail a confirmation that would delete the only copy of the disk or of a volume."""
    if not ownership.owns_folder(host, job.server):
        raise Conflict(f"Folder {job.server.folder} is missing. {revert_advice(job.server.uuid)}")
    volume_moves.require_files(host, job)


def check_old_disk(host: AgentHost, job: Job) -> None:
    """Fail a revert that would leave the only copy of the disk.

    If the new disk is lost too, the revert goes on. The move could otherwise never end, and no disk could be recovered.
    """
    old = job.source.server
    if not ownership.owns_folder(host, old) and _target_has_disk(host, job):
        raise Conflict(
            f"The server cannot return to its old disk, because folder {old.folder} is missing."
            f" It keeps its new disk. Run `openstack server resize confirm {old.uuid}`"
        )


def _target_has_disk(host: AgentHost, job: Job) -> bool:
    try:
        missing = host.bus.call(
            job.context, "compute", "find_missing_data", {}, source=host.source, server=job.target.host
        )
    except JetbridgeError:  # if the revert then fails, the new disk is kept
        return False
    return job.server.uuid not in missing["servers"]


def switch(host: AgentHost, job: Job) -> None:
    """Make the target claim the server's current one, and this host's copies of its volumes the valid ones."""
    with volume_moves.switching(host, job) as switch_volumes:
        _make_current(host, job, job.target, switch_volumes)
    # The source's claim has a new role too. One transaction for both hosts could deadlock with an opposite move.
    if (source := job.claims.get(job.details.source)) is not None and source.host != host.name:
        host.database.write(lambda conn: compute_nodes.mark_changed(conn, source.compute_node_id))


def switch_back(host: AgentHost, job: Job) -> None:
    _make_current(host, job, job.source)


def _make_current(
    host: AgentHost, job: Job, entering: Claim, in_transaction: Callable[[Connection], None] = lambda conn: None
) -> None:
    leaving = job.current

    def write(tx: HostTransaction) -> None:
        shared = dict(job.details.shared)
        if leaving is not None and entering.overlaps:
            claims.exchange(host, tx, leaving, entering, shared)
        job.save(tx.conn, storing(shared=shared))
        claim_rows.switch(tx.conn, leaving, entering)
        in_transaction(tx.conn)

    if leaving is not entering:
        store.locked(host, job.context, entering.compute_node_id, write)
