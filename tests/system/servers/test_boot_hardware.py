"""Hardware and options that change under running servers."""

from __future__ import annotations

import uuid

import pytest

from jetbridge.config.settings import Settings
from jetbridge.errors import PciInvalidAlias
from tests.system.conftest import Launch
from tests.system.support.cloud import T4, Cloud, fleet, gpu, host
from tests.system.support.moves import Guest

pytestmark = [pytest.mark.slow, pytest.mark.all_in_one]


def boot(cloud: Cloud, alias: str = "GPU:1") -> str:
    server_id = cloud.boot(cloud.flavor(f"f-{uuid.uuid4()}", {"pci_passthrough:alias": alias}))
    server = cloud.wait(server_id, "ACTIVE", "ERROR")
    assert server["status"] == "ACTIVE", server
    return server_id


def restart(cloud: Cloud, content: dict[str, object] | None = None) -> None:
    cloud.stop()
    if content is not None:
        cloud.write_fleet(content)
    cloud.start()


def test_several_removed_devices_disappear_in_one_pass(launch: Launch) -> None:
    cloud = launch(fleet(host("h1", [gpu(bus) for bus in range(6)])))
    response = cloud.reload(fleet(host("h1", [gpu(0), gpu(5)])))
    assert response == {"added": [], "removed": [], "changed": ["h1"], "unserved": [], "kept": [], "waiting": []}
    assert set(cloud.devices()) == {("h1", "0000:00:00.0"), ("h1", "0000:05:00.0")}


def test_a_typo_in_device_spec_keeps_the_rows_of_devices_in_use(launch: Launch) -> None:
    cloud = launch(fleet(host("h1", [gpu(1), gpu(2)])))
    server_id = boot(cloud)
    typo = {"vendor_id": "10de", "product_id": "1eb9"}
    restart(cloud, fleet(host("h1", [gpu(1), gpu(2)]), pci={"device_spec": [typo]}))
    [(address, (status, owner))] = cloud.devices().items()
    assert (status, owner) == ("allocated", server_id)
    warning = next(line for line in cloud.log().splitlines() if " WARNING " in line and "device_spec line" in line)
    assert address[1] in warning
    assert server_id in warning
    cloud.delete(server_id)
    cloud.wait_gone(server_id)
    assert cloud.devices() == {}


def test_pools_follow_a_card_that_becomes_a_pf_at_once(launch: Launch) -> None:
    aliases = [{"name": "VF", "vendor_id": "10de", "product_id": "1eb9", "device_type": "type-VF"}]
    spec = [{"vendor_id": "10de"}]
    cloud = launch(fleet(host("h1", [gpu(1)]), pci={"alias": aliases, "device_spec": spec}))
    with_vfs = gpu(1, pf={"vfs": 2, "vf_product_id": "1eb9"})
    cloud.reload(fleet(host("h1", [with_vfs]), pci={"alias": aliases, "device_spec": spec}))
    types = cloud.sql("SELECT dev_type, status FROM pci_devices WHERE deleted = 0 ORDER BY address")
    assert types == [("type-PF", "available"), ("type-VF", "available"), ("type-VF", "available")]
    server_id = boot(cloud, "VF:1")
    [taken] = cloud.owned_addresses(server_id)
    assert taken != "0000:01:00.0"


@pytest.mark.parametrize("mode", ["raise", "empty", "half"])
def test_a_failed_probe_frees_nothing_and_offers_nothing(launch: Launch, mode: str) -> None:
    devices = [gpu(bus) for bus in range(4)]
    cloud = launch(fleet(host("h1", devices)))
    server_id = boot(cloud)
    before = cloud.devices()
    cloud.reload(fleet(host("h1", devices, simulate={"discovery": mode})))
    cloud.update_resources("h1")
    assert cloud.devices() == before
    assert {row[0] for row in cloud.sql("SELECT pci_devices.condition FROM pci_devices")} == {"unknown"}
    assert cloud.sql("SELECT probe_error IS NOT NULL FROM compute_nodes") == [(1,)]
    assert any(" ERROR " in line and "Discovery on host h1 failed" in line for line in cloud.log().splitlines())
    refused = cloud.wait(cloud.boot(cloud.flavor("g", {"pci_passthrough:alias": "GPU:1"})), "ACTIVE", "ERROR")
    assert refused["status"] == "ERROR"
    assert "the host's devices are unknown: its last discovery failed" in refused["fault"]["message"]
    assert cloud.devices() == before
    cloud.delete(server_id)  # the guest is known to be gone, even without discovery
    cloud.wait_gone(server_id)
    cloud.reload(fleet(host("h1", devices)))
    assert cloud.statuses() == ["available"] * 4
    assert {row[0] for row in cloud.sql("SELECT pci_devices.condition FROM pci_devices")} == {"ok"}
    boot(cloud)


