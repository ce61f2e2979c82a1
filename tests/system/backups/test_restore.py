"""Guests that a restored database does not know keep their devices of every kind."""

import pytest

from jetbridge.virt.simulated.disks import read_data
from tests.system.support.accelerators import GRID, Accelerators, mdev_card
from tests.system.support.cloud import T4, fleet, gpu, host
from tests.system.support.lost_data import copy_databases
from tests.system.support.moves import Guest, every_kind, prepare

pytestmark = [pytest.mark.all_in_one, pytest.mark.slow]


@pytest.mark.ci
def test_stopped_unknown_guests_keep_their_devices(launch, tmp_path):
    cards = [gpu(1), gpu(2), gpu(3), gpu(4), mdev_card(5), mdev_card(6)]
    accelerators = [
        {**T4, "address": "0000:03:00.0", "type": "GPU"},
        {**T4, "address": "0000:04:00.0", "type": "GPU"},
        {**T4, "address": "0000:05:00.0", "type": "GPU", "mdev_type": GRID, "mdev_count": 2},
    ]
    cloud = launch(
        fleet(
            host("h1", cards),
            pci={"device_spec": [{"address": "0000:01:00.0"}, {"address": "0000:02:00.0"}]},
            accelerator={"device_spec": accelerators},
            devices={"enabled_mdev_types": [GRID]},
            **{f"mdev_{GRID}": {"device_addresses": ["0000:06:00.0"], "mdev_class": "CUSTOM_PART"}},
        )
    )
    groups = [{"resources:PGPU": "1"}, {"resources:VGPU": "1"}]
    Accelerators(cloud).api("POST", "/device_profiles", [{"name": "both", "groups": groups}])
    specs = {"pci_passthrough:alias": "GPU:1", "resources:CUSTOM_PART": "1", "accel:device_profile": "both"}
    flavor = cloud.flavor("all", specs)

    def boot():
        server = cloud.wait(cloud.boot(flavor), "ACTIVE", "ERROR")
        assert server["status"] == "ACTIVE", server["fault"]
        domain = cloud.domains("h1")[server["OS-EXT-SRV-ATTR:instance_name"]]
        return server["id"], {*domain["held"], *domain["mdevs"]}

    (backup := tmp_path / "backup").mkdir()
    copy_databases(cloud, cloud.state, backup)
    forgotten, its_devices = boot()
    cloud.act(forgotten, "os-stop")
    cloud.wait(forgotten, "SHUTOFF")
    before = cloud.domains("h1")
    copy_databases(cloud, backup, cloud.state)
    new, new_devices = boot()
    assert len(its_devices | new_devices) == 8
    cloud.delete(new)
    cloud.wait_gone(new)
    cloud.update_resources("h1")
    assert cloud.domains("h1") == before
    cloud.hypervisor("h1").start_domain("instance-00000001")


@pytest.mark.parametrize("change", ["unshelve", "migrate", "rebuild"])
def test_a_guest_that_is_newer_than_the_database_keeps_running(launch, tmp_path, change):
    cloud = launch(every_kind())
    prepare(cloud)
    guest, image = Guest.boot(cloud, {"pci_passthrough:alias": "GPU:1", "resources:VGPU": "1"}), cloud.image()
    if change == "unshelve":
        guest.do("shelve")
    (backup := tmp_path / "backup").mkdir()
    copy_databases(cloud, cloud.state, backup)
    if guest.do(change, {"imageRef": image} if change == "rebuild" else None) == "VERIFY_RESIZE":
        guest.do("confirmResize")
    guest.write("after the backup")
    name, disk, devices = guest.host, guest.disk, guest.devices
    before = cloud.domains(name)

    copy_databases(cloud, backup, cloud.state)
    cloud.update_resources(name)
    guest.attempt(*{"unshelve": ("unshelve", {"host": name})}.get(change, ("migrate",)))
    assert ("is missing" if change == "rebuild" else "newer than the database") in guest.message
    assert (cloud.domains(name), read_data(disk)) == (before, "after the backup")
    findings = cloud.client.get(f"{cloud.url}/jetbridge/v1/audit").json()["findings"]
    assert any(guest.id in each["text"] and f"rm -r {disk.parent}" in each["text"] for each in findings)
    other = cloud.boot(cloud.flavor("rest", {"pci_passthrough:alias": "GPU:3"}), imageRef=image, host=name)
    cloud.wait(other, "ACTIVE")
    assert devices.isdisjoint(cloud.owned_addresses(other))
