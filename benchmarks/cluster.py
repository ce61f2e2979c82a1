"""A simulated cluster that the queue's policy serves in simulated time."""

from __future__ import annotations

import heapq
from collections import Counter
from collections.abc import Iterable, Sequence
from datetime import datetime, timedelta
from statistics import fmean
from typing import NamedTuple

from benchmarks.workload import Size
from jetbridge.queueing.decisions import Plan
from jetbridge.queueing.fair_share import decayed_hours
from jetbridge.queueing.policy import plan
from jetbridge.queueing.state import Demand, Holder, Host, Need, Person, Pool, Request, Rules, Shape, State

LOAD = 1.2
HOUR, DAY = 3600, 86400
LIMITS = (HOUR, 8 * HOUR, DAY, 7 * DAY)
DEMAND = {"a": 40, "b": 25, "c": 15, "d": 10, "e": 6, "f": 4}
"""Each project's percentage of the requests."""
HALF_LIFE = timedelta(days=7)
EPOCH = datetime(2026, 1, 1)
RULES = Rules()
GPUS = frozenset({"gpus"})


class Job(NamedTuple):
    arrival: float
    project: str
    size: Size
    seconds: float
    user: str = ""

    @property
    def limit(self) -> int:
        return next(each for each in LIMITS if each >= self.seconds)


def fits(size: Size, free: Sequence[int]) -> bool:
    return all(wanted <= has for wanted, has in zip(size, free, strict=True))


class Cluster:
    """The simulated hosts. A finished server's resources are free again after the cleaning time."""

    def __init__(self, hosts: Sequence[Size], jobs: Sequence[Job], sizes: Iterable[Size] = ()) -> None:
        self.jobs, self.now = list(jobs), 0.0
        self.free = {str(number): list(size) for number, size in enumerate(hosts)}
        self.hosts = [
            Host(str(number), (Pool("gpus", "gpus", size.gpus),), {"vcpus": size.vcpus, "memory": size.memory_mb})
            for number, size in enumerate(hosts)
        ]
        self.shapes = {
            size: Shape({name: _demand(size) for name, free in self.free.items() if fits(size, free)})
            for size in {*sizes, *(job.size for job in jobs)}
        }
        self.waiting: dict[str, Request] = {}
        self.holders: dict[str, Holder] = {}
        self.running: Counter[str] = Counter()  # GPUs by project
        self.usage: dict[str, float] = dict.fromkeys(DEMAND, 0.0)
        self.held: Counter[Person] = Counter()  # GPUs by person
        self.personal_usage: dict[Person, float] = {}
        self.started: dict[int, float] = {}
        self.events = [(job.arrival, number, "arrive") for number, job in enumerate(jobs)]

    @property
    def date(self) -> datetime:
        return EPOCH + timedelta(seconds=self.now)

    def advance(self, time: float) -> None:
        before, self.now = self.date, time
        weight, hours = 0.5 ** ((self.date - before) / HALF_LIFE), decayed_hours(before, None, self.date, HALF_LIFE)
        self.usage = {project: used * weight + self.running[project] * hours for project, used in self.usage.items()}
        for person, gpus in self.held.items():
            self.personal_usage[person] = self.personal_usage.get(person, 0) * weight + gpus * hours

    def request(self, number: int) -> Request:
        job = self.jobs[number]
        return Request(str(number), job.project, self.shapes[job.size], self.date, job.limit, user=job.user)

    def handle(self, number: int, event: str) -> None:
        job, name = self.jobs[number], str(number)
        if event == "arrive":
            self.waiting[name] = self.request(number)
        elif event == "end":
            self.end_turn(number, RULES.cleaning_seconds)
        else:
            self._add(self.holders.pop(name).host, job.size, 1)

    def end_turn(self, number: int, seconds_until_free: float) -> None:
        job, name = self.jobs[number], str(number)
        self.running[job.project] -= job.size.gpus
        self.held[job.project, job.user] -= job.size.gpus
        self.holders[name] = self.holders[name]._replace(ends=self.date, leaving=True)
        heapq.heappush(self.events, (self.now + seconds_until_free, number, "cleaned"))

    def seconds_to_run(self, number: int) -> float:
        return self.jobs[number].seconds

    def start(self, name: str, host: str) -> None:
        job = self.jobs[int(name)]
        del self.waiting[name]
        assert fits(job.size, self.free[host]), f"host {host} is overbooked"
        self._add(host, job.size, -1)
        self.holders[name] = Holder(name, host, _demand(job.size), owner=(job.project, job.user))
        self.run(int(name))

    def _expect_end(self, number: int, delay: float = 0) -> None:
        ends = self.date + timedelta(seconds=delay + self.jobs[number].limit)
        self.holders[str(number)] = self.holders[str(number)]._replace(ends=ends)

    def run(self, number: int) -> None:
        job = self.jobs[number]
        self._expect_end(number)
        self.running[job.project] += job.size.gpus
        self.held[job.project, job.user] += job.size.gpus
        self.started[number] = self.now
        heapq.heappush(self.events, (self.now + self.seconds_to_run(number), number, "end"))

    @property
    def state(self) -> State:
        holders, waiting = list(self.holders.values()), list(self.waiting.values())
        return State(self.date, self.hosts, holders, waiting, (), self.usage, RULES, {}, self.personal_usage)

    def serve(self) -> datetime | None:
        """Apply the policy, and return when it asks for its next pass."""
        has_free_gpus = any(free[0] for free in self.free.values())
        if not has_free_gpus and not any(each.preemptible for each in self.holders.values()):
            return None
        decided = plan(self.state)
        self.apply(decided)
        return decided.review_at

    def apply(self, decided: Plan) -> None:
        for name in decided.protect:
            self.waiting[name] = self.waiting[name]._replace(protected=self.date)
        for start in decided.starts:
            self.start(start.server, start.host)

    def _add(self, host: str, size: Size, sign: int) -> None:
        self.free[host] = [has + sign * amount for has, amount in zip(self.free[host], size, strict=True)]


def _demand(size: Size) -> Demand:
    return Demand((Need(size.gpus, GPUS),), (("vcpus", size.vcpus), ("memory", size.memory_mb)))


def summary(waits: list[float]) -> dict[str, float]:
    waits.sort()
    figures = {"mean": fmean(waits), "median": waits[len(waits) // 2], "max": waits[-1]}
    return {"requests": len(waits)} | {name: round(hours, 1) for name, hours in figures.items()}
