"""A seeded simulation for the policy's property tests, with its own record of every device.

A claim takes any suitable free devices at random, because the policy does not choose devices. Each server runs until
the end that the policy assumes, unless it ends early.
"""

from __future__ import annotations

import heapq
import itertools
import random
from collections import Counter
from dataclasses import dataclass, field
from datetime import datetime, timedelta

from jetbridge.queueing.policy import admit, latest_end, plan
from jetbridge.queueing.reservations import grant, review
from jetbridge.queueing.state import Demand, Holder, Host, Need, Pool, Request, Reservation, Rules, Shape, State

EPOCH = datetime(2026, 1, 1)
RULES = Rules(grace_seconds=20, cleaning_seconds=10, depth=2)
TIME_LIMITS = (100, 300, 1000)
PROJECTS = ("p", "q", "r")

POOLS = (
    *(Pool(f"t4-{number}", f"card{number}") for number in range(3)),
    *(Pool(f"a100-{number}", f"card{number + 3}") for number in range(2)),
    *(
        Pool(f"{kind}-{card}", f"vgpu{card}", count)
        for card in range(2)
        for kind, count in (("small", 3), ("large", 1))
    ),
)
FLAVORS = {  # the prefixes of each need's pools, with its count; and the CPUs
    "t4": ([("t4", 1)], 1),
    "t4x2": ([("t4", 2)], 4),
    "any": ([("t4 a100", 1)], 2),
    "anyx3": ([("t4 a100", 3)], 3),
    "mixed": ([("a100", 1), ("t4 a100", 1)], 2),
    "small": ([("small", 1)], 1),
    "large": ([("large", 1)], 2),
    "cpu": ([], 5),
}


def seconds(count):
    return timedelta(seconds=count)


