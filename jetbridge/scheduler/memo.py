"""Caches filter results for equivalent hosts and requests."""

from __future__ import annotations

import json
from collections import OrderedDict
from collections.abc import Callable, Hashable, Iterable, Sequence
from dataclasses import dataclass
from itertools import chain

from jetbridge.model.host_state import Fingerprint, HostState
from jetbridge.model.request_spec import RequestSpec
from jetbridge.model.server_group import AFFINITY_HINTS
from jetbridge.numa.serial import guest_topology_to_json
from jetbridge.pci.request import PciRequest
from jetbridge.reasons import Reason
from jetbridge.scheduler.filters.base import HostFilter, ValueFilter
from jetbridge.scheduler.filters.subset import SubsetFilter
from jetbridge.scheduler.fleet import Fleet, Looks
from jetbridge.scheduler.places import Places, mask_of, union
from jetbridge.scheduler.weighers import Weigher, Weight

MOST_ANSWERS = 200_000
"""The maximum number of cached results over all requests. Each takes a few hundred bytes."""

Sees = Callable[[HostState], Hashable | None]


@dataclass(frozen=True, eq=False, slots=True)
class Answer:
    """The result for a set of equivalent hosts. Compared by identity.

    Refused hosts have a ``filter`` and a ``reason``. Hosts that passed have a ``weight``.
    """

    filter: str | None
    reason: Reason | None
    weight: Weight | None


class Question:
    """The cached filter results for one kind of request. Without ``remember``, every host is checked every time."""

    def __init__(
        self, filters: Sequence[HostFilter], spec: RequestSpec, *, packing: bool = False, remember: bool = True
    ) -> None:
        self.filters = filters
        self.spec = spec
        self._weigher = Weigher(spec, packing=packing)
        self._per_host = [
            (one, one.sees if remember and isinstance(one, ValueFilter) else None)
            for one in filters
            if not isinstance(one, SubsetFilter)
        ]
        self._by_value = all(sees is not None for _, sees in self._per_host)
        self._known: dict[Fingerprint, Answer] = {}
        self._parts: dict[Hashable, Reason | None] = {}
        # Equal results are interned, so that there are few objects to count and sort.
        self._refusals: dict[tuple[str, Reason], Answer] = {}
        self._passes: dict[Weight, Answer] = {}
        # The fingerprints of the previous fleet, and the mask of its hosts for each result.
        self._looks: Looks = ()
        self._masks: dict[Answer, int] = {}

    def __len__(self) -> int:
        return len(self._known) + len(self._parts)

    def answers(self, fleet: Fleet) -> dict[Answer, Places]:
        """Group all hosts by their result.

        Check each fingerprint once, and revisit only hosts changed since the last call.
        """
        if not self._by_value:
            return self.one_by_one(fleet, range(len(fleet)))
        if sum(map(len, self._looks)) == len(fleet):
            # Compute all results before updating any mask, because a filter may raise.
            moves = [
                (place, self._known[before], self._answer_of(now, fleet, place))
                for place, before, now in fleet.moved(self._looks)
            ]
            for place, old, new in moves:
                if old is not new:
                    self._move(place, old, new)
        else:
            looks = enumerate(chain.from_iterable(fleet.looks))
            self._masks = _masks((place, self._answer_of(look, fleet, place)) for place, look in looks)
        self._looks = fleet.looks
        return self._narrowed(fleet, self._masks, fleet.all)

    def _narrowed(self, fleet: Fleet, masks: dict[Answer, int], hosts: int) -> dict[Answer, Places]:
        """Apply the subset filters to ``hosts``. The first filter in the configured order gives a host its reason."""
        refused: dict[Answer, int] = {}
        remaining = hosts
        for one in self.filters:
            if not isinstance(one, SubsetFilter):
                remaining &= ~union(mask for answer, mask in masks.items() if answer.filter == one.name)
                continue
            for reason, mask in one.refusals(fleet, self.spec).items():
                if reached := mask & remaining:
                    refused[Answer(one.name, reason, None)] = reached
                    remaining ^= reached
        others = hosts ^ union(refused.values())
        narrowed = {answer: mask & others for answer, mask in masks.items()} | refused
        return {answer: Places(mask) for answer, mask in narrowed.items() if mask}

    def _answer_of(self, look: Fingerprint, fleet: Fleet, place: int) -> Answer:
        answer = self._known.get(look)
        if answer is None:
            answer = self._known[look] = self._answer(fleet[place])
        return answer

    def _move(self, place: int, before: Answer, now: Answer) -> None:
        bit = 1 << place
        self._masks[before] ^= bit
        if not self._masks[before]:
            del self._masks[before]
        self._masks[now] = self._masks.get(now, 0) | bit

    def one_by_one(self, fleet: Fleet, places: Iterable[int]) -> dict[Answer, Places]:
        """Check each of the given hosts, and group them by result."""
        masks = _masks((place, self._answer(fleet[place])) for place in places)
        return self._narrowed(fleet, masks, union(masks.values()))

    def _answer(self, state: HostState) -> Answer:
        for one, sees in self._per_host:
            reason = self._asked(one, sees, state)
            if reason is not None:
                return self._refusals.setdefault((one.name, reason), Answer(one.name, reason, None))
        heavy = self._weigher.weight(state)
        return self._passes.setdefault(heavy, Answer(None, None, heavy))

    def _asked(self, one: HostFilter, sees: Sees | None, state: HostState) -> Reason | None:
        seen = None if sees is None else sees(state)
        if seen is None:
            return one.check(state, self.spec)
        key = one.name, seen
        if key not in self._parts:
            self._parts[key] = one.check(state, self.spec)
        return self._parts[key]


