"""Measures boots and deletes of the whole service on simulated hosts of eight GPUs, at three fixed rates.

ratio_cpu: Nova's CPU for a boot and its delete divided by ours, both with 10 hosts and including Placement.
ratio_hosts: our CPU for a boot and its delete with --hosts divided by that with 10 hosts.
ratio_commit: with --against, our CPU for a boot and its delete divided by that of the earlier commit.

A low rate spreads the periodic work over fewer boots, and on a saturated machine clients poll more often. Both lower
ratio_cpu.
"""

from __future__ import annotations

import argparse
import json
import statistics
import subprocess
import sys
import tempfile
import time
from concurrent.futures import ThreadPoolExecutor
from contextlib import ExitStack, nullcontext
from functools import partial
from pathlib import Path
from typing import Any

from benchmarks.measure import ratio, report
from benchmarks.profiled import profiled
from benchmarks.running import GPUS, HERE, MODES, Client, Service, all_in_one
from benchmarks.separate import separate_services
from tests.peer.process import PYTHON as NOVA_PYTHON
from tests.system.support.released_agents import unpack

PARTS = (0.5, 0.75, 1.1)
"""Fractions of --rate."""
SMALL_FLEET = 10
NOVA_BOOTS = 12
ROUNDS = 7
WINDOW_SECONDS = 5.0
IDLE_CPU = 0.15
"""Placement counts as idle below this fraction of a core."""


def at_rate(service: Service, flavor: str, image: str, rate: float, seconds: float) -> dict[str, Any]:
    """Start boots at a fixed rate, however long earlier ones take, and delete each server.

    Latencies exclude the delete. ``per_s`` is the achieved rate, up to the last delete.
    """
    client = Client(service.url)

    def one() -> None:
        server = client.boot(flavor, image)
        if server is not None:
            client.delete(server)

    cpu, mine = service.cpu_s(), time.process_time()
    with ThreadPoolExecutor(64) as pool:
        start, futures = time.monotonic(), []
        for number in range(int(rate * seconds)):
            time.sleep(max(0.0, start + number / rate - time.monotonic()))
            futures.append(pool.submit(one))
        for future in futures:
            future.result()
    elapsed, mine = time.monotonic() - start, time.process_time() - mine
    took = {what: after - cpu[what] for what, after in service.cpu_s().items()} | {"client": mine}
    if client.failed:
        raise SystemExit(f"{len(client.failed)} boots failed, the first with: {client.failed[0]}")
    times = sorted(client.seconds)
    return {
        "rate": rate,
        "per_s": round(client.deleted / elapsed, 2),
        "p50_s": round(statistics.median(times), 3),
        "p99_s": round(times[min(len(times) - 1, int(len(times) * 0.99))], 3),
        "boots": len(times),
        "cpu_ms_each": {what: round(1000 * each / client.deleted, 1) for what, each in took.items()},
    }


def settled(service: Service) -> float:
    """Wait until Placement is idle, and return the seconds waited. A new fleet is reported to it host by host."""
    start = time.monotonic()
    while True:
        before = service.cpu_s()["placement"]
        time.sleep(WINDOW_SECONDS)
        if service.cpu_s()["placement"] - before < IDLE_CPU * WINDOW_SECONDS:
            return time.monotonic() - start


def one_by_one(service: Service, flavor: str, image: str, count: int) -> float:
    client = Client(service.url)
    for _ in range(count):
        server = client.boot(flavor, image)
        if server is not None:
            client.delete(server)
    return round(statistics.median(client.seconds), 3)


def measured(
    service: Service, mode: str, singles: int, seconds: float, target: float, profile: Path | None = None
) -> dict[str, Any]:
    ready_cpu, ready_rss = sum(service.cpu_s().values()), service.rss_mb()
    client = Client(service.url)
    reported_s = client.await_reports() + settled(
        service
    )  # only a new fleet waits; a restarted one accepts servers at once
    one, image = client.flavor(1, mode), client.image()
    at_rate(service, one, image, 4, 5)  # warm-up: the first boots import and compile code
    alone = {"gpu1_s": one_by_one(service, one, image, singles)}
    if mode in ("alias", "placement"):  # in the other models, one request group gets one card
        alone["gpu8_s"] = one_by_one(service, client.flavor(GPUS), image, singles)
        alone["ratio_gpu8"] = round(alone["gpu8_s"] / alone["gpu1_s"], 2)
    figures: dict[str, Any] = {
        "ready_s": round(service.ready_s, 2),
        "ready_cpu_s": round(ready_cpu, 2),
        "ready_rss_mb": ready_rss,
        "reported_s": round(reported_s, 1),
        **alone,
        "rates": [],
    }
    print(figures, file=sys.stderr, flush=True)
    with nullcontext() if profile is None else profiled(service.pids["jetbridge"], profile):
        for part in PARTS:
            figures["rates"].append(at_rate(service, one, image, part * target, seconds))
            print(figures["rates"][-1], file=sys.stderr, flush=True)
    return {**figures, "rss_mb": service.rss_mb()}


