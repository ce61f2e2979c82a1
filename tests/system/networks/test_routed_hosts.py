"""What the routed network tells its hosts, and when. tests/guest/test_routed_packets.py shows what they make of it."""

import json
import sqlite3
from contextlib import closing
from dataclasses import replace

import pytest

from jetbridge.cli.main import run
from jetbridge.db.snapshot import keep_revocations
from jetbridge.model.fleet import FailSpec
from jetbridge.model.networks.host_network import FilterRule, tap_name
from jetbridge.model.networks.routed import HOST_NETWORK
from tests.system.support.cloud import fleet, host
from tests.system.support.joined import JoinedCloud
from tests.system.support.teams import Teams, with_users

pytestmark = [pytest.mark.all_in_one, pytest.mark.slow]

HOSTS = fleet(host("h1", []), host("h2", []))


@pytest.fixture
def cloud(tmp_path):
    cloud = JoinedCloud(tmp_path)
    cloud.write_fleet(HOSTS)
    try:
        cloud.start()
        cloud.small = cloud.flavor("small", {})
        yield cloud
    finally:
        cloud.stop()


def command(cloud, capsys, *words, status=0):
    capsys.readouterr()
    assert run([*words, "--url", cloud.url]) == status
    return "".join(capsys.readouterr())


def adopt(cloud, **body):
    response = cloud.client.post(f"{cloud.url}/jetbridge/v1/network/adopt", json=body)
    assert response.is_success, response.text
    return response.json()


def boot(cloud, host_name, network="default"):
    server = cloud.boot(cloud.small, networks=[{"uuid": network}], host=host_name)
    assert cloud.wait(server, "ACTIVE", "ERROR").get("fault") is None
    return server


def address(cloud, server):
    ((entry,),) = cloud.show(server)["addresses"].values()
    return entry["addr"]


def state(cloud, host_name):
    return cloud.hypervisor(host_name)._machine.routed


def directory(cloud, host_name):
    return {each: member.host for each, member in state(cloud, host_name).directory.items()}


def calls(cloud, host_name, *names):
    journal = map(json.loads, cloud.hypervisor(host_name).journal_path.read_text().splitlines())
    return [each["call"] for each in journal if each["call"] in names]


def network_request(cloud, method, path, body=None):
    response = cloud.client.request(method, f"{cloud.url}/network/v2.0{path}", json=body)
    assert response.is_success, response.text
    return response.json() if response.content else None


@pytest.mark.ci
def test_hosts_follow_boots_rules_moves_and_a_revocation_without_a_periodic_pass(cloud, capsys):
    cloud.deadline = 30  # shorter than the time between passes
    assert adopt(cloud)["hosts"] == [{"host": "h1", "problem": None}, {"host": "h2", "problem": None}]
    first = boot(cloud, "h1")
    assert calls(cloud, "h1", "define_domain", "apply_network", "start_domain")[-2:] == [
        "apply_network",
        "start_domain",
    ]
    (port,) = state(cloud, "h1").local.ports
    xml = next(iter(cloud.domains("h1").values()))["xml"]
    assert HOST_NETWORK in xml
    assert tap_name(port.mac) in xml
    assert "filterref" not in xml
    second = boot(cloud, "h2")
    both = {address(cloud, first): "h1", address(cloud, second): "h2"}
    cloud.until(lambda: directory(cloud, "h1") == directory(cloud, "h2") == both, "both hosts know both guests")

    rule = {"security_group_id": port.groups[0], "direction": "ingress", "protocol": "tcp"}
    rule |= {"port_range_min": 22, "port_range_max": 22}
    network_request(cloud, "POST", "/security-group-rules", {"security_group_rule": rule})
    for name in ("h1", "h2"):
        cloud.until(
            lambda name=name: FilterRule(False, 6, 22, 22) in state(cloud, name).local.rules[port.groups[0]], name
        )

    cloud.act(first, "migrate")
    cloud.wait(first, "VERIFY_RESIZE")
    assert (address(cloud, first), state(cloud, "h1").local.ports) == (port.address, ())
    assert port in state(cloud, "h2").local.ports
    assert cloud.hypervisor("h1").dhcp.subnet(HOST_NETWORK).reservations == {}
    assert cloud.hypervisor("h2").dhcp.subnet(HOST_NETWORK).reservations[port.address] == port.mac

    assert state(cloud, "h2").peers.keys() == {"h1"}
    database, backup = cloud.state / "jetbridge.sqlite3", cloud.folder / "backup.sqlite3"
    with closing(sqlite3.connect(database)) as conn:
        conn.execute("VACUUM INTO ?", [str(backup)])
    command(cloud, capsys, "hosts", "revoke", "h1")
    assert keep_revocations(backup, database) == ["h1"]
    with closing(sqlite3.connect(backup)) as conn:
        assert conn.execute("SELECT host FROM wireguard_peers").fetchall() == [("h2",)]
    cloud.until(lambda: not state(cloud, "h2").peers, "h2 has dropped h1")
    assert len(state(cloud, "h2").machines.addresses) == 2  # its services stay out of reach


