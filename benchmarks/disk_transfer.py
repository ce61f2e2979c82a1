"""Compares a disk's copy through a host's TLS relay with `rsync --sparse` over SSH."""

from __future__ import annotations

import argparse
import os
import resource
import statistics
import subprocess
import tempfile
import time
from collections import defaultdict
from contextlib import closing
from pathlib import Path
from typing import Any

from benchmarks.measure import report, rss_mb
from jetbridge.tls.certificates import new_link_certificate
from jetbridge.virt.libvirt.connection import LibvirtConnection
from jetbridge.virt.storage import Relay, Remote
from tests.servers.ssh import ssh_command

MIB = 1024**2


def make_disk(path: Path, data_mb: int) -> None:
    """Write a qcow2 disk of which a quarter holds random data."""
    path.parent.mkdir(parents=True)
    with tempfile.NamedTemporaryFile(dir=path.parent) as raw:
        for _ in range(data_mb):
            raw.write(os.urandom(MIB))
        raw.truncate(4 * data_mb * MIB)
        subprocess.run(
            ["qemu-img", "convert", "-t", "writeback", "-f", "raw", "-O", "qcow2", raw.name, path], check=True
        )


def measure(folder: Path, data_mb: int, repeat: int) -> dict[str, Any]:
    ssh = ssh_command(folder / "ssh", folder)
    seconds = defaultdict(list)
    with (
        closing(LibvirtConnection("test:///default", "source", folder / "source")) as source,
        closing(LibvirtConnection("test:///default", "target", folder / "target")) as target,
    ):
        make_disk(source.disks.root_disk("guest"), data_mb)
        (disk,) = source.disks.export("guest")
        copy = target.disks.root_disk("guest")
        rsync = ["rsync", "--sparse", f"--rsh={ssh}", f"source:/{Path(disk.path).relative_to(folder)}", str(copy)]

        def fetch() -> None:
            tls = new_link_certificate()
            port, secret = source.disks.relay("guest", disk.name, False, "127.0.0.1", sparse=True, tls=tls)
            remote = Remote("source", Relay("127.0.0.1", port, secret, tls.certificate))
            target.disks.fetch(disk, remote, "guest", None, lambda percent: None)

        methods = {
            "jetbridge": fetch,
            "rsync": lambda: subprocess.run(rsync, check=True),
            "rsync_fsync": lambda: subprocess.run([*rsync, "--fsync"], check=True),
        }
        for _ in range(repeat):
            for name, method in methods.items():
                start = time.monotonic()
                method()
                seconds[name].append(time.monotonic() - start)
                copy.unlink()
    median = {name: statistics.median(times) for name, times in seconds.items()}
    return {
        "data_mb": data_mb,
        **{f"{name}_s": round(value, 2) for name, value in median.items()},
        "ratio": round(median["jetbridge"] / median["rsync"], 2),
        "rss_mb": rss_mb(),
        "largest_child_rss_mb": resource.getrusage(resource.RUSAGE_CHILDREN).ru_maxrss // 1024,
    }


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("--data-mb", type=int, nargs="+", default=[512, 2048], help="Amounts of data on the disk.")
    parser.add_argument("--repeat", type=int, default=3)
    options = parser.parse_args()
    results = []
    for data_mb in sorted(options.data_mb):
        with tempfile.TemporaryDirectory() as folder:
            results.append(measure(Path(folder), data_mb, options.repeat))
    report({"disks": results})


if __name__ == "__main__":
    main()
