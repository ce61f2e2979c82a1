"""The Compute API's hypervisors, services, zones and usage."""

from __future__ import annotations

from datetime import datetime
from pathlib import Path
from typing import Any

import pytest

from jetbridge.db import servers
from jetbridge.db import services as service_rows
from jetbridge.model.context import ADMIN_ID
from jetbridge.model.user import stable_id
from tests.unit.api.app import PasswordFile
from tests.unit.api.clouds import Cloud, message, open_cloud

USAGE = {"vcpus", "vcpus_used", "memory_mb", "memory_mb_used", "free_ram_mb", "local_gb", "running_vms"}


def hypervisor(cloud: Cloud, version: str, name: str = "gpu001") -> dict[str, Any]:
    found = cloud.get("/os-hypervisors/detail", version=version).json()["hypervisors"]
    return next(each for each in found if each["hypervisor_hostname"] == name)


def test_usage_is_what_the_servers_hold(cloud: Cloud) -> None:
    cloud.flavor("f", ram=1024, vcpus=3, disk=7)
    for _ in range(2):
        cloud.active(cloud.booted("f"))
    host = hypervisor(cloud, "2.53")
    assert (host["vcpus"], host["vcpus_used"]) == (32, 6)
    assert (host["memory_mb"], host["memory_mb_used"], host["free_ram_mb"]) == (65536, 2560, 62976)
    assert (host["local_gb"], host["local_gb_used"], host["running_vms"]) == (1000, 14, 2)
    assert hypervisor(cloud, "2.53", "gpu002")["running_vms"] == 0
    total = cloud.get("/os-hypervisors/statistics").json()["hypervisor_statistics"]
    assert (total["count"], total["vcpus_used"], total["memory_mb_used"]) == (2, 6, 3072)


def test_hypervisor_fields_follow_the_microversion(cloud: Cloud) -> None:
    numbered, with_uuid, newest = (hypervisor(cloud, version) for version in ("2.1", "2.53", "2.88"))
    assert isinstance(numbered["id"], int)
    assert isinstance(numbered["service"]["id"], int)
    assert isinstance(numbered["cpu_info"], str)
    assert len(with_uuid["id"]) == len(with_uuid["service"]["id"]) == 36
    assert with_uuid["cpu_info"] == {"arch": "x86_64", "model": "Cascadelake"}
    assert set(with_uuid) >= USAGE
    assert not (USAGE | {"cpu_info"}) & set(newest)
    assert newest["uptime"] is None
    assert (newest["state"], newest["status"]) == ("up", "enabled")


@pytest.mark.parametrize("version", ["2.1", "2.53", "2.96"])
def test_a_hypervisor_is_shown_by_its_listed_id(cloud: Cloud, version: str) -> None:
    first = cloud.get("/os-hypervisors", version=version).json()["hypervisors"][0]
    assert set(first) == {"id", "hypervisor_hostname", "state", "status"}
    shown = cloud.get(f"/os-hypervisors/{first['id']}", version=version).json()["hypervisor"]
    assert shown["hypervisor_hostname"] == "gpu001"
    for unknown in ("gpu001", "99", "nope"):
        assert cloud.get(f"/os-hypervisors/{unknown}", version=version).status_code == 404


def test_hypervisors_list_their_servers(cloud: Cloud) -> None:
    cloud.flavor()
    server_id = cloud.booted()
    cloud.active(server_id)
    listed = cloud.get("/os-hypervisors?with_servers=true", version="2.53").json()["hypervisors"]
    assert listed[0]["servers"] == [{"name": "instance-00000001", "uuid": server_id}]
    assert listed[1]["servers"] == []
    old = cloud.get("/os-hypervisors/gpu001/servers").json()["hypervisors"]
    assert old[0]["servers"][0]["uuid"] == server_id
    assert cloud.get("/os-hypervisors/gpu001/servers", version="2.53").status_code == 404


def test_hypervisors_are_filtered_by_pattern_and_paged(cloud: Cloud) -> None:
    path = "/os-hypervisors"
    matching = cloud.get(f"{path}?hypervisor_hostname_pattern=002", version="2.53").json()["hypervisors"]
    assert [each["hypervisor_hostname"] for each in matching] == ["gpu002"]
    assert cloud.get(f"{path}?hypervisor_hostname_pattern=x", version="2.53").status_code == 404
    assert cloud.get(f"{path}/gpu/search").json()["hypervisors"][1]["hypervisor_hostname"] == "gpu002"
    page = cloud.get(f"{path}?limit=1", version="2.53").json()
    marker = page["hypervisors"][0]["id"]
    assert f"marker={marker}" in page["hypervisors_links"][0]["href"]
    rest = cloud.get(f"{path}?limit=1&marker={marker}", version="2.53").json()
    assert [each["hypervisor_hostname"] for each in rest["hypervisors"]] == ["gpu002"]
    assert "hypervisors_links" not in rest
    assert cloud.get(f"{path}?marker=nope", version="2.53").status_code == 400


