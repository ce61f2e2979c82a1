"""Finds devices for all requests of a server if there are any. It decides whether they fit, not which are best.

A matching serves the requests without regard to ``pci/rules.py``. If the result breaks a rule, the search decides on one
pool of that rule: the server must take it, or it may take neither that pool nor its equals on other cards. Each decision
is one step. The problem is NP-hard, so the steps have a bound.
"""

from __future__ import annotations

from collections import Counter, defaultdict
from collections.abc import Hashable, Iterator, Sequence
from functools import cached_property
from operator import ge
from typing import NamedTuple

from jetbridge.errors import JetbridgeError
from jetbridge.pci.choice import Choice, PoolPick
from jetbridge.pci.device import VIRTUAL
from jetbridge.pci.eligible import AffinityCells, ambiguous_providers, nodes_for
from jetbridge.pci.matcher import PoolMatcher
from jetbridge.pci.matching import Matching, members
from jetbridge.pci.pool import Pool
from jetbridge.pci.request import NumaPolicy, PciRequest, ProviderChoice
from jetbridge.pci.rules import Layout, Rule, consequences
from jetbridge.pci.supply import Supply
from jetbridge.pci.wiring import Partition

MAX_STEPS = 200
"""The bound for one server on one host, summed over the choices of NUMA nodes that do not fit."""


class GaveUp(JetbridgeError):
    """The search reached its bound without a result."""

    template = "the search for devices reached its bound"


class _Demand(NamedTuple):
    """A request, or the part of it that one of its chosen providers supplies. ``pools`` are in order of preference."""

    request_id: str
    policy: NumaPolicy
    devices: int
    pools: Sequence[int]


class _Board(NamedTuple):
    """The pools that one choice of NVLink partition rules out and requires, and its NVSwitches."""

    banned: int
    forced: int
    switches: tuple[str, ...]


class Search:
    """The requests of one server on one host. Each request must be for one device or more."""

    def __init__(self, pools: Sequence[Pool], requests: Sequence[PciRequest], providers: ProviderChoice) -> None:
        matcher = PoolMatcher(requests, providers)
        users = {id(pool): matcher.users(pool) for pool in pools}
        self._layout = Layout(pools, [pool for pool in pools if users[id(pool)]], apart=providers.apart)
        numbered = self._layout.pools
        self._sizes = [1 if providers.apart and pool.rp_uuid else pool.count for pool in numbered]
        by_preference = sorted(range(len(numbered)), key=self._contention)
        self._demands: list[_Demand] = []
        for index, request in enumerate(requests):
            matching = {number: numbered[number] for number in by_preference if index in users[id(numbered[number])]}
            self._demands += _demands(request, matching, providers)
        self._wanted = [demand.devices for demand in self._demands]
        self._rules: dict[tuple[str, ...], _Rules] = {}
        self.renew_steps()

    def renew_steps(self) -> None:
        self._steps = iter(range(MAX_STEPS))

    def _contention(self, number: int) -> int:
        """Sort key: VFs of large cards and PFs of small ones come first, so that requests for both rarely meet."""
        pool = self._layout.pools[number]
        if pool.dev_type in VIRTUAL:
            return -self._sizes[number]
        return sum(self._sizes[vfs] for vfs in members(self._layout.vfs_of(pool)))

    def find(self, cells: AffinityCells | None) -> Choice | None:
        """Return devices for a guest on these NUMA nodes, without the extras, or None if none exist. Raises ``GaveUp``."""
        matching = Matching(self._wanted, self._choices(cells), self._sizes)
        if not matching.settle(0, 0):
            return None
        unreachable = sum(1 << number for number, users in enumerate(matching.users) if not users)
        for banned, forced, switches in self._boards:
            descent = _Descent(self._layout, self._rules_with(switches), matching, self._steps)
            if not forced & unreachable and descent.succeeds(banned | unreachable, forced):
                return self._choice(matching)
        return None

    def fingerprints(self, nodes: Sequence[int]) -> list[Hashable]:
        """Return a key for each NUMA node. Exchanging two nodes with equal keys does not change whether the requests fit.

        Under the socket policy, that holds only within one socket.
        """
        layout = self._layout
        users = Matching(self._wanted, self._choices(None), self._sizes).users
        units_by_node: dict[int | None, Counter[Hashable]] = defaultdict(Counter)
        for unit, shape in zip(layout.units, self._rules_with(()).shapes, strict=True):
            places = {layout.pools[number].numa_node for number in unit}
            kind = shape, tuple((self._sizes[number], *users[number]) for number in unit)
            is_unique = len(places) > 1 or self._boards[-1].banned  # partitions tie units together
            for node in places:
                units_by_node[node][node if is_unique else kind] += 1
        return [frozenset(units_by_node[node].items()) for node in nodes]

    def _rules_with(self, switches: tuple[str, ...]) -> _Rules:
        if switches not in self._rules:
            self._rules[switches] = _Rules(self._layout, switches)
        return self._rules[switches]

    def _choices(self, cells: AffinityCells | None) -> list[Sequence[int]]:
        """Return each demand's pools that its NUMA policy allows, those on the guest's nodes first."""
        if cells is None:
            return [demand.pools for demand in self._demands]
        nodes = [pool.numa_node for pool in self._layout.pools]
        choices: list[Sequence[int]] = []
        for demand in self._demands:
            allowed = nodes_for(demand.policy, cells)
            pools = [number for number in demand.pools if allowed is None or nodes[number] in allowed]
            if demand.policy is not NumaPolicy.REQUIRED:
                pools.sort(key=lambda number: nodes[number] not in cells.chosen)
            choices.append(pools)
        return choices

    @cached_property
    def _boards(self) -> list[_Board]:
        """The free partitions that the requests could take, those that overlap the fewest others first. Then none."""
        layout = self._layout
        wired = {pool.address: pool.wiring.partitions for pool in layout.pools if pool.wiring}
        on_boards = layout.mask(address for address, partitions in wired.items() if partitions)
        known = dict.fromkeys(partition for partitions in wired.values() for partition in partitions)
        free = {partition: layout.mask(partition.gpus) for partition in known if self._could_take(partition)}
        by_overlap = sorted(free.items(), key=lambda item: sum(bool(item[1] & gpus) for gpus in free.values()))
        boards = [_Board(on_boards & ~gpus, gpus, partition.switches) for partition, gpus in by_overlap]
        return [*boards, _Board(on_boards, 0, ())]

    def _could_take(self, partition: Partition) -> bool:
        usable = self._layout.mask(partition.gpus).bit_count()
        has_switches = self._layout.functions.keys() >= set(partition.switches)
        return has_switches and usable == len(partition.gpus) <= sum(self._wanted)

    def _choice(self, matching: Matching) -> Choice:
        takes: dict[str, tuple[PoolPick, ...]] = {}
        for demand, held in zip(self._demands, matching.held, strict=True):
            picks = tuple(PoolPick(self._layout.pools[number], count) for number, count in sorted(held.items()))
            takes[demand.request_id] = takes.get(demand.request_id, ()) + picks
        return Choice(takes)


