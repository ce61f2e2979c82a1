"""Inventory stores the devices of ``[accelerator]device_spec`` in the embedded service's tables."""

from __future__ import annotations

import logging

import pytest

from jetbridge.compute.inventory import take_inventory
from jetbridge.db import compute_nodes
from jetbridge.errors import InvalidConfiguration
from tests.unit.compute.accelerator_hosts import GPUS, bench_options, stored_accelerators
from tests.unit.compute.conftest import T4, Bench, MakeBench


def generation(bench: Bench) -> int:
    with bench.host.database.read() as conn:
        return compute_nodes.get(conn, bench.node_id).generation


def test_inventory_adds_and_removes_accelerators_with_the_hardware(bench: MakeBench) -> None:
    host = bench(devices=GPUS, **bench_options({**T4, "type": "GPU"}))
    assert [each.address for each in stored_accelerators(host)] == ["0000:01:00.0", "0000:02:00.0", "0000:03:00.0"]
    before = generation(host)
    take_inventory(host.host)
    assert generation(host) == before
    host.change({"devices": GPUS[:1]})
    take_inventory(host.host)
    assert [each.address for each in stored_accelerators(host)] == ["0000:01:00.0"]


def test_failed_discovery_marks_handles_unknown_until_it_succeeds(bench: MakeBench) -> None:
    host = bench(devices=GPUS[:1], **bench_options({**T4, "type": "GPU"}))
    host.change({"devices": GPUS[:1], "simulate": {"discovery": "raise"}})
    take_inventory(host.host)
    (unknown,) = stored_accelerators(host)
    assert unknown.handles[0].condition == "unknown"
    host.change({"devices": GPUS[:1]})
    take_inventory(host.host)
    (found,) = stored_accelerators(host)
    assert found.handles[0].condition == "ok"


def test_a_function_in_both_device_specs_is_refused_at_start(bench: MakeBench) -> None:
    options = bench_options({"address": "0000:02:00.0", "type": "GPU"}, pci=(T4,))
    with pytest.raises(InvalidConfiguration) as refused:
        bench(devices=GPUS, **options)
    for words in ("0000:02:00.0", "[pci]device_spec {", "[accelerator]device_spec {"):
        assert words in refused.value.message


def test_a_hotplugged_function_in_both_device_specs_is_logged_and_not_stored(
    bench: MakeBench, caplog: pytest.LogCaptureFixture
) -> None:
    options = bench_options({"address": "0000:02:00.0", "type": "GPU"}, pci=(T4,))
    host = bench(devices=GPUS[:1], **options)
    host.change({"devices": GPUS})
    with caplog.at_level(logging.ERROR):
        take_inventory(host.host)
    assert stored_accelerators(host) == ()
    assert "0000:02:00.0" in caplog.text
