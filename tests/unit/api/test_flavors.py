"""The Compute API's flavors, extra specs and flavor access."""

from __future__ import annotations

import uuid
from pathlib import Path
from typing import Any

import pytest
import yaml

from tests.unit.api.app import PasswordFile
from tests.unit.api.clouds import Cloud, message, open_cloud

CASES = yaml.safe_load((Path(__file__).parents[2] / "cases" / "flavor_extra_specs.yaml").read_text())


@pytest.mark.parametrize("case", CASES, ids=lambda case: f"{case['key']}={case['value']}@{case['version']}")
def test_extra_specs_are_checked_when_set(shared_cloud: Cloud, case: dict[str, Any]) -> None:
    flavor = shared_cloud.flavor(str(uuid.uuid4()))
    key, value, version = case["key"], case["value"], case["version"]
    response = shared_cloud.request(
        "POST", f"/flavors/{flavor}/os-extra_specs", {"extra_specs": {key: value}}, version=version
    )
    kept = shared_cloud.get(f"/flavors/{flavor}/os-extra_specs").json()["extra_specs"]
    if case.get("accepted"):
        assert response.json() == {"extra_specs": {key: value}}
        assert kept == {key: value}
    else:
        assert response.status_code == 400
        for words in case["refused"]:
            assert words in message(response)
        assert kept == {}


def test_one_extra_spec_is_checked_too(cloud: Cloud) -> None:
    cloud.flavor("f")
    path = "/flavors/f/os-extra_specs/pci_passthrough:alias"
    response = cloud.request("PUT", path, {"pci_passthrough:alias": "GPU"})
    assert response.status_code == 400
    assert "'GPU'" in message(response)
    assert cloud.request("PUT", path, {"pci_passthrough:alias": "GPU:1"}).json() == {"pci_passthrough:alias": "GPU:1"}
    assert cloud.get(path).json() == {"pci_passthrough:alias": "GPU:1"}
    assert cloud.request("DELETE", path).status_code == 200
    assert cloud.get(path).status_code == 404


@pytest.mark.parametrize(
    ("key", "value", "meant"),
    [
        ("pci_passthru:alias", "GPU:1", "pci_passthrough:alias"),
        ("pci_passthrough:aliases", "GPU:1", "pci_passthrough:alias"),
        ("PCI_passthrough:alias", "GPU:1", "pci_passthrough:alias"),
        ("accel:device_profil", "infer", "accel:device_profile"),
        ("hw:numa_node", "2", "hw:numa_nodes"),
        ("group_polic", "isolate", "group_policy"),
        ("resource:VGPU", "1", "resources:VGPU"),
        ("resorce:VGPU", "1", "resources:VGPU"),
    ],
)
def test_a_misspelt_key_is_stored_with_a_warning(
    cloud: Cloud, caplog: pytest.LogCaptureFixture, key: str, value: str, meant: str
) -> None:
    sentence = f"extra spec {key} is not known and has no effect: did you mean {meant}?"
    cloud.flavor("f", {key: value})
    assert [record.levelname for record in caplog.records if sentence in record.message] == ["WARNING"]
    caplog.clear()
    server = cloud.booted("f")
    assert [record.server for record in caplog.records if sentence in record.message] == [server]
    result = cloud.client.get(f"/jetbridge/v1/servers/{server}/verdicts").json()
    assert result["warnings"] == [f"flavor f: {sentence}"]


def test_known_and_custom_keys_get_no_warning(cloud: Cloud, caplog: pytest.LogCaptureFixture) -> None:
    read = {"pci_passthrough:alias": "GPU:1", "hw:numa_nodes": "1", "hw:numa_cpus.0": "0", "hw:numa_mem.0": "512"}
    own = {
        "my:note": "x",
        "quota:cpu_shares": "9",
        "aggregate_instance_extra_specs:ssd": "true",
        "hw:tpm_version": "2.0",
    }
    groups = {"resourcesA:VGPU": "0", "group_policy": "none", "trait:CUSTOM_A": "forbidden"}
    cloud.flavor("f", {**read, **own, **groups})
    server = cloud.booted("f")
    assert cloud.client.get(f"/jetbridge/v1/servers/{server}/verdicts").json()["warnings"] == []
    assert "did you mean" not in caplog.text


