"""Reads small parts of a raw or qcow2 disk without qemu-img, which a client's computer may lack.

The format: https://www.qemu.org/docs/master/interop/qcow2.html
"""

from __future__ import annotations

import struct
import zlib
from collections.abc import Callable
from pathlib import Path
from typing import BinaryIO

_MAGIC = b"QFI\xfb"
_HEADER = struct.Struct(">4sIQIIQIIQ24xQ")
_OFFSET = 0x00FF_FFFF_FFFF_FE00  # masks the file offset in an L1 or L2 table entry
_COMPRESSED, _ZERO = 1 << 62, 1  # flags of an L2 table entry
_DIRTY, _ZSTD = 1, 8  # the header's incompatible feature bits
_MAX_ZSTD_WINDOW = 8 << 20


def is_qcow2(path: Path) -> bool:
    with path.open("rb") as file:
        return file.read(len(_MAGIC)) == _MAGIC


def backing_file(path: Path) -> Path | None:
    with path.open("rb") as file:
        magic, _, offset, size, *_ = _HEADER.unpack(_read_at(file, 0, _HEADER.size))
        if magic != _MAGIC or not 0 < offset < 1 << 21:
            return None
        return path.parent / _read_at(file, offset, min(size, 1023)).decode(errors="surrogateescape").rstrip("\0")


def read_disk(
    file: BinaryIO, disk_format: str, offset: int, size: int, backing: Callable[[int, int], bytes] | None = None
) -> bytes:
    """Return what a guest would read. ``backing`` reads the image under an overlay: no name in the file is opened.

    Raises ``ValueError`` for encryption, subclusters and damaged tables.
    """
    if disk_format != "qcow2":
        return _read_at(file, offset, size)
    magic, version, _, _, cluster_bits, _, encryption, l1_size, l1_offset, features = _HEADER.unpack(
        _read_at(file, 0, _HEADER.size)
    )
    features = features if version > 2 else 0
    if magic != _MAGIC or encryption or not 9 <= cluster_bits <= 21 or features & ~(_DIRTY | _ZSTD):
        raise ValueError("this kind of qcow2 file is not supported")
    data = b""
    while len(data) < size:
        position = offset + len(data)
        cluster, start = divmod(position, 1 << cluster_bits)
        length = min(size - len(data), (1 << cluster_bits) - start)
        l1_index, l2_index = divmod(cluster, 1 << (cluster_bits - 3))
        l2_offset = _read_u64(file, l1_offset + 8 * l1_index) & _OFFSET if l1_index < l1_size else 0
        entry = _read_u64(file, l2_offset + 8 * l2_index) if l2_offset else 0
        stored_at = _cluster_offset(entry, cluster_bits)
        if entry & _COMPRESSED:
            packed = _read_at(file, stored_at, 2 << cluster_bits)
            data += _unpacked(packed, start + length, is_zstd=bool(features & _ZSTD))[start:]
        elif stored_at:
            data += _read_at(file, stored_at + start, length)
        else:
            data += backing(position, length) if backing and not entry & _ZERO else bytes(length)
    return data


def is_truncated(path: Path) -> bool:
    """Whether a table or cluster starts beyond the end of the file, where QEMU would silently read zeros."""
    size = path.stat().st_size
    with path.open("rb") as file:
        magic, version, _, _, cluster_bits, _, _, l1_size, l1_offset, features = _HEADER.unpack(
            _read_at(file, 0, _HEADER.size)
        )
        if magic != _MAGIC or not 9 <= cluster_bits <= 21 or (version > 2 and features & ~(_DIRTY | _ZSTD)):
            return False
        if l1_size and l1_offset + 8 * l1_size > size:
            return True
        for l2_offset in {entry & _OFFSET for entry in _read_u64s(file, l1_offset, 8 * l1_size)} - {0}:
            if l2_offset >= size or any(
                _cluster_offset(entry, cluster_bits) >= size for entry in _read_u64s(file, l2_offset, 1 << cluster_bits)
            ):
                return True
    return False


def _cluster_offset(entry: int, cluster_bits: int) -> int:
    """Return the offset of a cluster's data in the file, or 0 if the cluster reads as zeros."""
    if entry & _COMPRESSED:  # the format gives the offset the low 62 - (cluster_bits - 8) bits
        return entry & ((1 << (70 - cluster_bits)) - 1)
    return 0 if entry & _ZERO else entry & _OFFSET


def _unpacked(packed: bytes, size: int, *, is_zstd: bool) -> bytes:
    """Return the first bytes of a compressed cluster."""
    import zstandard  # only images need it, so hosts and most commands do not load it

    try:
        if is_zstd:
            data = zstandard.ZstdDecompressor(max_window_size=_MAX_ZSTD_WINDOW).stream_reader(packed).read(size)
        else:
            data = zlib.decompressobj(-zlib.MAX_WBITS).decompress(packed, size)
    except (zlib.error, zstandard.ZstdError) as error:
        raise ValueError(f"a compressed cluster is damaged: {error}") from None
    return data.ljust(size, b"\0")


def _read_u64s(file: BinaryIO, offset: int, size: int) -> tuple[int, ...]:
    return struct.unpack(f">{size // 8}Q", _read_at(file, offset, size))


def _read_u64(file: BinaryIO, offset: int) -> int:
    return int.from_bytes(_read_at(file, offset, 8))


def _read_at(file: BinaryIO, offset: int, size: int) -> bytes:
    """Bytes beyond the end of the file are zero."""
    file.seek(min(offset, file.seek(0, 2)))
    return file.read(size).ljust(size, b"\0")
