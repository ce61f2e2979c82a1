"""The vGPU capacity of a simulated host's cards under various options, and its report to Placement."""

from __future__ import annotations

import json
from dataclasses import replace
from typing import Any

import pytest

from jetbridge.compute.devices.base import Contribution
from jetbridge.compute.devices.vgpu import lifecycle as vgpus
from jetbridge.compute.devices.vgpu.cards import contribute
from jetbridge.compute.host import AgentHost
from jetbridge.compute.inventory import take_inventory
from jetbridge.db import compute_nodes
from jetbridge.errors import ComputeResourcesUnavailable, InvalidConfiguration, InvalidLibvirtMdevConfig
from jetbridge.mdev.choice import VgpuRequest
from jetbridge.mdev.config import TypeOptions
from tests.unit.compute.conftest import Bench, MakeBench
from tests.unit.compute.vgpu_hosts import (
    CARD_NAME,
    MDEV_CARD,
    ONE_VGPU,
    SRIOV_MDEV_CARD,
    VFIO_CARD,
    active_mdevs,
    boot,
    card_totals,
    claim,
    create_foreign_mdev,
    guest_devices,
    settings,
    with_settings,
)


def provider_report(bench: Bench) -> Contribution:
    with bench.host.database.read() as conn:
        node = compute_nodes.of_host(conn, bench.host.name)
    return contribute(bench.host, node, {})


def test_booting_a_guest_does_not_change_the_card_total(bench: MakeBench) -> None:
    host = bench(devices=[MDEV_CARD], settings=settings("nvidia-222"))
    assert card_totals(host) == {CARD_NAME: {"VGPU": 4}}
    _, [assigned] = boot(host, ONE_VGPU)
    take_inventory(host.host)
    assert card_totals(host) == {CARD_NAME: {"VGPU": 4}}
    assert active_mdevs(host) == {assigned.uuid: CARD_NAME}


def test_max_instances_sets_the_total_that_the_driver_does_not_describe(bench: MakeBench) -> None:
    host = bench(devices=[VFIO_CARD], settings=settings("nvidia-558", nvidia_558=TypeOptions(max_instances=2)))
    assert card_totals(host) == {"pci_0000_65_00_0": {"VGPU": 2}}


def test_invalid_options_fail_a_start_and_are_only_logged_later(
    bench: MakeBench, caplog: pytest.LogCaptureFixture
) -> None:
    wanted = settings("mtty-2", mtty_2=TypeOptions(("mtty_mtty",)))
    with pytest.raises(InvalidLibvirtMdevConfig, match="incorrect address 'mtty_mtty'"):
        bench(devices=[MDEV_CARD], settings=wanted)
    host = bench(devices=[MDEV_CARD], settings=settings("nvidia-222"))
    changed: AgentHost = replace(
        host.host, settings=replace(host.host.settings, enabled_mdev_types=("mtty-2",), mdev_types=wanted.mdev_types)
    )
    take_inventory(changed)
    assert "Could not update the vGPUs of host h1" in caplog.text
    assert card_totals(host) == {CARD_NAME: {"VGPU": 4}}


def test_a_type_that_no_card_has_is_logged_at_start(bench: MakeBench, caplog: pytest.LogCaptureFixture) -> None:
    bench(devices=[MDEV_CARD], settings=settings("nvidia-22"))
    assert (
        "no usable card has type nvidia-22 of [devices]enabled_mdev_types: its cards have nvidia-222, nvidia-223"
        in caplog.text
    )


def test_a_type_offered_only_by_passthrough_cards_is_logged_at_start(
    bench: MakeBench, caplog: pytest.LogCaptureFixture
) -> None:
    bench(devices=[MDEV_CARD], device_spec=[{"address": "0000:3b:00.0"}], settings=settings("nvidia-222"))
    assert "nvidia-222 of [devices]enabled_mdev_types: its cards are held back" in caplog.text


def test_an_address_without_a_card_is_logged_at_start(bench: MakeBench, caplog: pytest.LogCaptureFixture) -> None:
    listed = ("0000:3b:00.0", "0000:99:00.0")
    bench(devices=[MDEV_CARD], settings=settings("nvidia-222", nvidia_222=TypeOptions(listed)))
    assert "[mdev_nvidia-222]device_addresses lists 0000:99:00.0, which is not a vGPU card" in caplog.text
    assert "lists 0000:3b:00.0" not in caplog.text


