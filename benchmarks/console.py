"""Measures how long the console's fleet page takes to load in Chromium, on a small and a large simulated fleet.

Each load starts with an empty browser cache and ends when devices, capacity and hosts are drawn. A server boots before
each load, so the fleet has always changed. Loads of the two fleets alternate.
"""

from __future__ import annotations

import argparse
import statistics
import sys
from contextlib import ExitStack

from playwright.sync_api import Browser

from benchmarks.measure import ratio, report
from benchmarks.running import Client, all_in_one
from tests.console.browser import chromium

DRAWN = """window.drawn = new Promise((resolve) => new MutationObserver(() => {
    const complete = [".models li", ".list li", "tbody tr"].every((part) => document.querySelector(part));
    if (complete) requestAnimationFrame(() => resolve(performance.now()));
}).observe(document, {childList: true, subtree: true}))"""


def load_ms(browser: Browser, url: str) -> float:
    with browser.new_page() as page:
        page.add_init_script(DRAWN)
        page.goto(f"{url}/ui/")
        page.wait_for_selector(".list li", timeout=120_000)
        return float(page.evaluate("window.drawn"))


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("--hosts", type=int, default=1000, help="size of the large fleet")
    parser.add_argument("--loads", type=int, default=9)
    parser.add_argument("--mode", choices=("alias", "placement"), default="alias")
    options = parser.parse_args()
    with ExitStack() as stack:
        services = [stack.enter_context(all_in_one(n, options.mode == "placement")) for n in (10, options.hosts)]
        clients = [Client(service.url) for service in services]
        print("waiting until Placement has all hosts", file=sys.stderr)
        for client in clients:
            client.await_reports()
            for gpus in (1, 2, 4, 8):
                client.flavor(gpus)
        browser = stack.enter_context(chromium())
        times: list[list[float]] = [[], []]
        for _ in range(options.loads):
            for client, taken in zip(clients, times, strict=True):
                client.boot(client.flavor(1), client.image())
                taken.append(load_ms(browser, client.url))
        small, large = map(statistics.median, times)
        medians = {"median_ms": [round(small), round(large)], "ratio": ratio(large, small)}
        report({"hosts": [10, options.hosts], **medians, "slowest_ms": [round(max(each)) for each in times]})


if __name__ == "__main__":
    main()
