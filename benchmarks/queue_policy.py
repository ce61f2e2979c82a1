"""Runs the queue's policy in simulated time at 120% load: `python -m benchmarks.queue_policy [FOLDER]`.

FOLDER holds the CSV files of Alibaba's openb trace (see benchmarks/packing.py). The workload is derived from the trace,
and is not a replay: hosts are a sample of its nodes, sizes are drawn from `multigpu50`, and durations from the default
list, capped at 7 days. Arrivals and projects are seeded, because the trace has no users. Without FOLDER, sizes and
durations are generated too.

The policy knows only each request's time limit, which is the shortest of `LIMITS` that covers its duration. The baseline
is strict first-come-first-served. Both run until the last request has started.
"""

from __future__ import annotations

import argparse
import csv
import heapq
import math
import random
from collections import Counter, defaultdict
from collections.abc import Callable, Sequence
from datetime import datetime, timedelta
from pathlib import Path
from statistics import fmean
from typing import Any, NamedTuple

from benchmarks.measure import report
from benchmarks.workload import Size, Workload, generate, read_trace
from jetbridge.config.settings import Settings
from jetbridge.queueing.fair_share import decayed_hours
from jetbridge.queueing.policy import plan
from jetbridge.queueing.state import Demand, Holder, Host, Need, Pool, Request, Rules, Shape, State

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


def read_durations(folder: Path) -> list[float]:
    """Return for how long each scheduled GPU pod of the default list ran."""
    with (folder / "openb_pod_list_default.csv").open(newline="") as stream:
        rows = [row for row in csv.DictReader(stream) if row["scheduled_time"] and int(row["num_gpu"])]
    return [min(max(float(row["deletion_time"]) - float(row["scheduled_time"]), 1), LIMITS[-1]) for row in rows]


def generated_durations() -> list[float]:
    rng = random.Random(0)
    return [min(rng.lognormvariate(math.log(900), 2.2) + 1, LIMITS[-1]) for _ in range(5000)]


def draw_jobs(workload: Workload, durations: Sequence[float], days: float, seed: int) -> list[Job]:
    """Draw requests until they ask for ``LOAD`` times the GPU time of the period, and spread them over it at random."""
    rng, jobs = random.Random(seed), []
    sizes = [size for size in workload.sizes if size.gpus and any(_fits(size, host) for host in set(workload.hosts))]
    left = LOAD * workload.gpus * days * DAY
    while left > 0:
        [project] = rng.choices(list(DEMAND), list(DEMAND.values()))
        jobs.append(job := Job(rng.uniform(0, days * DAY), project, rng.choice(sizes), rng.choice(durations)))
        left -= job.size.gpus * job.seconds
    return sorted(jobs)


def _offered(host: Size) -> Size:
    """Return what a host offers with the default options."""
    defaults = Settings()
    vcpus = int(host.vcpus * defaults.cpu_allocation_ratio)
    return Size(host.gpus, vcpus, host.memory_mb - defaults.reserved_host_memory_mb)


def _fits(size: Size, free: Sequence[int]) -> bool:
    return all(wanted <= has for wanted, has in zip(size, free, strict=True))


class Cluster:
    """The simulated hosts. A finished server's resources are free again after the cleaning time."""

    def __init__(self, hosts: Sequence[Size], jobs: Sequence[Job]) -> None:
        self.jobs, self.now = jobs, 0.0
        self.free = {str(number): list(size) for number, size in enumerate(hosts)}
        self.hosts = [
            Host(str(number), (Pool("gpus", "gpus", size.gpus),), {"vcpus": size.vcpus, "memory": size.memory_mb})
            for number, size in enumerate(hosts)
        ]
        self.shapes = {
            size: Shape({name: _demand(size) for name, free in self.free.items() if _fits(size, free)})
            for size in {job.size for job in jobs}
        }
        self.waiting: dict[str, Request] = {}
        self.holders: dict[str, Holder] = {}
        self.running: Counter[str] = Counter()  # GPUs by project
        self.usage: dict[str, float] = dict.fromkeys(DEMAND, 0.0)
        self.started: dict[int, float] = {}
        self.events = [(job.arrival, number, "arrive") for number, job in enumerate(jobs)]

    @property
    def date(self) -> datetime:
        return EPOCH + timedelta(seconds=self.now)

    def advance(self, time: float) -> None:
        before, self.now = self.date, time
        weight, hours = 0.5 ** ((self.date - before) / HALF_LIFE), decayed_hours(before, None, self.date, HALF_LIFE)
        self.usage = {project: used * weight + self.running[project] * hours for project, used in self.usage.items()}

    def handle(self, number: int, event: str) -> None:
        job, name = self.jobs[number], str(number)
        if event == "arrive":
            limit = next(each for each in LIMITS if each >= job.seconds)
            self.waiting[name] = Request(name, job.project, self.shapes[job.size], self.date, limit)
        elif event == "end":
            self.running[job.project] -= job.size.gpus
            self.holders[name] = self.holders[name]._replace(ends=self.date, leaving=True)
            heapq.heappush(self.events, (self.now + RULES.cleaning_seconds, number, "cleaned"))
        else:
            self._add(self.holders.pop(name).host, job.size, 1)

    def start(self, name: str, host: str) -> None:
        number, request = int(name), self.waiting.pop(name)
        job = self.jobs[number]
        assert _fits(job.size, self.free[host]), f"host {host} is overbooked"
        self._add(host, job.size, -1)
        self.holders[name] = Holder(name, host, _demand(job.size), self.date + timedelta(seconds=request.seconds or 0))
        self.running[job.project] += job.size.gpus
        self.started[number] = self.now
        heapq.heappush(self.events, (self.now + job.seconds, number, "end"))

    def _add(self, host: str, size: Size, sign: int) -> None:
        self.free[host] = [has + sign * amount for has, amount in zip(self.free[host], size, strict=True)]


