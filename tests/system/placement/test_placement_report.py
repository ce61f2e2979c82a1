"""The agents' reports to Placement, read through osc-placement.

Covers the cases of docs/concepts/placement.md.
"""

from __future__ import annotations

from collections.abc import Iterator
from pathlib import Path
from typing import Any

import httpx
import pytest

from jetbridge.config.settings import Settings
from jetbridge.errors import PlacementPciException
from tests.system.support.allocations import providers
from tests.system.support.cloud import T4, gpu, host, running
from tests.system.support.placement_bench import (
    ADMIN,
    MANAGED,
    PF,
    T4_CLASS,
    VF,
    VF_CLASS,
    Bench,
    audit,
    fleet_of,
    nic,
    open_bench,
    placement_url,
    stored_allocation,
    write_allocation,
)

pytestmark = pytest.mark.slow


@pytest.fixture(scope="module")
def bench(tmp_path_factory: pytest.TempPathFactory) -> Iterator[Bench]:
    # Postpone the periodic resource update, which would repair Placement before the test calls `update_resources`.
    by_hand = Settings(update_resources_interval=3600)
    with open_bench(tmp_path_factory.mktemp("report"), by_hand) as bench:
        yield bench


def test_every_host_has_a_root_provider(bench: Bench) -> None:
    """A host that does not report its devices has no child providers."""
    tree = bench.providers.tree("plain")
    assert set(tree) == {"plain"}
    inventory = bench.providers.inventory(tree["plain"])
    assert inventory == {"VCPU": (4, 0), "PCPU": (4, 0), "MEMORY_MB": (4096, 512), "DISK_GB": (1000, 0)}
    assert bench.providers.traits(tree["plain"]) >= {"COMPUTE_NODE", "OWNER_NOVA", "COMPUTE_SOCKET_PCI_NUMA_AFFINITY"}
    assert "[pci]report_in_placement is off on host plain" in bench.cloud.log()


def test_a_change_of_hardware_is_reported_before_the_next_periodic_pass(bench: Bench) -> None:
    bench.host("plugged", [gpu(0x17)], [T4])
    for buses in ([0x17, 0x18], [0x18]):
        bench.hosts["plugged"]["devices"] = [gpu(bus) for bus in buses]
        bench.cloud.reload(bench.content())
        wanted = {f"plugged_0000:{bus:02X}:00.0" for bus in buses}
        bench.cloud.until(
            lambda wanted=wanted: {name for name in providers(bench.cloud).values() if "plugged_" in name} == wanted,
            "Placement has the host's devices",
        )


def test_devices_are_reported_with_their_classes_and_traits(bench: Bench) -> None:
    specs = [
        {**T4, "address": "0000:17:00.0"},
        {**T4, "address": "0000:18:00.0", "resource_class": "gpu", "traits": "HW_GPU_API_VULKAN,red"},
        {**T4, "address": "0000:19:00.0", "physical_network": "physnet0"},
        VF,
    ]
    bench.host("names", [gpu(0x17), gpu(0x18), gpu(0x19), nic(2)], specs)
    assert bench.totals("names") == {
        "names_0000:17:00.0": {T4_CLASS: 1},
        "names_0000:18:00.0": {"CUSTOM_GPU": 1},
        "names_0000:3B:00.0": {VF_CLASS: 2},
    }
    tree = bench.providers.tree("names")
    assert bench.providers.traits(tree["names_0000:17:00.0"]) == MANAGED
    assert bench.providers.traits(tree["names_0000:18:00.0"]) == MANAGED | {"HW_GPU_API_VULKAN", "CUSTOM_RED"}
    rows = dict(
        bench.cloud.sql(
            "SELECT d.address, d.rp_uuid FROM pci_devices d JOIN compute_nodes n ON n.id = d.compute_node_id"
            " WHERE n.host = 'names' AND d.deleted = 0"
        )
    )
    assert rows == {
        "0000:17:00.0": tree["names_0000:17:00.0"],
        "0000:18:00.0": tree["names_0000:18:00.0"],
        "0000:19:00.0": None,
        "0000:3b:00.1": tree["names_0000:3B:00.0"],
        "0000:3b:00.2": tree["names_0000:3B:00.0"],
    }
    assert len(bench.providers.candidates(f"{T4_CLASS}=1")) >= 1
    log = bench.cloud.log()
    assert "update_provider_tree: host names: device 0000:17:00.0 [10de:1eb8] is inventory of provider" in log
    assert "update_provider_tree: host names: device 0000:19:00.0 [10de:1eb8] is not reported" in log


