"""Compares `jetbridge export` of a stopped server with `qemu-img convert` of its disk, on real libvirt. Needs root.

Unlike `qemu-img`, an export crosses two TCP connections and is checksummed at both ends, so other load raises the ratio.
"""

from __future__ import annotations

import argparse
import os
import statistics
import subprocess
import sys
import time
from collections import defaultdict
from pathlib import Path
from typing import Any

from benchmarks.disk_transfer import make_disk
from benchmarks.measure import report, rss_mb
from jetbridge.image.tiny import tiny_disk
from lab.private_host import private_host
from tests.guest.clouds import RealCloud
from tests.guest.two_hosts import upload


def timed(*commands: list[str | Path]) -> tuple[float, int]:
    """Return the seconds that the commands take together, and their peak memory in MiB."""
    os.sync()
    start, peak = time.monotonic(), 0
    for command in commands:
        # GNU time reports the command's own peak. A child of this process would inherit this process's.
        done = subprocess.run(["time", "--format=%M", *command], check=True, capture_output=True, text=True)
        peak = max(peak, int(done.stderr.split()[-1]) // 1024)
    return time.monotonic() - start, peak


def measure(cloud: RealCloud, data_mb: int, repeat: int) -> dict[str, Any]:
    flavor = cloud.flavor(f"disk-{data_mb}", {}, ram=64, disk=4 * data_mb // 1024)
    image = upload(cloud, "raw", tiny_disk(), os_shutdown_timeout="0")  # this guest ignores the power button
    server = cloud.wait(cloud.boot(flavor, imageRef=image), "ACTIVE")
    cloud.act(server["id"], "os-stop")
    cloud.wait(server["id"], "SHUTOFF")
    disk = cloud.state / "instances" / server["OS-EXT-SRV-ATTR:instance_name"] / "root.qcow2"
    make_disk(made := cloud.state / f"made-{data_mb}/disk", data_mb)
    made.replace(disk)
    copy = cloud.state / "copy"
    convert: list[str | Path] = ["qemu-img", "convert", "-f", "qcow2", "-O", "qcow2", disk, copy]
    methods: dict[str, list[list[str | Path]]] = {
        "export": [[Path(sys.executable).with_name("jetbridge"), "export", server["id"], copy, "--url", cloud.url]],
        "convert": [convert],
        "convert_sync": [convert, ["sync", copy]],
    }
    seconds, peaks = defaultdict(list), {}
    for _ in range(repeat):
        for name, commands in methods.items():
            took, peaks[name] = timed(*commands)
            seconds[name].append(took)
            copy.unlink()
    cloud.remove(server)
    median = {name: statistics.median(times) for name, times in seconds.items()}
    return {
        "data_mb": data_mb,
        **{f"{name}_s": round(value, 2) for name, value in median.items()},
        "ratio": round(median["export"] / median["convert"], 2),
        "ratio_with_sync": round(median["export"] / median["convert_sync"], 2),
        "client_rss_mb": peaks["export"],
        "service_rss_mb": rss_mb(),
    }


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("--data-mb", type=int, nargs="+", default=[2048, 8192], help="Amounts of data on the disk.")
    parser.add_argument("--repeat", type=int, default=3)
    options = parser.parse_args()
    with private_host() as host:
        cloud = RealCloud(host)
        cloud.start()
        try:
            report({"disks": [measure(cloud, data_mb, options.repeat) for data_mb in sorted(options.data_mb)]})
        finally:
            cloud.stop()


if __name__ == "__main__":
    main()
