"""Keeps the database's volumes in step with the host's volume folder. Nothing here changes a volume's data.

A volume's *note* is a JSON copy of its database row, stored beside its file for recovery.
"""

from __future__ import annotations

import logging
from collections.abc import Iterable
from dataclasses import replace
from functools import partial
from typing import Any

from pydantic import ValidationError

from jetbridge.compute import signatures, volume_copies, volume_files
from jetbridge.compute.devices.base import AuditFinding
from jetbridge.compute.host import AgentHost
from jetbridge.db import lost_disks, volume_space, volumes
from jetbridge.db import volume_copies as copy_rows
from jetbridge.db.connection import Connection
from jetbridge.db.volume_space import VolumeFolder
from jetbridge.errors import HypervisorError, JetbridgeError
from jetbridge.limits import HOST_VOLUMES
from jetbridge.model.disk import DiskKind, UnusedDisk
from jetbridge.model.local_volume import LocalVolume
from jetbridge.model.space import GIB
from jetbridge.model.volume import VolumeStatus
from jetbridge.model.volume_copy import CopyRole
from jetbridge.virt.volumes import PAGE_ENTRIES, VolumeEntry, digest_of

logger = logging.getLogger(__name__)


def reconcile(host: AgentHost) -> None:
    """Report the folder, and record the files that a restored database lacks. A failure is only logged."""
    try:
        inactive = host.connection.volumes.inactive_files()
        if _report_folder(host) is not None:
            return
        volume_copies.tidy(host)
        volume_copies.remove_partial_files(host, inactive)
        if files := entries(host):
            with host.database.read() as conn:
                changed_at = {each.id: each.updated_at for each in volumes.without_metadata(conn, host.name)}
            checked = host.checked_volumes.copy()
            host.checked_volumes.clear()
            for entry in files:
                is_unchanged = entry in checked and entry.id in changed_at and checked[entry] == changed_at[entry.id]
                if is_unchanged or _matches_its_row(host, entry):
                    host.checked_volumes[entry] = changed_at.get(entry.id)
                    continue
                rewrite_notes(host, [entry.id])
    except JetbridgeError as error:
        logger.warning("Could not check the volume folder of host %s; will retry: %s", host.name, error)


def rewrite_notes(host: AgentHost, volume_ids: Iterable[str]) -> None:
    """Bring the notes of these volumes in step with their rows. A busy one is left to the periodic pass."""
    for volume_id in volume_ids:
        with host.locks.try_hold(volume_id) as idle:
            if idle:
                _record(host, volume_id, host.connection.volumes.note(volume_id))


def entries(host: AgentHost) -> list[VolumeEntry]:
    """List the volume folder. Raises ``HypervisorError``."""
    found = page = host.connection.volumes.entries()
    while len(page) == PAGE_ENTRIES:
        page = host.connection.volumes.entries(page[-1].id)
        found = found + page
        if len(found) > HOST_VOLUMES.maximum:
            reason = f"it has more than {HOST_VOLUMES.maximum} volumes and snapshots"
            raise HypervisorError(operation="listing the volumes", host=host.name, reason=reason)
    return found


def _matches_its_row(host: AgentHost, entry: VolumeEntry) -> bool:
    with host.database.read() as conn:
        volume = volumes.find(conn, entry.id)
    if volume is None or volume.host != host.name or volume.folder_id is None:
        return False
    return (volume.size_gb, digest_of(volume_files.note_of(host, volume))) == (entry.size_gb, entry.note_digest)


