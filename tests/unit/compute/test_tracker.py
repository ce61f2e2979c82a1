"""Claiming, allocating and freeing devices is atomic, and no device gets two owners."""

from __future__ import annotations

from concurrent.futures import ThreadPoolExecutor
from dataclasses import replace
from pathlib import Path

import pytest

from jetbridge.compute import store
from jetbridge.compute.devices.pci.orphans import free_orphans
from jetbridge.compute.inventory import take_inventory
from jetbridge.config.settings import Settings
from jetbridge.db import compute_nodes, servers
from jetbridge.errors import BuildAborted, ClaimLost, ComputeResourcesUnavailable, JetbridgeError
from jetbridge.model.flavor import Flavor
from jetbridge.model.server import Server, TaskState
from jetbridge.numa.topology import GuestCell, GuestTopology
from jetbridge.pci.device import Status
from jetbridge.pci.request import NumaPolicy
from tests.records import set_states
from tests.unit.compute import tracker
from tests.unit.compute.conftest import CONTEXT, T4, Bench, MakeBench, request, with_device_spec

PIPELINE_PAGE = Path(__file__).parents[3] / "docs/concepts/pipeline.md"
GPUS = [{"address": f"0000:{bus:02x}:00.0", **T4} for bus in (1, 2, 3)]
NUMA = {"cells": 2, "cpus_per_cell": 4, "memory_mb_per_cell": 4096, "sockets": 2}


def claim(bench: Bench, server: Server) -> tracker.Claim:
    return tracker.claim(bench.host, CONTEXT, server.uuid, bench.selection())


def statuses(bench: Bench) -> list[str]:
    return sorted(str(device.status) for device in bench.devices().values())


def test_a_claim_assigns_devices_and_places_the_server(bench: MakeBench) -> None:
    host = bench(devices=GPUS)
    wanted = request(2)
    server = host.server(wanted)
    claimed = claim(host, server)
    assert len(claimed.devices) == 2
    assert {(device.status, device.instance_uuid, device.request_id) for device in claimed.devices} == {
        (Status.CLAIMED, server.uuid, wanted.request_id)
    }
    placed = host.get(server)
    assert (placed.host, placed.compute_node_id) == ("h1", host.node_id)
    assert statuses(host) == ["available", "claimed", "claimed"]


def test_claim_allocate_and_delete_free_all_resources(bench: MakeBench) -> None:
    host = bench(devices=GPUS)
    server = host.server(request())
    claim(host, server)
    tracker.allocate(host.host, CONTEXT, server.uuid, host.node_id)
    tracker.allocate(host.host, CONTEXT, server.uuid, host.node_id)  # idempotent
    assert statuses(host) == ["allocated", "available", "available"]
    tracker.release_and_delete(host.host, CONTEXT, server.uuid, host.node_id)
    assert statuses(host) == ["available"] * 3
    with host.host.database.read() as conn:
        assert servers.get_many(conn, [server.uuid]) == {}
        assert compute_nodes.usage(conn) == {}


def test_a_released_claim_leaves_everything_as_it_was(bench: MakeBench) -> None:
    host = bench(devices=GPUS)
    before = host.devices()
    server = host.server(request(3))
    claim(host, server)
    tracker.release(host.host, CONTEXT, server.uuid, host.node_id)
    tracker.release(host.host, CONTEXT, server.uuid, host.node_id)
    assert host.devices() == before
    assert host.get(server).compute_node_id is None


def test_a_failed_fit_on_an_unchanged_host_is_not_a_lost_claim(bench: MakeBench) -> None:
    host = bench(devices=GPUS[:1])
    server = host.server(request(), request())
    with pytest.raises(ComputeResourcesUnavailable) as refused:
        claim(host, server)
    assert not isinstance(refused.value, ClaimLost)
    assert statuses(host) == ["available"]
    assert host.get(server).compute_node_id is None


def test_a_failed_fit_after_a_concurrent_claim_is_a_lost_claim(bench: MakeBench) -> None:
    host = bench(devices=GPUS[:1])
    first, second = host.server(request()), host.server(request())
    selection = host.selection()
    tracker.claim(host.host, CONTEXT, first.uuid, selection)
    with pytest.raises(ClaimLost) as lost:
        tracker.claim(host.host, CONTEXT, second.uuid, selection)
    assert [device.instance_uuid for device in host.devices().values()] == [first.uuid]
    assert lost.value.message.replace("h1", "gpu1") in PIPELINE_PAGE.read_text().splitlines()


