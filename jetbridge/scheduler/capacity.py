"""Count how many more servers of a flavor fit, by placing them with the scheduler's rules on copies of the hosts."""

from __future__ import annotations

import threading
import time
from bisect import bisect_left
from collections.abc import Hashable, Sequence
from dataclasses import dataclass, fields, replace

from jetbridge.model.context import RequestContext
from jetbridge.model.host_state import HostState
from jetbridge.model.request_spec import RequestSpec
from jetbridge.placement.client import PlacementClient
from jetbridge.placement.groups import groups_of
from jetbridge.placement.snapshot import PlacementSnapshot, ProviderTrees
from jetbridge.reasons import Reason
from jetbridge.scheduler.consume import NO_CHOICE, consumed, fitted_on
from jetbridge.scheduler.filters.base import ValueFilter
from jetbridge.scheduler.filters.subset import SubsetFilter
from jetbridge.scheduler.fleet import Fleet
from jetbridge.scheduler.memo import Memo, asked
from jetbridge.scheduler.placement import Placing
from jetbridge.scheduler.select import Choosing, Outcome, select_destinations

MAX_PER_HOST = 2**16
MAX_CACHED = 100_000
MANY_PROVIDERS = 500
REUSE_SECONDS = 60.0
"""Reading more than ``MANY_PROVIDERS`` delays Placement's other clients, so the result is reused for this long."""


@dataclass(frozen=True)
class Capacity:
    """How many servers fit. If none does, ``refusal`` is the scheduler's result for one server."""

    fits: int
    refusal: Outcome | None = None


class CapacityCounter:
    """Counts each distinct host once per flavor and caches the result. Thread-safe; never blocks scheduling."""

    def __init__(self, choosing: Choosing, placement: PlacementClient | None) -> None:
        self._choosing = choosing
        self._placement = placement
        self._memo = Memo(choosing.filters, packing=choosing.packing)
        self._cacheable = all(isinstance(each, (ValueFilter, SubsetFilter)) for each in choosing.filters)
        self._counts: dict[Hashable, dict[Hashable, int]] = {}
        self._trees = ProviderTrees(())
        self._trees_expire = 0.0
        self._lock = threading.Lock()

    def count(self, context: RequestContext, fleet: Fleet, specs: Sequence[RequestSpec]) -> list[Capacity]:
        """Count each request as if no other kind of server were started. Raises ``PlacementUnavailable``."""
        with self._lock:
            if sum(map(len, self._counts.values())) > MAX_CACHED:
                self._counts.clear()
            if self._placement is not None and any(spec.groups for spec in specs):
                self._read_trees(self._placement)
            return [self._count(context, fleet, spec) for spec in specs]

    def _read_trees(self, placement: PlacementClient) -> None:
        if time.monotonic() >= self._trees_expire:
            self._trees = ProviderTrees(placement.by("scheduler").summaries())
            if len(self._trees.by_uuid) > MANY_PROVIDERS:
                self._trees_expire = time.monotonic() + REUSE_SECONDS

    def _count(self, context: RequestContext, fleet: Fleet, spec: RequestSpec) -> Capacity:
        snapshot = None
        if self._placement is not None and spec.groups:
            snapshot = PlacementSnapshot.of(self._placement, self._trees, spec.groups)
        known = self._counts.setdefault(_request_key(spec), {})
        answers = self._memo.question(spec).answers(fleet)
        fits = 0
        for state in (fleet[place] for answer, places in answers.items() if answer.filter is None for place in places):
            key = _host_key(state, snapshot)
            if key not in known or not self._cacheable:
                known[key] = self._on_host(context, state, spec, snapshot)
            fits += known[key]
        if fits:
            return Capacity(fits)
        packing = self._choosing.packing
        placer = None if snapshot is None else lambda one: Placing(snapshot, context, one, packing, write=False).place
        outcome = select_destinations(None, fleet, [spec], self._choosing, memo=self._memo, placer=placer)
        return Capacity(0, outcome if outcome.selections is None else None)

    def _on_host(
        self, context: RequestContext, state: HostState, spec: RequestSpec, snapshot: PlacementSnapshot | None
    ) -> int:
        packing = self._choosing.packing
        sizes_only = not (spec.pci_requests or spec.numa_topology or any(group.resources for group in spec.groups))
        count = 0
        # Check the devices even if no enabled filter does, because the claim would.
        while self._passes(state, spec) and (state.pools is None or fitted_on(state, spec, packing) is not None):
            providers = NO_CHOICE
            if snapshot is not None:
                selection = Placing(snapshot, context, spec, packing).place(state)
                if isinstance(selection, Reason):
                    break
                providers = selection.providers
            # a build's I/O is temporary, so it does not limit capacity
            after = replace(consumed(state, spec, packing, providers), io_ops=state.io_ops)
            if sizes_only:
                return self._by_bisection(state, after, spec)
            state, count = after, count + 1
        return count

    def _by_bisection(self, state: HostState, after_one: HostState, spec: RequestSpec) -> int:
        """Count by binary search, for servers that only add to the host's counters. Thousands of them may fit."""
        pairs = {each.name: (getattr(state, each.name), getattr(after_one, each.name)) for each in fields(state)}
        counters = {name: (old, new - old) for name, (old, new) in pairs.items() if type(old) is int and old != new}

        def is_full(servers: int) -> bool:
            used = {name: start + step * servers for name, (start, step) in counters.items()}
            return not self._passes(replace(state, **used), spec)

        return bisect_left(range(MAX_PER_HOST), True, key=is_full)

    def _passes(self, state: HostState, spec: RequestSpec) -> bool:
        return all(each.check(state, spec) is None for each in self._choosing.filters)


def _request_key(spec: RequestSpec) -> Hashable:
    of_aliases = {group.requester_id for request in spec.pci_requests for group in groups_of(request, spec.groups)}
    groups = tuple(
        (
            group.requester_id in of_aliases or group.requester_id,  # the id of an alias request is random
            frozenset(group.resources.items()),
            (group.required, group.forbidden, group.member_of, group.outside_of),
        )
        for group in spec.groups
    )
    return asked(spec), groups


def _host_key(state: HostState, snapshot: PlacementSnapshot | None) -> Hashable:
    if snapshot is None:
        return state.fingerprint
    return state.fingerprint, snapshot.fingerprint(state.uuid, [pool.rp_uuid for pool in state.pools or ()])
