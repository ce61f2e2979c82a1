"""Security groups, subnets, floating IPs, tags, filters and quotas in the embedded Network API."""

from __future__ import annotations

from functools import partial

import pytest

from jetbridge.api.network import routes as network
from jetbridge.config.settings import Settings
from jetbridge.db import host_addresses, routed, routed_state
from jetbridge.model.context import ADMIN_ID
from jetbridge.model.networks.routed import NETWORK_ID, SUBNET_ID, HostAddress
from tests.unit.api.app import open_api

API = "/network/v2.0"
H1 = [HostAddress("192.0.2.10", 24), HostAddress("192.0.2.254", is_gateway=True)]


class Client:
    def __init__(self, api):
        self.api, self.database = api, api.services.database

    def send(self, method, path, body=None, status=200):
        response = self.api.request(method, f"{API}/{path}", json=body)
        assert response.status_code == status, response.text
        return response.json()["NeutronError"]["message"] if status >= 400 else response.content and response.json()

    def add(self, noun, status=201, **fields):
        reply = self.send("POST", f"{noun.replace('_', '-')}s", {noun: fields}, status)
        return reply[noun] if status == 201 else reply

    def change(self, noun, key, status=200, **fields):
        reply = self.send("PUT", f"{noun.replace('_', '-')}s/{key}", {noun: fields}, status)
        return reply[noun] if status == 200 else reply

    def names(self, collection, query):
        return "".join(each["name"] for each in self.send("GET", f"{collection}?{query}")[collection.replace("-", "_")])

    def rule(self, group, status=201, **fields):
        return self.add("security_group_rule", status, **{"security_group_id": group, "direction": "ingress", **fields})

    def offer(self, first, last, status=201, **fields):
        pools = [{"start": first, "end": last}]
        return self.add(
            "subnet", status, **{"network_id": "lan", "cidr": "192.0.2.0/24", "allocation_pools": pools, **fields}
        )

    def state(self):
        with self.database.read() as conn:
            return routed_state.read(conn)


@pytest.fixture
def client(tmp_path):
    with open_api(tmp_path, [network.router], settings=Settings(security_group_rules_per_project=30)) as api:
        api.services.database.write(partial(routed.create, cidr="10.77.0.0/16"))
        api.services.database.write(partial(host_addresses.replace, host="h1", addresses=H1))
        client = Client(api)
        client.add("network", name="lan", **{"router:external": True})
        yield client


def ports(first, last):
    return {"port_range_min": first, "port_range_max": last}


def test_every_project_has_a_default_group_and_a_new_group_allows_only_egress(client):
    (default,) = client.send("GET", "security-groups")["security_groups"]
    rules = {(each["direction"], each["remote_group_id"]) for each in default["security_group_rules"]}
    assert (default["name"], rules) == ("default", {("egress", None), ("ingress", default["id"])})
    group = client.add("security_group", name="web", description="d", stateful=True)
    assert [each["direction"] for each in group["security_group_rules"]] == ["egress"] * 2
    assert client.change("security_group", group["id"], name="www")["description"] == "d"
    client.add("security_group", 409, name="Default")
    client.change("security_group", group["id"], 409, name="default")
    client.change("security_group", default["id"], 409, name="other")
    assert "stateless" in client.add("security_group", 400, name="x", stateful=False)


def test_rules_read_back_and_reach_the_hosts_normalised(client):
    group = client.add("security_group", name="web")["id"]
    for given, changed in (
        ({"protocol": "TCP", **ports("22", 23), "description": "ssh"}, {"protocol": "tcp", "port_range_min": 22}),
        ({"protocol": 17, **ports(1, 65535)}, {"protocol": "17"}),
        ({"protocol": "icmp", **ports(0, 0)}, {}),
        ({"protocol": "icmp", **ports(8, None)}, {}),
        ({"protocol": "icmp", "ethertype": "ipv6"}, {"protocol": "ipv6-icmp", "ethertype": "IPv6"}),
        ({"protocol": "any", "remote_ip_prefix": "192.0.2.7"}, {"protocol": None, "remote_ip_prefix": "192.0.2.7/32"}),
        ({"protocol": "vrrp", "remote_ip_prefix": "192.0.2.7/24"}, {"normalized_cidr": "192.0.2.0/24"}),
        ({"remote_group_id": group, "remote_ip_prefix": ""}, {"remote_ip_prefix": None}),
    ):
        rule = client.rule(group, **given)
        assert (given | changed).items() <= rule.items()
        assert client.send("GET", f"security-group-rules/{rule['id']}")["security_group_rule"] == rule
    assert [each.remote_prefix for each in client.state().rules[group] if each.protocol_number == 112] == [
        "192.0.2.0/24"
    ]


