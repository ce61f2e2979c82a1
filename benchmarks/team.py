"""A team on the default settings, of which some state durations or resume their jobs. ``queue_policy --team`` runs it.

The team is invented. Each person has a project and two servers, and no flavor has a time limit. A server asks for GPUs,
runs, and asks again after a pause, so long waits slow the demand. A regular turn may move it to another host, which
takes no time. It borrows only on the host of its last turn.
"""

from __future__ import annotations

import heapq
import math
import random
from collections import Counter, defaultdict
from collections.abc import Collection, Sequence
from dataclasses import dataclass
from datetime import datetime
from statistics import fmean
from typing import Any, NamedTuple

from benchmarks.cluster import DAY, EPOCH, HOUR, LOAD, RULES, Cluster, Job, fits, summary
from benchmarks.workload import Size
from jetbridge.queueing.decisions import Plan
from jetbridge.queueing.policy import with_started
from jetbridge.queueing.state import Request

PEOPLE, SERVERS_EACH, DAYS = 12, 2, 120
HOSTS = [Size(gpus, 32 * gpus, 65536 * gpus) for gpus in (8, 4, 4)]
GPUS = sum(host.gpus for host in HOSTS)
PERCENT_OF_TURNS = {Size(gpus, 8 * gpus, 65536 * gpus): share for gpus, share in {1: 70, 2: 18, 4: 9, 8: 3}.items()}
CAUTION = 2
"""A member states this multiple of the time that the turn will take."""
INTERRUPTION_SECONDS = 300
"""Each interruption makes a job this much longer, and that time does not count as use."""
NAMES = [f"person{number}" for number in range(PEOPLE)]


class Habits(NamedTuple):
    """How many of the people state a duration, and how many submit jobs that resume."""

    stating: int = 0
    resuming: int = 0


