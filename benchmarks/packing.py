"""Measures how many GPUs the scheduler can allocate: `python -m benchmarks.packing [FOLDER]`.

FOLDER holds the CSV files of Alibaba's openb trace (Weng et al., USENIX ATC 2023), from data/csv of
github.com/hkust-adsl/kubernetes-scheduler-simulator. Without it, a similar workload is generated.

In `fill`, random requests arrive until they ask for all GPUs. In `churn`, they ask for 95% of the GPUs, and then twice
as many requests replace random servers; the second half is measured. A refused request is not retried.
"""

from __future__ import annotations

import argparse
import random
import time
from collections.abc import Callable, Sequence
from functools import partial
from pathlib import Path
from statistics import fmean
from typing import Any, NamedTuple

from benchmarks.measure import report
from benchmarks.schedulers import CapacityTracker, Jetbridge, Model, Scheduler, best_fit, nova_weights
from benchmarks.workload import Event, Workload, churn, fill, generate, read_trace

CHURN_LOAD = 0.95
LARGE = 8

SCHEDULERS: dict[str, Callable[[CapacityTracker], Scheduler]] = {
    **{model: partial(Jetbridge, model=model) for model in ("alias", "pci_in_placement", "device_profile")},
    "best_fit": partial(Model, weigh=best_fit),
    "nova_model": partial(Model, weigh=nova_weights),
}


class Result(NamedTuple):
    """``large_refused`` counts the 8-GPU requests that were refused while the fleet had at least 8 free GPUs."""

    allocated_pct: float
    large_requests: int
    large_refused: int
    cpu_ms_per_request: float


def replay(workload: Workload, name: str, scenario: str, seed: int) -> Result:
    """Run one scenario. The allocation is the final one in ``fill``, and the mean in ``churn``."""
    events, warm_up = _events(workload, scenario, random.Random(seed))
    capacity, total = CapacityTracker(workload.hosts), workload.gpus
    scheduler = SCHEDULERS[name](capacity)
    host_of: dict[int, int] = {}
    allocated, samples, large, refused = 0, [], 0, 0
    start = time.process_time()
    for at, (server, size, delete) in enumerate(events):
        if delete:
            if server in host_of:
                scheduler.delete(server)
                capacity.add(host_of.pop(server), size, -1)
                allocated -= size.gpus
            continue
        host = scheduler.boot(server, size)
        if host is not None:
            host_of[server] = host
            capacity.add(host, size, 1)
            allocated += size.gpus
        elif capacity.fitting(size):
            raise AssertionError(f"{name} refused {size}, which fits")
        if at >= warm_up:
            samples.append(allocated)
            large += size.gpus == LARGE
            refused += size.gpus == LARGE and host is None and total - allocated >= LARGE
    cpu_ms = 1000 * (time.process_time() - start) / sum(not event.delete for event in events)
    return Result(100 * (fmean(samples) if warm_up else allocated) / total, large, refused, cpu_ms)


def _events(workload: Workload, scenario: str, rng: random.Random) -> tuple[Sequence[Event], int]:
    """Return the events, and how many of them are not measured."""
    if scenario == "fill":
        return fill(workload, rng), 0
    first = fill(workload, rng, CHURN_LOAD)
    later = list(churn(workload, rng, first, 2 * len(first)))
    return [*first, *later], len(first) + len(later) // 2


def _summary(results: Sequence[Result]) -> dict[str, Any]:
    return {
        "allocated_pct": round(fmean(each.allocated_pct for each in results), 2),
        "allocated_pct_by_seed": [round(each.allocated_pct, 2) for each in results],
        "requests_8_by_seed": [each.large_requests for each in results],
        "refused_8_by_seed": [each.large_refused for each in results],
        "cpu_ms_per_request": round(fmean(each.cpu_ms_per_request for each in results), 2),
    }


def _positive(text: str) -> int:
    if not text.isdecimal() or int(text) < 1:
        raise argparse.ArgumentTypeError(f"{text!r} is not a whole number of at least 1")
    return int(text)


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("folder", nargs="?", type=Path, metavar="FOLDER")
    parser.add_argument("--trace", help="read openb_pod_list_TRACE.csv (default: multigpu50)")
    parser.add_argument("--seeds", type=_positive, default=3, help="runs of each scenario (default: 3)")
    parser.add_argument("--stride", type=_positive, default=1, help="use one in STRIDE hosts (default: 1)")
    parser.add_argument("--scenarios", nargs="+", choices=["fill", "churn"], default=["fill", "churn"])
    parser.add_argument("--schedulers", nargs="+", choices=list(SCHEDULERS), default=list(SCHEDULERS))
    options = parser.parse_args()
    if options.trace and not options.folder:
        parser.error("--trace needs the trace's FOLDER")
    trace = options.trace or "multigpu50" if options.folder else "generated"
    try:
        workload = (read_trace(options.folder, trace) if options.folder else generate()).thinned(options.stride)
    except (OSError, KeyError, ValueError) as error:
        parser.error(f"cannot read trace {trace} in {options.folder}: {error!r}; pass the folder with its CSV files")
    figures: dict[str, Any] = {"trace": trace, "hosts": len(workload.hosts), "gpus": workload.gpus}
    print(f"{trace}: {len(workload.hosts)} hosts with {workload.gpus} GPUs")
    for scenario in options.scenarios:
        print(f"\n{scenario:18}GPUs allocated  8-GPU requests refused with 8 GPUs free, by seed", flush=True)
        for name in options.schedulers:
            results = [replay(workload, name, scenario, seed) for seed in range(options.seeds)]
            summary = figures.setdefault(scenario, {})[name] = _summary(results)
            refused = ", ".join(f"{each.large_refused} of {each.large_requests}" for each in results)
            print(f"{name:18}{summary['allocated_pct']:13.2f}%  {refused}", flush=True)
    report(figures)


if __name__ == "__main__":
    main()