def test_traits_reservations_and_aggregates_set_by_operators_are_kept(bench: Bench) -> None:
    bench.host("ops", [gpu(0x17), nic(3)], [{**T4, "traits": "red"}, VF])
    providers, tree = bench.providers, bench.providers.tree("ops")
    card, port = tree["ops_0000:17:00.0"], tree["ops_0000:3B:00.0"]
    aggregate = "11111111-2222-3333-4444-555555555555"
    generation = httpx.get(f"{placement_url(bench)}/resource_providers/{card}", headers=ADMIN).json()["generation"]
    providers.ok(
        "resource", "provider", "aggregate", "set", "--aggregate", aggregate, "--generation", str(generation), card
    )
    providers.set_traits(card, "CUSTOM_MINE", "HW_GPU_API_VULKAN")
    providers.set_reserved(card, T4_CLASS, 1)
    providers.set_reserved(port, VF_CLASS, 1)
    providers.set_traits(tree["ops"], "CUSTOM_RACK_7")
    bench.update_resources("ops")
    assert providers.traits(card) == MANAGED | {"CUSTOM_RED", "CUSTOM_MINE", "HW_GPU_API_VULKAN"}
    bench.host("ops", [gpu(0x17), nic(2)], [{**T4, "traits": "blue"}, VF])
    assert providers.traits(card) == MANAGED | {"CUSTOM_BLUE", "CUSTOM_MINE", "HW_GPU_API_VULKAN"}
    assert providers.inventory(card) == {T4_CLASS: (1, 1)}
    assert providers.inventory(port) == {VF_CLASS: (2, 1)}
    assert "CUSTOM_RACK_7" in providers.traits(tree["ops"])
    assert aggregate in providers.ok("resource", "provider", "aggregate", "list", card)


@pytest.mark.parametrize(
    ("specs", "expected_text"),
    [
        ([PF, VF], ["0000:3b:00.1", "0000:3b:00.0", "exclude each other"]),
        ([{**VF, "address": "0000:3b:00.2", "resource_class": "b"}, VF], ["CUSTOM_B", VF_CLASS, "0000:3b:00.2"]),
        ([{**VF, "address": "0000:3b:00.2", "traits": "b"}, VF], ["CUSTOM_B", "0000:3b:00.2"]),
        ([{**VF, "one_time_use": True}], ["one_time_use", "type-PF"]),
        ([{"devname": "eth0"}], ["devname", "address"]),
    ],
)
def test_contradictory_device_spec_lines_stop_the_agent(
    bench: Bench, specs: list[dict[str, Any]], expected_text: list[str]
) -> None:
    if "wrong" not in bench.hosts:
        bench.host("wrong", [nic(2)], [VF])
    message = bench.refused("wrong", specs)
    assert "Host wrong: " in message
    for word in expected_text:
        assert word in message
    assert bench.totals("wrong") == {"wrong_0000:3B:00.0": {VF_CLASS: 2}}


