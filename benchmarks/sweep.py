"""One person's weekly sweep beside single requests, on one host with four GPUs. ``queue_policy --sweep`` runs it."""

from __future__ import annotations

import heapq
import random
from collections import defaultdict
from collections.abc import Sequence

from benchmarks.cluster import DAY, HOUR, Cluster, Job, summary
from benchmarks.workload import Size

HOST, SERVER = Size(4, 64, 262144), Size(1, 8, 32768)
SWEEPER, RUNS = "ann", 60
PROJECTS = {SWEEPER: "a", "amy": "a", "bob": "a", "dan": "b"}


def draw_jobs(days: float, seed: int) -> list[Job]:
    """The sweep arrives on Mondays at nine. Everyone else makes one request in the office hours of each weekday."""
    rng, jobs = random.Random(seed), []
    for day in range(int(days)):
        morning = day * DAY + 9 * HOUR
        for user, project in PROJECTS.items():
            if user == SWEEPER and day % 7 == 0:
                jobs += [Job(morning + run, project, SERVER, rng.uniform(4, 8) * HOUR, user) for run in range(RUNS)]
            elif user != SWEEPER and day % 7 < 5:
                jobs.append(Job(morning + rng.uniform(0, 8) * HOUR, project, SERVER, rng.uniform(1, 4) * HOUR, user))
    return sorted(jobs)


def wait_hours(jobs: Sequence[Job], *, knows_people: bool) -> dict[str, dict[str, float]]:
    """Return each person's waits. If the policy does not know the owners, it serves a project's oldest request first."""
    cluster = Cluster([HOST], jobs if knows_people else [job._replace(user="") for job in jobs])
    while len(cluster.started) < len(jobs):
        time, number, event = heapq.heappop(cluster.events)
        cluster.advance(time)
        cluster.handle(number, event)
        cluster.serve()
    waits = defaultdict(list)
    for number, job in enumerate(jobs):
        waits[job.user].append((cluster.started[number] - job.arrival) / HOUR)
    return {user: summary(hours) for user, hours in sorted(waits.items())}
