"""Addresses, consoles, disks and settings of simulated guests, through the API."""

import base64
import json
import subprocess
import sys
from pathlib import Path

import pytest
from lxml import etree
from websockets.exceptions import ConnectionClosed, InvalidStatus
from websockets.sync.client import connect

from jetbridge.config.fleet import load_fleet
from jetbridge.extra_specs.key import Effect
from jetbridge.extra_specs.table import KEYS, flavor_key, image_key
from jetbridge.image.tiny import tiny_disk
from jetbridge.virt.simulated import open_fleet_host
from tests.system.conftest import deployed
from tests.system.support.cloud import fleet, gpu, host, simulated

SERIAL = {"remote_console": {"protocol": "serial", "type": "serial"}}
NUMA = {"cells": 2, "cpus_per_cell": 16, "memory_mb_per_cell": 32768, "threads_per_core": 2}
HOST = {"name": "h1", "numa": NUMA, "devices": [gpu(0x10)]}


@pytest.fixture(scope="module")
def cloud(request, tmp_path_factory):
    with deployed(request, tmp_path_factory.mktemp("guests"), fleet(HOST)) as started:
        yield started


@pytest.fixture
def boot(cloud, request):
    """Return a function that boots with the given keys. It returns the settled server, or the text of a refusal."""
    flavors, servers = [], []

    def start(specs=None, image=None, sizes=None, **fields):
        flavors.append(cloud.flavor(f"{request.node.name}{len(flavors)}", specs or {}, **sizes or {}))
        images = f"{cloud.url}/image/v2/images"
        image_id = cloud.client.post(
            images, json={"disk_format": "raw", "container_format": "bare", **(image or {})}
        ).json()["id"]
        cloud.client.put(
            f"{images}/{image_id}/file", content=tiny_disk()[:512], headers={"Content-Type": "application/octet-stream"}
        )
        body = {"name": "s", "flavorRef": flavors[-1], "imageRef": image_id, "networks": "auto", **fields}
        response = cloud.client.post("/servers", json={"server": body})
        if response.status_code == 400:
            return response.text
        servers.append(response.json()["server"]["id"])
        return cloud.wait(servers[-1], "ACTIVE", "ERROR")

    yield start
    for server in servers:
        cloud.client.delete(f"/servers/{server}")
        cloud.wait_gone(server)
    assert not any(simulated(cloud.state, "h1")["dhcp"].values())


def address(server):
    return server["addresses"]["default"][0]["addr"]


def domain(cloud, server):
    return etree.fromstring(cloud.domains("h1")[server["OS-EXT-SRV-ATTR:instance_name"]]["xml"])


def test_servers_get_distinct_addresses_that_survive_a_restart(cloud, boot):
    first, second = boot(), boot()
    assert address(first) != address(second)
    cloud.act(first["id"], "os-stop")
    assert address(cloud.wait(first["id"], "SHUTOFF")) == address(first)
    cloud.act(first["id"], "reboot", {"type": "HARD"})
    assert address(cloud.wait(first["id"], "ACTIVE")) == address(first)


@pytest.mark.all_in_one
def test_a_server_from_before_reservations_gets_an_address_at_the_next_pass(cloud, boot):
    server = boot()
    dhcp = cloud.hypervisor("h1").dhcp
    dhcp.release("default", server["addresses"]["default"][0]["OS-EXT-IPS-MAC:mac_addr"])
    cloud.execute_sql("UPDATE virtual_interfaces SET fixed_ips = '[]', automatic_ips = NULL")
    cloud.until(lambda: cloud.update_resources("h1") or dhcp.subnet("default").reservations, "an address is reserved")
    assert list(dhcp.subnet("default").reservations) == [address(cloud.show(server["id"]))]


def test_a_hard_reboot_falls_back_to_the_previous_definition(cloud, boot):
    server = boot({"older:iommu": "smmuv3"})
    cloud.execute_sql("UPDATE instance_extra SET flavor = REPLACE(flavor, 'older:iommu', 'hw:viommu_model')")
    cloud.act(server["id"], "reboot", {"type": "HARD"})
    cloud.wait(server["id"], "ACTIVE")
    assert f"Server {server['id']}: The server keeps its previous definition" in cloud.log()


