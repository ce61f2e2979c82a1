"""Images with the properties that Nova, Cinder, Ceph's guide and public clouds put on them."""

import pytest
from lxml import etree

from jetbridge.image.tiny import tiny_disk
from tests.system.conftest import deployed
from tests.system.support.cloud import fleet, host, running
from tests.system.support.moves import Guest

CEPH = {
    "hw_scsi_model": "virtio-scsi",
    "hw_disk_bus": "scsi",
    "hw_qemu_guest_agent": "yes",
    "os_require_quiesce": "yes",
}
NOVA_SNAPSHOT = {
    "image_type": "snapshot",
    "image_location": "snapshot",
    "image_state": "available",
    "boot_roles": "member",
    "owner_id": "p",
    "owner_user_name": "u",
    "user_id": "u",
    "kernel_id": "",
    "ramdisk_id": "",
    "clean_attempts": "1",
    "hw_cdrom_bus": "ide",
    "hw_disk_bus": "virtio",
    "hw_input_bus": "usb",
    "hw_machine_type": "pc",
    "hw_pointer_model": "usbtablet",
    "hw_video_model": "cirrus",
    "hw_vif_model": "virtio",
}
PUBLIC_CLOUD = {
    "architecture": "amd64",
    "hypervisor_type": "qemu",
    "vm_mode": "hvm",
    "os_type": "Linux",
    "os_version": "24.04",
    "hw_rng_model": "virtio",
    "hw_watchdog_action": "reset",
    "hw_vif_multiqueue_enabled": "True",
    "cache_in_nova": "False",
    "xenapi_use_agent": "True",
    "auto_disk_config": "disabled",
    "hw_device_id": "2",
}
IMAGES = {
    "ceph": (CEPH, "devices/disk[@device='disk']/target[@bus='scsi']"),
    "nova-snapshot": (NOVA_SNAPSHOT, "devices/video/model[@type='cirrus']"),
    "snapshot-moved-to-q35": (NOVA_SNAPSHOT | {"hw_machine_type": "q35"}, "os/type[contains(@machine, 'q35')]"),
    "public-cloud": (PUBLIC_CLOUD, "devices/watchdog[@action='reset']"),
    "ide-without-machine-type": ({"hw_disk_bus": "ide"}, "os/type[not(contains(@machine, 'q35'))]"),
    "vmware": (
        {"vmware_adaptertype": "lsiLogicsas", "hw_vif_model": "VirtualE1000", "vmware_linked_clone": "false"},
        "devices[controller/@model='lsisas1068'][interface/model/@type='e1000']",
    ),
    "preferred-topology": ({"hw_cpu_sockets": "2", "hw_cpu_cores": "3"}, "cpu/topology[@sockets='1'][@cores='3']"),
    "nokernel": ({"kernel_id": "nokernel", "ramdisk_id": "gone"}, "os[not(kernel)]"),
    "without-effect": (
        {
            "hw_tpm_model": "tpm-crb",
            "hw_qemu_guest_agent": "enabled",
            "trait:CUSTOM_A": "optional",
            "os_shutdown_timeout": "long",
            "hw_mem_encryption_model": "amd-sev",
            "hw_video_ram": "16",
        },
        "devices[not(tpm)][not(channel)]",
    ),
}


@pytest.fixture(scope="module")
def cloud(request, tmp_path_factory):
    with deployed(request, tmp_path_factory.mktemp("images"), fleet(host("h1", []))) as started:
        started.flavor("three", {}, id="three", vcpus=3)
        yield started


def upload(cloud, properties):
    images = f"{cloud.url}/image/v2/images"
    image = cloud.client.post(images, json={"disk_format": "raw", "container_format": "bare", **properties}).json()[
        "id"
    ]
    headers = {"Content-Type": "application/octet-stream"}
    cloud.client.put(f"{images}/{image}/file", content=tiny_disk()[:512], headers=headers)
    return image


def request_server(cloud, properties):
    server = {"name": "s", "flavorRef": "three", "imageRef": upload(cloud, properties), "networks": "auto"}
    return cloud.client.post("/servers", json={"server": server})


def boot(cloud, properties):
    response = request_server(cloud, properties)
    assert response.status_code == 202, response.text
    shown = cloud.wait(response.json()["server"]["id"], "ACTIVE", "ERROR")
    assert shown.get("fault") is None
    return shown["id"]


@pytest.mark.parametrize("name", IMAGES)
def test_an_image_that_nova_boots_gives_the_same_guest(cloud, name):
    properties, expected = IMAGES[name]
    server = boot(cloud, properties)
    (xml,) = (domain["xml"] for domain in cloud.domains("h1").values() if server in domain["xml"])
    assert etree.fromstring(xml).xpath(expected), xml


def machine_of(guest):
    return etree.fromstring(guest.xml).find("os/type").get("machine")


