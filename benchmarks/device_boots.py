"""CPU of a boot and its delete by alias, vGPU and device profile, on 10 and on 1,000 mixed hosts.

Of every ten hosts, three have GPUs for an alias, three have vGPU cards, three have accelerators, and one is a larger host
without devices. Both services run at once, and the rounds alternate between them. A figure is the median CPU time of
the service and its Placement, less what they use when idle. A burst requests 12 servers at once.
"""

from __future__ import annotations

import argparse
import ctypes
import sys
import time
from concurrent.futures import ThreadPoolExecutor
from contextlib import ExitStack
from pathlib import Path
from statistics import median

from benchmarks.boots import settled
from benchmarks.measure import report
from benchmarks.running import Client, Service, all_in_one

SMALL_FLEET = 10
BATCH = 4
BURST = 12
EXTRA_SPECS = {
    "alias": {"pci_passthrough:alias": "gpu:1"},
    "vgpu": {"resources:VGPU": "1"},
    "accelerator": {"accel:device_profile": "gpu"},
}


def mixed_fleet(hosts: int, more_alias_hosts: int = 0) -> str:
    def group(name: str, tenths: int, memory_mb: int, device: str = "", config: str = "{}", more: int = 0) -> str:
        cards = [f"{{address: '0000:{bus}:00.0', vendor_id: '10de', {device}}}" for bus in (12, 22, 82, 92) if device]
        return f"""  - name: {name}[0001-{hosts * tenths // 10 + more:04}]
    numa: {{cells: 2, cpus_per_cell: 32, sockets: 2, memory_mb_per_cell: {memory_mb}}}
    devices: [{", ".join(cards)}]
    config: {config}
"""

    vgpu_card = "product_id: '1eb8', driver: nvidia, mdev_types: {nvidia-230: {available: 4, name: GRID T4-4Q}}"
    accelerators = "{accelerator: {device_spec: [{vendor_id: '10de', product_id: '20b0', type: GPU}]}}"
    return (
        "hosts:\n"
        + group("alias", 3, 131072, "product_id: '1db4'", more=more_alias_hosts)
        + group("vgpu", 3, 131072, vgpu_card, "{devices: {enabled_mdev_types: [nvidia-230]}}")
        + group("accelerator", 3, 131072, "product_id: '20b0'", accelerators)
        + group("cpu", 1, 524288)
        + """config:
  pci:
    device_spec: [{vendor_id: '10de', product_id: '1db4'}]
    alias: [{name: gpu, vendor_id: '10de', product_id: '1db4', device_type: type-PCI}]
"""
    )


def cpu_seconds_of(pid: int) -> float:
    """Read a process's CPU clock. The 10 ms ticks of /proc are too coarse for a few boots."""
    clock = ctypes.c_int()
    if ctypes.CDLL(None).clock_getcpuclockid(pid, ctypes.byref(clock)):
        raise SystemExit(f"Process {pid} has ended.")
    return time.clock_gettime(clock.value)


class Bench:
    """A service with the flavors of ``EXTRA_SPECS``."""

    def __init__(self, service: Service) -> None:
        self.service, self.client = service, Client(service.url, poll_s=0.4)
        self.client.await_reports()
        settled(service)
        self.client.device_profile("gpu", {"resources:PGPU": "1"})
        self.flavors = {kind: self.client.flavor_with(kind, specs) for kind, specs in EXTRA_SPECS.items()}
        self.image = self.client.image()
        self.idle = self._idle_share()

    def cpu_ms(self, kind: str, servers: int, at_once: int) -> float:
        """Boot the servers, delete them, and return the CPU milliseconds for each."""
        before, start = self._cpu(), time.monotonic()
        with ThreadPoolExecutor(at_once) as pool:
            booted = list(pool.map(lambda _: self.client.boot(self.flavors[kind], self.image), range(servers)))
            if self.client.failed:
                raise SystemExit(f"A {kind} boot failed: {self.client.failed[0]}")
            list(pool.map(lambda server: self.client.delete(str(server)), booted))
        return 1000 * (self._cpu() - before - self.idle * (time.monotonic() - start)) / servers

    def _idle_share(self, seconds: int = 9) -> float:
        """Return the median share of a core that the idle service uses."""
        used = []
        for _ in range(seconds):
            before = self._cpu()
            time.sleep(1)
            used.append(self._cpu() - before)
        return median(used)

    def _cpu(self) -> float:
        return sum(map(cpu_seconds_of, self.service.pids.values()))


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("--hosts", type=int, default=1000, help="A multiple of 10.")
    parser.add_argument("--rounds", type=int, default=9)
    parser.add_argument("--kept", type=Path, help="Keep the state folders here, so that later runs start quickly.")
    options = parser.parse_args()
    with ExitStack() as stack:
        benches = []
        for name, hosts in (("small", SMALL_FLEET), ("large", options.hosts)):
            kept = options.kept and options.kept / f"mixed-{name}-{hosts}"
            service = stack.enter_context(all_in_one(hosts, "alias", kept=kept, fleet_file=mixed_fleet(hosts)))
            benches.append(Bench(service))
        taken: dict[tuple[str, Bench], list[float]] = {(kind, bench): [] for kind in EXTRA_SPECS for bench in benches}
        for number in range(1 + options.rounds):
            for (kind, bench), times in taken.items():
                times.append(bench.cpu_ms(kind, BATCH, 1))
            print(f"round {number} of {options.rounds}", file=sys.stderr, flush=True)
        ms = {key: median(times[1:]) for key, times in taken.items()}  # the first round is a warm-up
        small, large = benches
        figures = {
            kind: {
                "ms_10_hosts": round(ms[kind, small]),
                "ms": round(ms[kind, large]),
                "ratio_hosts": round(ms[kind, large] / ms[kind, small], 2),
                "ratio_alias": round(ms[kind, large] / ms["alias", large], 2),
                "burst_ms": round(median(large.cpu_ms(kind, BURST, BURST) for _ in range(3))),
            }
            for kind in EXTRA_SPECS
        }
    report({"hosts": options.hosts, **figures})


if __name__ == "__main__":
    main()
