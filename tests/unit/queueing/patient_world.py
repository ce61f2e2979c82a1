"""A random site on which nobody acts, and every turn and hand-over lasts as long as it may.

It runs the whole policy on all requests at every one of the scheduler's regular passes, and keeps its own record of each
device and of all use. Of the forecast's code it uses nothing.
"""

from __future__ import annotations

import math
import random
from collections import Counter, defaultdict
from datetime import datetime, timedelta

from jetbridge.queueing.idle import idle_victims
from jetbridge.queueing.policy import plan
from jetbridge.queueing.reservations import grant, review
from jetbridge.queueing.state import Demand, Holder, Host, Need, Pool, Request, Reservation, Rules, Shape, State

EPOCH = datetime(2026, 1, 1)
PASS = timedelta(seconds=10)
HALF_LIFE = 7 * 24 * 3600
RULES = Rules(grace_seconds=10, cleaning_seconds=10, depth=3, longest_pass=150)
LENGTHS = (40, 70, 100, 160, 230)
PEOPLE = [("p", "ann"), ("p", "amy"), ("p", "ali"), ("q", "bob"), ("q", "bea"), ("r", "cem"), ("s", "dan")]
FLAVORS = {"t4": ("t4", 1, 2), "t4x2": ("t4", 2, 3), "a100": ("a100", 1, 4), "any": ("", 1, 2), "anyx3": ("", 3, 5)}
"""The prefix of each flavor's pools, its number of devices, and its CPUs."""


def seconds(count):
    return timedelta(seconds=count)


