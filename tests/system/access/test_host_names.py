"""Failure messages name the host to admins only."""

import pytest

from tests.system.support.cloud import fleet, gpu, host, running
from tests.unit.api.app import PasswordFile

ADMIN, MEMBER = ("admin", "pw"), ("member", "pw")
GPU = {"pci_passthrough:alias": "GPU:1"}


@pytest.fixture(scope="module")
def cloud(tmp_path_factory):
    """Servers with a GPU land on a host that cannot define a guest."""
    folder = tmp_path_factory.mktemp("names")
    accounts = PasswordFile(folder / "users")
    accounts.add(*ADMIN, "admin", "admin")
    accounts.add(*MEMBER, "vision", "member")
    broken = {"fail": {"define_domain": {"error": "internal error: no room"}}}
    hosts = host("secret-1.example.org", [gpu(0x10)], simulate=broken), host("secret-2", [])
    with running(folder, fleet(*hosts), accounts.settings) as started:
        started.client.auth = ADMIN
        started.flavor("gpu", GPU, id="gpu")
        started.flavor("plain", {}, id="plain")
        started.client.auth = MEMBER
        yield started


def assert_hidden_from_member(cloud, *paths):
    for path in paths:
        assert "secret" in cloud.client.get(path, auth=ADMIN).text, path
        text = cloud.client.get(path).text
        assert "no room" in text, path
        assert "secret" not in text, path


def test_the_fault_of_a_failed_build(cloud):
    server = cloud.boot("gpu")
    cloud.wait(server, "ERROR")
    ours = f"{cloud.url}/jetbridge/v1/servers"
    assert_hidden_from_member(cloud, f"/servers/{server}", ours, f"{ours}/{server}", f"{ours}/{server}/verdicts")


def test_the_action_of_a_failed_resize(cloud):
    server = cloud.boot("plain")
    cloud.wait(server, "ACTIVE")
    cloud.act(server, "resize", {"flavorRef": "gpu"})
    cloud.wait(server, "ACTIVE")
    path = f"/servers/{server}/os-instance-actions"
    (resize,) = [each for each in cloud.client.get(path).json()["instanceActions"] if each["action"] == "resize"]
    assert_hidden_from_member(cloud, path, f"{path}/{resize['request_id']}")


def test_an_error_from_the_agent(cloud):
    server = cloud.boot("plain")
    cloud.wait(server, "ACTIVE")
    (network,) = cloud.client.get(f"{cloud.url}/network/v2.0/networks").json()["networks"]
    body = {"interfaceAttachment": {"net_id": network["id"], "fixed_ips": [{"ip_address": "203.0.113.9"}]}}
    text = cloud.client.post(f"/servers/{server}/os-interface", json=body).text
    assert "on host (hidden): fixed IP 203.0.113.9" in text
    assert "on host secret-2: fixed IP 203.0.113.9" in cloud.log()
