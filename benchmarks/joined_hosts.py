"""Compares joined hosts with direct ones: the cost of a boot, database connections, and a restart of the controller.

Three `jetbridge up` run at once, each on its own database of one PostgreSQL server. One serves --hosts simulated hosts
directly. The same hosts join the second over TLS, from a process of their own, and 10 hosts join the third.
Three hosts have vGPU cards, three have accelerators, one has no devices, and the others have GPUs for an alias.
"""

from __future__ import annotations

import argparse
import sys
import tempfile
import threading
import time
from collections.abc import Callable, Iterator
from concurrent.futures import ThreadPoolExecutor
from contextlib import ExitStack, closing, contextmanager, nullcontext
from pathlib import Path
from statistics import median, median_low
from typing import Any

import psycopg

from benchmarks.device_boots import EXTRA_SPECS, SMALL_FLEET, Bench, mixed_fleet
from benchmarks.measure import report
from benchmarks.profiled import profiled
from benchmarks.running import Client, Service, agent_process, all_in_one, resident_mb
from jetbridge.config.fleet import load_fleet
from jetbridge.service.host_process import link_state_path
from tests.servers.databases import Postgres
from tests.servers.ports import free_port

BATCH = 2
SAMPLE_SECONDS = 0.1
CONNECT_SECONDS = 600.0
CONNECTIONS = "SELECT count(*) FROM pg_stat_activity WHERE datname = current_database() AND usename = 'jetbridge'"
OLDEST_HEARTBEAT = """SELECT extract(epoch FROM (now() AT TIME ZONE 'UTC') - min(last_seen_up))::float
    FROM services JOIN host_credentials USING (host)"""


def fleet_of(hosts: int) -> str:
    return mixed_fleet(SMALL_FLEET, hosts - SMALL_FLEET)


class JoinedFleet:
    """A controller, and the process of the hosts that have joined it. ``ends`` stops both."""

    def __init__(self, hosts: int, postgres: Postgres, folder: Path, ends: ExitStack) -> None:
        self._postgres, self._database, self._folder = postgres, postgres.new_database(), folder
        folder.mkdir()
        self._fleet, self._state = folder / "hosts.yaml", folder / "hosts"
        self._fleet.write_text(fleet := fleet_of(hosts))
        self._names = [host.name for host in load_fleet(self._fleet).hosts]
        self._own_fleet = (  # a fleet file needs one host. This one has no devices, so it gets no server
            "hosts: [{name: controller, config: {pci: {device_spec: []}}}]\n"
            f"config:{fleet.rpartition('config:')[2]}"
            f"  hosts: {{listen: 127.0.0.1, port: {free_port()}}}\n"
        )
        self._controller = ends.enter_context(ExitStack())
        self._ends = ends

    def start(self) -> Service:
        service = self._start_controller()
        client = Client(service.url)
        with ThreadPoolExecutor(4) as threads:
            list(threads.map(lambda name: client.join(name, self._state), self._names))
        (config := self._folder / "jetbridge.conf").touch()
        options = ("--fleet", str(self._fleet), "--config-file", str(config))
        service.pids["hosts"] = self._ends.enter_context(agent_process(self._state, *options))
        self._await_links()
        return service

    def restart(self, profile: Path | None) -> dict[str, Any]:
        """Stop the controller, start it again, and wait until it serves every host."""
        with self.sampled(CONNECTIONS) as connections, self.sampled(OLDEST_HEARTBEAT) as ages:
            start = time.monotonic()
            self._controller.close()
            stopped = time.monotonic()
            service = self._start_controller()
            ready = time.monotonic()
            with nullcontext() if profile is None else profiled(service.pids["jetbridge"], profile):
                self._await_links()
            return {
                "stop_s": round(stopped - start, 1),
                "start_s": round(ready - stopped, 1),
                "reconnect_s": round(time.monotonic() - ready, 1),
                "cpu_s": round(service.cpu_s()["jetbridge"], 1),
                "oldest_heartbeat_s": round(max(ages), 1),
                "peak_connections": max(connections),
            }

    @contextmanager
    def sampled(self, query: str) -> Iterator[list[Any]]:
        """Collect a query's results while the block runs. The server's administrator asks, on a separate connection."""
        samples: list[Any] = []
        done, name = threading.Event(), psycopg.conninfo.conninfo_to_dict(self._database)["dbname"]

        def sample() -> None:
            with psycopg.connect(host=str(self._postgres.folder), user="admin", dbname=name, autocommit=True) as conn:
                while not done.wait(SAMPLE_SECONDS):
                    samples.extend(value for (value,) in conn.execute(query.encode()))

        with ThreadPoolExecutor(1) as thread:
            sampling = thread.submit(sample)
            try:
                yield samples
            finally:
                done.set()
            sampling.result()

    def _start_controller(self) -> Service:
        return self._controller.enter_context(all_in_one(1, "alias", self._database, self._folder, self._own_fleet))

    def _await_links(self) -> None:
        deadline = time.monotonic() + CONNECT_SECONDS
        for path in (link_state_path(self._state, name) for name in self._names):
            while not (state := path.read_text() if path.exists() else "no state").startswith("connected"):
                if time.monotonic() > deadline:
                    raise SystemExit(f"A host has not connected: {path.name} says {state}")
                time.sleep(SAMPLE_SECONDS)


