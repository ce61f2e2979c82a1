"""The guest's disks, CD-ROM drives and their controllers."""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import replace
from string import ascii_lowercase

from jetbridge.extra_specs.buses import cd_bus
from jetbridge.extra_specs.settings import GuestSettings
from jetbridge.extra_specs.table import DISK_LIMITS
from jetbridge.virt.guest.cds import ALIAS as CD_ALIAS
from jetbridge.virt.guest.cds import NO_DRIVES, GuestCds, cd_drive
from jetbridge.virt.guest.spec import Controller, Disk, DiskLimits
from jetbridge.virt.guest.volumes import VIRTIO_SCSI, GuestVolume, data_disk, volume_disk
from jetbridge.virt.storage import GuestFiles as GuestFiles
from jetbridge.virt.storage import HostPath

_PREFIXES = {"virtio": "vd", "ide": "hd"}
_IDE_DRIVES = 4


def disks(
    files: GuestFiles,
    settings: GuestSettings,
    arch: str,
    volumes: Sequence[GuestVolume] = (),
    cds: GuestCds = NO_DRIVES,
) -> tuple[Disk, ...]:
    """Return the drives in Nova's order: root, ephemeral, swap, then CD-ROMs. Volumes that do not boot come last."""
    drives: list[Disk] = []

    def next_target(bus: str) -> str:
        prefix = _PREFIXES.get(bus, "sd")
        index = sum(drive.target.startswith(prefix) for drive in drives)
        if bus == "ide" and index == _IDE_DRIVES:
            raise settings.refusal("hw_disk_bus", f"IDE holds only {_IDE_DRIVES} drives. Set hw_cdrom_bus=sata")
        return prefix + ascii_lowercase[index]

    bus = settings.text("hw_disk_bus", "virtio")
    numbers = {name: settings.number(f"quota:disk_{name}") for name in DISK_LIMITS}
    limits = DiskLimits(**numbers) if any(numbers.values()) else None
    drives += [volume_disk(each, next_target(bus), bus) for each in volumes if each.slot is None]
    for path, kind in (
        (files.root_disk, files.root_format),
        (files.ephemeral_disk, "qcow2"),
        (files.swap_disk, "qcow2"),
    ):
        if path is not None:
            target = next_target(bus)
            drives.append(Disk(format=kind, discard="unmap", path=str(path), target=target, bus=bus, limits=limits))

    has_root = files.root_disk is not None or any(each.slot is None for each in volumes)
    bootable = drives[:1] if has_root else []

    def in_order(bus: str, path: HostPath | None) -> Disk:
        return Disk(device="cdrom", path=str(path) if path else None, target=next_target(bus), bus=bus, read_only=True)

    if cds.installer or (files.iso and not cds.paths):
        first = in_order(cd_bus(settings, arch, installer=True), cds.paths[0] if cds.paths else files.iso)
        drives.append(replace(first, alias=f"{CD_ALIAS}0") if cds.paths else first)
        bootable.append(drives[-1])
    if files.config_drive is not None:
        drives.append(in_order(cd_bus(settings, arch), files.config_drive))
    for number, path in enumerate(cds.paths):
        if number or not cds.installer:
            bus = cd_bus(settings, arch, installer=cds.installer)
            drives.append(cd_drive(number, path, bus, [each.target for each in drives]))
    drives += [data_disk(each, _volume_controller(settings)) for each in volumes if each.slot is not None]
    # An installer boots until it has put a system on the root disk.
    order = {drive.target: number for number, drive in enumerate(bootable, 1) if bootable[-1].device == "cdrom"}
    return tuple(replace(drive, boot_order=order.get(drive.target)) for drive in drives)


def disk_controllers(drives: tuple[Disk, ...], settings: GuestSettings) -> tuple[Controller, ...]:
    if settings.text("hw_scsi_model") or any(drive.bus == "scsi" for drive in drives):
        first = Controller("scsi", 0, settings.text("hw_scsi_model", VIRTIO_SCSI))
        needs_second = any(drive.bus == "scsi" and drive.address and drive.address.controller for drive in drives)
        return (first, Controller("scsi", 1, VIRTIO_SCSI)) if needs_second else (first,)
    return ()


def _volume_controller(settings: GuestSettings) -> int:
    """Return the index of the volumes' virtio-scsi controller. The other models have too few targets."""
    return 0 if settings.text("hw_scsi_model", VIRTIO_SCSI) == VIRTIO_SCSI else 1