def test_a_card_cannot_serve_both_passthrough_and_vgpus(bench: MakeBench) -> None:
    both = settings("nvidia-222", nvidia_222=TypeOptions(("0000:3b:00.0",)))
    with pytest.raises(
        InvalidConfiguration, match=r"0000:3b:00.0 of host h1 is exposed to guests twice.*\[mdev_nvidia-222\]"
    ):
        bench(devices=[MDEV_CARD], device_spec=[{"address": "0000:3b:00.0"}], settings=both)
    host = bench(devices=[MDEV_CARD], device_spec=[{"address": "0000:3b:00.0"}], settings=settings("nvidia-222"))
    assert card_totals(host) == {}


def test_each_card_is_reported_as_one_provider(bench: MakeBench) -> None:
    host = bench(
        devices=[MDEV_CARD, SRIOV_MDEV_CARD],
        settings=settings(
            "nvidia-222", "nvidia-712", nvidia_712=TypeOptions(("0000:65:00.0",), mdev_class="CUSTOM_A40")
        ),
    )
    server, _ = boot(host, VgpuRequest(CARD_NAME, "VGPU", 2))
    contribution = provider_report(host)
    children = contribution.children
    assert {child.name: {name: one.total for name, one in child.inventories.items()} for child in children} == {
        "h1_pci_0000_3b_00_0": {"VGPU": 4},
        "h1_pci_0000_65_00_0": {"CUSTOM_A40": 4},
    }
    assert {trait for child in children for trait in child.traits} == {"OWNER_NOVA"}
    [inventory] = children[0].inventories.values()
    assert (inventory.max_unit, inventory.min_unit, inventory.step_size) == (4, 1, 1)
    assert (inventory.reserved, inventory.allocation_ratio) == (0, 1.0)
    assert contribution.heal == ((server.uuid, "h1_pci_0000_3b_00_0", "VGPU", 2),)


def card_of_16_vgpus(bus: int) -> dict[str, Any]:
    return {**MDEV_CARD, "address": f"0000:{bus:02x}:00.0", "mdev_types": {"nvidia-222": {"available": "16"}}}


def test_max_instances_fills_cards_in_order_and_never_drops_used_vgpus(bench: MakeBench) -> None:
    """With two cards of 16, a limit of 10 gives 10 and 0, and the second card has no provider."""
    capped = settings("nvidia-222", nvidia_222=TypeOptions(max_instances=10))
    host = bench(devices=[card_of_16_vgpus(0x3B), card_of_16_vgpus(0x5E)], settings=capped)
    assert card_totals(host) == {CARD_NAME: {"VGPU": 10}}
    assert [child.name for child in provider_report(host).children] == [f"h1_{CARD_NAME}"]
    boot(host, VgpuRequest(CARD_NAME, "VGPU", 10))
    take_inventory(host.host)
    assert card_totals(host) == {CARD_NAME: {"VGPU": 10}}
    for card, words in ((CARD_NAME, "has 0 of 10"), ("pci_0000_5e_00_0", "has 0 of 0")):
        with pytest.raises(ComputeResourcesUnavailable, match=words):
            claim(host, VgpuRequest(card, "VGPU", 1))
    lower = with_settings(host, settings("nvidia-222", nvidia_222=TypeOptions(max_instances=3)))
    assert card_totals(lower) == {CARD_NAME: {"VGPU": 10}}
    assert len(active_mdevs(lower)) == 10
    higher = with_settings(lower, settings("nvidia-222", nvidia_222=TypeOptions(max_instances=20)))
    assert card_totals(higher) == {CARD_NAME: {"VGPU": 16}, "pci_0000_5e_00_0": {"VGPU": 4}}


