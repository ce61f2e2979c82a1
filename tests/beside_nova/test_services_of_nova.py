"""Jetbridge meets what Nova keeps in Keystone, Cyborg and Placement."""

import signal

import pytest

from jetbridge.cli.main import run
from tests.connections import connected
from tests.openstack.services import wait_for, write_ini
from tests.system.support.cloud import fleet, gpu, host, running


@pytest.fixture
def cloud(tmp_path):
    with running(tmp_path, fleet(host("h1", [gpu(1)]))) as started:
        yield started


def run_import(nova, cloud, *words):
    source = ["--api-db", nova.database("nova_api", "reader:PASSWORD"), "--config-file", str(nova.conf)]
    return run(["nova", "import", "--yes", "--url", cloud.url, *source, *words])


def test_unified_limits_are_imported_instead_of_the_databases(nova, cloud, tmp_path, capsys):
    openstack, keystone = nova.openstack, nova.openstack.api("admin", "keystone")
    project = openstack.session("alice").get_project_id()
    endpoint = next(e for e in keystone.get("/endpoints").json()["endpoints"] if e["url"] == openstack.url("nova"))
    scope = {"service_id": endpoint["service_id"], "region_id": "RegionOne"}
    for name, limit in {"servers": 3, "class:VGPU": 2, "class:DISK_GB": 50, "class:VCPU": 20, "class:PCPU": 0}.items():
        registered = {**scope, "resource_name": name, "default_limit": limit}
        keystone.post("/registered_limits", json={"registered_limits": [registered]})
    for name, limit in {"class:VGPU": 5, "class:PCPU": 128}.items():
        own = {**scope, "project_id": project, "resource_name": name, "resource_limit": limit}
        keystone.post("/limits", json={"limits": [own]})
    login = {name: value for name, value in openstack.credentials("admin").items() if "project" not in name}
    login |= {"auth_type": "password", "system_scope": "all"}
    for choice in ({"endpoint_id": endpoint["id"]}, {"endpoint_service_name": "nova"}):
        conf = tmp_path / "limits.conf"
        write_ini(conf, {"quota": {"driver": "nova.quota.UnifiedLimitsDriver"}, "oslo_limit": login | choice})
        assert run_import(nova, cloud, "--only", "quotas", "--config-file", str(conf)) == 0
        assert "DISK_GB=50 is left out" in capsys.readouterr().err
    rows = cloud.client.get(f"{cloud.url}/jetbridge/v1/quotas/{project}").json()["quotas"]
    limits = {row["resource"]: row["limit"] for row in rows if row["limit"] > 0}
    assert limits == {"instances": 3, "cores": 148, "VGPU": 5}


def test_a_device_profile_must_have_the_groups_of_novas(nova, cloud, request, capsys):
    admin = nova.api("admin")
    for name, ours in {"equal": "PGPU", "different": "FPGA"}.items():
        profile = {"name": name, "groups": [{"resources:PGPU": "1"}]}
        nova.openstack.api("admin", "cyborg").post("/device_profiles", json=[profile])
        profile["groups"] = [{f"resources:{ours}": "1"}]
        cloud.client.post(f"{cloud.url}/accelerator/v2/device_profiles", json=[profile]).raise_for_status()
        admin.post("/flavors", json={"flavor": {"id": name, "name": name, "vcpus": 1, "ram": 512, "disk": 1}})
        request.addfinalizer(lambda name=name: admin.delete(f"/flavors/{name}"))
        admin.post(f"/flavors/{name}/os-extra_specs", json={"extra_specs": {"accel:device_profile": name}})
    assert run_import(nova, cloud, "--only", "flavors") == 1
    assert "Refused flavor different: Device profile" in capsys.readouterr().out
    assert [cloud.client.get(f"/flavors/{name}").status_code for name in ("equal", "different")] == [200, 404]


def test_the_advice_for_an_agent_under_the_name_of_novas_host_works(nova, tmp_path):
    """This takes gpu1 from Nova for good, so it is the suite's last test."""
    user = {"auth_type": "password", **nova.openstack.credentials("nova")}
    settings = connected(placement=user)
    with running(tmp_path, fleet(host("h1", [])), settings) as cloud:
        cloud.reload(fleet(host("h1", []), host("gpu1", [gpu(1)])))
        cloud.until(lambda: "`openstack compute service delete` against Nova" in cloud.log(), "the agent advises")
        assert run_import(nova, cloud, "--only", "aggregates") == 0
        nova.process.send_signal(signal.SIGUSR1)
        wait_for(lambda: not (nova.folder / "gpu1.running").exists(), nova.log)
        (service,) = nova.api("admin").get("/os-services?host=gpu1").json()["services"]
        nova.api("admin").delete(f"/os-services/{service['id']}")
        cloud.update_resources("gpu1")
        cloud.wait_hosts_reported()
        server = cloud.boot(cloud.flavor("gpu", {"pci_passthrough:alias": "GPU:1"}), availability_zone="lab")
        assert cloud.wait(server, "ACTIVE", "ERROR")["status"] == "ACTIVE"
