"""The number of servers reported to fit is the number that can be booted."""

import pytest

from tests.system.support.cloud import fleet, gpu, host

V100 = {"vendor_id": "10de", "product_id": "1db6"}
A40 = gpu(0x65, product_id="2235", driver="nvidia", mdev_types={"nvidia-566": {"available": 2}})


def capacity(cloud):
    response = cloud.client.get(f"{cloud.url}/jetbridge/v1/capacity").raise_for_status()
    return {flavor["name"]: flavor for flavor in response.json()["flavors"]}


def test_flavors_name_the_gpu_model_for_all_four_device_models(launch):
    profile = {"name": "p", "groups": [{"resources:PGPU": "1"}]}
    sliced = A40 | {"mdev_types": {"nvidia-566": {"available": 2, "name": "NVIDIA A40-24Q"}}}
    aliases = [{"name": "GPU", "vendor_id": "10de", "product_id": "1eb8"}, {"name": "card", "resource_class": "CARD"}]
    specs = [{"vendor_id": "10de", "product_id": "1eb8"}, {"product_id": "20b0", "resource_class": "CARD"}]
    cloud = launch(
        fleet(
            host("first", [gpu(1), gpu(2, product_id="20b0"), sliced, gpu(0x5E, **V100)]),
            pci={"report_in_placement": True, "alias": aliases, "device_spec": specs},
            filter_scheduler={"pci_in_placement": True},
            devices={"enabled_mdev_types": ["nvidia-566"]},
            accelerator={"device_spec": [{**V100, "type": "GPU"}]},
        )
    )
    cloud.wait_hosts_reported()
    cloud.client.post(f"{cloud.url}/accelerator/v2/device_profiles", json=[profile]).raise_for_status()
    choices = cloud.client.get(f"{cloud.url}/jetbridge/v1/console/flavor-devices").json()["devices"]
    for at, each in enumerate(choices):
        cloud.flavor(str(at), {each["key"]: each["value"] + "1" * each["counted"]})
    flavors = capacity(cloud).values()
    names = ["Tesla T4", "A100 SXM4 40GB", "NVIDIA A40-24Q", "Tesla V100 PCIe 32GB"]
    assert [each["models"] for each in flavors] == [{name: 1} for name in names]
    assert all(name in each["label"] for name, each in zip(names, choices, strict=True))
    assert all(each["fits"] for each in flavors)


@pytest.mark.parametrize("in_placement", [False, True])
@pytest.mark.slow
def test_exactly_as_many_servers_boot_as_the_capacity_report_predicts(launch, in_placement):
    cloud = launch(
        fleet(
            host("first", [gpu(1), gpu(2), gpu(3), A40]),
            host("second", [gpu(1), gpu(0x5E, **V100)]),
            pci={"report_in_placement": in_placement},
            filter_scheduler={"pci_in_placement": in_placement},
            devices={"enabled_mdev_types": ["nvidia-566"]},
            accelerator={"device_spec": [{**V100, "type": "GPU"}]},
        )
    )
    cloud.wait_hosts_reported()
    profile = [{"name": "p", "groups": [{"resources:PGPU": "1"}]}]
    cloud.client.post(f"{cloud.url}/accelerator/v2/device_profiles", json=profile).raise_for_status()
    cases = {
        "pair": (cloud.flavor("pair", {"pci_passthrough:alias": "GPU:2"}), 1),  # four are free, on two hosts
        "vgpu": (cloud.flavor("vgpu", {"resources:VGPU": "1"}), 2),
        "cyborg": (cloud.flavor("cyborg", {"accel:device_profile": "p"}), 1),
        "trait": (cloud.flavor("trait", {"trait:CUSTOM_NOWHERE": "required"}), 0),
        "large": (cloud.flavor("large", {}, ram=100_000), 4),
    }
    cloud.flavor("typo", {"pci_passthrough:alias": "GUP:1"})
    before = cloud.resource_snapshot()["instances"]
    assert capacity(cloud)["pair"]["devices"] == {"Tesla T4": 2}
    assert "GUP" in capacity(cloud)["typo"]["reason"]
    assert cloud.resource_snapshot()["instances"] == before

    for name, (flavor, fits) in cases.items():
        for left in range(fits, 0, -1):
            assert capacity(cloud)[name]["fits"] == left, name
            cloud.wait(cloud.boot(flavor), "ACTIVE")
        full = capacity(cloud)[name]
        assert full["fits"] == 0
        assert "2 hosts considered" in full["reason"]
        assert "second" not in full["reason"]
        cloud.wait(cloud.boot(flavor), "ERROR")
