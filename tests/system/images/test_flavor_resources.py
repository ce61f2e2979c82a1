"""A flavor that takes a device's inventory gets the device, or is refused with the key to use."""

import pytest

from tests.system.support.cloud import T4, fleet, gpu, host

V100 = {"vendor_id": "10de", "product_id": "1db6"}
A10 = {"vendor_id": "10de", "product_id": "2236"}
A40 = gpu(0x65, product_id="2235", driver="nvidia", mdev_types={"nvidia-566": {"available": 1}})
CARD = {**T4, "resource_class": "card"}
ALIAS = "pci_passthrough:alias"


def launch_with_every_kind(launch):
    cloud = launch(
        fleet(
            host("h1", [gpu(1), gpu(2, **A10), gpu(3, **V100), gpu(4, product_id="20b0"), A40]),
            pci={
                "device_spec": [CARD, {**A10, "resource_class": "VGPU"}, {"product_id": "20b0"}],
                "alias": [{"name": "card", "resource_class": "card"}],
                "report_in_placement": True,
            },
            filter_scheduler={"pci_in_placement": True},
            devices={"enabled_mdev_types": ["nvidia-566"]},
            accelerator={"device_spec": [{**V100, "type": "GPU"}]},
        )
    )
    cloud.wait_hosts_reported()
    return cloud


def test_boot_resize_dry_run_and_capacity_name_the_key_that_attaches_the_device(launch):
    cloud = launch_with_every_kind(launch)
    profile = [{"name": "v100", "groups": [{"resources:PGPU": "1"}]}]
    cloud.client.post(f"{cloud.url}/accelerator/v2/device_profiles", json=profile).raise_for_status()
    plain = cloud.wait(cloud.boot(cloud.flavor("plain", {"resources:CUSTOM_CARD": "0"})), "ACTIVE")["id"]
    cases = [
        ({"resources:CUSTOM_CARD": "1"}, f"{ALIAS}=card:1"),
        ({"resources1:CUSTOM_CARD": "2", ALIAS: "card:1"}, f"{ALIAS}=card:2"),
        ({"resources_gpu:CUSTOM_PCI_10DE_20B0": "1"}, '{"name": "NAME", "resource_class": "CUSTOM_PCI_10DE_20B0"}'),
        ({"resources1:VGPU": "1", "trait1:COMPUTE_MANAGED_PCI_DEVICE": "required"}, f"{ALIAS}=NAME:1"),
        ({"resources:PGPU": "1"}, "accel:device_profile=v100"),
        ({"resources:PGPU": "2"}, "--group resources:PGPU=1 NAME` with 2 such --group options"),
        ({"resources1:FPGA": "1", "trait1:OWNER_CYBORG": "required"}, "--group resources:FPGA=1 NAME"),
    ]
    for number, (specs, advice) in enumerate(cases):
        flavor = cloud.flavor(f"f{number}", specs)
        body = {"name": "s", "flavorRef": flavor, "imageRef": cloud.image(), "networks": "none"}
        for response in (
            cloud.client.post("/servers", json={"server": body}),
            cloud.client.post(f"/servers/{plain}/action", json={"resize": {"flavorRef": flavor}}),
        ):
            assert response.status_code == 400
            assert advice in response.json()["badRequest"]["message"]
        dry_run = cloud.client.get(f"{cloud.url}/jetbridge/v1/dry-run", params={"flavor": flavor}).json()["dry_run"]
        assert not dry_run["fits"]
        assert advice in dry_run["findings"][0]["fix"]
        capacity = cloud.client.get(f"{cloud.url}/jetbridge/v1/capacity").json()["flavors"]
        assert [advice in each["reason"] for each in capacity if each["id"] == flavor] == [True]


@pytest.mark.parametrize("key", ["resources:VGPU", "resources1:VGPU"])
def test_a_class_that_vgpus_and_pci_devices_share_gives_only_vgpus(launch, key):
    cloud = launch_with_every_kind(launch)
    flavor = cloud.flavor("vgpu", {key: "1"})
    server = cloud.wait(cloud.boot(flavor), "ACTIVE")
    assert len(cloud.domains("h1")[server["OS-EXT-SRV-ATTR:instance_name"]]["mdevs"]) == 1
    assert "No valid host" in cloud.wait(cloud.boot(flavor), "ERROR")["fault"]["message"]


@pytest.mark.slow
def test_an_existing_server_with_such_a_flavor_keeps_working_until_it_is_resized(launch):
    cloud = launch_with_every_kind(launch)
    # Earlier releases accepted the flavor, and did not record the class.
    cloud.execute_sql("UPDATE placement_providers SET device_class = NULL")
    server = cloud.wait(cloud.boot(cloud.flavor("old", {"resources:CUSTOM_CARD": "1"})), "ACTIVE")["id"]
    cloud.execute_sql("UPDATE placement_providers SET device_class = 'CUSTOM_CARD' WHERE name LIKE '%:01:00.0'")

    [warning] = cloud.client.get(f"{cloud.url}/jetbridge/v1/servers/{server}/verdicts").json()["warnings"]
    assert f"{ALIAS}=card:1" in warning
    for action, argument, status in (
        ("rebuild", {"imageRef": cloud.image()}, "ACTIVE"),
        ("shelve", None, "SHELVED_OFFLOADED"),
        ("unshelve", None, "ACTIVE"),
        ("resize", {"flavorRef": cloud.flavor("new", {ALIAS: "card:1"})}, "VERIFY_RESIZE"),
    ):
        cloud.act(server, action, argument)
        cloud.wait(server, status)
    assert cloud.owned_addresses(server) == ["0000:01:00.0"]
