"""/jetbridge/v1/restores: gives servers and volumes whose files are gone the data of an archive.

They keep their records, and so their IDs, ports, addresses and security groups. One that is newer than the database
gets a record from its archive. A volume is created again from its upload. A server takes its disks by the workflow
``recovery``. Neither replaces a file that exists.
"""

from __future__ import annotations

from collections.abc import Iterable, Mapping, Sequence
from contextlib import suppress
from dataclasses import dataclass, replace
from functools import partial
from typing import Annotated

from fastapi import APIRouter, Query, Request, Response

from jetbridge import limits
from jetbridge.api.call import Call, ComputeCall
from jetbridge.api.fields import Name, Uuid
from jetbridge.api.jetbridge.access import PREFIX, find_server
from jetbridge.api.jetbridge.names import NamesOf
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
from jetbridge.api.jetbridge.recovery.from_archive.upload import ImageUpload, Upload, in_thread, temporary_image
from jetbridge.api.policy import needs
from jetbridge.api.results import returns, returns_nothing
from jetbridge.db import (
    backups,
    block_devices,
    lost_disks,
    operations,
    servers,
    services,
    volume_space,
    volumes,
)
from jetbridge.db.connection import Connection
from jetbridge.db.restores import forget_block_device
from jetbridge.errors import Conflict, Invalid, NotFound, ServerNotFound
from jetbridge.formats import archive
from jetbridge.model.backup import DataState, Kind
from jetbridge.model.firmware import recorded, with_property
from jetbridge.model.local_volume import LocalVolume
from jetbridge.model.operation import IN_PROGRESS, Operation
from jetbridge.model.server import Server, VmState
from jetbridge.model.volume import VolumeStatus
from jetbridge.model.workflow import Update
from jetbridge.steps import gate, restores, workflows
from jetbridge.views.restores import PresentOwner, RestoredStart, RestoreInventory, RestoreWarnings
from jetbridge.volume import hosts

router = APIRouter(prefix=f"{PREFIX}/restores", dependencies=[needs("jetbridge:backups:restore")])

VolumeIds = Annotated[list[Uuid], Query(max_length=limits.EXPORT_FILES.maximum)]


@dataclass(frozen=True)
class _Wanted:
    """The parameters of a restore. ``owner`` is the project and the user of what the database lacks."""

    server: str | None
    volumes: Sequence[str]
    attach: Sequence[str]
    is_newer: bool
    owner: tuple[str, str] | None


@router.get("", **returns(RestoreInventory))
def index(call: ComputeCall) -> RestoreInventory:
    """List the images, servers and volumes whose data is ``missing``.

    ``records`` has every server and volume with the ``state`` of its data, and ``deleted`` the IDs of deleted ones.
    ``saved_at`` has the time of the last backup that the database knows of, by ID.
    """
    return missing_data.inventory(call)


@router.post("", **returns(RestoreWarnings, or_nothing=True))
async def create(
    request: Request,
    call: ComputeCall,
    server: Uuid | None = None,
    volume: VolumeIds = [],  # noqa: B006
    attach: VolumeIds = [],  # noqa: B006
    newer: bool = False,
    project_id: Name | None = None,
    user_id: Name | None = None,
) -> RestoreWarnings | Response:
    """Restore the server and the volumes from the archive in the body. Respond when that has ended.

    ``newer`` says that the archive is newer than the database. The server then gets its flavor, and those of its volumes
    that ``attach`` names. What the database lacks is recorded for ``project_id`` and ``user_id``. If the server cannot
    get all that, the response is a 200 with ``warnings``.
    """
    if (attach or project_id or user_id) and not newer:
        raise Invalid("attach, project_id and user_id are only for a newer archive. Leave them out, or add newer=true.")
    if bool(project_id) != bool(user_id) or (attach and not server):
        raise Invalid("Give project_id together with user_id, and attach together with server.")
    wanted = _Wanted(server, volume, attach, newer, (project_id, user_id) if project_id and user_id else None)
    warnings = await in_thread(call, request, partial(_restore, call, wanted))
    if warnings and newer:
        return {"warnings": list(warnings)}
    return Response(status_code=204)


