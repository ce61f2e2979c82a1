"""Ranks the hosts that passed the filters."""

from __future__ import annotations

from collections.abc import Hashable, Sequence
from dataclasses import dataclass
from typing import NamedTuple

from jetbridge.model.host_state import HostState
from jetbridge.model.request_spec import RequestSpec
from jetbridge.model.server_group import GroupPolicy
from jetbridge.numa.fit import ServerFit, fit_server
from jetbridge.pci.fit import effect
from jetbridge.pci.matcher import PoolMatcher
from jetbridge.pci.pool import Pool, free_cards
from jetbridge.pci.request import ProviderChoice
from jetbridge.placement.groups import groups_of
from jetbridge.placement.names import resource_class_name
from jetbridge.scheduler.filters.numa import numa_limits

MOST_COUNTED = 99
"""Free device counts are capped at this value, so hosts with more rank equally."""

Score = tuple[float, ...]


class Multipliers(NamedTuple):
    """The fields have the names of the options and of the aggregate properties that override them."""

    ram_weight_multiplier: float = 1.0
    cpu_weight_multiplier: float = 1.0
    disk_weight_multiplier: float = 1.0

    def overridden(self, overrides: Sequence[tuple[str, float]]) -> Multipliers:
        return self._replace(**{name: value for name, value in overrides if name in self._fields})


EQUAL = Multipliers()


@dataclass(frozen=True, slots=True)
class Weight:
    """The facts that rank a host for one request.

    - ``far`` counts the devices that would not be on the guest's NUMA nodes.
    - ``distance`` is the distance between a request's devices, summed over the requests.
    - ``broken`` and ``broken_parts`` count the free groups that the server would split, of whole devices and of
      functions.
    - ``devices`` counts the free devices of the requested kinds, or of all kinds if the server requests none.
    - ``parts`` is the free functions of those kinds, measured in whole cards.
    - ``memory_mb``, ``vcpus`` and ``disk_gb`` are the free amounts.
    """

    far: int
    distance: int
    broken: int
    broken_parts: int
    devices: int
    parts: float
    memory_mb: int
    vcpus: float = 0.0
    disk_gb: float = 0.0
    overrides: tuple[tuple[str, float], ...] = ()  # multipliers from the host's aggregates
    preference: float = 0.0  # how well the host suits the server group


class Weigher:
    """Weighs hosts for one request, evaluating equal device pools once. ``packing`` is the claim's NUMA node order."""

    def __init__(self, spec: RequestSpec, *, packing: bool = False) -> None:
        self._packing = packing
        self._spec = spec
        self._requests = spec.pci_requests
        self._guest = spec.numa_topology
        self._wanted = PoolMatcher(spec.pci_requests)
        # A request that Placement serves matches only devices of its resource class, whatever their vendor and product
        # IDs.
        groups = [groups_of(request, spec.groups) for request in spec.pci_requests]
        self._classes = [group[0].resources.keys() if group else None for group in groups]
        self._by_class = any(classes is not None for classes in self._classes)
        self._known: dict[Hashable, tuple[int, int, int, int, int, float]] = {}

    def weight(self, state: HostState) -> Weight:
        seen = (state.fingerprint.devices, state.fingerprint.cells if self._guest is not None else None)
        if seen not in self._known:
            self._known[seen] = self._judged(state, state.pools or ())
        free_mb = int((state.memory_mb - state.reserved_memory_mb) * state.ram_allocation_ratio) - state.memory_mb_used
        vcpus = state.vcpus * state.cpu_allocation_ratio - state.vcpus_used
        disk_gb = (state.disk_gb - state.reserved_disk_gb) * state.disk_allocation_ratio - state.disk_gb_used
        return Weight(*self._known[seen], free_mb, max(vcpus, 0), max(disk_gb, 0), state.aggregates.overrides)

    def _judged(self, state: HostState, pools: Sequence[Pool]) -> tuple[int, int, int, int, int, float]:
        """Return the device fields of a ``Weight``."""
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
            numa_limits(state, self._spec),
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


