"""Security groups, ports and floating IPs of servers on the routed network, in every state of a server."""

import json

import pytest

from jetbridge.cli.main import run
from jetbridge.cli.shared.failures import NOT_FOUND, USAGE
from jetbridge.model.networks.routed import LIBVIRT_DEFAULT_ID, NETWORK_ID, SUBNET_ID
from tests.system.support import routed
from tests.system.support.clients import openstack_client
from tests.system.support.cloud import running
from tests.system.support.queues import RELEASE, WAIT, gpus
from tests.system.support.routed import API, ROUTED, Members, enforced
from tests.system.support.teams import host_of, with_users

pytestmark = pytest.mark.all_in_one

OLD = {"OpenStack-API-Version": "compute 2.35"}


@pytest.fixture(scope="module")
def shared(tmp_path_factory):
    folder = tmp_path_factory.mktemp("groups")
    with running(folder, routed.two_hosts(), with_users(folder)) as cloud:
        team = Members(cloud)
        team.small, team.gpu = cloud.flavor("small", {}), cloud.flavor("gpu", gpus(1) | WAIT | RELEASE)
        team.old = team.boot(team.small, networks="auto", security_groups=[{"name": "default"}])["id"]
        team.before_adoption = team.create(team.small, networks="auto", security_groups=[{"name": team.group("early")}])
        team.spare_port = team.add("port", network_id=LIBVIRT_DEFAULT_ID)["id"]
        routed.adopt(cloud)
        team.lan = team.offer("172.27.255.200", "172.27.255.209")["network_id"]
        yield team


@pytest.fixture
def team(shared):
    yield shared
    for server in shared.ok("GET", "/servers?all_tenants=1")["servers"]:
        if server["id"] != shared.old:
            shared.delete(server)
    for floating in shared.listed("floatingips", user="admin"):
        shared.ok("DELETE", f"{API}/floatingips/{floating['id']}")


def test_a_server_from_before_the_routed_network_keeps_its_unfiltered_port(team):
    assert team.before_adoption.status_code == 400
    assert "jetbridge network adopt" in team.before_adoption.text
    port, shown = team.listed("ports", f"device_id={team.old}")[0], team.cloud.show(team.old)
    assert (port["network_id"], port["binding:vif_details"]) == (LIBVIRT_DEFAULT_ID, {"port_filter": False})
    assert (list(shown["addresses"]), shown["security_groups"]) == (["libvirt-default"], [{"name": "default"}])
    assert "is not filtered" in team.change_group("add", team.old, "early").text
    floating = team.add("floatingip", floating_network_id=team.lan)["id"]
    team.refusal(404, "PUT", f"{API}/floatingips/{floating}", {"floatingip": {"port_id": port["id"]}}, "ana")
    assert [each["name"] for each in team.listed("networks")] == ["default", "lan"]
    assert team.create(team.small, networks=[{"uuid": LIBVIRT_DEFAULT_ID}]).status_code == 400
    assert "libvirt-default, which is not shared" in team.create(team.small, networks=[{"port": team.spare_port}]).text
    team.ok("DELETE", f"{API}/ports/{team.spare_port}")
    team.cloud.act(team.old, "reboot", {"type": "HARD"})
    assert team.cloud.wait(team.old, "ACTIVE")["addresses"] == shown["addresses"]


def test_a_servers_groups_are_shown_changed_and_kept_from_deletion(team):
    web = team.group("web", 80)
    server = team.boot(team.small, networks="auto", security_groups=[{"name": "web"}])["id"]
    assert (team.groups_of(server), enforced(team.cloud, server).groups) == (["web"], (web,))
    assert team.listed("ports", f"device_id={server}")[0]["binding:vif_details"] == {"port_filter": True}
    (shown,) = team.ok("GET", f"/servers/{server}/os-security-groups", user="ana")["security_groups"]
    assert [rule["from_port"] for rule in shown["rules"]] == [80]
    assert "in use" in team.refusal(409, "DELETE", f"{API}/security-groups/{web}", user="ana")
    assert team.change_group("add", server, team.group("foreign", user="bo"), "admin").status_code == 400
    assert team.change_group("add", server, "default").status_code == 202
    assert team.groups_of(server) == ["default", "web"]
    assert [team.change_group("remove", server, name).status_code for name in ("web", "web", "default")] == [
        202,
        404,
        202,
    ]
    assert (team.groups_of(server), enforced(team.cloud, server).groups) == ([], ())
    team.ok("DELETE", f"{API}/security-groups/{web}", user="ana")


