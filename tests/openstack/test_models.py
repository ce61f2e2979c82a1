"""A member boots a GPU server with each device model, against released services that authenticate with Keystone."""

import subprocess
from contextlib import contextmanager

import httpx
import pytest

from jetbridge.config.fleet import load_fleet
from jetbridge.service.allinone import AllInOne
from tests.openstack.users import GPU, settings_for, token, unique, upload
from tests.releases import RELEASE
from tests.system.support.cloud import T4, Cloud, fleet, gpu, host

V100 = "0000:15:00.0"
DEVICES = [
    gpu(0x10),
    gpu(0x15, product_id="1db4"),
    gpu(0x16, product_id="1db6", driver="nvidia", mdev_types={"nvidia-222": {"available": 2}}),
]
IN_PLACEMENT = {"filter_scheduler": {"pci_in_placement": True}, "pci": {"report_in_placement": True}}
IGB = "COMPUTE_NET_VIF_MODEL_IGB"


@contextmanager
def running(openstack, folder, name, **config):
    """Run one host with libvirt 10, whose traits are newer than Placement 11."""
    cloud = Cloud(folder, settings_for(openstack, "cyborg"))
    cloud.write_fleet(fleet(host(name, DEVICES), **config))
    cloud.service = AllInOne(cloud.settings, load_fleet(cloud.fleet_file), cloud.state, port=openstack.ports["nova"])
    cloud.url = cloud.service.start()
    try:
        cloud.client = httpx.Client(base_url=openstack.url("nova"), headers=token(openstack, "admin"), timeout=120)
        cloud.wait_hosts_reported()
        yield cloud
    finally:
        cloud.stop()


def boot(openstack, cloud, specs, image=None):
    flavor, image = cloud.flavor(unique("gpu"), specs), image or upload(openstack, "alice")
    body = {"server": {"name": "train", "flavorRef": flavor, "imageRef": image, "networks": "none"}}
    headers = token(openstack, "alice") | {"OpenStack-API-Version": "compute 2.96"}
    response = cloud.client.post("/servers", json=body, headers=headers)
    assert response.status_code == 202, response.text
    return cloud.wait(response.json()["server"]["id"], "ACTIVE", "ERROR")


def allocated_classes(openstack, server):
    held = openstack.api("admin", "placement").get(f"/allocations/{server}").json()["allocations"]
    return {name for each in held.values() for name in each["resources"]} - {"VCPU", "MEMORY_MB", "DISK_GB"}


def check_boot_and_delete(openstack, cloud, name, specs, allocated, element):
    """Boot and delete twice, so that the second server needs the device of the first."""
    for _ in range(2):
        server = boot(openstack, cloud, specs)
        assert server.get("fault") is None, cloud.log()[-3000:]
        (domain,) = cloud.domains(name).values()
        assert element in domain["xml"].replace("'", '"')
        assert allocated_classes(openstack, server["id"]) == allocated
        cloud.delete(server["id"])
        cloud.wait_gone(server["id"])
        cloud.until(lambda server=server: not allocated_classes(openstack, server["id"]), "the device is released")


@pytest.mark.parametrize(
    ("config", "specs", "allocated", "element"),
    [
        pytest.param({}, GPU, set(), 'bus="0x10"', id="alias"),
        pytest.param(IN_PLACEMENT, GPU, {"CUSTOM_PCI_10DE_1EB8"}, 'bus="0x10"', id="pci-in-placement"),
        pytest.param(
            {"devices": {"enabled_mdev_types": ["nvidia-222"]}},
            {"resources:VGPU": "1"},
            {"VGPU"},
            'type="mdev"',
            id="vgpu",
        ),
    ],
)
def test_a_gpu_server_boots(openstack, tmp_path, config, specs, allocated, element):
    name = unique("gpu")
    with running(openstack, tmp_path, name, **config) as cloud:
        check_boot_and_delete(openstack, cloud, name, specs, allocated, element)


def test_a_gpu_server_boots_with_a_device_of_cyborg(openstack, tmp_path):
    name, cyborg = unique("gpu"), openstack.api("admin", "cyborg")
    with running(openstack, tmp_path, name) as cloud:
        openstack.run(f"python -m tests.openstack.cyborg_agent {name} {V100}")
        cyborg.post("/device_profiles", json=[{"name": name, "groups": [{"resources:PGPU": "1"}]}])
        check_boot_and_delete(openstack, cloud, name, {"accel:device_profile": name}, {"PGPU"}, 'bus="0x15"')
        cloud.until(lambda: not cyborg.get("/accelerator_requests").json()["arqs"], "the requests are deleted")


def test_a_trait_that_placement_lacks_refuses_only_the_servers_that_need_it(openstack, tmp_path):
    with running(openstack, tmp_path, unique("gpu")) as cloud:
        server = boot(openstack, cloud, {}, upload(openstack, "alice", hw_vif_model="igb"))
        if RELEASE == "2024.1":
            assert f"lacks the trait {IGB}" in server["fault"]["message"]
        else:
            assert server["status"] == "ACTIVE"


def test_a_one_time_use_device_stays_reserved_without_its_trait(openstack, tmp_path):
    config = IN_PLACEMENT | {"pci": {"report_in_placement": True, "device_spec": [{**T4, "one_time_use": True}]}}
    name = unique("gpu")
    with running(openstack, tmp_path, name, **config) as cloud:
        server = boot(openstack, cloud, GPU)
        assert server["status"] == "ACTIVE"
        cloud.update_resources(name)
        cloud.delete(server["id"])
        cloud.wait_gone(server["id"])
        cloud.update_resources(name)
        assert "No valid host" in boot(openstack, cloud, GPU)["fault"]["message"]


def test_a_ceph_snapshot_and_a_vmdk_boot_and_can_be_snapshotted(openstack, tmp_path):
    ceph = upload(openstack, "alice", hw_qemu_guest_agent="yes", os_require_quiesce="yes", image_location="snapshot")
    # Nova adds a Ceph snapshot by its location, so Glance never reads the data.
    openstack.sql(
        "glance", "UPDATE images SET checksum = NULL, os_hash_algo = NULL, os_hash_value = NULL WHERE id = :id", id=ceph
    )
    subprocess.run(["qemu-img", "create", "-qf", "vmdk", tmp_path / "disk", "1M"], check=True)
    vmdk = upload(openstack, "alice", (tmp_path / "disk").read_bytes(), disk_format="vmdk")
    with running(openstack, tmp_path, unique("gpu")) as cloud:
        for image in (ceph, vmdk):
            server = boot(openstack, cloud, {}, image)
            assert server.get("fault") is None
            cloud.act(server["id"], "shelve")
            cloud.wait(server["id"], "SHELVED_OFFLOADED")
