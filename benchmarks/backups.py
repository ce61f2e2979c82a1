"""Measures what a second night adds to the restic repository after 1% of a disk has changed, on real libvirt. Needs root."""

from __future__ import annotations

import argparse
import os
import random
import subprocess
import sys
import tempfile
from pathlib import Path
from typing import Any

from benchmarks.disk_transfer import MIB, make_disk
from benchmarks.measure import report
from jetbridge.image.tiny import tiny_disk
from lab.private_host import private_host
from tests.guest.clouds import RealCloud
from tests.guest.two_hosts import upload


def size_of(folder: Path) -> int:
    return sum(each.stat().st_size for each in folder.rglob("*") if each.is_file())


def change(disk: Path, data_mb: int, piece_kb: int, seeded: random.Random) -> None:
    """Overwrite 1% of the data with new random bytes, in pieces at random places."""
    piece, total = piece_kb * 1024, data_mb * MIB
    remaining = total // 100 // 512 * 512
    for place in seeded.sample(range(total // piece), -(-remaining // piece)):
        with tempfile.NamedTemporaryFile() as data:
            data.write(os.urandom(length := min(piece, remaining)))
            data.flush()
            command = f"write -s {data.name} {place * piece} {length}"
            subprocess.run(["qemu-io", "-c", command, disk], check=True, capture_output=True)
        remaining -= length


def measure(cloud: RealCloud, data_mb: int, pieces_kb: list[int], *, running: bool) -> list[dict[str, Any]]:
    """Each size of pieces gets one further night."""
    root = Path(tempfile.mkdtemp(dir=cloud.folder))
    flavor = cloud.flavor(root.name, {}, ram=64, disk=-(-4 * data_mb // 1024))
    image = upload(cloud, "raw", tiny_disk(), os_shutdown_timeout="0")  # this guest ignores the power button
    server = cloud.wait(cloud.boot(flavor, imageRef=image), "ACTIVE")
    disk = cloud.state / "instances" / server["OS-EXT-SRV-ATTR:instance_name"] / "root.qcow2"

    def backups(*words: str | Path) -> int:
        command = [Path(sys.executable).with_name("jetbridge"), "backups", *words, "--root", root]
        subprocess.run(command, check=True, stdout=subprocess.DEVNULL)
        return size_of(root / "repository")

    def power(action: str, status: str) -> None:
        cloud.act(server["id"], action)
        cloud.wait(server["id"], status)

    def night() -> int:
        if running:
            power("os-start", "ACTIVE")
        size = backups("run")
        if running:
            power("os-stop", "SHUTOFF")
        return size

    power("os-stop", "SHUTOFF")
    make_disk(made := root / "made/disk", data_mb)
    subprocess.run(["qemu-io", "-c", "write -z 0 512", made], check=True, capture_output=True)  # nothing to boot
    made.replace(disk)
    (password := root / "password").write_text("benchmark")
    backups("setup", root / "repository", "--state-dir", cloud.state, "--password-file", password, "--same-disk")
    rows, first = [], night()
    for piece_kb in pieces_kb:
        # Tagged otherwise, the earlier snapshots escape the retention, which keeps only one for each day.
        restic = ["restic", "-r", root / "repository", "-p", root / "etc/jetbridge/backup-password", "--no-cache"]
        subprocess.run([*restic, "tag", "--set", "earlier"], check=True, capture_output=True)
        before = size_of(root / "repository")
        change(disk, data_mb, piece_kb, random.Random(piece_kb))
        added = night() - before
        sizes = {"first_night_mb": round(first / MIB), "added_mb": round(added / MIB, 1)}
        rows.append({"running": running, "piece_kb": piece_kb, **sizes, "added_percent": round(100 * added / first, 1)})
    cloud.remove(server)
    return rows


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("--data-mb", type=int, default=2048, help="The amount of random data on the disk.")
    parser.add_argument("--piece-kb", type=int, nargs="+", default=[4096, 1024, 64], help="Sizes of the changes.")
    parser.add_argument("--state", nargs="+", choices=["running", "stopped"], default=["running", "stopped"])
    options = parser.parse_args()
    with private_host() as host:
        cloud = RealCloud(host)
        cloud.deadline = 600
        cloud.start()
        try:
            runs = [
                measure(cloud, options.data_mb, options.piece_kb, running=each == "running") for each in options.state
            ]
            report({"nights": [row for rows in runs for row in rows]})
        finally:
            cloud.stop()


if __name__ == "__main__":
    main()