def boots(direct: Bench, joined: Bench, others: Bench, rounds: int) -> dict[str, Any]:
    """Alternate between the services, and return the medians of each kind. ``others`` gets the same work."""
    taken: dict[tuple[str, Bench], list[tuple[float, float]]] = {
        (kind, bench): [] for kind in EXTRA_SPECS for bench in (direct, joined, others)
    }
    for number in range(1 + rounds):
        for (kind, bench), samples in taken.items():
            cpu_ms = bench.cpu_ms(kind, BATCH, 1)
            samples.append((cpu_ms, 1000 * median(bench.client.seconds[-BATCH:])))
        print(f"round {number} of {rounds}", file=sys.stderr, flush=True)
    figures = {}
    for kind in EXTRA_SPECS:
        (cpu, wall), (joined_cpu, joined_wall) = (
            map(median, zip(*taken[kind, bench][1:], strict=True))  # the first round is a warm-up
            for bench in (direct, joined)
        )
        figures[kind] = {
            "cpu_ms": {"direct": round(cpu), "joined": round(joined_cpu)},
            "ratio_cpu": round(joined_cpu / cpu, 2),
            "wall_ms": {"direct": round(wall), "joined": round(joined_wall)},
            "ratio_wall": round(joined_wall / wall, 2),
        }
    return figures


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("--hosts", type=int, default=1000, help="At least 10.")
    parser.add_argument("--rounds", type=int, default=7)
    parser.add_argument("--profile", type=Path, help="Write a profile of the restarted controller to this file.")
    options = parser.parse_args()
    with tempfile.TemporaryDirectory() as name, closing(Postgres()) as postgres, ExitStack() as ends:
        large = JoinedFleet(options.hosts, postgres, Path(name, "large"), ends)
        small = JoinedFleet(SMALL_FLEET, postgres, Path(name, "small"), ends)
        direct_fleet = all_in_one(options.hosts, "alias", postgres.new_database(), None, fleet_of(options.hosts))
        starts: list[Callable[[], Service]] = [lambda: ends.enter_context(direct_fleet), large.start, small.start]
        began = time.monotonic()
        with ThreadPoolExecutor() as threads:
            services = list(threads.map(lambda start: start(), starts))
            list(threads.map(lambda service: Client(service.url).await_reports(), services))
            direct, joined, others = threads.map(Bench, services)
        print(f"started in {time.monotonic() - began:.0f} s", file=sys.stderr, flush=True)
        with small.sampled(CONNECTIONS) as few, large.sampled(CONNECTIONS) as many:
            figures = boots(direct, joined, others, options.rounds)
        figures |= {
            "connections_10_hosts": {"median": median_low(few), "peak": max(few)},
            "connections": {"median": median_low(many), "peak": max(many)},
            "idle_cores": {"direct": round(direct.idle, 3), "joined": round(joined.idle, 3)},
            "controller_mb": {
                "direct": resident_mb(direct.service.pids["jetbridge"]),
                "joined": resident_mb(joined.service.pids["jetbridge"]),
            },
        }
        print(figures, file=sys.stderr, flush=True)
        figures["restart"] = large.restart(options.profile)
    report({"hosts": options.hosts, **figures})


if __name__ == "__main__":
    main()
