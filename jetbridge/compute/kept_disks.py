"""Erases the disks that a host keeps of deleted servers: when they expire, and before anything needs their space."""

from __future__ import annotations

import logging
from collections.abc import Sequence
from datetime import datetime

from jetbridge.compute import ownership, store
from jetbridge.compute.holders import uses_folder
from jetbridge.compute.host import AgentHost, log_fields
from jetbridge.db import claims, compute_nodes, kept_disks, lost_disks, operations, restore_holds, volumes
from jetbridge.errors import HypervisorError, JetbridgeError
from jetbridge.model.capacity import disk_gb
from jetbridge.model.claim import Claim, Role
from jetbridge.model.context import RequestContext
from jetbridge.model.kept_disk import shortfall
from jetbridge.model.server import Server, VmState
from jetbridge.model.space import GIB
from jetbridge.rpc import payloads, replies
from jetbridge.steps.observer import Moment
from jetbridge.virt.storage import HostPath

logger = logging.getLogger(__name__)

ERASE = "erase-kept-disk"
LOCK_SECONDS = 30.0
"""How long to wait for another thread that erases the same disk."""


def tidy(host: AgentHost) -> None:
    """Erase the disks that have expired or been given up, and those whose space is needed. A failure is only logged."""
    try:
        for claim in _retained(host, due_at=host.now()):
            if _has_changed_since_backup(host, claim):
                _forget(host, claim)
            elif claim.kept_until is None or claim.kept_until <= host.now():
                _erase(host, claim, "it is no longer kept")
        _erase_unrecorded(host)
    except JetbridgeError as error:
        logger.warning("Could not erase a deleted server's disk on host %s; will retry: %s", host.name, error)
    make_room(host)


def make_room(host: AgentHost, needed: int = 0, folder: HostPath | None = None) -> None:
    """Erase the oldest disks until ``needed`` bytes fit into ``folder``, beside all that the guests may write.

    Nothing is erased for a copy that would not fit anyway. A failure is only logged.
    """
    with host.database.read() as conn:
        if not kept_disks.any_on_host(conn, host.name):
            return
    try:
        if folder is not None and not host.connection.folders.shares_file_system(folder):
            return
        if not _has_ample_room(host, needed):
            _erase_oldest(host, needed)
    except JetbridgeError as error:
        logger.warning("Could not free the space of deleted servers on host %s: %s", host.name, error)


def _erase_oldest(host: AgentHost, needed: int) -> None:
    growth = _growth(host)
    erasable = _erasable(host) if _shortfall(host, needed, growth) else []
    if needed and erasable and _shortfall(host, needed, growth=0) > _size(host, erasable):
        needed = 0
    for claim in erasable:
        if not _shortfall(host, needed, growth):
            return
        _erase(host, claim, "its space is needed")


def has_room_for(host: AgentHost, server: Server) -> bool:
    """Return whether the server's disk could stay after its delete, if need be in place of older ones."""
    try:
        if _has_ample_room(host):
            return True
        missing = _shortfall(host, 0, _growth(host, without=server.uuid))
        return not missing or missing <= _size(host, _erasable(host))
    except HypervisorError:  # a delete must not fail for this, and the next pass measures again
        return True


def is_still_kept(host: AgentHost, server: Server) -> bool:
    with host.database.read() as conn:
        return kept_disks.is_marked(conn, server.uuid)


def handle_tidy(host: AgentHost, context: RequestContext, payload: payloads.Empty) -> replies.Done:
    """Serve ``tidy_kept_disks``."""
    tidy(host)
    return {}


def handle_make_room(host: AgentHost, context: RequestContext, payload: payloads.MakeRoom) -> replies.Done:
    """Serve ``make_room``, for a file that the control plane writes."""
    if not host.joined:
        make_room(host, payload["size"], HostPath(payload["folder"]))
    return {}


def handle_may_keep(host: AgentHost, context: RequestContext, payload: payloads.OneServer) -> replies.MayKeep:
    """Serve ``may_keep_disk``."""
    server = store.server(host, payload["server_uuid"])
    return {"has_room": server is not None and has_room_for(host, server)}


def _retained(host: AgentHost, due_at: datetime | None = None) -> list[Claim]:
    """Return the claims that have only a deleted server's disk, oldest first."""
    with host.database.read() as conn:
        retained = claims.of_deleted_servers(conn, host.name, due_at)
    return sorted(retained, key=lambda claim: claim.server.updated_at or claim.server.created_at)


def _erasable(host: AgentHost) -> list[Claim]:
    return [claim for claim in _retained(host) if not _has_changed_since_backup(host, claim)]


