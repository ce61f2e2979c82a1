"""The CPU time that an open server page costs the service, beside that of another commit.

    python -m benchmarks.open_page --base 2b609669

Both services run at once, with passwords and the routed network. Each has one host with eight GPUs, a running server
that holds them all, and a released server that could start only after a wait. Chromium keeps several tabs of one
server's page open. The service's CPU time without a page is subtracted.
"""

from __future__ import annotations

import argparse
import sys
import tempfile
import time
from collections.abc import Mapping
from contextlib import ExitStack
from pathlib import Path

import bcrypt
import httpx
from playwright.sync_api import Browser

from benchmarks.idle_service import checkout
from benchmarks.measure import report
from benchmarks.running import GPUS, HERE, Client, Service, all_in_one
from tests.console.browser import chromium

PASSWORD = "benchmark"
SETTLE_SECONDS = 10


def populate(service: Service) -> dict[str, str]:
    """Return the IDs of the servers by their state."""
    client = Client(service.url)
    client.await_reports()
    specs = client.extra_specs("alias", GPUS) | {"jetbridge:release_on_stop": "true", "jetbridge:report_load": "true"}
    flavor, image = client.flavor_with("gpu", specs), client.image()
    httpx.post(f"{service.url}/jetbridge/v1/network/adopt", json={}, timeout=120).raise_for_status()
    released = client.boot(flavor, image, networks="auto")
    path = f"{service.url}/compute/v2.1/servers/{released}"
    httpx.post(f"{path}/action", json={"os-stop": None}).raise_for_status()
    while (server := httpx.get(path).json()["server"])["status"] != "SHUTOFF" or server["OS-EXT-STS:task_state"]:
        time.sleep(0.5)
    running = client.boot(flavor, image, networks="auto")
    if not (running and released):
        raise SystemExit(f"a server did not boot: {client.failed[0]}")
    return {"running": running, "released": released}


def with_passwords(folder: Path) -> Path:
    """Write a configuration whose user ``member`` is in the project that owns the servers."""
    hashed = bcrypt.hashpw(PASSWORD.encode(), bcrypt.gensalt(4)).decode()
    (folder / "users").write_text(f"admin:{hashed}:admin:admin\nmember:{hashed}:admin:member\n")
    path = folder / "jetbridge.conf"
    path.write_text(f"[api]\nauth_strategy = http_basic\nhttp_basic_auth_user_file = {folder / 'users'}\n")
    return path


def cpu_per_minute(services: Mapping[str, Service], seconds: float) -> dict[str, float]:
    time.sleep(SETTLE_SECONDS)
    before = {name: sum(each.cpu_s().values()) for name, each in services.items()}
    time.sleep(seconds)
    return {name: (sum(each.cpu_s().values()) - before[name]) * 60 / seconds for name, each in services.items()}


def open_tab(stack: ExitStack, browser: Browser, url: str) -> None:
    page = stack.enter_context(browser.new_page())
    page.set_default_timeout(120_000)
    page.goto(url)
    page.get_by_label("User name").fill("member")
    page.get_by_label("Password").fill(PASSWORD)
    page.get_by_role("button", name="Sign in").click()
    page.get_by_role("heading", name="Network access").wait_for()


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("--base", default="2b609669", help="The commit to compare with.")
    parser.add_argument("--tabs", type=int, default=4)
    parser.add_argument("--seconds", type=float, default=125, help="The default spans one full reload of a page.")
    arguments = parser.parse_args()
    with ExitStack() as stack:
        folder = Path(stack.enter_context(tempfile.TemporaryDirectory()))
        services, servers = {}, {}
        for name, source in {"base": checkout(arguments.base, folder), "this": HERE}.items():
            print(f"starting {name}", file=sys.stderr)
            with all_in_one(1, "alias", kept=folder / name, source=source) as service:
                servers[name] = populate(service)
            secured = all_in_one(1, "alias", kept=folder / name, config_file=with_passwords(folder), source=source)
            services[name] = stack.enter_context(secured)
        browser = stack.enter_context(chromium())
        with_pages = {}
        for state in ("running", "released"):
            print(f"measuring the page of a {state} server", file=sys.stderr)
            with ExitStack() as tabs:
                for name in [*services] * arguments.tabs:
                    open_tab(tabs, browser, f"{services[name].url}/ui/#/servers/{servers[name][state]}")
                with_pages[state] = cpu_per_minute(services, arguments.seconds)
        print("measuring without a page", file=sys.stderr)
        idle = cpu_per_minute(services, arguments.seconds)
    figures = {}
    for state, measured in with_pages.items():
        ms = {name: 1000 * (measured[name] - idle[name]) / arguments.tabs for name in services}
        rounded = {name: round(each) for name, each in ms.items()}
        figures[state] = {"cpu_ms_per_minute": rounded, "ratio": round(ms["this"] / ms["base"], 2)}
    report({"tabs": arguments.tabs, "seconds": arguments.seconds, **figures})


if __name__ == "__main__":
    main()
