"""A device that the host holds open never reaches libvirt. vGPU servers survive changes of their card's driver."""

import pytest
import yaml

from jetbridge.cli.main import run
from jetbridge.config.fleet import load_fleet
from tests.system.hardware.cards import CONFIG, VGPU, card
from tests.system.hardware.conftest import content, in_both_modes
from tests.system.support import moves
from tests.system.support.cloud import T4, gpu

OPEN_ON_HOST = {"driver": "nvidia", "open_by": "nvidia-persiste"}


def change_without_inventory(rig, devices):
    """Change the hardware, but do not let the agent rescan it."""
    rig.connection.apply_hardware(parsed_host(rig, devices))


def parsed_host(rig, devices):
    path = rig.cloud.folder / "unnoticed.yaml"
    path.write_text(yaml.safe_dump(content(rig.mode, {**rig.spec, "devices": devices})))
    return load_fleet(path).hosts[0]


def faults(rig, server):
    return str(rig.cloud.sql("SELECT * FROM instance_faults WHERE instance_uuid = :id", id=server))


@in_both_modes
def test_an_open_gpu_is_withheld_until_it_is_closed(rig):
    rig.set(devices=[gpu(1, **OPEN_ON_HOST), gpu(2)])
    assert (rig.attached(rig.boot("gpu:1")), rig.health()) == (["02:00.0"], {"01:00.0": "in_use"})
    assert "nvidia-persiste (pid" in str(rig.get("device-health"))
    rig.set(devices=[gpu(1, driver="nvidia"), gpu(2)])
    assert rig.attached(rig.boot("gpu:1")) == ["01:00.0"]


@pytest.mark.slow
def test_a_boot_takes_another_gpu_if_one_was_opened_since_the_inventory(rig):
    rig.set(devices=[gpu(1, driver="nvidia"), gpu(2)])
    change_without_inventory(rig, [gpu(1, **OPEN_ON_HOST), gpu(2)])
    assert rig.attached(rig.boot("gpu:1")) == ["02:00.0"]
    rig.cloud.until(lambda: rig.health() == {"01:00.0": "in_use"}, "the inventory after the boot has ended", rig.health)


@pytest.mark.slow
def test_a_start_is_refused_and_names_the_process(rig):
    rig.set(devices=[gpu(1, driver="nvidia")])
    rig.act(server := rig.boot("gpu:1"), "os-stop")
    rig.set(devices=[gpu(1, **OPEN_ON_HOST)])
    assert rig.act(server, "os-start") == "SHUTOFF"
    assert "nvidia-persiste (pid" in faults(rig, server)
    rig.set(devices=[gpu(1, driver="nvidia")])
    assert (rig.act(server, "os-start"), rig.health()) == ("ACTIVE", {})


@pytest.mark.slow
def test_a_resize_to_an_open_gpu_returns_to_the_old_flavor(rig):
    rig.set(devices=[gpu(1, driver="nvidia")])
    server = rig.boot(None)
    change_without_inventory(rig, [gpu(1, **OPEN_ON_HOST)])
    flavor = moves.flavor(rig.cloud, {"pci_passthrough:alias": "gpu:1"})
    rig.cloud.client.post(f"/servers/{server}/action", json={"resize": {"flavorRef": flavor}}).raise_for_status()
    rig.cloud.until(lambda: "nvidia-persiste (pid" in faults(rig, server), "the resize has failed")
    assert rig.cloud.wait(server, "ACTIVE", "ERROR", "VERIFY_RESIZE")["status"] == "ACTIVE"
    assert rig.attached(server) == []


@pytest.mark.slow
def test_an_accelerator_and_a_port_are_refused_while_open(rig):
    nic = {"address": "0000:a1:00.0", "vendor_id": "15b3", "product_id": "101d", "driver": "mlx5_core"}
    nic |= {"interface": "p0", "pf": {"vfs": 0}}
    config = {
        "pci": {"device_spec": [{"vendor_id": "15b3", "physical_network": "n1"}]},
        "accelerator": {"device_spec": [{**T4, "type": "GPU"}]},
    }
    rig.set(devices=[gpu(1, driver="nvidia"), nic], config=config)
    moves.prepare(rig.cloud)
    server = rig.boot(None, moves.KINDS["accelerator"])
    [(network,)] = rig.cloud.sql("SELECT id FROM networks WHERE name = 'data'")
    wanted = {"port": {"network_id": network, "binding:vnic_type": "direct-physical"}}
    port = moves.post(rig.cloud, "/network/v2.0/ports", wanted)["port"]["id"]
    rig.act(server, "os-stop")
    change_without_inventory(rig, [gpu(1, **OPEN_ON_HOST), {**nic, "open_by": "ib_write_bw"}])
    refusal = rig.cloud.client.post(f"/servers/{server}/os-interface", json={"interfaceAttachment": {"port_id": port}})
    assert "ib_write_bw (pid" in refusal.text
    assert rig.act(server, "os-start") == "SHUTOFF"
    assert "nvidia-persiste (pid" in faults(rig, server)


