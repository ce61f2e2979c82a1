"""Requests and responses of the embedded Network API."""

from __future__ import annotations

from collections.abc import Iterator
from pathlib import Path
from typing import Any

import bcrypt
import pytest

from jetbridge.api.network import routes as network
from jetbridge.config.settings import Settings
from jetbridge.model.networks.network import network_id
from tests.unit.api.app import Api, open_api

VLAN = {
    "name": "data",
    "provider:network_type": "vlan",
    "provider:physical_network": "n1",
    "provider:segmentation_id": 42,
}


@pytest.fixture
def api(tmp_path: Path) -> Iterator[Api]:
    with open_api(tmp_path, [network.router]) as opened:
        yield opened


def error_message(response: Any, status: int = 400) -> str:
    assert response.status_code == status, response.text
    return str(response.json()["NeutronError"]["message"])


def make_port(api: Api, **more: Any) -> dict[str, Any]:
    api.post("/network/v2.0/networks", json={"network": VLAN})
    response = api.post("/network/v2.0/ports", json={"port": {"network_id": network_id("data"), **more}})
    assert response.status_code == 201, response.text
    created: dict[str, Any] = response.json()["port"]
    return created


@pytest.mark.parametrize("collection", network.COLLECTIONS)
def test_creating_an_unsupported_resource_is_refused_and_points_to_neutron(api: Api, collection: str) -> None:
    assert api.get(f"/network/v2.0/{collection}").json() == {collection.replace("-", "_"): []}
    refused = error_message(api.post(f"/network/v2.0/{collection}", json={collection[:-1]: {"name": "x"}}))
    assert f"there are no {collection} to make" in refused
    assert "[neutron]endpoint_override" in refused


def test_a_network_is_created_listed_updated_and_deleted(api: Api) -> None:
    assert api.get("/network/v2.0/networks").json() == {"networks": []}
    created = api.post("/network/v2.0/networks", json={"network": VLAN})
    assert created.status_code == 201
    shown = created.json()["network"]
    assert {name: shown[name] for name in VLAN} == VLAN
    assert api.get("/network/v2.0/networks?name=data").json()["networks"] == [shown]
    assert api.get("/network/v2.0/networks?name=other").json()["networks"] == []
    changed = api.put(f"/network/v2.0/networks/{shown['id']}", json={"network": {"shared": True, "description": "d"}})
    assert (changed.json()["network"]["shared"], changed.json()["network"]["description"]) == (True, "d")
    assert "already" in error_message(api.post("/network/v2.0/networks", json={"network": VLAN}), 409)
    assert api.delete(f"/network/v2.0/networks/{shown['id']}").status_code == 204
    assert "could not be found" in error_message(api.get(f"/network/v2.0/networks/{shown['id']}"), 404)


@pytest.mark.parametrize(
    ("changes", "words"),
    [
        ({"provider:segmentation_id": 4095}, ["segmentation_id", "4095", "1 to 4094"]),
        ({"provider:segmentation_id": None}, ["segmentation_id", "VLAN"]),
        ({"provider:physical_network": None}, ["physical_network", "name the physical network"]),
        ({"provider:network_type": "flat"}, ["segmentation_id", "leave it out"]),
        ({"provider:network_type": "vxlan"}, ["physical_network", "leave it out"]),
        ({"provider:network_type": "token-ring"}, ["network_type", "token-ring"]),
        ({"name": ""}, ["name"]),
        ({"admin_state_up": False}, ["admin_state_up"]),
        ({"vlan_transparent": True}, ["vlan_transparent"]),
    ],
)
def test_an_invalid_network_is_refused_with_the_field(api: Api, changes: dict[str, Any], words: list[str]) -> None:
    text = error_message(api.post("/network/v2.0/networks", json={"network": {**VLAN, **changes}}))
    assert [word for word in words if word not in text] == []


def test_a_port_is_created_listed_updated_and_deleted(api: Api) -> None:
    wanted = {
        "name": "p",
        "binding:vnic_type": "direct",
        "binding:profile": {"trusted": "true"},
        "numa_affinity_policy": "required",
        "mac_address": "FA:16:3E:00:00:09",
        "fixed_ips": [{"ip_address": "10.0.0.9"}],
        "port_security_enabled": False,
        "security_groups": [],
    }
    created = make_port(api, **wanted)
    assert {name: created[name] for name in wanted} == {**wanted, "mac_address": "fa:16:3e:00:00:09"}
    assert (created["status"], created["device_id"], created["binding:vif_type"]) == ("DOWN", "", "unbound")
    path = f"/network/v2.0/ports/{created['id']}"
    assert api.get("/network/v2.0/ports?binding:vnic_type=direct").json()["ports"] == [created]
    changes = {"name": "q", "binding:vnic_type": "macvtap", "binding:profile": {}, "numa_affinity_policy": None}
    changed = api.put(path, json={"port": changes}).json()["port"]
    assert {name: changed[name] for name in changes} == changes
    assert api.delete(path).status_code == 204
    assert "could not be found" in error_message(api.get(path), 404)


