"""Assigns guest NUMA nodes to host nodes without trying every permutation.

Host nodes that fit the same guest nodes and have equivalent devices form a class. Success depends only on the number of
nodes taken from each class, so a failed combination is tried once. Sockets with the same classes are interchangeable. A
branch is pruned when the remaining nodes cannot hold the guest or supply its required devices.

In this module, ``guest`` and ``host`` are indexes of NUMA nodes, and a group is a CPU socket.
"""

from __future__ import annotations

from collections.abc import Callable, Hashable, Iterable, Iterator, Sequence
from dataclasses import dataclass
from functools import cached_property
from typing import TypeVar

from jetbridge.errors import JetbridgeError

Result = TypeVar("Result")

MAX_PLACEMENTS = 512
"""The maximum number of placements whose devices are fitted. Real hosts have far fewer classes of nodes."""

MAX_WAYS = 20_000
"""The maximum number of partial placements examined."""

MAX_CHECKS = 100_000
"""The maximum number of comparisons of a demand with a partial placement."""


@dataclass(frozen=True)
class Demand:
    """A minimum amount, ``wanted``, that the host nodes of a placement must supply together.

    ``has`` is each node's own supply, by index. ``shared`` is the extra supply of each node's group, counted once per
    group used. It may be empty.
    """

    wanted: int
    has: tuple[int, ...]
    shared: tuple[int, ...] = ()

    @cached_property
    def _hosts_by_supply(self) -> list[int]:
        return sorted(range(len(self.has)), key=lambda host: -self.has[host])

    def is_lost(self, placed: Sequence[int], more: int, groups: Sequence[Hashable]) -> bool:
        """Return whether ``placed`` plus the best ``more`` other nodes fall short. ``groups`` has each node's group."""
        found = sum(map(self.has.__getitem__, placed))
        if more and found < self.wanted:
            found += sum([self.has[host] for host in self._hosts_by_supply if host not in placed][:more])
        if self.shared and found < self.wanted:
            shared = dict(zip(groups, self.shared, strict=True))
            found += sum([shared.pop(groups[host], 0) for host in placed])
            found += sum(sorted(shared.values(), reverse=True)[:more])
        return found < self.wanted


class SearchBound(JetbridgeError):
    """The search reached its bound without a result."""

    template = "the search for a placement reached its bound"


def find_placement(
    fits: Sequence[Sequence[bool]],
    classes: Sequence[Hashable],
    accept: Callable[[Sequence[int]], Result | None],
    max_placements: int = MAX_PLACEMENTS,
    *,
    groups: Sequence[Hashable] | None = None,
    demands: Sequence[Demand] = (),
) -> tuple[tuple[int, ...], Result] | None:
    """Return the lexicographically first placement that ``accept`` accepts, with its result, or None.

    A placement gives each guest node its own host node and meets ``demands``. ``fits[guest][host]`` marks the possible
    pairs. ``groups`` has each host node's group; None means one group.

    ``accept`` must depend only on how many nodes of each class are taken from each group, and must treat groups of the
    same composition as interchangeable. Raises ``SearchBound``.
    """
    guests, hosts = len(fits), len(classes)
    groups = groups or [None] * hosts
    signatures = [
        (tuple(row[host] for row in fits), *((one.has[host], one.shared and one.shared[host]) for one in demands))
        for host in range(hosts)
    ]
    # ``alike`` detects placements that ``accept`` cannot tell apart.
    alike = _Symmetry(groups, list(zip(classes, signatures, strict=True)))
    failed_states: set[Hashable] = set()
    # Coarser classes for pruning, based only on ``fits`` and the demands.
    plain = _Symmetry(groups if any(demand.shared for demand in demands) else [None] * hosts, signatures)
    feasible: dict[Hashable, bool] = {}
    pruning = _Pruning(demands, groups)
    examined = 0

    def can_complete(placed: tuple[int, ...]) -> bool:
        """Return whether the partial placement can be completed so that it meets all demands."""
        state = plain.state(placed)
        if state not in feasible:
            if len(feasible) == MAX_WAYS or pruning.checks > MAX_CHECKS:
                raise SearchBound
            rest = fits[len(placed) :]
            feasible[state] = (
                not pruning.is_lost(placed, len(rest))
                and matchable(rest, frozenset(placed))
                and (not rest or not demands or any(map(can_complete, extensions(placed, plain.classes))))
            )
        return feasible[state]

    def extensions(placed: tuple[int, ...], classes: Sequence[int]) -> Iterator[tuple[int, ...]]:
        """Yield ``placed`` extended by a host node for the next guest node, trying only the first of each class."""
        tried: set[int] = set()
        for host, fit in enumerate(fits[len(placed)]):
            if fit and host not in placed and classes[host] not in tried:
                tried.add(classes[host])
                yield (*placed, host)

    def descend(placed: tuple[int, ...]) -> tuple[tuple[int, ...], Result] | None:
        nonlocal examined
        state = alike.state(placed)
        if state in failed_states or not can_complete(placed):
            return None
        if len(placed) == guests:
            examined += 1
            if examined > max_placements:
                raise SearchBound
            result = accept(placed)
            if result is not None:
                return placed, result
        else:
            # For two equal guest nodes, an earlier branch has tried the lower host node first.
            lowest = placed[-1] if placed and fits[len(placed)] == fits[len(placed) - 1] else 0
            for deeper in extensions(placed, alike.classes):
                found = descend(deeper) if deeper[-1] >= lowest else None
                if found is not None:
                    return found
        # The counts per class imply the depth, so they identify the state.
        failed_states.add(state)
        return None

    return descend(())


