"""Summarises a request's candidate devices for the NUMA search.

A pool's ``users`` are the indexes of the requests that could use it. A cell is a host NUMA node.
"""

from __future__ import annotations

from collections import Counter, defaultdict
from collections.abc import Callable, Hashable, Iterator, Mapping, Sequence
from dataclasses import dataclass, replace
from functools import cache
from itertools import combinations, islice

from jetbridge.numa.search import Demand
from jetbridge.numa.topology import HostCell
from jetbridge.pci.device import VIRTUAL
from jetbridge.pci.fit import Refusal
from jetbridge.pci.matcher import PoolMatcher
from jetbridge.pci.pool import Level, Pool
from jetbridge.pci.request import NumaPolicy, PciRequest, ProviderChoice
from jetbridge.reasons import Reason

MAX_TOGETHER = 3
"""The largest subset of request kinds whose demand is summed for pruning. The full set is also summed."""

MAX_DEMANDS = 100
"""The maximum number of summed demands. With many kinds of requests, some subsets are skipped."""


class Devices:
    """The pools of one host that the requests of one server could use."""

    def __init__(self, pools: Sequence[Pool], requests: Sequence[PciRequest], providers: ProviderChoice | None) -> None:
        self._requests = requests
        matcher = PoolMatcher(requests, providers)
        self._users = [(pool, users) for pool in pools if (users := matcher.users(pool))]
        self.pools = tuple(pool for pool, _ in self._users)
        self.request_count = len(requests)
        self.by_socket = any(request.policy is NumaPolicy.SOCKET for request in requests)

    @property
    def partly_joined(self) -> bool:
        """Whether a request's candidates differ in their fabric, such as NVLink.

        If so, the choice of host nodes for a multi-node guest affects how well its devices are connected.
        """
        return any(len({pool.places.get(Level.FABRIC) for pool in pools}) > 1 for _, pools in self.by_request())

    def by_request(self) -> list[tuple[int, Sequence[Pool]]]:
        """Return each request's device count and the pools that could serve it."""
        return [
            (request.count, [pool for pool, users in self._users if index in users])
            for index, request in enumerate(self._requests)
        ]

    # --- necessary conditions for a placement

    def demands(self, cells: Sequence[HostCell]) -> list[Demand]:
        """Return lower bounds on the devices that the chosen host nodes must have, for pruning the search.

        Each bound gives the requests weights. A device is worth the weight of the heaviest request that could use it,
        and a card is worth its PF or its VFs, whichever is more. The requests cannot all be served if the reachable
        devices are worth less than the weighted demand.
        """
        cards: dict[tuple[int | None, str], list[_PoolSupply]] = {}
        for pool, users in self._users:
            near_enough = (
                self._requests_allowing_remote(pool, users),
                self._requests_allowing_remote(pool, users, NumaPolicy.SOCKET),
                users,
            )
            supply = _PoolSupply(pool.dev_type in VIRTUAL, pool.count, near_enough)
            cards.setdefault((pool.numa_node, pool.address), []).append(supply)
        kinds = Counter((node, tuple(card)) for (node, _), card in cards.items())
        all_weights = islice(self._weights([card for _, card in kinds]), MAX_DEMANDS)
        demands = (self._demand(weights, kinds, cells) for weights in all_weights)
        return [demand for demand in demands if demand.wanted > 0]  # every placement meets the others

    def _demand(self, weights: Mapping[int, int], cards: Counter[_CardOnNode], cells: Sequence[HostCell]) -> Demand:
        @cache
        def heaviest(users: frozenset[int]) -> int:
            return max([weight for index, weight in weights.items() if index in users], default=0)

        wanted = sum(weight * self._requests[index].count for index, weight in weights.items())
        by_node: dict[int | None, int] = defaultdict(int)
        by_socket: dict[int | None, int] = defaultdict(int)
        sockets = {cell.id: cell.socket for cell in cells}
        for (node, card), count in cards.items():
            far, on_socket, near = _weighted_supply(card, heaviest)
            wanted -= far * count
            if node is not None and node in sockets:
                by_node[node] += (near - on_socket) * count
                by_socket[sockets[node]] += (on_socket - far) * count
        shared = tuple([by_socket[cell.socket] for cell in cells]) if any(by_socket.values()) else ()
        return Demand(wanted, tuple([by_node[cell.id] for cell in cells]), shared)

    def _requests_allowing_remote(self, pool: Pool, users: frozenset[int], *more: NumaPolicy) -> frozenset[int]:
        """Return the requests whose policy allows the pool from another node. ``more`` adds policies to accept."""
        policies = {NumaPolicy.PREFERRED, *more} | ({NumaPolicy.LEGACY} if pool.numa_node is None else set())
        return frozenset(at for at in users if self._requests[at].policy in policies)

    def _weights(self, cards: Sequence[Sequence[_PoolSupply]]) -> Iterator[Mapping[int, int]]:
        """Yield weights by request index, for subsets of the requests, since a subset alone may be unsatisfiable.

        Requests that take whole cards are also weighted by a card's number of VFs.
        """
        supplies = [supply for card in cards for supply in card]
        groups: dict[Hashable, list[int]] = {}
        for at in range(len(self._requests)):
            groups.setdefault(tuple(at in users for supply in supplies for users in supply.users), []).append(at)
        as_vfs = frozenset[int]().union(*(supply.users[-1] for supply in supplies if supply.part))
        parts = {sum(supply.count for supply in card if supply.part) for card in cards if not all(s.part for s in card)}
        whole_card_weights = {1, min(parts - {0}, default=1), max(parts, default=1)} - {0}
        for size in dict.fromkeys([1, len(groups), *range(2, min(MAX_TOGETHER, len(groups)) + 1)]):
            for chosen in combinations(groups.values(), size):
                members = [at for group in chosen for at in group]
                for weight in {1} if as_vfs.issuperset(members) else whole_card_weights:
                    yield {at: 1 if at in as_vfs else weight for at in members}

    # --- refusals ---------------------------------------------------------------------------------

    def explained(self, refusal: Refusal) -> Refusal:
        """Add a reason for devices that policy required rejects because they have no NUMA node.

        That reason comes first if the refused request has no other devices.
        """
        first, last = [], []
        decisive = refusal.reasons[0]
        for index, request in enumerate(self._requests):
            usable = [pool for pool, users in self._users if index in users]
            without_node = sorted(pool.address for pool in usable if pool.numa_node is None)
            if request.policy is NumaPolicy.REQUIRED and without_node:
                name = request.alias_name or request.requester_id
                reason = Reason(
                    "pci.numa",
                    f"policy required refuses devices without a NUMA node: {', '.join(without_node)}",
                    request=name,
                    hint="use the policy legacy or preferred, or a firmware that reports the device's node",
                )
                if len(without_node) == len(usable) and (decisive.rule, decisive.request) == (reason.rule, name):
                    first.append(replace(reason, before=decisive.before, after=decisive.after))
                else:
                    last.append(reason)
        return Refusal((*first, *refusal.reasons, *last))


@dataclass(frozen=True)
class _PoolSupply:
    """The free devices of one pool of a card. ``part`` is set for VFs.

    ``users`` are the requests that could use them if the guest is anywhere, on the card's socket, or on its node.
    """

    part: bool
    count: int
    users: tuple[frozenset[int], frozenset[int], frozenset[int]]


_CardOnNode = tuple[int | None, tuple[_PoolSupply, ...]]


def _weighted_supply(card: Sequence[_PoolSupply], heaviest: Callable[[frozenset[int]], int]) -> Iterator[int]:
    """Return the card's worth to a guest that is elsewhere, on the card's socket, and on the card's node."""
    whole, parts = [0, 0, 0], [0, 0, 0]
    for supply in card:
        worth = parts if supply.part else whole
        for distance, users in enumerate(supply.users):
            worth[distance] += supply.count * heaviest(users)
    return map(max, whole, parts)