def test_the_groups_of_a_waiting_server_can_change_and_apply_when_it_is_built(team):
    holders = [team.boot(team.gpu) for _ in range(2)]
    later, wish = team.group("later"), [{"uuid": NETWORK_ID, "fixed_ip": "10.0.7.7"}]
    grouped, closed = (team.create(team.gpu, networks=each).json()["server"]["id"] for each in (wish, "auto"))
    assert (team.groups_of(grouped), team.listed("ports", f"device_id={grouped}")) == (["default"], [])
    team.change_group("add", grouped, "later")
    for server in (grouped, closed):
        assert team.change_group("remove", server, "default").status_code == 202
    assert "not built yet" in team.refusal(409, "DELETE", f"{API}/security-groups/{later}", user="ana")
    taken = {"port": {"network_id": NETWORK_ID, "fixed_ips": [{"ip_address": "10.0.7.7"}]}}
    team.refusal(409, "POST", f"{API}/ports", taken, "bo")
    for holder in holders:
        team.delete(holder)
    for server in (grouped, closed):
        team.cloud.wait(server, "ACTIVE")
    assert [enforced(team.cloud, each).groups for each in (grouped, closed)] == [(later,), ()]
    assert team.addresses(grouped) == {"fixed": "10.0.7.7"}


@pytest.mark.slow
def test_address_groups_and_floating_ip_follow_a_server_everywhere(team):
    cloud, group = team.cloud, team.group("follows", 22)
    server = team.boot(team.gpu, networks=ROUTED, security_groups=[{"name": group}])["id"]
    floating = team.add("floatingip", floating_network_id=team.lan, port_id=team.port_of(server)["id"])
    expected = {"fixed": floating["fixed_ip_address"], "floating": "172.27.255.200"}
    hosts = set()
    for action, argument, status in (
        ("migrate", None, "VERIFY_RESIZE"),
        ("confirmResize", None, "ACTIVE"),
        ("os-stop", None, "SHUTOFF"),
        ("os-start", None, "ACTIVE"),
        ("shelve", None, "SHELVED_OFFLOADED"),
        ("unshelve", {"host": "h1"}, "ACTIVE"),
        ("migrate", None, "VERIFY_RESIZE"),
        ("revertResize", None, "ACTIVE"),
        ("rebuild", {"imageRef": team.image}, "ACTIVE"),
    ):
        cloud.act(server, action, argument)
        hosts.add(host := host_of(cloud.wait(server, status)))
        port = enforced(cloud, server)
        assert (team.addresses(server), port.host, port.groups) == (expected, host, (group,)), action
        assert (port.address, port.floating_ip) == tuple(expected.values())
    assert hosts == {"h1", "h2", None}
    (listed,) = team.ok("GET", "/os-floating-ips", user="ana", headers=OLD)["floating_ips"]
    assert (listed["instance_id"], listed["ip"], listed["pool"]) == (server, "172.27.255.200", "lan")
    team.delete({"id": server})
    assert [(each["port_id"], each["status"]) for each in team.listed("floatingips")] == [(None, "DOWN")]
    team.ok("DELETE", f"{API}/security-groups/{group}", user="ana")


def test_a_server_without_a_network_takes_only_the_default_group(team):
    refused = team.create(team.small, networks="none", security_groups=[{"name": "early"}])
    assert refused.status_code == 400
    assert "early would have no effect" in refused.text
    assert team.boot(team.small, networks="none", security_groups=[{"name": "default"}])["addresses"] == {}


