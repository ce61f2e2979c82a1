"""Finds out how an x86 disk or CD can boot, without mounting it.

The data is untrusted. An inspection makes a limited number of small reads, and gives up on a disk that needs more.
"""

from __future__ import annotations

import re
import struct
import uuid
from collections.abc import Iterator, Sequence
from contextlib import ExitStack, contextmanager, suppress
from dataclasses import dataclass
from functools import partial
from itertools import count
from pathlib import Path

from jetbridge.formats.fat import Entry, Fat, Read
from jetbridge.formats.qcow2 import read_disk
from jetbridge.limits import BOOT_LOADER_READS
from jetbridge.model.firmware import BootLoaders, EfiLoader

_SECTOR, _CD_SECTOR = 512, 2048
_MAX_PARTITIONS = 256
_EFI, _PROTECTIVE, _EXTENDED = 0xEF, 0xEE, (0x05, 0x0F, 0x85)  # partition types of an MBR
_EFI_SYSTEM = uuid.UUID("c12a7328-f81f-11d2-ba4b-00a0c93ec93b").bytes_le
_BIOS_LOADERS = (
    uuid.UUID("21686148-6449-6e6f-744e-656564454649").bytes_le,  # GRUB
    uuid.UUID("83bd6b9d-7f41-11dc-be0b-001560b84f0f").bytes_le,  # FreeBSD
)
_LEGACY_BOOTABLE = 4
_SEARCHED_UUID = re.compile(rb"(?im)^[ \t]*search\b.{0,200}?([0-9a-f]{8}(?:-[0-9a-f]{4}){3}-[0-9a-f]{12})")
_SUPERBLOCK_BYTES = 68 << 10  # holds the UUID of ext4, XFS and Btrfs
_CONTAINERS = (b"LABELONE", b"LUKS\xba\xbe", b"\xfc\x4e\x2b\xa9")  # LVM, LUKS and RAID hide their file systems


class _TooManyReads(Exception):
    pass


@dataclass(frozen=True)
class _Partition:
    offset: int
    is_efi: bool
    has_bios_loader: bool = False
    is_extended: bool = False


def boot_loaders(*layers: tuple[Path, str]) -> BootLoaders:
    """Inspect a disk, given its file and format, and then those of the image under it. Raises ``OSError``."""
    with _opened(layers) as read:
        try:
            return (_of_cd if layers[0][1] == "iso" else _of_disk)(read)
        except (ValueError, _TooManyReads):
            return BootLoaders(EfiLoader.UNREADABLE)


@contextmanager
def _opened(layers: Sequence[tuple[Path, str]]) -> Iterator[Read]:
    reads = count(1)
    with ExitStack() as files:
        read: Read | None = None
        for path, disk_format in reversed(layers):
            read = partial(read_disk, files.enter_context(path.open("rb")), disk_format, backing=read)

        def limited(offset: int, size: int) -> bytes:
            assert read is not None
            if next(reads) > BOOT_LOADER_READS.maximum:
                raise _TooManyReads
            return read(offset, size)

        yield limited


def _of_cd(read: Read) -> BootLoaders:
    """Inspect the platform ids in the El Torito boot catalog: those of its validation entry and its section headers."""
    record = read(17 * _CD_SECTOR, 75)
    if not record.startswith(b"\0CD001\1EL TORITO"):
        return BootLoaders(EfiLoader.NO_PARTITION)
    catalog = read(int.from_bytes(record[71:75], "little") * _CD_SECTOR, _CD_SECTOR)
    platforms = {catalog[at + 1] for at in range(0, _CD_SECTOR, 32) if at == 0 or catalog[at] in (0x90, 0x91)}
    efi = EfiLoader.DEFAULT if _EFI in platforms else EfiLoader.NO_PARTITION
    return BootLoaders(efi, boot_code=0 in platforms, bios=0 in platforms)