def test_a_device_spec_conflict_that_arises_at_runtime_is_logged_and_changes_nothing(bench: Bench) -> None:
    """SR-IOV is enabled on a card whose device_spec line also matches its VFs."""
    lines = [{"vendor_id": "8086"}, T4]
    bench.host("grown", [nic(0), gpu(0x17)], lines)
    before = {"grown_0000:17:00.0": {T4_CLASS: 1}, "grown_0000:3B:00.0": {"CUSTOM_PCI_8086_1521": 1}}
    assert bench.totals("grown") == before
    bench.hosts["grown"]["devices"] = [nic(2), gpu(0x17)]
    bench.cloud.reload(bench.content())
    with pytest.raises(PlacementPciException, match="exclude each other"):
        bench.update_resources("grown")
    assert bench.totals("grown") == before
    expected = "The report of host grown to Placement failed: Failed to report PCI devices to Placement: [pci]device_spec offers 0000:3b:00.1"
    bench.cloud.agent("grown").periodic()
    assert bench.cloud.wait_for_reports(60)
    assert expected in bench.cloud.log()
    server = bench.boot("grown", "GPU")
    bench.host("grown", [nic(0), gpu(0x17)], lines)
    assert bench.totals("grown") == before
    assert bench.devices(server, "grown") == {"grown_0000:17:00.0": {T4_CLASS: 1}}
    bench.delete(server)


def test_removed_devices_leave_the_inventory(bench: Bench) -> None:
    bench.host("shrink", [gpu(0x17), gpu(0x18), nic(3)], [T4, VF])
    assert bench.totals("shrink")["shrink_0000:3B:00.0"] == {VF_CLASS: 3}
    bench.host("shrink", [gpu(0x18), nic(2)], [T4, VF])
    assert bench.totals("shrink") == {"shrink_0000:18:00.0": {T4_CLASS: 1}, "shrink_0000:3B:00.0": {VF_CLASS: 2}}
    bench.host("shrink", [gpu(0x18), nic(0)], [T4, VF])
    assert bench.totals("shrink") == {"shrink_0000:18:00.0": {T4_CLASS: 1}}


def test_providers_follow_a_switch_from_vfs_to_their_pf_and_back(bench: Bench) -> None:
    vfs, pf = [{**VF, "traits": "part"}], [{**PF, "traits": "whole"}]
    bench.host("swap", [nic(4)], vfs)
    card = bench.providers.tree("swap")["swap_0000:3B:00.0"]
    assert bench.providers.inventory(card) == {VF_CLASS: (4, 0)}
    for specs, inventory, trait in (
        (pf, {"CUSTOM_PCI_8086_1521": (1, 0)}, "CUSTOM_WHOLE"),
        (vfs, {VF_CLASS: (4, 0)}, "CUSTOM_PART"),
    ):
        bench.host("swap", [nic(4)], specs)
        assert bench.providers.tree("swap")["swap_0000:3B:00.0"] == card
        assert bench.providers.inventory(card) == inventory
        assert bench.providers.traits(card) == MANAGED | {trait}


def test_a_pf_in_use_keeps_its_provider_and_allocation(bench: Bench) -> None:
    bench.host("held", [nic(2), gpu(0x17)], [PF, T4])
    server = bench.boot("held", "PF")
    bench.update_resources("held")
    usage = {"held_0000:3B:00.0": {"CUSTOM_PCI_8086_1521": 1}}
    assert bench.devices(server, "held") == usage
    message = bench.refused("held", [VF, T4])
    assert server in message
    assert "0000:3b:00.0" in message
    # The PF vanishes from the host. Its provider and allocation stay.
    bench.host("held", [gpu(0x17)], [PF, T4])
    assert bench.totals("held")["held_0000:3B:00.0"] == {"CUSTOM_PCI_8086_1521": 1}
    assert bench.devices(server, "held") == usage
    assert "the host doesn't report it any more: reinstall the card" in bench.cloud.log()
    bench.delete(server)
    bench.update_resources("held")
    assert bench.totals("held") == {"held_0000:17:00.0": {T4_CLASS: 1}}


def test_vfs_in_use_are_not_replaced_by_their_pf(bench: Bench) -> None:
    bench.host("kept", [nic(2)], [VF])
    server = bench.boot("kept", "VF")
    bench.update_resources("kept")
    message = bench.refused("kept", [PF])
    assert server in message
    assert bench.totals("kept") == {"kept_0000:3B:00.0": {VF_CLASS: 2}}
    assert bench.devices(server, "kept") == {"kept_0000:3B:00.0": {VF_CLASS: 1}}
    bench.delete(server)