def test_a_host_that_was_away_catches_up_and_a_failing_one_starts_no_guest(cloud):
    adopt(cloud)
    stopped = boot(cloud, "h2")
    cloud.act(stopped, "os-stop")
    cloud.wait(stopped, "SHUTOFF")
    cloud.stop_host("h2")
    other = boot(cloud, "h1")
    cloud.start_host("h2")
    cloud.wait_connected("h2")
    assert directory(cloud, "h2") == {address(cloud, other): "h1", address(cloud, stopped): "h2"}
    machine = cloud.hypervisor("h2")._machine
    failure = FailSpec(call="apply_network", error="nft failed")
    machine.spec = replace(machine.spec, simulate=replace(machine.spec.simulate, fail=(failure,)))
    cloud.act(stopped, "os-start")
    cloud.wait(stopped, "SHUTOFF")
    assert calls(cloud, "h2", "start_domain") == ["start_domain"]
    cloud.update_resources("h2")
    findings = cloud.client.get(f"{cloud.url}/jetbridge/v1/hosts/h2/doctor").json()["findings"]
    assert ["nft failed" in each["cause"] for each in findings if each["code"] == "network.update"] == [True]


def test_adoption_keeps_existing_servers(cloud, capsys):
    old = boot(cloud, "h1")
    before = address(cloud, old), cloud.domains("h1")
    assert "overlaps the route of host h1" in command(
        cloud, capsys, "network", "adopt", "--subnet=172.24.0.0/20", status=1
    )
    printed = command(cloud, capsys, "network", "adopt")
    assert "is now routed: 10.213.0.0/16, on 2 hosts." in printed
    assert "1 port stays on libvirt's network" in printed
    assert (address(cloud, old), cloud.domains("h1")) == before
    assert adopt(cloud, subnet="10.50.0.0/20")["changed"]
    assert address(cloud, boot(cloud, "h1")).startswith("10.50.")
    assert address(cloud, boot(cloud, "h2", "libvirt-default")).startswith("192.168.122.")
    assert "so its subnet cannot change" in command(cloud, capsys, "network", "adopt", "--subnet=10.9.0.0/16", status=1)
    assert "is already routed: 10.50.0.0/20" in command(cloud, capsys, "network", "adopt")

    (port,) = network_request(cloud, "GET", f"/ports?device_id={old}")["ports"]
    assert cloud.client.delete(f"/servers/{old}/os-interface/{port['id']}").is_success
    cloud.until(lambda: not cloud.wait(old, "ACTIVE")["addresses"], "the port is detached")
    new = network_request(
        cloud, "POST", "/ports", {"port": {"network_id": "default", "mac_address": port["mac_address"]}}
    )
    attached = cloud.client.post(
        f"/servers/{old}/os-interface", json={"interfaceAttachment": {"port_id": new["port"]["id"]}}
    )
    assert attached.is_success, attached.text
    assert calls(cloud, "h1", "apply_network", "attach_device")[-2:] == ["apply_network", "attach_device"]
    assert (address(cloud, old), port["mac_address"]) in {
        (each.address, each.mac) for each in state(cloud, "h1").local.ports
    }


def test_doctor_warns_where_projects_share_an_unfiltered_network(launch, tmp_path):
    team = Teams(launch(fleet(host("h1", [])), with_users(tmp_path)))
    flavor = team.cloud.flavor("small", {})

    def is_warned_after_a_boot_by(user):
        team.boot(flavor, user, networks="auto")
        return "network.shared" in {
            each["code"] for each in team.ok("GET", "/jetbridge/v1/hosts/h1/doctor")["findings"]
        }

    assert list(map(is_warned_after_a_boot_by, ("ana", "ali", "bo"))) == [False, False, True]