def test_an_invalid_resource_class_in_a_flavor_is_refused_at_boot(cloud: Cloud) -> None:
    cloud.flavor("f", {"resources:no-class": "1"})
    refused = cloud.boot("f")
    assert refused.status_code == 400
    assert "'no-class' is not a resource class" in message(refused)


def test_a_flavor_has_the_fields_of_its_version(cloud: Cloud) -> None:
    cloud.flavor("f", {"pci_passthrough:alias": "GPU:1"}, swap=0)

    def fields(version: str) -> dict[str, Any]:
        shown: dict[str, Any] = cloud.get("/flavors/f", version=version).json()["flavor"]
        return shown

    oldest, with_description = fields("2.1"), fields("2.55")
    assert oldest["swap"] == ""
    assert "description" not in oldest
    assert "extra_specs" not in oldest
    assert with_description["description"] is None
    assert "extra_specs" not in with_description
    assert fields("2.61")["extra_specs"] == {"pci_passthrough:alias": "GPU:1"}
    assert fields("2.74")["swap"] == ""
    assert fields("2.75")["swap"] == 0


def test_fields_of_newer_versions_are_refused_by_name(cloud: Cloud) -> None:
    body = {"flavor": {"name": "f", "ram": 1, "vcpus": 1, "disk": 0, "description": "x"}}
    response = cloud.request("POST", "/flavors", body, version="2.54")
    assert response.status_code == 400
    assert "'description'" in message(response)
    assert cloud.request("POST", "/flavors", body, version="2.55").json()["flavor"]["description"] == "x"


def test_name_and_id_are_unique(cloud: Cloud) -> None:
    cloud.flavor("f")
    for body in ({"name": "f", "id": "other"}, {"name": "other", "id": "f"}):
        response = cloud.request("POST", "/flavors", {"flavor": {"ram": 1, "vcpus": 1, "disk": 0, **body}})
        assert response.status_code == 409
        assert "already exists" in message(response)


@pytest.mark.parametrize(
    ("field", "value"),
    [
        ("name", ""),
        ("name", " "),
        ("name", "x" * 256),
        ("name", "bell\x07"),
        ("ram", 0),
        ("ram", -1),
        ("ram", "many"),
        ("ram", 2**31),
        ("vcpus", 0),
        ("vcpus", 1.5),
        ("disk", -1),
        ("id", "a/b"),
        ("id", "a" * 256),
        ("rxtx_factor", 0),
        ("swap", -1),
        ("OS-FLV-EXT-DATA:ephemeral", -1),
        ("os-flavor-access:is_public", "maybe"),
    ],
)
def test_wrong_values_are_refused_by_name(shared_cloud: Cloud, field: str, value: object) -> None:
    body = {"name": "f", "ram": 1, "vcpus": 1, "disk": 0, field: value}
    response = shared_cloud.request("POST", "/flavors", {"flavor": body})
    assert response.status_code == 400
    assert field in message(response)


def test_numbers_may_be_strings_and_a_missing_id_is_generated(cloud: Cloud) -> None:
    body = {"name": "f", "ram": "512", "vcpus": "2", "disk": "0", "id": None}
    created = cloud.request("POST", "/flavors", {"flavor": body}).json()["flavor"]
    assert (created["ram"], created["vcpus"], len(created["id"])) == (512, 2, 36)


def test_lists_filter_sort_and_page(cloud: Cloud) -> None:
    for name, ram in (("a", 512), ("b", 2048), ("c", 1024)):
        cloud.flavor(name, ram=ram)

    def ids(query: str) -> list[str]:
        return [flavor["id"] for flavor in cloud.get(f"/flavors{query}").json()["flavors"]]

    assert ids("") == ["a", "b", "c"]
    assert ids("?minRam=1000") == ["b", "c"]
    assert ids("?sort_key=memory_mb&sort_dir=desc") == ["b", "c", "a"]
    first = cloud.get("/flavors/detail?limit=2").json()
    assert [flavor["id"] for flavor in first["flavors"]] == ["a", "b"]
    assert "marker=b" in first["flavors_links"][0]["href"]
    assert ids("?limit=2&marker=b") == ["c"]
    for bad in ("?sort_key=colour", "?sort_dir=up&sort_key=name", "?limit=x", "?marker=nope", "?is_public=maybe"):
        assert cloud.get(f"/flavors{bad}").status_code == 400, bad