def _report_folder(host: AgentHost) -> str | None:
    """Store the folder's size and problem if they changed, and return the problem."""
    problem = volume_files.folder_problem(host)
    with host.database.read() as conn:
        stored = volume_space.folder(conn, host.name)
    if problem is not None:
        current = replace(stored, problem=problem)
    elif host.connection.folders.shares_file_system(host.connection.volumes.facts().path):
        current = VolumeFolder()
    else:
        space = host.connection.volumes.space(host.settings.min_free_disk_mb)
        current = VolumeFolder(max(space.total - space.reserve, 0) // GIB)
    if current != stored:
        if problem is not None:
            logger.error("Host %s cannot use its volumes: %s", host.name, problem)
        host.database.write(lambda conn: volume_space.save_folder(conn, host.name, current))
    return problem


def _record(host: AgentHost, volume_id: str, note: str) -> None:
    """Record a volume from its file. The caller holds the volume's lock, so a concurrent delete cannot interfere."""
    if (size_gb := host.connection.volumes.size_gb(volume_id)) is None:
        return
    observed_fields = {"host": host.name, "folder_id": host.connection.volumes.initialise(), "size_gb": size_gb}
    from_note = verified(host, volume_id, note)
    if volume := host.database.write(partial(_store, volume_id, from_note, observed_fields, trusted=not host.joined)):
        host.connection.volumes.store_note(volume_id, volume_files.note_of(host, volume))


def _store(
    volume_id: str, from_note: LocalVolume | None, observed_fields: dict[str, Any], conn: Connection, *, trusted: bool
) -> LocalVolume | None:
    volume = volumes.find(conn, volume_id)
    if not trusted:  # the size counts against the project's quota on every host
        granted = max((each.size_gb for each in (volume, from_note) if each), default=1)
        observed_fields = {**observed_fields, "size_gb": min(max(observed_fields["size_gb"], 1), granted)}
    if volume is None and from_note is not None:
        logger.warning("%s of project %s was missing from the database, and is back", from_note, from_note.project_id)
        return volumes.create(conn, replace(from_note, **observed_fields))
    if volume is None or volume.status != VolumeStatus.AVAILABLE or volume.host not in (None, observed_fields["host"]):
        return None
    if volume.host is None and from_note is None and not trusted:
        return None
    current = replace(volume, **observed_fields)
    return volume if current == volume else volumes.save(conn, current)


def verified(host: AgentHost, volume_id: str, note: str) -> LocalVolume | None:
    """Return the volume that a note describes, if the note was written for this file on this host."""
    try:
        volume = volume_files.NOTE.validate_json(note)
    except ValidationError:
        return None
    is_own = (volume.id, volume.host) == (volume_id, host.name)
    return volume if is_own and signatures.is_authentic(host, note) else None


def _lost_text(disk: UnusedDisk) -> str:
    assert disk.volume is not None
    name = f"({disk.volume.name}) " if disk.volume.name else ""
    if disk.kind is DiskKind.VOLUME_COPY:
        return f"{name}is a copy that a move of volume {disk.volume_id} has left. {disk.advice}"
    if disk.volume.recorded_host is None:
        return f"is not in the database, and is left alone. {disk.advice}"
    return (
        f"{name}has a file here, but the database has it on host {disk.volume.recorded_host}. If it has moved since the"
        " backup of a restored database, run `jetbridge adopt`"
    )


def findings(host: AgentHost) -> list[AuditFinding]:
    """Compare the host's volume files with the database. A volume gets one finding: the last that applies."""
    if problem := volume_files.folder_problem(host):
        return [AuditFinding("volumes", host.name, f"cannot use its volumes: {problem}")]
    files = host.connection.volumes
    present = {each.id for each in entries(host)}
    with host.database.read() as conn:
        known = {each.id: each for each in volumes.without_metadata(conn, host.name)}
        unknown = [key for key in present - known.keys() if volumes.find(conn, key) is None]
        inactive = {each.volume_id for each in copy_rows.listing(conn, host=host.name, role=CopyRole.CURRENT.value)}
        orphans = volumes.orphaned_attachments(conn, host=host.name)
        lost = [each for each in lost_disks.listing(conn) if each.volume]
    texts = {}

    # Files that the database does not expect here.
    for key in unknown:
        texts[key] = f"is not in the database, and is left alone. Its file is {files.path(key)}"
    for disk in lost:
        if disk.host == host.name and (disk.id in present or disk.copy_uuid):
            texts[disk.id] = _lost_text(disk)

    # Volumes that the database has here. The file of one that has just moved in may still await its activation.
    with_file = present | inactive
    found_on = {each.id: each.host for each in lost if each.kind is DiskKind.VOLUME}
    for key, volume in known.items():
        if volume.status == VolumeStatus.DELETING and volume.fault:
            texts[key] = f"cannot be deleted yet: {volume.fault}"
        elif volume.status == VolumeStatus.AVAILABLE and volume.folder_id and key not in with_file:
            texts[key] = _missing_text(host, volume, found_on.get(key))

    for attachment in orphans:
        texts[attachment.volume_id] = f"is still attached to the deleted server {attachment.server_uuid}"
    return [AuditFinding("volumes", key, text) for key, text in sorted(texts.items())]


def _missing_text(host: AgentHost, volume: LocalVolume, found_on: str | None) -> str:
    if found_on is not None:
        return f"has no file here, but host {found_on} has one. See `jetbridge adopt --dry-run`"
    noun = "volume snapshot" if volume.snapshot_of else "volume"
    path = host.connection.volumes.path(volume.id)
    return f"has no file. Put {path} back from a backup, or run `openstack {noun} delete {volume.id}`"