def test_an_invalid_rule_is_refused_with_its_field(client):
    group = client.add("security_group", name="web")["id"]
    for given, word in (
        ({"direction": "in"}, "direction"),
        ({"protocol": "256"}, "protocol"),
        ({"protocol": "tcp; drop"}, "protocol"),
        ({"protocol": "ipv6-icmp"}, "ethertype IPv6"),
        (ports(22, 22), "needs tcp"),
        ({"protocol": "gre", **ports(22, 22)}, "needs tcp"),
        *(({"protocol": "tcp", **ports(*each)}, "port_range_min") for each in ((0, 1), (2, 1), (1, None), (1, 65536))),
        ({"protocol": "icmp", **ports(None, 0)}, "needs its type"),
        ({"protocol": "icmp", **ports(8, 256)}, "0 to 255"),
        ({"remote_ip_prefix": "192.0.2.0/33"}, "remote_ip_prefix"),
        ({"remote_ip_prefix": "fe80::1%x", "ethertype": "IPv6"}, "remote_ip_prefix"),
        ({"remote_ip_prefix": "::/0"}, "ethertype IPv6"),
        ({"remote_ip_prefix": "192.0.2.0/24", "remote_group_id": group}, "either"),
        ({"remote_address_group_id": "x"}, "address groups"),
    ):
        assert word in client.rule(group, 400, **given), given
    foreign = client.add("security_group", name="web", project_id="other")["id"]
    client.rule(group, 404, remote_group_id=foreign)
    client.add("port", 404, network_id=NETWORK_ID, security_groups=[foreign])


def test_a_duplicate_is_a_conflict_and_a_bulk_request_is_atomic(client):
    group = client.add("security_group", name="web")["id"]
    first = client.rule(group, protocol="tcp")["id"]
    assert f"Rule id is {first}" in client.rule(
        group, 409, protocol="6", remote_ip_prefix="0.0.0.0/0", **ports(1, 65535)
    )

    def bulk(numbers, status):
        rules = [{"security_group_id": group, "direction": "ingress", "protocol": each} for each in numbers]
        return client.send("POST", "security-group-rules", {"security_group_rules": rules}, status)

    bulk([17, 6], 409)
    bulk([17, "udp"], 409)
    assert "security_group_rules_per_project" in bulk(range(100, 130), 403)
    assert len(client.state().rules[group]) == 3
    assert [each["protocol"] for each in bulk([47, 17], 201)["security_group_rules"]] == ["47", "17"]


def test_deleting_a_group_deletes_the_rules_that_name_it(client):
    web, admins = (client.add("security_group", name=name)["id"] for name in ("web", "admins"))
    client.rule(web, remote_group_id=admins)
    client.send("DELETE", f"security-groups/{admins}", status=204)
    assert [each.direction for each in client.state().rules[web]] == ["egress"] * 2


def test_a_port_has_its_address_and_the_default_group_from_its_creation(client):
    (subnet,) = client.send("GET", f"subnets?network_id={NETWORK_ID}")["subnets"]
    assert (subnet["cidr"], subnet["gateway_ip"]) == ("10.77.0.0/16", "10.77.0.1")
    assert client.send("GET", "networks/default")["network"]["subnets"] == [SUBNET_ID]
    port = client.add("port", network_id=NETWORK_ID, device_owner="mine", allowed_address_pairs=None, device_id="")
    (fixed,), (default,) = port["fixed_ips"], client.send("GET", "security-groups")["security_groups"]
    assert (fixed["subnet_id"], port["security_groups"], port["device_owner"]) == (SUBNET_ID, [default["id"]], "mine")
    assert client.change("port", port["id"], fixed_ips=[{"subnet_id": SUBNET_ID}], name="p")["fixed_ips"] == [fixed]
    client.add("port", 409, network_id=NETWORK_ID, fixed_ips=[fixed])
    client.change(
        "port", port["id"], fixed_ips=[{"ip_address": "10.77.1.1"}], security_groups=None, admin_state_up=False
    )
    given = client.state().ports[port["id"]]
    assert (given.address, given.groups, given.enabled) == ("10.77.1.1", (), False)
    assert client.add("port", network_id=NETWORK_ID, fixed_ips=[fixed], security_groups=[])["security_groups"] == []
    for refused in (
        {"fixed_ips": []},
        {"fixed_ips": [fixed, fixed]},
        {"fixed_ips": [{"ip_address": "10.77.0.1"}]},
        {"port_security_enabled": False},
        {"binding:vnic_type": "direct"},
        {"allowed_address_pairs": [{"ip_address": "10.77.0.9"}]},
    ):
        client.add("port", 400, network_id=NETWORK_ID, **refused)
        client.change("port", port["id"], 400, **refused)
    client.add("port", 400, network_id="lan")


