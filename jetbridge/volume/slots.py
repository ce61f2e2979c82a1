"""Gives a data volume its place in a guest, and records a local volume that a guest already has."""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import replace
from itertools import count
from uuid import uuid4

from jetbridge.db import block_devices, request_specs, servers, volume_copies, volumes
from jetbridge.db.clock import utcnow
from jetbridge.db.connection import Connection
from jetbridge.errors import Invalid
from jetbridge.extra_specs.buses import volume_bus
from jetbridge.extra_specs.resolve import stored_settings
from jetbridge.extra_specs.settings import GuestSettings
from jetbridge.model.block_device import SLOTS, BlockDevice, HostAttachment, drive_letters
from jetbridge.model.flavor import Flavor
from jetbridge.model.volume import LOCAL, Attachment, AttachmentStatus, VolumeConnection, VolumeStatus


def data_device(
    uuid: str,
    flavor: Flavor,
    settings: GuestSettings,
    others: Sequence[BlockDevice],
    slot: int | None = None,
    bus: str | None = None,
) -> BlockDevice:
    """Return a row in ``slot`` or the bus's first free one, with the name that Linux is likely to give the disk.

    Raises ``Invalid`` if the bus is full.
    """
    bus, taken = bus or volume_bus(settings), {each.slot for each in others}
    if slot is None:
        slot = next((number for number in SLOTS[bus] if number not in taken), None)
    if slot is None:
        raise Invalid(f"A server can have at most {len(SLOTS[bus])} data volumes on {bus}. Detach one first.")
    flavor_disks = 1 + bool(flavor.ephemeral_gb) + bool(flavor.swap_mb)
    earlier_sd_disks = 0 if settings.text("hw_disk_bus", "virtio") == "virtio" else flavor_disks
    first = earlier_sd_disks + (slot - SLOTS["sata"].start if slot in SLOTS["sata"] else slot)
    names = (f"/dev/sd{drive_letters(number)}" for number in count(first))
    used = {each.device for each in others if each.slot != slot}  # the other bus counts from the same letter
    return BlockDevice(uuid, None, next(name for name in names if name not in used), slot)


def record_attached(conn: Connection, server_uuid: str, volume_id: str, slot: int) -> bool:
    """Record an attach that a restored database has missed. Return False unless the volume is free, and the server's to have.

    The volume must be on the server's host and in its project, so a joined host gains nothing by a false report.
    """
    server, volume = servers.get(conn, server_uuid), volumes.find(conn, volume_id)
    if (
        volume is None
        or (volume.host, volume.project_id, volume.snapshot_of) != (server.host, server.project_id, None)
        or volume.status != VolumeStatus.AVAILABLE
        or volumes.attachments(conn, volume_id=volume_id)
        or block_devices.server_of(conn, volume_id)
        or volume_copies.arriving(conn, volume_id)
    ):
        return False
    settings = stored_settings(server.flavor, request_specs.get(conn, server_uuid).image_properties)
    device = data_device(str(uuid4()), server.flavor, settings, server.volumes, slot)
    for displaced in (each for each in server.volumes if each.slot == slot):  # it has been detached since
        bus = "sata" if displaced.on_sata else "scsi"
        free = data_device(displaced.uuid, server.flavor, settings, server.volumes, bus=bus)
        block_devices.save(conn, free, "slot", "device")
    status, node = AttachmentStatus.ATTACHED, server.compute_node_id
    attachment = Attachment(str(uuid4()), volume_id, server_uuid, status, server.host, device.device, utcnow())
    volumes.save_attachment(conn, attachment)
    connected = {node: HostAttachment(attachment.id, VolumeConnection(LOCAL, volume_id))}
    device = replace(device, volume_id=volume_id, compute_node_id=node, attachments=connected, pending=False)
    block_devices.add(conn, server_uuid, [device])
    return True