@pytest.mark.parametrize("mode", ["raise", "empty", "half"])
def test_a_restart_with_a_failed_discovery_keeps_all_devices(launch: Launch, mode: str) -> None:
    devices = [gpu(bus) for bus in range(4)]
    cloud = launch(fleet(host("h1", devices)))
    server_id = boot(cloud)
    before = cloud.devices()
    restart(cloud, fleet(host("h1", devices, simulate={"discovery": mode})))
    assert cloud.devices() == before
    assert cloud.show(server_id)["status"] == "ACTIVE"


def test_another_card_at_the_address_stops_the_start_and_names_both(launch: Launch) -> None:
    first = gpu(1, vpd={"card_serial_number": "SN-A"})
    second = gpu(1, vpd={"card_serial_number": "SN-B"})
    cloud = launch(fleet(host("h1", [first])))
    server_id = boot(cloud)
    cloud.act(server_id, "os-stop")
    cloud.wait(server_id, "SHUTOFF")
    cloud.reload(fleet(host("h1", [second])))
    cloud.act(server_id, "os-start")
    server = cloud.wait(server_id, "ERROR", "ACTIVE")
    assert server["status"] == "ERROR"
    assert "SN-A" in server["fault"]["message"]
    assert "SN-B" in server["fault"]["message"]
    assert cloud.domains("h1")[server["OS-EXT-SRV-ATTR:instance_name"]]["state"] == "shutoff"
    assert cloud.owned_addresses(server_id) == ["0000:01:00.0"]
    cloud.reload(fleet(host("h1", [first])))
    cloud.act(server_id, "reboot", {"type": "HARD"})
    cloud.wait(server_id, "ACTIVE")


@pytest.mark.parametrize("kind", ["SOFT", "HARD"])
def test_a_reboot_that_finds_another_card_fails_and_leaves_the_running_server_active(launch, kind):
    cloud = launch(fleet(host("h1", [gpu(1, vpd={"card_serial_number": "SN-A"})])))
    guest = Guest(cloud, boot(cloud))
    cloud.reload(fleet(host("h1", [gpu(1, vpd={"card_serial_number": "SN-B"})])))
    cloud.act(guest.id, "reboot", {"type": kind})
    assert guest.wait_stable() == "ACTIVE"
    assert "SN-B" in guest.message


def test_a_device_that_vanishes_in_use_stays_assigned_until_its_server_is_deleted(launch: Launch) -> None:
    cloud = launch(fleet(host("h1", [gpu(1), gpu(2)])))
    server_id = boot(cloud)
    assert cloud.owned_addresses(server_id) == ["0000:01:00.0"]
    cloud.reload(fleet(host("h1", [gpu(2)])))
    assert cloud.owned_addresses(server_id) == ["0000:01:00.0"]
    cloud.delete(server_id)
    cloud.wait_gone(server_id)
    assert set(cloud.devices()) == {("h1", "0000:02:00.0")}


def test_a_restart_keeps_servers_devices_and_flavors(launch: Launch) -> None:
    cloud = launch(fleet(host("h[1-3]", [gpu(1), gpu(2)])))
    ids = [cloud.boot(cloud.flavor(f"g{number}", {"pci_passthrough:alias": "GPU:1"})) for number in range(3)]
    for server_id in ids:
        cloud.wait(server_id, "ACTIVE")
    before = cloud.devices()
    restart(cloud)
    assert cloud.devices() == before
    assert [cloud.show(server_id)["status"] for server_id in ids] == ["ACTIVE"] * 3
    cloud.act(ids[0], "os-stop")
    cloud.wait(ids[0], "SHUTOFF")
    assert cloud.devices() == before
    restart(cloud)
    cloud.act(ids[0], "os-start")
    cloud.wait(ids[0], "ACTIVE")
    for server_id in ids:
        cloud.delete(server_id)
        cloud.wait_gone(server_id)
    assert cloud.statuses() == ["available"] * 6


