"""Ranks the hosts that passed the filters."""

from __future__ import annotations

from collections.abc import Hashable, Sequence
from dataclasses import dataclass

from jetbridge.model.host_state import HostState
from jetbridge.model.request_spec import RequestSpec
from jetbridge.numa.fit import ServerFit, fit_server
from jetbridge.pci.fit import effect
from jetbridge.pci.pool import Pool, free_cards
from jetbridge.pci.request import ProviderChoice
from jetbridge.pci.wanted import Wanted
from jetbridge.placement.groups import groups_of
from jetbridge.placement.names import resource_class_name
from jetbridge.scheduler.filters.numa import numa_limits

MOST_COUNTED = 99
"""Hosts with more free devices than this are not told apart."""

Score = tuple[float, ...]


@dataclass(frozen=True, slots=True)
class Weight:
    """What counts of a host: how many devices would not be on the guest's nodes, how far apart those of a request would be (the sum over the
    requests), how many whole groups the server would break, of whole devices and of functions, the free devices of the requested kinds (of all
    kinds for a server without devices) and the cards' worth of free functions of such, and free MiB."""

    far: int
    distance: int
    broken: int
    broken_parts: int
    devices: int
    parts: float
    memory_mb: int


class Weigher:
    """Weighs hosts for one request. Pools that look alike are judged once. ``packing``: as the claim will order cells."""

    def __init__(self, spec: RequestSpec, *, packing: bool = False) -> None:
        self._packing = packing
        self._requests = spec.pci_requests
        self._guest = spec.numa_topology
        self._wanted = Wanted(spec.pci_requests)
        # Of a request that Placement serves, devices of other resource classes are no devices of its kind, whatever their ids.
        groups = [groups_of(request, spec.groups) for request in spec.pci_requests]
        self._classes = [group[0].resources.keys() if group else None for group in groups]
        self._by_class = any(classes is not None for classes in self._classes)
        self._known: dict[Hashable, tuple[int, int, int, int, int, float]] = {}

    def weight(self, state: HostState) -> Weight:
        seen = (state.look.devices, state.look.cells if self._guest is not None else None)
        if seen not in self._known:
            self._known[seen] = self._judged(state, state.pools or ())
        free_mb = int((state.memory_mb - state.reserved_memory_mb) * state.ram_allocation_ratio) - state.memory_mb_used
        return Weight(*self._known[seen], free_mb)

    def _judged(self, state: HostState, pools: Sequence[Pool]) -> tuple[int, int, int, int, int, float]:
        """All of a ``Weight`` but the memory."""
        users = [self._users(pool) for pool in pools]
        counted = [pool for pool, mine in zip(pools, users, strict=True) if mine] if self._requests else pools
        devices, parts = free_cards(counted)
        free = min(devices, MOST_COUNTED), min(parts, MOST_COUNTED)
        if not self._requests:
            return 0, 0, 0, 0, *free
        allowed = {
            request.request_id: frozenset(
                str(pool.rp_uuid) for pool, mine in zip(pools, users, strict=True) if at in mine
            )
            for at, request in enumerate(self._requests)
            if self._classes[at] is not None
        }
        answer = fit_server(
            state.numa,
            self._guest,
            pools,
            self._requests,
            ProviderChoice(allowed=allowed),
            numa_limits(state),
            self._packing,
        )
        if not isinstance(answer, ServerFit):
            return 0, 0, 0, 0, *free
        cells = None if answer.guest is None else [cell.host_cell for cell in answer.guest.cells]
        return (*effect(pools, self._requests, answer.choice, cells), *free)

    def _users(self, pool: Pool) -> frozenset[int]:
        """Positions of the requests that a device of the pool could serve, Placement's classes included."""
        users = self._wanted.users(pool)
        if not users or not self._by_class:
            return users
        name = resource_class_name(pool.resource_class, pool.vendor_id, pool.product_id)
        return frozenset(at for at in users if (classes := self._classes[at]) is None or name in classes)


def scores(weights: Sequence[Weight], *, with_devices: bool, pci_weight_multiplier: float) -> list[Score]:
    """A score per weight; the higher, the better.

    A server without devices is drawn to free memory and away from devices: the two are added, and devices decide between equals. A server with devices goes
    where most of them are on the guest's nodes, of such hosts to where they are nearest to each other, then to where it breaks the
    fewest whole groups, and then to where the fewest of their kind are free, so that pairs, nodes and hosts stay whole for servers that want many;
    free memory decides only between equals, or else it would undo that. Functions count after whole devices, and a card's together as one device: a
    NIC's many must not decide where GPUs go.
    """
    memory = normalised([float(one.memory_mb) for one in weights])
    if not with_devices:
        few = normalised([-(one.devices + one.parts) for one in weights])
        away = [pci_weight_multiplier * device for device in few]
        return [(device + free, device) for device, free in zip(away, memory, strict=True)]
    devices = normalised([float(-one.devices) for one in weights])
    parts = normalised([-one.parts for one in weights])
    return [
        (
            -one.far,
            -one.distance,
            *(pci_weight_multiplier * value for value in (-one.broken, -one.broken_parts, device, part)),
            free,
        )
        for one, device, part, free in zip(weights, devices, parts, memory, strict=True)
    ]


_WORSE_WITH_DEVICES = (
    "would give it fewer devices on its own NUMA nodes",
    "would give it devices that are further apart",
    "would have to break a whole group of devices",
    "would have to break a whole card",
    "has more free devices of the kind, which stay together",
    "has more free functions, counted in whole cards",
    "has less free memory",
)
_WORSE = ("has less free memory or more free devices", "has more free devices")


def advantage(chosen: Score, other: Score, *, with_devices: bool) -> str:
    """What speaks against the other host, to follow what it is called. With ``host_subset_size`` the other one may be the better."""
    words = _WORSE_WITH_DEVICES if with_devices else _WORSE
    told = next((word for word, mine, its in zip(words, chosen, other, strict=True) if mine != its), "is as good")
    return told if chosen >= other else "is better, but several of the best take turns"


def normalised(values: Sequence[float]) -> list[float]:
    """Spread over 0 to 1; all 0 when they are equal."""
    low, high = min(values, default=0.0), max(values, default=0.0)
    if low == high:
        return [0.0] * len(values)
    return [(value - low) / (high - low) for value in values]
