"""The hosts' steps that recover a lost or retained disk into a server, or discard such a disk.

One workflow, ``recovery``, gives a server another disk: a lost or retained folder, a shelved image or an upload. It
retains the disk that it replaces.
"""

from __future__ import annotations

from collections.abc import Collection

from jetbridge.compute import disks, firmware, lost_disks, ownership, recovery_check, restored_guests, store
from jetbridge.compute.holders import devices_of
from jetbridge.compute.host import AgentHost
from jetbridge.compute.operations import guest, power, shelve
from jetbridge.db import claims, cleanings, operations
from jetbridge.errors import Conflict, NotFound
from jetbridge.model.claim import Claim, Role
from jetbridge.model.context import RequestContext
from jetbridge.rpc import payloads
from jetbridge.steps.runner import StepRun
from jetbridge.virt.holders import RUNNING

POLL_SECONDS = 0.5


def free_disk(host: AgentHost, run: StepRun, waits: power.StopWaits) -> None:
    """Shut down and undefine the guest that still uses the folder, so that its disks and devices are free."""
    folder, owner = str(run.details.disk_folder), str(run.details.disk_owner)
    _require_unused_disk(host, folder, owner)
    if host.connection.disks.paths(folder).root_disk is None and not any(each.boots for each in run.server.volumes):
        raise Conflict(f"Folder {folder} on host {host.name} holds no root disk. Discard it")
    devices: Collection[str] = ()
    if (info := lost_disks.guest_on(host, owner, folder)) is not None:
        if info.state in RUNNING:
            recovery_check.require_fit(host, run, info)
        devices = devices_of(host, [info]).keys()
        restored_guests.reclaim_devices(host, [info])
        restored_guests.keep_drives(host, info, run.server)
        power.shut_down_domain(host, run.context, owner, waits, host.shutdown_seconds)
        firmware.save_to_folder(host, owner)
        ownership.undefine_domain(host, run.context, owner)
    _update_resources(host, run.context)
    if devices and host.settings.pci_cleaner:
        _wait_for_cleaning(host, run, devices)
        _update_resources(host, run.context)


def _wait_for_cleaning(host: AgentHost, run: StepRun, addresses: Collection[str]) -> None:
    """After a restore, the guest's devices count as used. Its server may fit nowhere until they are clean."""
    node_id, check_cancelled = store.node(host).id, guest.progress_of(host, run)
    while True:
        with host.database.read() as conn:
            last = cleanings.last_of_host(conn, node_id)
        if not any(last[each].state == cleanings.RUNNING for each in addresses if each in last):
            return
        host.stopping.wait(POLL_SECONDS)
        host.check_link()
        check_cancelled(0)


def set_aside(host: AgentHost, run: StepRun, waits: power.StopWaits) -> None:
    """Stop the server, and retain its current disk if it has one."""
    run.commit(disk_left_behind=ownership.owns_folder(host, run.server))
    guest.shut_down(host, run, waits)


def take_disk(host: AgentHost, run: StepRun) -> None:
    """Fill the new claim's folder from the recovered folder or shelve image."""
    details, server = run.details, run.target.server
    if details.disk_folder is None:
        shelve.download(host, run)
        return
    disks.copy(
        host,
        run.context,
        run.server,
        details.disk_host,
        details.disk_folder,
        server.folder,
        server.flavor.root_gb,
        guest.progress_of(host, run),
        taken_from=details.disk_owner,
    )


def drop_disk(host: AgentHost, run: StepRun) -> None:
    """Delete the recovered folder, whose content the server now has."""
    folder, owner = str(run.details.disk_folder), str(run.details.disk_owner)
    if host.connection.folders.owner(folder) == owner:
        host.connection.delete_guest_files(folder)
    _delete_disk_records(host, _retained_claim(host, folder, owner))


def discard(host: AgentHost, context: RequestContext, payload: payloads.DiscardDisk) -> None:
    """Serve ``discard_disk``: delete a lost or retained folder with its guest."""
    folder, owner = payload["folder"], payload["server_uuid"]
    with host.locks.try_hold(owner) as free:
        with host.database.read() as conn:
            busy = operations.unfinished(conn, instance_uuid=owner)
        if not free or busy:
            raise Conflict(f"Server {owner} has an unfinished operation. Retry when it has ended.")
        claim = _retained_claim(host, folder, owner)
        if host.connection.folders.owner(folder) == owner:
            _require_unused_disk(host, folder, owner)
            if (info := lost_disks.guest_on(host, owner, folder)) is not None:
                if info.state != "shutoff" and not payload["force"]:
                    raise Conflict(f"Guest {info.name} is running on disk {folder}. Add --force to power it off.")
                restored_guests.reclaim_devices(host, [info])
                ownership.destroy_domain(host, context, owner)
                ownership.undefine_domain(host, context, owner)
            with host.hypervisor_span(context, "delete_guest_files", owner, domain=folder):
                host.connection.delete_guest_files(folder)
        _delete_disk_records(host, claim)


def _require_unused_disk(host: AgentHost, folder: str, owner: str) -> None:
    """Raise ``NotFound`` unless the folder exists and no server runs on it or can return to it."""
    is_lost = any((disk.id, disk.server) == (folder, owner) for disk in lost_disks.find(host))
    if not is_lost and not (_retained_claim(host, folder, owner) and host.connection.folders.owner(folder) == owner):
        raise NotFound(f"Host {host.name} has no unused disk {folder}. See `jetbridge disks`")


def _retained_claim(host: AgentHost, folder: str, owner: str) -> Claim | None:
    found = store.local_claims(host, owner)
    return next((claim for claim in found if claim.role is Role.RETAINED and claim.server.folder == folder), None)


def _delete_disk_records(host: AgentHost, retained: Claim | None) -> None:
    if retained is not None:
        store.locked(host, None, retained.compute_node_id, lambda tx: claims.delete(tx.conn, retained.uuid))
    lost_disks.report(host)


def _update_resources(host: AgentHost, context: RequestContext) -> None:
    """Offer the devices of the removed guest before the server is scheduled."""
    host.bus.call(context, "compute", "update_resources", {}, source=host.source, server=host.name)
