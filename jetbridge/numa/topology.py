"""Data types for host and guest NUMA topologies and their usage."""

from __future__ import annotations

import enum
from collections.abc import Mapping
from dataclasses import dataclass, field
from typing import Annotated, NamedTuple

from jetbridge.jsonform import SortedSet, StoredAs


class CpuPolicy(enum.StrEnum):
    SHARED = "shared"
    DEDICATED = "dedicated"
    MIXED = "mixed"


class ThreadPolicy(enum.StrEnum):
    PREFER = "prefer"
    ISOLATE = "isolate"
    REQUIRE = "require"


class PagePool(NamedTuple):
    """Memory pages of one size in one cell, counted in pages."""

    size_kb: int
    total: int
    used: int = 0
    reserved: int = 0

    @property
    def free(self) -> int:
        return self.total - self.used - self.reserved


@dataclass(frozen=True)
class HostCell:
    """A host NUMA node.

    ``siblings`` holds the CPU numbers of each core. ``pinned`` and ``*_usage`` are the servers' usage. ``physnets`` are
    the physical networks with NICs on this node, and ``tunnels`` says whether it has the tunnel NICs.
    """

    id: int
    cpus: SortedSet[int]  # CPUs for shared guests
    pinnable: SortedSet[int]  # CPUs for dedicated guests
    memory_mb: int
    siblings: tuple[SortedSet[int], ...] = ()
    socket: int | None = None
    pages: tuple[Annotated[PagePool, StoredAs(PagePool._asdict)], ...] = ()
    pinned: SortedSet[int] = frozenset()
    cpu_usage: int = 0
    memory_usage_mb: int = 0
    physnets: SortedSet[str] = frozenset()
    tunnels: bool = False


@dataclass(frozen=True)
class HostTopology:
    cells: tuple[HostCell, ...]


@dataclass(frozen=True)
class GuestCell:
    """A guest's NUMA node. ``id`` is the guest's cell number; ``host_cell``, ``pinning`` (guest CPU to
    host CPU) and ``page_size_kb`` are filled in by the fit. ``cpus`` are shared guest CPUs, ``pinned_cpus``
    dedicated ones. ``page_request`` is small, large, any, or a size in KiB as text."""

    id: int
    cpus: SortedSet[int]
    pinned_cpus: SortedSet[int]
    memory_mb: int
    page_request: str | None = None
    host_cell: int | None = None
    page_size_kb: int | None = None
    pinning: Annotated[Mapping[int, int], StoredAs(dict)] = field(default_factory=dict)
    reserved_cpus: SortedSet[int] = frozenset()  # host CPUs taken for emulator threads


@dataclass(frozen=True)
class GuestTopology:
    """``physnets`` are the physical networks that the server was created with; ``tunnels`` is set for overlay networks."""

    cells: tuple[GuestCell, ...]
    cpu_policy: CpuPolicy | None = None
    thread_policy: ThreadPolicy | None = None
    emulator_isolate: bool = False  # one host CPU of its own for the emulator threads
    emulator_share: bool = False  # emulator threads float over the host's shared CPUs
    physnets: SortedSet[str] = frozenset()
    tunnels: bool = False


@dataclass(frozen=True)
class NumaLimits:
    cpu_allocation_ratio: float
    ram_allocation_ratio: float
