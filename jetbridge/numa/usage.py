"""Computes the usage of a host's NUMA nodes."""

from __future__ import annotations

from collections.abc import Iterable, Set
from dataclasses import replace

from jetbridge.numa.topology import GuestCell, GuestTopology, HostCell, HostTopology, PagePool, ThreadPolicy

KIB_PER_MIB = 1024


def with_usage(topology: HostTopology, guests: Iterable[GuestTopology]) -> HostTopology:
    """Return ``topology`` with the usage of ``guests`` added.

    Guest nodes that are not placed yet, or whose host node no longer exists, add nothing.
    """
    guest_cells_by_host_cell: dict[int, list[GuestCell]] = {}
    isolated_cpus: set[int] = set()  # CPUs whose siblings stay idle
    for guest in guests:
        for cell in guest.cells:
            if cell.host_cell is not None:
                guest_cells_by_host_cell.setdefault(cell.host_cell, []).append(cell)
                if guest.thread_policy is ThreadPolicy.ISOLATE:
                    isolated_cpus |= _pinned(cell)
    if not guest_cells_by_host_cell:
        return topology
    return HostTopology(
        cells=tuple(
            _cell_with_usage(cell, guest_cells_by_host_cell.get(cell.id, ()), isolated_cpus) for cell in topology.cells
        )
    )


def pages_needed(memory_mb: int, size_kb: int) -> int:
    """Return the number of pages of ``size_kb`` that hold ``memory_mb``, rounded up."""
    return -(-memory_mb * KIB_PER_MIB // size_kb)


def smallest_page(cell: HostCell) -> int | None:
    """Return the node's smallest page size in KiB, which guests use by default, or None if it is unknown."""
    return min((pool.size_kb for pool in cell.pages), default=None)


def _pinned(guest: GuestCell) -> frozenset[int]:
    return frozenset(guest.pinning.values()) | guest.reserved_cpus


def _cell_with_usage(cell: HostCell, guests: Iterable[GuestCell], isolated_cpus: Set[int]) -> HostCell:
    guests = tuple(guests)
    if not guests:
        return cell
    taken = [_pinned(guest) for guest in guests] + [core for core in cell.siblings if core & isolated_cpus]
    return replace(
        cell,
        cpu_usage=cell.cpu_usage + sum(len(guest.cpus) for guest in guests),
        memory_usage_mb=cell.memory_usage_mb + sum(guest.memory_mb for guest in guests),
        pinned=cell.pinned.union(*taken),
        pages=tuple(_used_pages(pool, smallest_page(cell), guests) for pool in cell.pages),
    )


def _used_pages(pool: PagePool, smallest: int | None, guests: Iterable[GuestCell]) -> PagePool:
    # Count memory without a page size as smallest pages, so that it is not promised to a pinned guest too.
    used = sum(
        pages_needed(guest.memory_mb, pool.size_kb)
        for guest in guests
        if (guest.page_size_kb or smallest) == pool.size_kb
    )
    return pool._replace(used=pool.used + used)