@pytest.mark.slow
def test_the_cleaner_does_not_run_on_a_device_that_the_host_uses(rig, tmp_path):
    config = {"pci": {"cleaner": f"touch {tmp_path}/ran"}}
    rig.set(devices=[gpu(1, driver="nvidia")], config=config)
    change_without_inventory(rig, [gpu(1, **OPEN_ON_HOST)])
    rig.refused("gpu:1")
    rig.cloud.until(lambda: "nvidia-persiste" in str(rig.cloud.sql("SELECT * FROM device_cleanings")), "it is refused")
    assert not (tmp_path / "ran").exists()


@pytest.mark.slow
@pytest.mark.parametrize(("before", "after"), [("mdev", "vendor"), ("vendor", "mdev")])
def test_a_vgpu_is_made_the_new_way_after_a_driver_upgrade(rig, before, after):
    rig.set(devices=card(before), config=CONFIG)
    server, deleted = rig.boot(None, VGPU), rig.boot(None, VGPU)
    rig.delete(deleted)
    rig.act(server, "os-stop")
    rig.reboot(devices=card(after))
    assert rig.act(server, "os-start") == "ACTIVE"
    assert ("0000:3b:00.1" in rig.guest(server).vfio_devices) == (after == "vendor")
    rig.set()
    rig.boot(None, VGPU)
    listed = rig.get("vgpus")["vgpus"]
    assert [(each["kind"], each["state"]) for each in listed] == [(after.replace("vendor", "vfio"), "ready")] * 2
    assert rig.audit() == []


@pytest.mark.slow
def test_a_vgpu_whose_type_is_gone_names_the_fix(rig):
    rig.set(devices=card("mdev"), config=CONFIG)
    rig.act(server := rig.boot(None, VGPU), "os-stop")
    other = [{**card("vendor")[0], "vgpu_types": {567: "A40-48Q"}}]
    rig.reboot(devices=other, config={**CONFIG, "devices": {"enabled_mdev_types": ["nvidia-567"]}})
    assert rig.act(server, "os-start") == "SHUTOFF"
    assert "`jetbridge stop` and `jetbridge start`" in faults(rig, server)
    assert [each["state"] for each in rig.get("vgpus")["vgpus"]] == ["missing"]
    for command in ("stop", "start"):
        assert run([command, server, "--url", rig.cloud.url]) == 0
    rig.set()
    assert [each["state"] for each in rig.get("vgpus")["vgpus"]] == ["ready"]


@pytest.mark.slow
def test_a_second_size_names_mixed_size_mode_after_a_reboot(rig):
    mixed = {**card("vendor")[0], "vgpu_types": {1: "A40-4Q", 2: "A40-8Q"}}
    sections = {
        f"mdev_nvidia-{each}": {"device_addresses": [f"0000:3b:00.{each}"], "mdev_class": f"CUSTOM_Q{each}"}
        for each in (1, 2)
    }
    rig.set(devices=[mixed], config={**CONFIG, "devices": {"enabled_mdev_types": ["nvidia-1", "nvidia-2"]}, **sections})
    servers = [rig.boot(None, {f"resources:CUSTOM_Q{each}": "1"}) for each in (1, 2)]
    rig.reboot(devices=[{**mixed, "equal_size": True}])
    assert [rig.act(server, "os-start") for server in servers] == ["ACTIVE", "SHUTOFF"]
    assert "mixed-size mode" in faults(rig, servers[1])


def test_a_refusal_names_a_card_without_instances(rig):
    rig.set(devices=[{**card("mdev")[0], "mdev_types": {"nvidia-566": {"available": 0}}}], config=CONFIG)
    fault = rig.refused(None, VGPU)
    assert "MIG mode" in fault
    assert "enabled_mdev_types" not in fault