@pytest.mark.parametrize(
    ("config", "names"),
    [
        ({"pci": {"device_spec": [{"vendor_id": "zz"}]}}, ["vendor_id", "zz"]),
        ({"pci": {"alias": [{"name": "GPU", "vendor_id": "zz", "product_id": "1eb8"}]}}, ["vendor_id", "zz"]),
        ({"compute": {"cpu_dedicated_set": "2-9999"}}, ["cpu_dedicated_set"]),
        ({"neutron_tunnel": {"numa_nodes": [7]}}, ["numa_nodes", "7"]),
        # Only starting the new agent finds this error. The old agent keeps running.
        (
            {"accelerator": {"device_spec": [{"vendor_id": "10de", "product_id": "1eb8", "type": "GPU"}]}},
            ["0000:01:00.0"],
        ),
    ],
)
@pytest.mark.direct_hosts("tests the fleet file")
def test_a_reload_with_wrong_options_of_a_host_changes_nothing(
    launch: Launch, config: dict[str, object], names: list[str]
) -> None:
    cloud = launch(fleet(host("h0", [gpu(1)]), host("h1", [gpu(1)])))
    cloud.write_fleet(fleet(host("h0", [gpu(1), gpu(2)]), host("h1", [gpu(1), gpu(2)], config=config)))
    response = cloud.client.post(f"{cloud.url}/jetbridge/v1/fleet/reload")
    assert response.status_code == 400
    for name in ["Host h1", *names]:
        assert name in response.text
    assert len(cloud.devices()) == 2
    if "accelerator" not in config:
        assert cloud.sql("SELECT count(*) FROM pci_devices") == [(2,)], "h0 had its new device for a while"
    cloud.update_resources("h1")  # its agent still serves
    corrected = cloud.reload(fleet(host("h0", [gpu(1)]), host("h1", [gpu(1), gpu(2)])))
    assert corrected == {"added": [], "removed": [], "changed": ["h1"], "unserved": [], "kept": [], "waiting": []}
    assert len(cloud.devices("h1")) == 2


@pytest.mark.direct_hosts("a joined host's error ends its link, not the start")
def test_wrong_aliases_of_one_host_are_refused_at_start(launch: Launch) -> None:
    twice = [{**T4, "name": "GPU", "device_type": word} for word in ("type-PF", "type-VF")]
    with pytest.raises(PciInvalidAlias, match=r"Host h1: .*alias GPU: device type mismatch: type-PF and type-VF"):
        launch(fleet(host("h1", [gpu(1)], config={"pci": {"alias": twice}})))


@pytest.mark.direct_hosts("tests the fleet file")
def test_changed_aliases_apply_after_a_restart_and_reload_says_so(launch: Launch) -> None:
    other = {"alias": [{"name": "OTHER", **T4, "device_type": "type-PCI"}]}
    cloud = launch(fleet(host("h1", [gpu(1)])))
    flavor = cloud.flavor("g", {"pci_passthrough:alias": "GPU:1"})
    changed = fleet(host("h1", [gpu(1), gpu(2)]), pci=other, DEFAULT={"cpu_allocation_ratio": 2})
    for _ in range(2):  # every reload reports the pending change
        assert cloud.reload(changed)["waiting"] == ["[pci]alias"]
    assert "changes to [pci]alias take effect after a restart" in cloud.log()
    assert cloud.wait(cloud.boot(flavor), "ACTIVE", "ERROR")["status"] == "ACTIVE"
    restart(cloud)
    body = {"name": "s", "flavorRef": flavor, "imageRef": cloud.image(), "networks": "none"}
    response = cloud.client.post("/servers", json={"server": body})
    assert response.status_code == 400
    assert "GPU is not defined" in response.text
    assert boot(cloud, "OTHER:1")


