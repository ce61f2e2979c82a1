"""Finds the files of the host's local volumes, and detects a volume folder whose disk is not mounted.

A volume's *note* is a JSON copy of its database row, stored beside its file for recovery.
"""

from __future__ import annotations

from contextlib import AbstractContextManager, suppress
from dataclasses import replace
from functools import partial

from pydantic import TypeAdapter

from jetbridge.compute import signatures
from jetbridge.compute.devices.base import FollowUp
from jetbridge.compute.host import AgentHost
from jetbridge.db import volume_copies, volume_places, volumes
from jetbridge.db.connection import Connection
from jetbridge.errors import Conflict, DomainNotFound, NotFound
from jetbridge.model.local_volume import LocalVolume
from jetbridge.model.volume import VolumeStatus
from jetbridge.model.volume_copy import CopyRole
from jetbridge.sentences.message import for_admins, own, worded
from jetbridge.virt.connection import DomainInfo
from jetbridge.virt.holders import RUNNING
from jetbridge.virt.storage import HostPath
from jetbridge.virt.xml import parse_xml
from jetbridge.volume.embedded import visible

NOTE = TypeAdapter(LocalVolume)


def path_of(host: AgentHost, volume_id: str) -> HostPath:
    """Return the file of a volume or snapshot. A blank volume that has just got its host gets its file now.

    Raises ``Conflict`` if the folder or the file is missing, and ``HypervisorError``.
    """
    with host.database.read() as conn:
        volume = volumes.find(conn, volume_id)
    if volume is None:
        raise NotFound(own(f"Volume {volume_id} could not be found."))
    if volume.host != host.name:
        raise Conflict(own(f"{volume} is stored on another host."))
    if volume.folder_id is None:
        folder_id = prepare(host, volume)
        if host.connection.volumes.size_gb(volume_id) is None:
            host.connection.volumes.create(volume_id, volume.size_gb, None)

        def record(conn: Connection) -> None:
            volumes.save(conn, replace(visible(conn, None, volume_id), folder_id=folder_id))

        host.database.write(record)
        report_capacity(host)
    return require_file(host, volume)


def require_file(host: AgentHost, volume: LocalVolume) -> HostPath:
    require_folder(host)
    path = host.connection.volumes.path(volume.id)
    if host.connection.volumes.size_gb(volume.id) is not None or activate(host, volume.id):
        return path
    if host.connection.volumes.size_gb(volume.id) is None:  # the volume's move may have activated it meanwhile
        raise Conflict(
            worded("{volume} has no file at {path}.", volume=own(str(volume)), path=path),
            fix=for_admins("`jetbridge audit` finds the cause.", "tell an administrator."),
        )
    return path


def renaming(host: AgentHost, volume_id: str) -> AbstractContextManager[None]:
    """Hold the lock under which a volume's file is activated or deactivated. An operation may hold the volume's own."""
    return host.locks.hold(f"{volume_id}/file")


def activate(host: AgentHost, volume_id: str) -> bool:
    """Activate the volume's file after it has arrived, or after its move away has failed. Return whether it had to."""
    with renaming(host, volume_id):
        with host.database.read() as conn:
            # In this order, a move that has ended cannot be mistaken for one that has failed.
            leaving = volume_copies.arriving(conn, volume_id)
            due = volume_copies.listing(conn, volume_id=volume_id, host=host.name, role=CopyRole.CURRENT.value)
            volume = volumes.find(conn, volume_id)
        due = [each for each in due if leaving is None or leaving.uuid != each.uuid]
        if not due or volume is None or volume.host != host.name:
            return False
        prepare(host, volume)
        for copy in due:
            host.connection.volumes.activate(volume_id, copy.uuid)
            host.database.write(partial(volume_copies.delete, copy=copy))
        return host.connection.volumes.size_gb(volume_id) is not None


def is_shared_with_owner(host: AgentHost, volume_id: str) -> bool:
    """Return whether another host has the volume in the folder that this host uses too."""
    with host.database.read() as conn:
        volume = volumes.peek(conn, volume_id)
    return volume is not None and volume.folder_id == host.connection.volumes.facts().folder_id


def folder_problem(host: AgentHost) -> str | None:
    """Say why the volume folder cannot be used, or return None."""
    with host.database.read() as conn:
        expected = volumes.folder_ids(conn, host.name)
    facts = host.connection.volumes.facts()
    if facts.problem is None and expected - {facts.folder_id}:
        return (
            f"the volume folder {facts.path} ([jetbridge]volume_dir) is not the one that holds the host's volumes."
            " Mount"
            " its disk, or move the earlier folder's files here, including the hidden ones"
        )
    return facts.problem


def require_folder(host: AgentHost) -> None:
    """Raises ``Conflict``."""
    if problem := folder_problem(host):
        raise Conflict(f"The host cannot use its volumes: {problem}.")


def prepare(host: AgentHost, volume: LocalVolume) -> str:
    """Store the volume's note before its file is created, so that every file has an owner. Return the folder's ID."""
    require_folder(host)
    folder_id = host.connection.volumes.initialise()
    host.connection.volumes.store_note(volume.id, note_of(host, volume))
    return folder_id


def note_of(host: AgentHost, volume: LocalVolume) -> str:
    """Return the row that a recovery would create from the volume's file. A joined host gets it signed."""
    at_rest = replace(volume, status=VolumeStatus.AVAILABLE, growth_gb=0, folder_id=None, fault=None, updated_at=None)
    return signatures.signed(host, NOTE.dump_json(at_rest).decode())


def running_guest(host: AgentHost, volume_id: str) -> DomainInfo | None:
    """Return the guest that has the volume open. After a restore, the database may not know of it."""
    path = str(host.connection.volumes.path(volume_id))
    for info in host.connection.domains():
        with suppress(DomainNotFound):
            if info.state in RUNNING:
                sources = parse_xml(host.connection.domain_xml(info.name)).iterfind("devices/disk/source")
                if any(source.get("file") == path for source in sources):
                    return info
    return None


def allocated_by(host: AgentHost, server_uuid: str) -> int:
    """Return the bytes that a copy of the server's local volumes on this host takes. The guest may be running."""
    with host.database.read() as conn:
        ids = [each.id for each in volume_places.of_server(conn, server_uuid) if each.id and each.host == host.name]
    files = host.connection.volumes
    return sum(files.allocated(each) for each in ids if files.size_gb(each) is not None)


def report_capacity(host: AgentHost) -> None:
    """Have the agent report the host's disk capacity when the current step ends."""
    host.follow_ups.add(FollowUp.INVENTORY)
