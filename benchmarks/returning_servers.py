"""The workload of ``queue_policy --returning``: servers that stop, are released, and start again.

There are servers for three times the fleet's GPUs, spread evenly over the hosts at first. Each runs for one of the
workload's durations, and pauses so long that all of them would use 120% of the GPU time if none had to wait. Its disks
hold 20 to 200 GiB. Each copy runs at the given rate, within the default limit of copies per host.
"""

from __future__ import annotations

import heapq
import random
from collections import Counter
from collections.abc import Sequence
from dataclasses import dataclass
from statistics import fmean
from typing import Any, Literal

from benchmarks.cluster import DAY, DEMAND, HOUR, LOAD, Cluster, Job, fits, summary
from benchmarks.workload import Size, Workload
from jetbridge.config.settings import Settings
from jetbridge.model.mobility import may_copy
from jetbridge.model.space import GIB
from jetbridge.queueing.state import Request

SERVERS_PER_GPU = 3
DISK_GIB = (20, 200)

Rule = Literal["pool", "stay_on_host", "free_moves"]
RULES_COMPARED: tuple[Rule, ...] = ("pool", "stay_on_host", "free_moves")


@dataclass
class Server:
    """``rng`` draws its runs and pauses, so that they are the same under each rule."""

    project: str
    size: Size
    disk_bytes: int
    host: str
    rng: random.Random


def draw_servers(workload: Workload, seed: int) -> list[Server]:
    rng, servers, homed = random.Random(seed), list[Server](), Counter[int]()
    sizes = [size for size in workload.sizes if size.gpus and any(fits(size, host) for host in set(workload.hosts))]
    while homed.total() < SERVERS_PER_GPU * workload.gpus:
        size, [project] = rng.choice(sizes), rng.choices(list(DEMAND), list(DEMAND.values()))
        usable = (number for number, host in enumerate(workload.hosts) if fits(size, host))
        home = min(usable, key=lambda number: (homed[number] + size.gpus) / workload.hosts[number].gpus)
        homed[home] += size.gpus
        servers.append(Server(project, size, rng.randint(*DISK_GIB) * GIB, str(home), random.Random(rng.random())))
    return servers


class Pool(Cluster):
    """Each start of a server is one job. ``rate`` is in bytes per second."""

    def __init__(self, workload: Workload, durations: Sequence[float], seed: int, rule: Rule, rate: float) -> None:
        self.servers = draw_servers(workload, seed)
        super().__init__(workload.hosts, [], {each.size for each in self.servers})
        self.rule, self.rate, self.durations = rule, rate, durations
        self.pause = fmean(durations) * (SERVERS_PER_GPU / LOAD - 1)
        self.owners: list[Server] = []  # of each job
        self.copying: dict[int, tuple[str, str]] = {}
        self.waiting_to_copy: dict[int, tuple[str, str]] = {}
        self.moves = self.moved_bytes = 0
        for server in self.servers:
            self._return_later(server)

    def _return_later(self, server: Server) -> None:
        arrival = self.now + server.rng.expovariate(1 / self.pause)
        self.jobs.append(Job(arrival, server.project, server.size, server.rng.choice(self.durations)))
        self.owners.append(server)
        heapq.heappush(self.events, (arrival, len(self.jobs) - 1, "arrive"))

    def _copy_seconds(self, server: Server) -> float:
        return 0 if self.rule == "free_moves" else server.disk_bytes / self.rate

    def request(self, number: int) -> Request:
        server, request = self.owners[number], super().request(number)
        if self.rule == "stay_on_host":
            return request._replace(host=server.host)
        return request._replace(home=server.host, copy_seconds=dict.fromkeys(self.free, self._copy_seconds(server)))

    def run(self, number: int) -> None:
        """The job has its devices. It runs once its disks are there."""
        server, host = self.owners[number], self.holders[str(number)].host
        if host == server.host:
            super().run(number)
            return
        self.moves, self.moved_bytes = self.moves + 1, self.moved_bytes + server.disk_bytes
        self.waiting_to_copy[number], server.host = (server.host, host), host
        self._expect_end(number, self._copy_seconds(server))
        self._begin_copies()

    def _begin_copies(self) -> None:
        ahead: list[tuple[str, str]] = []
        for number, hosts in list(self.waiting_to_copy.items()):
            if may_copy(hosts, self.copying.values(), ahead, Settings().max_concurrent_copies):
                self.copying[number] = self.waiting_to_copy.pop(number)
                heapq.heappush(self.events, (self.now + self._copy_seconds(self.owners[number]), number, "copied"))
            else:
                ahead.append(hosts)

    def handle(self, number: int, event: str) -> None:
        if event == "copied":
            del self.copying[number]
            super().run(number)
            self._begin_copies()
            return
        super().handle(number, event)
        if event == "end":
            self._return_later(self.owners[number])


def simulate(
    workload: Workload, durations: Sequence[float], days: float, seed: int, rule: Rule, rate: float
) -> dict[str, Any]:
    """A wait lasts until the server runs, so it includes the copy. One that has not ended counts as far as it got."""
    pool = Pool(workload, durations, seed, rule, rate)
    running = offered = always = 0.0
    while (time := pool.events[0][0]) <= days * DAY:
        span, (_, number, event) = time - pool.now, heapq.heappop(pool.events)
        always += pool.running.total() * span
        if pool.waiting:
            running, offered = running + pool.running.total() * span, offered + workload.gpus * span
        pool.advance(time)
        pool.handle(number, event)
        if event != "end":
            pool.serve()
    asked = [(number, job) for number, job in enumerate(pool.jobs) if job.arrival <= pool.now]
    return {
        "running_while_requests_wait_pct": round(100 * running / offered, 1),
        "running_pct": round(100 * always / (workload.gpus * pool.now), 1),
        "wait_hours": summary([(pool.started.get(number, pool.now) - job.arrival) / HOUR for number, job in asked]),
        "starts": len(pool.started),
        "moves": pool.moves,
        "moved_gib": round(pool.moved_bytes / GIB),
    }