@pytest.mark.parametrize("route", ["statistics", "1/uptime"])
def test_statistics_and_uptime_are_gone_from_2_88(cloud: Cloud, route: str) -> None:
    assert cloud.get(f"/os-hypervisors/{route}").status_code == 200
    assert cloud.get(f"/os-hypervisors/{route}", version="2.88").status_code == 404


# --- services --------------------------------------------------------------------------------------


def service(cloud: Cloud, version: str = "2.53", host: str = "gpu001") -> dict[str, Any]:
    (found,) = cloud.get(f"/os-services?host={host}&binary=nova-compute", version=version).json()["services"]
    return dict(found)


def test_service_fields_follow_the_microversion(cloud: Cloud) -> None:
    everything = cloud.get("/os-services").json()["services"]
    assert [(each["host"], each["binary"], each["zone"]) for each in everything] == [
        ("gpu001", "nova-compute", "nova"),
        ("gpu002", "nova-compute", "nova"),
        ("controller", "nova-conductor", "internal"),
    ]
    assert isinstance(service(cloud, "2.1")["id"], int)
    assert "forced_down" not in service(cloud, "2.10")
    assert service(cloud, "2.11")["forced_down"] is False
    assert len(service(cloud, "2.53")["id"]) == 36


def test_a_service_is_disabled_enabled_and_forced_down_by_uuid(cloud: Cloud) -> None:
    path = f"/os-services/{service(cloud)['id']}"
    off = {"status": "disabled", "disabled_reason": "broken fan"}
    changed = cloud.request("PUT", path, off, version="2.53").json()["service"]
    assert (changed["status"], changed["disabled_reason"]) == ("disabled", "broken fan")
    assert hypervisor(cloud, "2.88")["service"]["disabled_reason"] == "broken fan"
    changed = cloud.request("PUT", path, {"status": "enabled"}, version="2.53").json()["service"]
    assert (changed["status"], changed["disabled_reason"]) == ("enabled", None)
    down = cloud.request("PUT", path, {"forced_down": True}, version="2.53").json()["service"]
    assert (down["forced_down"], down["state"]) == (True, "down")
    for bad in ({}, {"status": "enabled", "disabled_reason": "x"}, {"status": "broken"}, {"colour": "red"}):
        assert cloud.request("PUT", path, bad, version="2.53").status_code == 400, bad
    assert cloud.request("PUT", path, off, version="2.52").status_code == 404
    assert cloud.request("PUT", "/os-services/nope", off, version="2.53").status_code == 404
    conductor = cloud.get("/os-services?binary=nova-conductor", version="2.53").json()["services"][0]["id"]
    refused = cloud.request("PUT", f"/os-services/{conductor}", off, version="2.53")
    assert refused.status_code == 400
    assert "nova-conductor" in message(refused)


def test_a_service_is_disabled_enabled_and_forced_down_by_host_before_2_53(cloud: Cloud) -> None:
    gpu = {"host": "gpu001", "binary": "nova-compute"}
    response = cloud.request("PUT", "/os-services/disable", gpu).json()["service"]
    assert response == {**gpu, "status": "disabled"}
    reason = {**gpu, "disabled_reason": "why"}
    assert cloud.request("PUT", "/os-services/disable-log-reason", reason).json()["service"]["disabled_reason"] == "why"
    assert cloud.request("PUT", "/os-services/disable-log-reason", gpu).status_code == 400
    assert cloud.request("PUT", "/os-services/enable", gpu).json()["service"]["status"] == "enabled"
    forced = {**gpu, "forced_down": True}
    assert cloud.request("PUT", "/os-services/force-down", forced, version="2.10").status_code == 404
    assert cloud.request("PUT", "/os-services/force-down", forced, version="2.11").json()["service"]["forced_down"]
    assert cloud.request("PUT", "/os-services/disable", {**gpu, "host": "nope"}).status_code == 404
    for name in ("disable", "enable", "force-down"):
        assert cloud.request("PUT", f"/os-services/{name}", forced, version="2.53").status_code in (400, 404)


def test_only_dead_services_can_be_deleted(cloud: Cloud) -> None:
    path = f"/os-services/{service(cloud)['id']}"
    assert cloud.request("DELETE", path, version="2.53").status_code == 409
    cloud.database.write(lambda conn: service_rows.mark_down(conn, "test"))
    assert cloud.request("DELETE", path, version="2.53").status_code == 204
    assert cloud.request("DELETE", path, version="2.53").status_code == 404
    assert cloud.request("DELETE", "/os-services/nope").status_code == 404


# --- lists -----------------------------------------------------------------------------------------


