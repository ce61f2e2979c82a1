"""Streams a disk as a qcow2 file whose data is in the guest's order, without holes and without a temporary copy.

A backup program finds unchanged data only if it keeps its order. libvirt's backup job writes in any order, and qemu-img
cannot write qcow2 to a pipe. Such a file can also be unpacked in one pass.

The format: https://www.qemu.org/docs/master/interop/qcow2.html
"""

from __future__ import annotations

import errno
import os
import struct
from collections.abc import Callable, Iterable, Iterator
from dataclasses import dataclass
from functools import cached_property
from itertools import groupby
from pathlib import Path
from typing import NamedTuple, Protocol

from jetbridge import limits
from jetbridge.formats.archive import CHUNK

_CLUSTER_BITS = 16
CLUSTER = 1 << _CLUSTER_BITS
_POINTERS, _REFCOUNTS = CLUSTER // 8, CLUSTER // 2  # the entries in one cluster
_HEADER = struct.Struct(">4sIQIIQIIQQIIQQQQII")
_USED_ONCE = 1 << 63  # the flag of a table entry whose cluster has the reference count 1
_SECTOR = 512
_MAX_VIRTUAL_SIZE = limits.VOLUME_GB.maximum << 30


class Extent(NamedTuple):
    """``length`` bytes that the guest sees at ``start``, and that the source file holds at ``offset``."""

    start: int
    length: int
    offset: int


class Readable(Protocol):
    def seek(self, offset: int, /) -> object: ...
    def read(self, size: int, /) -> bytes: ...


def add_clusters(extents: list[Extent], start: int, end: int) -> None:
    """Append the whole clusters of a range that a source holds where the guest sees it. Ranges come in ascending order."""
    start, end = start - start % CLUSTER, _rounded_up(end, CLUSTER) * CLUSTER
    if extents and extents[-1].start + extents[-1].length >= start:
        start = extents.pop().start
    extents.append(Extent(start, end - start, start))


def raw_extents(path: Path) -> list[Extent]:
    """Return the whole clusters of a sparse raw file that hold data."""
    extents: list[Extent] = []
    end = 0
    with path.open("rb", buffering=0) as file:
        while True:
            try:
                data = file.seek(end, os.SEEK_DATA)
            except OSError as error:
                if error.errno != errno.ENXIO:
                    raise
                return extents
            end = file.seek(data, os.SEEK_HOLE)
            add_clusters(extents, data, end)