@dataclass
class World:
    seed: int
    now: datetime = EPOCH
    holders: dict = field(default_factory=dict)
    waiting: dict = field(default_factory=dict)
    reservations: dict = field(default_factory=dict)
    usage: Counter = field(default_factory=Counter)
    started: dict = field(default_factory=dict)  # the time and the reservation, by server
    counts: Counter = field(default_factory=Counter)

    def __post_init__(self):
        self.rng, self._events, self._numbers = random.Random(self.seed), [], itertools.count()
        self.hosts = {
            name: Host(name, POOLS if name == "a" else tuple(self.rng.sample(POOLS[:5], 4)), {"cpu": 10})
            for name in "abc"[: self.rng.randint(1, 3)]
        }
        self.shapes = {name: self._shape(*flavor) for name, flavor in FLAVORS.items()}

    def _shape(self, needs, cpus):
        demands = {}
        for host in self.hosts.values():
            found = tuple(
                Need(count, frozenset(pool.name for pool in host.pools if pool.name.startswith(tuple(kinds.split()))))
                for kinds, count in needs
            )
            if all(need.count <= len(need.pools) for need in found):
                demands[host.name] = Demand(found, (("cpu", cpus),))
        return Shape(demands)

    @property
    def state(self):
        lists = (list(each.values()) for each in (self.hosts, self.holders, self.waiting, self.reservations))
        return State(self.now, *lists, self.usage, RULES)

    def at(self, time, action, *arguments):
        """Schedule ``action`` for the simulated time."""
        heapq.heappush(self._events, (time, next(self._numbers), action, arguments))

    def run(self, until):
        """Handle the events of each instant, and then serve the queue."""
        while self._events and self._events[0][0] <= until:
            self.now = self._events[0][0]
            while self._events and self._events[0][0] == self.now:
                _, _, action, arguments = heapq.heappop(self._events)
                action(*arguments)
            self.serve()
        self.now = until

    def serve(self):
        decided = plan(self.state)
        for server in decided.protect:
            self.waiting[server] = self.waiting[server]._replace(protected=self.now)
        for server, host, reservation in decided.starts:
            self.claim(self.waiting.pop(server), host, reservation)
        for victim in (victim for each in decided.preemptions for victim in each.victims):
            assert self.holders[victim].preemptible
            self.counts["preempted"] += 1
            self.stop(victim, slowly=True)
        if decided.review_at is not None and all(each[0] != decided.review_at for each in self._events):
            self.at(decided.review_at, lambda: None)
        for name, standing in review(self.state).items():
            self.counts["at risk"] += standing.missing
            self.reservations[name] = self.reservations[name]._replace(hosts=standing.hosts)

    def request(self, flavor=None, **fields):
        flavor = flavor or self.rng.choice(list(FLAVORS))
        shape = self.shapes[flavor]
        drawn = {
            "project": self.rng.choice(PROJECTS),
            "seconds": self.rng.choice(TIME_LIMITS),
            "host": self.rng.choice(list(shape.demands)) if self.rng.random() < 0.2 else None,
        }
        return Request(f"s{next(self._numbers)}", shape=shape, submitted=self.now, **drawn | fields)

    def enqueue(self, request):
        self.waiting[request.server] = request
        return request.server

    def boot(self, request):
        """Start a request that does not wait on any host that the policy allows."""
        admission = admit(self.state, request)
        if admission.hosts:
            self.claim(request, self.rng.choice(sorted(admission.hosts)), admission.reservation)

    def reserve(self, project):
        """Ask for a reservation, and after a refusal for the earliest time that it names."""
        flavor, count = self.rng.choice(list(FLAVORS)), self.rng.randint(1, 3)
        start, length = self.now + seconds(self.rng.randrange(1500)), seconds(self.rng.choice(TIME_LIMITS))
        wanted = Reservation(project, project, flavor, self.shapes[flavor], start, start + length, ())
        decided = grant(self.state, wanted, count)
        if decided.earliest is not None:
            assert decided.earliest > start
            wanted = wanted._replace(start=decided.earliest, end=decided.earliest + length)
            decided = grant(self.state, wanted, count)
            assert len(decided.hosts) == count
        if not decided.hosts:
            return None
        granted = wanted._replace(end=wanted.end - seconds(decided.early), hosts=decided.hosts, delay=decided.delay)
        self.reservations[project] = granted
        return granted

    def extend(self):
        """Extend a time limit as far as the policy allows."""
        limited = [each for each in self.holders.values() if each.ends and not (each.leaving or each.reservation)]
        if limited:
            holder = self.rng.choice(limited)
            ends = min(holder.ends + seconds(500), latest_end(self.state, holder.server) or datetime.max)
            self.holders[holder.server] = holder._replace(ends=ends)
            self.at(ends, self._expire, holder.server)

    def claim(self, request, host, reservation):
        """Take devices at random. Fail if the host does not really have them."""
        demand = request.shape.demands[host]
        assert request.host in (None, host)
        others = [each.demand for each in self.holders.values() if each.host == host]
        assert sum(each.amounts[0][1] for each in (demand, *others)) <= self.hosts[host].amounts["cpu"]
        held = Counter(name for each in others for _, (name,) in each.needs)
        taken = []
        for need in demand.needs:
            for _ in range(need.count):
                free = [
                    pool.name for pool in self.hosts[host].pools if pool.name in need.pools and _is_free(pool, held)
                ]
                assert free, f"{request.server} was started on {host}, which has no device for it"
                held[name := self.rng.choice(free)] += 1
                taken.append(Need(1, frozenset([name])))
        ends = request.seconds and self.now + seconds(request.seconds)
        facts = ends, False, request.preemptible, self.now, reservation
        self.holders[request.server] = Holder(request.server, host, demand._replace(needs=tuple(taken)), *facts)
        self.started[request.server] = self.now, reservation
        self.usage[request.project] += len(taken) * (request.seconds or 0)
        if ends:
            self.at(ends, self._expire, request.server)
        if reservation:
            self.at(self.reservations[reservation].end, self.stop, request.server)
        if self.rng.random() < 0.3:
            self.at(self.now + seconds(self.rng.randint(1, max(TIME_LIMITS))), self.stop, request.server)

    def _expire(self, server):
        if server in self.holders and self.holders[server].ends <= self.now:
            self.stop(server)

    def stop(self, server, slowly=False):
        if server in self.holders and not self.holders[server].leaving:
            self.holders[server] = self.holders[server]._replace(ends=self.now, leaving=True)
            delay = RULES.turnover if slowly else self.rng.choice((1, RULES.turnover, RULES.turnover))
            self.at(self.now + seconds(delay), self.holders.pop, server)


def _is_free(pool, held):
    blocked = any(held[other.name] for other in POOLS if other.card == pool.card and other.name != pool.name)
    return held[pool.name] < pool.count and not blocked
