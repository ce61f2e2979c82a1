"""The CPU that an idle service uses, beside that of another commit. Both run at once, so other load affects them alike.

    python -m benchmarks.idle_service --base f5db0ed8 --hosts 1000 --servers 1000

The servers run and do nothing. Their flavor has the load reporter where the commit knows it, and each sends a report a
minute. The measurement begins once every host has had two periodic passes, and spans a whole number of further ones.
"""

from __future__ import annotations

import argparse
import tempfile
import time
from concurrent.futures import ThreadPoolExecutor
from contextlib import ExitStack
from pathlib import Path

from benchmarks.measure import report
from benchmarks.running import HERE, Client, Service, all_in_one
from jetbridge.config.settings import Settings
from jetbridge.model.guests.load import REPORT_KEY
from jetbridge.virt.storage import LOAD_REPORTS
from tests.system.support.released_agents import unpack

REPORT_SECONDS = 60


def populate(service: Service, source: Path, servers: int) -> None:
    client = Client(service.url)
    client.await_reports()
    reporter = {REPORT_KEY: "true"} if any(source.glob("jetbridge/model/**/load.py")) else {}
    flavor, image = client.flavor_with("idle", client.extra_specs("alias") | reporter), client.image()
    with ThreadPoolExecutor(4) as pool:
        # The scheduler would pack them, and leave most hosts without a server to sample.
        list(pool.map(lambda number: client.boot(flavor, image, host=f"node{number:04}"), range(1, servers + 1)))
    if client.failed:
        raise SystemExit(f"{len(client.failed)} servers did not boot: {client.failed[0]}")


def act_as_guests(files: list[Path], seconds: float) -> None:
    end = time.monotonic() + seconds
    while (left := end - time.monotonic()) > 0:
        for path in files:
            with path.open("a") as file:
                file.write("gpu 0 0 0\n")
        time.sleep(min(left, REPORT_SECONDS))


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("--base", default="f5db0ed8", help="The commit to compare with. The default collects no load.")
    parser.add_argument("--hosts", type=int, default=1000)
    parser.add_argument("--servers", type=int, default=0, help="So many hosts get one server each.")
    parser.add_argument("--passes", type=int, default=2, help="Measured passes over each host.")
    arguments, settings = parser.parse_args(), Settings()
    if arguments.servers > arguments.hosts:
        parser.error("--servers can be at most --hosts")
    period = max(settings.update_resources_interval, arguments.hosts / settings.hosts_max_passes_per_second)
    with ExitStack() as stack:
        folder = Path(stack.enter_context(tempfile.TemporaryDirectory()))
        services = {}
        for name, source in {"base": unpack(arguments.base, folder), "this": HERE}.items():
            services[name] = stack.enter_context(
                all_in_one(arguments.hosts, "alias", kept=folder / name, source=source)
            )
            populate(services[name], source, arguments.servers)
        files = list(folder.rglob(LOAD_REPORTS))
        act_as_guests(files, 2 * period)
        before, start = {name: sum(each.cpu_s().values()) for name, each in services.items()}, time.monotonic()
        act_as_guests(files, arguments.passes * period)
        seconds = time.monotonic() - start
        cores = {name: (sum(each.cpu_s().values()) - before[name]) / seconds for name, each in services.items()}
        sampled = Client(services["this"].url).servers_with_gpu_load()
    report(
        {
            "hosts": arguments.hosts,
            "servers": arguments.servers,
            "servers_with_gpu_load": sampled,
            "seconds": round(seconds),
            "cores": {name: round(each, 4) for name, each in cores.items()},
            "ratio": round(cores["this"] / cores["base"], 2),
        }
    )


if __name__ == "__main__":
    main()
