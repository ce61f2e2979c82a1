"""200 concurrent boots on 100 devices and 20 hosts: every device is assigned, and none twice."""

from __future__ import annotations

from collections.abc import Callable
from concurrent.futures import ThreadPoolExecutor
from typing import Any

import pytest

from tests.conftest import DatabaseServers
from tests.servers.databases import SERVERS
from tests.servers.rabbitmq import RabbitNode
from tests.system.conftest import ALL_IN_ONE, SEPARATE, SQLITE, Launch
from tests.system.support.allocations import check_allocations, providers
from tests.system.support.cloud import fleet, gpu, host
from tests.system.support.invariants import Journals, check_always, check_at_rest, usage_snapshot

BOOTS, HOSTS, DEVICES_PER_HOST = 200, 20, 5
DEVICES = HOSTS * DEVICES_PER_HOST
CLIENTS = 50

DEPLOYMENTS = [(ALL_IN_ONE, kind) for kind in (SQLITE, *SERVERS)] + [(SEPARATE, kind) for kind in SERVERS]
RESTARTS = [(SEPARATE, kind, what) for kind in SERVERS for what in ("rabbitmq", "database")]


@pytest.mark.timeout(1800)
@pytest.mark.parametrize(("deployment", "database"), DEPLOYMENTS, indirect=True)
def test_200_concurrent_boots_on_100_devices_give_100_active_and_100_no_valid_host(launch: Launch) -> None:
    ended = boot_and_delete_all(launch, lambda: None)
    assert sorted(server["status"] for server in ended) == ["ACTIVE"] * DEVICES + ["ERROR"] * (BOOTS - DEVICES)
    for server in ended:
        if server["status"] == "ERROR":
            assert "No valid host" in server["fault"]["message"], server["fault"]


@pytest.mark.timeout(1800)
@pytest.mark.parametrize(("deployment", "database", "what"), RESTARTS, indirect=["deployment", "database"])
def test_a_restart_during_200_boots_still_assigns_all_100_devices(
    request: pytest.FixtureRequest, launch: Launch, database_server: DatabaseServers, rabbit: RabbitNode, what: str
) -> None:
    kind = request.node.callspec.params["database"]

    def restart() -> None:
        rabbit.restart() if what == "rabbitmq" else database_server(kind).restart()

    ended = boot_and_delete_all(launch, restart)
    assert [server["status"] for server in ended].count("ACTIVE") == DEVICES
    for server in ended:
        assert server["status"] == "ACTIVE" or server["fault"]["message"], server


def boot_and_delete_all(launch: Launch, in_the_middle: Callable[[], None]) -> list[dict[str, Any]]:
    """Boot and delete all servers, and return them as they were after their builds.

    ``in_the_middle`` is called once builds are in progress. The hypervisors' journals show that no device was ever
    shared. At the end, all resources must be released, in Placement too.
    """
    hosts = [host(f"h{number:02}", [gpu(bus) for bus in range(1, DEVICES_PER_HOST + 1)]) for number in range(HOSTS)]
    cloud = launch(fleet(*hosts))
    cloud.deadline = 600.0
    cloud.client.timeout = 600.0
    journals = Journals(cloud)
    flavor = cloud.flavor("gpu1", {"pci_passthrough:alias": "GPU:1"})
    before, providers_before = usage_snapshot(cloud), providers(cloud)
    with ThreadPoolExecutor(CLIENTS) as pool:
        booting = [pool.submit(cloud.boot, flavor, f"s{number}") for number in range(BOOTS)]
        cloud.until(lambda: set(cloud.statuses()) & {"claimed", "allocated"}, "builds are under way")
        in_the_middle()
        ids = [each.result() for each in booting]
        for _ in range(5):  # check while the builds are in progress
            check_always(cloud)
            journals.check()
        ended = list(pool.map(lambda server_id: cloud.wait(server_id, "ACTIVE", "ERROR"), ids))
        for server in ended:
            assert len(cloud.owned_addresses(server["id"])) == (server["status"] == "ACTIVE")
        assert cloud.statuses() == ["allocated"] * DEVICES
        check_at_rest(cloud)
        journals.check()
        assert journals.given == DEVICES, "no guest was started twice"
        assert sum(len(journals.holders(f"h{number:02}")) for number in range(HOSTS)) == DEVICES
        check_allocations(cloud, [server["id"] for server in ended if server["status"] == "ACTIVE"])
        list(pool.map(cloud.delete, ids))
        check_always(cloud)
        list(pool.map(cloud.wait_gone, ids))
    cloud.until(
        lambda: cloud.sql("SELECT count(*) FROM builds WHERE state IN ('running', 'queued')") == [(0,)],
        "all builds ended",
    )
    check_at_rest(cloud)
    journals.check()
    assert usage_snapshot(cloud) == before
    check_allocations(cloud, ())
    assert providers(cloud) == providers_before
    assert not any(journals.holders(f"h{number:02}") for number in range(HOSTS))
    return ended