def test_a_fixed_ip_is_assigned_or_the_fault_says_why_not(cloud, boot):
    def with_ip(ip):
        return boot(networks=[{"uuid": "default", "fixed_ip": ip}])

    assert address(with_ip("192.168.122.9")) == "192.168.122.9"
    with pytest.raises(AssertionError, match=r"badRequest.*already in use"):
        cloud.boot(cloud.flavor("twin", {}), networks=[{"uuid": "default", "fixed_ip": "192.168.122.9"}])
    for ip, why in (("10.1.1.1", "192.168.122.0/24"), ("192.168.122.1", "gateway")):
        failed = with_ip(ip)
        assert why in failed["fault"]["message"]
        assert not any(failed["addresses"].values())


def test_ephemeral_swap_and_a_mandatory_config_drive_are_attached(cloud, boot):
    server = boot(image={"img_config_drive": "mandatory"}, sizes={"swap": 1024, "OS-FLV-EXT-DATA:ephemeral": 100})
    assert domain(cloud, server).xpath("devices/disk/target/@dev") == ["vda", "vdb", "vdc", "sda"]


def test_client_fields_are_stored_and_the_password_is_only_on_the_config_drive(cloud, boot):
    fields = {"accessIPv4": "192.0.2.1", "accessIPv6": "2001:db8::1", "OS-DCF:diskConfig": "AUTO"}
    server = boot(security_groups=[], adminPass="secret", **fields)
    assert fields.items() <= server.items()
    (drive,) = domain(cloud, server).xpath("devices/disk[@device='cdrom']/source/@file")
    metadata = json.loads(Path(drive).read_text())["files"]["openstack/latest/meta_data.json"]
    assert json.loads(base64.b64decode(metadata))["admin_pass"] == "secret"
    assert cloud.sql("SELECT uuid FROM instances WHERE admin_password IS NOT NULL") == []
    updated = cloud.client.put(f"/servers/{server['id']}", json={"server": {"accessIPv4": "192.0.2.2"}}).json()[
        "server"
    ]
    assert (updated["accessIPv4"], updated["accessIPv6"]) == ("192.0.2.2", "2001:db8::1")
    assert "accessIPv4" in boot(accessIPv4="::1")


def test_an_unsupported_key_refuses_new_servers_but_an_existing_one_restarts(cloud, boot):
    assert "hw:mem_encryption='true' is not supported" in boot({"hw:mem_encryption": "true"})
    server = boot({"older:key": "true"})["id"]
    cloud.execute_sql("UPDATE instance_extra SET flavor = REPLACE(flavor, 'older:key', 'hw:mem_encryption')")
    cloud.act(server, "reboot", {"type": "HARD"})
    cloud.wait(server, "ACTIVE")
    assert "This existing server runs without it" in cloud.log()


PINNED = {"hw:cpu_policy": "dedicated"}
NODES = {
    "hw:numa_nodes": "2",
    "hw:numa_cpus.0": "0-1",
    "hw:numa_cpus.1": "2-3",
    "hw:numa_mem.0": "256",
    "hw:numa_mem.1": "256",
}
SCHEDULING = [
    # The keys of the server to compare with, and the keys under test.
    ({}, {"pci_passthrough:alias": "GPU:1"}),
    ({}, {"accel:device_profile": "absent"}),
    ({"hw:numa_nodes": "1", "pci_passthrough:alias": "GPU:1"}, {"hw:pci_numa_affinity_policy": "required"}),
    ({}, {"resources:PCPU": "4"}),
    ({}, {"trait:HW_CPU_HYPERTHREADING": "forbidden"}),
    ({}, {"member_of:6c1d1f0e-7c3a-4bb3-9f4a-0d5d7d6a9c11": "required"}),
    ({}, PINNED),
    ({"hw:cpu_policy": "mixed", "hw:cpu_dedicated_mask": "1"}, {"hw:cpu_dedicated_mask": "1-2"}),
    (PINNED, {"hw:cpu_thread_policy": "isolate"}),
    (PINNED, {"hw:emulator_threads_policy": "isolate"}),
    ({}, {"hw:mem_page_size": "1GB"}),
    ({}, {"hw:numa_nodes": "2"}),
    (NODES, {"hw:numa_cpus.0": "0", "hw:numa_cpus.1": "1-3"}),
    (NODES, {"hw:numa_mem.0": "128", "hw:numa_mem.1": "384"}),
    ({}, {"aggregate_instance_extra_specs:kind": "new"}),
    ({}, {"capabilities:cpu_info:vendor": "Nobody"}),
    ({}, {"hw_architecture": "aarch64"}),
    ({}, {"hypervisor_type": "xen"}),
    ({}, {"img_hv_requested_version": ">=99.0"}),
    ({}, {"hw_vm_mode": "xen"}),
]