@pytest.mark.direct_hosts("tests the fleet file")
def test_reload_adds_and_removes_hosts(launch: Launch) -> None:
    cloud = launch(fleet(host("h1", [gpu(1)])))
    response = cloud.reload(fleet(host("h2", [gpu(1), gpu(2)])))
    assert response == {"added": ["h2"], "removed": ["h1"], "changed": [], "unserved": [], "kept": [], "waiting": []}
    assert {name for name, _ in cloud.devices()} == {"h2"}
    cloud.wait_hosts_reported()
    server_id = boot(cloud, "GPU:2")
    assert cloud.show(server_id)["OS-EXT-SRV-ATTR:host"] == "h2"


@pytest.mark.direct_hosts("tests the fleet file")
def test_a_host_removed_from_the_fleet_is_down_and_keeps_its_servers(launch: Launch) -> None:
    cloud = launch(fleet(host("h1", [gpu(1)]), host("h2", [])))
    server_id = boot(cloud)
    result = cloud.reload(fleet(host("h2", [])))
    assert (result["removed"], result["kept"]) == (["h1"], ["h1"])
    status = cloud.client.get(f"{cloud.url}/jetbridge/v1/status").json()
    assert (status["devices"], status["devices_of_down_hosts"]) == ({}, 1)
    refused = cloud.wait(cloud.boot(cloud.flavor("g", {"pci_passthrough:alias": "GPU:1"})), "ERROR")
    assert "ComputeFilter" in refused["fault"]["message"]
    cloud.reload(fleet(host("h1", [gpu(1)]), host("h2", [])))
    assert cloud.owned_addresses(server_id) == ["0000:01:00.0"]
    cloud.act(server_id, "reboot", {"type": "HARD"})
    cloud.wait(server_id, "ACTIVE")


@pytest.mark.direct_hosts("tests the fleet file")
def test_a_wrong_fleet_file_changes_nothing(launch: Launch) -> None:
    cloud = launch(fleet(host("h1", [gpu(1)])))
    before = cloud.resource_snapshot()
    cloud.fleet_file.write_text(
        "hosts: [{name: h1, devices: [{address: nonsense, vendor_id: 10de, product_id: 1eb8}]}]"
    )
    response = cloud.client.post(f"{cloud.url}/jetbridge/v1/fleet/reload")
    assert response.status_code == 400
    assert "nonsense" in response.text
    assert cloud.resource_snapshot() == before


def test_reload_applies_the_options_of_a_host(launch: Launch) -> None:
    cloud = launch(fleet(host("h1", [gpu(1)], config={"pci": {"device_spec": []}})))
    assert cloud.devices() == {}
    cloud.reload(fleet(host("h1", [gpu(1)], config={"pci": {"device_spec": [T4]}})))
    assert cloud.statuses() == ["available"]
    boot(cloud)


def test_guests_without_devices_avoid_the_numa_node_of_the_gpus(launch: Launch) -> None:
    numa = {"cells": 2, "cpus_per_cell": 4, "memory_mb_per_cell": 16384, "sockets": 2}
    cloud = launch(
        fleet({"name": "h1", "numa": numa, "devices": [gpu(1, numa_node=0), gpu(2, numa_node=0)]}),
        Settings(cpu_allocation_ratio=1.0),
    )
    plain = cloud.flavor("plain", {"hw:numa_nodes": "1"})
    ids = [cloud.boot(plain, f"p{number}") for number in range(3)]
    for server_id in ids:
        cloud.wait(server_id, "ACTIVE")
    cells = [row[0] for row in cloud.sql("SELECT numa_topology FROM instance_extra")]
    assert all('"host_cell":1' in text for text in cells), cells
    boot(cloud, "GPU:2")


def test_read_only_routes_change_nothing(launch: Launch) -> None:
    cloud = launch(fleet(host("h1", [gpu(1), gpu(2)])))
    boot(cloud)
    before = cloud.resource_snapshot()
    for path in ("devices", "pools", "hosts", "servers", "scan?host=h1", "status"):
        response = cloud.client.get(f"{cloud.url}/jetbridge/v1/{path}")
        assert response.status_code == 200, f"{path}: {response.text}"
    assert cloud.resource_snapshot() == before
