"""Reads small parts of a raw or qcow2 disk without qemu-img, which a client's computer may lack.

The format: https://www.qemu.org/docs/master/interop/qcow2.html
"""

from __future__ import annotations

import struct
import zlib
from pathlib import Path
from typing import BinaryIO

_MAGIC = b"QFI\xfb"
_HEADER = struct.Struct(">4sIQIIQIIQ24xQ")
_OFFSET = 0x00FF_FFFF_FFFF_FE00
_COMPRESSED, _ZERO, _DIRTY = 1 << 62, 1, 1


def backing_file(path: Path) -> Path | None:
    with path.open("rb") as file:
        magic, _, offset, size, *_ = _HEADER.unpack(_at(file, 0, _HEADER.size))
        if magic != _MAGIC or not 0 < offset < 1 << 21:
            return None
        return path.parent / _at(file, offset, min(size, 1023)).decode(errors="surrogateescape").rstrip("\0")


def read_disk(file: BinaryIO, disk_format: str, offset: int, size: int) -> bytes:
    """Return what a guest would read. Raises ``ValueError`` for encryption, zstd, subclusters and damaged tables."""
    if disk_format != "qcow2":
        return _at(file, offset, size)
    magic, version, _, _, bits, _, encryption, l1_size, l1_offset, features = _HEADER.unpack(_at(file, 0, _HEADER.size))
    if magic != _MAGIC or encryption or not 9 <= bits <= 21 or (version > 2 and features & ~_DIRTY):
        raise ValueError("this kind of qcow2 file is not supported")
    first, data = offset >> bits, b""
    for cluster in range(first, ((offset + size - 1) >> bits) + 1):
        table, index = divmod(cluster, 1 << (bits - 3))
        l2_offset = _number(file, l1_offset + 8 * table) & _OFFSET if table < l1_size else 0
        data += _cluster(file, _number(file, l2_offset + 8 * index) if l2_offset else 0, bits)
    return data[offset - (first << bits) :][:size]


def _cluster(file: BinaryIO, entry: int, bits: int) -> bytes:
    size = 1 << bits
    if not entry & _COMPRESSED:
        return bytes(size) if entry & _ZERO or not entry & _OFFSET else _at(file, entry & _OFFSET, size)
    try:
        packed = _at(file, entry & ((1 << (70 - bits)) - 1), 2 * size)
        return zlib.decompressobj(-zlib.MAX_WBITS).decompress(packed, size).ljust(size, b"\0")
    except zlib.error as error:
        raise ValueError(f"a compressed cluster is damaged: {error}") from None


def _number(file: BinaryIO, offset: int) -> int:
    return int.from_bytes(_at(file, offset, 8))


def _at(file: BinaryIO, offset: int, size: int) -> bytes:
    """Bytes beyond the end of the file are zero."""
    file.seek(min(offset, file.seek(0, 2)))
    return file.read(size).ljust(size, b"\0")