def group_preference(policy: GroupPolicy, members: int, weight: Weight, *, reserve: bool) -> float:
    """Return how well a host with this many ``members`` suits a group.

    ``reserve``: the server needs devices, and no member has a host yet.
    """
    if policy is GroupPolicy.SOFT_ANTI_AFFINITY:
        return -members
    if policy is GroupPolicy.ANTI_AFFINITY:
        return 0
    # Packing would put the first member on the host with the fewest devices left for the others.
    return weight.devices + weight.parts if reserve else members


def _free_capacity(weights: Sequence[Weight], multipliers: Multipliers) -> list[float]:
    """Sum free memory, vCPUs and disk as Nova does: each as a share of the largest value, times its multiplier.

    The sum is scaled to the largest multiplier, so that by default it cannot outweigh the device weight.
    """
    if not weights:
        return []
    factors = {overrides: multipliers.overridden(overrides) for overrides in {one.overrides for one in weights}}
    memory = max([one.memory_mb for one in weights]) or 1
    vcpus = max([one.vcpus for one in weights]) or 1
    disk = max([one.disk_gb for one in weights]) or 1
    sums = []
    for one in weights:
        of_ram, of_cpu, of_disk = factors[one.overrides]
        sums.append(of_ram * one.memory_mb / memory + of_cpu * one.vcpus / vcpus + of_disk * one.disk_gb / disk)
    scale = max(abs(factor) for three in factors.values() for factor in three)
    return [scale * value for value in normalised(sums)]


def scores(
    weights: Sequence[Weight], *, with_devices: bool, pci_weight_multiplier: float, multipliers: Multipliers = EQUAL
) -> list[Score]:
    """Return a score for each weight; higher is better. The server group's preference outranks everything else.

    A server without devices prefers free capacity and avoids hosts with free devices. The two terms are added, and the
    device term breaks ties.

    A server with devices prefers, in this order:

    - the most devices on the guest's NUMA nodes;
    - the devices nearest to each other;
    - the fewest free groups split;
    - the fewest free devices of the kind, which keeps pairs, nodes and hosts whole for large requests;
    - the most free capacity, which comes last because it would otherwise undo that packing.

    Functions rank after whole devices, and all functions of a card count as one device. Otherwise a NIC's many VFs
    would decide where GPUs go.
    """
    capacity = _free_capacity(weights, multipliers)
    if not with_devices:
        few = normalised([-(one.devices + one.parts) for one in weights])
        away = [pci_weight_multiplier * device for device in few]
        return [
            (one.preference, device + free, device) for one, device, free in zip(weights, away, capacity, strict=True)
        ]
    devices = normalised([float(-one.devices) for one in weights])
    parts = normalised([-one.parts for one in weights])
    return [
        (
            one.preference,
            -one.far,
            -one.distance,
            pci_weight_multiplier * -one.broken,
            pci_weight_multiplier * -one.broken_parts,
            pci_weight_multiplier * device,
            pci_weight_multiplier * part,
            free,
        )
        for one, device, part, free in zip(weights, devices, parts, capacity, strict=True)
    ]


_WORSE_FOR_GROUP = "suits the server group less"
_WORSE_WITH_DEVICES = (
    _WORSE_FOR_GROUP,
    "would give it fewer devices on its own NUMA nodes",
    "would give it devices that are further apart",
    "would have to break a whole group of devices",
    "would have to break a whole card",
    "has more free devices of the kind, which stay together",
    "has more free functions, counted in whole cards",
    "ranks lower by free memory, CPUs and disk",
)
_WORSE = (
    _WORSE_FOR_GROUP,
    "ranks lower by free memory, CPUs and disk, or has more free devices",
    "has more free devices",
)


def advantage(chosen: Score, other: Score, *, with_devices: bool) -> str:
    """Describe why the other host ranks lower, as a phrase that follows "the next best host".

    With ``host_subset_size`` above 1, the other host may rank higher.
    """
    words = _WORSE_WITH_DEVICES if with_devices else _WORSE
    told = next((word for word, mine, its in zip(words, chosen, other, strict=True) if mine != its), "is as good")
    return told if chosen >= other else "is better, but several of the best take turns"


def normalised(values: Sequence[float]) -> list[float]:
    """Scale the values to the range 0 to 1. Equal values all become 0."""
    low, high = min(values, default=0.0), max(values, default=0.0)
    if low == high:
        return [0.0] * len(values)
    return [(value - low) / (high - low) for value in values]
