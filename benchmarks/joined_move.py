"""Compares a migration between two joined hosts with `rsync --sparse` of the same file over SSH. Needs root.

The controller and each host's agent are processes, and each host has its own real libvirt. The server is stopped, and
its data is on its root disk or on a volume.

A move crosses two TLS connections, syncs its copy and defines the guest. rsync has one connection, and leaves its copy
in the page cache.
"""

from __future__ import annotations

import argparse
import os
import statistics
import subprocess
import sys
import tempfile
import time
from collections.abc import Callable, Iterator
from contextlib import ExitStack, contextmanager
from dataclasses import dataclass, field
from pathlib import Path
from typing import Any

import httpx

from benchmarks.disk_transfer import MIB, make_disk
from benchmarks.measure import report
from benchmarks.running import Client, Service, agent_process, all_in_one
from jetbridge.image.tiny import tiny_disk
from lab.private_host import private_host
from tests.guest.two_hosts import upload
from tests.servers.ssh import ssh_command
from tests.system.support.cloud import Cloud
from tests.system.support.moves import Guest
from tests.system.support.volumes import Volume

POLL_SECONDS = 0.1
WAIT_FOR_ORPHANS = ("unshare", "--pid", "--fork", "sh", "-c", '"$@"; sleep 0.05', "sh")
"""ssh does not wait for the server that it starts. The first process of a PID namespace does, so its CPU time counts."""


@dataclass(frozen=True)
class Site:
    """``states`` has each host's state folder."""

    cloud: Cloud
    processes: Service
    states: dict[str, Path]
    ssh: str


@contextmanager
def two_joined_hosts(folder: Path) -> Iterator[Site]:
    with ExitStack() as stack:
        service = stack.enter_context(all_in_one(1, "alias", kept=folder, fleet_file="hosts: [{name: controller}]"))
        pids, states = {"controller": service.pids["jetbridge"]}, {}
        for name in ("h1", "h2"):
            host = stack.enter_context(private_host())
            config, states[name] = host.folder / "jetbridge.conf", host.folder / "state"
            config.write_text(f"[DEFAULT]\nhost = {name}\n[libvirt]\nconnection_uri = {host.uri}\nvirt_type = qemu\n")
            Client(service.url).join(name, states[name])
            pids[name] = stack.enter_context(agent_process(states[name], "--config-file", str(config)))
        cloud, headers = Cloud(folder), {"OpenStack-API-Version": "compute 2.96"}
        cloud.url, cloud.deadline = service.url, 3600
        cloud.client = httpx.Client(base_url=f"{service.url}/compute/v2.1", headers=headers, timeout=120)
        cloud.until(lambda: len(cloud.client.get("/os-hypervisors").json()["hypervisors"]) == 3, "both have joined")
        cloud.wait_hosts_reported()
        yield Site(cloud, Service(service.url, 0, pids), states, ssh_command(folder / "ssh", folder.parent))


