"""A pass of the policy for the forecast, which ends as soon as no further request could start or preempt.

Promises are most of the cost of a pass, and matter only to the requests behind them. So the starts, preemptions and
protections are those of ``policy.plan``. The package's docstring defines the terms.
"""

from __future__ import annotations

from collections.abc import Hashable, Iterator, Mapping
from datetime import datetime

from jetbridge.queueing import groups
from jetbridge.queueing.backlog import Backlog, Order
from jetbridge.queueing.planner import Planner
from jetbridge.queueing.protection import overtaken_requests
from jetbridge.queueing.slots import usable_from
from jetbridge.queueing.state import Demand, Request


class ShortPass:
    """``open_hosts`` has the hosts that may have room, each with whether preemptible servers run there.

    Iterating over a pass yields the requests that have no turn in a slot, in order.
    """

    def __init__(
        self, planner: Planner, backlog: Backlog, open_hosts: Mapping[str, bool], expiries: Mapping[str, datetime]
    ) -> None:
        self.planner, self._backlog = planner, backlog
        self._open_hosts, self._expiries = open_hosts, expiries
        self._order = Order(backlog, planner.state)
        self._kinds = backlog.shortest()
        self._hopeful = self._shortest_by_host()  # those that are not yet known to wait
        self._in_slots: dict[str, Request] = {}

    def run(self) -> None:
        if self.planner.slots.has_usable_by(self.planner.table.turnover) and any(map(self._has_slot, self._kinds)):
            for request in list(self):
                if self.planner.start_in_reservation(request):
                    self._in_slots[request.server] = request
        if not self._is_settled():
            self.planner.backfill(self, is_settled=self._is_settled)

    def __iter__(self) -> Iterator[Request]:
        for request in self._order:
            if request.server in self._in_slots:
                continue
            if request.home is not None and request.server in self._expiries:
                yield request._replace(patience=self.planner.table.seconds(self._expiries[request.server]))
            else:
                yield request

    def _has_slot(self, request: Request) -> bool:
        slots = self.planner.slots.usable_by(request)
        return bool(slots) and usable_from(request, slots[0]) <= self.planner.table.turnover

    def _shortest_by_host(self) -> list[tuple[Request, str]]:
        """Return each open host with the shortest request of each demand there."""
        shortest: dict[Hashable, tuple[Request, str]] = {}
        for request in self._kinds:
            for host in self._open_hosts:
                if host in request.shape.demands and request.host in (None, host):
                    server = self._backlog.own_name(request)
                    key = host, request.shape.demands[host], request.preemptible, request.home is None, server
                    shortest.setdefault(key, (request, host))
        return list(shortest.values())

    def _is_settled(self) -> bool:
        """Starts and promises only take resources, so a kind that cannot act now cannot later in the pass."""
        while self._hopeful and not self._may_act(*self._hopeful[-1]):
            self._hopeful.pop()
        return not self._hopeful

    def _may_act(self, request: Request, host: str) -> bool:
        """Return whether the counts would let the request start on the host now, or after a preemption."""
        planner, demand = self.planner, request.shape.demands[host]
        calendar = planner.calendar(request, host)
        if calendar.has_room(demand) and calendar.conflict_now(planner.booking(request, host)) is None:
            return True
        may_preempt = self._open_hosts[host] and not request.preemptible
        return may_preempt and calendar.fits_counts(planner.booking(request, host, planner.table.turnover))

    def overtaken(self) -> tuple[str, ...]:
        """Return the requests to protect. Only those that are older than a started one can be among them."""
        started = [self._backlog.requests[server] for server in self.planner.starts]
        if not any(map(self._is_smaller_than_another, started)):
            return ()
        ordered = self._order.known
        if len(ordered) < len(self._backlog.requests):
            needs_all = any(each.preemptible for each in started)  # their order depends on all regular ones
            newest = datetime.max if needs_all else max(each.submitted for each in started)
            ordered = self._backlog.up_to(self.planner.state, newest)
        others = [each for each in ordered if each.server not in self._in_slots]
        others = groups.side_by_side(others, self.planner.groups.together)
        return overtaken_requests(self.planner, [*self._in_slots.values(), *others])

    def _is_smaller_than_another(self, started: Request) -> bool:
        host = self.planner.starts[started.server].host
        taken = started.shape.demands[host]
        amounts = dict(taken.amounts)
        for demand in self._demands_on(host):
            if demand.devices > taken.devices or any(needed > amounts.get(name, 0) for name, needed in demand.amounts):
                return True
        return False

    def _demands_on(self, host: str) -> set[Demand]:
        return {each.shape.demands[host] for each in self._kinds if host in each.shape.demands}

    def is_final(self) -> bool:
        """Return whether the counts refuse all other requests, whichever devices the started ones get."""
        if not self._is_settled() or self.planner.groups.hosts:
            return False
        for start in self.planner.starts.values():
            choices = {need.pools for demand in self._demands_on(start.host) for need in demand.needs}
            cards = self.planner.table.firm(start.host).cards
            if len(choices) > 1 or any(len(pools) > 1 for pools in cards.sizes.values()):
                return False
        return True

    def deciding(self) -> list[str]:
        """Return the rest of the queue up to its last promise. While that order and the hosts stay as they are, nothing starts."""
        servers = [each.server for each in self._order.known if each.server not in self.planner.starts]
        promised = self.planner.promises.keys() | self.planner.slot_turns.keys()
        places = (place for place, server in enumerate(servers, 1) if server in promised)
        return servers[: max(places, default=0)]