def test_a_port_keeps_its_address_groups_and_floating_ip_between_servers(team):
    group = team.group("kept")
    port = team.add("port", network_id=NETWORK_ID, fixed_ips=[{"subnet_id": SUBNET_ID}], security_groups=[group])
    floating = team.add("floatingip", floating_network_id=team.lan, port_id=port["id"])["floating_ip_address"]
    expected = {"fixed": port["fixed_ips"][0]["ip_address"], "floating": floating}
    nics = [{"port": port["id"]}]
    assert "would have no effect" in team.create(team.small, networks=nics, security_groups=[{"name": "early"}]).text
    first = team.boot(team.small, networks=nics, security_groups=[{"name": "default"}, {"name": "kept"}])
    assert (team.addresses(first["id"]), team.groups_of(first["id"])) == (expected, ["kept"])
    readdressed = {"port": {"fixed_ips": [{"ip_address": "10.0.9.9"}]}}
    team.refusal(409, "PUT", f"{API}/ports/{port['id']}", readdressed, "ana")
    team.delete(first)
    second = team.boot(team.small)["id"]
    attached = team.ok(
        "POST", f"/servers/{second}/os-interface", {"interfaceAttachment": {"port_id": port["id"]}}, "ana"
    )
    assert (attached["interfaceAttachment"]["fixed_ips"], team.addresses(second)) == (port["fixed_ips"], expected)


def test_the_port_quota_counts_the_ports_that_servers_will_get(team):
    team.limit("=speech", port=2)
    assert "port" in team.create(team.small, "bo", networks="auto", min_count=3).text
    server = team.boot(team.small, "bo", networks=ROUTED * 2)["id"]
    team.refusal(403, "POST", f"/servers/{server}/os-interface", {"interfaceAttachment": {"net_id": NETWORK_ID}}, "bo")
    team.limit("=speech", port=None)


def test_a_server_cannot_be_put_on_the_external_network_or_a_foreign_address(team):
    assert "floating ip create lan" in team.create(team.small, networks=[{"uuid": team.lan}]).text
    for address in ("10.0.0.1", "172.27.255.200", "fd00::1"):
        assert "10.0.0.2 to" in team.create(team.small, networks=[{"uuid": NETWORK_ID, "fixed_ip": address}]).text


def test_older_clients_can_read_the_compute_apis_lists(team):
    assert team.ok("GET", "/os-floating-ip-pools", user="bo", headers=OLD) == {"floating_ip_pools": [{"name": "lan"}]}
    groups = team.ok("GET", "/os-security-groups", user="bo", headers=OLD)["security_groups"]
    assert {rule["group"]["name"] for rule in groups[0]["rules"]} == {"default"}
    team.refusal(404, "GET", "/os-security-groups", user="bo")
    team.refusal(405, "POST", "/os-floating-ips", {}, "bo", headers=OLD)


def test_older_clients_move_a_floating_ip_with_server_actions(team):
    server, other = team.boot(team.small, networks=ROUTED * 2), team.boot(team.small, "bo", networks=ROUTED)["id"]
    floating = team.add("floatingip", floating_network_id=team.lan)
    address, second = {"address": floating["floating_ip_address"]}, server["addresses"]["default"][1]["addr"]

    def act(name, argument, on=server["id"], user="ana", headers=OLD):
        status = team.send("POST", f"/servers/{on}/action", {name: argument}, user, headers=headers).status_code
        return status, team.ok("GET", f"{API}/floatingips/{floating['id']}")["floatingip"]["fixed_ip_address"]

    assert act("addFloatingIp", address, headers={}) == act("addFloatingIp", address, other, "bo") == (404, None)
    assert act("addFloatingIp", address | {"fixed_address": "10.0.9.9"}) == (400, None)
    assert act("removeFloatingIp", address) == (409, None)
    assert act("addFloatingIp", address | {"fixed_address": second}) == (202, second)
    assert act("removeFloatingIp", address) == (202, None)
    assert act("addFloatingIp", address) == (202, server["addresses"]["default"][0]["addr"])


