"""CPU of one forecast of a long queue: `python -m benchmarks.forecast [--against CHECKOUT]`.

All GPUs are busy, and the hosts are judged by the scheduler's default filters. The `first` forecast has new hosts, and the
one made `again` finds their answers cached. `dated` counts the requests with an expected start. With --against, the same
run also measures the code of another checkout, and gives the ratios to that.
"""

from __future__ import annotations

import argparse
import json
import os
import random
import subprocess
import sys
from collections import Counter
from contextlib import ExitStack
from dataclasses import replace
from datetime import datetime, timedelta
from pathlib import Path
from statistics import median
from typing import NamedTuple

from benchmarks.fleets import CELL_MB, CELLS, FLAVOR, Hosts, cell, gpu_pools, gpu_request, request_spec
from benchmarks.measure import cpu_seconds, report
from jetbridge.config.settings import Settings
from jetbridge.numa.topology import HostTopology
from jetbridge.queueing.policy import forecast
from jetbridge.queueing.state import Arrival, Demand, Holder, Host, Need, Pool, Request, Shape, State
from jetbridge.scheduler.filters.loader import active_filters
from jetbridge.scheduler.queue.occupancy import Candidate, Hardware, HostOccupancy
from jetbridge.scheduler.select import SelectionOptions

NOW, HOUR, WAIT = datetime(2026, 1, 1), 3600, 7 * 24 * 3600


class Site(NamedTuple):
    """Each request draws its person, its number of GPUs and its hours. None is no limit."""

    hosts: int
    projects: int
    people: int
    sizes: tuple[int, ...] = (1,)
    hours: tuple[int | None, ...] = (1,)


MIXED, LENGTHS = (1, 1, 1, 1, 1, 1, 2, 2, 4, 8), (1, 2, 3, 4, 8, 12, 24)
SITES = {
    "one_sweep": Site(2, 1, 1),
    "class": Site(1, 1, 100),
    "teams": Site(2, 6, 30, hours=LENGTHS),
    "teams_mixed_sizes": Site(2, 6, 30, MIXED, LENGTHS),
    "own_projects_mixed_sizes": Site(4, 30, 30, MIXED, LENGTHS),
    "sixteen_hosts": Site(16, 6, 30, MIXED, LENGTHS),
    "hundred_hosts": Site(100, 6, 30, MIXED, LENGTHS),
    "no_limits": Site(2, 6, 30, MIXED, (None,)),
}


def empty_host(number: int) -> Host:
    pci = {f"pci {index}": pool for index, pool in enumerate(gpu_pools())}
    unused = dict.fromkeys(("vcpus_used", "memory_mb_used", "disk_gb_used", "running_servers"), 0)
    numa = HostTopology(tuple(cell(index) for index in range(CELLS)))
    state = replace(Hosts(1).host(number), numa=numa, pools=tuple(pci.values()), disk_gb=20_000, **unused)
    pools = tuple(Pool(name, pool.address) for name, pool in pci.items())
    occupancy = HostOccupancy(Hardware(state, pools, pci, {}, frozenset()), state, {})
    return Host(state.host, pools, {"memory": CELLS * CELL_MB}, occupancy=occupancy)


