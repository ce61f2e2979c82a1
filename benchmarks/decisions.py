"""CPU of one whole scheduling decision, in Jetbridge and in a default Nova: `python -m benchmarks.decisions`.

A decision includes loading the request and the hosts from SQLite, filtering, weighing, and all work in Placement. Each
side runs one real host with eight GPUs, whose rows are copied to make the fleet. The copies are empty and differ only in
memory; benchmarks.filter_pass has partly used hosts. Nova considers at most [scheduler]max_placement_results candidates,
which is 1,000, and loads them for every decision. Jetbridge considers all hosts, and loads those that changed.

first_ms: the first decision of a new scheduler. changed_ms: after 100 hosts changed. steady_ms: after one changed.
"""

from __future__ import annotations

import argparse
import os
import sqlite3
import sys
import tempfile
import time
from collections.abc import Callable
from contextlib import closing
from pathlib import Path
from statistics import median
from typing import Any

from benchmarks.boots import nova_cpu_ms
from benchmarks.copies import HOST, PLACEMENT, copy_host
from benchmarks.measure import ratio, report
from benchmarks.running import MODES, Client, children_of, fleet
from jetbridge.cli.machine.garbage_collector import tune_gc
from jetbridge.config.fleet import load_fleet
from jetbridge.config.settings import Settings
from jetbridge.model.context import RequestContext
from jetbridge.rpc.bus import Payload
from jetbridge.scheduler.manager import SchedulerManager
from jetbridge.service.allinone import AllInOne

CHANGED = 100
REPEAT = 5
NOVA_REPEAT = 3
NUMA = {"hw:numa_nodes": "1"}
TABLES = {
    "services": ("id",),
    "compute_nodes": ("id",),
    "host_networks": ("compute_node_id",),
    "placement_providers": ("compute_node_id",),
    "pci_devices": ("id", "compute_node_id"),
    "vgpu_cards": ("id", "compute_node_id"),
    "accelerators": ("id", "compute_node_id"),
    "attach_handles": ("id", "accelerator_id"),
}


class TimedScheduler:
    """Replaces a service's scheduler with a new one, and records the CPU milliseconds of each decision."""

    def __init__(self, service: AllInOne) -> None:
        self.taken: list[float] = []
        [self._placement_pid] = children_of(os.getpid())
        handlers = SchedulerManager(service.database, service.settings, placement=service.placement).handlers()
        self._select = handlers["select_destinations"]
        service.bus.serve("scheduler", {**handlers, "select_destinations": self._timed})

    def _timed(self, context: RequestContext, payload: Payload) -> Payload | None:
        start = self._cpu_seconds()
        reply = self._select(context, payload)
        self.taken.append(1000 * (self._cpu_seconds() - start))
        return reply

    def _cpu_seconds(self) -> float:
        threads = Path(f"/proc/{self._placement_pid}/task").glob("*/schedstat")
        return time.thread_time() + sum(int(each.read_text().split()[0]) for each in threads) / 1e9


def measured(mode: str, hosts: int, folder: Path) -> dict[str, float]:
    (folder / "fleet.yaml").write_text(fleet(1, "alias" if mode == "numa" else mode, names=HOST))
    service = AllInOne(Settings(), load_fleet(folder / "fleet.yaml"), folder / "state", port=0)
    client = Client(service.start())
    try:
        client.await_reports()
        flavor = client.flavor_with(
            mode, client.extra_specs("alias") | NUMA if mode == "numa" else client.extra_specs(mode)
        )
        image, database = client.image(), folder / "state" / "jetbridge.sqlite3"
        for file, tables in ((database, TABLES), (service.state.placement_database, PLACEMENT)):
            with closing(sqlite3.connect(file)) as conn:
                copy_host(conn, tables, hosts)
        client.boot(flavor, image, host=HOST)  # packing then prefers this host, the only one with an agent
        tune_gc()

        def decide(prepare: Callable[[], TimedScheduler]) -> float:
            taken = []
            for _ in range(REPEAT):
                scheduler = prepare()
                server = client.boot(flavor, image)
                if server is None or len(scheduler.taken) != 1:
                    raise SystemExit(f"A boot took {len(scheduler.taken)} decisions: {client.failed}")
                taken.append(scheduler.taken.pop())
                client.delete(server)
            return round(median(taken), 1)

        def change_hosts() -> TimedScheduler:
            with closing(sqlite3.connect(database)) as conn, conn:
                conn.execute(
                    "UPDATE compute_nodes SET generation = generation + 1, memory_mb = memory_mb + ?"
                    " WHERE id IN (SELECT id FROM compute_nodes WHERE host != ? LIMIT ?)",
                    (hosts, HOST, CHANGED),
                )
            return warm

        first = decide(lambda: TimedScheduler(service))
        warm = TimedScheduler(service)
        return {"first_ms": first, "steady_ms": decide(lambda: warm), "changed_ms": decide(change_hosts)}
    finally:
        service.stop()


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("--hosts", type=int, default=1000)
    parser.add_argument(
        "--modes",
        nargs="+",
        choices=[*MODES, "numa"],
        default=[*MODES, "numa"],
        help="numa: an alias and one NUMA node.",
    )
    parser.add_argument("--no-peer", action="store_true")
    options = parser.parse_args()
    figures: dict[str, Any] = {"hosts": options.hosts}
    for mode in options.modes:
        with tempfile.TemporaryDirectory() as folder:
            ours = figures[mode] = measured(mode, options.hosts, Path(folder))
        if not options.no_peer:
            nova = nova_cpu_ms("decisions", mode, options.hosts, NOVA_REPEAT)
            ours |= {f"ratio_{name.removesuffix('_ms')}": ratio(nova, ms) for name, ms in ours.items()}
            ours["nova_ms"] = nova
        print(mode, ours, file=sys.stderr, flush=True)
    report(figures)


if __name__ == "__main__":
    main()