def test_an_unfiltered_port_takes_only_the_default_group(client):
    client.add("network", name="data")
    assert "not filtered" in client.add(
        "port", 400, network_id="data", security_groups=[client.add("security_group")["id"]]
    )
    port = client.add("port", network_id="data", security_groups=["default"])
    assert (len(port["security_groups"]), port["binding:vif_details"]) == (1, {"port_filter": False})
    assert client.state().ports == {}


def test_the_routed_network_and_its_names_are_protected(client):
    client.send("DELETE", "networks/default", status=403)
    client.send("DELETE", f"subnets/{SUBNET_ID}", status=403)
    assert "external" in client.offer("192.0.2.20", "192.0.2.29", 400, network_id="default")
    for name in ("default", "libvirt-default", "jetbridge-routed"):
        client.add("network", 409, name=name)
    assert client.change("network", "default", description="d", mtu=1500)["subnets"] == [SUBNET_ID]
    client.change("network", "default", 400, **{"router:external": True})


def test_an_offer_must_hold_only_spare_addresses_of_a_hosts_lan(client):
    client.offer("192.0.2.20", "192.0.2.29")
    for first, last, fields, status, word in (
        ("192.0.2.5", "192.0.2.15", {}, 400, "an address of host h1"),
        ("192.0.2.250", "192.0.2.254", {}, 400, "the gateway of host h1"),
        ("192.0.2.1", "192.0.2.2", {}, 400, "the subnet's gateway"),
        ("192.0.2.29", "192.0.2.30", {}, 409, "offered already"),
        ("192.0.2.40", "192.0.2.30", {}, 400, "lowest first"),
        ("192.0.2.255", "192.0.2.255", {}, 400, "host addresses"),
        ("192.0.2.255", "192.0.2.255", {"cidr": "192.0.0.0/16"}, 400, "No host is on"),
        ("198.51.100.5", "198.51.100.6", {"cidr": "198.51.100.0/24"}, 400, "No host is on"),
        ("10.77.1.5", "10.77.1.6", {"cidr": "10.77.1.0/24"}, 400, "guests' own subnet"),
        ("169.254.1.5", "169.254.1.6", {"cidr": "169.254.0.0/16"}, 400, "link-local"),
        ("172.16.1.1", "172.16.200.1", {"cidr": "172.16.0.0/16"}, 400, "At most 4096"),
        ("192.0.2.40", "192.0.2.41", {"allocation_pools": []}, 400, "allocation_pools"),
        ("192.0.2.40", "192.0.2.41", {"enable_dhcp": True}, 400, "enable_dhcp"),
    ):
        assert word in client.offer(first, last, status, **fields)


def test_a_floating_ip_is_allocated_moved_and_freed(client):
    subnet = client.offer("192.0.2.20", "192.0.2.22")["id"]
    taken = [*H1, HostAddress("192.0.2.20", 24)]
    client.database.write(partial(host_addresses.replace, host="h1", addresses=taken))
    one, two = (client.add("port", network_id=NETWORK_ID)["id"] for _ in range(2))
    new = partial(client.add, "floatingip", floating_network_id="lan")
    first, second = new(port_id=one), new(subnet_id=subnet, description="d")
    assert [each["floating_ip_address"] for each in (first, second)] == ["192.0.2.21", "192.0.2.22"]
    assert "No more IP addresses" in new(status=409)
    new(status=400, floating_ip_address="192.0.2.99")
    new(status=400, floating_network_id=NETWORK_ID)
    client.change("floatingip", second["id"], 409, port_id=one)
    client.change("floatingip", second["id"], 400, port_id=two, fixed_ip_address="10.77.0.2")
    client.change(
        "floatingip", second["id"], 404, port_id=client.add("port", network_id=NETWORK_ID, project_id="x")["id"]
    )
    client.change("floatingip", first["id"], port_id=two)
    assert client.change("floatingip", first["id"], description="kept")["port_id"] == two
    assert [client.state().ports[each].floating_ip for each in (one, two)] == [None, "192.0.2.21"]
    client.change("subnet", subnet, 409, allocation_pools=[{"start": "192.0.2.22", "end": "192.0.2.30"}])
    for path in (f"subnets/{subnet}", "networks/lan"):
        assert "192.0.2.21" in client.send("DELETE", path, status=409)
    client.send("DELETE", f"ports/{two}", status=204)
    assert client.send("GET", "floatingips?status=ACTIVE") == {"floatingips": []}
    for each in (first, second):
        client.send("DELETE", f"floatingips/{each['id']}", status=204)
    client.send("DELETE", "networks/lan", status=204)
    assert client.names("subnets", "") == "default"


