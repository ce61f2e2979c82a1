"""Two API processes behind one address."""

import itertools
from dataclasses import replace

import httpx
import pytest

from tests.connections import connected
from tests.servers.ports import free_port
from tests.system.support.cloud import fleet, gpu, host
from tests.system.support.separate import SeparateCloud
from tests.system.support.teams import log_in
from tests.unit.api.app import PasswordFile

pytestmark = pytest.mark.slow

PUBLIC = "https://gpu.example.org"


class Balancer(httpx.HTTPTransport):
    """Sends each request to the next process over plain HTTP, with its Host header unchanged."""

    def __init__(self, ports):
        super().__init__()
        self.ports = itertools.cycle(ports)

    def handle_request(self, request):
        request.url = request.url.copy_with(scheme="http", host="127.0.0.1", port=next(self.ports))
        return super().handle_request(request)


def test_tokens_and_servers_are_shared_and_outlast_a_process(tmp_path, rabbit, request):
    accounts, second = PasswordFile(tmp_path / "users"), free_port()
    accounts.add("root", "pw", "ops", "admin,service")
    login = {"auth_type": "http_basic", "username": "root", "password": "pw"}
    settings = connected(accounts.settings, placement=login, cyborg=login)
    cloud = SeparateCloud(tmp_path, rabbit, replace(settings, api_public_endpoint=PUBLIC), in_pairs=False)
    cloud.write_fleet(fleet(host("gpu1", [gpu(0x10)])))
    request.addfinalizer(cloud.stop)
    cloud.start()
    cloud.start_service("api-2", ["api", "--port", str(second)])
    cloud.wait_ready("api-2")
    balancer = Balancer([cloud.port, second])
    cloud.url, cloud.client.base_url = PUBLIC, f"{PUBLIC}/compute/v2.1"
    cloud.client = httpx.Client(
        transport=balancer, base_url=cloud.client.base_url, headers=cloud.client.headers, timeout=60
    )

    revoked = log_in(cloud, "root", "pw")
    cloud.client.headers.update(log_in(cloud, "root", "pw"))
    cloud.client.delete(f"{PUBLIC}/identity/v3/auth/tokens", headers={"X-Subject-Token": revoked["X-Auth-Token"]})
    assert [cloud.client.get("/servers", headers=revoked).status_code for _ in range(2)] == [401, 401]
    server = cloud.wait(cloud.boot(cloud.flavor("gpu", {"pci_passthrough:alias": "GPU:1"})), "ACTIVE")
    assert server["links"][0]["href"].startswith(PUBLIC)
    cloud.kill("api")
    balancer.ports = itertools.repeat(second)
    cloud.delete(server["id"])
    cloud.wait_gone(server["id"])
