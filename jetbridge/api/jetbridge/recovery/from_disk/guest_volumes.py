"""Recovers lost volumes, and gives a recovered server the volumes that its guest has."""

from __future__ import annotations

from collections.abc import Mapping
from dataclasses import dataclass, field, replace

from jetbridge.api.call import Call
from jetbridge.api.compute.block_devices import boot_device, node_of
from jetbridge.api.jetbridge.recovery.rules.after_recovery import GuestVolume, require_attachable
from jetbridge.api.jetbridge.recovery.rules.disk_checks import is_other_copy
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


def plan(call: Call, disk: UnusedDisk, server: Server, spec: RequestSpec, unused: list[UnusedDisk]) -> VolumePlan:
    """Raises ``Conflict`` if the server cannot get its boot volume."""
    lost = {each.id: each for each in unused if each.volume and not is_other_copy(each) and each.host == disk.host}
    found, recorded = VolumePlan(), {each.volume_id for each in server.volumes}
    boots = any(each.boots for each in server.attached_volumes)
    for volume_id, slot in disk.volumes.items():
        if volume_id in recorded:
            continue
        try:
            volume = _read(call, volume_id, lost)
            require_attachable(volume, disk, server)
        except (Conflict, NotFound) as error:
            found.warnings.append(f"{error.message} The server does not get it.")
            continue
        found.hosts[volume_id] = volume.host
        boots |= slot is None
        found.lost += [lost[volume_id]] if volume_id in lost else []
    if spec.flavor.volume_backed and not boots:
        reason = " ".join(found.warnings) or "Its guest names none. Boot a new server from that volume."
        raise Conflict(f"Disk {disk.id} is of a server that boots from a volume. {reason}")
    return found


def _read(call: Call, volume_id: str, lost: Mapping[str, UnusedDisk]) -> GuestVolume:
    if (file := lost.get(volume_id)) and (note := file.volume):
        return GuestVolume(volume_id, note.project_id, file.host, is_available=note.snapshot_of is None)
    volume = call.services.volumes.get(call.context, volume_id)
    holders = frozenset(each.server_uuid for each in volume.attachments)
    return GuestVolume(volume_id, volume.project_id, volume.host, volume.status == VolumeStatus.AVAILABLE, holders)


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
