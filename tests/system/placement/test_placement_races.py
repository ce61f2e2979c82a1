"""Concurrent boots on an embedded or external Placement: each device has one owner, and nothing leaks.

With its default settings, an external Placement can allocate one device to several servers. The host's claim then
decides, and the losers' allocations are deleted.
"""

from __future__ import annotations

from collections.abc import Callable, Iterator
from contextlib import ExitStack
from pathlib import Path

import pytest

from jetbridge.config.settings import Settings
from tests.conftest import DatabaseServers
from tests.connections import connected
from tests.servers.databases import SERVERS
from tests.servers.external_placement import ExternalPlacement
from tests.system.conftest import ALL_IN_ONE, SEPARATE, Launch
from tests.system.support.allocations import allocation, check_allocations
from tests.system.support.cloud import Cloud, gpu, host, in_placement
from tests.system.support.races import boot_at_once

pytestmark = pytest.mark.slow

EMBEDDED = "embedded"

External = Callable[[str], ExternalPlacement]


@pytest.fixture
def external(database_server: DatabaseServers, tmp_path: Path) -> Iterator[External]:
    """Yield a function that starts a Placement on a new database of the given kind."""
    with ExitStack() as stack:

        def start(kind: str) -> ExternalPlacement:
            external = ExternalPlacement(database_server(kind).new_database(), tmp_path / "external-placement.log")
            stack.callback(external.stop)
            return external

        yield start


def settings_of(placement: str, external: External) -> Settings:
    return Settings() if placement == EMBEDDED else connected(placement={"endpoint_override": external(placement).url})


def check_active_allocations(cloud: Cloud, servers: list[dict[str, object]]) -> list[str]:
    """Check that only ACTIVE servers have allocations and that these match their devices. Return their ids."""
    active = [str(server["id"]) for server in servers if server["status"] == "ACTIVE"]
    check_allocations(cloud, active)
    for server in active:
        held = {name for name in allocation(cloud, server) if "_" in name}
        node = cloud.show(server)["OS-EXT-SRV-ATTR:host"]
        assert held == {f"{node}_{address.upper()}" for address in cloud.owned_addresses(server)}
    return active


@pytest.mark.parametrize(
    "placement", [EMBEDDED, *(pytest.param(kind, marks=pytest.mark.long_only) for kind in SERVERS)]
)
@pytest.mark.parametrize("deployment", [ALL_IN_ONE], indirect=True)
def test_concurrent_boots_get_distinct_devices_and_only_one_gets_the_last(
    launch: Launch, external: External, placement: str
) -> None:
    devices = [gpu(0x30 + number) for number in range(8)]
    cloud = launch(in_placement(host("gpu1", devices)), settings_of(placement, external))
    flavor = cloud.flavor("gpu", {"pci_passthrough:alias": "GPU:1"})
    servers = boot_at_once(cloud, flavor, 8)
    assert [server["status"] for server in servers] == ["ACTIVE"] * 8
    assert len(check_active_allocations(cloud, servers)) == 8
    cloud.delete(str(servers[0]["id"]))
    cloud.wait_gone(str(servers[0]["id"]))
    racers = boot_at_once(cloud, flavor, 4)
    assert sum(server["status"] == "ACTIVE" for server in racers) == 1
    assert all("No valid host" in str(server["fault"]) for server in racers if server["status"] == "ERROR")
    check_active_allocations(cloud, [*servers[1:], *racers])


@pytest.mark.parametrize("placement", [EMBEDDED, "postgresql"])
@pytest.mark.parametrize("deployment", [SEPARATE], indirect=True)
def test_two_schedulers_race_for_the_last_devices(launch: Launch, external: External, placement: str) -> None:
    hosts = [host("h1", [gpu(1), gpu(2)]), host("h2", [gpu(1)])]
    cloud = launch(in_placement(*hosts), settings_of(placement, external))
    flavor = cloud.flavor("gpu", {"pci_passthrough:alias": "GPU:1"})
    servers = boot_at_once(cloud, flavor, 8)
    assert len(check_active_allocations(cloud, servers)) == 3
    assert cloud.statuses() == ["allocated"] * 3


@pytest.mark.parametrize("deployment", [ALL_IN_ONE], indirect=True)
def test_an_unreachable_placement_fails_builds_cleanly_and_blocks_no_delete(launch: Launch, external: External) -> None:
    placement = external("postgresql")
    cloud = launch(
        in_placement(host("gpu1", [gpu(1), gpu(2)])), connected(placement={"endpoint_override": placement.url})
    )
    flavor = cloud.flavor("gpu", {"pci_passthrough:alias": "GPU:1"})
    before = cloud.boot(flavor, "before")
    cloud.wait(before, "ACTIVE")
    placement.stop()
    refused = cloud.boot(flavor, "refused")
    assert "Placement at" in cloud.wait(refused, "ERROR")["fault"]["message"]
    cloud.delete(before)
    cloud.wait_gone(before)
    assert cloud.statuses() == ["available"] * 2
    placement.start()
    cloud.update_resources("gpu1")
    check_active_allocations(cloud, [])
    after = cloud.boot(flavor, "after")
    cloud.wait(after, "ACTIVE")
    check_active_allocations(cloud, [cloud.show(after)])
