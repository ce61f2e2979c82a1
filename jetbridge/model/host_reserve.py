"""The memory that a host keeps for itself if ``reserved_host_memory_mb`` is not set. Pure. All sizes are in MiB.

The kernel, the service and each QEMU need memory beyond that of the guests, and page tables grow with it.

A host that had a smaller reserve may have promised the difference. Its reserve then grows as that memory becomes free,
and never shrinks again.
"""

from __future__ import annotations

import math
from collections.abc import Sequence
from dataclasses import dataclass

from jetbridge.model.request_spec import RequestSpec
from jetbridge.numa.pages import huge_memory
from jetbridge.numa.topology import HostTopology

MIN_RESERVE_MB = 512
_BASE_MB = 2048


@dataclass(frozen=True)
class Promised:
    """The physical memory in small pages that a host's servers and reservations count on.

    ``held`` is that of its claims, and ``reserved`` the most that it holds at once during its reservations. ``starts``
    has what it would hold after starts that have not happened: those of released, shelved and waiting servers.
    """

    held: int = 0
    reserved: int = 0
    starts: Sequence[int] = ()


def reserve_of(configured_mb: int | None, memory_mb: int, topology: HostTopology | None) -> int:
    """Return the configured reserve, or else the host's default."""
    if configured_mb is not None:
        return configured_mb
    return default_reserve(memory_mb - (huge_memory(topology).total if topology else 0))


def default_reserve(small_mb: int) -> int:
    """Return 2 GiB and 2% of the memory in small pages, but on a small host only a twelfth.

    That leaves a 16 GiB host the memory for a server without GPUs beside a generated flavor.
    """
    return max(MIN_RESERVE_MB, min(_BASE_MB + small_mb // 50, small_mb // 12))


def grown_reserve(present: int, wanted: int, available: int, promised: Promised) -> int:
    """Return the reserve, up to ``wanted``, with which everything still fits that fits with the ``present`` one.

    The reserve and the servers share ``available``.
    """
    possible_starts = [size for size in promised.starts if size <= available - present]
    needed = max(promised.held, promised.reserved, *possible_starts)
    return min(wanted, max(present, available - needed))


def physical_mb(spec: RequestSpec, allocation_ratio: float) -> int:
    """Return how much of the host's small pages a server takes. The memory of one with devices is not overcommitted."""
    if spec.flavor.extra_specs.get("hw:mem_page_size", "small") not in ("small", "any"):
        return 0
    ratio = min(allocation_ratio, 1) if spec.pins_memory else allocation_ratio
    return math.ceil(spec.flavor.memory_mb / ratio)
