"""Compares a guest's disk speed in hardware versions 1 and 2, in alternating runs on real libvirt. Needs root."""

from __future__ import annotations

import argparse
import base64
import os
import re
import statistics

from benchmarks.measure import report
from jetbridge.model.hardware_version import ORIGINAL, TUNED
from lab.private_host import PrivateHost, private_host
from lab.small_linux import COMMAND_LINE, small_linux
from tests.guest.clouds import RealCloud
from tests.guest.two_hosts import upload
from tests.system.support.moves import Guest

# The guest rests before each phase, so that the host can read its counters. It times the phases itself.
# It writes what it reads from its empty disk, because an emulated CPU would spend more on copying than the host on I/O.
SCRIPT = """
now() {{ cut -d' ' -f1 /proc/uptime; }}
phase() {{ echo "before-$1 $began $(now) ."; sleep 3; began=$(now); }}
began=$(now)
phase write
dd if=/dev/vda of=/dev/vda bs=4M count={blocks} iflag=direct oflag=direct conv=fsync,notrunc status=none
phase read
dd if=/dev/vda of=/dev/null bs=4k count={reads} iflag=direct status=none
phase end
"""


def run_once(host: PrivateHost, cloud: RealCloud, boot: dict[str, str], version: int) -> dict[str, float]:
    guest = Guest(cloud, cloud.boot(boot["flavorRef"], **boot))
    assert guest.wait_stable() == "ACTIVE"
    guest.do("jetbridge:upgradeHardware", {"version": version})
    guest.do("reboot", {"type": "HARD"})
    folder = cloud.state / "instances" / cloud.show(guest.id)["OS-EXT-SRV-ATTR:instance_name"]

    def reach(phase: str) -> tuple[float, float]:
        """Wait for the phase. Return the seconds that the one before it took, and QEMU's CPU seconds so far."""
        log, pattern = folder / "console.log", rf"before-{phase} (\S+) (\S+) \."
        times = cloud.until(lambda: re.search(pattern, log.read_text(errors="replace")), f"the guest is at {phase}")
        stat = host.run(f"cat /proc/$(cat /run/libvirt/qemu/{folder.name}.pid)/stat").rpartition(")")[2].split()
        return float(times[2]) - float(times[1]), (int(stat[11]) + int(stat[12])) / os.sysconf("SC_CLK_TCK")

    (_, idle_cpu), (writing, cpu) = reach("write"), reach("read")
    cached = int(host.run(f"fincore --bytes --noheadings --output RES {folder}/root.qcow2"))
    rereading, _ = reach("end")
    cloud.remove({"id": guest.id})
    return {"write_s": writing, "write_cpu_s": cpu - idle_cpu, "host_cache_mb": cached / 2**20, "reread_s": rereading}


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("--data-mb", type=int, default=1024, help="A multiple of 4.")
    parser.add_argument("--reads", type=int, default=4000, help="Rereads of 4 KiB.")
    parser.add_argument("--repeat", type=int, default=5)
    options = parser.parse_args()
    script = SCRIPT.format(blocks=options.data_mb // 4, reads=options.reads)
    linux = small_linux()
    runs: dict[int, list[dict[str, float]]] = {ORIGINAL: [], TUNED: []}
    with private_host() as host:
        cloud = RealCloud(host)
        cloud.deadline = 600
        cloud.start()
        try:
            files = {
                "kernel_id": upload(cloud, "aki", linux.kernel.read_bytes()),
                "ramdisk_id": upload(cloud, "ari", linux.initrd.read_bytes()),
            }
            boot = {
                "flavorRef": cloud.flavor("disk", {}, ram=256, disk=options.data_mb // 1024 + 1),
                "imageRef": upload(cloud, "raw", bytes(2**20), **files, os_command_line=COMMAND_LINE),
                "user_data": base64.b64encode(script.encode()).decode(),
            }
            for _ in range(options.repeat):
                for version, results in runs.items():
                    results.append(run_once(host, cloud, boot, version))
        finally:
            cloud.stop()
    old, new = ({name: statistics.median(run[name] for run in each) for name in each[0]} for each in runs.values())
    report(
        {
            "data_mb": options.data_mb,
            "version_1": {name: round(value, 2) for name, value in old.items()},
            "version_2": {name: round(value, 2) for name, value in new.items()},
            "ratio": {name: round(new[name] / old[name], 2) for name in old if old[name]},
        }
    )


if __name__ == "__main__":
    main()
