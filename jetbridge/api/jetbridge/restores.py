"""/jetbridge/v1/restores: gives servers and volumes whose files are gone the data of an archive.

They keep their records, and so their IDs, ports, addresses and security groups. A volume is created again from its
upload. A server takes its disks by the workflow ``recovery``. Neither replaces a file that exists.
"""

from __future__ import annotations

from collections.abc import Iterable, Mapping, Sequence
from dataclasses import dataclass, field, replace
from functools import partial
from typing import Annotated, Any

from fastapi import APIRouter, Query, Request

from jetbridge import archive, limits
from jetbridge.api.agents import SOURCE
from jetbridge.api.call import Call, ComputeCall
from jetbridge.api.compute.server_workflows import next_spec
from jetbridge.api.fields import Uuid
from jetbridge.api.jetbridge.access import PREFIX
from jetbridge.api.jetbridge.host_upload import HostUpload, choose_host, guest_targets, volume_target
from jetbridge.api.jetbridge.uploaded_disks import ImageUpload, Upload, in_thread, temporary_image
from jetbridge.api.policy import needs
from jetbridge.db import (
    backups,
    block_devices,
    lost_disks,
    mobility,
    operations,
    request_specs,
    servers,
    services,
    shelved_firmware,
    volumes,
)
from jetbridge.db.clock import utcnow
from jetbridge.db.connection import Connection
from jetbridge.db.server_filter import ServerFilter
from jetbridge.errors import Conflict, Invalid, JetbridgeError, NotFound
from jetbridge.image.snapshots import Snapshots
from jetbridge.model.backup import Kind, has_data, has_local_disks
from jetbridge.model.firmware import recorded, with_firmware, with_property
from jetbridge.model.footprint import reduced
from jetbridge.model.image import ImageStatus
from jetbridge.model.local_volume import LocalVolume
from jetbridge.model.operation import UNFINISHED, Operation
from jetbridge.model.request_spec import RequestSpec
from jetbridge.model.server import Footprint, Server, VmState
from jetbridge.model.volume import VolumeStatus
from jetbridge.steps import admission, gate, restores, workflows
from jetbridge.volume import hosts

router = APIRouter(prefix=f"{PREFIX}/restores", dependencies=[needs("jetbridge:backups:restore")])


@dataclass
class _Missing:
    """The servers and volumes without their files. ``unknown`` has the reason for each host that could not be asked."""

    servers: dict[str, Server] = field(default_factory=dict)
    volumes: dict[str, LocalVolume] = field(default_factory=dict)
    unknown: dict[str, str] = field(default_factory=dict)


@router.get("")
def index(call: ComputeCall) -> Any:
    """List the images, servers and volumes whose data is ``missing``."""
    with call.services.database.read() as conn:
        all_servers, all_volumes = servers.find(conn, ServerFilter()), volumes.all_without_metadata(conn)
    missing = _find_missing(call, all_servers, all_volumes)
    attached_to = {str(device.volume_id): each.uuid for each in all_servers for device in each.attached_volumes}
    stored = () if call.services.glance else call.services.images.list()
    images = [each for each in stored if each.status is ImageStatus.ACTIVE and _lacks_file(call, each.id)]
    return {
        "missing": [
            *({"id": each.id, "kind": "image", "name": each.name} for each in images),
            *({"id": key, "kind": Kind.SERVER, "name": each.display_name} for key, each in missing.servers.items()),
            *(
                {"id": key, "kind": Kind.VOLUME, "name": each.name, "server_id": attached_to.get(key)}
                for key, each in missing.volumes.items()
            ),
        ],
        "unknown_hosts": missing.unknown,
        "known": [*(each.uuid for each in all_servers), *(each.id for each in all_volumes)],
    }


@router.post("", status_code=204)
async def create(
    request: Request,
    call: ComputeCall,
    server: Uuid | None = None,
    volume: Annotated[list[Uuid], Query(max_length=limits.EXPORT_FILES.maximum)] = [],  # noqa: B006
) -> None:
    """Restore the server and the volumes from the archive in the body. Respond when that has ended."""
    await in_thread(call, request, partial(_restore, call, server, volume))


def _find_missing(call: Call, wanted: Sequence[Server], wanted_volumes: Sequence[LocalVolume]) -> _Missing:
    """Ask the hosts. Everything on a host that is forced down or removed counts as lost."""
    with call.services.database.read() as conn:
        agents, now = services.computes(conn), utcnow()
        failed = {each.id for each in wanted_volumes if _has_failed_on_new_host(conn, each)}
    wanted, missing = [each for each in wanted if has_local_disks(each)], _Missing()
    wanted_volumes = [each for each in wanted_volumes if has_data(each) or each.id in failed]
    lost = failed | {each.uuid for each in wanted if each.host is None and _lacks_shelved_disk(call, each)}
    held: dict[str, set[str]] = {}
    for key, host in (*((each.uuid, each.host) for each in wanted), *((each.id, each.host) for each in wanted_volumes)):
        if host is not None:
            held.setdefault(host, set()).add(key)
    for host, keys in sorted(held.items()):
        if host not in agents or agents[host].forced_down:
            lost |= keys
        elif not agents[host].is_alive(now, call.services.settings.service_down_time):
            missing.unknown[host] = "It is down"
        else:
            try:
                bus = call.services.bus
                reply = bus.call(call.context, "compute", "find_missing_data", {}, source=SOURCE, server=host)
                lost |= keys & {*reply["servers"], *reply["volumes"]}
            except JetbridgeError as error:
                missing.unknown[host] = error.message.rstrip(".")
    missing.servers = {each.uuid: each for each in wanted if each.uuid in lost}
    missing.volumes = {each.id: each for each in wanted_volumes if each.id in lost}
    return missing


