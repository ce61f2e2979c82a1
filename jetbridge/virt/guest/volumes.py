"""The disks of attached volumes, in a new definition and in an existing domain.

Volumes share one virtio-scsi controller, so any number of them takes at most one PCI port beside the assigned devices.
Those on SATA have controllers of their own, because the local disks and the CD drives can fill the first.
"""

from __future__ import annotations

from copy import deepcopy
from dataclasses import dataclass
from itertools import count

from jetbridge.errors import NotSupported
from jetbridge.model.block_device import SLOTS, drive_letters
from jetbridge.model.volume import LOCAL, RBD, VolumeConnection
from jetbridge.virt.guest import mapping
from jetbridge.virt.guest.spec import CephAuth, Controller, Disk, DiskLimits, DriveAddress, NetworkHost
from jetbridge.virt.storage import HostPath
from jetbridge.virt.xml import Element

VIRTIO_SCSI = "virtio-scsi"
_ALIAS = "ua-volume-"  # libvirt keeps aliases that start with ua- in the definition
_SATA_PORTS = 6
_FIRST_TARGET = 26  # sdaa, after the names of all other drives


@dataclass(frozen=True)
class GuestVolume:
    """``slot`` is None for the boot volume. ``path`` is a local volume's file."""

    connection: VolumeConnection
    slot: int | None
    path: HostPath | None = None


def volume_disk(volume: GuestVolume, target: str, bus: str, address: DriveAddress | None = None) -> Disk:
    """Build a volume's disk.

    Its format is always raw: with probing, a guest could write a header that names a host file.
    """
    connection = volume.connection
    if connection.kind not in (LOCAL, RBD):
        raise NotSupported(f"Volume {connection.volume_id} has the connection type {connection.kind}. Use RBD.")
    rbd = connection.kind == RBD
    return Disk(
        kind="network" if rbd else "file",
        discard="unmap" if connection.discard else None,
        path=None if rbd else str(volume.path),
        target=target,
        bus=bus,
        read_only=connection.read_only,
        protocol="rbd" if rbd else None,
        name=connection.name if rbd else None,
        hosts=tuple(NetworkHost(name, port or None) for name, port in connection.monitors),
        auth=CephAuth(connection.auth_username, connection.secret_uuid) if connection.auth_username else None,
        serial=connection.volume_id,
        alias=_ALIAS + connection.volume_id,
        address=address,
        limits=DiskLimits(**dict(connection.limits)) if connection.limits else None,
        logical_block_size=connection.logical_block_size,
        physical_block_size=connection.physical_block_size,
    )


def data_disk(volume: GuestVolume, scsi_controller: int) -> Disk:
    """Build a disk with a fixed address. Otherwise libvirt would add a controller for every few disks."""
    assert volume.slot is not None
    if volume.slot in SLOTS["sata"]:
        controller, port = divmod(SLOTS["sata"].index(volume.slot), _SATA_PORTS)
        return volume_disk(volume, _target(volume.slot), "sata", DriveAddress(1 + controller, unit=port))
    return volume_disk(volume, _target(volume.slot), "scsi", DriveAddress(scsi_controller, target=volume.slot + 1))


def _target(slot: int) -> str:
    return f"sd{drive_letters(_FIRST_TARGET + slot)}"


def hot_plug_xml(domain_xml: str, volume: GuestVolume) -> list[str]:
    """Return the devices that add the volume to a domain: the controller, if the domain lacks it, and the disk."""
    controllers = mapping.read(domain_xml).findall("devices/controller[@type='scsi']")
    models = {int(each.get("index", "0")): each.get("model") for each in controllers}
    index = next(number for number in count() if models.get(number, VIRTIO_SCSI) == VIRTIO_SCSI)
    return with_controller(domain_xml, data_disk(volume, index), index)


def with_controller(domain_xml: str, disk: Disk, index: int = 0) -> list[str]:
    """Return the XML of a new disk, after that of its SCSI controller if the domain lacks it."""
    present = mapping.read(domain_xml).findall("devices/controller[@type='scsi']")
    is_missing = disk.bus == "scsi" and index not in (int(each.get("index", "0")) for each in present)
    added = [mapping.build("controller", Controller("scsi", index, VIRTIO_SCSI))] if is_missing else []
    return [mapping.to_text(each) for each in (*added, mapping.build("disk", disk))]


def volume_of(disk: Element) -> str | None:
    """Return the ID of the volume that a ``<disk>`` is, or None for any other disk."""
    names = (alias.get("name", "") for alias in disk.findall("alias"))
    return next((name.removeprefix(_ALIAS) for name in names if name.startswith(_ALIAS)), None)


def volumes_of(domain_xml: str) -> dict[str, str]:
    """Return the ``<disk>`` of each volume in any domain's XML, by volume ID."""
    disks = mapping.read(domain_xml).findall("devices/disk")
    return {volume: mapping.to_text(deepcopy(disk)) for disk in disks if (volume := volume_of(disk))}


def slots_of(domain_xml: str) -> dict[str, int | None]:
    """Return the slot of each volume in a domain, by volume ID. The boot volume has None."""
    slots = {_target(slot): slot for on_bus in SLOTS.values() for slot in on_bus}
    return {
        volume: slots.get(target.get("dev", ""))
        for disk in mapping.read(domain_xml).findall("devices/disk")
        if (volume := volume_of(disk))
        for target in disk.findall("target")
    }


def target_of(domain_xml: str, volume_id: str) -> str | None:
    """Return libvirt's name for the volume's disk, or None if the domain does not have it."""
    disks = (disk for disk in mapping.read(domain_xml).findall("devices/disk") if volume_of(disk) == volume_id)
    return next((target.get("dev") for disk in disks for target in disk.findall("target")), None)
