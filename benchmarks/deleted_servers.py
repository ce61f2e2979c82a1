"""CPU time of requests with no deleted servers and with 200,000, on SQLite: `python -m benchmarks.deleted_servers`.

The deleted servers belong to the caller's project, ran on the same host and keep their actions and device history.
Requests to the two services alternate. Placement's process stores no deleted servers and is not counted.
"""

from __future__ import annotations

import argparse
import json
import logging
import sqlite3
import tempfile
import time
from collections.abc import Callable
from contextlib import ExitStack, closing
from pathlib import Path
from statistics import median

from benchmarks.measure import report
from tests.system.support.cloud import Cloud, fleet, gpu, host, running

REPEAT = 25
TABLES = {
    "instances": "uuid",
    "instance_extra": "instance_uuid",
    "request_specs": "instance_uuid",
    "instance_actions": "instance_uuid",
    "device_holdings": "instance_uuid",
}
"""The tables that keep rows of a deleted server, with the column that holds its UUID."""


def multiply(database: Path, server: str, count: int) -> None:
    """Copy a deleted server's rows, and spread the copies over the past year."""
    with closing(sqlite3.connect(database)) as conn, conn:
        conn.execute("PRAGMA cache_size = -200000")
        for table, key in TABLES.items():
            names = [name for _, name, *_ in conn.execute(f"PRAGMA table_info({table})") if name != "id"]
            values = {name: f'"{name}"' for name in names} | {key: "printf('%08x-0000-4000-8000-000000000000', n)"}
            for name in names:
                if name.endswith(("_at", "_time")):
                    values[name] = f"datetime({name}, printf('-%d seconds', 3600 + ({count} - n) * 150))"
            conn.execute(
                f"WITH RECURSIVE numbers(n) AS (SELECT 1 UNION ALL SELECT n + 1 FROM numbers WHERE n < {count})"
                f" INSERT INTO {table} ({', '.join(map(json.dumps, names))})"
                f" SELECT {', '.join(values.values())} FROM {table}, numbers WHERE {key} = ?",
                (server,),
            )
        conn.execute("UPDATE instances SET deleted = id WHERE deleted != 0")


def prepare(cloud: Cloud, deleted: int) -> None:
    cloud.poll_seconds = 0.2
    cloud.wait_hosts_reported()
    cloud.flavor("nine", {"pci_passthrough:alias": "GPU:9"}, id="nine")
    cloud.flavor("one", {"pci_passthrough:alias": "GPU:1"}, id="one")
    cloud.wait(cloud.boot("one"), "ACTIVE")
    server = boot_and_delete(cloud, "one", "ACTIVE")
    if deleted:
        cloud.stop()
        multiply(cloud.state / "jetbridge.sqlite3", server, deleted)
        cloud.start()
        cloud.wait_hosts_reported()


def boot_and_delete(cloud: Cloud, flavor: str, status: str) -> str:
    """Pause before each poll, so that both services are polled equally often."""
    server = cloud.boot(flavor)
    time.sleep(0.5)
    cloud.wait(server, status)
    cloud.delete(server)
    time.sleep(0.3)
    cloud.wait_gone(server)
    return server


REQUESTS: dict[str, Callable[[Cloud], object]] = {
    "refusal": lambda cloud: boot_and_delete(cloud, "nine", "ERROR"),
    "boot": lambda cloud: boot_and_delete(cloud, "one", "ACTIVE"),
    "metrics": lambda cloud: cloud.client.get(f"{cloud.url}/metrics").raise_for_status(),
    "status": lambda cloud: cloud.client.get(f"{cloud.url}/jetbridge/v1/status").raise_for_status(),
    "list": lambda cloud: cloud.client.get("/servers/detail?all_tenants=1").raise_for_status(),
}


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("--deleted", type=int, default=200_000)
    sizes = 0, parser.parse_args().deleted
    logging.disable(logging.CRITICAL)
    figures = {}
    with ExitStack() as stack:
        clouds = []
        for size in sizes:
            folder = Path(stack.enter_context(tempfile.TemporaryDirectory()))
            clouds.append(stack.enter_context(running(folder, fleet(host("h1", [gpu(16 + n) for n in range(8)])))))
            prepare(clouds[-1], size)
        for name, request in REQUESTS.items():
            taken: list[list[float]] = [[], []]
            for _ in range(REPEAT):
                for cloud, times in zip(clouds, taken, strict=True):
                    start = time.process_time()
                    request(cloud)
                    times.append(1000 * (time.process_time() - start))
            none, many = map(median, taken)
            figures[name] = {"ms": [round(none, 1), round(many, 1)], "ratio": round(many / none, 2)}
    report(figures)


if __name__ == "__main__":
    main()