def test_zones_aggregates_groups_and_extensions_are_listed(cloud: Cloud) -> None:
    (zone,) = cloud.get("/os-availability-zone").json()["availabilityZoneInfo"]
    assert (zone["zoneName"], zone["zoneState"]["available"]) == ("nova", True)
    detail = cloud.get("/os-availability-zone/detail").json()["availabilityZoneInfo"]
    hosts = {zone["zoneName"]: sorted(zone["hosts"]) for zone in detail}
    assert hosts == {"internal": ["controller"], "nova": ["gpu001", "gpu002"]}
    assert cloud.get("/os-aggregates").json() == {"aggregates": []}
    assert cloud.get("/os-server-groups").json() == {"server_groups": []}
    assert "os-keypairs" in {each["alias"] for each in cloud.get("/extensions").json()["extensions"]}
    for missing in ("/os-aggregates/1", "/os-server-groups/x", "/extensions/x"):
        assert cloud.get(missing).status_code == 404


def test_there_are_no_limits_by_default(cloud: Cloud) -> None:
    cloud.flavor("f", ram=1024, vcpus=3)
    cloud.booted("f")
    absolute = cloud.get("/limits", version="2.96").json()["limits"]["absolute"]
    assert absolute["maxTotalInstances"] == absolute["maxTotalCores"] == -1
    assert (absolute["totalInstancesUsed"], absolute["totalCoresUsed"], absolute["totalRAMUsed"]) == (1, 3, 1024)
    assert "maxPersonality" not in absolute
    assert "maxPersonality" in cloud.get("/limits", version="2.56").json()["limits"]["absolute"]
    quota = cloud.get("/os-quota-sets/p", version="2.96").json()["quota_set"]
    assert (quota["id"], quota["instances"]) == ("p", -1)
    assert "floating_ips" not in quota
    assert cloud.request("PUT", "/os-quota-sets/p", {"quota_set": {"cores": 1}}).status_code == 200


def test_usage_counts_the_hours_between_launch_and_delete(cloud: Cloud) -> None:
    cloud.flavor("f", ram=1024, vcpus=3, disk=7)
    kept, gone, _never_launched = (cloud.booted("f") for _ in range(3))
    cloud.update_server(kept, launched_at=datetime(2026, 1, 1, 12))
    cloud.update_server(gone, launched_at=datetime(2026, 1, 1, 9))
    cloud.database.write(lambda conn: servers.soft_delete(conn, gone, now=datetime(2026, 1, 1, 14)))

    def usage_between(start: int, end: int, **more: str) -> dict[str, Any]:
        when = {"start": f"2026-01-01T{start:02}:00:00.000001", "end": f"2026-01-01T{end:02}:00:00.000001"}
        response = cloud.get(f"/os-simple-tenant-usage/{ADMIN_ID}", params={**when, **more}, version="2.75")
        assert response.status_code == 200, response.text
        usage: dict[str, Any] = response.json()["tenant_usage"]
        return usage

    usage = usage_between(10, 16)
    assert {each["instance_id"]: (round(each["hours"], 3), each["state"]) for each in usage["server_usages"]} == {
        kept: (4.0, "building"),
        gone: (4.0, "terminated"),
    }
    totals = [usage[f"total_{name}"] for name in ("hours", "vcpus_usage", "memory_mb_usage", "local_gb_usage")]
    assert [round(total, 3) for total in totals] == [8, 24, 8192, 56]
    assert [each["instance_id"] for each in usage_between(15, 16)["server_usages"]] == [kept]
    assert usage_between(7, 8) == {}
    first, second = sorted((kept, gone))
    assert [each["instance_id"] for each in usage_between(10, 16, limit="1")["server_usages"]] == [first]
    assert [each["instance_id"] for each in usage_between(10, 16, marker=first)["server_usages"]] == [second]
    listed = cloud.get("/os-simple-tenant-usage?start=2026-01-01T10:00:00&end=2026-01-01T16:00:00").json()
    assert [(each["tenant_id"], round(each["total_hours"])) for each in listed["tenant_usages"]] == [(ADMIN_ID, 8)]
    backwards = cloud.get("/os-simple-tenant-usage?start=2026-01-02T10:00:00&end=2026-01-01T16:00:00")
    assert "Invalid start time 2026-01-02T10:00:00" in message(backwards)


@pytest.mark.parametrize(
    ("path", "code"),
    [
        ("/compute/v2.1/os-simple-tenant-usage", 403),
        ("/compute/v2.1/os-simple-tenant-usage/{project}", 403),
        ("/compute/v2.1/os-quota-sets/{project}/detail", 403),
        ("/network/v2.0/quotas/{project}/details", 404),
    ],
)
def test_project_usage_is_visible_only_to_its_members_and_admins(tmp_path: Path, path: str, code: int) -> None:
    users = PasswordFile(tmp_path / "passwords")
    admin, ann = users.add("admin", "a", "admin", "admin"), users.add("ann", "a", "physics", "member")
    with open_cloud(tmp_path, settings=users.settings) as cloud:

        def status(project: str, headers: dict[str, str]) -> int:
            return cloud.client.get(path.format(project=project), headers=headers).status_code

        assert status("other", admin) == 200
        assert status("other", ann) == code
        if "{project}" in path:
            assert status(stable_id("project", "physics"), ann) == 200
