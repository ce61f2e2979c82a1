"""The host state counts PCI devices, vGPUs and accelerators alike."""

from __future__ import annotations

from dataclasses import replace

import pytest

from jetbridge.accelerator.profile import request_groups
from jetbridge.db import accelerators, compute_nodes, vgpu_cards, vgpus
from jetbridge.mdev.cards import Card as VgpuCard
from jetbridge.mdev.values import Kind, State, Vgpu
from jetbridge.model.accelerator import Accelerator, AcceleratorCondition, AttachHandle, AttachType
from jetbridge.model.host_state import ACCELERATOR, VGPU, DeviceInventory
from jetbridge.model.request_group import RequestGroup
from jetbridge.scheduler.consume import consumed
from jetbridge.scheduler.devices import Card, DeviceMatcher, all_devices
from jetbridge.scheduler.filters.devices import DeviceFilter, PciPassthroughFilter
from jetbridge.scheduler.fleet import Fleet
from jetbridge.scheduler.select import with_fleet_facts
from jetbridge.scheduler.snapshot import SnapshotCache
from tests.unit.scheduler.build import Cloud, new_id, request, spec, state

NOVA, CYBORG = frozenset({"OWNER_NOVA"}), frozenset({"OWNER_CYBORG"})


def vgpu_spec(amount: int = 1, name: str = "VGPU"):
    return spec(groups=(RequestGroup("", {name: amount}),))


def profile_spec(**traits: str):
    group = {"resources:PGPU": "1", **{f"trait:{name}": value for name, value in traits.items()}}
    return spec(groups=request_groups([group])[0])


def card(name: str, free: int, total: int = 4) -> DeviceInventory:
    return DeviceInventory(VGPU, name, "VGPU", free, total, NOVA, f"provider of {name}")


def accelerator(name: str, *traits: str, free: int = 1) -> DeviceInventory:
    return DeviceInventory(ACCELERATOR, name, "PGPU", free, 1, CYBORG | set(traits))


def test_free_and_total_devices_of_every_kind_come_from_the_rows(cloud: Cloud) -> None:
    node = cloud.host("h1", gpus=2)
    server = cloud.server(spec())
    cloud.take_devices(node, server, 1)
    handles = [AttachHandle(new_id(), AttachType.PCI, f"0000:c1:00.{at}", {}) for at in range(1, 4)]
    handles[0] = replace(handles[0], condition=AcceleratorCondition.CLEANING)
    names = new_id(), new_id(), node.id, "h1", "h1_accelerator", "0000:c1:00.0", "10de", "26b9", "GPU", "PGPU"

    def store(conn) -> None:
        compute_nodes.lock(conn, node.id)
        vgpu_cards.replace(conn, node.id, [VgpuCard("a40", "0000:65:00.0", Kind.MDEV, 4, totals={"VGPU": 4})])
        used = Vgpu(new_id(), Kind.MDEV, "a40", "a40", "nvidia-566", "VGPU", server=server, state=State.READY)
        vgpus.save(conn, node.id, [used, replace(used, uuid=new_id(), server=None)])
        accelerators.save(conn, [Accelerator(*names, CYBORG, handles=tuple(handles))])
        accelerators.assign_handle(conn, accelerators.of_host(conn, node.id)[0].handles[1].id, new_id())

    cloud.database.write(store)
    (host,) = SnapshotCache(cloud.database, service_down_time=60, with_pools=True).hosts()
    counts = [DeviceMatcher(one).matching(host) for one in (spec(request()), vgpu_spec(), profile_spec(), spec())]
    assert [(count.free, count.total) for count in counts] == [(1, 2), (3, 4), (1, 3), (0, 0)]
    assert sorted(all_devices(host).cards) == [Card(0, 1), Card(1, 1), Card(1, 3), Card(3, 4)]


