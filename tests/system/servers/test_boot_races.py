"""Concurrent boots: none is refused while a device is free, and no device is assigned twice."""

from __future__ import annotations

import pytest

from tests.system.conftest import Launch, on_every_database_if_long
from tests.system.support.cloud import fleet, gpu, host
from tests.system.support.races import boot_at_once, check_journals, delete_all

pytestmark = pytest.mark.slow


@on_every_database_if_long
def test_eight_concurrent_boots_on_eight_free_gpus_all_succeed_repeatedly(
    launch: Launch, database: str | None, request: pytest.FixtureRequest
) -> None:
    cloud = launch(fleet(host("gpu1", [gpu(bus) for bus in range(0x10, 0x18)])))
    flavor = cloud.flavor("gpu1", {"pci_passthrough:alias": "GPU:1"})
    for _ in range(20 if database is None and request.config.getoption("--long") else 5):
        servers = boot_at_once(cloud, flavor, 8)
        assert [server["status"] for server in servers] == ["ACTIVE"] * 8
        assert cloud.statuses() == ["allocated"] * 8
        assert all(len(cloud.owned_addresses(str(server["id"]))) == 1 for server in servers)
        delete_all(cloud, servers)
        assert cloud.statuses() == ["available"] * 8
        assert cloud.domains("gpu1") == {}


@on_every_database_if_long
def test_exactly_ten_of_forty_concurrent_boots_get_the_ten_devices(launch: Launch) -> None:
    hosts = [
        host("h1", [gpu(bus) for bus in range(5)]),
        host("h2", [gpu(1), gpu(2), gpu(3)]),
        host("h3", [gpu(1), gpu(2)]),
    ]
    cloud = launch(fleet(*hosts))
    flavor = cloud.flavor("gpu1", {"pci_passthrough:alias": "GPU:1"})
    servers = boot_at_once(cloud, flavor, 40)
    active = [server for server in servers if server["status"] == "ACTIVE"]
    assert len(active) == 10
    assert cloud.statuses() == ["allocated"] * 10
    for server in servers:
        if server["status"] == "ERROR":
            fault = server["fault"]
            assert isinstance(fault, dict)
            assert fault["code"] == 500
            assert "No valid host" in fault["message"]
            assert cloud.owned_addresses(str(server["id"])) == []
    check_journals(cloud)
    delete_all(cloud, servers)
    assert cloud.statuses() == ["available"] * 10
