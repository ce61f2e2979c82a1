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
from jetbridge.virt.storage import GuestFiles, HostPath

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
    boot_volumes = [each for each in volumes if each.slot is None]
    data_volumes = [each for each in volumes if each.slot is not None]

    # A drive's name depends on the drives before it, so each step appends to this list.
    drives: list[Disk] = []
    _add_hard_disks(drives, files, boot_volumes, settings)
    has_root = files.root_disk is not None or bool(boot_volumes)
    root = drives[0] if has_root else None
    boot_cd = _add_boot_cd(drives, files, cds, settings, arch)
    if files.config_drive is not None:
        drives.append(_next_cd(drives, files.config_drive, cd_bus(settings, arch), settings))
    _add_other_cds(drives, cds, settings, arch)
    drives += [data_disk(each, _volume_controller(settings)) for each in data_volumes]
    return _with_boot_order(drives, root, boot_cd)


def _add_hard_disks(
    drives: list[Disk], files: GuestFiles, boot_volumes: Sequence[GuestVolume], settings: GuestSettings
) -> None:
    """Append the root disk, which is a volume or a file, and the ephemeral and swap disks."""
    bus = settings.text("hw_disk_bus", "virtio")
    numbers = {name: settings.number(f"quota:disk_{name}") for name in DISK_LIMITS}
    limits = DiskLimits(**numbers) if any(numbers.values()) else None
    drives += [volume_disk(each, _next_target(drives, bus, settings), bus) for each in boot_volumes]
    for path, kind in (
        (files.root_disk, files.root_format),
        (files.ephemeral_disk, "qcow2"),
        (files.swap_disk, "qcow2"),
    ):
        if path is not None:
            target = _next_target(drives, bus, settings)
            drives.append(Disk(format=kind, discard="unmap", path=str(path), target=target, bus=bus, limits=limits))


def _add_boot_cd(
    drives: list[Disk], files: GuestFiles, cds: GuestCds, settings: GuestSettings, arch: str
) -> Disk | None:
    """Append and return the drive of an installer or a live image, if the guest has one."""
    has_only_iso = files.iso and not cds.paths
    if not (cds.installer or has_only_iso):
        return None
    bus = cd_bus(settings, arch, installer=True)
    if cds.paths:  # the alias marks a drive whose CD the owner can change
        drive = replace(_next_cd(drives, cds.paths[0], bus, settings), alias=f"{CD_ALIAS}0")
    else:
        drive = _next_cd(drives, files.iso, bus, settings)
    drives.append(drive)
    return drive


def _add_other_cds(drives: list[Disk], cds: GuestCds, settings: GuestSettings, arch: str) -> None:
    """Append the owner's drives that do not boot."""
    for number, path in enumerate(cds.paths):
        is_boot_cd = cds.installer and number == 0
        if not is_boot_cd:
            bus = cd_bus(settings, arch, installer=cds.installer)
            drives.append(cd_drive(number, path, bus, [each.target for each in drives]))


def _with_boot_order(drives: Sequence[Disk], root: Disk | None, boot_cd: Disk | None) -> tuple[Disk, ...]:
    """The root disk comes before the CD, so an installer boots only until it has put a system on that disk."""
    if boot_cd is None:
        return tuple(drives)
    bootable = [boot_cd] if root is None else [root, boot_cd]
    order = {drive.target: number for number, drive in enumerate(bootable, 1)}
    return tuple(replace(drive, boot_order=order.get(drive.target)) for drive in drives)


def _next_cd(drives: Sequence[Disk], path: HostPath | None, bus: str, settings: GuestSettings) -> Disk:
    target = _next_target(drives, bus, settings)
    return Disk(device="cdrom", path=str(path) if path else None, target=target, bus=bus, read_only=True)


def _next_target(drives: Sequence[Disk], bus: str, settings: GuestSettings) -> str:
    """Return the name, such as ``vdb``, that follows those of ``drives`` on this bus."""
    prefix = _PREFIXES.get(bus, "sd")
    index = sum(drive.target.startswith(prefix) for drive in drives)
    if bus == "ide" and index == _IDE_DRIVES:
        raise settings.refusal("hw_disk_bus", f"IDE holds only {_IDE_DRIVES} drives. Set hw_cdrom_bus=sata")
    return prefix + ascii_lowercase[index]


def disk_controllers(drives: tuple[Disk, ...], settings: GuestSettings) -> tuple[Controller, ...]:
    if settings.text("hw_scsi_model") or any(drive.bus == "scsi" for drive in drives):
        first = Controller("scsi", 0, settings.text("hw_scsi_model", VIRTIO_SCSI))
        needs_second = any(drive.bus == "scsi" and drive.address and drive.address.controller for drive in drives)
        return (first, Controller("scsi", 1, VIRTIO_SCSI)) if needs_second else (first,)
    return ()


def _volume_controller(settings: GuestSettings) -> int:
    """Return the index of the volumes' virtio-scsi controller. The other models have too few targets."""
    return 0 if settings.text("hw_scsi_model", VIRTIO_SCSI) == VIRTIO_SCSI else 1
