"""Orders host NUMA nodes by preference for a guest."""

from __future__ import annotations

from collections.abc import Callable, Sequence
from math import inf

from jetbridge.numa.topology import CpuPolicy, GuestTopology, HostCell, HostTopology
from jetbridge.pci.fit import Choice, Effect
from jetbridge.pci.pool import Pool, free_cards

Judged = tuple[Effect, Choice]
"""What a choice of devices does to them and the host, and the choice."""


def ordered_cells(
    host: HostTopology,
    guest: GuestTopology,
    pools: Sequence[Pool],
    wanted: Sequence[tuple[int, Sequence[Pool]]],
    packing: bool,
    judged: Callable[[frozenset[int]], Judged | None],
) -> tuple[HostCell, ...]:
    """Host cells, the best first. ``wanted``: how many devices each of the guest's requests wants, and the pools that could serve it. ``judged``: the
    devices that it gets if it lies on these cells; None: it can't.

    A guest without devices keeps away from cells with devices while another fits. A guest with devices goes where most of them are, whatever
    ``packing`` says of memory and CPUs; one with a single cell then where they are nearest to each other and break the fewest whole groups;
    and of equal cells all go where the fewest devices are left for others. With no cell to spare the order stays the host's.
    """
    if len(host.cells) <= len(guest.cells):
        return host.cells
    shared = guest.cpu_policy in (None, CpuPolicy.SHARED)
    serving = {id(pool) for _, mine in wanted for pool in mine}
    here = {cell.id: [pool for pool in pools if pool.numa_node == cell.id] for cell in host.cells}
    has = {cell.id: _served(cell.id, wanted) for cell in host.cells}

    alone = [cell.id for cell in host.cells if has[cell.id]] if len(guest.cells) == 1 else []
    effects = {cell: found[0] for cell in alone if (found := judged(frozenset({cell}))) is not None}

    def rank(cell: HostCell) -> tuple[float, ...]:
        free_memory = cell.memory_mb - cell.memory_usage_mb
        free_cpus = -cell.cpu_usage if shared else len(cell.pinnable - cell.pinned)
        room = (free_cpus, free_memory) if packing else (-free_cpus, -free_memory)
        requested = free_cards(pool for pool in here[cell.id] if id(pool) in serving)
        first = effects.get(cell.id) or (inf, -has[cell.id])
        return (*first, *requested, *free_cards(here[cell.id]), *room)

    return tuple(sorted(host.cells, key=rank))


def _served(cell: int, wanted: Sequence[tuple[int, Sequence[Pool]]]) -> int:
    """How many of the devices asked for the cell has, requests that share them counted each."""
    return sum(min(count, sum(pool.count for pool in mine if pool.numa_node == cell)) for count, mine in wanted)
