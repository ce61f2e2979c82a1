"""Compares the CPU that an idle service uses with 8 and with 80 running jobs on real libvirt. It needs root.

    python -m benchmarks.idle_libvirt

The guests are QEMUs with the built-in image, which halts. This program writes a Linux guest's lines into their console
logs. The service runs in this process, and its figure is a share of one core, without Placement, libvirtd and QEMU.
``end_noticed_s`` is the longest time from a job's last line to its stored result.
"""

from __future__ import annotations

import argparse
import time
from dataclasses import replace

from benchmarks.idle_jobs import BOOT_MESSAGES, JOBS, SETTLE_SECONDS
from benchmarks.measure import report
from jetbridge.model.guests.load import REPORT_KEY
from lab.private_host import private_host
from tests.guest.clouds import RealCloud
from tests.system.support.jobs import Jobs, print_result, print_start

ENDED_JOBS = 4


def run_job(site: Jobs, flavor: str) -> str:
    server: str = site.launch_job(flavor, "sleep", "infinity")
    site.cloud.wait(server, "ACTIVE")
    console = site.console(server)
    site.cloud.until(console.read_bytes, "the guest has printed its own line")
    with console.open("a") as file:
        file.write(f"{BOOT_MESSAGES}jetbridge-recipes: boot=done;\n")
    print_start(console, site.job(server)["id"])
    return server


def await_running(site: Jobs, servers: list[str]) -> None:
    site.cloud.until(lambda: all(site.job(server)["state"] == "running" for server in servers), "the jobs run")


def idle_percent(seconds: float) -> float:
    time.sleep(SETTLE_SECONDS)
    before = time.process_time()
    time.sleep(seconds)
    return round(100 * (time.process_time() - before) / seconds, 1)


def seconds_to_notice_end(site: Jobs, server: str) -> float:
    print_result(site.console(server), site.job(server)["id"], "exited 0")
    began = time.monotonic()
    site.cloud.until(lambda: site.job(server)["state"] == "succeeded", "the job has ended")
    return time.monotonic() - began


def main() -> None:
    argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter).parse_args()
    figures: dict[str, float] = {}
    with private_host() as host:
        cloud = RealCloud(host)
        cloud.settings = replace(cloud.settings, cpu_allocation_ratio=max(JOBS), disk_allocation_ratio=max(JOBS))
        cloud.poll_seconds = 0.2
        cloud.start()
        try:
            site, servers = Jobs(cloud), list[str]()
            flavor = site.flavor({REPORT_KEY: "true"}, ram=64)
            for count in JOBS:
                servers += [run_job(site, flavor) for _ in range(count - len(servers))]
                await_running(site, servers)
                figures[f"{count}_jobs_percent"] = idle_percent(cloud.settings.update_resources_interval)
            delays = [seconds_to_notice_end(site, server) for server in servers[:ENDED_JOBS]]
        finally:
            cloud.stop()
    report({**figures, "end_noticed_s": round(max(delays), 1)})


if __name__ == "__main__":
    main()