class PatientWorld:
    """``started`` has each request's first start, with its host and its last reservation. ``gave_up`` has times."""

    def __init__(self, seed, requests):
        self.rng, self.now = random.Random(seed), EPOCH
        self.holders, self.waiting, self.reservations, self.idle = {}, {}, {}, {}
        self.started, self.gave_up, self.counts = {}, {}, Counter()
        self._asked, self._expiries, self._heirs, self._preempted = {}, {}, {}, set()
        self._used = defaultdict(float, {person: self.rng.choice((0, self.rng.random() / 10)) for person in PEOPLE})
        self.hosts = {name: self._host(name) for name in "abc"[: self.rng.randint(1, 3)]}
        self.shapes = {name: self._shape(*flavor) for name, flavor in FLAVORS.items()}
        self._has_preemptible = self.rng.random() < 0.3
        for number in range(6):
            self._enqueue(f"running{number}", may_preempt=False)
        self._serve()
        self.waiting.clear()
        self.run(self.now + PASS * self.rng.randrange(6))
        for number in range(self.rng.randrange(4)):
            self._reserve(f"reservation{number}")
        for number in range(requests):
            self._enqueue(f"waiting{number}", may_preempt=self._has_preemptible)
        for server, holder in self.holders.items():
            if self.rng.random() < 0.1 and not holder.leaving:
                self.idle[server] = self.now + PASS * self.rng.randrange(20)
        self.started.clear()
        self.gave_up.clear()

    def _host(self, name):
        cards = ["t4-0", "t4-1", *self.rng.sample(["t4-2", "a100-0", "a100-1"], self.rng.randint(1, 2))]
        return Host(name, tuple(Pool(card, card) for card in cards), {"cpu": 10})

    def _shape(self, prefix, count, cpus):
        pools = {
            name: frozenset(pool.name for pool in host.pools if pool.name.startswith(prefix))
            for name, host in self.hosts.items()
        }
        fitting = {name: names for name, names in pools.items() if len(names) >= count}
        return Shape({name: Demand((Need(count, names),), (("cpu", cpus),)) for name, names in fitting.items()})

    def _flavor(self):
        return self.rng.choice([name for name, shape in self.shapes.items() if shape.demands])

    def _enqueue(self, server, *, may_preempt):
        rng, flavor, (project, user) = self.rng, self._flavor(), self.rng.choice(PEOPLE)
        limit = rng.choices(({"seconds": rng.choice(LENGTHS)}, {"stated": rng.choice(LENGTHS)}, {}), (10, 8, 1))[0]
        if self.reservations and rng.random() < 0.2:
            reservation = rng.choice(list(self.reservations.values()))
            project, flavor, limit = reservation.project, reservation.flavor, rng.choice((limit, {}))
        submitted = self.now - seconds(rng.randrange(1000))
        request = Request(server, project, self.shapes[flavor], submitted, flavor=flavor, user=user, **limit)
        if rng.random() < 0.2:
            home = rng.choice(list(request.shape.demands))
            copies = dict.fromkeys(self.hosts, 0 if self._has_preemptible else rng.choice((10, 50)))
            request = request._replace(home=home, copy_seconds=copies, host=rng.choice((home, None)))
        elif may_preempt and rng.random() < 0.3:
            request = request._replace(preemptible=True)
        if self._has_preemptible and request.home:
            request = request._replace(host=request.home)
        if rng.random() < 0.15:
            self._expiries[server] = self.now + PASS * rng.randint(1, 40)
        self.waiting[server] = self._asked[server] = request

    def _reserve(self, name):
        flavor, project = self._flavor(), self.rng.choice(PEOPLE)[0]
        start, length = self.now + PASS * self.rng.randrange(30), seconds(self.rng.choice(LENGTHS[1:]))
        if self.reservations and self.rng.random() < 0.3:
            last = list(self.reservations.values())[-1]
            flavor, project, start = last.flavor, last.project, last.end
        wanted = Reservation(name, project, flavor, self.shapes[flavor], start, start + length, ())
        count = self.rng.randint(1, 2)
        if earliest := grant(self.state, wanted, count).earliest:
            wanted = wanted._replace(start=earliest, end=earliest + length)
        if (decided := grant(self.state, wanted, count)).hosts:
            end = wanted.end - seconds(decided.early)
            self.reservations[name] = wanted._replace(end=end, hosts=decided.hosts, delay=decided.delay)

    @property
    def state(self):
        usage = Counter()
        for (project, _), hours in self._used.items():
            usage[project] += hours
        waiting = [
            each._replace(patience=(self._expiries[server] - self.now).total_seconds())
            if server in self._expiries
            else each
            for server, each in self.waiting.items()
        ]
        hosts, holders, reservations = (list(each.values()) for each in (self.hosts, self.holders, self.reservations))
        return State(self.now, hosts, holders, waiting, reservations, usage, RULES, dict(self.idle), dict(self._used))

    def run(self, until):
        self._serve()
        while self.now < until:
            self._charge()
            self.now += PASS
            self._end_turns()
            for server in [each for each in self.waiting if self._expiries.get(each, datetime.max) <= self.now]:
                del self.waiting[server]
                self.gave_up[server] = self.now
                self.counts["gave up"] += 1
            self._serve()

    def _charge(self):
        """Add the use of the next ten seconds. Devices count until the end of the shutdown, and unused places too."""
        devices = Counter()
        for holder in self.holders.values():
            if not holder.leaving or self.now < holder.ends + seconds(RULES.grace_seconds):
                devices[holder.owner] += len(holder.demand.needs)
        for name, each in self.reservations.items():
            if each.start + seconds(each.delay) <= self.now < each.end:
                users = [one for one in self.holders.values() if name in (one.reservation, *self._follows(one))]
                devices[each.project, ""] += (len(each.hosts) - len(users)) * FLAVORS[each.flavor][1]
        left = 0.5 ** (PASS.seconds / HALF_LIFE)
        for person in {*self._used, *devices}:
            added = devices[person] * (1 - left) * HALF_LIFE / 3600 / math.log(2)
            self._used[person] = self._used[person] * left + added

    def _follows(self, holder):
        return [name for name, heirs in self._heirs.items() if holder.server in heirs]

    def _end_turns(self):
        for server, holder in list(self.holders.items()):
            if holder.leaving:
                if self.now >= holder.ends + seconds(RULES.turnover):
                    self._free(holder)
            elif holder.ends is not None and holder.ends <= self.now:
                self._stop(server)
            elif holder.reservation and self.reservations[holder.reservation].end <= self.now:
                if following := [name for name in self._follows(holder) if self.reservations[name].end > self.now]:
                    name = min(following, key=lambda name: self.reservations[name].end)
                    self.holders[server] = holder._replace(reservation=name)
                    self.started[server] = (*self.started[server][:2], name)
                    self.counts["carried on"] += 1
                else:
                    self._stop(server)

    def _stop(self, server):
        self.holders[server] = self.holders[server]._replace(ends=self.now, leaving=True)
        self.idle.pop(server, None)

    def _free(self, holder):
        server = holder.server
        del self.holders[server]
        if server in self._preempted:
            self._preempted.remove(server)
            self.waiting[server] = self._asked[server]._replace(submitted=self.now, home=holder.host)

    def _serve(self):
        """Run passes until one changes nothing, as the scheduler does."""
        while True:
            placements = review(self.state) if self.reservations else {}
            self._heirs = {name: each.heirs for name, each in placements.items()}
            for name, placement in placements.items():
                self.reservations[name] = self.reservations[name]._replace(hosts=placement.hosts)
            state = self.state
            decided = plan(state)
            for server in decided.protect:
                self.waiting[server] = self.waiting[server]._replace(protected=self.now)
                self.counts["protected"] += 1
            for server, host, reservation in decided.starts:
                self._claim(self.waiting.pop(server), host, reservation)
            stops = list(decided.preemptions)
            self._preempted.update(victim for each in stops for victim in each.victims)
            self.counts["preempted"] += len(stops)
            if not decided.starts and not stops and (release := idle_victims(state)):
                stops.append(release)
                self.counts["idle"] += 1
            for server, victims in stops:
                if self._expiries.get(server, datetime.max) <= self.now + seconds(RULES.turnover):
                    del self._expiries[server]
                for victim in victims:
                    self._stop(victim)
            if not decided.starts and not stops:
                return

    def _claim(self, request, host, reservation):
        """The host takes its first free devices."""
        demand = request.shape.demands[host]
        held = {name for each in self.holders.values() if each.host == host for _, (name,) in each.demand.needs}
        [(count, pools)] = demand.needs
        free = [pool.name for pool in self.hosts[host].pools if pool.name in pools - held]
        assert len(free) >= count
        begins = self.now + seconds(request.delay_on(host))
        self.holders[request.server] = Holder(
            request.server,
            host,
            demand._replace(needs=tuple(Need(1, frozenset([name])) for name in free[:count])),
            begins + seconds(request.length) if request.length < math.inf else None,
            preemptible=request.preemptible,
            started=self.now,
            reservation=reservation,
            reserved_since=reservation and self.reservations[reservation].start,
            flavor=request.flavor,
            owner=request.owner,
            stated=request.is_only_stated,
        )
        self._expiries.pop(request.server, None)
        self.started.setdefault(request.server, (begins, host, reservation))
        self.counts["in a reservation"] += reservation is not None