def test_reporting_can_not_be_switched_off(bench: Bench) -> None:
    bench.host("off", [gpu(0x17)], [T4])
    message = bench.refused("off", [T4], report=False)
    assert "can't be switched off again" in message
    assert "off_0000:17:00.0" in message


def test_existing_servers_get_device_allocations_when_reporting_is_enabled(bench: Bench) -> None:
    cards = [gpu(0x17), gpu(0x18), nic(4)]
    bench.host("late", cards, [T4, VF], report=False)
    one, two = bench.boot("late", "GPU"), bench.boot("late", "VF", 2)
    bench.host("late", cards, [T4, VF])
    assert list(bench.devices(one, "late").values()) == [{T4_CLASS: 1}]
    assert bench.devices(two, "late") == {"late_0000:3B:00.0": {VF_CLASS: 2}}
    # One of its two VFs is removed from the allocation by hand, and is restored.
    port = bench.providers.tree("late")["late_0000:3B:00.0"]
    held = stored_allocation(bench, two)
    held["allocations"][port]["resources"][VF_CLASS] = 1
    write_allocation(bench, two, held)
    bench.host("late", cards, [T4, {**VF, "traits": "new"}])
    assert bench.devices(two, "late") == {"late_0000:3B:00.0": {VF_CLASS: 2}}
    for server in (one, two):
        bench.delete(server)


@pytest.mark.parametrize("reserved", [1, 3], ids=["beside-the-server", "more-than-is-left"])
def test_an_operators_reservation_survives_healing(bench: Bench, reserved: int) -> None:
    name = f"heal-{reserved}"
    bench.host(name, [nic(4)], [VF])
    server = bench.boot(name, "VF", 2)
    port = bench.providers.tree(name)[f"{name}_0000:3B:00.0"]
    bench.providers.set_reserved(port, VF_CLASS, reserved)
    assert bench.devices(server, name) == {}
    bench.update_resources(name)
    assert bench.devices(server, name) == {f"{name}_0000:3B:00.0": {VF_CLASS: 2}}
    assert bench.providers.inventory(port) == {VF_CLASS: (4, reserved)}
    bench.delete(server)


@pytest.mark.parametrize(("alias", "specs"), [("VF", [T4]), ("PF", [T4])])
def test_a_device_in_use_stays_after_its_device_spec_line_is_removed(
    bench: Bench, alias: str, specs: list[dict[str, Any]]
) -> None:
    """The device is a PF, or a PF's last VF.

    It is kept until its server is deleted, then removed without being offered.
    """
    name, lines = f"f1-{alias.lower()}", [T4, VF if alias == "VF" else PF]
    bench.host(name, [nic(1), gpu(0x17)], lines)
    server = bench.boot(name, alias)
    bench.update_resources(name)
    before = bench.devices(server, name)
    bench.host(name, [nic(1), gpu(0x17)], specs)
    assert bench.devices(server, name) == before
    assert len(bench.totals(name)) == 2
    assert f"used by server {server}, and no [pci]device_spec line matches it" in bench.cloud.log()
    bench.delete(server)
    bench.update_resources(name)
    assert bench.totals(name) == {f"{name}_0000:17:00.0": {T4_CLASS: 1}}
    assert bench.cloud.statuses(name) == ["available"]


def test_a_vf_in_use_stays_in_the_total_after_its_line_is_removed(bench: Bench) -> None:
    bench.host("f1-mid", [nic(3)], [VF])
    server = bench.boot("f1-mid", "VF")
    (address,) = bench.cloud.owned_addresses(server)
    others = [{**VF, "address": f"0000:3b:00.{n}"} for n in (1, 2, 3) if address != f"0000:3b:00.{n}"]
    bench.host("f1-mid", [nic(3)], others)
    card = bench.providers.tree("f1-mid")["f1-mid_0000:3B:00.0"]
    # The VF in use still counts in the total, so both free VFs can be allocated.
    assert bench.providers.inventory(card) == {VF_CLASS: (3, 0)}
    assert bench.providers.usage(card) == {VF_CLASS: 1}
    other = bench.boot("f1-mid", "VF", 2)
    bench.delete(server)
    bench.update_resources("f1-mid")
    assert bench.providers.inventory(card) == {VF_CLASS: (2, 0)}
    assert bench.devices(other, "f1-mid") == {"f1-mid_0000:3B:00.0": {VF_CLASS: 2}}
    bench.delete(other)