def _has_changed_since_backup(host: AgentHost, claim: Claim) -> bool:
    """Return whether the disk was erased, or its server undeleted, after the backup of a restored database."""
    server = claim.server
    with host.database.read() as conn:
        if not restore_holds.is_from_backup(conn, server.uuid):
            return False
    is_gone = claim.kept_until is not None and host.connection.folders.owner(server.folder) != server.uuid
    return is_gone or uses_folder(host, server.uuid, server.folder)


def _forget(host: AgentHost, claim: Claim) -> None:
    """Delete only the record. A folder that remains is then a lost disk, and its guest is left alone."""
    host.database.write(lambda conn: claims.delete_retained(conn, claim.uuid))


def _erase(host: AgentHost, seen: Claim, reason: str) -> None:
    uuid = seen.server.uuid
    if seen.kept_until is not None:
        host.database.write(lambda conn: kept_disks.end_if_deleted(conn, uuid))
    with host.locks.try_hold(uuid, LOCK_SECONDS) as free:
        claim = next((each for each in store.local_claims(host, uuid) if each.uuid == seen.uuid), None)
        if not free or claim is None or claim.role is not Role.RETAINED or claim.kept_until:
            return  # another thread has erased it, or an undelete came first
        host.observe(ERASE, Moment.RECORDED)
        ownership.remove_files(host, None, claim.server)
        host.observe(ERASE, Moment.CHANGED)
        _forget(host, claim)
    logger.info("Erased the disk of deleted server %s: %s", uuid, reason, extra=log_fields(None, uuid))


def _erase_unrecorded(host: AgentHost) -> None:
    """Erase the kept disks that a restored database does not know. Their notes record the decision."""
    with host.database.read() as conn:
        unrecorded = [disk for disk in lost_disks.listing(conn, host.name) if disk.expires]
    for disk in unrecorded:
        assert disk.note is not None
        has_expired = str(disk.note.kept_until) <= host.now().isoformat()
        if has_expired or _shortfall(host, 0, _growth(host)):
            _erase_unused_folder(host, disk.id, str(disk.server))


def _erase_unused_folder(host: AgentHost, folder: str, owner: str) -> None:
    with host.locks.try_hold(owner) as free:
        with host.database.read() as conn:
            is_wanted = any(operation.fields.disk_folder == folder for operation in operations.unfinished(conn))
        is_unused = store.server(host, owner) is None and host.connection.domain_by_uuid(owner) is None
        if free and is_unused and not is_wanted and host.connection.folders.owner(folder) == owner:
            host.connection.delete_guest_files(folder)


def _shortfall(host: AgentHost, needed: int, growth: int) -> int:
    space = host.connection.folders.space(host.settings.min_free_disk_mb)
    return shortfall(space, needed, growth, host.disk_gb)


def _size(host: AgentHost, kept: Sequence[Claim]) -> int:
    return sum(_allocated(host, claim.server) for claim in kept)


def _allocated(host: AgentHost, server: Server) -> int:
    return sum(host.connection.disks.measure(server.folder).values())


def _has_ample_room(host: AgentHost, needed: int = 0) -> bool:
    """Return whether the full sizes of all disks and volumes fit. Each boot and delete asks, so this measures no file."""
    with host.database.read() as conn:
        full_gb = kept_disks.others_full_gb(conn, host.name)
    return not _shortfall(host, needed, full_gb * GIB)


def _growth(host: AgentHost, without: str | None = None) -> int:
    """Return how much the running and the starting guests may still write, to their disks and local volumes."""
    with host.database.read() as conn:
        on_host = claims.of_node(conn, compute_nodes.of_host(conn, host.name).id)
    writers = [claim for claim in on_host if claim.server.uuid != without and _may_write(claim)]
    volume_sizes = _volume_sizes(host, writers)
    on_disks = (disk_gb(claim.spec.flavor) * GIB - _allocated(host, claim.server) for claim in writers)
    on_volumes = (size - _allocated_by_volume(host, volume_id) for volume_id, size in volume_sizes.items())
    return sum(max(size, 0) for size in (*on_disks, *on_volumes))


def _volume_sizes(host: AgentHost, writers: Sequence[Claim]) -> dict[str, int]:
    """Return the full bytes of these guests' volumes, if they share the file system of the guest folders."""
    attached = {device.volume_id for claim in writers for device in claim.server.listed_volumes}
    with host.database.read() as conn:
        local = [volume for volume in volumes.without_metadata(conn, host.name) if volume.id in attached]
    if not local or not host.connection.folders.shares_file_system(host.connection.volumes.facts().path):
        return {}
    return {volume.id: (volume.size_gb + volume.growth_gb) * GIB for volume in local}


def _allocated_by_volume(host: AgentHost, volume_id: str) -> int:
    files = host.connection.volumes
    return 0 if files.size_gb(volume_id) is None else files.allocated(volume_id)


def _may_write(claim: Claim) -> bool:
    return claim.live and (claim.server.vm_state is not VmState.STOPPED or claim.server.task_state is not None)
