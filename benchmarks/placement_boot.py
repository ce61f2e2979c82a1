"""Measures boots of 1, 2, 4 and 8 devices with PCI in Placement: `python -m benchmarks.placement_boot`.

Starts `jetbridge up` with 1,000 hosts of eight GPUs, each GPU a resource provider. The first run takes minutes to
report the hosts. Later runs reuse that state and also measure a restart.

Servers are booted one by one, then eight at once. The results are the boot times and the Placement requests, taken from
the servers' journeys. For comparison, the released Placement runs `GET /allocation_candidates` for the same devices on
a copy of the database (benchmarks/candidates.py).
"""

from __future__ import annotations

import argparse
import re
import shutil
import statistics
import sys
import tempfile
import time
from collections import Counter
from concurrent.futures import ThreadPoolExecutor
from dataclasses import dataclass
from pathlib import Path
from typing import Any

import httpx

from benchmarks.candidates import in_time
from benchmarks.measure import report
from benchmarks.running import GPUS, Client, Service, all_in_one

COUNTS = (1, 2, 4, 8)
KEPT = Path(__file__).parents[1] / ".bench"
TIMEOUT_S = 3600.0


@dataclass(frozen=True)
class Boot:
    """One boot.

    ``scheduling_s`` is the time to choose and record a host. ``asked`` lists the scheduler's Placement requests.
    """

    seconds: float
    scheduling_s: float
    asked: tuple[str, ...]


def await_reports(log: Path, since: int, hosts: int) -> float:
    """Wait until the log shows that every host has reported to Placement, and return the seconds waited."""
    start = time.monotonic()
    while time.monotonic() < start + TIMEOUT_S:
        with log.open() as stream:
            stream.seek(since)
            counts = re.findall(r"(\d+) of \d+ hosts have reported", stream.read())
        if any(int(done) >= hosts for done in counts):
            return time.monotonic() - start
        time.sleep(0.2)
    raise SystemExit(f"The hosts have not reported within {TIMEOUT_S:g} s: {log}")


def journey(service: Service, server: str) -> tuple[float, tuple[str, ...]]:
    """Return the scheduler's time for a server, and its Placement requests."""
    path = f"{service.url}/jetbridge/v1/servers/{server}/journey"
    spans = [span for way in httpx.get(path, timeout=60).json()["requests"] for span in way["spans"]]
    chosen = sum(span["seconds"] for span in spans if span["what"] == "select_destinations")
    mine = [span for span in spans if span["to"] == "placement" and span["from"] == "scheduler"]
    return chosen, tuple(span["what"].partition("/allocations/")[0] for span in mine)


def one_by_one(service: Service, repeat: int) -> dict[int, list[Boot]]:
    """Boot servers one at a time, alternating the GPU counts so that background load affects them equally."""
    client = Client(service.url, poll_s=0.01)
    image, flavors = client.image(), {count: client.flavor(count) for count in COUNTS}
    taken: dict[int, list[Boot]] = {count: [] for count in COUNTS}
    for number in range(1 + repeat):
        for count, flavor in flavors.items():
            server = client.boot(flavor, image)
            if server is None:
                raise SystemExit(f"gpu:{count} failed: {client.failed[-1]}")
            if number:  # the first round is a warm-up
                taken[count].append(Boot(client.seconds[-1], *journey(service, server)))
            client.delete(server)
    return taken


def at_once(service: Service, count: int, repeat: int) -> float:
    """Return the median seconds until ``count`` one-GPU servers, requested together, are all ACTIVE."""
    client, taken = Client(service.url), []
    image, flavor = client.image(), client.flavor(1)
    with ThreadPoolExecutor(count) as pool:
        for _ in range(repeat):
            start = time.monotonic()
            servers = list(pool.map(lambda _: client.boot(flavor, image), range(count)))
            taken.append(time.monotonic() - start)
            if None in servers:
                raise SystemExit(f"a boot failed: {client.failed[-1]}")
            list(pool.map(lambda server: client.delete(str(server)), servers))
    return statistics.median(taken)


def measured(service: Service, repeat: int) -> dict[str, Any]:
    boots = one_by_one(service, repeat)
    wall = {count: statistics.median(one.seconds for one in taken) for count, taken in boots.items()}
    scheduling = {count: statistics.median(one.scheduling_s for one in taken) for count, taken in boots.items()}
    return {
        "requests": {f"gpu{count}": sorted({len(one.asked) for one in taken}) for count, taken in boots.items()},
        "asked": dict(Counter(boots[GPUS][0].asked)),
        "boot_ms": {f"gpu{count}": round(1000 * seconds) for count, seconds in wall.items()},
        "scheduling_ms": {f"gpu{count}": round(1000 * seconds) for count, seconds in scheduling.items()},
        "ratio_gpu8": round(wall[GPUS] / wall[1], 2),
        "eight_at_once_s": round(at_once(service, 8, max(repeat // 3, 1)), 2),
    }


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("--hosts", type=int, default=1000, help="At least 20.")
    parser.add_argument("--repeat", type=int, default=9, help="Boots of each count.")
    parser.add_argument(
        "--limit", type=float, default=30, help="Seconds after which a query for candidates is given up."
    )
    parser.add_argument("--kept", type=Path, default=KEPT, help="Where populated states are kept.")
    options = parser.parse_args()
    folder: Path = options.kept / f"placement-{options.hosts}"
    log, database = folder / "state" / "jetbridge.log", folder / "state" / "placement.sqlite3"
    populated = folder / "populated"
    known = populated.exists()
    since = log.stat().st_size if log.exists() else 0
    if not known:
        print(f"populating {folder} (minutes, once)", file=sys.stderr, flush=True)
    with all_in_one(options.hosts, "placement", kept=folder) as service:
        start = {"ready_s": round(service.ready_s, 1), "reported_s": round(await_reports(log, since, options.hosts), 1)}
        populated.touch()
        figures = {"restart" if known else "first_start": start, **measured(service, options.repeat)}
    print(figures, file=sys.stderr, flush=True)
    with tempfile.TemporaryDirectory() as name:
        if not options.limit:
            report({"hosts": options.hosts, **figures})
            return
        copy = Path(name) / database.name
        for part in (database, database.with_name(f"{database.name}-wal")):  # recent commits are in the WAL
            if part.exists():
                shutil.copy(part, copy.with_name(part.name))
        figures["candidates"] = {f"gpu{count}": in_time(copy, count, options.limit) for count in COUNTS}
    report({"hosts": options.hosts, "providers": options.hosts * (1 + GPUS), **figures})


if __name__ == "__main__":
    main()
