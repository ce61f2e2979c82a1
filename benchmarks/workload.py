"""GPU hosts and streams of requests for the packing benchmark, read from a trace or generated."""

from __future__ import annotations

import csv
import math
import random
from collections.abc import Iterator, Mapping, Sequence
from pathlib import Path
from typing import NamedTuple

GIB = 1024

# The generated workload: (GPUs, vCPUs, GiB of memory) and how often it occurs.
_HOSTS = {(8, 96, 384): 450, (8, 128, 768): 60, (4, 48, 192): 90, (2, 64, 256): 300, (2, 24, 96): 100}
_REQUESTS = {
    (0, 16, 48): 24,
    (1, 4, 8): 40,
    (1, 8, 32): 44,
    (1, 12, 46): 56,
    (1, 20, 64): 12,
    (1, 24, 96): 4,
    (2, 16, 64): 6,
    (4, 32, 128): 6,
    (4, 60, 300): 2,
    (8, 64, 256): 7,
    (8, 90, 340): 5,
    (8, 120, 700): 1,
}


class Size(NamedTuple):
    """A host or a request."""

    gpus: int
    vcpus: int
    memory_mb: int


class Workload(NamedTuple):
    """Requests are drawn from ``sizes``, so a common size is listed many times."""

    hosts: Sequence[Size]
    sizes: Sequence[Size]

    @property
    def gpus(self) -> int:
        return sum(host.gpus for host in self.hosts)

    def thinned(self, stride: int) -> Workload:
        """Keep one in ``stride`` hosts of each size, in their order."""
        by_size = sorted(enumerate(self.hosts), key=lambda pair: pair[1])
        return self._replace(hosts=[host for _, host in sorted(by_size[::stride])])


class Event(NamedTuple):
    """A server is requested, or deleted."""

    server: int
    size: Size
    delete: bool = False


def read_trace(folder: Path, name: str) -> Workload:
    """Read Alibaba's openb trace. Parts of GPUs and CPUs are rounded up, and GPU models are ignored."""

    def read(file: str, gpu_column: str) -> list[Size]:
        with (folder / file).open(newline="") as stream:
            return [
                Size(int(row[gpu_column]), math.ceil(int(row["cpu_milli"]) / 1000) or 1, int(row["memory_mib"]) or 1)
                for row in csv.DictReader(stream)
            ]

    return Workload(read("openb_node_list_gpu_node.csv", "gpu"), read(f"openb_pod_list_{name}.csv", "num_gpu"))


def generate() -> Workload:
    """Return 1,000 hosts of 2 to 8 GPUs. Most requests are small, but those for 8 GPUs ask for a third of all."""
    hosts = _repeated(_HOSTS)
    random.Random(0).shuffle(hosts)
    return Workload(hosts, _repeated(_REQUESTS))


def _repeated(counts: Mapping[tuple[int, int, int], int]) -> list[Size]:
    return [Size(gpus, vcpus, gib * GIB) for (gpus, vcpus, gib), count in counts.items() for _ in range(count)]


def fill(workload: Workload, rng: random.Random, load: float = 1.0) -> list[Event]:
    """Draw requests until they ask for exactly this share of the GPUs."""
    events: list[Event] = []
    left = int(workload.gpus * load)
    while left:
        size = rng.choice(workload.sizes)
        if size.gpus <= left:
            events.append(Event(len(events), size))
            left -= size.gpus
    return events


def churn(workload: Workload, rng: random.Random, requested: Sequence[Event], count: int) -> Iterator[Event]:
    """Draw ``count`` more requests. Before each, delete random servers so that the demand for GPUs does not grow."""
    live, spare = list(requested), 0
    for server in range(len(requested), len(requested) + count):
        event = Event(server, rng.choice(workload.sizes))
        while spare < event.size.gpus and live:
            old = live.pop(rng.randrange(len(live)))
            spare += old.size.gpus
            yield old._replace(delete=True)
        spare -= event.size.gpus
        live.append(event)
        yield event