def _has_failed_on_new_host(conn: Connection, volume: LocalVolume) -> bool:
    """Return whether a volume that once had data has neither a file nor a folder, because its restore failed."""
    if volume.status != VolumeStatus.ERROR or volume.folder_id is not None:
        return False
    record = backups.find(conn, volume.id)
    return record is not None and record.saved_at is not None


def _lacks_shelved_disk(call: Call, server: Server) -> bool:
    return not server.flavor.volume_backed and (server.shelved_image is None or _lacks_file(call, server.shelved_image))


def _lacks_file(call: Call, image_id: str) -> bool:
    return not Snapshots(call.services.settings, call.services.images).has_data(call.context, image_id)


def _restore(call: Call, server_id: str | None, volume_ids: Sequence[str], body: Iterable[bytes]) -> None:
    reader = archive.Reader(body)
    manifest, server = reader.manifest, _require_missing(call, server_id, volume_ids)
    files = {key: each for each in manifest.files if (key := archive.volume_id_of(each)) and key in volume_ids}
    if absent := set(volume_ids) - files.keys():
        raise Invalid(f"The archive does not hold volume {min(absent)}. Nothing was restored.")
    if server and (manifest.is_volume or server.flavor.volume_backed != (manifest.file("root") is None)):
        raise Invalid(f"The archive does not hold the root disk of server {server.uuid}. Nothing was restored.")
    upload, volume_hosts = _plan_upload(call, manifest, server, files)
    boot = manifest.boot_volume
    try:
        upload.receive(reader)
        for key, member in files.items():
            system = manifest if member is boot else None
            begin = partial(_begin_volume, call, key, volume_hosts[key], upload.source_of(member), system)
            operation = gate.write(call.services.database, call.services.bus, call.context, "volume-create", begin)
            _run(call, upload, operation)
        if server is not None:
            system = manifest if boot in (None, *files.values()) else None
            _restore_server(call, server.uuid, upload.guest_source(manifest), upload, system)
    finally:
        upload.discard()


def _plan_upload(
    call: Call, manifest: archive.Manifest, server: Server | None, files: Mapping[str, archive.Member]
) -> tuple[Upload, dict[str, str]]:
    """Return the upload, and the host of each volume in ``files``. Everything of a lost host goes to one other host."""
    with call.services.database.read() as conn:
        found = {key: volume for key in files if (volume := volumes.peek(conn, key))}
        usable = {host for host, agent in services.computes(conn).items() if not agent.forced_down}
    if deleted := files.keys() - found.keys():
        raise NotFound(noun="Volume", key=min(deleted))
    homeless = [each for each in found.values() if each.host not in usable]
    spec = _recovery_spec(call, server) if server else None
    host = spec.force_host if spec else None
    if host is None and (owner := server or next(iter(homeless), None)):
        host = choose_host(call, spec, sum(each.size_gb for each in homeless), owner.project_id)
        if host not in usable:
            raise Conflict(f"The only host, {host}, is forced down. Bring it up, or add a host.")
    volume_hosts = {key: str(host if each in homeless else each.host) for key, each in found.items()}
    targets = guest_targets(manifest, server.flavor, str(host)) if server else {}
    for key, member in files.items():
        targets[member.name] = volume_target(member, volume_hosts[key], key, found[key].size_gb)
    if (upload := HostUpload(call, targets)).is_supported():
        return upload, volume_hosts
    images = {each.name: temporary_image(call, each) for each in manifest.files if each.name in targets}
    return ImageUpload(call, images), volume_hosts


def _require_missing(call: Call, server_id: str | None, volume_ids: Sequence[str]) -> Server | None:
    """Raise unless all these lack their files, and the server's other volumes have theirs. Return the server."""
    with call.services.database.read() as conn:
        server = servers.get(conn, server_id) if server_id else None
        attached = [str(each.volume_id) for each in server.local_volumes] if server else []
        found = {key: volume for key in (*volume_ids, *attached) if (volume := volumes.peek(conn, key))}
    if unknown := set(volume_ids) - found.keys():
        raise NotFound(noun="Volume", key=min(unknown))
    missing = _find_missing(call, [server] if server else [], list(found.values()))
    for host, reason in missing.unknown.items():
        raise Conflict(f"Host {host} could not be asked what it holds. {reason}.")
    if intact := {*volume_ids, *filter(None, [server_id])} - {*missing.servers, *missing.volumes}:
        raise Conflict(f"{min(intact)} has its data, which a restore never replaces. Restore it as a new one.")
    if lacking := missing.volumes.keys() - set(volume_ids):
        raise Conflict(
            f"Its volume {min(lacking)} has no data. Restore that first, or detach it with `openstack server remove"
            f" volume {server_id} {min(lacking)}`."
        )
    with call.services.database.read() as conn:
        for disk in lost_disks.listing(conn):
            if (server_id and disk.server == server_id) or disk.id in volume_ids:
                raise Conflict(
                    f"Host {disk.host} has its disk {disk.id}, which may be newer than the backup. Run `jetbridge"
                    " adopt`, or discard that disk with `jetbridge disks`."
                )
    return server


