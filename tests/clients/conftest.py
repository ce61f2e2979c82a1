"""A service with TLS on two simulated hosts with two GPUs each, and members who have run `jetbridge login`."""

import itertools
import ssl

import httpx
import pytest
import yaml

from jetbridge.install.layout import CLOUDS, TLS
from tests.clients.tools import Computer
from tests.system.support.cloud import SHARED_POOL, fleet, gpu, host
from tests.system.support.installation import installed
from tests.system.support.invariants import check_at_rest

GPU = {"pci_passthrough:alias": "GPU:1"}
_numbers = itertools.count()


@pytest.fixture(scope="session")
def service(tmp_path_factory):
    root = tmp_path_factory.mktemp("machine")
    with installed(root, fleet(*(host(name, [gpu(1), gpu(2)], disk_gb=500) for name in ("h1", "h2")))) as cloud:
        admin = yaml.safe_load((root / CLOUDS).read_text())["clouds"]["jetbridge"]["auth"]
        cloud.client = httpx.Client(
            base_url=f"{cloud.url}/compute/v2.1",
            auth=(admin["username"], admin["password"]),
            headers={"OpenStack-API-Version": "compute 2.96"},
            verify=ssl.create_default_context(cafile=root / TLS / "ca.pem"),
            timeout=cloud.deadline,
            limits=SHARED_POOL,
        )
        cloud.poll_seconds = 0.2
        cloud.wait_hosts_reported()
        cloud.client.post(f"{cloud.url}/jetbridge/v1/network/adopt", json={}).raise_for_status()
        offer = {"first": "172.24.9.200", "last": "172.24.9.219"}  # on the simulated hosts' LAN
        cloud.client.post(f"{cloud.url}/jetbridge/v1/network/offers", json=offer).raise_for_status()
        cloud.flavor("gpu", GPU)
        cloud.flavor("gpu.queued", {**GPU, "jetbridge:wait": "1h", "jetbridge:release_on_stop": "true"})
        cloud.flavor("too-large", {"pci_passthrough:alias": "GPU:3"})
        yield cloud


@pytest.fixture
def cloud(service, request):
    """The service, as its admin. A test must leave no server, volume, port or allocated device."""
    failures = request.session.testsfailed
    yield service
    if request.session.testsfailed > failures:  # so that the next test finds free GPUs
        for server in service.client.get("/servers?all_tenants=1").json()["servers"]:
            service.delete(server["id"])
        return
    service.until(lambda: not service.sql("SELECT uuid FROM instances WHERE deleted = 0"), "all servers are gone")
    check_at_rest(service)
    assert service.statuses() == ["available"] * 4
    assert service.sql("SELECT id FROM volumes") == service.sql("SELECT id FROM ports") == []


@pytest.fixture
def member(cloud, tmp_path):
    """The computer of a new member in a project of their own."""
    invited = cloud.client.post(f"{cloud.url}/jetbridge/v1/users", json={"name": f"member{next(_numbers)}"})
    computer = Computer(tmp_path)
    computer.run("jetbridge", "login", invited.json()["invitation"]["url"])
    return computer
