"""Recovers lost volumes, and gives a recovered server the volumes that its guest has."""

from __future__ import annotations

from collections.abc import Mapping
from dataclasses import dataclass, field, replace

from jetbridge.api.call import Call
from jetbridge.api.compute.block_devices import boot_device, node_of
from jetbridge.api.jetbridge.recovery.from_disk.other_copies import is_other_copy
from jetbridge.db import block_devices
from jetbridge.db.connection import Connection
from jetbridge.errors import Conflict, NotFound
from jetbridge.extra_specs.resolve import stored_settings
from jetbridge.model.disk import UnusedDisk
from jetbridge.model.request_spec import RequestSpec
from jetbridge.model.server import Server
from jetbridge.model.volume import VolumeStatus
from jetbridge.rpc import payloads
from jetbridge.volume.slots import data_device


@dataclass
class VolumePlan:
    """What becomes of a guest's volumes that the database does not attach to its server.

    ``hosts`` has the host of each volume to attach, or None for Cinder. ``lost`` must be recovered first.
    """

    hosts: dict[str, str | None] = field(default_factory=dict)
    lost: list[UnusedDisk] = field(default_factory=list)
    warnings: list[str] = field(default_factory=list)


def recover(call: Call, disk: UnusedDisk) -> None:
    assert disk.volume is not None
    payload = payloads.RecoverVolume(volume_id=disk.id, project_id=disk.volume.project_id, size_gb=disk.volume.size_gb)
    call.services.bus.call(call.context, "compute", "recover_volume", payload, source="api", server=disk.host)


def require_none_moved(disk: UnusedDisk, unused: list[UnusedDisk]) -> None:
    """Raise ``Conflict`` if the database has one of the guest's volumes on the host that it has left."""
    for each in unused:
        if is_other_copy(each) and each.host == disk.host and each.id in disk.volumes:
            raise Conflict(
                f"Volume {each.id} has moved with disk {disk.id}. Recover it first, or run `jetbridge adopt`."
            )


def plan(call: Call, disk: UnusedDisk, server: Server, spec: RequestSpec, unused: list[UnusedDisk]) -> VolumePlan:
    """Raises ``Conflict`` if the server cannot get its boot volume."""
    lost = {each.id: each for each in unused if each.volume and not is_other_copy(each) and each.host == disk.host}
    found, recorded = VolumePlan(), {each.volume_id for each in server.volumes}
    boots = any(each.boots for each in server.attached_volumes)
    for volume_id, slot in disk.volumes.items():
        if volume_id in recorded:
            continue
        try:
            found.hosts[volume_id] = _host_of(call, disk, server, volume_id, lost)
        except (Conflict, NotFound) as error:
            found.warnings.append(f"{error.message} The server does not get it.")
            continue
        boots |= slot is None
        found.lost += [lost[volume_id]] if volume_id in lost else []
    if spec.flavor.volume_backed and not boots:
        reason = " ".join(found.warnings) or "Its guest names none. Boot a new server from that volume."
        raise Conflict(f"Disk {disk.id} is of a server that boots from a volume. {reason}")
    return found


def _host_of(
    call: Call, disk: UnusedDisk, server: Server, volume_id: str, lost: Mapping[str, UnusedDisk]
) -> str | None:
    """Return the host of a volume that the server may have. A guest's definition cannot claim any other."""
    if volume_id in lost and (note := lost[volume_id].volume) is not None:
        project, host, holders, available = note.project_id, disk.host, set[str](), note.snapshot_of is None
    else:
        volume = call.services.volumes.get(call.context, volume_id)
        holders = {each.server_uuid for each in volume.attachments}
        project, host, available = volume.project_id, volume.host, volume.status == VolumeStatus.AVAILABLE
    if holders == {server.uuid}:  # Cinder has outlived the database
        return host
    if project != server.project_id or host != disk.host:
        raise Conflict(f"Volume {volume_id} belongs to another project, or is not stored on host {disk.host}.")
    if not available:
        raise Conflict(f"Volume {volume_id} is {f'attached to server {min(holders)}' if holders else 'not available'}.")
    return host


def attach(
    call: Call, conn: Connection, disk: UnusedDisk, server: Server, spec: RequestSpec, hosts: Mapping[str, str | None]
) -> None:
    """Store the planned volumes. Each keeps its place in the guest if that is free, and outlives the server."""
    settings, devices = stored_settings(spec.full_flavor, spec.image_properties), list(server.volumes)
    for volume_id, host in hosts.items():
        uuid, slot = call.services.new_id(), disk.volumes[volume_id]
        is_free = slot not in {each.slot for each in devices}
        if slot is None and is_free and spec.flavor.volume_backed:
            device = boot_device(uuid, settings)
        else:
            device = data_device(uuid, spec.flavor, settings, devices, slot if is_free else None)
        devices.append(replace(device, volume_id=volume_id, compute_node_id=node_of(conn, host)))
    block_devices.add(conn, server.uuid, devices[len(server.volumes) :])
