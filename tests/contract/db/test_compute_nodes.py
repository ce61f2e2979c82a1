"""Stored hosts: their generation, lock, usage and networks."""

from __future__ import annotations

from concurrent.futures import ThreadPoolExecutor
from dataclasses import replace
from typing import Any

import pytest

from jetbridge.db import claims, compute_nodes, networks, servers
from jetbridge.db.compute_nodes import Usage
from jetbridge.db.engine import Database
from jetbridge.db.networks import HostNetwork
from jetbridge.errors import HostNotFound
from jetbridge.numa.topology import CpuPolicy, GuestCell, GuestTopology, HostCell, HostTopology, PagePool
from tests.contract.db.rows import NOW, flavor, node, read_with, server
from tests.placed import place

HOST_TOPOLOGY = HostTopology(
    (
        HostCell(
            0,
            cpus=frozenset({0, 1}),
            pinnable=frozenset({2, 3}),
            memory_mb=4096,
            siblings=(frozenset({0, 2}), frozenset({1, 3})),
            socket=0,
            pages=(PagePool(4, 1000), PagePool(2048, 10, reserved=1)),
        ),
    )
)
PINNED_GUEST = GuestTopology(
    (
        GuestCell(
            0, frozenset(), frozenset({0, 1}), 1024, "large", host_cell=0, page_size_kb=2048, pinning={0: 2, 1: 3}
        ),
    ),
    cpu_policy=CpuPolicy.DEDICATED,
)


def upsert_host(database: Database, value: compute_nodes.ComputeNode) -> compute_nodes.ComputeNode:
    return database.write(lambda conn: compute_nodes.upsert(conn, value, now=NOW))


def test_a_host_is_read_as_it_was_stored(database: Database) -> None:
    full = node(
        numa=HOST_TOPOLOGY, cpu_info="{}", probe_error="libvirt went away", host_ip="192.0.2.1", reserved_memory_mb=512
    )
    stored = upsert_host(database, full)
    assert stored == replace(full, id=stored.id, generation=1, created_at=NOW)
    for found in (
        read_with(database, compute_nodes.get, stored.id),
        read_with(database, compute_nodes.of_host, "gpu001"),
        *read_with(database, compute_nodes.listing),
    ):
        assert found == stored


def test_the_generation_increments_only_when_the_host_changed(database: Database) -> None:
    first = upsert_host(database, node())
    again = upsert_host(database, node())  # another UUID: the stored one stays
    assert again == first
    changed = upsert_host(database, node(numa=HOST_TOPOLOGY))
    assert (changed.id, changed.uuid, changed.generation) == (first.id, first.uuid, 2)


def test_next_generation_returns_the_incremented_generation(database: Database) -> None:
    host = upsert_host(database, node()).id
    assert database.write(lambda conn: compute_nodes.next_generation(conn, host)) == 2
    assert read_with(database, compute_nodes.get, host).generation == 2


def test_every_concurrent_lock_increments_the_generation(database: Database) -> None:
    host = upsert_host(database, node()).id
    with ThreadPoolExecutor(16) as pool:
        seen = list(
            pool.map(lambda _: database.write(lambda conn: compute_nodes.next_generation(conn, host)), range(100))
        )
    assert sorted(seen) == list(range(2, 102))


def test_a_removed_host_cannot_be_locked(database: Database) -> None:
    host = upsert_host(database, node()).id
    database.write(lambda conn: compute_nodes.delete(conn, host))
    with pytest.raises(HostNotFound, match=r"host gpu001 could"):  # the name, not the row id
        database.write(lambda conn: compute_nodes.lock(conn, host))
    with pytest.raises(HostNotFound, match=r"host gpu001 could"):
        read_with(database, compute_nodes.get, host)
    with pytest.raises(HostNotFound, match="gpu001"):
        read_with(database, compute_nodes.of_host, "gpu001")
    assert read_with(database, compute_nodes.listing) == []
    assert upsert_host(database, node()).id != host  # the name is free again


def test_usage_is_summed_over_placed_servers(database: Database) -> None:
    one, two, empty = (upsert_host(database, node(name)).id for name in ("a", "b", "c"))

    def fill(conn: Any) -> None:
        big = flavor("big", vcpus=8, memory_mb=100, root_gb=5, ephemeral_gb=2, swap_mb=1025)
        for at, size in ((one, flavor()), (one, big), (two, flavor())):
            guest = servers.create(conn, server(flavor=size))
            place(conn, guest.uuid, "h", at)
        deleted = servers.create(conn, server())
        place(conn, deleted.uuid, "h", one)
        servers.soft_delete(conn, deleted.uuid)
        undone = servers.create(conn, server())
        claims.delete(conn, place(conn, undone.uuid, "h", one).uuid)
        servers.create(conn, server())  # not placed yet

    database.write(fill)
    expected = {one: Usage(10, 2148, 19, 2), two: Usage(2, 2048, 10, 1)}
    statements: list[str] = []
    with database.statement_hook(statements.append):
        assert read_with(database, compute_nodes.usage) == expected
    assert len(statements) == 1
    assert read_with(database, compute_nodes.usage, [two, empty]) == {two: expected[two]}
    assert read_with(database, compute_nodes.usage, range(1, 1000)) == expected


def test_guest_topologies_are_those_of_placed_servers(database: Database) -> None:
    host = upsert_host(database, node()).id

    def fill(conn: Any) -> str:
        guest = servers.create(conn, server(), numa_topology=replace(PINNED_GUEST, cells=()))
        place(conn, guest.uuid, "h", host, PINNED_GUEST)
        servers.create(conn, server(), numa_topology=PINNED_GUEST)
        without = servers.create(conn, server())
        place(conn, without.uuid, "h", host)
        return guest.uuid

    database.write(fill)
    assert read_with(database, compute_nodes.guest_topologies) == {host: (PINNED_GUEST,)}
    assert read_with(database, compute_nodes.guest_topologies, [host + 1]) == {}


def test_a_failed_discovery_is_recorded_and_cleared(database: Database) -> None:
    host = upsert_host(database, node()).id
    for error in ("half an answer", None):
        upsert_host(database, replace(node(), probe_error=error))
        assert read_with(database, compute_nodes.get, host).probe_error == error


def test_a_hosts_networks_are_stored_and_listed(database: Database) -> None:
    one, two = (upsert_host(database, node(name)).id for name in ("a", "b"))
    default, bridge = HostNetwork("default", "network"), HostNetwork("br0", "bridge")
    replaced = [
        database.write(lambda conn, at=at, these=these: networks.replace(conn, at, these))
        for at, these in ((one, [default, bridge]), (two, [default]), (one, [bridge, default]), (two, []))
    ]
    assert replaced == [True, True, False, True]
    assert read_with(database, networks.by_node) == {one: frozenset({"default", "br0"})}
    assert read_with(database, networks.by_node, [two]) == {}
    assert read_with(database, networks.of_node, one) == (bridge, default)
    assert read_with(database, networks.listing) == (bridge, default)
    database.write(lambda conn: compute_nodes.delete(conn, one))
    assert read_with(database, networks.listing) == ()
