"""Runs the filters and the weigher on a fleet, and caches the results for equivalent hosts and requests.

A set of hosts is an integer bit mask (see ``fleet.py``). A filter's ``sees`` method returns its cache key for a host.
"""

from __future__ import annotations

import json
from collections import OrderedDict
from collections.abc import Callable, Hashable, Iterable, Sequence
from dataclasses import dataclass

from jetbridge.model.host_state import Fingerprint, HostState
from jetbridge.model.request_spec import RequestSpec
from jetbridge.model.server_group import AFFINITY_HINTS
from jetbridge.numa.serial import guest_topology_to_json
from jetbridge.pci.request import PciRequest
from jetbridge.reasons import Reason
from jetbridge.scheduler.devices import device_groups, has_traits
from jetbridge.scheduler.filters.base import HostFilter, ValueFilter
from jetbridge.scheduler.filters.subset import SubsetFilter
from jetbridge.scheduler.fleet import Fleet, differences, mask_of, positions_of, union
from jetbridge.scheduler.weighers import Weigher, Weight

MAX_RESULTS = 200_000
"""The maximum number of cached results over all requests. Each takes a few hundred bytes."""


@dataclass(frozen=True, eq=False, slots=True)
class FilterResult:
    """The result for a set of equivalent hosts. Compared by identity.

    Refused hosts have a ``filter`` and a ``reason``. Hosts that passed have a ``weight``, and ``has_traits`` if their
    cards are known to have the requested traits.
    """

    filter: str | None
    reason: Reason | None
    weight: Weight | None = None
    has_traits: bool = True


Results = dict[FilterResult, int]
"""The mask of the hosts that have each result."""


class FilterPass:
    """Checks hosts for one kind of request. Without ``cached``, every host is checked every time."""

    def __init__(
        self, filters: Sequence[HostFilter], spec: RequestSpec, *, packing: bool = False, cached: bool = True
    ) -> None:
        self.filters = filters
        self.spec = spec
        self._weigher = Weigher(spec, packing=packing)
        self._device_groups = device_groups(spec)
        self._per_host = [
            (one, one.sees if cached and isinstance(one, ValueFilter) else None)
            for one in filters
            if not isinstance(one, SubsetFilter)
        ]
        self._cacheable = all(sees is not None for _, sees in self._per_host)
        self._by_fingerprint: dict[Fingerprint, FilterResult] = {}
        self._by_filter: dict[Hashable, Reason | None] = {}
        self._interned: dict[Hashable, FilterResult] = {}  # so that there are few objects to count and sort
        self._last_fingerprints: Sequence[Sequence[Fingerprint]] = ()
        self._last_results: Results = {}

    def __len__(self) -> int:
        return len(self._by_fingerprint) + len(self._by_filter)

    def run(self, fleet: Fleet) -> Results:
        """Check each fingerprint once, and revisit only the hosts that changed since the last call."""
        if not self._cacheable:
            return self.run_on(fleet, fleet.all)
        if sum(map(len, self._last_fingerprints)) != len(fleet):
            self._last_results = _masks_by_result(enumerate(map(self._cached_check, fleet)))
        else:
            # Compute all results before updating any mask, because a filter may raise.
            changes = [
                (1 << position, self._by_fingerprint[old], self._cached_check(fleet[position]))
                for position, old, _ in differences(self._last_fingerprints, fleet.fingerprints)
            ]
            results = self._last_results
            for bit, old, new in changes:
                results[new] = results.get(new, 0) ^ bit
                results[old] ^= bit
                if not results[old]:
                    del results[old]
        self._last_fingerprints = fleet.fingerprints
        return self._with_subset_filters(fleet, self._last_results, fleet.all)

    def run_on(self, fleet: Fleet, hosts: int) -> Results:
        """Check each host of a mask."""
        results = _masks_by_result((position, self._check(fleet[position])) for position in positions_of(hosts))
        return self._with_subset_filters(fleet, results, hosts)

    def _with_subset_filters(self, fleet: Fleet, results: Results, hosts: int) -> Results:
        """Apply the subset filters. The first filter in the configured order gives a host its reason."""
        refused: Results = {}
        remaining = hosts
        for one in self.filters:
            if not isinstance(one, SubsetFilter):
                remaining &= ~union(mask for result, mask in results.items() if result.filter == one.name)
                continue
            for reason, mask in one.refusals(fleet, self.spec).items():
                if reached := mask & remaining:
                    refused[FilterResult(one.name, reason)] = reached
                    remaining ^= reached
        return restrict_to_hosts(results, hosts ^ union(refused.values())) | refused

    def _cached_check(self, state: HostState) -> FilterResult:
        result = self._by_fingerprint.get(state.fingerprint)
        if result is None:
            result = self._by_fingerprint[state.fingerprint] = self._check(state)
        return result

    def _check(self, state: HostState) -> FilterResult:
        for one, sees in self._per_host:
            reason = self._check_filter(one, sees, state)
            if reason is not None:
                return self._interned.setdefault((one.name, reason), FilterResult(one.name, reason))
        weight_and_traits = self._weigher.weight(state), has_traits(state, self._device_groups)
        return self._interned.setdefault(weight_and_traits, FilterResult(None, None, *weight_and_traits))

    def _check_filter(
        self, one: HostFilter, sees: Callable[[HostState], Hashable | None] | None, state: HostState
    ) -> Reason | None:
        seen = None if sees is None else sees(state)
        if seen is None:
            return one.check(state, self.spec)
        key = one.name, seen
        if key not in self._by_filter:
            self._by_filter[key] = one.check(state, self.spec)
        return self._by_filter[key]