def test_only_the_vf_in_use_stays_after_all_lines_are_removed(bench: Bench) -> None:
    bench.host("empty", [nic(3)], [{**VF, "traits": "red"}])
    server = bench.boot("empty", "VF")
    bench.update_resources("empty")
    bench.host("empty", [nic(3)], [])
    card = bench.providers.tree("empty")["empty_0000:3B:00.0"]
    assert bench.providers.inventory(card) == {VF_CLASS: (1, 0)}
    assert bench.providers.traits(card) == MANAGED | {"CUSTOM_RED"}
    assert bench.cloud.statuses("empty") == ["allocated"]
    bench.delete(server)
    bench.update_resources("empty")
    assert bench.totals("empty") == {}


def test_orphaned_allocations_are_deleted_and_missing_ones_restored(bench: Bench) -> None:
    """The audit reports both until they are repaired."""
    bench.host("drift", [gpu(0x17), gpu(0x18)], [T4])
    server = bench.boot("drift", "GPU")
    gone = bench.boot("drift", "GPU")
    bench.update_resources("drift")
    stale = stored_allocation(bench, gone)
    before = bench.devices(server, "drift")
    bench.delete(gone)
    bench.update_resources("drift")
    write_allocation(bench, gone, {**stale, "consumer_generation": None})
    bench.providers.ok("resource", "provider", "allocation", "delete", server)
    found = audit(bench, "drift")
    assert {f["subject"] for f in found} >= {gone, server}
    bench.update_resources("drift")
    bench.host("drift", [gpu(0x17), gpu(0x18)], [{**T4, "traits": "again"}])
    assert bench.devices(server, "drift") == before
    assert bench.providers.allocation(gone) == {}
    assert audit(bench, "drift") == []
    bench.delete(server)


def test_the_audit_reports_an_allocation_that_was_changed_by_hand(bench: Bench) -> None:
    """The changed allocation is not overwritten. Once it is deleted, the correct allocation is restored."""
    bench.host("changed", [gpu(0x17)], [T4])
    server = bench.boot("changed", "GPU")
    bench.update_resources("changed")
    assert audit(bench, "changed") == []
    stored, root = stored_allocation(bench, server), bench.providers.tree("changed")["changed"]
    correct = dict(stored["allocations"][root]["resources"])
    stored["allocations"][root]["resources"] = {"VCPU": 7}
    write_allocation(bench, server, stored)
    (found,) = audit(bench, "changed")
    assert (found["ledger"], found["subject"]) == ("allocations", server)
    wanted = ", ".join(f"{name}:{amount}" for name, amount in sorted(correct.items()))
    assert found["text"] == f"takes {wanted} of the host and has VCPU:7 of it allocated"
    bench.providers.ok("resource", "provider", "allocation", "delete", server)
    bench.update_resources("changed")
    assert audit(bench, "changed") == []
    bench.delete(server)


def test_an_orphaned_allocation_on_only_a_device_provider_is_deleted(bench: Bench) -> None:
    """The root provider does not list this consumer."""
    bench.host("stray", [gpu(0x17), gpu(0x18)], [T4])
    gone, stays = bench.boot("stray", "GPU"), bench.boot("stray", "GPU")
    bench.update_resources("stray")
    stale, root = stored_allocation(bench, gone), bench.providers.tree("stray")["stray"]
    bench.delete(gone)
    bench.update_resources("stray")
    del stale["allocations"][root]
    write_allocation(bench, gone, {**stale, "consumer_generation": None})
    assert len(bench.providers.allocation(gone)) == 1
    assert [finding["text"] for finding in audit(bench, "stray")] == [
        f"server {gone} owns 0 of its devices and has 1 of it allocated"
    ]
    bench.update_resources("stray")
    assert bench.providers.allocation(gone) == {}
    assert list(bench.devices(stays, "stray").values()) == [{T4_CLASS: 1}]
    assert audit(bench, "stray") == []
    bench.delete(stays)