@dataclass(frozen=True)
class OrderedQcow2:
    """``extents`` are in ascending order, and start at clusters. The rest of the disk reads as zeros.

    The file holds the header, the L1 table, the reference counts, the L2 tables and the data, in that order.
    """

    virtual_size: int
    extents: list[Extent]

    @property
    def size(self) -> int:
        return (self._other_clusters + sum(self._refcount_clusters)) * CLUSTER

    def chunks(self, source: Readable) -> Iterator[bytes]:
        yield from self.metadata()
        for extent in self.extents:
            source.seek(extent.offset)
            for remaining in range(_rounded_up(extent.length, CLUSTER) * CLUSTER, 0, -CHUNK):
                yield source.read(size := min(remaining, CHUNK)).ljust(size, b"\0")  # the last cluster may be partial

    @classmethod
    def guess(cls, read: Callable[[int], bytes], size: int) -> OrderedQcow2 | None:
        """Read the tables from the start of an untrusted file of ``size`` bytes. Return None if it has another layout.

        The guess is right only if the bytes that were read equal its ``metadata``.
        """
        clusters, rest = divmod(size, CLUSTER)
        if rest or not clusters:
            return None
        magic, _, _, _, _, virtual_size, _, _, l1_offset, *_ = _HEADER.unpack_from(read(CLUSTER))
        if magic != b"QFI\xfb" or l1_offset != CLUSTER or virtual_size > _MAX_VIRTUAL_SIZE:
            return None
        l1_clusters, blocks = cls(virtual_size, [])._l1_clusters, _rounded_up(clusters, _REFCOUNTS)
        refcount_clusters = _rounded_up(blocks, _POINTERS) + blocks
        if (remaining := clusters - 1 - l1_clusters - refcount_clusters) < 0:
            return None
        l2_indexes = _used_entries(read(l1_clusters * CLUSTER))
        if (remaining := remaining - len(l2_indexes)) < 0:
            return None
        for _ in range(refcount_clusters):
            read(CLUSTER)
        extents: list[Extent] = []
        for index in l2_indexes:
            entries = _used_entries(read(CLUSTER))
            if (remaining := remaining - len(entries)) < 0:
                return None
            for _, run in groupby(enumerate(entries), lambda each: each[1] - each[0]):
                used = [index * _POINTERS + entry for _, entry in run]
                add_clusters(extents, used[0] * CLUSTER, (used[-1] + 1) * CLUSTER)
        if remaining or (extents and extents[-1].start + extents[-1].length - CLUSTER >= virtual_size):
            return None
        return cls(virtual_size, extents)

    def metadata(self) -> Iterator[bytes]:
        """Yield everything before the data."""
        table_clusters, blocks = self._refcount_clusters
        refcount_table = 1 + self._l1_clusters
        first_block = refcount_table + table_clusters
        first_l2 = first_block + blocks
        yield self._header(refcount_table)
        l2_at = {index: first_l2 + number for number, index in enumerate(self._l2_indexes)}
        yield _table({index: cluster * CLUSTER | _USED_ONCE for index, cluster in l2_at.items()}, self._l1_clusters)
        yield _table({index: (first_block + index) * CLUSTER for index in range(blocks)}, table_clusters)
        for first in range(0, total := self.size // CLUSTER, _REFCOUNTS):
            yield (b"\0\1" * min(total - first, _REFCOUNTS)).ljust(CLUSTER, b"\0")
        placed = enumerate(self._guest_clusters(), first_l2 + len(l2_at))
        for _, group in groupby(placed, lambda each: each[1] // _POINTERS):
            yield _table({guest % _POINTERS: cluster * CLUSTER | _USED_ONCE for cluster, guest in group}, 1)

    def _header(self, refcount_table: int) -> bytes:
        size = _rounded_up(self.virtual_size, _SECTOR) * _SECTOR
        no_backing_file, not_encrypted, no_snapshots, no_features, refcount_order = (0, 0), 0, (0, 0), (0, 0, 0), 4
        header = _HEADER.pack(
            *(b"QFI\xfb", 3, *no_backing_file, _CLUSTER_BITS, size, not_encrypted, self._l1_entries, CLUSTER),
            *(refcount_table * CLUSTER, self._refcount_clusters[0], *no_snapshots, *no_features),
            *(refcount_order, _HEADER.size),
        )
        return header.ljust(CLUSTER, b"\0")

    def _ranges(self) -> Iterable[range]:
        return (range(each.start // CLUSTER, _rounded_up(each.start + each.length, CLUSTER)) for each in self.extents)

    def _guest_clusters(self) -> Iterator[int]:
        return (cluster for clusters in self._ranges() for cluster in clusters)

    @cached_property
    def _l2_indexes(self) -> list[int]:
        spans = (range(each[0] // _POINTERS, each[-1] // _POINTERS + 1) for each in self._ranges())
        return sorted({index for span in spans for index in span})

    @property
    def _l1_entries(self) -> int:
        return _rounded_up(self.virtual_size, CLUSTER * _POINTERS)

    @property
    def _l1_clusters(self) -> int:
        return max(_rounded_up(self._l1_entries, _POINTERS), 1)

    @cached_property
    def _other_clusters(self) -> int:
        """All clusters except those of the reference counts."""
        return 1 + self._l1_clusters + len(self._l2_indexes) + sum(map(len, self._ranges()))

    @cached_property
    def _refcount_clusters(self) -> tuple[int, int]:
        """The clusters of the reference count table and of its blocks, which also count themselves."""
        table = blocks = 0
        while (needed := _rounded_up(self._other_clusters + table + blocks, _REFCOUNTS)) > blocks:
            table, blocks = _rounded_up(needed, _POINTERS), needed
        return table, blocks


def _table(entries: dict[int, int], clusters: int) -> bytes:
    count = clusters * _POINTERS
    return struct.pack(f">{count}Q", *(entries.get(index, 0) for index in range(count)))


def _used_entries(table: bytes) -> list[int]:
    return [index for index, entry in enumerate(memoryview(table).cast("Q")) if entry]


def _rounded_up(size: int, unit: int) -> int:
    """Return the number of units that hold ``size``."""
    return -(-size // unit)