def busy_state(site: Site, waiting: int) -> State:
    rng, hosts = random.Random(1), [empty_host(number) for number in range(site.hosts)]
    people = [(f"project{number % site.projects}", f"user{number}") for number in range(site.people)]
    options = SelectionOptions(active_filters(Settings(), {}), rng)
    pools, memory = frozenset(pool.name for pool in hosts[0].pools), (("memory", FLAVOR.memory_mb),)

    def shape(project: str, gpus: int) -> Shape:
        kind = Candidate(replace(request_spec(gpus, gpu_request(gpus)), project_id=project), options)
        return Shape({host.name: Demand((Need(gpus, pools),), memory) for host in hosts}, kind)

    def seconds() -> int | None:
        return (hours := rng.choice(site.hours)) and hours * HOUR

    shapes = {(project, gpus): shape(project, gpus) for project, _ in people for gpus in set(site.sizes)}
    holders = []
    for index, host in enumerate(hosts):
        occupancy = host.occupancy
        for _ in host.pools:
            owner, limit = rng.choice(people), seconds()
            occupancy, name = occupancy.place(Arrival(shapes[owner[0], 1].kind))
            demand = Demand((Need(1, frozenset(occupancy._tenants[name].devices)),), memory)
            ends = limit and NOW + timedelta(seconds=rng.randrange(limit))
            holders.append(Holder(name, host.name, demand, ends, keeps_disk=True, owner=owner))
        hosts[index] = replace(host, occupancy=occupancy)
    requests = []
    for number in range(waiting):
        (project, user), submitted = rng.choice(people), NOW - timedelta(seconds=waiting - number)
        kind = shapes[project, rng.choice(site.sizes)]
        requests.append(
            Request(f"server{number}", project, kind, submitted, seconds(), True, user=user, patience=WAIT + number)
        )
    return with_usage(State(NOW, hosts, holders, requests), {person: rng.uniform(0, 50) for person in people})


def with_usage(state: State, personal: dict[tuple[str, str], float]) -> State:
    usage = Counter[str]()
    for (project, _), hours in personal.items():
        usage[project] += hours
    return replace(state, usage=usage, personal_usage=personal)


def measure(name: str, waiting: int) -> dict[str, float]:
    state, dated = busy_state(SITES[name], waiting), []

    def work() -> None:
        dated.append(sum(wait.expected is not None for wait in forecast(state).values()))

    return {"first_ms": 1000 * cpu_seconds(work, 1), "again_ms": 1000 * cpu_seconds(work, 1), "dated": dated[0]}


def worker(checkout: Path, waiting: int) -> subprocess.Popen[str]:
    """Start a process with the checkout's code, which measures each site that it is sent."""
    command = [sys.executable, "-P", __file__, "--worker", "--waiting", str(waiting)]
    environment = os.environ | {"PYTHONPATH": str(checkout)}
    return subprocess.Popen(command, env=environment, stdin=subprocess.PIPE, stdout=subprocess.PIPE, text=True)


def ask(process: subprocess.Popen[str], name: str) -> dict[str, float]:
    print(name, file=process.stdin, flush=True)
    return json.loads(process.stdout.readline())


def compare(workers: list[subprocess.Popen[str]], name: str, repeat: int) -> dict[str, float]:
    """Let the checkouts take turns, so that each ratio compares two neighbouring measurements."""
    rounds = [[ask(each, name) for each in workers] for _ in range(repeat)]
    figures = {key: round(median(own[key] for own, *_ in rounds)) for key in ("first_ms", "again_ms", "dated")}
    for kind in ("first", "again") if len(workers) > 1 else ():
        figures[f"{kind}_ratio"] = round(median(own[f"{kind}_ms"] / other[f"{kind}_ms"] for own, other in rounds), 2)
    return figures


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("sites", nargs="*", default=list(SITES), help=f"any of {', '.join(SITES)}")
    parser.add_argument("--waiting", type=int, default=1000)
    parser.add_argument("--repeat", type=int, default=5)
    parser.add_argument("--against", type=Path, metavar="CHECKOUT")
    parser.add_argument("--worker", action="store_true", help=argparse.SUPPRESS)
    options = parser.parse_args()
    if options.worker:
        for line in sys.stdin:
            print(json.dumps(measure(line.strip(), options.waiting)), flush=True)
        return
    with ExitStack() as stack:
        checkouts = filter(None, (Path(__file__).parents[1], options.against))
        workers = [stack.enter_context(worker(each, options.waiting)) for each in checkouts]
        figures = {name: compare(workers, name, options.repeat) for name in options.sites}
    report({"benchmark": "forecast", "waiting": options.waiting, "sites": figures})


if __name__ == "__main__":
    main()
