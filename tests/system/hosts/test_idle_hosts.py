"""The periodic pass over an idle host repairs whatever changed."""

from __future__ import annotations

from collections.abc import Iterator

import httpx
import pytest

from jetbridge.compute.agent import ComputeAgent
from tests.system.support.cloud import T4, gpu
from tests.system.support.placement_bench import (
    ADMIN,
    T4_CLASS,
    Bench,
    audit,
    open_bench,
    placement_url,
    stored_allocation,
    write_allocation,
)

pytestmark = [pytest.mark.all_in_one, pytest.mark.slow]


@pytest.fixture(scope="module")
def bench(tmp_path_factory: pytest.TempPathFactory) -> Iterator[Bench]:
    with open_bench(tmp_path_factory.mktemp("idle")) as bench:
        yield bench


def agent_of(bench: Bench, name: str) -> ComputeAgent:
    assert bench.cloud.service is not None
    return bench.cloud.agent(name)


def run_periodic(bench: Bench, name: str) -> list[str]:
    """Run one periodic pass to its end, and return its Placement requests."""
    bench.cloud.events.clear()
    agent = agent_of(bench, name)
    agent.periodic()
    assert agent._reports.wait_until_idle(30)
    return [
        event.what for event in bench.cloud.events if (event.source, event.target) == (f"compute:{name}", "placement")
    ]


def add_idle_host(bench: Bench, name: str, *, report: bool = True) -> None:
    """Add a host and run passes until it is idle. ``report`` puts its devices into Placement."""
    bench.host(name, [gpu(0x17), gpu(0x18)], [T4], report=report)
    for _ in range(3):
        run_periodic(bench, name)


def test_a_pass_over_an_idle_host_makes_two_reads_in_placement(bench: Bench) -> None:
    add_idle_host(bench, "quiet")
    assert [request.split()[0] for request in run_periodic(bench, "quiet")] == ["GET", "GET"]


def test_a_root_inventory_deleted_after_a_boot_and_delete_is_restored_by_the_next_pass(bench: Bench) -> None:
    add_idle_host(bench, "both", report=False)
    bench.delete(bench.boot("both", "GPU"))
    root = bench.providers.tree("both")["both"]
    before = bench.providers.inventory(root)
    bench.providers.ok("resource", "provider", "inventory", "delete", root)
    run_periodic(bench, "both")
    assert bench.providers.inventory(root) == before != {}


def test_a_deleted_device_inventory_is_restored_by_the_next_pass(bench: Bench) -> None:
    add_idle_host(bench, "changed")
    provider = bench.providers.tree("changed")["changed_0000:17:00.0"]
    bench.providers.ok("resource", "provider", "inventory", "delete", provider)
    assert bench.providers.inventory(provider) == {}
    run_periodic(bench, "changed")
    assert bench.providers.inventory(provider) == {T4_CLASS: (1, 0)}


def test_a_deleted_provider_is_recreated_by_the_next_pass(bench: Bench) -> None:
    add_idle_host(bench, "gone")
    bench.providers.ok("resource", "provider", "delete", bench.providers.tree("gone")["gone_0000:18:00.0"])
    run_periodic(bench, "gone")
    assert bench.totals("gone") == {f"gone_0000:{bus}:00.0": {T4_CLASS: 1} for bus in (17, 18)}


@pytest.mark.parametrize("of_root", [True, False], ids=["all", "a device alone"])
def test_an_orphaned_allocation_is_deleted_by_the_next_pass(bench: Bench, of_root: bool) -> None:
    name = f"stray{int(of_root)}"
    add_idle_host(bench, name)
    server = bench.boot(name, "GPU")
    stale = stored_allocation(bench, server)
    bench.delete(server)
    for _ in range(3):
        run_periodic(bench, name)
    assert len(run_periodic(bench, name)) == 2
    if not of_root:
        del stale["allocations"][bench.providers.tree(name)[name]]
    write_allocation(bench, server, {**stale, "consumer_generation": None})
    run_periodic(bench, name)
    assert bench.providers.allocation(server) == {}
    assert audit(bench, name) == []


def test_added_and_removed_devices_reach_placement_in_the_next_pass(bench: Bench) -> None:
    add_idle_host(bench, "hands")
    agent = agent_of(bench, "hands")
    agent._retired = True  # so that it ignores events
    bench.hosts["hands"]["devices"] = [gpu(0x18), gpu(0x19)]
    bench.cloud.reload(bench.content())
    agent._retired = False
    run_periodic(bench, "hands")
    assert bench.totals("hands") == {f"hands_0000:{bus}:00.0": {T4_CLASS: 1} for bus in (18, 19)}


def test_a_claimed_device_without_a_build_is_freed_by_the_next_pass(bench: Bench) -> None:
    add_idle_host(bench, "claimed")
    bench.cloud.execute_sql(
        "UPDATE pci_devices SET status = 'claimed', instance_uuid = :id WHERE address LIKE '%17%' AND compute_node_id ="
        " (SELECT id FROM compute_nodes WHERE host = 'claimed')",
        id="11111111-2222-3333-4444-555555555555",
    )
    assert "claimed" in bench.cloud.statuses("claimed")
    run_periodic(bench, "claimed")
    assert bench.cloud.statuses("claimed") == ["available", "available"]


def test_the_next_pass_clears_a_failed_placement_report(bench: Bench) -> None:
    add_idle_host(bench, "away")
    agent = agent_of(bench, "away")
    agent.providers.record_failure("Placement is away")
    assert len(run_periodic(bench, "away")) == 2
    assert bench.cloud.sql("SELECT count(*) FROM provider_reports WHERE error IS NOT NULL") == [(0,)]


def test_a_host_with_an_unknown_consumer_is_checked_in_every_pass(bench: Bench) -> None:
    """The consumer may be identifiable in a later pass."""
    add_idle_host(bench, "unknown")
    root = bench.providers.tree("unknown")["unknown"]
    body = {
        "allocations": {root: {"resources": {"VCPU": 1}}},
        "project_id": "p",
        "user_id": "u",
        "consumer_generation": None,
        "consumer_type": "INSTANCE",
    }
    consumer = "11111111-2222-3333-4444-555555555555"
    response = httpx.put(
        f"{placement_url(bench)}/allocations/{consumer}",
        headers={**ADMIN, "OpenStack-API-Version": "placement 1.38"},
        json=body,
    )
    assert response.status_code == 204, response.text
    for _ in range(3):
        assert len(run_periodic(bench, "unknown")) >= 2