def _masks(answers: Iterable[tuple[int, Answer]]) -> dict[Answer, int]:
    places: dict[Answer, list[int]] = {}
    for place, answer in answers:
        places.setdefault(answer, []).append(place)
    return {answer: mask_of(group) for answer, group in places.items()}


class Memo:
    """An LRU cache of one filter set's results, by kind of request. Not thread-safe."""

    def __init__(
        self, filters: Sequence[HostFilter], most_answers: int = MOST_ANSWERS, *, packing: bool = False
    ) -> None:
        self._filters = tuple(filters)
        self._packing = packing
        self._most = most_answers
        self._questions: OrderedDict[Hashable, Question] = OrderedDict()

    def question(self, spec: RequestSpec) -> Question:
        """Return the cached results for requests like this one.

        While the cache is over its limit, the least recently used requests are evicted, this one included.
        """
        if self._most < 1:
            return Question(self._filters, spec, packing=self._packing, remember=False)
        self._forget()
        key = asked(spec)
        if key not in self._questions:
            self._questions[key] = Question(self._filters, spec, packing=self._packing)
        self._questions.move_to_end(key)
        self._questions[key].spec = spec  # uncached filters read the project and the constraints
        return self._questions[key]

    def __len__(self) -> int:
        return sum(len(question) for question in self._questions.values())

    def _forget(self) -> None:
        while self._questions and len(self) > self._most:
            self._questions.popitem(last=False)


def asked(spec: RequestSpec) -> Hashable:
    """Return the request's cache key: all that a result may depend on, without its owner or its generated IDs."""
    flavor = spec.flavor
    return (
        (flavor.vcpus, flavor.memory_mb, flavor.root_disk_gb, flavor.ephemeral_gb, flavor.swap_mb),
        frozenset(flavor.extra_specs.items()),
        frozenset(spec.image_properties.items()),
        tuple(_asked_devices(request) for request in spec.pci_requests),
        None if spec.numa_topology is None else json.dumps(guest_topology_to_json(spec.numa_topology)),
        spec.availability_zone,
        frozenset(hint for hint in spec.hints.items() if hint[0] not in AFFINITY_HINTS),
        spec.networks,
        spec.pins_memory,
    )


def _asked_devices(request: PciRequest) -> Hashable:
    named = request.alias_name or request.requester_id
    return (
        request.alias_name,
        request.requester_id,
        None if named else request.request_id,  # refusals show the ID only for an unnamed request
        request.count,
        tuple(frozenset(properties.items()) for properties in request.spec),
        request.policy,
    )
