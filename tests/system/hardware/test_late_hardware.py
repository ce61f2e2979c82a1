"""After a host reboot, servers resume even if their devices or Fabric Manager appear after the agent starts."""

import json
import shlex
import sys

import pytest

from jetbridge.config.fleet import load_fleet
from jetbridge.virt.simulated import open_fleet_host
from tests.servers import fmpm
from tests.system.support.cloud import fleet, gpu, host, running

pytestmark = pytest.mark.slow
RESUME = {"resume_guests_state_on_host_boot": True}


def reboot_host(cloud, content=None):
    cloud.stop()
    open_fleet_host(load_fleet(cloud.fleet_file).hosts[0], cloud.state / "sim")[0].reboot_host()
    if content:
        cloud.write_fleet(content)
    cloud.start()


def boot(cloud, specs, count):
    flavor = cloud.flavor("f", specs)
    return [cloud.wait(cloud.boot(flavor), "ACTIVE")["id"] for _ in range(count)]


def test_servers_resume_when_fabric_manager_starts_late_unless_their_owner_acted(tmp_path):
    (board := tmp_path / "fabric.json").write_text("{}")
    pci = {
        "device_spec": [{"vendor_id": "10de"}],
        "alias": [{"name": "g", "vendor_id": "10de", "product_id": "1eb8"}],
        "fabric_manager_command": shlex.join([sys.executable, "-IS", fmpm.__file__, str(board)]),
        "nvlink_module_ids": [f"{bus}=0000:0{bus}:00.0" for bus in range(1, 9)],
    }
    with running(tmp_path, fleet(host("h1", [gpu(bus) for bus in range(1, 9)]), pci=pci, DEFAULT=RESUME)) as cloud:
        restarted, resumed = boot(cloud, {"pci_passthrough:alias": "g:2"}, 2)[::-1]
        board.write_text('{"down": true}')
        reboot_host(cloud)
        action = f"/servers/{restarted}/action"
        cloud.until(lambda: cloud.client.post(action, json={"os-start": None}).is_success, "the owner's start")
        cloud.until(lambda: cloud.show(restarted)["OS-EXT-STS:task_state"] is None, "that start has failed")
        board.write_text("{}")
        cloud.wait(resumed, "ACTIVE")
        assert cloud.show(restarted)["status"] == "SHUTOFF"
        assert len(json.loads(board.read_text())["active"]) == 1


@pytest.mark.parametrize("kind", ["vgpu", "alias"])
def test_servers_resume_when_vfs_appear_late(tmp_path, kind):
    def content(vfs):
        pf = {"vfs": vfs, "vf_product_id": "1eb9"}
        if kind == "vgpu":
            card = gpu(1, driver="nvidia", pf=pf, vgpu_types={1155: "12Q"})
            options = {"pci": {"device_spec": []}, "devices": {"enabled_mdev_types": ["nvidia-1155"]}}
        else:
            card, alias = (
                gpu(1, pf=pf),
                {"name": "vf", "vendor_id": "10de", "product_id": "1eb9", "device_type": "type-VF"},
            )
            options = {"pci": {"device_spec": [{"product_id": "1eb9"}], "alias": [alias]}}
        return fleet(host("h1", [card]), DEFAULT=RESUME, **options)

    with running(tmp_path, content(2)) as cloud:
        (server,) = boot(cloud, {"resources:VGPU": "1"} if kind == "vgpu" else {"pci_passthrough:alias": "vf:1"}, 1)
        reboot_host(cloud, content(0))
        assert cloud.show(server)["status"] != "ACTIVE"
        cloud.reload(content(2))
        cloud.until(lambda: cloud.show(server)["status"] == "ACTIVE", "the server has resumed")


def test_a_resumed_server_leaves_a_bound_card_with_the_host_and_starts_after_the_next_boot(tmp_path):
    def content(driver, sound_driver):
        sound = gpu(1, address="0000:01:00.1", product_id="1aef", iommu_group=1, driver=sound_driver)
        pci = {
            "device_spec": [{"address": f"0000:01:00.{number}", "managed": "no"} for number in (0, 1)],
            "alias": [{"name": "g", "vendor_id": "10de", "product_id": "1eb8"}],
        }
        return fleet(host("h1", [gpu(1, iommu_group=1, driver=driver), sound]), pci=pci, DEFAULT=RESUME)

    bound = content("vfio-pci", "vfio-pci")
    with running(tmp_path, bound) as cloud:
        (server,) = boot(cloud, {"pci_passthrough:alias": "g:1"}, 1)
        assert cloud.owned_addresses(server) == ["0000:01:00.0", "0000:01:00.1"]
        reboot_host(cloud, content("nouveau", "snd_hda_intel"))  # as with jetbridge.bind=off
        cloud.wait(server, "SHUTOFF")
        assert "must be manually detached" in str(cloud.sql("SELECT message FROM instance_faults"))
        reboot_host(cloud, bound)
        cloud.act(server, "os-start")
        cloud.wait(server, "ACTIVE")
