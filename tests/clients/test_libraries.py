"""Libcloud, fog and Prometheus, which take their login from their own configuration instead of clouds.yaml."""

import json
import subprocess
from pathlib import Path

import pytest
from libcloud import security
from libcloud.compute.drivers.openstack import OpenStack_2_NodeDriver

from tests.clients.tools import EXAMPLES

pytestmark = pytest.mark.timeout(900)


def test_libcloud_runs_a_gpu_server_with_a_key_and_a_volume(cloud, member, monkeypatch):
    auth = member.cloud["auth"]
    monkeypatch.setattr(security, "CA_CERTS_PATH", member.cloud["cacert"])
    driver = OpenStack_2_NodeDriver(
        auth["username"],
        auth["password"],
        ex_force_auth_url=auth["auth_url"].removesuffix("/v3"),
        ex_force_auth_version="3.x_password",
        ex_tenant_name=auth["project_name"],
    )
    subprocess.run(["ssh-keygen", "-q", "-t", "ed25519", "-N", "", "-f", member.home / "key"], check=True)
    driver.import_key_pair_from_file("key", str(member.home / "key.pub"))
    node = driver.create_node(
        "trainer",
        next(each for each in driver.list_sizes() if each.name == "gpu"),
        next(each for each in driver.list_images() if each.name == "tiny"),
        ex_keyname="key",
        ex_metadata={"job": "1"},
        networks=[each for each in driver.ex_list_networks() if each.name == "default"],
    )
    [(node, addresses)] = driver.wait_until_running([node], wait_period=1, ssh_interface="private_ips")
    assert (len(addresses), len(cloud.owned_addresses(node.id)), node.extra["metadata"]) == (1, 1, {"job": "1"})

    def wait_for_volume(*states):
        cloud.until(lambda: [each.state for each in driver.list_volumes()] == list(states), f"volumes are {states}")

    volume = driver.create_volume(1, "data")
    wait_for_volume("available")
    assert driver.attach_volume(node, volume)
    wait_for_volume("inuse")
    assert driver.detach_volume(driver.ex_get_volume(volume.id))
    wait_for_volume("available")
    assert driver.destroy_volume(volume)
    wait_for_volume()
    assert driver.stop_node(node)
    cloud.wait(node.id, "SHUTOFF")
    assert driver.destroy_node(node)


def test_fog_runs_a_gpu_server_with_a_volume(cloud, member):
    output = member.run("ruby", str(Path(__file__).with_name("fog.rb")))
    shown = json.loads(output.splitlines()[-1])
    assert shown["address"] in shown["all_addresses"]
    assert (shown["state"], shown["volume"], shown["groups"]) == ("ACTIVE", "in-use", ["default"])


def test_prometheus_discovers_the_running_servers_that_have_an_exporter(cloud, member):
    def openstack(*words):
        return {key.lower(): value for key, value in json.loads(member.run("openstack", *words, "-f", "json")).items()}

    create = ("server", "create", "--flavor", "gpu", "--image", "tiny", "--network", "default", "--wait")
    watched, other = openstack(*create, "--property", "exporter=9400", "watched"), openstack(*create, "other")
    credential = openstack("application", "credential", "create", "--role", "reader", "prometheus")
    text = (EXAMPLES / "prometheus/prometheus.yml").read_text()
    for placeholder, value in {
        "https://gpu.example.org:8774": cloud.url,
        "/etc/prometheus/jetbridge-ca.pem": member.cloud["cacert"],
        "CREDENTIAL_ID": credential["id"],
        "CREDENTIAL_SECRET": credential["secret"],
    }.items():
        text = text.replace(placeholder, value)
    (member.home / "prometheus.yml").write_text(text)
    found = json.loads(
        member.run("promtool", "check", "service-discovery", "--timeout=10s", "prometheus.yml", "guests")
    )
    targets = [(each["labels"]["instance"], each["labels"]["__address__"]) for each in found if each["labels"]]
    assert (len(found), targets) == (2, [("watched", f"{watched['addresses']['default'][0]}:9400")])
    for server in (watched, other):
        cloud.delete(server["id"])