def test_quotas_limit_groups_rules_ports_and_floating_ips(client):
    client.offer("192.0.2.20", "192.0.2.29")
    limits, path = (
        {"security_group": 2, "security_group_rule": 7, "floatingip": 1, "port": 1, "router": 0},
        f"quotas/{ADMIN_ID}",
    )
    assert limits.items() <= client.send("PUT", path, {"quota": limits})["quota"].items()
    group = client.add("security_group")["id"]
    client.rule(group)
    assert "security_group:" in client.add("security_group", 403)
    assert "security_group_rule:" in client.rule(group, 403, protocol="tcp")
    for noun, fields in (("floatingip", {"floating_network_id": "lan"}), ("port", {"network_id": NETWORK_ID})):
        client.add(noun, **fields)
        assert f"{noun}:" in client.add(noun, 403, **fields)
    details = client.send("GET", f"{path}/details")["quota"]
    assert {name: details[name]["used"] for name in limits} == limits
    client.send("PUT", path, {"quota": {"port": 0}}, 400)
    client.send("PUT", path, {"quota": {"port": 0, "force": True}})
    client.send("DELETE", path, status=204)
    client.add("port", network_id=NETWORK_ID)


def test_every_kind_of_resource_has_tags(client):
    client.offer("192.0.2.20", "192.0.2.29")
    for collection, key in {
        "networks": NETWORK_ID,
        "subnets": SUBNET_ID,
        "ports": client.add("port", network_id=NETWORK_ID)["id"],
        "security-groups": client.add("security_group")["id"],
        "floatingips": client.add("floatingip", floating_network_id="lan")["id"],
    }.items():
        tags = f"{collection}/{key}/tags"
        client.send("PUT", tags, {"tags": ["b", "a"]})
        client.send("PUT", f"{tags}/c d", status=201)
        client.send("DELETE", f"{tags}/b", status=204)
        client.send("GET", f"{tags}/b", status=404)
        client.send("POST", tags, {"tags": [str(each) for each in range(49)]}, 400)
        listed = client.send("GET", f"{collection}?tags=a&fields=id&fields=tags")
        assert list(listed.values()) == [[{"id": key, "tags": ["a", "c d"]}]]
        client.send("DELETE", tags, status=204)
        assert client.send("GET", tags) == {"tags": []}


def test_lists_are_filtered_sorted_and_paged_as_in_neutron(client):
    group = client.add("security_group")["id"]
    for number, (name, tags) in enumerate({"a": ["x"], "b": ["x", "y"], "c": ["y"], "d": []}.items()):
        more = {"security_groups": [group], "admin_state_up": False} if name == "c" else {}
        address = {"fixed_ips": [{"ip_address": f"10.77.{number}.9"}], "mac_address": f"fa:16:3e:00:00:0{name}"}
        client.add("port", network_id=NETWORK_ID, name=name, tags=tags, **address, **more)
    for query, expected in {
        "tags=x,y": "b",
        "tags-any=x,y": "abc",
        "tags-any=no-such-tag": "",
        "not-tags=x,y": "acd",
        "not-tags-any=x,y": "d",
        "tags=x&not-tags=y": "a",
        f"security_groups={group}": "c",
        "admin_state_up=False": "c",
        "mac_address=FA-16-3E-00-00-0B": "b",
        "fixed_ips=ip_address=10.77.0.9&fixed_ips=ip_address=10.77.3.9": "ad",
        f"fixed_ips=subnet_id={SUBNET_ID}&fixed_ips=ip_address_substr=.2.": "c",
        "device_id=&name=a&name=d": "ad",
        "qos_policy_id=x": "",
        "changed_since=2100-01-01T00:00:00Z": "",
        "sort_key=admin_state_up&sort_dir=asc&sort_key=name&sort_dir=desc": "cdba",
        "sort_key=name&limit=3&page_reverse=true": "bcd",
    }.items():
        assert client.names("ports", query) == expected, query
    for query in ("nmae=a", "fixed_ips=10.77.0.9", "sort_key=x", "sort_dir=asc", "limit=1&marker=x", "changed_since=x"):
        for collection in ("ports", "networks"):
            client.send("GET", f"{collection}?{query}", status=400)
    first = client.send("GET", "networks?limit=1&fields=name")
    assert client.api.get(first["networks_links"][0]["href"]).json() == {"networks": [{"name": "lan"}]}


def test_a_network_takes_the_fields_that_gophercloud_sends(client):
    segment = {"provider:network_type": "flat", "provider:physical_network": "n1", "provider:segmentation_id": 0}
    fields = {"availability_zone_hints": ["nova"], "tenant_id": "other", "vlan_transparent": False, "mtu": 1500}
    created = client.add("network", name="data", segments=[segment], **fields)
    assert (segment | fields | {"provider:segmentation_id": None}).items() <= created.items()
    client.add("network", 400, name="more", segments=[segment, segment])