def _begin_volume(
    call: Call, volume_id: str, host: str, source: Mapping[str, Any], system: archive.Manifest | None, conn: Connection
) -> Operation:
    """Queue the creation of a volume's file on ``host``. ``system`` describes a boot volume."""
    if (volume := volumes.find(conn, volume_id)) is None:
        raise NotFound(noun="Volume", key=volume_id)
    if operations.unfinished(conn, instance_uuid=volume_id):
        raise Conflict(f"{volume} has an unfinished operation. Retry when it has ended.")
    if system is not None:
        volume = replace(volume, image_metadata=with_property(volume.image_metadata, recorded(system.properties)))
    volume = replace(volume, status=VolumeStatus.CREATING, fault=None)
    if host == volume.host:
        volumes.save(conn, volume)
    elif (agent := services.computes(conn).get(str(volume.host))) and not agent.forced_down:
        raise Conflict(f"{volume} was lost with host {volume.host}, which is back. Repeat the restore.")
    else:
        with hosts.admitting(conn, host, volume.size_gb):
            volumes.save(conn, replace(volume, host=host, folder_id=None))
        block_devices.record_host(conn, volume_id, host)
    return workflows.begin_on_host(conn, call.context, volume_id, "volume-create", host, **source)


def _recovery_spec(call: Call, server: Server, system: archive.Manifest | None = None) -> RequestSpec:
    """A server stays on its host if that is usable. It comes back released, unless that would cost it a passed drive."""
    with call.services.database.read() as conn:
        stored, agent = request_specs.get(conn, server.uuid), services.computes(conn).get(server.host or "")
        down_time = call.services.settings.service_down_time
        stays = agent is not None and agent.is_alive(utcnow(), down_time) and not agent.disabled
        keeps_drive = stays and mobility.has_drive(conn, server)
    spec = next_spec(call, server, stored, host=server.host if stays else None)
    if system is not None:
        spec = with_firmware(spec, recorded(system.properties))
    return spec if keeps_drive else reduced(spec, Footprint.DISKS_ONLY, ())


def _restore_server(
    call: Call, uuid: str, source: Mapping[str, Any], upload: Upload, system: archive.Manifest | None
) -> None:
    """Recover a server from the disks that ``source`` names.

    ``system`` describes its boot disk, if that is restored. The server gets the firmware that this disk ran with.
    """
    database, down_time = call.services.database, call.services.settings.service_down_time
    if ending := database.write(partial(_end_unconfirmed_move, uuid)):
        _run(call, upload, ending, may_fail=True)
    with database.read() as conn:
        server = servers.get(conn, uuid)
    spec, firmware_key = _recovery_spec(call, server, system), source.get("image_id") or uuid

    def write(conn: Connection) -> Operation:
        admission.require(conn, admission.delegate_of(call.context), servers.get(conn, uuid), "recovery", down_time)
        shelved_firmware.save(conn, firmware_key, uuid, upload.firmware)
        upload.hand_over(conn)
        return workflows.begin(
            conn,
            call.context,
            servers.get(conn, uuid),
            "recovery",
            spec=request_specs.to_json(spec),
            start_guest=False,
            disk_left_behind=server.host is not None,  # until its host reports that there is no such disk
            **source,
        )

    try:
        _run(call, upload, database.write(write))
    finally:
        if not server.flavor.volume_backed:
            database.write(partial(shelved_firmware.delete, image_id=firmware_key))


def _end_unconfirmed_move(uuid: str, conn: Connection) -> Operation | None:
    """A confirmation needs the new disk, and a revert the old one. An old disk that still exists is kept."""
    if (server := servers.get(conn, uuid)).vm_state is not VmState.RESIZED or server.task_state is not None:
        return None
    (move,) = (each for each in operations.unfinished(conn, instance_uuid=uuid) if each.state == "waiting")
    return restores.cancel(conn, server, move)


def _run(call: Call, upload: Upload, operation: Operation, *, may_fail: bool = False) -> None:
    """Send a queued operation, and wait for its end. Raises ``Conflict`` with its error."""

    def stored() -> Operation:
        with call.services.database.read() as conn:
            return operations.get(conn, operation.id)

    workflows.announce(call.services.bus, call.context, operation, SOURCE)
    upload.wait(lambda: stored().state not in UNFINISHED)
    if (reason := stored().reason) and not may_fail:
        raise Conflict(reason)