def test_a_flavor_does_not_match_accelerators_and_a_profile_does_not_match_vgpu_cards() -> None:
    host = state(inventories=(card("a", 4)._replace(resource_class="PGPU"), accelerator("b")))
    assert DeviceMatcher(vgpu_spec(name="PGPU")).matching(host).cards == (Card(4, 4),)
    assert DeviceMatcher(profile_spec()).matching(host).cards == (Card(1, 1),)


def test_cards_known_to_have_a_required_trait_match_before_the_others() -> None:
    matcher = DeviceMatcher(profile_spec(CUSTOM_FAST="required"))
    assert matcher.matching(state(inventories=(accelerator("a", "CUSTOM_FAST"), accelerator("b")))).total == 1
    assert matcher.matching(state(inventories=(accelerator("a"), accelerator("b")))).total == 2


def test_a_server_consumes_its_chosen_card_or_else_the_fullest_that_fits() -> None:
    host = state(inventories=(card("a", 4), card("b", 1), card("c", 2)))

    def free(amount: int, *providers: str) -> list[int]:
        return [each.free for each in consumed(host, vgpu_spec(amount), False, {"": providers}).inventories]

    assert free(1) == [4, 0, 2]
    assert free(2) == [4, 1, 0]
    assert free(1, "provider of a") == [3, 1, 2]
    assert free(6) == [1, 0, 0]


@pytest.mark.parametrize(
    ("amounts", "refusal"),
    [
        ({"": {"VGPU": 3}}, None),
        ({"1": {"VGPU": 2}, "2": {"VGPU": 1}}, None),
        ({"1": {"VGPU": 3}}, "3 VGPU wanted from one card: card a has 1 of 4 VGPU free, card b has 2 of 4 VGPU free"),
        ({"": {"VGPU": 2}, "1": {"VGPU": 2}}, "4 VGPU wanted, 3 free: card a has 1 of 4"),
        ({"1": {"VGPU": 5}}, "5 VGPU wanted from one card, the largest has 4"),
        ({"": {"CUSTOM_BIG": 1}}, "the host offers no CUSTOM_BIG"),
        ({"": {"CUSTOM_LICENCE": 1}}, None),  # not the class of any device, so Placement decides
    ],
)
def test_the_device_filter_counts_cards_and_leaves_other_classes_to_placement(amounts, refusal) -> None:
    host = state(inventories=(card("a", 1), card("b", 2)))
    other = state("h2", 2, inventories=(card("c", 4)._replace(resource_class="CUSTOM_BIG"),))
    wanted = spec(groups=tuple(RequestGroup(suffix, resources) for suffix, resources in amounts.items()))
    reason = DeviceFilter().check(host, with_fleet_facts(wanted, Fleet([host, other])))
    assert reason is None if refusal is None else reason.text.startswith(refusal)


def test_a_profile_group_of_several_whole_cards_is_told_to_use_one_group_for_each() -> None:
    host = state(inventories=(accelerator("a"), accelerator("b")))
    wanted = spec(groups=request_groups([{"resources:PGPU": "2"}])[0])
    reason = DeviceFilter().check(host, with_fleet_facts(wanted, Fleet([host])))
    assert reason.text == "2 PGPU wanted from one card, the largest has 1"
    assert "one group for each card" in reason.hint


def test_a_new_kind_of_device_is_named_and_gets_a_hint() -> None:
    host = state(pools=(), inventories=(DeviceInventory("dongle", "d", "CUSTOM_DONGLE", 0, 1),))
    reason = DeviceFilter().check(host, with_fleet_facts(vgpu_spec(name="CUSTOM_DONGLE"), Fleet([host])))
    assert reason.text == "the host has no free CUSTOM_DONGLE"
    assert "`jetbridge servers`" in reason.hint
    reason = PciPassthroughFilter().check(host, spec(request()))
    assert reason.text == "the host offers no GPU (10de:1eb8) for passthrough, only CUSTOM_DONGLE"