def test_unknown_query_parameters_are_refused_from_2_75(cloud: Cloud) -> None:
    assert cloud.get("/flavors?colour=red", version="2.74").status_code == 200
    response = cloud.get("/flavors?colour=red", version="2.75")
    assert response.status_code == 400
    assert "'colour'" in message(response)


def test_only_the_description_can_be_updated_and_only_from_2_55(cloud: Cloud) -> None:
    cloud.flavor("f")
    body = {"flavor": {"description": "new"}}
    assert cloud.request("PUT", "/flavors/f", body, version="2.54").status_code == 404
    assert cloud.request("PUT", "/flavors/f", body, version="2.55").json()["flavor"]["description"] == "new"
    assert cloud.request("PUT", "/flavors/f", {"flavor": {"name": "g"}}, version="2.55").status_code == 400
    assert cloud.request("PUT", "/flavors/nope", body, version="2.55").status_code == 404


def test_delete_returns_202_and_then_404(cloud: Cloud) -> None:
    cloud.flavor("f")
    assert cloud.request("DELETE", "/flavors/f").status_code == 202
    assert cloud.request("DELETE", "/flavors/f").status_code == 404


def test_private_flavors_are_visible_only_to_projects_with_access(tmp_path: Path) -> None:
    users = PasswordFile(tmp_path / "passwords")
    admin, guest = users.add("admin", "a", "admin", "admin"), users.add("guest", "g", "guests", "member")
    with open_cloud(tmp_path, settings=users.settings) as cloud:
        body = {"name": "f", "id": "f", "ram": 1, "vcpus": 1, "disk": 0, "os-flavor-access:is_public": False}
        assert cloud.request("POST", "/flavors", {"flavor": body}, headers=guest).status_code == 403
        assert cloud.request("POST", "/flavors", {"flavor": body}, headers=admin).status_code == 200
        guests = cloud.client.get("/identity/v3/auth/projects", headers=guest).json()["projects"][0]["id"]

        assert cloud.get("/flavors/f", headers=guest).status_code == 404
        assert cloud.get("/flavors", headers=guest).json()["flavors"] == []
        assert cloud.get("/flavors?is_public=None", headers=admin).json()["flavors"][0]["id"] == "f"

        grant = {"addTenantAccess": {"tenant": guests}}
        granted = cloud.request("POST", "/flavors/f/action", grant, headers=admin)
        assert granted.json() == {"flavor_access": [{"flavor_id": "f", "tenant_id": guests}]}
        assert cloud.request("POST", "/flavors/f/action", grant, headers=admin).status_code == 409
        assert cloud.get("/flavors/f", headers=guest).status_code == 200
        assert cloud.get("/flavors", headers=guest).json()["flavors"][0]["id"] == "f"
        assert cloud.get("/flavors/f/os-flavor-access", headers=guest).status_code == 403
        specs = {"extra_specs": {"my:note": "x"}}
        assert cloud.request("POST", "/flavors/f/os-extra_specs", specs, headers=guest).status_code == 403

        revoke = {"removeTenantAccess": {"tenant": guests}}
        assert cloud.request("POST", "/flavors/f/action", revoke, headers=admin).json() == {"flavor_access": []}
        assert cloud.request("POST", "/flavors/f/action", revoke, headers=admin).status_code == 404
        assert cloud.request("POST", "/flavors/f/action", {"resize": {}}, headers=admin).status_code == 400


def test_public_flavors_have_no_access_list(cloud: Cloud) -> None:
    cloud.flavor("f")
    assert cloud.get("/flavors/f/os-flavor-access").status_code == 404
    response = cloud.request("POST", "/flavors/f/action", {"addTenantAccess": {"tenant": "x"}}, version="2.7")
    assert response.status_code == 409
