"""Lists and recovers the volumes that the host cannot record by itself, because their note cannot be verified.

That is every volume of a joined host after the controller's key was lost. An administrator decides about these, and
about the files that a restored database has on another host or not at all.
"""

from __future__ import annotations

from dataclasses import replace
from functools import partial

from pydantic import ValidationError

from jetbridge import limits
from jetbridge.compute import volume_files, volume_records
from jetbridge.compute.host import AgentHost
from jetbridge.db import compute_nodes, lost_disks, volume_copies, volumes
from jetbridge.db.connection import Connection
from jetbridge.errors import Conflict
from jetbridge.model.context import RequestContext
from jetbridge.model.disk import DiskKind, UnusedDisk, VolumeNote, copy_name, fit_columns, is_uuid, note_of
from jetbridge.model.local_volume import LocalVolume
from jetbridge.model.recovery import VolumeFile
from jetbridge.model.space import GIB
from jetbridge.model.volume import VolumeStatus
from jetbridge.model.volume_copy import CopyRole, VolumeCopy
from jetbridge.rpc import payloads, replies
from jetbridge.volume import moves


def find(host: AgentHost) -> list[UnusedDisk]:
    """Return the described volume files that the database does not place on any host. Raises ``HypervisorError``."""
    if volume_files.folder_problem(host) or not (entries := volume_records.entries(host)):
        return []
    with host.database.read() as conn:
        placed = volumes.placed_among(conn, [each.id for each in entries if is_uuid(each.id)])
    found = {}
    for entry in (each for each in entries if is_uuid(each.id) and each.id not in placed):
        note = host.connection.volumes.note(entry.id)
        volume = _described(host, entry.id, note, entry.size_gb)
        if volume is not None and volume_records.verified(host, entry.id, note) is None:
            found[entry.id] = UnusedDisk(
                entry.id,
                DiskKind.VOLUME,
                host.name,
                size=volume.size_gb * GIB,
                volume=VolumeNote(volume.name, volume.project_id, volume.size_gb, volume.snapshot_of),
                joined=host.joined,
            )
    return list(found.values())


def moved_here(host: AgentHost) -> list[UnusedDisk]:
    """Return the active files of the volumes that the database has on other hosts. Raises ``HypervisorError``."""
    if volume_files.folder_problem(host) or not (entries := volume_records.entries(host)):
        return []
    with host.database.read() as conn:
        explained = {each.id for each in volumes.without_metadata(conn, host.name)}
        explained |= {
            each.volume_id for each in volume_copies.listing(conn, host=host.name, role=CopyRole.SUPERSEDED.value)
        }
        others = [volumes.peek(conn, each) for each in {each.id for each in entries if is_uuid(each.id)} - explained]
    found = []
    for volume in sorted(
        (each for each in others if each and each.host not in (None, host.name)), key=lambda each: each.id
    ):
        note, size_gb = host.connection.volumes.note(volume.id), host.connection.volumes.size_gb(volume.id)
        is_signed = volume_records.verified(host, volume.id, note) is not None
        # In a shared folder, the description names the host that has the volume.
        if size_gb is not None and (is_signed or not volume_files.is_shared_with_owner(host, volume.id)):
            path, size = str(host.connection.volumes.path(volume.id)), volume.size_gb * GIB
            disk = UnusedDisk(volume.id, DiskKind.VOLUME, host.name, path=path, size=size, volume=note_of(volume))
            found.append(replace(disk, joined=host.joined, signed=is_signed))
    return found


def leftover_copies(host: AgentHost) -> list[UnusedDisk]:
    """Return the inactive files that no row explains. Raises ``HypervisorError``."""
    listed = [] if volume_files.folder_problem(host) else host.connection.volumes.inactive_files()
    found = []
    for file in [each for each in listed if not each.partial and is_uuid(each.volume_id) and is_uuid(each.key)][
        : limits.LOST_DISKS.maximum
    ]:
        with host.database.read() as conn:
            volume, rows = volumes.peek(conn, file.volume_id), volume_copies.listing(conn, uuid=file.key)
        if all(each.host != host.name for each in rows) and host.connection.volumes.version(file.volume_id, file.key):
            name, size = copy_name(file.volume_id, file.key), min(max(file.size, 0), 2**63)
            note = note_of(volume) if volume else VolumeNote(None, "", 0)
            found.append(UnusedDisk(name, DiskKind.VOLUME_COPY, host.name, size=size, volume=note, joined=host.joined))
    return list({each.id: each for each in found}.values())


def handle_states(host: AgentHost, context: RequestContext, payload: payloads.VolumeIds) -> replies.VolumeFiles:
    """Serve ``volume_files``: say which of these volumes have an active file here."""

    def state(volume_id: str) -> VolumeFile:
        if host.connection.volumes.size_gb(volume_id) is None:
            return VolumeFile.MISSING
        return VolumeFile.IN_USE if volume_files.running_guest(host, volume_id) else VolumeFile.IDLE

    volume_files.require_folder(host)
    return {"states": {each: state(each).value for each in payload["volume_ids"]}}


