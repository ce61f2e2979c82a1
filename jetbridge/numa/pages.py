"""Accounts for huge pages, which only guests that ask for them can use. Pure."""

from __future__ import annotations

from collections.abc import Iterable
from dataclasses import replace
from typing import NamedTuple

from jetbridge.numa.topology import GuestTopology, HostCell, HostTopology, PagePool
from jetbridge.numa.usage import KIB_PER_MIB, pages_needed, smallest_page


class HugeMemory(NamedTuple):
    """A host's memory in huge pages, in MiB."""

    total: int = 0
    used: int = 0
    reserved: int = 0


class ForeignMemory(NamedTuple):
    """The memory of a guest that is not a server.

    ``page_size_kb`` None: small pages; 0: the host's default huge pages. ``nodes`` empty: any NUMA node.
    """

    size_mb: int
    page_size_kb: int | None = None
    nodes: frozenset[int] = frozenset()


def huge_memory(host: HostTopology) -> HugeMemory:
    total = used = reserved = 0
    for cell in host.cells:
        for pool in _huge_pools(cell):
            total += pool.total * pool.size_kb
            used += pool.used * pool.size_kb
            reserved += pool.reserved * pool.size_kb
    return HugeMemory(total // KIB_PER_MIB, used // KIB_PER_MIB, reserved // KIB_PER_MIB)


def small_page_mb(host: HostTopology, guest: GuestTopology) -> int:
    """Return how much of the guest's memory lies in small pages. ``any`` takes huge pages while there are enough."""
    small = min(filter(None, map(smallest_page, host.cells)), default=None)
    huge = huge_memory(host)
    fits_huge = sum(cell.memory_mb for cell in guest.cells) <= huge.total - huge.used - huge.reserved
    requests = {None, "small", str(small), *(() if fits_huge else ("any",))}
    return sum(
        cell.memory_mb
        for cell in guest.cells
        if (cell.page_size_kb == small if cell.page_size_kb else cell.page_request in requests)
    )


def with_reserved_pages(host: HostTopology, guests: Iterable[ForeignMemory]) -> HostTopology:
    """Reserve the guests' pages. The kernel chooses among a guest's nodes; here the lowest are filled first."""
    for guest in sorted(guests, key=lambda guest: (not guest.nodes, guest.size_mb)):
        size = _page_size(host, guest)
        if size is None:
            continue
        left, cells = pages_needed(guest.size_mb, size), []
        for cell in host.cells:
            pools = list(cell.pages)
            for index, pool in enumerate(pools):
                if pool.size_kb == size and (not guest.nodes or cell.id in guest.nodes):
                    taken = min(left, pool.free)
                    pools[index], left = pool._replace(reserved=pool.reserved + taken), left - taken
            cells.append(replace(cell, pages=tuple(pools)))
        host = HostTopology(tuple(cells))
    return host


def _page_size(host: HostTopology, guest: ForeignMemory) -> int | None:
    """Return the size of the pages to reserve, or None if the guest uses small pages on any node."""
    if guest.page_size_kb is None:
        return min(filter(None, map(smallest_page, host.cells)), default=None) if guest.nodes else None
    return guest.page_size_kb or min((pool.size_kb for cell in host.cells for pool in _huge_pools(cell)), default=None)


def _huge_pools(cell: HostCell) -> list[PagePool]:
    small = smallest_page(cell)
    return [pool for pool in cell.pages if pool.total and pool.size_kb != small]