COMPARED = {
    "neither": Habits(),
    "half state": Habits(stating=PEOPLE // 2),
    "all state": Habits(stating=PEOPLE),
    "half resume": Habits(resuming=PEOPLE // 2),
    "all resume": Habits(resuming=PEOPLE),
    "all state and resume": Habits(stating=PEOPLE, resuming=PEOPLE),
}


@dataclass
class Server:
    owner: str
    rng: random.Random
    host: str | None = None


def draw_seconds(rng: random.Random) -> float:
    return min(rng.lognormvariate(math.log(3 * HOUR), 1), DAY)


def mean_pause() -> float:
    """Return the pause with which the team would use ``LOAD`` times its GPUs, if it never had to wait."""
    rng = random.Random(0)
    turn = fmean(draw_seconds(rng) for _ in range(20000))
    gpus = sum(size.gpus * share for size, share in PERCENT_OF_TURNS.items()) / 100
    return PEOPLE * SERVERS_EACH * turn * gpus / (LOAD * GPUS) - turn


class Team(Cluster):
    """Each server draws its turns from a generator of its own, so they are the same whatever the people's habits."""

    def __init__(self, habits: Habits, seed: int) -> None:
        super().__init__(HOSTS, [], PERCENT_OF_TURNS)
        self.usage = dict.fromkeys(NAMES, 0.0)
        self.waited: dict[int, float] = {}  # by job: the seconds of the waits that have ended
        self.interruptions = Counter[int]()  # by job
        self._stating, self._resuming = set(NAMES[: habits.stating]), set(NAMES[: habits.resuming])
        self._pause = mean_pause()
        self._servers: list[Server] = []  # of each job
        self._waiting_since: dict[int, float] = {}
        self._seconds_left: dict[int, float] = {}  # of each job's work, at the beginning of its turn
        self._borrowed: dict[str, Request] = {}  # the requests with which the borrowers return
        self._review_at: float | None = None
        for number in range(PEOPLE * SERVERS_EACH):
            self._ask_later(Server(NAMES[number // SERVERS_EACH], random.Random(f"{seed} {number}")))

    def _ask_later(self, server: Server) -> None:
        rng, number = server.rng, len(self.jobs)
        arrival = self.now + rng.expovariate(1 / self._pause)
        [size] = rng.choices(list(PERCENT_OF_TURNS), list(PERCENT_OF_TURNS.values()))
        self.jobs.append(Job(arrival, server.owner, size, draw_seconds(rng)))
        self._servers.append(server)
        self._waiting_since[number], self._seconds_left[number] = arrival, self.jobs[number].seconds
        heapq.heappush(self.events, (arrival, number, "arrive"))

    def request(self, number: int) -> Request:
        job, home = self.jobs[number], self._servers[number].host
        stated = round(CAUTION * job.seconds) if job.project in self._stating else None
        request = super().request(number)._replace(seconds=None, stated=stated, home=home)
        return request._replace(can_borrow=home is not None, resumes=job.project in self._resuming)

    def seconds_to_run(self, number: int) -> float:
        return self._seconds_left[number]

    def seconds_waited(self, number: int) -> float:
        return self.waited.get(number, 0) + self.now - self._waiting_since.get(number, self.now)

    def apply(self, decided: Plan) -> None:
        for victim in {victim for each in decided.preemptions for victim in each.victims}:
            self._interrupt(int(victim))
        movers_last = sorted(decided.starts, key=lambda each: self.waiting[each.server].moves_to(each.host))
        super().apply(decided._replace(starts=tuple(movers_last)))
        for loan in decided.loans:
            self._borrowed[loan.server] = self.waiting[loan.server]
            self.start(loan.server, loan.host)
            self.holders[loan.server] = self.holders[loan.server]._replace(preemptible=True, borrows=True)

    def start(self, name: str, host: str) -> None:
        """A server that moves to a borrower's GPUs waits for them there, before all others."""
        number, request = int(name), self.waiting[name]
        self._servers[number].host = host
        if request.moves_to(host) and not fits(self.jobs[number].size, self.free[host]):
            self.waiting[name] = request._replace(home=host, host=host, protected=datetime.min)
            heapq.heappush(self.events, (self.now, 0, "review"))
            return
        self.waited[number] = self.seconds_waited(number)
        del self._waiting_since[number]
        super().start(name, host)

    def _expect_end(self, number: int, delay: float = 0) -> None:
        name, request = str(number), self.request(number)
        self.holders[name] = with_started(self.state, request, self.holders[name].host).holders[-1]

    def _interrupt(self, number: int) -> None:
        if self.holders[str(number)].leaving:
            return
        self.events = [each for each in self.events if each[1:] != (number, "end")]
        heapq.heapify(self.events)
        self._seconds_left[number] += INTERRUPTION_SECONDS - (self.now - self.started[number])
        self._waiting_since[number] = self.now
        self.interruptions[number] += 1
        self.end_turn(number, RULES.turnover)

    def step(self) -> float:
        """Handle the next event, and return the GPU-seconds that were used before it."""
        time, number, event = heapq.heappop(self.events)
        used = self.running.total() * (time - self.now)
        self.advance(time)
        if event != "review":
            self.handle(number, event)
        if event == "end":
            self._borrowed.pop(str(number), None)
            self._ask_later(self._servers[number])
            return used
        if event == "cleaned" and str(number) in self._borrowed:
            self.waiting[str(number)] = self._borrowed.pop(str(number))
        if review_at := self.serve():
            self._review_later((review_at - EPOCH).total_seconds() + 1)
        return used

    def _review_later(self, time: float) -> None:
        if time != self._review_at:
            self._review_at = time
            heapq.heappush(self.events, (time, 0, "review"))


def simulate(habits: Habits, seeds: Sequence[int], days: float = DAYS) -> dict[str, Any]:
    """Return the figures of all seeds together. A request that still waits at the end counts with its wait so far.

    The second half of the team neither states nor resumes, unless all do.
    """
    used, offered = 0.0, 0.0
    waits: list[tuple[Job, float]] = []
    interruptions: list[int] = []
    for seed in seeds:
        team = Team(habits, seed)
        while team.now < days * DAY:
            used += team.step()
        offered += GPUS * team.now
        for number, job in enumerate(team.jobs):
            if job.arrival <= team.now:
                waits.append((job, team.seconds_waited(number) / HOUR))
                interruptions.append(team.interruptions[number])
                used -= team.interruptions[number] * INTERRUPTION_SECONDS * job.size.gpus
    return {
        "used_pct": round(100 * used / offered, 1),
        "wait_hours_by_gpus": _by_gpus(waits, NAMES),
        "second_half_wait_hours_by_gpus": _by_gpus(waits, NAMES[PEOPLE // 2 :]),
        "interruptions_per_job": {"mean": round(fmean(interruptions), 2), "max": max(interruptions)},
    }


def _by_gpus(waits: Sequence[tuple[Job, float]], people: Collection[str]) -> dict[int, dict[str, float]]:
    hours = defaultdict(list)
    for job, waited in waits:
        if job.project in people:
            hours[job.size.gpus].append(waited)
    return {gpus: summary(hours[gpus]) for gpus in sorted(hours)}