@router.delete("/attachments/{volume_id}", **returns_nothing())
def detach(call: ComputeCall, volume_id: Uuid) -> None:
    """Take a volume from its server in any state, if that is shelved or has lost its disks. The volume is kept."""
    with call.services.database.read() as conn:
        if volumes.peek(conn, volume_id) is None:
            raise NotFound(noun="Volume", key=volume_id)
        if (uuid := block_devices.server_of(conn, volume_id)) is None:
            return
        seen = servers.get(conn, uuid)
    if seen.host is not None and not missing_data.survey(call, [seen], []).lacks_data(uuid):
        raise Conflict(f"Server {uuid} may have a guest. Run: openstack server remove volume {uuid} {volume_id}")

    def write(conn: Connection) -> None:
        server, unfinished = servers.get(conn, uuid), operations.unfinished(conn, instance_uuid=uuid)
        if (server.host, server.folder) != (seen.host, seen.folder) or any(
            each.state in IN_PROGRESS for each in unfinished
        ):
            raise Conflict(f"Server {uuid} has an unfinished operation. Retry when it has ended.")
        for device in (each for each in server.volumes if each.volume_id == volume_id):
            forget_block_device(conn, uuid, device)

    call.services.database.write(write)


@router.get("/servers/{key}", **returns(RestoredStart))
def start_refusal(call: ComputeCall, key: str) -> RestoredStart:
    """Return why a restored server would not start now, as ``refusal``. That is null if it would start or wait."""
    return {"refusal": handover.start_refusal(call, find_server(call.services, call.context, key).uuid)}


@router.get("/owners/{key}", **returns(PresentOwner))
def present_owner(call: ComputeCall, names: NamesOf, key: Uuid) -> PresentOwner:
    """Return who owns a server or a volume now, or who last owned a deleted server. A backup may name an earlier owner."""
    with call.services.database.read() as conn:
        owned = volumes.peek(conn, key) or servers.get(conn, key, deleted_too=True)
    project = names.projects.get(owned.project_id, owned.project_id)
    return {"user_id": owned.user_id, "project_id": owned.project_id, "project": project}


def _restore(call: Call, wanted: _Wanted, body: Iterable[bytes]) -> Sequence[str]:
    """Return the warnings."""
    reader = archive.Reader(body)
    manifest, server = reader.manifest, _require_missing(call, wanted)
    held = {key: each for each in manifest.files if (key := archive.volume_id_of(each))}
    if absent := {*wanted.volumes, *wanted.attach} - held.keys():
        raise Invalid(f"The archive does not hold volume {min(absent)}. Nothing was restored.")
    files = {key: held[key] for key in wanted.volumes}
    draft = _draft(call, wanted, server, manifest) if wanted.server else None
    drafted = {key: _volume_draft(call, wanted, key, member, manifest) for key, member in files.items()}
    upload, placed = _plan_upload(call, manifest, draft, files, drafted)
    try:
        upload.receive(reader)
        for key, member in files.items():
            system = manifest if member is manifest.boot_volume or manifest.is_volume else None
            begin = partial(_begin_volume, call, placed[key], upload.source_of(member), system)
            operation = gate.write(call.services.database, call.services.bus, call.context, "volume-create", begin)
            handover.run(call, upload, operation)
        if draft is not None:
            if not draft.is_new and (
                ending := call.services.database.write(partial(_end_unconfirmed_move, draft.server.uuid))
            ):
                handover.run(call, upload, ending, may_fail=True)
            newer, attach = manifest if wanted.is_newer else None, {key: held[key] for key in wanted.attach}
            call.services.database.write(partial(server_draft.store, call, draft, newer, attach))
            handover.recover(call, draft, upload.guest_source(manifest), upload)
    finally:
        upload.discard()
    return draft.warnings if draft else ()


def _draft(call: Call, wanted: _Wanted, server: Server | None, manifest: archive.Manifest) -> Draft:
    if manifest.is_volume or (server and server.flavor.volume_backed != (manifest.file("root") is None)):
        raise Invalid(f"The archive does not hold the root disk of server {wanted.server}. Nothing was restored.")
    boot = manifest.boot_volume and archive.volume_id_of(manifest.boot_volume)
    if server is not None:
        has_system = boot is None or boot in wanted.volumes or wanted.is_newer
        return server_draft.of_record(call, server, manifest, is_newer=wanted.is_newer, has_system=has_system)
    if boot is not None and boot not in wanted.attach:
        raise Invalid(f"Server {wanted.server} boots from volume {boot}, which it does not get. Nothing was restored.")
    assert wanted.owner is not None
    return server_draft.of_archive(call, str(wanted.server), manifest, *wanted.owner)


