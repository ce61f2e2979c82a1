"""Restores servers and volumes whose files are gone under their own IDs.

They keep their records, and so their ports, addresses and security groups. One that is newer than the database gets a
record from its archive. A volume is created again from its upload. A server takes its disks by the workflow
``recovery``. Neither replaces a file that exists.
"""

from __future__ import annotations

from collections.abc import Iterable, Mapping, Sequence
from contextlib import suppress
from dataclasses import replace
from functools import partial

from jetbridge import limits
from jetbridge.api.call import Call
from jetbridge.api.jetbridge.recovery.from_archive import handover, missing_data, server_draft
from jetbridge.api.jetbridge.recovery.from_archive.host_upload import (
    HostUpload,
    choose_host,
    guest_targets,
    scheduled_hosts,
    volume_target,
)
from jetbridge.api.jetbridge.recovery.from_archive.server_draft import Draft
from jetbridge.api.jetbridge.recovery.from_archive.single_volume import checked_name
from jetbridge.api.jetbridge.recovery.from_archive.upload import Upload
from jetbridge.api.jetbridge.recovery.rules import destination, restore_checks
from jetbridge.api.jetbridge.recovery.rules.destination import Hosts
from jetbridge.api.jetbridge.recovery.rules.restore_checks import Records, Wanted
from jetbridge.db import backups, block_devices, lost_disks, operations, servers, services, volume_space, volumes
from jetbridge.db.connection import Connection
from jetbridge.errors import Conflict, Invalid, NotFound, ServerNotFound
from jetbridge.formats import archive
from jetbridge.model.backup import Kind
from jetbridge.model.firmware import recorded, with_property
from jetbridge.model.local_volume import LocalVolume
from jetbridge.model.operation import Operation
from jetbridge.model.request_spec import RequestSpec
from jetbridge.model.server import Server, VmState
from jetbridge.model.volume import VolumeStatus
from jetbridge.model.workflow import Update
from jetbridge.steps import gate, restores, workflows
from jetbridge.volume import hosts as volume_hosts


def restore(call: Call, wanted: Wanted, body: Iterable[bytes]) -> Sequence[str]:
    """Restore from the archive in ``body``, and return the warnings. Nothing is written before the upload."""
    reader = archive.Reader(body)
    manifest = reader.manifest
    server = _require_missing(call, wanted)
    saved = restore_checks.saved_volumes(wanted, manifest)
    files = {key: saved[key] for key in wanted.volumes}

    draft = _draft(call, wanted, server, manifest) if wanted.server else None
    drafted = {key: _volume_draft(call, wanted, key, member, manifest) for key, member in files.items()}
    upload, placed = _plan_upload(call, manifest, draft, files, drafted)

    try:
        upload.receive(reader)
        for key, member in files.items():  # first, because the server may get them attached
            _restore_volume(call, upload, placed[key], member, manifest)
        if draft is not None:
            attach = {key: saved[key] for key in wanted.attach}
            _restore_server(call, upload, draft, manifest, attach, is_newer=wanted.is_newer)
    finally:
        upload.discard()
    return draft.warnings if draft else ()


def _require_missing(call: Call, wanted: Wanted) -> Server | None:
    """Raise unless the restore replaces no data, and leaves the server complete. Return the server's record."""
    with call.services.database.read() as conn:
        records = _read_records(conn, wanted)
    restore_checks.require_known_or_new(wanted, records)

    recorded_servers = [records.server] if records.server else []
    survey = missing_data.survey(call, recorded_servers, list(records.volumes.values()))
    restore_checks.require_missing(wanted, records, survey)

    with call.services.database.read() as conn:
        restore_checks.require_none_on_hosts(wanted, lost_disks.listing(conn))
    return records.server


def _read_records(conn: Connection, wanted: Wanted) -> Records:
    server = None
    volume_ids = [*wanted.volumes, *wanted.attach]
    if wanted.server:
        with suppress(ServerNotFound):
            server = servers.get(conn, wanted.server, deleted_too=True)
    if server is not None:
        volume_ids += [str(each.volume_id) for each in server.local_volumes]
    found = {key: volume for key in volume_ids if (volume := volumes.peek(conn, key))}
    backed_up = frozenset(key for key in wanted.ids if backups.find(conn, key) is not None)
    return Records(server, found, backed_up)


def _draft(call: Call, wanted: Wanted, server: Server | None, manifest: archive.Manifest) -> Draft:
    restore_checks.require_root_disk(wanted, server, manifest)
    if server is not None:
        has_system = restore_checks.gets_saved_system(wanted, manifest)
        return server_draft.of_record(call, server, manifest, is_newer=wanted.is_newer, has_system=has_system)
    assert wanted.owner is not None
    return server_draft.of_archive(call, str(wanted.server), manifest, *wanted.owner)


def _volume_draft(
    call: Call, wanted: Wanted, key: str, member: archive.Member, manifest: archive.Manifest
) -> LocalVolume:
    """Return the volume's record, or a new one, with a size that holds the saved data."""
    saved = member.volume
    assert saved is not None
    if not 1 <= saved.size_gb <= limits.VOLUME_GB.maximum:
        raise Invalid(f"The archive's volume {key} has the invalid size {saved.size_gb}. Nothing was restored.")
    with call.services.database.read() as conn:
        if volume := volumes.peek(conn, key):
            return replace(volume, size_gb=max(volume.size_gb, saved.size_gb))
    if wanted.owner is None:
        raise NotFound(noun="Volume", key=key)
    bootable = saved.boot or manifest.is_volume
    return LocalVolume(key, *wanted.owner, saved.size_gb, name=checked_name(saved.name), bootable=bootable)