def cpu_ms(figures: dict[str, Any]) -> float:
    """Return the services' mean CPU per boot and delete over all rates. Periodic work during the run is included."""
    rates = figures["rates"]
    each = [sum(ms for process, ms in rate["cpu_ms_each"].items() if process != "client") for rate in rates]
    return round(statistics.fmean(each, [rate["boots"] for rate in rates]), 1)


def beside_commit(commit: str, hosts: int, mode: str, rate: float, seconds: float) -> dict[str, Any]:
    """Alternate rounds of boots between a service of the commit and one of this checkout. Return the medians."""
    with tempfile.TemporaryDirectory() as folder, ExitStack() as stack:
        boots = []
        for source in (unpack(commit, Path(folder)), HERE):
            service = stack.enter_context(all_in_one(hosts, mode, source=source))
            client = Client(service.url)
            client.await_reports()
            boots.append(partial(at_rate, service, client.flavor(1, mode), client.image(), rate, seconds))
        rounds = [[cpu_ms({"rates": [each()]}) for each in boots] for _ in range(1 + ROUNDS)]
    del rounds[0]  # the first boots import and compile code
    return {
        "commit_cpu_ms": statistics.median(earlier for earlier, _ in rounds),
        "cpu_ms": statistics.median(ours for _, ours in rounds),
        "ratio_commit": round(statistics.median(ours / earlier for earlier, ours in rounds), 2),
    }


def nova_cpu_ms(work: str, mode: str, hosts: int, count: int) -> float:
    command = [NOVA_PYTHON, "-m", "benchmarks.nova_boot", work, mode, str(hosts), str(count)]
    done = subprocess.run(command, capture_output=True, text=True, cwd=HERE)
    if done.returncode:
        raise SystemExit(f"Nova's boot failed. Run make setup-peer.\n{done.stderr[-3000:]}")
    return next(json.loads(line)["cpu_ms"] for line in done.stdout.splitlines() if line.startswith("{"))


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("--hosts", type=int, default=1000)
    parser.add_argument("--mode", choices=MODES, default="alias")
    parser.add_argument("--singles", type=int, default=10, help="Boots one by one, of one GPU and of eight.")
    parser.add_argument("--seconds", type=float, default=20)
    parser.add_argument(
        "--separate", action="store_true", help="Every service as a process of its own, on PostgreSQL and RabbitMQ."
    )
    parser.add_argument("--database", help="SQLAlchemy URL; absent: SQLite in the state folder")
    parser.add_argument("--profile", type=Path, help="Write where the service's time went to this file.")
    parser.add_argument("--rate", type=float, default=8, help="Boots per second.")
    parser.add_argument("--kept", type=Path, help="Keep the state folders here, so that later runs start quickly.")
    parser.add_argument("--against", metavar="COMMIT", help="Only compare the CPU time with an earlier commit's.")
    options = parser.parse_args()
    if options.against:
        if options.separate or options.database or options.profile or options.kept:
            parser.error("--against takes only --hosts, --mode, --rate and --seconds")
        report(beside_commit(options.against, options.hosts, options.mode, options.rate, options.seconds))
        return
    if options.separate and options.profile:
        parser.error("--profile looks into one process: leave out --separate")

    def run(hosts: int, profile: Path | None = None) -> dict[str, Any]:
        kept = options.kept and options.kept / f"{options.mode}-{hosts}"
        started = (
            separate_services(hosts, options.mode)
            if options.separate
            else all_in_one(hosts, options.mode, options.database, kept)
        )
        with started as service:
            return measured(service, options.mode, options.singles, options.seconds, options.rate, profile)

    # The small fleet goes first: with --database, the large one then adds hosts to it.
    small = run(SMALL_FLEET) if options.hosts != SMALL_FLEET else None
    figures = run(options.hosts, options.profile)
    ours = cpu_ms(small or figures)
    figures |= {"cpu_ms": cpu_ms(figures), "cpu_ms_10_hosts": ours, "ratio_hosts": round(cpu_ms(figures) / ours, 2)}
    if NOVA_PYTHON.exists():
        nova = nova_cpu_ms("boots", options.mode, SMALL_FLEET, NOVA_BOOTS)
        figures |= {"nova_cpu_ms": nova, "ratio_cpu": ratio(nova, ours)}
    else:
        print("Nova is not installed, so there is no ratio_cpu. Run make setup-peer.", file=sys.stderr)
    deployment = "separate services" if options.separate else "all in one"
    report(
        {
            "hosts": options.hosts,
            "devices": GPUS * options.hosts,
            "mode": options.mode,
            "deployment": deployment,
            **figures,
        }
    )


if __name__ == "__main__":
    main()
