"""Builds succeed while the fleet file is reloaded."""

from __future__ import annotations

import time
from concurrent.futures import ThreadPoolExecutor
from pathlib import Path

import pytest

from jetbridge.config.settings import Settings
from jetbridge.steps.observer import Moment
from tests.system.conftest import Launch
from tests.system.support.cloud import T4, Cloud, fleet, gpu, host

pytestmark = [pytest.mark.all_in_one, pytest.mark.slow]

GPU = {"pci_passthrough:alias": "GPU:1"}


def start_six_builds(cloud: Cloud) -> list[str]:
    """Send six builds to h1 and return the server ids. With two workers, a task queued now waits for five of them."""
    cloud.boot(cloud.flavor("gpu", GPU), min_count=6, max_count=6)
    sent = "SELECT count(*) FROM builds WHERE host = 'h1'"
    cloud.until(lambda: cloud.sql(sent) == [(6,)], "all builds are sent to h1")
    return [server_id for (server_id,) in cloud.sql("SELECT uuid FROM instances WHERE deleted = 0")]


def count_building(cloud: Cloud, ids: list[str]) -> int:
    return sum(cloud.show(server_id)["status"] == "BUILD" for server_id in ids)


def test_a_reload_of_host_options_neither_waits_for_nor_fails_queued_builds(launch: Launch) -> None:
    def content(*specs: dict[str, str]) -> dict[str, object]:
        slow = {"simulate": {"delay": {"start_domain": 4}}, "config": {"pci": {"device_spec": list(specs)}}}
        return fleet(host("h1", [gpu(number) for number in range(6)], **slow))

    cloud = launch(content(T4), Settings(workers=2))
    ids = start_six_builds(cloud)
    began = time.monotonic()
    response = cloud.reload(content(T4, {"vendor_id": "8086", "product_id": "1572"}))
    took = time.monotonic() - began
    assert response["changed"] == ["h1"]
    assert count_building(cloud, ids) > 1, f"the reload must not wait for queued builds: {took} s"
    ends = [cloud.wait(server_id, "ACTIVE", "ERROR") for server_id in ids]
    assert [server.get("fault") for server in ends] == [None] * 6
    assert cloud.statuses() == ["allocated"] * 6


def test_boots_succeed_while_a_hosts_options_are_reloaded(launch: Launch) -> None:
    def content(*specs: dict[str, str]) -> dict[str, object]:
        slow = {"simulate": {"delay": {"node_devices": 3}}, "config": {"pci": {"device_spec": list(specs)}}}
        return fleet(host("h1", [gpu(number) for number in range(6)], **slow))

    cloud = launch(content(T4))
    flavor = cloud.flavor("gpu", GPU)
    with ThreadPoolExecutor(1) as reader:
        reload = reader.submit(cloud.reload, content(T4, {"vendor_id": "8086", "product_id": "1572"}))
        ids = []
        while not reload.done() and len(ids) < 6:
            ids.append(cloud.boot(flavor, f"s{len(ids)}"))
            time.sleep(0.1)
        assert reload.result()["changed"] == ["h1"]
    assert len(ids) > 1, "some boots must overlap the reload"
    assert [cloud.wait(server_id, "ACTIVE", "ERROR").get("fault") for server_id in ids] == [None] * len(ids)


def test_a_host_added_during_builds_is_usable_before_they_end(launch: Launch) -> None:
    slow = host("h1", [gpu(number) for number in range(6)], simulate={"delay": {"start_domain": 4}})
    cloud = launch(fleet(slow), Settings(workers=2))
    ids = start_six_builds(cloud)
    cloud.reload(fleet(slow, host("h2", [gpu(1)])))
    reported = "SELECT reported FROM compute_nodes WHERE host = 'h2' AND deleted = 0"
    cloud.until(lambda: [bool(each) for (each,) in cloud.sql(reported)] == [True], "h2 is in Placement")
    assert count_building(cloud, ids) > 1, "the report of h2 must not wait for queued builds"
    for server_id in ids:
        cloud.wait(server_id, "ACTIVE")


@pytest.mark.direct_hosts("the hosts of a reloaded fleet file are direct")
def test_a_build_survives_the_removal_of_its_host_before_the_claim(tmp_path: Path) -> None:
    cloud = Cloud(tmp_path)
    other = host("h2", [gpu(1), gpu(2)])
    left = []

    def observe(step: str, moment: Moment) -> None:
        if (step, moment) == ("claim", Moment.RECORDED) and not left:
            left.append(cloud.reload(fleet(other))["removed"])

    cloud.write_fleet(fleet(host("h1", [gpu(1)]), other))
    cloud.start(observe)
    try:
        server = cloud.wait(cloud.boot(cloud.flavor("gpu", GPU)), "ACTIVE", "ERROR")
        assert left == [["h1"]]
        assert server.get("fault") is None
        assert server["OS-EXT-SRV-ATTR:host"] == "h2"
        assert "Traceback" not in cloud.log()
    finally:
        cloud.stop()


@pytest.mark.direct_hosts("tests the fleet file")
def test_a_host_that_is_removed_and_added_during_builds_loses_no_guest(launch: Launch) -> None:
    """A build is running on the host each time, and the host's next agent must know about it."""
    other = host("h2", [])
    whole = fleet(host("h1", [gpu(number) for number in range(4)], simulate={"delay": {"start_domain": 2}}), other)
    cloud = launch(whole)
    flavor = cloud.flavor("gpu", GPU)
    ids = []

    def remove_host_during_build() -> None:
        ids.append(cloud.boot(flavor, f"s{len(ids)}"))
        starts = "SELECT 1 FROM builds WHERE state = 'running' AND step = 'start' AND instance_uuid = :uuid"
        cloud.until(lambda: cloud.sql(starts, uuid=ids[-1]), "its guest is about to start")
        assert cloud.reload(fleet(other))["kept"] == ["h1"]

    def check_all_active() -> None:
        ends = [cloud.wait(server_id, "ACTIVE", "ERROR") for server_id in ids]
        assert [server.get("fault") for server in ends] == [None] * len(ids)
        cloud.update_resources("h1")
        assert [cloud.show(server_id)["status"] for server_id in ids] == ["ACTIVE"] * len(ids)
        running = {name for name, domain in cloud.domains("h1").items() if domain["state"] == "running"}
        assert running == {server["OS-EXT-SRV-ATTR:instance_name"] for server in ends}

    for _ in range(2):
        remove_host_during_build()
        assert cloud.reload(whole)["added"] == ["h1"]
    ids.append(cloud.boot(flavor, "while they start"))
    check_all_active()
    remove_host_during_build()
    cloud.stop()
    cloud.write_fleet(whole)
    cloud.start()
    check_all_active()
