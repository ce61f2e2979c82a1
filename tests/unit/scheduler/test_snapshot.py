"""The host state cache, and the number of SQL statements that it needs."""

from __future__ import annotations

from collections.abc import Callable

import sqlalchemy as sa

from jetbridge.db import compute_nodes, services
from jetbridge.db.connection import Connection
from jetbridge.model.host_state import HostState
from jetbridge.numa.fit import ServerFit, fit_server
from jetbridge.scheduler.snapshot import SnapshotCache
from tests.unit.numa.build import guest, host, host_cell
from tests.unit.scheduler.build import Cloud, new_id, pool, spec


class Clock:
    def __init__(self) -> None:
        self.seconds = 0.0

    def __call__(self) -> float:
        return self.seconds


def cache(cloud: Cloud, *, with_pools: bool = True, clock: Callable[[], float] | None = None) -> SnapshotCache:
    return SnapshotCache(
        cloud.database, service_down_time=60, with_pools=with_pools, monotonic=clock or Clock(), now=lambda: cloud.now
    )


def statements(cloud: Cloud, hosts: Callable[[], tuple[HostState, ...]]) -> tuple[list[str], tuple[HostState, ...]]:
    """Call ``hosts``, and return the first table that each of its statements reads, with the result."""
    seen: list[str] = []
    with cloud.database.statement_hook(lambda text: seen.append(text.split("FROM")[1].split()[0])):
        states = hosts()
    return seen, states


def test_a_host_state_reflects_its_database_rows(cloud: Cloud) -> None:
    node = cloud.host("h1", gpus=2, network_names=["default", "lab"], numa=host(host_cell(0, shared=4)))
    asked = spec(numa_topology=guest(shared=2))
    uuid = cloud.server(asked)
    fitted = fit_server(node.numa, asked.numa_topology, (), ())
    assert isinstance(fitted, ServerFit)
    cloud.place(uuid, node, fitted.guest)
    (state,) = cache(cloud).hosts()
    assert (state.host, state.compute_node_id, state.enabled, state.alive) == ("h1", node.id, True, True)
    assert (state.vcpus_used, state.memory_mb_used, state.disk_gb_used, state.running_servers) == (2, 2048, 10, 1)
    assert (state.reserved_memory_mb, state.cpu_allocation_ratio, state.disk_gb) == (512, 4.0, 1000)
    assert state.networks == {"default", "lab"}
    assert state.pools == (pool(address="0000:01:00.0"), pool(address="0000:02:00.0"))
    assert state.numa is not None
    assert state.numa.cells[0].cpu_usage == 2


def test_an_unchanged_fleet_costs_two_statements_and_reuses_its_states(cloud: Cloud) -> None:
    for number in range(3):
        cloud.host(f"h{number}", gpus=1)
    snapshot = cache(cloud)
    first = snapshot.hosts()
    seen, second = statements(cloud, snapshot.hosts)
    assert seen == ["compute_nodes", "services"]
    assert all(one is two for one, two in zip(first, second, strict=True))


def test_the_statement_count_does_not_depend_on_how_many_hosts_changed(cloud: Cloud) -> None:
    nodes = [cloud.host(f"h{number}", gpus=2) for number in range(6)]
    snapshot = cache(cloud)
    first, _ = statements(cloud, snapshot.hosts)
    always_read = ["compute_nodes", "services"]  # generations and agent status
    reload = [
        *always_read,
        "claims",
        "host_networks",
        "aggregate_hosts",
        "pci_devices",
        "vgpu_cards",
        "attach_handles",
        "compute_nodes",
    ]  # no query for guest topologies: no guest has one
    assert sorted(first) == sorted([*reload, "services"])  # the first read also lists the agents' hosts
    for node in nodes[:4]:
        cloud.take_devices(node, "somebody", 1)
    again, states = statements(cloud, snapshot.hosts)
    assert sorted(again) == sorted(reload)
    assert [len(state.pools or ()) for state in states] == [1, 1, 1, 1, 2, 2]


def test_pools_are_not_read_when_no_filter_needs_them(cloud: Cloud) -> None:
    node = cloud.host("h1", gpus=2)
    snapshot = cache(cloud, with_pools=False)
    seen, (state,) = statements(cloud, snapshot.hosts)
    cloud.take_devices(node, "somebody", 1)
    again, _ = statements(cloud, snapshot.hosts)
    assert "pci_devices" not in seen + again
    assert state.pools is None


def test_only_changed_hosts_are_reloaded(cloud: Cloud) -> None:
    first, second = cloud.host("h1", gpus=1), cloud.host("h2", gpus=1)
    snapshot = cache(cloud)
    before = snapshot.hosts()
    cloud.take_devices(second, "somebody", 1)
    after = snapshot.hosts()
    assert after[0] is before[0]
    assert after[0].compute_node_id == first.id
    assert (before[1].pools, after[1].pools) == ((pool(address="0000:01:00.0"),), ())


