"""Measures what a night reads and writes outside its repository, and its time beside restic alone. Needs root.

Everything but the repository is on a loop device, whose counters the kernel keeps.
"""

from __future__ import annotations

import argparse
import json
import os
import resource
import subprocess
import sys
import time
from collections.abc import Iterator
from contextlib import ExitStack, contextmanager
from pathlib import Path
from typing import Any

from benchmarks.disk_transfer import MIB
from benchmarks.measure import report
from jetbridge.image.tiny import tiny_disk
from lab.private_host import private_host
from tests.guest.clouds import RealCloud
from tests.guest.two_hosts import upload
from tests.system.support.moves import Guest
from tests.system.support.volumes import Volume

SECTOR = 512


def run(*command: str | Path, **environment: str) -> str:
    return subprocess.run(command, check=True, stdout=subprocess.PIPE, text=True, env=os.environ | environment).stdout


class Meter:
    """Measures the file system at ``folder``, and the CPU time of this process, its children and the guests."""

    def __init__(self, folder: Path, guests: Path) -> None:
        self._folder, self._guests = folder, guests
        device = folder.stat().st_dev
        self._counters = Path(f"/sys/dev/block/{os.major(device)}:{os.minor(device)}/stat")

    @contextmanager
    def measuring(self, data: int) -> Iterator[dict[str, float]]:
        """The yielded figures are filled in at the end. Reads and writes are multiples of ``data`` bytes."""
        self._empty_cache()
        figures: dict[str, float] = {}
        before = self._now()
        yield figures
        elapsed = time.monotonic() - before[0]
        run("sync", "--file-system", self._folder)
        _, cpu, read, written = (end - start for start, end in zip(before, self._now(), strict=True))
        figures |= {"s": round(elapsed, 1), "cpu_s": round(cpu, 1)}
        figures |= {"read": round(read / data, 4), "written": round(written / data, 4)}

    def _now(self) -> tuple[float, float, int, int]:
        counters = self._counters.read_text().split()
        usages = map(resource.getrusage, (resource.RUSAGE_SELF, resource.RUSAGE_CHILDREN))
        cpu = sum(each.ru_utime + each.ru_stime for each in usages)
        for pid_file in (self._guests / "run/libvirt/qemu").glob("instance-*.pid"):
            ticks = (self._guests / f"proc/{int(pid_file.read_text())}/stat").read_text().split()[13:15]
            cpu += sum(map(int, ticks)) / os.sysconf("SC_CLK_TCK")
        return time.monotonic(), cpu, int(counters[2]) * SECTOR, int(counters[6]) * SECTOR

    def _empty_cache(self) -> None:
        """Evict only the disks. Closing any descriptor of the database would release this process's locks on it."""
        run("sync", "--file-system", self._folder)
        for path in (*self._folder.glob("volumes/*.raw"), *self._folder.glob("instances/*/*.qcow2")):
            with path.open("rb") as file:
                os.posix_fadvise(file.fileno(), 0, 0, os.POSIX_FADV_DONTNEED)


def measure(cloud: RealCloud, meter: Meter, data_mb: int) -> dict[str, Any]:
    root, temporary, data = cloud.state / "root", cloud.state / "tmp", data_mb * MIB
    temporary.mkdir()
    image = upload(cloud, "raw", tiny_disk(), os_shutdown_timeout="0")  # this guest ignores the power button
    guest = Guest(cloud, cloud.wait(cloud.boot(cloud.flavor("small", {}, ram=64), imageRef=image), "ACTIVE")["id"])
    guest.do("os-stop")
    (volume := Volume.create(cloud, size=-(-data_mb // 1024))).attach(guest).raise_for_status()
    volume.wait("in-use")
    with (file := cloud.state / "volumes" / f"{volume.id}.raw").open("r+b") as target:
        target.writelines(os.urandom(MIB) for _ in range(data_mb))
    guest.do("os-start")

    def backups(*words: str | Path) -> str:
        return run(
            Path(sys.executable).with_name("jetbridge"), "backups", *words, "--root", root, TMPDIR=str(temporary)
        )

    def night() -> dict[str, float]:
        with meter.measuring(data) as figures:
            results = json.loads(backups("run", "--json"))["results"]
        assert [each["error"] for each in results] == [None, None], results
        return figures

    restic = ("restic", "--quiet", "--repo", cloud.folder / "alone", "--cache-dir", temporary / "cache")
    run(*restic, "init", RESTIC_PASSWORD="benchmark")
    with meter.measuring(data) as alone:
        run(*restic, "backup", file, RESTIC_PASSWORD="benchmark", TMPDIR=str(temporary))
    (password := cloud.folder / "password").write_text("benchmark")
    options = ("--state-dir", cloud.state, "--check-days", "0", "--password-file", password, "--same-disk")
    backups("setup", cloud.folder / "repository", *options)
    rows = {"restic_alone": alone, "running": night()}
    guest.do("os-stop")
    rows |= {"stopped": night(), "unchanged": night()}
    assert "cannot stream" not in cloud.log()
    ratios = {f"ratio_{key}": round(rows["running"][key] / alone[key], 2) for key in ("s", "cpu_s")}
    return {"data_mb": data_mb, **rows, **ratios}


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("--data-mb", type=int, default=2048, help="The amount of random data in the server's volume.")
    data_mb = parser.parse_args().data_mb
    with private_host() as host, ExitStack() as undo:
        host.power_off()
        state, disk = RealCloud(host).state, host.folder / "disk"
        state.mkdir(exist_ok=True)
        run("mkfs.ext4", "-q", "-E", "nodiscard,lazy_itable_init=0,lazy_journal_init", disk, f"{8192 + 2 * data_mb}M")
        run("mount", "-o", "loop", disk, state)
        undo.callback(run, "umount", "--lazy", state)
        host.power_on()  # the host copies this machine's mounts when it starts
        cloud = RealCloud(host)
        cloud.deadline = 600
        cloud.start()
        undo.callback(cloud.stop)
        report(measure(cloud, Meter(state, host.path("/")), data_mb))


if __name__ == "__main__":
    main()
