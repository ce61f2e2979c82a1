"""The clock that tests advance."""

import pytest

from tests.system.support.child import KillableCloud
from tests.system.support.cloud import fleet, gpu, host, running

LIMITED = {"pci_passthrough:alias": "GPU:1", "jetbridge:time_limit": "8h"}


def reaches_its_time_limit(cloud, restart=lambda: None):
    server = cloud.boot(cloud.flavor("limited", LIMITED))
    cloud.wait(server, "ACTIVE")
    cloud.advance(hours=7)
    assert {each["state"] for each in cloud.client.get("/os-services").json()["services"]} == {"up"}
    restart()
    assert cloud.show(server)["status"] == "ACTIVE"
    cloud.advance(hours=1)
    cloud.wait(server, "SHELVED_OFFLOADED")


def test_advancing_the_clock_ends_a_time_limit_and_leaves_services_up(tmp_path):
    with running(tmp_path, fleet(host("h1", [gpu(1)]))) as cloud:
        reaches_its_time_limit(cloud)


@pytest.mark.slow
def test_a_restarted_child_keeps_the_advanced_clock(tmp_path):
    cloud = KillableCloud(tmp_path)
    cloud.write_fleet(fleet(host("h1", [gpu(1)])))
    cloud.start()
    try:
        reaches_its_time_limit(cloud, lambda: (cloud.kill(), cloud.start()))
    finally:
        cloud.stop()
