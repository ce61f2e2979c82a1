"""The metrics of each server's load. A figure that is unknown has no series."""

from __future__ import annotations

from collections.abc import Mapping
from datetime import datetime
from typing import Any

from prometheus_client import Gauge

from jetbridge.db import load
from jetbridge.db.connection import Connection
from jetbridge.steps import idle_servers

_GAUGES = {
    "server_gpu_ratio": "Mean utilisation of a server's GPUs, as its guest reports it.",
    "server_cpu_ratio": "Mean utilisation of a server's vCPUs.",
    "server_disk_bytes_per_second": "What a server reads and writes.",
    "server_network_bytes_per_second": "What a server sends and receives.",
    "server_idle_seconds": "How long a server has been idle.",
    "server_idle_warned": "1 while a server is warned for being idle.",
}


class LoadMetrics:
    def __init__(self, common: Mapping[str, Any]) -> None:
        self._gauges = [Gauge(name, text, ("server", "name", "project"), **common) for name, text in _GAUGES.items()]

    def report(self, conn: Connection, now: datetime) -> None:
        for gauge in self._gauges:
            gauge.clear()
        warned = idle_servers.release_times(conn, now)
        for labels, latest in load.current(conn, now):
            (gpu, _, cpu, disk, network), since = latest.load, latest.idleness.since
            idle_seconds = None if gpu is None else (latest.sampled_at - (since or latest.sampled_at)).total_seconds()
            values = gpu and gpu / 100, cpu and cpu / 100, disk, network, idle_seconds, labels[0] in warned or None
            for gauge, value in zip(self._gauges, values, strict=True):
                if value is not None:
                    gauge.labels(*labels).set(value)
