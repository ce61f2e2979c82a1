"""Compare a dry run with Nova's PciPassthroughFilter pass: `python -m benchmarks.dry_run --hosts 10000`.

The hosts are in memory on both sides, and Nova filters only as many as it does by default. Each run starts with an empty
filter cache. The refused request includes the search for the smallest change.
"""

from __future__ import annotations

import argparse
from functools import partial

from benchmarks.filter_pass import Pass, selection_options
from benchmarks.fleets import CONTEXT, NOVA_CANDIDATES, for_peer, gpu_request, request_for_peer, request_spec
from benchmarks.measure import cpu_seconds, ratio, report
from jetbridge.scheduler.dry_run import DryRun, DryRunner
from tests.peer.process import peer


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("--hosts", type=int, default=10000)
    parser.add_argument("--kinds", type=int, default=2500, help="How many host states differ.")
    options = parser.parse_args()
    hosts = Pass(options.hosts, options.kinds)
    fleet, states = hosts.fleet(), [for_peer(state) for state in hosts.states[:NOVA_CANDIDATES]]

    def dry_run(gpus: int) -> DryRun:
        return DryRunner(selection_options(), None).run(CONTEXT, fleet, request_spec(0, gpu_request(gpus)), 1)

    figures = {"hosts": options.hosts}
    with peer() as nova:
        for name, gpus in (("fits", 1), ("refused", 12)):
            result = dry_run(gpus)
            assert bool(result.hosts) == (name == "fits")
            ours = cpu_seconds(partial(dry_run, gpus), 3)
            requests = [request_for_peer(gpu_request(gpus))]
            theirs = nova.ask("time_filter_pass", states=states, requests=requests, repeat=1)["seconds"]
            figures[name] = {
                "seconds": round(ours, 4),
                "peer_s": round(theirs, 2),
                "ratio": ratio(theirs, ours),
                "findings": list(map(str, result.findings)),
            }
    report(figures)


if __name__ == "__main__":
    main()