@pytest.mark.parametrize(
    ("changes", "words"),
    [
        ({"binding:vnic_type": "baremetal"}, ["binding:vnic_type", "baremetal", "direct-physical"]),
        ({"binding:profile": {"pci_slot": "0000:a1:00.2"}}, ["pci_slot", "leave it out"]),
        ({"binding:profile": {"x": "y" * 5000}}, ["4095"]),
        ({"mac_address": "01:00:5e:00:00:01"}, ["first octet"]),
        ({"mac_address": "nonsense"}, ["six pairs"]),
        ({"fixed_ips": [{"subnet_id": "x"}]}, ["subnet_id"]),
        ({"fixed_ips": [{"ip_address": "10.0.0.300"}]}, ["10.0.0.300"]),
        ({"fixed_ips": [{"ip_address": "fe80::1%eth0"}]}, ["fixed_ips.0.ip_address", "remove the %"]),
        ({"numa_affinity_policy": "near"}, ["numa_affinity_policy", "near"]),
        ({"extra_dhcp_opts": [{"opt_name": "mtu"}]}, ["extra_dhcp_opts"]),
        ({"device_id": "x"}, ["device_id"]),
        ({"qos_policy_id": "x"}, ["qos_policy_id"]),
    ],
)
def test_an_invalid_port_is_refused_with_the_field(api: Api, changes: dict[str, Any], words: list[str]) -> None:
    make_port(api)
    body = {"port": {"network_id": network_id("data"), **changes}}
    text = error_message(api.post("/network/v2.0/ports", json=body))
    assert [word for word in words if word not in text] == []


@pytest.mark.parametrize("value", ["NaN", "-Infinity", "1e999", '"\\ud800"', '{"\\ud800": 1}', '[{"a": [NaN]}]'])
def test_a_profile_with_nan_or_surrogates_is_refused_and_ports_still_list(api: Api, value: str) -> None:
    make_port(api)
    text = f'{{"port": {{"network_id": "{network_id("data")}", "binding:profile": {{"a": {value}}}}}}}'
    response = api.post("/network/v2.0/ports", content=text, headers={"Content-Type": "application/json"})
    assert "binding:profile" in error_message(response)
    assert len(api.get("/network/v2.0/ports").json()["ports"]) == 1


def test_an_ipv6_zone_index_is_refused_and_ports_still_list(api: Api) -> None:
    text = f'{{"port": {{"network_id": "{network_id("data")}", "fixed_ips": [{{"ip_address": "fe80::1%\\ud800"}}]}}}}'
    response = api.post("/network/v2.0/ports", content=text, headers={"Content-Type": "application/json"})
    assert "fixed_ips.0.ip_address" in error_message(response)
    assert api.get("/network/v2.0/ports").json() == {"ports": []}


def test_provider_and_binding_fields_are_only_for_admins(tmp_path: Path) -> None:
    users = tmp_path / "users"
    password = bcrypt.hashpw(b"s", bcrypt.gensalt(4)).decode()
    users.write_text(f"root:{password}:ops:admin\nann:{password}:p2:member\n")
    settings = Settings(auth_strategy="http_basic", http_basic_auth_user_file=users)
    with open_api(tmp_path, [network.router], settings=settings) as api:
        ann, root = ("ann", "s"), ("root", "s")
        assert "create_network" in error_message(
            api.post("/network/v2.0/networks", json={"network": VLAN}, auth=ann), 403
        )
        shared = {**VLAN, "shared": True}
        created = api.post("/network/v2.0/networks", json={"network": shared}, auth=root).json()["network"]
        visible = api.get(f"/network/v2.0/networks/{created['id']}", auth=ann).json()["network"]
        assert not [name for name in visible if name.startswith("provider:")]
        profile = {"network_id": created["id"], "binding:profile": {"trusted": "true"}}
        assert "binding:profile" in error_message(
            api.post("/network/v2.0/ports", json={"port": profile}, auth=ann), 403
        )
        foreign = {"network_id": created["id"], "project_id": "other"}
        assert "tenant_id" in error_message(api.post("/network/v2.0/ports", json={"port": foreign}, auth=ann), 403)
        port = api.post("/network/v2.0/ports", json={"port": {"network_id": created["id"]}}, auth=ann).json()["port"]
        assert "binding:host_id" not in port
        assert api.get("/network/v2.0/ports", auth=ann).json()["ports"] == [port]
        hidden = api.post("/network/v2.0/ports", json={"port": {"network_id": created["id"]}}, auth=root).json()["port"]
        error_message(api.get(f"/network/v2.0/ports/{hidden['id']}", auth=ann), 404)


def test_a_limit_gives_a_page_of_the_matching_ports_and_a_link_to_the_next(api: Api) -> None:
    ids = [make_port(api, name=name)["id"] for name in "abab"]
    first = api.get("/network/v2.0/ports?limit=1&name=b&fields=id").json()
    assert first["ports"] == [{"id": ids[1]}]
    assert api.get(first["ports_links"][0]["href"]).json() == {"ports": [{"id": ids[3]}]}
    by_name = api.get("/network/v2.0/ports?sort_key=name&sort_dir=desc").json()["ports"]
    assert [each["name"] for each in by_name] == list("bbaa")
