"""Helpers for simulated hosts with accelerators."""

import json
from typing import Any

from jetbridge.config.settings import Settings
from jetbridge.db import accelerators
from jetbridge.model.accelerator import Accelerator
from tests.unit.compute.conftest import T4, Bench

GPUS = [{"address": f"0000:{bus:02x}:00.0", **T4} for bus in range(1, 4)]


def bench_options(*accelerator: dict[str, Any], pci: tuple[dict[str, Any], ...] = ()) -> dict[str, Any]:
    """Return the ``bench`` arguments for these device_spec lines."""
    settings = Settings(accelerator_device_spec=tuple(map(json.dumps, accelerator)))
    return {"device_spec": list(pci), "settings": settings}


def stored_accelerators(bench: Bench) -> tuple[Accelerator, ...]:
    with bench.host.database.read() as conn:
        return accelerators.of_host(conn, bench.node_id)