def _demand(size: Size) -> Demand:
    return Demand((Need(size.gpus, GPUS),), (("vcpus", size.vcpus), ("memory", size.memory_mb)))


def jetbridge(cluster: Cluster) -> None:
    if not any(free[0] for free in cluster.free.values()):
        return
    holders, waiting = list(cluster.holders.values()), list(cluster.waiting.values())
    decided = plan(State(cluster.date, cluster.hosts, holders, waiting, (), cluster.usage, RULES))
    for name in decided.protect:
        cluster.waiting[name] = cluster.waiting[name]._replace(protected=cluster.date)
    for start in decided.starts:
        cluster.start(start.server, start.host)


def first_come_first_served(cluster: Cluster) -> None:
    """Start the oldest request on the fullest host that fits. If there is none, all others wait too."""
    while cluster.waiting:
        name = next(iter(cluster.waiting))
        hosts = [host for host, free in cluster.free.items() if _fits(cluster.jobs[int(name)].size, free)]
        if not hosts:
            return
        cluster.start(name, min(hosts, key=lambda host: cluster.free[host]))


def simulate(workload: Workload, jobs: Sequence[Job], policy: Callable[[Cluster], None]) -> dict[str, Any]:
    """Measure the GPUs while requests wait, and the projects' shares while requests arrive."""
    cluster, last_arrival = Cluster(workload.hosts, jobs), jobs[-1].arrival
    allocated, offered = Counter[bool](), Counter[bool]()  # by whether requests still arrive
    received = Counter[str]()
    while len(cluster.started) < len(jobs):
        time, number, event = heapq.heappop(cluster.events)
        span, arriving = time - cluster.now, time <= last_arrival
        if cluster.waiting:
            allocated[arriving] += round(cluster.running.total() * span)
            offered[arriving] += round(workload.gpus * span)
        if arriving:
            received.update({project: round(gpus * span) for project, gpus in cluster.running.items()})
        cluster.advance(time)
        cluster.handle(number, event)
        if event != "end":
            policy(cluster)
    by_size, by_project = defaultdict(list), defaultdict(list)
    for number, job in enumerate(jobs):
        by_size[job.size.gpus].append(hours := (cluster.started[number] - job.arrival) / HOUR)
        by_project[job.project].append(hours)
    return {
        "allocated_pct": round(100 * allocated[True] / offered[True], 1),
        "allocated_until_empty_pct": round(100 * allocated.total() / offered.total(), 1),
        "wait_hours_by_gpus": {gpus: _summary(waits) for gpus, waits in sorted(by_size.items())},
        "share_pct_by_project": _shares(received),
        "mean_wait_hours_by_project": {
            project: round(fmean(waits), 1) for project, waits in sorted(by_project.items())
        },
    }


def _summary(waits: list[float]) -> dict[str, float]:
    waits.sort()
    figures = {"mean": fmean(waits), "median": waits[len(waits) // 2], "max": waits[-1]}
    return {"requests": len(waits)} | {name: round(hours, 1) for name, hours in figures.items()}


def _shares(amounts: Counter[str]) -> dict[str, float]:
    return {project: round(100 * amounts[project] / amounts.total(), 1) for project in DEMAND}


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("folder", nargs="?", type=Path)
    parser.add_argument("--stride", type=int, default=100, help="use one in this many hosts")
    parser.add_argument("--days", type=float, default=28, help="how long requests arrive")
    parser.add_argument("--seeds", type=int, nargs="+", default=[1])
    args = parser.parse_args()
    workload = (read_trace(args.folder, "multigpu50") if args.folder else generate()).thinned(args.stride)
    workload = workload._replace(hosts=[_offered(host) for host in workload.hosts])
    durations = read_durations(args.folder) if args.folder else generated_durations()
    for seed in args.seeds:
        jobs = draw_jobs(workload, durations, args.days, seed)
        asked = Counter[str]()
        for job in jobs:
            asked[job.project] += round(job.size.gpus * job.seconds)
        report(
            {
                "benchmark": "queue_policy",
                "workload": "derived from the openb trace, with seeded arrivals and projects"
                if args.folder
                else "generated",
                "seed": seed,
                "load": LOAD,
                "hosts": len(workload.hosts),
                "gpus": workload.gpus,
                "requests": len(jobs),
                "demand_pct_by_project": _shares(asked),
                **{each.__name__: simulate(workload, jobs, each) for each in (jetbridge, first_come_first_served)},
            }
        )


if __name__ == "__main__":
    main()
