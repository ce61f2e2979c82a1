"""Lists the folders and reads the start of the files in a FAT12, FAT16 or FAT32 file system, by their short names.

The data is untrusted. A chain of clusters can loop, so the ``Read`` function must limit the number of its calls.
"""

from __future__ import annotations

import struct
from collections.abc import Callable, Iterator
from dataclasses import dataclass

Read = Callable[[int, int], bytes]
"""Returns the bytes at an offset, given their number."""

_BOOT_SECTOR = struct.Struct("<11xHBHBHHxH8xII4xI")
_ENTRY = struct.Struct("<8s3sB8xH4xHI")
_DELETED = 0xE5
_LABEL, _FOLDER = 0x08, 0x10  # attributes; the entries of a long name are marked as labels
_FIRST_CLUSTER = 2
_MAX_CLUSTER_BYTES = 64 << 10


@dataclass(frozen=True)
class Entry:
    """``name`` is in upper case."""

    name: str
    is_folder: bool
    cluster: int
    size: int


class Fat:
    def __init__(self, read: Read) -> None:
        """Raises ``ValueError`` unless ``read`` reads a FAT file system."""
        fields = _BOOT_SECTOR.unpack(read(0, _BOOT_SECTOR.size))
        sector, per_cluster, reserved, tables, root_entries, total16, table16, total32, table32, root_cluster = fields
        self._read = read
        self._cluster_bytes = sector * per_cluster
        if sector not in (512, 1024, 2048, 4096) or not 0 < self._cluster_bytes <= _MAX_CLUSTER_BYTES or not tables:
            raise ValueError("not a FAT file system")
        self._table = reserved * sector
        self._root = self._table + tables * (table16 or table32) * sector
        self._root_bytes = -(-root_entries * _ENTRY.size // sector) * sector
        self._root_cluster = root_cluster
        self._data = self._root + self._root_bytes
        self._clusters = ((total16 or total32) * sector - self._data) // self._cluster_bytes
        self._bits = 32 if not table16 else 12 if self._clusters < 4085 else 16

    def entries(self, folder: Entry | None = None) -> Iterator[Entry]:
        """List a folder, by default the root."""
        if folder is None and self._bits != 32:
            blocks = iter([self._read(self._root, min(self._root_bytes, _MAX_CLUSTER_BYTES))])
        else:
            blocks = self._chain(folder.cluster if folder else self._root_cluster)
        for block in blocks:
            for stem, suffix, attributes, high, low, size in _ENTRY.iter_unpack(block):
                if stem[0] == 0:
                    return
                if stem[0] != _DELETED and not stem.startswith(b".") and not attributes & _LABEL:
                    name = (stem.rstrip() + b"." + suffix).rstrip(b". ").upper().decode("latin-1")
                    cluster = high << 16 | low if self._bits == 32 else low
                    yield Entry(name, bool(attributes & _FOLDER), cluster, size)

    def start_of(self, file: Entry) -> bytes:
        """Return the part of a file that is in its first cluster."""
        return next(self._chain(file.cluster), b"")[: file.size]

    def _chain(self, cluster: int) -> Iterator[bytes]:
        while _FIRST_CLUSTER <= cluster < _FIRST_CLUSTER + self._clusters:
            yield self._read(self._data + (cluster - _FIRST_CLUSTER) * self._cluster_bytes, self._cluster_bytes)
            offset, shift = divmod(cluster * self._bits, 8)
            entry = int.from_bytes(self._read(self._table + offset, 4), "little") >> shift
            cluster = entry & ((1 << min(self._bits, 28)) - 1)
