"""The requests that still wait during a forecast, indexed so that a pass need not look at all of them.

A forecast runs hundreds of passes, and most of them concern only the head of the queue. The order is always that of
``fair_share.in_order``, which is given only the requests that can come first.
"""

from __future__ import annotations

from collections import Counter
from collections.abc import Hashable, Iterable, Iterator
from datetime import datetime
from functools import cache
from itertools import chain, count, takewhile

from jetbridge.queueing.fair_share import in_order
from jetbridge.queueing.state import Payer, Request, Shape, State

HEAD_LENGTHS = (1, 12, 24, 100)
"""The order is computed for so many requests at first, and for the whole queue only if a pass reads further."""


class Backlog:
    """``requests`` are by server, oldest first. ``work`` counts the requests and the holders of each order."""

    def __init__(self, state: State) -> None:
        self.requests: dict[str, Request] = {}
        self.work = 0
        self._rules = state.rules
        self._named = {*(each.server for each in state.holders), *(each.server for each in state.reservations)}
        self._numbers: dict[str, int] = {}  # by server: its rank among requests of the same time
        self._counter = count()
        self._by_owner: dict[Payer, dict[str, Request]] = {}
        self._by_kind: dict[Hashable, dict[str, Request]] = {}
        self._heads: dict[Payer, dict[int, list[Request]]] = {}
        self._offered: dict[int, dict[Payer, int]] = {}  # by length: how many of each person to order first
        self._shortest: dict[Hashable, Request] = {}
        self._protected: dict[str, Request] = {}
        self._pool_numbers: dict[Hashable, int] = {}
        self._pools = cache(self._number_of_pools)
        for request in sorted(state.waiting, key=lambda each: each.submitted):
            self.put(request)

    def put(self, request: Request) -> None:
        """Add the newest request, or change one."""
        server = request.server
        if server in self.requests:
            self._leave_kind(self.requests[server])
        else:
            self._numbers[server] = next(self._counter)
        self.requests[server] = request
        self._by_owner.setdefault(request.payer, {})[server] = request
        self._heads.pop(request.payer, None)
        kind = self._kind(request)
        self._by_kind.setdefault(kind, {})[server] = request
        self._shortest.pop(kind, None)
        if request.protected is not None:
            self._protected[server] = request

    def pop(self, server: str) -> Request:
        request = self.requests.pop(server)
        self._leave_kind(request)
        self._protected.pop(server, None)
        self._heads.pop(request.payer, None)
        del self._by_owner[request.payer][server]
        if not self._by_owner[request.payer]:
            del self._by_owner[request.payer]
        return request

    def _leave_kind(self, request: Request) -> None:
        kind = self._kind(request)
        del self._by_kind[kind][request.server]
        if not self._by_kind[kind]:
            del self._by_kind[kind]
        if kind in self._shortest and self._shortest[kind].server == request.server:
            del self._shortest[kind]

    def _kind(self, request: Request) -> Hashable:
        slots = request.project, request.flavor, request.reservation
        return request.shape, request.host, request.home, request.preemptible, slots, self.own_name(request)

    def own_name(self, request: Request) -> str | None:
        """Return the request's server if that has a claim or a reservation, and so meets other obstacles than its like."""
        return request.server if request.server in self._named else None

    def shortest(self) -> list[Request]:
        """Return the shortest request of each kind, without a copy, shortest first.

        Where that cannot start, none of its kind can.
        """
        if len(self._shortest) < len(self._by_kind):
            for kind in [each for each in self._by_kind if each not in self._shortest]:
                request = min(reversed(self._by_kind[kind].values()), key=lambda each: each.length)
                self._shortest[kind] = request._replace(copy_seconds={})
        return sorted(self._shortest.values(), key=lambda each: each.length)

    def first(self, state: State, length: int) -> list[Request]:
        """Return the first requests in the order of the queue."""
        wanted = min((each for each in HEAD_LENGTHS if each >= length), default=len(self.requests))
        if wanted >= len(self.requests):
            return self._in_order(state, self.requests.values())[:length]
        if self._have_tie(state):
            heads = (self._oldest(payer, wanted) for payer in self._by_owner)
            return self._in_order(state, chain.from_iterable(heads))[:length]
        return self._first_of_few(state, wanted)[:length]

    def _first_of_few(self, state: State, length: int) -> list[Request]:
        """Order a few requests of each person. One who has a request to spare has no further one among the first."""
        offered = self._offered.get(length, {})
        while True:
            heads = (self._oldest(payer, offered.get(payer, 1)) for payer in self._by_owner)
            first = self._in_order(state, chain.from_iterable(heads))[:length]
            taken = Counter(each.payer for each in first if each.protected is None)
            short = [payer for payer, places in taken.items() if offered.get(payer, 1) <= min(places, length - 1)]
            if not short:
                self._offered[length] = {payer: min(places + 2, length) for payer, places in taken.items()}
                return first
            offered = offered | {payer: min(3 * taken[payer], length) for payer in short}

    def _have_tie(self, state: State) -> bool:
        """Return whether projects have used equally much. Their places then alternate by the age of all their requests."""
        accounts = {account for account, _ in self._by_owner}
        return len({state.usage.get(account, 0) for account in accounts}) < len(accounts)

    def up_to(self, state: State, submitted: datetime) -> list[Request]:
        """Return at least the requests that are not newer than this time, in the order of the queue."""
        if self._have_tie(state):
            return self.first(state, len(self.requests))
        older = takewhile(lambda each: each.submitted <= submitted, self.requests.values())
        return self._in_order(state, chain(older, *(self._oldest(owner, 1) for owner in self._by_owner)))

    def _in_order(self, state: State, requests: Iterable[Request]) -> list[Request]:
        chosen = {each.server: each for each in requests} | self._protected
        self.work += len(chosen) + len(state.holders)
        return in_order(state, (chosen[server] for server in sorted(chosen, key=self._numbers.__getitem__)))

    def _oldest(self, owner: Payer, length: int) -> list[Request]:
        heads = self._heads.setdefault(owner, {})
        if length not in heads:
            heads[length] = self._head(self._by_owner[owner].values(), length)
        return heads[length]

    def _head(self, requests: Iterable[Request], length: int) -> list[Request]:
        """Return a person's first requests, until they include this many for each set of devices."""
        own, seen, end = sorted(requests, key=lambda each: each.preemptible), Counter[Hashable](), 0
        for place, request in enumerate(own, 1):
            line = request.preemptible, self._pools(request.shape, request.host)
            if seen[line] < length and request.protected is None:
                seen[line] += 1
                end = place
        return own[:end]

    def _number_of_pools(self, shape: Shape, only: str | None) -> int:
        """Return a number that is equal for requests that could use the same devices."""
        demands = (item for item in shape.demands.items() if only in (None, item[0]))
        pools = frozenset((host, need.pools) for host, demand in demands for need in demand.needs)
        return self._pool_numbers.setdefault(pools, len(self._pool_numbers))


class Order:
    """The order of a backlog in one state. It is computed as far as it is read, and can be read again."""

    def __init__(self, backlog: Backlog, state: State) -> None:
        self.known: list[Request] = []
        self._backlog, self._state = backlog, state

    def __iter__(self) -> Iterator[Request]:
        total, place = len(self._backlog.requests), 0
        for length in (*HEAD_LENGTHS, total):
            if len(self.known) < min(length, total):
                self.known = self._backlog.first(self._state, length)
            known = self.known
            yield from known[place:]
            place = len(known)