def server_with_data(site: Site, kind: str, data_mb: int) -> tuple[Guest, str]:
    """Return a stopped server on h1, and a pattern for the file with its data."""
    cloud, size_gb = site.cloud, -(-data_mb // 1024)
    flavor = cloud.flavor(f"{kind}-{data_mb}", {}, ram=64, disk=4 * size_gb if kind == "disk" else 1)
    image = upload(cloud, "raw", tiny_disk(), os_shutdown_timeout="0")  # this guest ignores the power button
    guest = Guest(cloud, cloud.boot(flavor, imageRef=image, host="h1"))
    guest.wait_stable()
    guest.do("os-stop")
    if kind == "disk":
        make_disk(made := site.states["h1"] / f"made-{data_mb}/disk", data_mb)
        made.replace(guest.disk)
        return guest, "instances/*/root.qcow2"
    volume = Volume.create(cloud, size=size_gb)
    volume.attach(guest).raise_for_status()
    with (site.states["h1"] / f"volumes/{volume.id}.raw").open("r+b") as file:
        for _ in range(data_mb):
            file.write(os.urandom(MIB))
    return guest, f"volumes/{volume.id}.raw"


@dataclass
class Timings:
    """The elapsed and CPU seconds of each copy, and the seconds of each API request meanwhile."""

    elapsed: list[float] = field(default_factory=list)
    cpu: list[float] = field(default_factory=list)
    requests: list[float] = field(default_factory=list)


def cpu_seconds(site: Site) -> float:
    """Return the CPU time of the controller, the agents, and this process's ended children, such as rsync with SSH."""
    return sum(site.processes.cpu_s().values()) + os.times().children_user + os.times().children_system


def time_copy(site: Site, guest: Guest, start: Callable[[], Callable[[Any], bool]], timings: Timings) -> None:
    """``start`` begins a copy, and returns the test for its end."""
    os.sync()
    began, cpu_before = time.monotonic(), cpu_seconds(site)
    has_ended = start()
    while True:
        time.sleep(POLL_SECONDS)
        asked = time.monotonic()
        server = guest.cloud.show(guest.id)
        timings.requests.append(time.monotonic() - asked)
        if has_ended(server):
            break
    timings.elapsed.append(time.monotonic() - began)
    timings.cpu.append(cpu_seconds(site) - cpu_before)


def measure(site: Site, kind: str, data_mb: int, repeat: int) -> dict[str, Any]:
    guest, pattern = server_with_data(site, kind, data_mb)
    timings = {"rsync": Timings(), "move": Timings()}

    def rsync() -> Callable[[Any], bool]:
        remote = f"source:{file.relative_to(site.cloud.folder.parent)}"
        command = [*WAIT_FOR_ORPHANS, "rsync", "--sparse", f"--rsh={site.ssh}", remote, str(copy)]
        process = subprocess.Popen(command)
        return lambda server: process.poll() is not None

    def move() -> Callable[[Any], bool]:
        guest.cloud.act(guest.id, "migrate", {"host": target})
        return lambda server: server["OS-EXT-STS:task_state"] is None

    for _ in range(repeat):
        [target] = site.states.keys() - {guest.host}
        [file], copy = site.states[guest.host].glob(pattern), site.states[target] / "rsync-copy"
        subprocess.run(["cksum", file], check=True, capture_output=True)  # both then read it from the page cache
        for name, start in (("rsync", rsync), ("move", move)):
            time_copy(site, guest, start, timings[name])
            print(f"{data_mb} MiB on a {kind}, {name}: {timings[name].elapsed[-1]:.1f} s", file=sys.stderr, flush=True)
            if name == "rsync":
                subprocess.run(["cmp", file, copy], check=True)
        guest.do("confirmResize")
        [moved], image_format = site.states[target].glob(pattern), "qcow2" if kind == "disk" else "raw"
        subprocess.run(["qemu-img", "compare", "-q", "-f", image_format, "-F", image_format, moved, copy], check=True)
        copy.unlink()
    for volume in Volume.of(guest):
        volume.detach(guest)
        guest.cloud.client.delete(volume.url)
    guest.cloud.delete(guest.id)
    guest.cloud.wait_gone(guest.id)
    median = {name: statistics.median(each.elapsed) for name, each in timings.items()}
    return {
        "data_on": kind,
        "data_mb": data_mb,
        **{f"{name}_s": round(value, 2) for name, value in median.items()},
        "ratio": round(median["move"] / median["rsync"], 2),
        "move_mb_per_s": round(data_mb * MIB / 1e6 / median["move"]),
        **{f"{name}_cpu_s": round(statistics.median(each.cpu), 2) for name, each in timings.items()},
        **{f"slowest_request_during_{name}_ms": round(1000 * max(each.requests)) for name, each in timings.items()},
        "load_average": round(os.getloadavg()[0], 1),
        **{f"{name}_peak_mb": Service("", 0, {name: pid}).rss_mb() for name, pid in site.processes.pids.items()},
    }


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument(
        "--data-mb", type=int, nargs="+", default=[1024, 4096], help="Random data. Whole GiB fill a volume."
    )
    parser.add_argument("--repeat", type=int, default=3)
    parser.add_argument("--inside", action="store_true", help=argparse.SUPPRESS)
    options = parser.parse_args()
    if not options.inside:  # a new network namespace, without a route out
        again = [sys.executable, "-m", "benchmarks.joined_move", "--inside", *sys.argv[1:]]
        os.execvp("unshare", ["unshare", "--net", *again])
    subprocess.run(["ip", "link", "set", "lo", "up"], check=True)
    with tempfile.TemporaryDirectory() as folder, two_joined_hosts(Path(folder)) as site:
        sizes = sorted(options.data_mb)
        report({"moves": [measure(site, kind, size, options.repeat) for size in sizes for kind in ("disk", "volume")]})


if __name__ == "__main__":
    main()