def _plan_upload(
    call: Call,
    manifest: archive.Manifest,
    draft: Draft | None,
    files: Mapping[str, archive.Member],
    drafted: Mapping[str, LocalVolume],
) -> tuple[Upload, dict[str, LocalVolume]]:
    """Return the upload, and the volumes with their hosts. Everything of a lost host goes to one other host."""
    with call.services.database.read() as conn:
        hosts = _read_hosts(conn)
    spec = server_draft.released(call, draft) if draft else None
    host = _host_for(call, hosts, spec, destination.homeless(drafted, hosts))
    placed = destination.placed(drafted, hosts, host)

    targets = guest_targets(manifest, draft.spec.flavor, str(host)) if draft else {}
    for key, member in files.items():
        volume = placed[key]
        targets[member.name] = volume_target(member, str(volume.host), key, volume.size_gb)
    upload = HostUpload(call, targets)
    upload.require_space()
    return upload, placed


def _read_hosts(conn: Connection) -> Hosts:
    agents = services.computes(conn)
    folders = volume_space.special_folders(conn)
    return Hosts(
        usable=frozenset(host for host, agent in agents.items() if not agent.forced_down),
        disabled=frozenset(host for host, agent in agents.items() if agent.disabled),
        with_new_folder=frozenset(host for host, folder in folders.items() if folder.problem),
    )


def _host_for(call: Call, hosts: Hosts, spec: RequestSpec | None, homeless: Sequence[LocalVolume]) -> str | None:
    """Return the host of the server with this ``spec`` and of the ``homeless`` volumes, or None if there are neither."""
    if spec is not None:
        if spec.force_host is not None:  # the server stays on its own host
            return spec.force_host
        destination.require_one_enabled(hosts)
        project_id = spec.project_id
    elif homeless:
        project_id = homeless[0].project_id
    else:
        return None

    try:
        preferred = scheduled_hosts(call, spec) if spec else []
        host = choose_host(call, preferred, sum(each.size_gb for each in homeless), project_id)
    except Conflict:
        if (new_machine := destination.last_resort(hosts)) is None:
            raise
        return new_machine
    destination.require_usable(host, hosts)
    return host


def _restore_volume(
    call: Call, upload: Upload, volume: LocalVolume, member: archive.Member, manifest: archive.Manifest
) -> None:
    system = manifest if member is manifest.boot_volume or manifest.is_volume else None
    begin = partial(_begin_volume, call, volume, upload.source_of(member), system)
    operation = gate.write(call.services.database, call.services.bus, call.context, "volume-create", begin)
    handover.run(call, upload, operation)


def _begin_volume(
    call: Call, wanted: LocalVolume, source: Update, system: archive.Manifest | None, conn: Connection
) -> Operation:
    """Queue the creation of a volume's file, with the host and size of ``wanted``. ``system`` describes a boot volume."""
    host, volume = str(wanted.host), volumes.find(conn, wanted.id)
    if volume is None:
        if wanted.created_at is not None:  # it has been deleted during the upload
            raise NotFound(noun="Volume", key=wanted.id)
        volume = volumes.create(conn, replace(wanted, host=None))
        server_draft.remember(conn, volume.id, Kind.VOLUME)
    if operations.unfinished(conn, instance_uuid=volume.id):
        raise Conflict(f"{volume} has an unfinished operation. Retry when it has ended.")
    if system is not None:
        volume = replace(volume, image_metadata=with_property(volume.image_metadata, recorded(system.properties)))
    if (folder := volume_space.folder(conn, host)).problem is not None:
        # The folder has taken the upload, so it is only not the one that had the volumes. The step accepts it.
        volume_space.save_folder(conn, host, replace(folder, problem=None))
    growth_gb = max(wanted.size_gb - volume.size_gb, 0)
    volume = replace(volume, status=VolumeStatus.CREATING, fault=None, size_gb=volume.size_gb + growth_gb)
    if host == volume.host:
        with volume_hosts.admitting(conn, host if growth_gb else None, growth_gb):
            volumes.save(conn, volume)
    elif (agent := services.computes(conn).get(str(volume.host))) and not agent.forced_down:
        raise Conflict(f"{volume} was lost with host {volume.host}, which is back. Repeat the restore.")
    else:
        with volume_hosts.admitting(conn, host, volume.size_gb):
            volumes.save(conn, replace(volume, host=host, folder_id=None))
        block_devices.record_host(conn, volume.id, host)
    return workflows.begin_on_host(conn, call.context, volume.id, "volume-create", host, source)


def _restore_server(
    call: Call,
    upload: Upload,
    draft: Draft,
    manifest: archive.Manifest,
    attach: Mapping[str, archive.Member],
    *,
    is_newer: bool,
) -> None:
    database = call.services.database
    if not draft.is_new and (ending := database.write(partial(_end_unconfirmed_move, draft.server.uuid))):
        handover.run(call, upload, ending, may_fail=True)
    database.write(partial(server_draft.store, call, draft, manifest if is_newer else None, attach))
    handover.recover(call, draft, upload.guest_source(manifest), upload)


def _end_unconfirmed_move(uuid: str, conn: Connection) -> Operation | None:
    """A confirmation needs the new disk, and a revert the old one. An old disk that still exists is kept."""
    if (server := servers.get(conn, uuid)).vm_state is not VmState.RESIZED or server.task_state is not None:
        return None
    (move,) = (each for each in operations.unfinished(conn, instance_uuid=uuid) if each.state == "waiting")
    return restores.cancel(conn, server, move)
