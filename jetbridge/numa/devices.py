"""Summarises a request's candidate devices for the NUMA search."""

from __future__ import annotations

from collections import Counter
from collections.abc import Hashable, Iterator, Mapping, Sequence
from dataclasses import dataclass, replace
from itertools import combinations, islice
from math import factorial

from jetbridge.numa.search import Demand
from jetbridge.numa.topology import HostCell
from jetbridge.pci.device import VIRTUAL, DeviceType
from jetbridge.pci.fit import MOST_ORDERS, Refusal
from jetbridge.pci.pool import Level, Pool
from jetbridge.pci.request import NumaPolicy, PciRequest, ProviderChoice
from jetbridge.pci.wanted import Wanted
from jetbridge.reasons import Reason

MOST_TOGETHER = 3
"""Requests of different kinds whose wants are added up, beside those of all."""

MOST_DEMANDS = 100
"""Sums of wants that are made: of so many requests of different kinds not each three of them are added up."""


class Devices:
    """Of one host, for the requests of one server."""

    def __init__(self, pools: Sequence[Pool], requests: Sequence[PciRequest], providers: ProviderChoice | None) -> None:
        self._requests = requests
        self._providers = providers or ProviderChoice()
        wanted = Wanted(requests, providers)
        self._users = [(pool, users) for pool in pools if (users := wanted.users(pool))]
        self.pools = tuple(pool for pool, _ in self._users)
        self.order_free = self._is_order_free()
        self.orders = min(factorial(len(requests)), MOST_ORDERS)
        """In how many the requests may be tried on one placement."""
        self.by_socket = any(request.policy is NumaPolicy.SOCKET for request in requests)

    @property
    def partly_joined(self) -> bool:
        """Whether a request could have devices that a fabric such as NVLink joins, and others: then it matters for how near they are to each other
        which host cells a guest with several gets."""
        return any(len({pool.places.get(Level.FABRIC) for pool in pools}) > 1 for _, pools in self.by_request())

    def by_request(self) -> list[tuple[int, Sequence[Pool]]]:
        """How many devices each request wants, and the pools that could serve it."""
        return [
            (request.count, [pool for pool, users in self._users if at in users])
            for at, request in enumerate(self._requests)
        ]

    def _is_order_free(self) -> bool:
        """Whether only counts decide, not which of several fitting pools an earlier request takes first.

        So it is when requests share all their pools and their policy, or none, and no card is wanted whole and in parts.
        Then more host cells never fit worse, and cells with equal devices can change places.
        """
        whole = {pool.address for pool in self.pools if pool.dev_type is DeviceType.PF}
        in_parts = {pool.address for pool in self.pools if pool.dev_type in VIRTUAL}
        sharing = {users for _, users in self._users}
        share_policy = all(len({self._requests[at].policy for at in users}) == 1 for users in sharing)
        share_all_or_none = sum(len(users) for users in sharing) == len(frozenset[int]().union(*sharing))
        return whole.isdisjoint(in_parts) and share_policy and share_all_or_none

    # --- which cells are alike --------------------------------------------------------------------

    def looks(self, cells: Sequence[HostCell]) -> list[Hashable]:
        """What the device fit can see of each host cell: those with equal looks can change places, within a socket where sockets
        count."""
        if self.order_free:
            return [tuple(sorted(self._counted(cell.id))) for cell in cells]
        # Some requests take devices for being the first: which cells they lie on counts, not only how many there are.
        bare = {cell.id for cell in cells} - {pool.numa_node for pool in self.pools}
        return [None if cell.id in bare else cell.id for cell in cells]

    def _counted(self, node: int) -> Iterator[str]:
        for pool, users in self._users:
            if pool.numa_node == node:
                yield repr((sorted(users), pool.count, pool.rp_uuid if self._providers.by_request else None))

    # --- what no placement can do without ---------------------------------------------------------

    def demands(self, cells: Sequence[HostCell]) -> list[Demand]:
        """What the chosen ones of ``cells`` must have together, whichever device each request gets.

        Every request weighs something, so a device is worth what the heaviest of its users weighs, and a card the more of what it
        is worth whole and in parts: where that is less than what all requests weigh, they can't all be served.
        """
        cards: dict[tuple[int | None, str], list[_Share]] = {}
        for pool, users in self._users:
            near_enough = (self._reaching(pool, users), self._reaching(pool, users, NumaPolicy.SOCKET), users)
            share = _Share(pool.dev_type in VIRTUAL, pool.count, near_enough)
            cards.setdefault((pool.numa_node, pool.address), []).append(share)
        kinds = Counter((node, tuple(card)) for (node, _), card in cards.items())
        places = {cell.id: (at, cell.socket) for at, cell in enumerate(cells)}
        demands = []
        for weights in islice(self._weights([card for _, card in kinds]), MOST_DEMANDS):
            worth = {card: _worth(card, weights) for _, card in kinds}
            wanted = sum(weight * self._requests[at].count for at, weight in weights.items())
            has = [0] * len(cells)
            shared = Counter[int | None]()
            for (node, card), count in kinds.items():
                far, beside, near = worth[card]
                wanted -= far * count
                if node in places:
                    at, socket = places[node]
                    has[at] += (near - beside) * count
                    shared[socket] += (beside - far) * count
            if wanted > 0:  # else any cells do
                by_cell = tuple(shared[cell.socket] for cell in cells) if any(shared.values()) else ()
                demands.append(Demand(wanted, tuple(has), by_cell))
        return demands

    def _reaching(self, pool: Pool, users: frozenset[int], *more: NumaPolicy) -> frozenset[int]:
        """Those who may have a device of the pool though the guest lies on other cells: with the policy preferred, or one ``more``."""
        policies = {NumaPolicy.PREFERRED, *more} | ({NumaPolicy.LEGACY} if pool.numa_node is None else set())
        return frozenset(at for at in users if self._requests[at].policy in policies)

    def _weights(self, cards: Sequence[Sequence[_Share]]) -> Iterator[Mapping[int, int]]:
        """By request. Some requests alone may want too much, and a whole card is worth its parts to those that want it whole."""
        shares = [share for card in cards for share in card]
        teams: dict[Hashable, list[int]] = {}
        for at in range(len(self._requests)):
            teams.setdefault(tuple(at in users for share in shares for users in share.users), []).append(at)
        in_parts = frozenset[int]().union(*(share.users[-1] for share in shares if share.part))
        parts = {sum(share.count for share in card if share.part) for card in cards if not all(s.part for s in card)}
        heavy = {1, min(parts - {0}, default=1), max(parts, default=1)} - {0}
        for size in dict.fromkeys([1, len(teams), *range(2, min(MOST_TOGETHER, len(teams)) + 1)]):
            for chosen in combinations(teams.values(), size):
                members = [at for team in chosen for at in team]
                for weight in {1} if in_parts.issuperset(members) else heavy:
                    yield {at: 1 if at in in_parts else weight for at in members}

    # --- refusals ---------------------------------------------------------------------------------

    def explained(self, refusal: Refusal) -> Refusal:
        """Names the devices that only the policy required keeps away, because their host reports no node for them: first of all
        where the refused request has no others."""
        first, last = [], []
        decisive = refusal.reasons[0]
        for at, request in enumerate(self._requests):
            usable = [pool for pool, users in self._users if at in users]
            without = sorted(pool.address for pool in usable if pool.numa_node is None)
            if request.policy is NumaPolicy.REQUIRED and without:
                name = request.alias_name or request.requester_id
                reason = Reason(
                    "pci.numa",
                    f"policy required refuses devices without a NUMA node: {', '.join(without)}",
                    request=name,
                    hint="use the policy legacy or preferred, or a firmware that reports the device's node",
                )
                if len(without) == len(usable) and (decisive.rule, decisive.request) == (reason.rule, name):
                    first.append(replace(reason, before=decisive.before, after=decisive.after))
                else:
                    last.append(reason)
        return Refusal((*first, *refusal.reasons, *last))


@dataclass(frozen=True)
class _Share:
    """Free devices of one card, the card itself or parts of it. ``users``: the requests that could have them wherever the guest lies, on a cell of
    the card's socket, and on that of the card."""

    part: bool
    count: int
    users: tuple[frozenset[int], frozenset[int], frozenset[int]]


def _worth(card: Sequence[_Share], weights: Mapping[int, int]) -> tuple[int, int, int]:
    """For guests elsewhere, on the card's socket, and on its cell."""
    worth = [Counter[bool](), Counter[bool](), Counter[bool]()]
    for share in card:
        for found, users in zip(worth, share.users, strict=True):
            found[share.part] += share.count * max((weights.get(at, 0) for at in users), default=0)
    far, beside, near = (max(found.values()) for found in worth)
    return far, beside, near
