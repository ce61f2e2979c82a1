"""Lists and recovers the volumes that the host cannot record by itself, because their note cannot be verified.

That is every volume of a joined host after the controller's key was lost. An administrator decides about these.
"""

from __future__ import annotations

from dataclasses import replace

from pydantic import ValidationError

from jetbridge import limits
from jetbridge.compute import volume_files, volume_records
from jetbridge.compute.host import AgentHost
from jetbridge.db import compute_nodes, lost_disks, volumes
from jetbridge.db.connection import Connection
from jetbridge.errors import Conflict
from jetbridge.model.context import RequestContext
from jetbridge.model.disk import DiskKind, UnusedDisk, VolumeNote, fit_columns, is_uuid
from jetbridge.model.local_volume import LocalVolume
from jetbridge.model.space import GIB
from jetbridge.model.volume import VolumeStatus
from jetbridge.rpc import payloads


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
