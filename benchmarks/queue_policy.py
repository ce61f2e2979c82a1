"""Runs the queue's policy in simulated time at 120% load: `python -m benchmarks.queue_policy [FOLDER]`.

FOLDER holds the CSV files of Alibaba's openb trace (see benchmarks/packing.py). The workload is derived from the trace,
and is not a replay: hosts are a sample of its nodes, sizes are drawn from `multigpu50`, and durations from the default
list, capped at 7 days. Arrivals and projects are seeded, because the trace has no users. Without FOLDER, sizes and
durations are generated too.

The policy knows only each request's time limit, which is the shortest of `LIMITS` that covers its duration. The baseline
is strict first-come-first-served. Both run until the last request has started. The allocation until then is
lower than during the arrivals: some requests for 8 GPUs fit only one host, and the others stand idle meanwhile.

With --returning, the same servers stop and start again, and a start on another host copies their disks
(benchmarks/returning_servers.py). The baselines are staying on the host, and moves that take no time.

With --sweep, one person queues many runs beside others' single requests (benchmarks/sweep.py). It gives each person's
wait `before`, when only projects are ordered, and `after`, when their people are too.

With --team, twelve people share 16 GPUs on the default settings (benchmarks/team.py). It gives the GPU time used and the
waits when none, half and all of them state a duration, or submit jobs that resume and so borrow idle GPUs.
"""

from __future__ import annotations

import argparse
import csv
import heapq
import math
import random
from collections import Counter, defaultdict
from collections.abc import Callable, Sequence
from pathlib import Path
from statistics import fmean
from typing import Any

from benchmarks import returning_servers, sweep, team
from benchmarks.cluster import DAY, DEMAND, HOUR, LIMITS, LOAD, Cluster, Job, fits, summary
from benchmarks.measure import report
from benchmarks.workload import Size, Workload, generate, read_trace
from jetbridge.config.settings import Settings
from jetbridge.model.host_reserve import default_reserve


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
    sizes = [size for size in workload.sizes if size.gpus and any(fits(size, host) for host in set(workload.hosts))]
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
    return Size(host.gpus, vcpus, host.memory_mb - default_reserve(host.memory_mb))


def jetbridge(cluster: Cluster) -> None:
    cluster.serve()


def first_come_first_served(cluster: Cluster) -> None:
    """Start the oldest request on the fullest host that fits. If there is none, all others wait too."""
    while cluster.waiting:
        name = next(iter(cluster.waiting))
        hosts = [host for host, free in cluster.free.items() if fits(cluster.jobs[int(name)].size, free)]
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
        "wait_hours_by_gpus": {gpus: summary(waits) for gpus, waits in sorted(by_size.items())},
        "share_pct_by_project": _shares(received),
        "mean_wait_hours_by_project": {
            project: round(fmean(waits), 1) for project, waits in sorted(by_project.items())
        },
    }


def _shares(amounts: Counter[str]) -> dict[str, float]:
    return {project: round(100 * amounts[project] / amounts.total(), 1) for project in DEMAND}


def _report_sweep(days: float, seed: int) -> None:
    jobs = sweep.draw_jobs(days, seed)
    waits = {"before": sweep.wait_hours(jobs, knows_people=False), "after": sweep.wait_hours(jobs, knows_people=True)}
    report({"benchmark": "queue_policy", "workload": "sweep", "seed": seed, "wait_hours_by_person": waits})


def _report_team(days: float, seeds: Sequence[int]) -> None:
    figures = {name: team.simulate(habits, seeds, days) for name, habits in team.COMPARED.items()}
    report({"benchmark": "queue_policy", "workload": "team", "seeds": seeds, "days": days, "habits": figures})


def _options() -> argparse.Namespace:
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("folder", nargs="?", type=Path)
    parser.add_argument("--stride", type=int, default=100, help="use one in this many hosts")
    parser.add_argument("--days", type=float, help=f"how long requests arrive: 28, or {team.DAYS} with --team")
    parser.add_argument("--seeds", type=int, nargs="+", default=[1])
    workloads = parser.add_mutually_exclusive_group()
    workloads.add_argument("--sweep", action="store_true", help="run a sweep beside single requests")
    workloads.add_argument("--returning", action="store_true", help="use servers that stop and return")
    workloads.add_argument("--team", action="store_true", help="run a team whose members may state durations or resume")
    parser.add_argument(
        "--rate", type=float, default=215, help="of a copy, in MB/s; benchmarks.joined_move measures it"
    )
    args = parser.parse_args()
    if args.folder and (args.sweep or args.team):
        parser.error("--sweep and --team have their own workloads: leave out FOLDER")
    if args.days is None:
        args.days = team.DAYS if args.team else 28
    return args


def main() -> None:
    args = _options()
    if args.team:
        _report_team(args.days, args.seeds)
        return
    if args.sweep:
        for seed in args.seeds:
            _report_sweep(args.days, seed)
        return
    workload = (read_trace(args.folder, "multigpu50") if args.folder else generate()).thinned(args.stride)
    workload = workload._replace(hosts=[_offered(host) for host in workload.hosts])
    durations = read_durations(args.folder) if args.folder else generated_durations()
    for seed in args.seeds:
        if args.returning:
            figures = {
                rule: returning_servers.simulate(workload, durations, args.days, seed, rule, args.rate * 1e6)
                for rule in returning_servers.RULES_COMPARED
            }
            facts = {"seed": seed, "hosts": len(workload.hosts), "gpus": workload.gpus, "copy_mb_per_s": args.rate}
            report({"benchmark": "queue_policy", "workload": "returning servers", **facts, **figures})
            continue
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
