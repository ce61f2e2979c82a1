"""Orders host NUMA nodes by preference for a guest."""

from __future__ import annotations

from collections.abc import Callable, Sequence
from math import inf

from jetbridge.numa.topology import CpuPolicy, GuestTopology, HostCell, HostTopology
from jetbridge.pci.fit import Choice, Effect
from jetbridge.pci.pool import Pool, free_cards

ScoredChoice = tuple[Effect, Choice]
"""A choice of devices, preceded by its score from ``pci.fit.effect``. A lower score is better."""


def ordered_cells(
    host: HostTopology,
    guest: GuestTopology,
    pools: Sequence[Pool],
    wanted: Sequence[tuple[int, Sequence[Pool]]],
    packing: bool,
    fit_on_nodes: Callable[[frozenset[int]], ScoredChoice | None],
) -> tuple[HostCell, ...]:
    """Return the host NUMA nodes, best first. If the guest needs them all, keep the host's order.

    ``wanted`` holds each request's device count and candidate pools. ``fit_on_nodes`` fits the devices for a guest on the
    given nodes, or returns None.

    A guest without devices avoids nodes that have devices. A guest with devices prefers the nodes with the most of
    those it requests, regardless of ``packing``. For a single-node guest, nodes that serve every request rank by
    score: closest devices, then fewest device groups split. Ties go to the node with the fewest free devices.
    """
    if len(host.cells) <= len(guest.cells):
        return host.cells
    shared_cpus = guest.cpu_policy in (None, CpuPolicy.SHARED)
    candidate_pool_ids = {id(pool) for _, matching in wanted for pool in matching}
    pools_by_node = {cell.id: [pool for pool in pools if pool.numa_node == cell.id] for cell in host.cells}
    device_counts = {cell.id: _count_requested_devices(cell.id, wanted) for cell in host.cells}

    single_nodes = [cell.id for cell in host.cells if device_counts[cell.id]] if len(guest.cells) == 1 else []
    scores = {cell: found[0] for cell in single_nodes if (found := fit_on_nodes(frozenset({cell}))) is not None}

    def rank(cell: HostCell) -> tuple[float, ...]:
        free_memory = cell.memory_mb - cell.memory_usage_mb
        free_cpus = -cell.cpu_usage if shared_cpus else len(cell.pinnable - cell.pinned)
        free = (free_cpus, free_memory) if packing else (-free_cpus, -free_memory)
        requested = free_cards(pool for pool in pools_by_node[cell.id] if id(pool) in candidate_pool_ids)
        score = scores.get(cell.id) or (inf, -device_counts[cell.id])
        return (*score, *requested, *free_cards(pools_by_node[cell.id]), *free)

    return tuple(sorted(host.cells, key=rank))


def _count_requested_devices(cell: int, wanted: Sequence[tuple[int, Sequence[Pool]]]) -> int:
    """Count the requested devices that the node has. A device that suits several requests counts for each."""
    return sum(min(count, sum(pool.count for pool in matching if pool.numa_node == cell)) for count, matching in wanted)
