"""Placement fails during a build, which either waits and continues or fails cleanly.

When Placement returns, it agrees with the database and libvirt.
"""

from __future__ import annotations

import os
from collections.abc import Callable, Iterator
from contextlib import contextmanager
from pathlib import Path

import pytest

from jetbridge.config.settings import Settings
from jetbridge.model.events import HopEvent, HopKind
from tests.conftest import DatabaseServers
from tests.connections import connected
from tests.servers.external_placement import DATABASE_VARIABLE, ExternalPlacement
from tests.system.support.allocations import consumers
from tests.system.support.cloud import Cloud, gpu, host, in_placement, new_cloud
from tests.system.support.invariants import check_at_rest

pytestmark = pytest.mark.slow

DEVICES = [gpu(1), gpu(2)]


class EventTrigger(list[HopEvent]):
    """An event list that runs an action, in the emitting thread, at the first ``awaited`` event after ``arm``."""

    def __init__(self) -> None:
        super().__init__()
        self._awaited: Callable[[HopEvent], bool] | None = None
        self._act: Callable[[], None] = lambda: None

    def arm(self, awaited: Callable[[HopEvent], bool], act: Callable[[], None]) -> None:
        self._act, self._awaited = act, awaited

    def append(self, event: HopEvent) -> None:
        super().append(event)
        if self._awaited is not None and self._awaited(event):
            self._awaited = None
            self._act()

    @property
    def happened(self) -> bool:
        return self._awaited is None


def providers_were_queried(event: HopEvent) -> bool:
    """Match the scheduler's provider query, which precedes its allocation write."""
    return (
        event.seam is HopKind.REST and event.source == "scheduler" and event.what.startswith("GET /resource_providers")
    )


def domain_was_defined(event: HopEvent) -> bool:
    """Match the domain definition, by which time the build has its claim and allocation."""
    return event.seam is HopKind.LIBRARY and event.what == "define_domain"


@contextmanager
def cloud_with_trigger(
    folder: Path, settings: Settings, **host_config: object
) -> Iterator[tuple[Cloud, EventTrigger, str]]:
    """Run a cloud of one host with two GPUs. Yield it with its event list and a one-GPU flavor."""
    cloud, events = new_cloud(folder, settings), EventTrigger()
    cloud.events = events
    cloud.write_fleet(in_placement(host("gpu1", DEVICES, **host_config)))
    cloud.start()
    try:
        # The trait makes the scheduler query Placement before it writes.
        yield (
            cloud,
            events,
            cloud.flavor("gpu", {"pci_passthrough:alias": "GPU:1", "trait:HW_CPU_X86_3DNOW": "forbidden"}),
        )
    finally:
        cloud.stop()


@pytest.fixture
def external(database_server: DatabaseServers, tmp_path: Path) -> Iterator[ExternalPlacement]:
    external = ExternalPlacement(database_server("postgresql").new_database(), tmp_path / "external-placement.log")
    try:
        yield external
    finally:
        external.stop()


def check_recovered(cloud: Cloud, *allocated: str) -> None:
    """Run a resource update, and check that only the ``allocated`` servers have allocations."""
    cloud.update_resources("gpu1")
    cloud.until(lambda: consumers(cloud) == set(allocated), "only the expected servers have allocations")
    check_at_rest(cloud)


@pytest.mark.skipif(DATABASE_VARIABLE in os.environ, reason="needs the embedded Placement")
def test_an_embedded_placement_killed_before_the_allocation_only_delays_the_build(tmp_path: Path) -> None:
    with cloud_with_trigger(tmp_path, Settings()) as (cloud, events, flavor):
        assert cloud.service is not None
        assert cloud.service.embedded is not None
        child = cloud.service.embedded._child
        assert child is not None
        events.arm(providers_were_queried, child.kill)
        server = cloud.boot(flavor)
        cloud.wait(server, "ACTIVE")
        assert events.happened
        check_recovered(cloud, server)


def test_an_outage_between_query_and_allocation_fails_the_build(tmp_path: Path, external: ExternalPlacement) -> None:
    settings = connected(placement={"endpoint_override": external.url})
    with cloud_with_trigger(tmp_path, settings) as (cloud, events, flavor):
        events.arm(providers_were_queried, external.stop)
        refused = cloud.boot(flavor)
        assert "Placement at" in cloud.wait(refused, "ERROR")["fault"]["message"]
        assert events.happened
        assert cloud.statuses() == ["available"] * 2
        external.start()
        check_recovered(cloud)
        after = cloud.boot(flavor)
        cloud.wait(after, "ACTIVE")
        check_recovered(cloud, after)


def test_a_build_on_its_host_succeeds_during_an_outage(tmp_path: Path, external: ExternalPlacement) -> None:
    settings = connected(placement={"endpoint_override": external.url})
    with cloud_with_trigger(tmp_path, settings) as (cloud, events, flavor):
        events.arm(domain_was_defined, external.stop)
        server = cloud.boot(flavor)
        cloud.wait(server, "ACTIVE")
        assert events.happened
        external.start()
        check_recovered(cloud, server)


def test_a_build_that_fails_during_an_outage_leaks_nothing(tmp_path: Path, external: ExternalPlacement) -> None:
    """Its allocation cannot be deleted then. That happens when Placement returns."""
    settings = connected(placement={"endpoint_override": external.url})
    broken = {"simulate": {"fail": {"start_domain": {"times": 1, "error": "internal error: out of luck"}}}}
    with cloud_with_trigger(tmp_path, settings, **broken) as (cloud, events, flavor):
        events.arm(domain_was_defined, external.stop)
        server = cloud.boot(flavor)
        cloud.wait(server, "ERROR")
        assert events.happened
        assert cloud.statuses() == ["available"] * 2
        external.start()
        assert consumers(cloud) == {server}
        check_recovered(cloud)
        cloud.delete(server)
        cloud.wait_gone(server)
        again = cloud.boot(flavor)
        cloud.wait(again, "ACTIVE")
        check_recovered(cloud, again)
