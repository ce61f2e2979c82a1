"""Streams a disk as a qcow2 file whose data is in the guest's order, without holes and without a temporary copy.

A backup program finds unchanged data only if it keeps its order. libvirt's backup job writes in any order, and qemu-img
cannot write qcow2 to a pipe. The format: https://www.qemu.org/docs/master/interop/qcow2.html
"""

from __future__ import annotations

import errno
import os
import struct
from collections.abc import Iterable, Iterator
from dataclasses import dataclass
from functools import cached_property
from itertools import groupby
from pathlib import Path
from typing import BinaryIO, NamedTuple

from jetbridge.archive import CHUNK

_CLUSTER_BITS = 16
CLUSTER = 1 << _CLUSTER_BITS
_POINTERS, _REFCOUNTS = CLUSTER // 8, CLUSTER // 2  # the entries in one cluster
_HEADER = struct.Struct(">4sIQIIQIIQQIIQQQQII")
_USED_ONCE = 1 << 63  # the flag of a table entry whose cluster has the reference count 1
_SECTOR = 512


class Extent(NamedTuple):
    """``length`` bytes that the guest sees at ``start``, and that the source file holds at ``offset``."""

    start: int
    length: int
    offset: int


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
            start, end = data - data % CLUSTER, _rounded_up(file.seek(data, os.SEEK_HOLE), CLUSTER) * CLUSTER
            extents.append(Extent(start, end - start, start))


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

    def chunks(self, source: BinaryIO) -> Iterator[bytes]:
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
        for extent in self.extents:
            source.seek(extent.offset)
            for remaining in range(_rounded_up(extent.length, CLUSTER) * CLUSTER, 0, -CHUNK):
                yield source.read(size := min(remaining, CHUNK)).ljust(size, b"\0")  # the last cluster may be partial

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


def _rounded_up(size: int, unit: int) -> int:
    """Return the number of units that hold ``size``."""
    return -(-size // unit)