def _volume_draft(
    call: Call, wanted: _Wanted, key: str, member: archive.Member, manifest: archive.Manifest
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
        agents = services.computes(conn)
        usable = {host for host, agent in agents.items() if not agent.forced_down}
        with_new_folder = usable & {host for host, each in volume_space.special_folders(conn).items() if each.problem}
    homeless = [each for each in drafted.values() if each.host not in usable]
    spec = server_draft.released(call, draft) if draft else None
    host = spec.force_host if spec else None
    if host is None and (owner := spec or next(iter(homeless), None)):
        if spec and usable and all(agents[each].disabled for each in usable):
            raise Conflict(
                "Every remaining host is disabled. Enable one, and repeat the restore: openstack compute service set"
                f" --enable {min(usable)} nova-compute"
            )
        try:
            preferred = scheduled_hosts(call, spec) if spec else []
            host = choose_host(call, preferred, sum(each.size_gb for each in homeless), owner.project_id)
        except Conflict:  # a new machine can store no volume until the first has been restored there
            if (host := min(with_new_folder, default=None)) is None:
                raise
        if host not in usable:
            raise Conflict(f"The only host, {host}, is forced down. Bring it up, or add a host.")
    placed = {key: replace(each, host=host) if each in homeless else each for key, each in drafted.items()}
    targets = guest_targets(manifest, draft.spec.flavor, str(host)) if draft else {}
    for key, member in files.items():
        targets[member.name] = volume_target(member, str(placed[key].host), key, placed[key].size_gb)
    if (upload := HostUpload(call, targets)).is_supported():
        return upload, placed
    images = {each.name: temporary_image(call, each) for each in manifest.files if each.name in targets}
    return ImageUpload(call, images), placed


def _require_missing(call: Call, wanted: _Wanted) -> Server | None:
    """Raise unless all these lack their files, and the server's other volumes have theirs. Return the server's record."""
    server_id, server = wanted.server, None
    keys = {*wanted.volumes, *filter(None, [server_id])}
    with call.services.database.read() as conn:
        with suppress(ServerNotFound):
            server = servers.get(conn, server_id, deleted_too=True) if server_id else None
        attached = [*(str(each.volume_id) for each in server.local_volumes)] if server else []
        found = {
            key: volume for key in (*wanted.volumes, *wanted.attach, *attached) if (volume := volumes.peek(conn, key))
        }
        unknown = keys - found.keys() - {server.uuid if server and not server.deleted else None}
        for key in sorted(unknown):
            was_deleted = backups.find(conn, key) is not None or (key == server_id and server is not None)
            if was_deleted or wanted.owner is None:
                raise ServerNotFound(server=key) if key == server_id else NotFound(noun="Volume", key=key)
    survey = missing_data.survey(call, [server] if server else [], list(found.values()))
    for host, reason in survey.unknown_hosts.items():
        raise Conflict(f"Host {host} could not be asked what it holds. {reason}.")
    intact = {key for key in keys - unknown if not survey.lacks_data(key)}
    if server and wanted.is_newer and server.host is None and server.flavor.volume_backed:  # it has no disk of its own
        intact.discard(server.uuid)
    if intact:
        raise Conflict(f"{min(intact)} has its data, which a restore never replaces. Restore it as a new one.")
    if lacking := {key for key in found.keys() - keys if survey.states[key] is DataState.MISSING}:
        raise Conflict(
            f"Its volume {min(lacking)} has no data. Restore that first, or detach it with `openstack server remove"
            f" volume {server_id} {min(lacking)}`."
        )
    with call.services.database.read() as conn:
        for disk in lost_disks.listing(conn):
            if (server_id and disk.server == server_id) or disk.id in wanted.volumes:
                raise Conflict(
                    f"Host {disk.host} has its disk {disk.id}, which may be newer than the backup. Run `jetbridge"
                    " adopt`, or discard that disk with `jetbridge disks`."
                )
    return server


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
        with hosts.admitting(conn, host if growth_gb else None, growth_gb):
            volumes.save(conn, volume)
    elif (agent := services.computes(conn).get(str(volume.host))) and not agent.forced_down:
        raise Conflict(f"{volume} was lost with host {volume.host}, which is back. Repeat the restore.")
    else:
        with hosts.admitting(conn, host, volume.size_gb):
            volumes.save(conn, replace(volume, host=host, folder_id=None))
        block_devices.record_host(conn, volume.id, host)
    return workflows.begin_on_host(conn, call.context, volume.id, "volume-create", host, source)


def _end_unconfirmed_move(uuid: str, conn: Connection) -> Operation | None:
    """A confirmation needs the new disk, and a revert the old one. An old disk that still exists is kept."""
    if (server := servers.get(conn, uuid)).vm_state is not VmState.RESIZED or server.task_state is not None:
        return None
    (move,) = (each for each in operations.unfinished(conn, instance_uuid=uuid) if each.state == "waiting")
    return restores.cancel(conn, server, move)