@pytest.mark.parametrize(
    ("written", "expected"),
    [
        ("pc-i440fx-rhel7.6.0", "pc"),
        ("pc-q35-rhel9.4.0", "q35"),
        ("pc-i440fx-jammy", "pc"),
        ("pc-q35-noble", "q35"),
        ("pc-q35-99.0", "q35"),
        ("pc-1.2", "pc"),
        ("pc-q35-7.2", "pc-q35-7.2"),
    ],
)
def test_a_machine_version_that_the_host_lacks_becomes_its_own_with_a_warning(cloud, written, expected):
    of_image = Guest(cloud, boot(cloud, NOVA_SNAPSHOT | {"hw_machine_type": written}))
    of_flavor = Guest.boot(cloud, {"hw:machine_type": written})
    for guest in (of_image, of_flavor):
        assert machine_of(guest) == expected
        warnings = cloud.client.get(f"{cloud.url}/jetbridge/v1/servers/{guest.id}").json()["server"]["guest_warnings"]
        assert (written in str(warnings)) == (written != expected)
        cloud.delete(guest.id)


def test_a_hard_reboot_replaces_a_machine_version_that_the_host_has_lost(tmp_path):
    with running(tmp_path, fleet(host("h1", []))) as cloud:
        guest = Guest.boot(cloud, {"hw:machine_type": "pc-q35-7.2"})
        guest.do("os-stop")
        cloud.stop()
        for path in (each for each in (cloud.state / "sim").rglob("*") if each.suffix in (".json", ".xml")):
            path.write_text(path.read_text().replace("pc-q35-7.2", "pc-q35-2.4"))
        cloud.start()
        assert machine_of(guest) == "pc-q35-2.4"
        assert (guest.do("reboot", {"type": "HARD"}), machine_of(guest)) == ("ACTIVE", "q35")


@pytest.mark.slow
def test_a_snapshot_of_a_red_hat_cloud_runs_on_every_path(launch):
    cloud = launch(fleet(host("h1", []), host("h2", [])))
    image = upload(cloud, NOVA_SNAPSHOT | {"hw_machine_type": "pc-i440fx-rhel7.6.0"})
    guest = Guest.boot(cloud, {})
    for action, argument, status in (
        ("rebuild", {"imageRef": image}, "ACTIVE"),
        ("reboot", {"type": "HARD"}, "ACTIVE"),
        ("rescue", {"rescue_image_ref": image}, "RESCUE"),
        ("unrescue", None, "ACTIVE"),
        ("migrate", None, "VERIFY_RESIZE"),
        ("confirmResize", None, "ACTIVE"),
    ):
        assert (guest.do(action, argument), machine_of(guest)) == (status, "pc"), action
    cloud.act(guest.id, "shelve", None)
    cloud.wait(guest.id, "SHELVED_OFFLOADED")
    assert (guest.do("unshelve"), machine_of(guest)) == ("ACTIVE", "pc")


def test_a_machine_type_of_another_architecture_is_named_before_a_host_is_tried(cloud):
    server = request_server(cloud, {"hw_machine_type": "virt-rhel9.4.0"}).json()["server"]["id"]
    assert "hw_machine_type=virt-rhel9.4.0 is for aarch64" in cloud.wait(server, "ERROR")["fault"]["message"]
    guest = Guest(cloud, boot(cloud, {}))
    rebuild = {"rebuild": {"imageRef": upload(cloud, {"hw_machine_type": "pseries"})}}
    refused = cloud.client.post(f"/servers/{guest.id}/action", json=rebuild)
    assert (refused.status_code, "hw_machine_type=pseries" in refused.text) == (400, True), refused.text


def test_require_quiesce_refuses_only_the_snapshot_of_a_running_server(cloud):
    server = boot(cloud, CEPH)
    refused = cloud.client.post(f"/servers/{server}/action", json={"createImage": {"name": "live"}})
    assert refused.status_code == 409
    assert "Stop it first" in refused.text
    assert cloud.client.get(f"{cloud.url}/image/v2/images?name=live").json()["images"] == []
    for action, argument, status in (
        ("os-stop", None, "SHUTOFF"),
        ("createImage", {"name": "cold"}, "SHUTOFF"),
        ("os-start", None, "ACTIVE"),
        ("shelve", None, "SHELVED_OFFLOADED"),
    ):
        cloud.act(server, action, argument)
        cloud.wait(server, status)
    assert [each["status"] for each in cloud.client.get(f"{cloud.url}/image/v2/images?name=cold").json()["images"]] == [
        "active"
    ]


@pytest.mark.parametrize("key", ["cinder_encryption_key_id", "block_device_mapping"])
def test_an_image_that_needs_volumes_is_refused_by_name(cloud, key):
    refused = request_server(cloud, {key: "x"})
    assert refused.status_code == 400
    assert key in refused.text
