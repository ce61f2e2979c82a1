"""Measures how long the console's fleet page takes to load in Chromium, with 10 and with 1,000 hosts of 8 GPUs.

The page reads only the database and the scheduler, so all hosts but one are stored without an agent. Each load starts
with an empty browser cache and ends when devices, capacity and hosts are drawn. Before each load, a tenth of the hosts
lose a free GPU. Loads of the two fleets alternate.
"""

from __future__ import annotations

import argparse
import statistics
import sys
import tempfile
from contextlib import ExitStack, closing
from datetime import timedelta
from functools import partial
from pathlib import Path

from playwright.sync_api import Browser

from benchmarks.measure import ratio, report
from benchmarks.running import Client, all_in_one
from benchmarks.stored import filled
from jetbridge.db.clock import utcnow
from jetbridge.db.connection import Connection
from jetbridge.db.engine import Database
from jetbridge.db.tables import compute_nodes, pci_devices, services
from tests.console.browser import chromium

DRAWN = """window.drawn = new Promise((resolve) => new MutationObserver(() => {
    const complete = [".models li", "ul.list li", "tbody tr"].every((part) => document.querySelector(part));
    if (complete) requestAnimationFrame(() => resolve(performance.now()));
}).observe(document, {childList: true, subtree: true}))"""


def load_ms(browser: Browser, url: str) -> float:
    with browser.new_page() as page:
        page.add_init_script(DRAWN)
        page.set_default_timeout(120_000)
        page.goto(f"{url}/ui/")
        fits = page.locator("ul.list .badge").first.inner_text()
        taken = float(page.evaluate("window.drawn"))
        print(f"{taken:.0f} ms; one-GPU servers: {fits}", file=sys.stderr)
        return taken


def store_hosts(folder: Path, hosts: int) -> Database:
    database = filled(f"sqlite:///{folder}/state/jetbridge.sqlite3", hosts)
    database.write(lambda conn: conn.execute(compute_nodes.update().values(reported=True)))
    database.write(lambda conn: conn.execute(services.update().values(last_seen_up=utcnow() + timedelta(days=1))))
    return database


def take_gpus(conn: Connection, turn: int) -> None:
    device, node = pci_devices.c, compute_nodes.c
    taken = pci_devices.update().where(device.compute_node_id % 10 == turn % 10, device.id % 8 == turn % 8)
    conn.execute(taken.values(status="unavailable"))
    conn.execute(compute_nodes.update().where(node.id % 10 == turn % 10).values(generation=node.generation + 1))


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("--hosts", type=int, default=1000, help="size of the large fleet")
    parser.add_argument("--loads", type=int, default=9)
    options = parser.parse_args()
    with ExitStack() as stack:
        clouds = []
        for hosts in (10, options.hosts):
            print(f"starting with {hosts} hosts", file=sys.stderr)
            folder = Path(stack.enter_context(tempfile.TemporaryDirectory()))
            url = stack.enter_context(all_in_one(1, "alias", kept=folder)).url
            clouds.append((url, stack.enter_context(closing(store_hosts(folder, hosts - 1)))))
            for gpus in (1, 2, 4, 8):
                Client(url).flavor(gpus)
        browser = stack.enter_context(chromium())
        times: list[list[float]] = [[], []]
        for turn in range(options.loads):
            for (url, database), taken in zip(clouds, times, strict=True):
                database.write(partial(take_gpus, turn=turn))
                taken.append(load_ms(browser, url))
        small, large = map(statistics.median, times)
        medians = {"median_ms": [round(small), round(large)], "ratio": ratio(large, small)}
        report({"hosts": [10, options.hosts], **medians, "first_ms": [round(each[0]) for each in times]})


if __name__ == "__main__":
    main()