def test_a_claim_with_a_stale_generation_succeeds_if_it_still_fits(bench: MakeBench) -> None:
    host = bench(devices=GPUS)
    selection = host.selection()
    for _ in range(3):
        tracker.claim(host.host, CONTEXT, host.server(request()).uuid, selection)
    assert statuses(host) == ["claimed"] * 3


def test_thirty_concurrent_claims_assign_each_of_three_devices_once(bench: MakeBench) -> None:
    host = bench(devices=GPUS)
    waiting = [host.server(request()) for _ in range(30)]
    selection = host.selection()

    def attempt(server: Server) -> str:
        try:
            [device] = tracker.claim(host.host, CONTEXT, server.uuid, selection).devices
        except ClaimLost:
            return "lost"
        return device.address

    with ThreadPoolExecutor(8) as pool:
        results = list(pool.map(attempt, waiting))
    assert sorted(results) == [*(gpu["address"] for gpu in GPUS), *["lost"] * 27]


@pytest.mark.parametrize(
    ("flavor", "word"),
    [
        (Flavor(1, "f", "f", vcpus=9, memory_mb=512, root_gb=1), "VCPUs"),
        (Flavor(1, "f", "f", vcpus=1, memory_mb=8000, root_gb=1), "memory"),
        (Flavor(1, "f", "f", vcpus=1, memory_mb=512, root_gb=2000), "disk"),
    ],
)
def test_cpus_memory_and_disk_are_checked_with_the_devices(bench: MakeBench, flavor: Flavor, word: str) -> None:
    host = bench(devices=GPUS)
    with pytest.raises(ComputeResourcesUnavailable, match=word):
        claim(host, host.server(request(), flavor=flavor))
    assert statuses(host) == ["available"] * 3


def test_a_deleting_deleted_or_placed_server_cannot_claim(bench: MakeBench) -> None:
    host = bench(devices=GPUS)
    deleting, gone, placed = (host.server(request()) for _ in range(3))
    host.host.database.write(lambda conn: set_states(conn, deleting.uuid, task_state=TaskState.DELETING))
    host.host.database.write(lambda conn: servers.soft_delete(conn, gone.uuid))
    claim(host, placed)
    for server in (deleting, gone, placed):
        with pytest.raises(BuildAborted):
            claim(host, server)
    assert statuses(host) == ["available", "available", "claimed"]


def test_nothing_is_claimed_while_the_devices_are_unknown(bench: MakeBench) -> None:
    host = bench(devices=GPUS)
    host.change({"devices": GPUS, "simulate": {"discovery": "half"}})
    take_inventory(host.host)
    with pytest.raises(ComputeResourcesUnavailable, match="unknown"):
        claim(host, host.server(request()))
    claim(host, host.server())  # a guest without devices needs none


def test_the_fitted_topology_is_stored_on_claim_and_reset_on_release(bench: MakeBench) -> None:
    host = bench(devices=[{**GPUS[0], "numa_node": 1}], vcpus=None, memory_mb=None, numa=NUMA)
    guest = GuestTopology((GuestCell(0, frozenset({0}), frozenset(), 512),))
    server = host.server(request(policy=NumaPolicy.REQUIRED), numa_topology=guest)
    claimed = claim(host, server)
    assert claimed.topology is not None
    assert [cell.host_cell for cell in claimed.topology.cells] == [1]
    with host.host.database.read() as conn:
        assert servers.numa_topology(conn, server.uuid) == claimed.topology
    tracker.release(host.host, CONTEXT, server.uuid, host.node_id)
    with host.host.database.read() as conn:
        assert servers.numa_topology(conn, server.uuid) == guest


@pytest.mark.parametrize("packing", [False, True])
def test_a_claim_picks_the_same_numa_node_as_the_scheduler(bench: MakeBench, packing: bool) -> None:
    """A guest without devices avoids node 0, which has the GPU.

    Packing puts the second guest on the first one's node, and spreading puts it on the remaining node.
    """
    cells = {**NUMA, "cells": 3, "sockets": 1}
    host = bench(devices=[{**GPUS[0], "numa_node": 0}], vcpus=None, memory_mb=None, numa=cells)
    settings = replace(host.host.settings, packing_host_numa_cells_allocation_strategy=packing)
    host = replace(host, host=replace(host.host, settings=settings))
    guest = GuestTopology((GuestCell(0, frozenset({0}), frozenset(), 512),))
    places = []
    for _ in range(2):
        claimed = claim(host, host.server(numa_topology=guest))
        assert claimed.topology is not None
        places += [cell.host_cell for cell in claimed.topology.cells]
    assert places == ([1, 1] if packing else [1, 2])