def restrict_to_hosts(results: Results, hosts: int) -> Results:
    return {result: kept for result, mask in results.items() if (kept := mask & hosts)}


def _masks_by_result(results: Iterable[tuple[int, FilterResult]]) -> Results:
    positions: dict[FilterResult, list[int]] = {}
    for position, result in results:
        positions.setdefault(result, []).append(position)
    return {result: mask_of(group) for result, group in positions.items()}


class FilterCache:
    """An LRU cache of one filter set's passes, by kind of request. Not thread-safe."""

    def __init__(self, filters: Sequence[HostFilter], max_results: int = MAX_RESULTS, *, packing: bool = False) -> None:
        self._filters = tuple(filters)
        self._packing = packing
        self._max_results = max_results
        self._passes: OrderedDict[Hashable, FilterPass] = OrderedDict()

    def get(self, spec: RequestSpec) -> FilterPass:
        """Return the pass for requests like this one. First evict the least recently used while over the limit."""
        if self._max_results < 1:
            return FilterPass(self._filters, spec, packing=self._packing, cached=False)
        while len(self) > self._max_results:
            self._passes.popitem(last=False)
        key = request_key(spec)
        if key not in self._passes:
            self._passes[key] = FilterPass(self._filters, spec, packing=self._packing)
        self._passes.move_to_end(key)
        self._passes[key].spec = spec  # uncached filters read the project and the constraints
        return self._passes[key]

    def __len__(self) -> int:
        return sum(map(len, self._passes.values()))


def request_key(spec: RequestSpec) -> Hashable:
    """Return the cache key: the request without its owner and its generated IDs."""
    flavor, origin = spec.flavor, spec.constraints.origin
    return (
        (flavor.vcpus, flavor.memory_mb, flavor.root_disk_gb, flavor.ephemeral_gb, flavor.swap_mb),
        frozenset(flavor.extra_specs.items()),
        frozenset(spec.image_properties.items()),
        tuple(map(_pci_key, spec.pci_requests)),
        tuple((group.suffixed, group.key) for group in spec.groups),
        None if spec.numa_topology is None else json.dumps(guest_topology_to_json(spec.numa_topology)),
        spec.availability_zone,
        frozenset(hint for hint in spec.hints.items() if hint[0] not in AFFINITY_HINTS),
        spec.networks,
        (spec.project_id, spec.required_shares) if spec.required_shares else None,
        spec.constraints.device_classes,
        spec.project_id if spec.constraints.has_kept_drives else None,
        (spec.prefers_uefi, origin.has_run, origin.has_any_image, origin.hardware_version, origin.can_change_firmware),
        spec.constraints.tolerated_platforms,
    )


def _pci_key(request: PciRequest) -> Hashable:
    named = request.alias_name or request.requester_id
    return (
        request.alias_name,
        request.requester_id,
        None if named else request.request_id,  # refusals show the ID only for an unnamed request
        request.count,
        tuple(frozenset(properties.items()) for properties in request.spec),
        request.policy,
    )
