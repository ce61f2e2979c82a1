"""Plays a training job in a simulated guest, so that the demo has a server with load."""

from __future__ import annotations

import itertools
import random
import threading
from collections.abc import Iterator
from contextlib import contextmanager, suppress
from datetime import timedelta

from jetbridge.compute.agent import ComputeAgent
from jetbridge.db import load
from jetbridge.db.clock import utcnow
from jetbridge.db.connection import Connection
from jetbridge.model.guests.load import STEP, Load, Sample
from jetbridge.virt.simulated import SimulatedConnection

_TICK_SECONDS, _TICKS_PER_REPORT = 6, 10
_IDLE, _DOWNLOAD, _TRAINING = Load(0, 0, 0.3, 2e4, 1e3), Load(0, 0, 4, 9e7, 9e7), Load(84, 100, 45, 3e7, 2e6)
_DAY = ((2, _DOWNLOAD), (9, _TRAINING), (7, _IDLE), (1, _DOWNLOAD), (5, _TRAINING))
"""Hours, and their load."""
_GPUS = "0000:05:00.0,10de:2330,nvidia,ok 0000:06:00.0,10de:2330,nvidia,ok"
"""The guest's report of its two H100 cards."""


def store_example_day(server_uuid: str, conn: Connection) -> None:
    """Give a new server the history of a day that never took place."""
    rng, steps = random.Random(1), [each for hours, each in _DAY for _ in range(timedelta(hours=hours) // STEP)]
    now = utcnow()
    for age, figures in enumerate(reversed(steps)):  # with the present step, which may end before the first sample
        varied = Load(*((value or 0) * rng.uniform(0.88, 1.12) for value in figures))._replace(
            gpu_peak=figures.gpu_peak
        )
        load.add_to_history(conn, {server_uuid: Sample(STEP.total_seconds(), varied)}, now - age * STEP)


@contextmanager
def training(agent: ComputeAgent, domain: str, vcpus: int) -> Iterator[None]:
    """Keep the guest working and reporting. Its host samples that as it does for any guest."""
    connection, stop = agent.host.connection, threading.Event()
    assert isinstance(connection, SimulatedConnection)
    gpu, peak, cpu, disk, network = (int(value or 0) for value in _TRAINING)

    def run() -> None:
        for tick in itertools.count():
            if tick < 2:  # so that the first figures do not wait for two periodic passes
                agent.periodic()
            with suppress(KeyError):  # a visitor has deleted or moved the server
                amounts = {"disk_bytes": disk * _TICK_SECONDS, "network_bytes": network * _TICK_SECONDS}
                connection.load.work(domain, cpu_seconds=cpu / 100 * vcpus * _TICK_SECONDS, **amounts)
                if tick % _TICKS_PER_REPORT == 0:
                    connection.load.send(domain, f"gpus {_GPUS}\ngpu {gpu} {peak} 100\n")
            if stop.wait(_TICK_SECONDS):
                return

    thread = threading.Thread(target=run, name="demo-load")
    thread.start()
    try:
        yield
    finally:
        stop.set()
        thread.join()