def _demands(request: PciRequest, pools: dict[int, Pool], providers: ProviderChoice) -> Iterator[_Demand]:
    """Yield the request's demands. ``pools`` are those that match it, by number."""
    chosen = providers.chosen_for(request)
    if chosen or request.request_id in providers.allowed:
        ambiguous = ambiguous_providers(pools.values())
        pools = {number: pool for number, pool in pools.items() if pool.rp_uuid not in ambiguous}
    if len(chosen) != request.count:
        yield _Demand(request.request_id, request.policy, request.count, [] if chosen else list(pools))
        return
    for provider, count in Counter(chosen).items():
        supplied = [number for number, pool in pools.items() if pool.rp_uuid == provider]
        yield _Demand(request.request_id, request.policy, count, supplied)


class _Rules:
    """The rules for a server that gets these NVSwitches. Most searches never need the ``shapes``."""

    def __init__(self, layout: Layout, switches: tuple[str, ...]) -> None:
        self._layout = layout
        self.all = layout.rules(switches)

    @cached_property
    def shapes(self) -> list[int]:
        shapes = self._layout.shapes(self.all)
        return [shapes.index(shape) for shape in shapes]


class _Descent:
    """The search for one choice of NUMA nodes and of NVLink partition. It leaves its result in ``matching``."""

    def __init__(self, layout: Layout, rules: _Rules, matching: Matching, steps: Iterator[int]) -> None:
        self._layout = layout
        self._rules = rules
        self._matching = matching
        self._steps = steps

    def succeeds(self, banned: int, forced: int) -> bool:
        """Return whether valid devices exist that include each pool of ``forced``, and none of ``banned``."""
        while decided := consequences(self._rules.all, banned, forced):
            banned, forced = decided
            if not self._matching.settle(banned, forced):
                return False
            broken = next((rule for rule in self._rules.all if rule.is_broken(self._matching.used)), None)
            if broken is None:
                return True
            if self._supply.is_short(banned):
                return False
            if next(self._steps, None) is None:
                raise GaveUp
            pool, equals = self._next_decision(broken, banned, forced)
            if self.succeeds(banned, forced | pool):
                return True
            banned |= equals
        return False

    @cached_property
    def _supply(self) -> Supply:
        return Supply(self._layout, self._matching)

    def _next_decision(self, broken: Rule, banned: int, forced: int) -> tuple[int, int]:
        """Return the pool to take, and those to ban if that fails.

        If a solution has the same pool of an equal unit, exchanging the two units gives a solution with this one. That
        also holds if the other is a card with more VFs, so the decision is on the card with the fewest.
        """
        number = next(members(broken.pool & ~forced or broken.needs & ~banned))
        own, alike = next((unit, units) for units in self._kinds for unit in units if number in unit)
        place = number - own.start
        width = (1 << len(own)) - 1
        states = {unit: (banned >> unit.start & width, forced >> unit.start & width) for unit in alike}
        sizes = {unit: self._matching.sizes[unit.start : unit.stop] for unit in alike if states[unit] == states[own]}
        smallest = min(sizes, key=sizes.__getitem__)
        at_least = [unit for unit in sizes if all(map(ge, sizes[unit], sizes[smallest]))]
        return 1 << smallest[place], sum(1 << unit[place] for unit in at_least)

    @cached_property
    def _kinds(self) -> list[list[range]]:
        """The units, grouped so that those of a group serve the same requests under the same rules.

        Only units that consist of one function and its VFs may differ in size.
        """
        kinds: dict[Hashable, list[range]] = defaultdict(list)
        for unit, shape in zip(self._layout.units, self._rules.shapes, strict=True):
            users = tuple(map(tuple, self._matching.users[unit.start : unit.stop]))
            is_one_card = len({self._layout.pools[number].address for number in unit}) == 1
            sizes = None if is_one_card else tuple(self._matching.sizes[unit.start : unit.stop])
            kinds[shape, users, sizes].append(unit)
        return list(kinds.values())