@pytest.mark.slow
def test_an_admin_offers_addresses_and_allows_host_services(team, capsys):
    def command(*words, user="admin", code=0):
        result = run(["network", *words, "--url", team.cloud.url, "--user", user, "--password", "secret"])
        out, err = capsys.readouterr()
        assert result == code, err
        return json.loads(out) if "--json" in words else out + err

    assert command("offer", "172.27.255.9", "--network", "lab", "--json")["size"] == 1
    command("allow", "tcp/2049", "--host", "h1", "--project", "vision", "--description", "NFS")
    command("allow", "udp/8000-8010")
    assert "already" in command("allow", "udp/8000-8010", code=1)
    command("allow", "tcp/1", "--host", "h9", code=NOT_FOUND)
    command("allow", "nfs", code=USAGE)
    assert "from 1 to 65535" in command("allow", "tcp/0", code=USAGE)
    assert [(each.port_min, each.host) for each in routed.state(team.cloud).allowances] == [(2049, "h1"), (8000, None)]
    shown = command("show", user="ana")
    assert [each in shown for each in ("172.27.255.200-172.27.255.209", "tcp/2049", "h1")] == [True, True, False]
    assert "tcp/2049" not in command("show", user="bo")
    floating = team.add("floatingip", floating_network_id="lab")["id"]
    assert "172.27.255.9" in command("withdraw", "172.27.255.9", code=1)
    team.ok("DELETE", f"{API}/floatingips/{floating}")
    for words in (("withdraw", "172.27.255.9"), ("deny", "tcp/2049"), ("deny", "udp/8000-8010")):
        command(*words)
        command(*words, code=NOT_FOUND)
    assert (routed.state(team.cloud).allowances, team.listed("networks", "name=lab")) == ((), [])


@pytest.mark.slow
def test_the_openstack_client_and_sdk_manage_groups_and_floating_ips(launch):
    import openstack

    cloud = launch(routed.two_hosts())
    routed.adopt(cloud)
    cloud.flavor("small", {})
    with openstack_client(cloud) as client:

        def do(line):
            return client.ok(*line.split())

        do("network create --external lan")
        do(
            "subnet create --network lan --subnet-range 172.27.255.0/24 --allocation-pool start=172.27.255.200,end=172.27.255.209 s"
        )
        do("security group create web --tag keep")
        do("security group rule create web --protocol tcp --dst-port 8888 --remote-ip 172.27.255.0/24")
        do("security group rule create web --protocol icmp --icmp-type 8 --remote-group default")
        assert "8888:8888" in do("security group rule list web --long")
        assert "web" in do("security group list --tags keep")
        do(f"server create --flavor small --image {cloud.image()} --network default --security-group web vm")
        server = cloud.wait(client.json("server", "show", "vm")["id"], "ACTIVE")["id"]
        do("server add security group vm default")
        do("server remove security group vm web")
        do("floating ip create lan")
        do("server add floating ip vm 172.27.255.200")
        assert client.json("server", "show", "vm")["addresses"]["default"][1] == "172.27.255.200"
        assert "172.27.255.200" in do("floating ip list --long --network lan")
        do("server remove floating ip vm 172.27.255.200")
        do("port create --network default --fixed-ip subnet=default --security-group web --tag a p")
        do("port set --no-security-group --tag b p")
        assert "10.0." in do("port list --long --any-tags b,c --fixed-ip subnet=default")
        assert client.json("port", "list", "--any-tags", "no-such-tag") == []
        project = cloud.show(server)["tenant_id"]
        do(f"quota set --floating-ips 1 --secgroups 5 {project}")
        assert "floatingip" in client.refused("floating", "ip", "create", "lan")
        assert "floating_ips" in do("quota show --network --usage")
    config = openstack.config.OpenStackConfig(config_files=[str(cloud.state / "clouds.yaml")])
    with openstack.connection.Connection(config=config.get_one("jetbridge", private=False)) as sdk:
        sdk.add_auto_ip(sdk.get_server(server), wait=True)
        assert sdk.get_server(server).interface_ip == "172.27.255.200"