def test_added_and_removed_hosts_are_seen(cloud: Cloud) -> None:
    node = cloud.host("h1")
    snapshot = cache(cloud)
    assert [state.host for state in snapshot.hosts()] == ["h1"]
    cloud.host("h2")
    assert [state.host for state in snapshot.hosts()] == ["h1", "h2"]
    cloud.database.write(lambda conn: compute_nodes.delete(conn, node.id))
    assert [state.host for state in snapshot.hosts()] == ["h2"]


def test_service_status_is_refreshed_without_a_generation_change(cloud: Cloud) -> None:
    cloud.host("h1")
    snapshot = cache(cloud)
    cloud.set_service("h1", disabled=True, reason="maintenance")
    (state,) = snapshot.hosts()
    assert (state.enabled, state.disabled_reason) == (False, "maintenance")
    cloud.set_service("h1", disabled=False)
    assert snapshot.hosts()[0].enabled
    cloud.advance_clock(61)
    assert not snapshot.hosts()[0].alive
    cloud.database.write(lambda conn: services.heartbeat(conn, "this process", now=cloud.now))
    assert snapshot.hosts()[0].alive


def test_a_host_without_an_agent_is_disabled_and_down(cloud: Cloud) -> None:
    cloud.host("h1")
    cloud.database.write(lambda conn: services.delete(conn, services.find(conn, "h1", "nova-compute").uuid))
    (state,) = cache(cloud).hosts()
    assert (state.enabled, state.alive) == (False, False)


def test_edits_by_hand_are_seen_after_the_full_reload(cloud: Cloud) -> None:
    """A manual SQL update changes a device without incrementing the generation."""
    cloud.host("h1", gpus=1)
    clock = Clock()
    snapshot = cache(cloud, clock=clock)
    snapshot.hosts()

    def by_hand(conn: Connection) -> None:
        conn.execute(sa.text("UPDATE pci_devices SET status = 'unavailable'"))

    cloud.database.write(by_hand)
    clock.seconds = 299.0
    assert len(snapshot.hosts()[0].pools or ()) == 1
    clock.seconds = 300.0
    assert snapshot.hosts()[0].pools == ()


def test_equal_hosts_share_one_fingerprint_and_one_topology(cloud: Cloud) -> None:
    for number in range(3):
        cloud.host(f"h{number}", gpus=2, numa=host(host_cell(0, shared=4)))
    node = cloud.host("other", gpus=2, numa=host(host_cell(0, shared=4)))
    snapshot = cache(cloud)
    *equal, other = snapshot.hosts()
    cloud.take_devices(node, "somebody", 1)
    changed = list(snapshot.hosts())[-1]
    assert len({id(state.fingerprint) for state in [*equal, other]}) == 1
    assert len({id(state.numa) for state in [*equal, changed]}) == 1
    assert changed.fingerprint != equal[0].fingerprint
    cloud.take_devices(cloud.host("late", gpus=2, numa=host(host_cell(0, shared=4))), "somebody", 1)
    assert list(snapshot.hosts())[-1].fingerprint is changed.fingerprint


def test_host_lookup_and_generation_scan_use_their_indexes(cloud: Cloud) -> None:
    """With the wrong column order, SQLite scans all hosts to find one by name."""
    cloud.host("h1")

    def plan(query: str) -> str:
        with cloud.database.read() as conn:
            return str(conn.exec_driver_sql(f"EXPLAIN QUERY PLAN {query}").all())

    assert "(host=?)" in plan("SELECT * FROM compute_nodes WHERE host = 'h1' AND deleted = 0 ORDER BY id")
    texts = "SELECT group_concat(id), group_concat(generation) FROM compute_nodes WHERE deleted = 0"
    assert "COVERING INDEX ix_compute_nodes_generation" in plan(texts)


def test_a_host_removed_and_another_added_between_reads_are_seen(cloud: Cloud) -> None:
    """The number of hosts and the sum of their generations stay the same."""
    nodes = [cloud.host(f"h{number}") for number in range(3)]
    snapshot = cache(cloud)
    snapshot.hosts()
    cloud.database.write(lambda conn: compute_nodes.delete(conn, nodes[0].id))
    cloud.host("new")
    assert [state.host for state in snapshot.hosts()] == ["h1", "h2", "new"]


def test_hosts_are_in_the_order_of_registration_whichever_agent_starts_first(cloud: Cloud) -> None:
    listed = ["h2", "h3", "h1"]
    cloud.database.write(lambda conn: services.register(conn, listed, services.COMPUTE, "compute", "owner", new_id))
    for name in sorted(listed):
        cloud.host(name)
    assert [state.host for state in cache(cloud).hosts()] == listed
