"""Compares the CPU that an idle service uses with 8 and with 80 running jobs, on direct and on joined hosts.

    python -m benchmarks.idle_jobs

The four services run at once. Each simulated host has eight jobs, whose guests have printed 100 kB and report their load
every minute. The figures are shares of one core, for the service with Placement and for the joined hosts' process.
"""

from __future__ import annotations

import argparse
import tempfile
import time
from contextlib import ExitStack
from pathlib import Path

from benchmarks.idle_service import act_as_guests
from benchmarks.measure import report
from benchmarks.running import GPUS, HERE, Client, Service, agent_process, all_in_one, fleet
from jetbridge.config.settings import Settings
from jetbridge.model.guests.load import REPORT_KEY
from jetbridge.virt.folders import CONSOLE_LOG
from jetbridge.virt.storage import LOAD_REPORTS
from tests.servers.ports import free_port

JOBS = (8, 80)
BOOT_MESSAGES = "[    1.000000] a line of the guest's kernel, of a usual length\n" * 1600
SETTLE_SECONDS = 20


class Team(Client):
    def run_jobs(self, count: int) -> None:
        flavor = self.flavor_with("gpu", self.extra_specs("alias") | {REPORT_KEY: "true"})
        server = {"name": "job", "flavorRef": flavor, "imageRef": self.image(), "networks": "none"}
        for _ in range(count):
            self._json("POST", "/servers", {"server": server, "jetbridge:job": {"command": ["sleep", "infinity"]}})
        while self.running_jobs() < count:
            time.sleep(2)

    def running_jobs(self) -> int:
        servers = self._request("GET", "/jetbridge/v1/servers")[1]["servers"]
        return sum(server["job"]["state"] == "running" for server in servers)

    def await_hosts(self, count: int) -> None:
        while self._request("GET", "/jetbridge/v1/status")[1]["hosts"]["up"] < count:
            time.sleep(2)
        self.await_reports()


def start_direct(stack: ExitStack, hosts: int, folder: Path, source: Path) -> Service:
    service = stack.enter_context(all_in_one(hosts, "alias", kept=folder, source=source))
    Team(service.url).await_hosts(hosts)
    return service


def start_joined(stack: ExitStack, hosts: int, folder: Path, source: Path) -> Service:
    """A fleet file needs one host. The controller's has no devices, so it gets no server."""
    joining = fleet(hosts, "alias")
    options = joining.rpartition("config: {")[2].rstrip().removesuffix("}")
    own = "hosts: [{name: controller, config: {pci: {device_spec: []}}}]\n"
    own += f"config: {{{options}, hosts: {{listen: 127.0.0.1, port: {free_port()}}}}}\n"
    service = stack.enter_context(all_in_one(1, "alias", kept=folder, fleet_file=own, source=source))
    team, state = Team(service.url), folder / "hosts"
    for number in range(1, hosts + 1):
        team.join(f"node{number:04}", state)
    (folder / "hosts.yaml").write_text(joining)
    (folder / "hosts.conf").touch()
    arguments = "--fleet", str(folder / "hosts.yaml"), "--config-file", str(folder / "hosts.conf")
    service.pids["hosts"] = stack.enter_context(agent_process(state, *arguments))
    team.await_hosts(hosts + 1)
    return service


def percentages(before: dict[str, float], after: dict[str, float], seconds: float) -> dict[str, float]:
    used = {process: 100 * (after[process] - before[process]) / seconds for process in after}
    figures = {"service_percent": round(used["jetbridge"] + used["placement"], 1)}
    if "hosts" in used:
        figures["hosts_percent"] = round(used["hosts"], 1)
    return figures


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("--passes", type=int, default=2, help="Measured periodic passes over each host.")
    parser.add_argument("--source", type=Path, default=HERE, help="The checkout of the service.")
    options, period = parser.parse_args(), Settings().update_resources_interval
    with ExitStack() as stack:
        folder = Path(stack.enter_context(tempfile.TemporaryDirectory()))
        services = {}
        for kind, start in {"direct": start_direct, "joined": start_joined}.items():
            for jobs in JOBS:
                name = f"{kind}_{jobs}_jobs"
                services[name] = start(stack, jobs // GPUS, folder / name, options.source.absolute())
                Team(services[name].url).run_jobs(jobs)
        for log in folder.rglob(CONSOLE_LOG):
            with log.open("a") as file:
                file.write(BOOT_MESSAGES)
        reports = list(folder.rglob(LOAD_REPORTS))
        act_as_guests(reports, period + SETTLE_SECONDS)
        before, began = {name: service.cpu_s() for name, service in services.items()}, time.monotonic()
        act_as_guests(reports, options.passes * period)
        seconds = time.monotonic() - began
        figures = {name: percentages(before[name], service.cpu_s(), seconds) for name, service in services.items()}
    report({"seconds": round(seconds), **figures})


if __name__ == "__main__":
    main()