class _Pruning:
    """Compares placements with the demands. Most demands never decide anything.

    A partial placement is therefore compared only with those that have ruled out a complete one.
    """

    def __init__(self, demands: Sequence[Demand], groups: Sequence[Hashable]) -> None:
        self._groups = groups
        self._untried = list(dict.fromkeys(demands))
        self._decisive: list[Demand] = []
        self.checks = 0

    def is_lost(self, placed: Sequence[int], more: int) -> bool:
        self.checks += len(self._decisive)
        if any(demand.is_lost(placed, more, self._groups) for demand in self._decisive):
            return True
        if more:
            return False
        self.checks += len(self._untried)
        for demand in self._untried:
            if demand.is_lost(placed, more, self._groups):
                self._untried.remove(demand)
                self._decisive.append(demand)
                return True
        return False


class _Symmetry:
    """Detects placements that differ only by swapping equivalent nodes within a group, or equivalent groups.

    ``classes`` gives each host node a number that identifies its group and fingerprint.
    """

    def __init__(self, groups: Sequence[Hashable], fingerprints: Sequence[Hashable]) -> None:
        kinds = list(zip(groups, fingerprints, strict=True))
        numbers = {kind: number for number, kind in enumerate(dict.fromkeys(kinds))}
        self.classes = [numbers[kind] for kind in kinds]
        fingerprint_numbers = {fingerprint: number for number, fingerprint in enumerate(dict.fromkeys(fingerprints))}
        self._fingerprints = [fingerprint_numbers[fingerprint] for fingerprint in fingerprints]
        self._groups = groups
        members = self._by_group(range(len(groups)))
        shapes = list(members.values())
        self._shapes = {group: shapes.index(shape) for group, shape in members.items()}

    def state(self, placed: Iterable[int]) -> Hashable:
        """Return a key that is equal for equivalent placements."""
        return tuple(sorted([(self._shapes[group], *taken) for group, taken in self._by_group(placed).items()]))

    def _by_group(self, hosts: Iterable[int]) -> dict[Hashable, list[int]]:
        """Return the sorted fingerprints of these host nodes, by group."""
        by_group: dict[Hashable, list[int]] = {}
        for host in sorted(hosts, key=self._fingerprints.__getitem__):
            by_group.setdefault(self._groups[host], []).append(self._fingerprints[host])
        return by_group


def matchable(fits: Sequence[Sequence[bool]], closed: frozenset[int]) -> bool:
    """Return whether every row can have its own column outside ``closed``, using Kuhn's augmenting paths."""
    owner: dict[int, int] = {}

    def augment(guest: int, visited: set[int]) -> bool:
        for host, works in enumerate(fits[guest]):
            if works and host not in closed and host not in visited:
                visited.add(host)
                if host not in owner or augment(owner[host], visited):
                    owner[host] = guest
                    return True
        return False

    return all(augment(guest, set()) for guest in range(len(fits)))