def test_a_foreign_provider_with_the_hosts_name_is_left_alone(bench: Bench) -> None:
    bench.providers.ok("resource", "provider", "create", "taken")
    bench.hosts["taken"] = host("taken", [gpu(0x17)])
    bench.cloud.reload(bench.content())
    response = bench.cloud.client.get(f"{bench.cloud.url}/jetbridge/v1/hosts").json()["hosts"]
    (mine,) = [each for each in response if each["host"] == "taken"]
    assert not mine["reported"]
    expected = bench.cloud.until(lambda: "did not create" in bench.cloud.log(), "the agent says so")
    assert expected
    assert bench.providers.inventory(bench.providers.named("taken")) == {}


def test_traits_written_by_a_partly_failed_report_still_follow_the_device_spec(bench: Bench) -> None:
    """The report writes the first device's traits, then fails on a foreign provider with the second device's name."""
    bench.providers.ok("resource", "provider", "create", "half_0000:18:00.0")
    lines = [{**T4, "address": "0000:17:00.0", "traits": "red"}, T4]
    pci = {"device_spec": lines, "report_in_placement": True}
    bench.hosts["half"] = host("half", [gpu(0x17), gpu(0x18)], config={"pci": pci})
    bench.cloud.reload(bench.content())
    first = "half_0000:17:00.0"
    bench.cloud.until(lambda: first in bench.providers.ok("resource", "provider", "list"), "the first provider exists")
    card = bench.providers.tree("half")["half_0000:17:00.0"]
    bench.cloud.until(lambda: bench.providers.traits(card) == MANAGED | {"CUSTOM_RED"}, "its traits are written")
    bench.providers.ok("resource", "provider", "delete", bench.providers.named("half_0000:18:00.0"))
    bench.host("half", [gpu(0x17), gpu(0x18)], [{**lines[0], "traits": "blue"}, T4])
    assert bench.providers.traits(card) == MANAGED | {"CUSTOM_BLUE"}


def test_a_host_that_leaves_the_fleet_leaves_placement(bench: Bench) -> None:
    bench.host("leaver", [gpu(0x17)], [T4])
    assert len(bench.providers.tree("leaver")) == 2
    leaver = bench.hosts.pop("leaver")
    bench.cloud.reload(bench.content())
    bench.cloud.until(lambda: "leaver" not in bench.providers.ok("resource", "provider", "list"), "it is gone")
    # A host of the same name may come later.
    bench.hosts["leaver"] = leaver
    bench.host("leaver", [gpu(0x17)], [T4])
    assert len(bench.providers.tree("leaver")) == 2


def test_an_unchanged_restart_sends_one_placement_query_per_host(tmp_path: Path) -> None:
    pci = {"device_spec": [T4], "report_in_placement": True}
    hosts = {name: host(name, [gpu(0x17), gpu(0x18)], config={"pci": pci}) for name in ("h1", "h2", "h3")}
    with running(tmp_path, fleet_of(hosts)) as cloud:
        for name in hosts:
            cloud.update_resources(name)
        cloud.stop()
        cloud.events.clear()
        cloud.start()
        assert cloud.service is not None
        assert cloud.wait_for_reports(60)
        requests = [
            event for event in cloud.events if event.target == "placement" and event.source.startswith("compute:")
        ]
        assert sorted(event.source for event in requests) == ["compute:h1", "compute:h2", "compute:h3"]
        assert {event.what.split("?")[0] for event in requests} == {"GET /resource_providers"}
