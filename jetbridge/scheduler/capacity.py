"""Counts how many more servers of a flavor fit, by placing them with the scheduler's rules on copies of the hosts.

A promise is capacity that is set aside for a waiting request or a reservation. What preemption would free counts as free.
"""

from __future__ import annotations

import threading
from bisect import bisect_left
from collections.abc import Hashable, Sequence
from dataclasses import fields, replace

from jetbridge.model.context import RequestContext
from jetbridge.model.host_state import HostState
from jetbridge.model.request_spec import RequestSpec
from jetbridge.placement.snapshot import PlacementSnapshot, ProviderTrees
from jetbridge.reasons import Reason
from jetbridge.scheduler.allocation import Allocator
from jetbridge.scheduler.cache import request_key
from jetbridge.scheduler.consume import NO_CHOICE, consumed, predict_fit
from jetbridge.scheduler.filters.base import ValueFilter
from jetbridge.scheduler.filters.subset import SubsetFilter
from jetbridge.scheduler.fleet import Fleet, union
from jetbridge.scheduler.provider_view import ProviderView
from jetbridge.scheduler.queue.guard import Guard
from jetbridge.scheduler.select import (
    HostLimits,
    Outcome,
    SelectionOptions,
    select_destinations,
    with_fleet_facts,
)

MAX_PER_HOST = 2**16
MAX_CACHED = 100_000

Capacity = tuple[int, Outcome | None]
"""How many servers fit, and if none does, the refusal of one server."""


class CapacityCounter:
    """Counts each distinct host once per flavor and caches the result. Thread-safe; never blocks scheduling."""

    def __init__(self, options: SelectionOptions, view: ProviderView | None) -> None:
        self._options = options
        self._view = view
        self._cache = options.new_cache()
        self._cacheable = all(isinstance(each, (ValueFilter, SubsetFilter)) for each in options.filters)
        self._counts: dict[Hashable, dict[Hashable, int]] = {}
        self._lock = threading.Lock()

    def count(
        self, context: RequestContext, fleet: Fleet, specs: Sequence[RequestSpec], guard: Guard | None = None
    ) -> list[Capacity]:
        """Count each request as if no other kind of server were started. Raises ``PlacementUnavailable``."""
        trees = self._view.current() if self._view and any(spec.groups for spec in specs) else ProviderTrees(())
        with self._lock:
            if sum(map(len, self._counts.values())) > MAX_CACHED:
                self._counts.clear()
            return [self._count(context, fleet, with_fleet_facts(spec, fleet), trees, guard) for spec in specs]

    def _count(
        self, context: RequestContext, fleet: Fleet, spec: RequestSpec, trees: ProviderTrees, guard: Guard | None
    ) -> Capacity:
        snapshot = PlacementSnapshot.of(self._view.client, trees, spec.groups) if self._view and spec.groups else None
        known = self._counts.setdefault(request_key(spec), {})
        preempted = {each.host: each for each in guard.without_preemptible(spec)} if guard else {}
        fleet = fleet.changed(each for each in preempted.values() if fleet.get(each.compute_node_id))
        passed = union(mask for result, mask in self._cache.get(spec).run(fleet).items() if result.filter is None)
        counts: dict[str, int] = {}
        for state in fleet.states(passed):
            source = None if state.host in preempted else snapshot  # Placement still counts the preemptible servers
            key = _host_key(state, source)
            if key not in known or not self._cacheable:
                known[key] = self._count_on_host(context, state, spec, source)
            counts[state.host] = known[key]
        if guard is not None:
            counts |= guard.capacity(spec, lambda host: counts.get(host, 0))
        if fits := sum(counts.values()):
            return fits, None
        packing = self._options.packing
        allocator = (
            None if snapshot is None else lambda one: Allocator(snapshot, context, one, packing, write=False).allocate
        )
        limits = HostLimits(promised=guard.refusals if guard else None)
        outcome = select_destinations(None, fleet, [spec], self._options, limits, self._cache, allocator)
        return 0, outcome if outcome.selections is None else None

    def _count_on_host(
        self, context: RequestContext, state: HostState, spec: RequestSpec, snapshot: PlacementSnapshot | None
    ) -> int:
        packing = self._options.packing
        sizes_only = not (spec.pci_requests or spec.numa_topology or any(group.resources for group in spec.groups))
        count = 0
        # Check the devices even if no enabled filter does, because the claim would.
        while self._passes(state, spec) and (state.pools is None or predict_fit(state, spec, packing) is not None):
            providers = NO_CHOICE
            if snapshot is not None:
                selection = Allocator(snapshot, context, spec, packing).allocate(state)
                if isinstance(selection, Reason):
                    break
                providers = selection.providers
            # a build's I/O is temporary, so it does not limit capacity
            after = replace(consumed(state, spec, packing, providers), io_ops=state.io_ops)
            if sizes_only:
                return self._count_by_bisection(state, after, spec)
            state, count = after, count + 1
        return count

    def _count_by_bisection(self, state: HostState, after_one: HostState, spec: RequestSpec) -> int:
        """Count by binary search, for servers that only add to the host's counters. Thousands of them may fit."""
        pairs = {each.name: (getattr(state, each.name), getattr(after_one, each.name)) for each in fields(state)}
        counters = {name: (old, new - old) for name, (old, new) in pairs.items() if type(old) is int and old != new}

        def is_full(servers: int) -> bool:
            used = {name: start + step * servers for name, (start, step) in counters.items()}
            return not self._passes(replace(state, **used), spec)

        return bisect_left(range(MAX_PER_HOST), True, key=is_full)

    def _passes(self, state: HostState, spec: RequestSpec) -> bool:
        return all(each.check(state, spec) is None for each in self._options.filters)


def _host_key(state: HostState, snapshot: PlacementSnapshot | None) -> Hashable:
    if snapshot is None:
        return state.fingerprint
    return state.fingerprint, snapshot.fingerprint(state.uuid, [pool.rp_uuid for pool in state.pools or ()])
