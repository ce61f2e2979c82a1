"""Filters that select a subset of the fleet at once, instead of testing each host.

Their results depend on the project, the aggregates or other servers. Keeping them out of the cache of capacity results
lets all projects share that cache.
"""

from __future__ import annotations

from abc import ABC, abstractmethod
from collections.abc import Collection, Hashable, Iterable, Mapping

from jetbridge.model.host_state import HostState
from jetbridge.model.request_spec import RequestSpec
from jetbridge.reasons import Reason
from jetbridge.scheduler.fleet import Fleet, positions_of

Refusals = Mapping[Reason, int]
"""The mask of the hosts that are refused for each reason."""

MAX_CACHED = 4096
"""Results cached per filter."""


class SubsetFilter(ABC):
    @property
    def name(self) -> str:
        return type(self).__name__

    @abstractmethod
    def check(self, state: HostState, spec: RequestSpec) -> Reason | None:
        """Return why one host is refused."""

    @abstractmethod
    def refusals(self, fleet: Fleet, spec: RequestSpec) -> Refusals:
        """Return the result of ``check`` for the whole fleet."""

    def check_groups(self, fleet: Fleet, spec: RequestSpec, masks: Iterable[int]) -> Refusals:
        """Check one host of each mask. All hosts of a mask must have the same result."""
        found: dict[Reason, int] = {}
        for mask in masks:
            if mask and (reason := self.check(fleet[mask.bit_length() - 1], spec)) is not None:
                found[reason] = found.get(reason, 0) | mask
        return found

    def check_named(self, fleet: Fleet, spec: RequestSpec, hosts: Collection[str]) -> Refusals:
        """Check each named host. All other hosts must have the same result."""
        named = fleet.named(hosts)
        return self.check_groups(fleet, spec, [fleet.all ^ named, *(1 << position for position in positions_of(named))])


class ProfileFilter(SubsetFilter):
    """Reads only ``HostState.profile``, which boots do not change. Results are cached until a profile changes."""

    def __init__(self) -> None:
        self._cache: tuple[object, dict[Hashable, Refusals]] = (None, {})

    @abstractmethod
    def request_inputs(self, spec: RequestSpec) -> Hashable:
        """Return the part of the request that the result depends on."""

    def refusals(self, fleet: Fleet, spec: RequestSpec) -> Refusals:
        profiles, results = self._cache
        if profiles is not fleet.profiles or len(results) >= MAX_CACHED:
            results = {}
            self._cache = fleet.profiles, results
        key = self.request_inputs(spec)
        if key not in results:
            results[key] = self.check_groups(fleet, spec, fleet.profiles)
        return results[key]
