"""The Placement providers of a host's accelerators."""

from __future__ import annotations

import uuid
from typing import Any

import pytest

from jetbridge.compute.devices.accelerator.providers import contribute, reported
from jetbridge.compute.inventory import take_inventory
from jetbridge.db import accelerators, arqs, compute_nodes, servers
from jetbridge.db.connection import Connection
from jetbridge.model.accelerator import Arq, ArqState
from jetbridge.model.provider import Inventory, ObservedProvider
from tests.unit.compute.accelerator_hosts import GPUS, bench_options, stored_accelerators
from tests.unit.compute.conftest import T4, Bench, MakeBench

NAME = "h1_accelerator_0000:01:00.0"


@pytest.fixture
def host(bench: MakeBench) -> Bench:
    return bench(devices=GPUS[:1], **bench_options({**T4, "type": "GPU", "traits": "CUSTOM_A"}))


def contribution(host: Bench, observed: dict[str, ObservedProvider] | None = None) -> Any:
    with host.host.database.read() as conn:
        node = compute_nodes.of_host(conn, "h1")
    return contribute(host.host, node, observed)


def pgpu_inventory(host: Bench) -> Inventory:
    (child,) = contribution(host).children
    inventory: Inventory = child.inventories["PGPU"]
    return inventory


def test_each_accelerator_function_is_reported_as_a_provider(host: Bench) -> None:
    (child,) = contribution(host).children
    assert child.name == NAME
    assert child.inventories == {"PGPU": Inventory(total=1, max_unit=1, reserved=0, allocation_ratio=1.0)}
    assert child.traits == {"CUSTOM_A", "OWNER_CYBORG", "CUSTOM_GPU_PRODUCT_ID_1EB8"}
    assert contribution(host) == contribution(host)


def test_a_disabled_or_unknown_accelerator_is_reserved(host: Bench) -> None:
    (card,) = stored_accelerators(host)
    host.host.database.write(lambda conn: accelerators.set_enabled(conn, card.id, False))
    assert pgpu_inventory(host).reserved == 1
    host.host.database.write(lambda conn: accelerators.set_enabled(conn, card.id, True))
    assert pgpu_inventory(host).reserved == 0
    host.change({"devices": GPUS[:1], "simulate": {"discovery": "raise"}})
    take_inventory(host.host)
    assert pgpu_inventory(host).reserved == 1


def test_reporting_twice_stores_the_provider_uuid_once(host: Bench) -> None:
    with host.host.database.read() as conn:
        node = compute_nodes.of_host(conn, "h1")
    for _ in range(2):
        reported(host.host, node, {NAME: "rp"}, {})
        (card,) = stored_accelerators(host)
        assert card.rp_uuid == "rp"
        with host.host.database.read() as conn:
            assert compute_nodes.of_host(conn, "h1").generation == node.generation + 1


def test_only_a_placed_server_without_an_allocation_is_healed(host: Bench) -> None:
    server = host.server()
    (card,) = stored_accelerators(host)
    arq = Arq(str(uuid.uuid4()), ArqState.INITIAL, "p", "infer", 0, {"resources:PGPU": "1"})

    def bind(conn: Connection) -> None:
        arqs.create(conn, [arq])
        arqs.change(conn, arq.uuid, ArqState.BIND_STARTED, hostname="h1", instance_uuid=server.uuid)
        accelerators.assign_handle(conn, card.handles[0].id, arq.uuid)

    host.host.database.write(bind)
    assert contribution(host, {NAME: ObservedProvider()}).heal == ()  # not placed yet: its build allocates
    host.host.database.write(lambda conn: servers.place(conn, server.uuid, "h1", "h1", host.node_id))
    assert contribution(host, {NAME: ObservedProvider()}).heal == ((server.uuid, NAME, "PGPU", 1),)
    allocated = ObservedProvider(allocations={server.uuid: {"PGPU": 1}})
    assert contribution(host, {NAME: allocated}).heal == ()
    assert contribution(host).heal == ()
