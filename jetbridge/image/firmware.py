"""Finds the firmware that an image needs, from its partition table or its El Torito boot catalog."""

from __future__ import annotations

import struct
import uuid
from collections.abc import Callable
from functools import partial
from pathlib import Path
from typing import Literal

from jetbridge.qcow2 import read_disk

Firmware = Literal["bios", "uefi"]
Read = Callable[[int, int], bytes]

PROPERTY = "hw_firmware_type"
_EFI_SYSTEM = uuid.UUID("c12a7328-f81f-11d2-ba4b-00a0c93ec93b").bytes_le
_BIOS_LOADERS = (
    uuid.UUID("21686148-6449-6e6f-744e-656564454649").bytes_le,  # GRUB
    uuid.UUID("83bd6b9d-7f41-11dc-be0b-001560b84f0f").bytes_le,  # FreeBSD
)
_LEGACY_BOOTABLE = 4
_EFI, _PROTECTIVE = 0xEF, 0xEE
_MAX_PARTITIONS = 256


def firmware_of(path: Path, disk_format: str) -> Firmware | None:
    """Return "uefi" if the image boots only with UEFI, "bios" if BIOS can boot it, and None if that is not known."""
    with path.open("rb") as file:
        try:
            return (_of_iso if disk_format == "iso" else _of_disk)(partial(read_disk, file, disk_format))
        except ValueError:
            return None


def _of_disk(read: Read) -> Firmware | None:
    """Inspect the MBR in sector 0 and, if it is a protective MBR, the GPT that follows it."""
    header = read(0, 1024)
    if header[510:512] != b"\x55\xaa":
        return None
    partition_types, bios = header[450:510:16], any(header[:424])
    uefi = _EFI in partition_types
    if _PROTECTIVE in partition_types and header[512:520] == b"EFI PART":
        sector, count, entry_size = struct.unpack_from("<QII", header, 584)
        if entry_size not in (128, 256, 512):
            return None
        table = read(sector * 512, min(count, _MAX_PARTITIONS) * entry_size)
        partitions = [(table[offset : offset + 16], table[offset + 48]) for offset in range(0, len(table), entry_size)]
        uefi = any(kind == _EFI_SYSTEM for kind, _ in partitions)
        # Windows writes boot code to every disk, although that code cannot boot from a GPT.
        bios = bios and (
            not uefi or any(kind in _BIOS_LOADERS or attributes & _LEGACY_BOOTABLE for kind, attributes in partitions)
        )
    return "bios" if bios else "uefi" if uefi else None


def _of_iso(read: Read) -> Firmware | None:
    """Inspect the platform ids in the boot catalog: those of its validation entry and its section headers."""
    record = read(17 * 2048, 75)
    if not record.startswith(b"\0CD001\1EL TORITO"):
        return None
    catalog = read(int.from_bytes(record[71:75], "little") * 2048, 2048)
    platforms = {catalog[offset + 1] for offset in range(0, 2048, 32) if offset == 0 or catalog[offset] in (0x90, 0x91)}
    return "bios" if 0 in platforms else "uefi" if _EFI in platforms else None