def test_a_foreign_mdev_of_another_type_is_neither_counted_nor_used(bench: MakeBench) -> None:
    other = {**MDEV_CARD, "address": "0000:5e:00.0"}
    host = bench(
        devices=[MDEV_CARD, other],
        settings=settings(
            "nvidia-222",
            "nvidia-223",
            nvidia_222=TypeOptions(("0000:3b:00.0",)),
            nvidia_223=TypeOptions(("0000:5e:00.0",)),
        ),
    )
    create_foreign_mdev(host, "pci_0000_5e_00_0", "nvidia-222")
    take_inventory(host.host)
    # The foreign mdev's type blocks the type that is configured for the card.
    assert card_totals(host) == {CARD_NAME: {"VGPU": 4}}
    with pytest.raises(ComputeResourcesUnavailable, match="has 0 of 0 vGPUs of type nvidia-223"):
        claim(host, VgpuRequest("pci_0000_5e_00_0", "VGPU", 1))


def test_a_type_name_does_not_match_by_prefix(bench: MakeBench) -> None:
    both = {**MDEV_CARD, "mdev_types": {"nvidia-558": {"available": "8"}, "nvidia-55": {"available": "2"}}}
    only = {**MDEV_CARD, "address": "0000:5e:00.0", "mdev_types": {"nvidia-558": {"available": "8"}}}
    vfs = {**VFIO_CARD, "vgpu_types": {"558": "NVIDIA L40S-4Q"}}
    host = bench(devices=[only, both, vfs], settings=settings("nvidia-55"))
    assert card_totals(host) == {CARD_NAME: {"VGPU": 2}}
    _, [assigned] = boot(host, ONE_VGPU)
    assert assigned.type == "nvidia-55"
    [created] = [instance for instance in vgpus.read_vgpus(host.host).instances if instance.uuid == assigned.uuid]
    assert created.type == "nvidia-55"
    for card in ("pci_0000_5e_00_0", "pci_0000_65_00_0"):
        with pytest.raises(ComputeResourcesUnavailable, match=f"card {card} offers no VGPU"):
            claim(host, VgpuRequest(card, "VGPU", 1))


def test_mdev_class_of_the_default_type_is_the_class_of_its_cards(bench: MakeBench) -> None:
    host = bench(
        devices=[MDEV_CARD], settings=settings("nvidia-222", nvidia_222=TypeOptions(mdev_class="CUSTOM_SMALL"))
    )
    assert card_totals(host) == {CARD_NAME: {"CUSTOM_SMALL": 4}}
    _, [assigned] = boot(host, VgpuRequest(CARD_NAME, "CUSTOM_SMALL", 1))
    assert assigned.resource_class == "CUSTOM_SMALL"


def test_an_accelerator_function_offers_no_vgpus(bench: MakeBench) -> None:
    spec = {"vendor_id": "10de", "product_id": "1db6", "type": "GPU"}
    wanted = replace(settings("nvidia-222"), accelerator_device_spec=(json.dumps(spec),))
    assert card_totals(bench(devices=[MDEV_CARD], settings=wanted)) == {}


@pytest.mark.parametrize("options", [TypeOptions(), TypeOptions(display=True), TypeOptions(display=True, ramfb=True)])
def test_display_and_ramfb_options_reach_the_guest_vgpu(bench: MakeBench, options: TypeOptions) -> None:
    host = bench(devices=[MDEV_CARD], settings=settings("nvidia-222", nvidia_222=options))
    server, [assigned] = boot(host, ONE_VGPU)
    [shown] = guest_devices(host, server).mdevs
    assert (shown.uuid, bool(shown.display), bool(shown.ramfb)) == (assigned.uuid, options.display, options.ramfb)


def test_an_enabled_type_that_is_not_offered_is_logged_at_start(
    bench: MakeBench, caplog: pytest.LogCaptureFixture
) -> None:
    bench(devices=[MDEV_CARD], settings=settings("nvidia-222", "nvidia-223"))
    assert "Host h1: type nvidia-223 of [devices]enabled_mdev_types is not offered" in caplog.text


def test_contradictory_options_stop_a_start_whose_discovery_fails(bench: MakeBench) -> None:
    twice = TypeOptions(("0000:3b:00.0", "0000:3b:00.0"))
    with pytest.raises(InvalidLibvirtMdevConfig, match="listed twice"):
        bench(
            devices=[MDEV_CARD],
            settings=settings("nvidia-222", nvidia_222=twice),
            simulate={"discovery": "half"},
        )
