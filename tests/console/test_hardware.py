"""IOMMU groups, device health and NVLink partitions."""

import pytest
from playwright.sync_api import expect

from tests.console.steps import act, confirm, link, serious_violations, visit
from tests.system.hardware.cards import Board
from tests.system.support.cloud import T4_ALIAS, fleet, gpu, host, running

H100 = {"name": "H100", "vendor_id": "10de", "product_id": "2330", "device_type": "type-PF"}
A40 = gpu(0x65, product_id="2235", driver="nvidia", mdev_types={"nvidia-566": {"available": 4}})


@pytest.fixture(scope="module")
def hardware(tmp_path_factory):
    folder = tmp_path_factory.mktemp("hardware")
    content = fleet(
        {"name": "hgx", "hardware": ["h100x8"], "config": Board(folder / "fabric.json").config},
        host("desk", [gpu(0x3B), gpu(0x5E), A40], hardware=["rtx-audio"]),
        pci={
            "device_spec": [{"vendor_id": "10de", "product_id": each} for each in ("1eb8", "2330", "2684", "22ba")],
            "alias": [T4_ALIAS, H100],
        },
        devices={"enabled_mdev_types": ["nvidia-566"]},
    )
    with running(folder, content) as cloud:
        cloud.wait_hosts_reported()
        yield cloud


def test_a_host_shows_its_partitions_and_the_functions_that_go_together(page, hardware):
    server = hardware.boot(hardware.flavor("pair", {"pci_passthrough:alias": "H100:2"}))
    hardware.wait(server, "ACTIVE")
    visit(page, hardware, "hosts/hgx")
    for address in hardware.owned_addresses(server):
        expect(page.locator(".partition", has_text="Active")).to_contain_text(address)
    assert serious_violations(page) == []
    visit(page, hardware, "hosts/desk")
    expect(page.locator(".tile", has_text="IOMMU group 209")).to_have_count(2)
    expect(page.locator(".tile", has_text="Audio")).to_contain_text("Goes with 0000:09:00.0")


def test_a_disabled_device_shows_its_reason_and_is_replaced(page, hardware):
    server = hardware.boot(hardware.flavor("one", {"pci_passthrough:alias": "GPU:1"}), "holder")
    hardware.wait(server, "ACTIVE")
    (before,) = hardware.owned_addresses(server)
    for address in ("0000:65:00.0", before):
        visit(page, hardware, f"hosts/desk/devices/{address}")
        confirm(page, "Disable", Reason="fan noise")
        expect(page.locator(".notice")).to_contain_text("fan noise")
    link(page, "holder").click()
    act(page, "Stop", "Stopped")
    act(page, "Replace devices")
    assert hardware.owned_addresses(server) != [before]

    visit(page, hardware, "hosts/desk")
    expect(page.locator(".tile", has_text="fan noise").locator(".badge")).to_have_text(["Disabled"] * 2)
    page.locator(".tile", has_text=before).click()
    expect(page.locator("tr", has_text="holder").locator("time")).to_have_count(2)
    confirm(page, "Enable")
    expect(page.locator(".heading .badge")).to_have_text("Free")