@pytest.mark.parametrize(
    ("ratios", "first", "last", "words"),
    [
        ((1.0, 2.0), (3, 512), (2, 512), "2 shared CPUs within the CPU allocation ratio"),
        ((2.0, 1.0), (1, 3072), (1, 1500), "1500 MiB within the memory allocation ratio"),
    ],
)
def test_a_claim_does_not_overcommit_a_numa_node_although_the_host_has_capacity(
    bench: MakeBench, ratios: tuple[float, float], first: tuple[int, int], last: tuple[int, int], words: str
) -> None:
    """The two nodes together have enough left, but neither has alone."""
    settings = Settings(cpu_allocation_ratio=ratios[0], ram_allocation_ratio=ratios[1], reserved_host_memory_mb=512)
    host = bench(settings=settings, vcpus=None, memory_mb=None, numa=NUMA)

    def server(vcpus: int, memory_mb: int) -> Server:
        guest = GuestTopology((GuestCell(0, frozenset(range(vcpus)), frozenset(), memory_mb),))
        return host.server(flavor=Flavor(1, "f", "f", vcpus, memory_mb, root_gb=1), numa_topology=guest)

    for _ in range(2):
        claim(host, server(*first))
    with pytest.raises(ComputeResourcesUnavailable, match=f"on host h1: a guest NUMA node needs {words}"):
        claim(host, server(*last))


def test_a_guest_topology_on_a_host_without_numa_nodes_is_refused(bench: MakeBench) -> None:
    host = bench(devices=GPUS)
    guest = GuestTopology((GuestCell(0, frozenset({0}), frozenset(), 512),))
    server = host.server(numa_topology=guest)
    with pytest.raises(ComputeResourcesUnavailable, match="NUMA"):
        claim(host, server)


def test_a_device_removed_from_device_spec_stays_until_freed_and_returns_as_new(bench: MakeBench) -> None:
    host = bench(devices=GPUS[:1])
    [first] = host.devices().values()
    server = host.server(request())
    claim(host, server)
    tracker.allocate(host.host, CONTEXT, server.uuid, host.node_id)
    without = with_device_spec(host, [])
    take_inventory(without.host, starting=True)
    [held] = without.devices().values()
    assert (held.status, held.instance_uuid) == (Status.ALLOCATED, server.uuid)
    tracker.release_and_delete(without.host, CONTEXT, server.uuid, host.node_id)
    assert without.devices() == {}
    again = with_device_spec(host, [T4])
    take_inventory(again.host, starting=True)
    [second] = again.devices().values()
    assert second.status is Status.AVAILABLE
    assert second.uuid != first.uuid


def test_a_change_reported_while_in_use_applies_when_the_device_is_free(bench: MakeBench) -> None:
    host = bench(devices=[{**GPUS[0], "numa_node": 0}], vcpus=None, memory_mb=None, numa=NUMA)
    server = host.server(request())
    claim(host, server)
    host.change({"devices": [{**GPUS[0], "numa_node": 1}], "vcpus": None, "memory_mb": None, "numa": NUMA})
    take_inventory(host.host)
    assert [device.numa_node for device in host.devices().values()] == [0]
    tracker.release(host.host, CONTEXT, server.uuid, host.node_id)
    [device] = host.devices().values()
    assert (device.numa_node, device.stale_update, device.status) == (1, None, Status.AVAILABLE)


def test_an_orphan_that_was_reclaimed_since_the_snapshot_is_not_freed(bench: MakeBench) -> None:
    host = bench(devices=GPUS[:1])
    first, second = host.server(request()), host.server(request())
    claim(host, first)
    view = store.view(host.host)
    tracker.release(host.host, CONTEXT, first.uuid, host.node_id)
    claim(host, second)
    tracker.allocate(host.host, CONTEXT, second.uuid, host.node_id)
    free_orphans(host.host, view)
    assert [device.instance_uuid for device in host.devices().values()] == [second.uuid]


def test_a_pf_and_its_vfs_are_never_both_assigned(bench: MakeBench) -> None:
    card = {"address": "0000:01:00.0", **T4, "pf": {"vfs": 2, "vf_product_id": "1eb9"}}
    host = bench(devices=[card], device_spec=[{"vendor_id": "10de"}])
    pf, vf = request(dev_type="type-PF"), request(product_id="1eb9", dev_type="type-VF")
    with pytest.raises(JetbridgeError):
        claim(host, host.server(pf, vf))
    claim(host, host.server(vf))
    with pytest.raises(ComputeResourcesUnavailable):
        claim(host, host.server(request(dev_type="type-PF")))