def _of_disk(read: Read) -> BootLoaders:
    """Inspect the MBR in sector 0 and, if it is a protective MBR, the GPT that follows it."""
    header = read(0, 2 * _SECTOR)
    if header[510:512] != b"\x55\xaa":
        return BootLoaders(EfiLoader.NO_PARTITION)
    is_gpt = _PROTECTIVE in header[450:510:16] and header[512:520] == b"EFI PART"
    partitions = _gpt_partitions(read, header) if is_gpt else _mbr_partitions(header)
    efi, boot_code = _efi_loader(read, partitions), any(header[:424])
    # Windows writes boot code to every disk, although that code cannot boot from a GPT.
    needs_partition = is_gpt and efi is not EfiLoader.NO_PARTITION
    bios = boot_code and (not needs_partition or any(each.has_bios_loader for each in partitions))
    return BootLoaders(efi, boot_code=boot_code, bios=bios)


def _mbr_partitions(header: bytes) -> list[_Partition]:
    return [
        _Partition(sector * _SECTOR, kind == _EFI, is_extended=kind in _EXTENDED)
        for kind, sector in struct.iter_unpack("<4xB3xI4x", header[446:510])
        if kind
    ]


def _gpt_partitions(read: Read, header: bytes) -> list[_Partition]:
    sector, entries, entry_size = struct.unpack_from("<QII", header, 584)
    if entry_size not in (128, 256, 512):
        raise ValueError("the partition table is damaged")
    table = read(sector * _SECTOR, min(entries, _MAX_PARTITIONS) * entry_size)
    return [
        _Partition(first * _SECTOR, kind == _EFI_SYSTEM, kind in _BIOS_LOADERS or bool(attributes & _LEGACY_BOOTABLE))
        for kind, first, attributes in struct.iter_unpack(f"<16s16xQ8xQ{entry_size - 56}x", table)
        if any(kind)
    ]


def _efi_loader(read: Read, partitions: Sequence[_Partition]) -> EfiLoader:
    """Judge the first EFI system partition that has a loader, because the firmware starts that one."""
    found = EfiLoader.NO_PARTITION
    for partition in (each for each in partitions if each.is_efi):
        found = EfiLoader.NONE
        with suppress(ValueError):  # it is not formatted
            found = _loader_in(Fat(partial(_read_partition, read, partition)), read, partitions)
        if found is not EfiLoader.NONE:
            break
    return found


def _read_partition(read: Read, partition: _Partition, offset: int, size: int) -> bytes:
    return read(partition.offset + offset, size)


def _loader_in(fat: Fat, read: Read, partitions: Sequence[_Partition]) -> EfiLoader:
    files = {(folder, file.name): file for folder, file in _efi_files(fat)}
    loaders = {path for path, file in files.items() if path[1].endswith(".EFI") and fat.start_of(file)[:2] == b"MZ"}
    if not loaders:
        return EfiLoader.NONE
    scripts = [fat.start_of(file) for (_, name), file in files.items() if name == "GRUB.CFG"]
    searched = {uuid.UUID(text.decode()).bytes for script in scripts for text in _SEARCHED_UUID.findall(script)}
    if searched and not any(_may_hold(read, each, searched) for each in partitions):
        return EfiLoader.STALE
    return EfiLoader.DEFAULT if ("BOOT", "BOOTX64.EFI") in loaders else EfiLoader.NEEDS_ENTRY


def _efi_files(fat: Fat) -> Iterator[tuple[str, Entry]]:
    """Return the loaders and GRUB's scripts in the folders of /EFI, each with the name of its folder."""
    efi = next((each for each in fat.entries() if each.name == "EFI" and each.is_folder), None)
    for folder in (each for each in (fat.entries(efi) if efi else ()) if each.is_folder):
        for file in fat.entries(folder):
            if not file.is_folder and (file.name == "GRUB.CFG" or file.name.endswith(".EFI")):
                yield folder.name, file


def _may_hold(read: Read, partition: _Partition, file_systems: set[bytes]) -> bool:
    """Return whether the partition has, or could hide, a file system with one of these UUIDs."""
    start = read(partition.offset, _SUPERBLOCK_BYTES)
    return partition.is_extended or any(mark in start for mark in (*_CONTAINERS, *file_systems))
