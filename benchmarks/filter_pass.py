"""Measures filtering and weighing alone, in memory and without Placement. benchmarks.decisions has whole decisions.

A host has eight GPUs and two NUMA nodes, and is partly used. Our pass runs the default filters and weighers on all hosts.
A warm pass follows a change of 100 hosts; reload_ms is the time to load those, which a real decision adds. Nova's pass is
its PciPassthroughFilter on as many hosts as it considers by default.
"""

from __future__ import annotations

import argparse
import logging
import random
import tempfile
import time
from collections.abc import Iterator
from contextlib import contextmanager
from dataclasses import replace
from pathlib import Path
from statistics import median
from typing import Any

from benchmarks.fleets import CONTEXT, NOVA_CANDIDATES, Hosts, for_peer, gpu_request, request_for_peer, request_spec
from benchmarks.measure import cpu_seconds, ratio, report, rss_mb
from benchmarks.numa_fit import guest
from benchmarks.stored import reload_ms
from jetbridge.config.settings import Settings
from jetbridge.model.host_state import HostState
from jetbridge.numa.topology import GuestTopology
from jetbridge.scheduler.cache import FilterCache
from jetbridge.scheduler.filters.loader import load_filters
from jetbridge.scheduler.fleet import Fleet
from jetbridge.scheduler.select import SelectionOptions, select_destinations
from jetbridge.scheduler.snapshot import Interner
from tests.peer.process import peer
from tests.servers.databases import Postgres

CHANGED = 100
FILTERS = load_filters(Settings(), {})


def selection_options() -> SelectionOptions:
    return SelectionOptions(FILTERS, random.Random(1))


class Pass:
    """The hosts of one scheduler, as its snapshot holds them."""

    def __init__(self, hosts: int, kinds: int) -> None:
        self._make = Hosts(kinds)
        self._interner = Interner()
        self._random = random.Random(2)
        self.states = [self._make.host(number) for number in range(hosts)]
        self._fleet = self.fleet()
        self.number = 0

    def fleet(self) -> Fleet:
        self.states = list(map(self._interner.intern, self.states))
        return Fleet(self.states)

    def forget(self) -> None:
        """Drop the cached host fingerprints, as after a restart."""
        self._interner = Interner()
        for state in self.states:
            state.__dict__.pop("fingerprint", None)

    def decide(self, cache: FilterCache, topology: GuestTopology | None = None) -> None:
        self.number += 1
        spec = replace(request_spec(self.number, gpu_request()), numa_topology=topology)
        outcome = select_destinations(CONTEXT, self._fleet, [spec], selection_options(), cache=cache)
        assert outcome.selections is not None

    def cold(self, topology: GuestTopology | None = None) -> None:
        self._fleet = self.fleet()
        self.decide(FilterCache(FILTERS), topology)

    def change(self) -> dict[int, HostState]:
        """Return new states for ``CHANGED`` random hosts."""
        return {number: self._make.host(number) for number in self._random.sample(range(len(self.states)), CHANGED)}

    def warm(self) -> float:
        cache = FilterCache(FILTERS)
        self.decide(cache)
        taken = []
        for _ in range(9):
            changed = self.change()
            start = time.process_time()
            self._fleet = self._fleet.changed(map(self._interner.intern, changed.values()))
            self.decide(cache)
            taken.append(time.process_time() - start)
        return median(taken)


@contextmanager
def databases(postgresql: bool) -> Iterator[dict[str, str]]:
    with tempfile.TemporaryDirectory() as folder:
        urls = {"sqlite": f"sqlite:///{Path(folder) / 'bench.sqlite3'}"}
        if postgresql:
            server = Postgres()
            try:
                yield {**urls, "postgresql": server.new_database()}
            finally:
                server.close()
        else:
            yield urls


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("--hosts", type=int, default=10000)
    parser.add_argument("--kinds", type=int, default=2500, help="How many host states differ.")
    parser.add_argument("--no-peer", action="store_true")
    parser.add_argument("--no-database", action="store_true", help="Don't measure loading.")
    parser.add_argument("--no-postgresql", action="store_true")
    options = parser.parse_args()
    logging.disable(logging.CRITICAL)
    run = Pass(options.hosts, options.kinds)
    figures: dict[str, Any] = {
        "hosts": options.hosts,
        "states": len({state.fingerprint for state in run.states}),
        "warm_s": run.warm(),
        "cold_s": cpu_seconds(run.cold, 3, run.forget),
        "cold_numa_s": cpu_seconds(lambda: run.cold(guest(1)), 3, run.forget),
        "no_memo_s": cpu_seconds(lambda: run.decide(FilterCache(FILTERS, max_results=0)), 3),
        "rss_mb": rss_mb(),
    }
    if not options.no_peer:
        with peer() as nova:
            states = [for_peer(state) for state in run.states[:NOVA_CANDIDATES]]
            reply = nova.ask("time_filter_pass", states=states, requests=[request_for_peer(gpu_request())], repeat=1)
            figures |= {"peer_s": reply["seconds"], "peer_version": nova.ask("ask_version")}
        figures["ratio_cold"] = ratio(figures["peer_s"], figures["cold_s"])
    if not options.no_database:
        with databases(not options.no_postgresql) as urls:
            figures["reload_ms"] = {kind: reload_ms(url, options.hosts, CHANGED) for kind, url in urls.items()}
    report({key: round(value, 5) if isinstance(value, float) else value for key, value in figures.items()})


if __name__ == "__main__":
    main()