def adopt(host: AgentHost, context: RequestContext, payload: payloads.VolumeFile) -> None:
    """Serve ``adopt_volume``: make a file of this host the volume's valid copy. The recorded one is set aside."""
    files, volume_id, key = host.connection.volumes, payload["volume_id"], payload["copy_uuid"]
    volume_files.require_folder(host)
    folder_id = files.initialise()
    with host.database.read() as conn:
        volume = volumes.peek(conn, volume_id)
        kept = next((each for each in moves.kept_on(conn, volume_id, host.name) if each.uuid == key), None)
    is_shared = kept is not None and volume_files.is_shared_with_owner(host, volume_id)
    if files.version(volume_id, None if is_shared else key) is None:
        raise Conflict(f"Host {host.name} no longer has that file of volume {volume_id}. See `jetbridge disks`.")
    if volume is None or volume.host in (None, host.name):
        with volume_files.renaming(host, volume_id):
            if key and volume and files.version(volume_id) and not volume_files.running_guest(host, volume_id):
                files.deactivate(volume_id, host.new_id())
            if key:
                files.activate(volume_id, key)
        return
    if key and files.version(volume_id) and not is_shared:
        raise Conflict(f"Host {host.name} also has a newer file of volume {volume_id}. See `jetbridge disks`.")
    described = volume_records.verified(host, volume_id, files.note(volume_id))
    size_gb = max(volume.size_gb, described.size_gb if described else 0)
    chosen = kept or VolumeCopy(key or host.new_id(), host.name, volume_id, CopyRole.KEPT, None, size_gb)
    host.database.write(lambda conn: moves.fall_back(conn, chosen, folder_id))
    volume_files.activate(host, volume_id)


def discard(host: AgentHost, context: RequestContext, payload: payloads.VolumeFile) -> None:
    """Serve ``discard_volume_file``: delete a file that is not its volume's valid copy."""
    files, volume_id, key = host.connection.volumes, payload["volume_id"], payload["copy_uuid"]
    with volume_files.renaming(host, volume_id):
        with host.database.read() as conn:
            rows = volume_copies.listing(conn, volume_id=volume_id, host=host.name, uuid=key or "")
        if any(each.role is not CopyRole.KEPT for each in rows):
            raise Conflict(f"Volume {volume_id} is being moved. Retry when that has ended.")
        if key is None:
            is_other = any(each.id == volume_id for each in moved_here(host))
            if (
                not is_other
                or volume_files.is_shared_with_owner(host, volume_id)
                or volume_files.running_guest(host, volume_id)
            ):
                raise Conflict(f"The file of volume {volume_id} on host {host.name} is in use.")
            files.deactivate(volume_id, key := host.new_id())
        files.discard(volume_id, key)
        for each in rows:
            host.database.write(partial(volume_copies.delete, copy=each))


def recover(host: AgentHost, context: RequestContext, payload: payloads.RecoverVolume) -> None:
    """Serve ``recover_volume``: record a volume as the administrator saw it listed, and sign its note again."""
    files, volume_id = host.connection.volumes, payload["volume_id"]
    volume_files.require_folder(host)
    with host.locks.hold(volume_id):
        lost = _described(host, volume_id, files.note(volume_id), files.size_gb(volume_id) or 0)
        if lost is None or (lost.project_id, lost.size_gb) != (payload["project_id"], payload["size_gb"]):
            raise Conflict(f"Volume {volume_id} on host {host.name} has changed. See `jetbridge disks` in a minute.")
        if lost.snapshot_of is not None and files.size_gb(lost.snapshot_of) is None:
            lost = replace(lost, snapshot_of=None)  # a snapshot is a full copy, so it can outlive its volume as one
        placed = replace(lost, folder_id=files.initialise())
        stored = host.database.write(lambda conn: _store(conn, placed))
        files.store_note(volume_id, volume_files.note_of(host, stored))
    volume_files.report_capacity(host)


def _store(conn: Connection, lost: LocalVolume) -> LocalVolume:
    known = volumes.find(conn, lost.id)
    if known is not None and (known.host is not None or known.project_id != lost.project_id):
        raise Conflict(f"The database has another {str(lost).lower()}. The file on host {lost.host} is left alone.")
    if lost.snapshot_of is not None:  # it keeps its volume from being deleted, so that must not be another host's
        source = volumes.find(conn, lost.snapshot_of)
        if source is None or (source.host, source.project_id, source.snapshot_of) != (lost.host, lost.project_id, None):
            raise Conflict(f"{lost} needs its volume {lost.snapshot_of} on the same host. Recover that first.")
    node = compute_nodes.of_host(conn, str(lost.host))
    compute_nodes.lock(conn, node.id)
    lost_disks.forget(conn, node.id, lost.id)
    if known is None:
        return volumes.create(conn, lost)
    return volumes.save(conn, replace(known, host=lost.host, folder_id=lost.folder_id, size_gb=lost.size_gb))


def _described(host: AgentHost, volume_id: str, note: str, size_gb: int) -> LocalVolume | None:
    """Return the row that a note describes, or None if the API could not have created such a volume."""
    try:
        volume = volume_files.NOTE.validate_json(note)
    except ValidationError:
        return None
    texts = (volume.project_id, volume.user_id, volume.name, volume.description, volume.image_id)
    sources = filter(None, (volume.snapshot_of, volume.source_id))
    if (
        volume.id != volume_id
        or not 1 <= size_gb <= limits.VOLUME_GB.maximum
        or not fit_columns(*texts, *volume.metadata, *volume.metadata.values(), *volume.image_metadata)
        or not all(map(is_uuid, sources))
        or max(len(volume.metadata), len(volume.image_metadata)) > limits.METADATA.maximum
    ):
        return None
    created = volume.created_at
    is_past = created is not None and created.tzinfo is None and created.year >= 1970 and created <= host.now()
    return replace(
        volume,
        host=host.name,
        size_gb=size_gb,
        status=VolumeStatus.AVAILABLE,
        snapshot_of=volume.snapshot_of or None,
        growth_gb=0,
        fault=None,
        created_at=created if is_past else None,
        updated_at=None,
    )