def test_every_scheduling_key_has_a_case():
    covered = {flavor_key(name) or image_key(name) for _, keys in SCHEDULING for name in keys}
    missing = {key.name for key in KEYS if key.effect is Effect.SCHEDULING and key not in covered}
    # tests/system/devices/test_vgpu.py covers group_policy, which needs several cards.
    assert {name for name in missing if not name.startswith("jetbridge:")} == {"group_policy"}


@pytest.mark.slow
@pytest.mark.parametrize(("base", "keys"), SCHEDULING, ids=[next(iter(keys)) for _, keys in SCHEDULING])
def test_a_scheduling_key_changes_the_placement(cloud, boot, base, keys):
    def placement(written):
        specs = {name: value for name, value in written.items() if flavor_key(name)}
        server = boot(specs, {name: written[name] for name in written.keys() - specs}, {"vcpus": 4}, networks="none")
        if isinstance(server, str):
            return None
        parts = server["status"] == "ACTIVE" and domain(cloud, server).xpath("cputune | cpu | devices/hostdev")
        cloud.delete(server["id"])
        cloud.wait_gone(server["id"])
        return parts and [etree.tostring(part) for part in parts]

    without = placement(base)
    assert without
    assert placement(base | keys) != without


def test_hosts_report_cpu_traits_and_images_can_require_traits(boot):
    assert (
        boot({"trait:HW_CPU_HYPERTHREADING": "required"}, {"trait:HW_CPU_X86_AVX2": "required"})["status"] == "ACTIVE"
    )
    assert "No valid host" in boot(image={"trait:CUSTOM_LICENSED": "required"})["fault"]["message"]


def console_url(cloud, server):
    return cloud.client.post(f"/servers/{server}/remote-consoles", json=SERIAL).json()["remote_console"]["url"]


def test_a_serial_session_ends_with_the_guest_and_its_ticket_is_not_logged(cloud, boot):
    server = boot()["id"]
    url = console_url(cloud, server)
    with connect(url, subprotocols=["binary"], proxy=None) as session:
        session.send(b"\r")
        assert b"login:" in session.recv(30)
        cloud.act(server, "os-stop")
        with pytest.raises(ConnectionClosed):
            session.recv(30)
    cloud.wait(server, "SHUTOFF")
    assert cloud.client.post(f"/servers/{server}/remote-consoles", json=SERIAL).status_code == 409
    assert url.partition("token=")[2] not in cloud.log()


def test_a_wrong_or_expired_ticket_is_refused(cloud, boot):
    url = console_url(cloud, boot()["id"])
    with pytest.raises(InvalidStatus, match="403"):
        connect(url + "0", proxy=None).close()
    cloud.execute_sql("UPDATE console_tickets SET expires_at = '2020-01-01 00:00:00'")
    with pytest.raises(InvalidStatus, match="403"):
        connect(url, proxy=None).close()


@pytest.mark.slow
def test_the_console_command_finds_a_server_by_name(cloud, boot):
    boot(name="by name")
    command = [Path(sys.executable).with_name("jetbridge"), "console", "by name", "--url", cloud.url]
    done = subprocess.run(command, input="\n", capture_output=True, text=True, timeout=120)
    assert (done.returncode, "login:" in done.stdout) == (0, True), done.stderr


@pytest.mark.all_in_one
def test_only_servers_that_were_running_resume_after_a_host_reboot(launch):
    cloud = launch(fleet(host("h1", [gpu(0x10)]), DEFAULT={"resume_guests_state_on_host_boot": True}))
    running, stopped = (
        cloud.boot(cloud.flavor("g", {"pci_passthrough:alias": "GPU:1"})),
        cloud.boot(cloud.flavor("f", {})),
    )
    for server in (running, stopped):
        cloud.wait(server, "ACTIVE")
    cloud.act(stopped, "os-stop")
    cloud.wait(stopped, "SHUTOFF")
    cloud.stop()
    open_fleet_host(load_fleet(cloud.fleet_file).hosts[0], cloud.state / "sim")[0].reboot_host()
    cloud.start()
    assert {each["uuid"]: each["state"] for each in cloud.domains("h1").values()} == {
        running: "running",
        stopped: "shutoff",
    }
    assert cloud.show(running)["status"] == "ACTIVE"
