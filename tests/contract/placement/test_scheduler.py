"""The scheduler service against a real Placement."""

from __future__ import annotations

import random
import socket
import threading
from collections.abc import Callable, Iterator
from concurrent.futures import Future, ThreadPoolExecutor
from contextlib import suppress
from functools import partial
from itertools import count
from pathlib import Path
from typing import Any
from uuid import uuid4

import pytest

from jetbridge.accelerator.profile import request_groups
from jetbridge.config.service_options import ServiceConnection
from jetbridge.config.settings import Settings
from jetbridge.db import claims, compute_nodes, pci_devices, server_arqs
from jetbridge.errors import NoValidHost, PlacementUnavailable
from jetbridge.journey.spans import HopTracer
from jetbridge.model.accelerator import ServerArq
from jetbridge.model.events import HopEvent
from jetbridge.model.request_group import RequestGroup
from jetbridge.placement.client import PlacementClient
from jetbridge.placement.session import Endpoint, placement_adapter
from jetbridge.placement.transport import RETRY_SECONDS, Transport
from jetbridge.scheduler.manager import SchedulerManager
from jetbridge.scheduler.snapshot import SnapshotCache
from tests.contract.placement.conftest import RunningPlacement
from tests.contract.placement.providers import create_provider
from tests.records import running_operation
from tests.unit.scheduler.build import CONTEXT, Cloud, request, spec

BARRIER_SECONDS = 30.0
"""The timeout of the thread barriers. It expires only if the threads cannot meet."""


@pytest.fixture
def cloud(tmp_path: Path) -> Iterator[Cloud]:
    cloud = Cloud(tmp_path)
    yield cloud
    cloud.database.close()


def add_host(cloud: Cloud, placement: RunningPlacement, name: str, gpus: int) -> None:
    """Add a host to the database and to Placement, with one provider per GPU."""
    providers = {f"0000:{bus:02x}:00.0": str(uuid4()) for bus in range(1, gpus + 1)}
    devices = [{"address": at, "resource_class": "PGPU", "extra_info": {"rp_uuid": rp}} for at, rp in providers.items()]
    node = cloud.host(name, devices=devices)
    root = placement.client.create_provider(node.uuid, name)
    sizes = {"VCPU": {"total": 64}, "MEMORY_MB": {"total": 65536}, "DISK_GB": {"total": 1000}}
    placement.client.set_inventories(root.uuid, root.generation, sizes)
    for address, provider in providers.items():
        child = placement.client.create_provider(provider, f"{name}_{address}", root.uuid)
        placement.client.set_inventories(child.uuid, child.generation, {"PGPU": {"total": 1}})
    cloud.database.write(partial(compute_nodes.set_reported, compute_node_id=node.id))


def building_server(cloud: Cloud, gpus: int, index: int = 0) -> str:
    """Create a building server that requests its GPUs through Placement."""
    wanted = request(gpus)
    groups = tuple(RequestGroup(f"{wanted.request_id}-{at}", {"PGPU": 1}) for at in range(gpus))
    server_uuid = cloud.server(spec(wanted, groups=groups), index)
    cloud.database.write(lambda conn: running_operation(conn, server_uuid, "conductor"))
    return server_uuid


def transport_of(placement: RunningPlacement, on_event: Callable[[HopEvent], None] = lambda event: None) -> Transport:
    """Return a transport that gives up at once if Placement is unreachable."""
    adapter = placement_adapter(Settings(), Endpoint(placement.server.url, placement.server.own_token))
    ticks = count(0, 1 + int(RETRY_SECONDS))
    return Transport(
        adapter, HopTracer(events=on_event), monotonic=lambda: float(next(ticks)), pause=lambda seconds: None
    )


def scheduler_of(cloud: Cloud, transport: Transport, **options: Any) -> SchedulerManager:
    snapshot = SnapshotCache(cloud.database, service_down_time=60, with_pools=True, now=lambda: cloud.now)
    return SchedulerManager(
        cloud.database,
        Settings(**options),
        placement=PlacementClient(transport),
        snapshot=snapshot,
        installed={},
        rng=random.Random(1),
    )


def test_two_concurrent_requests_allocate_in_parallel_on_different_hosts(
    cloud: Cloud, placement: RunningPlacement
) -> None:
    """Each host has one device, and neither server has claimed one yet."""
    for name in ("h1", "h2"):
        add_host(cloud, placement, name, gpus=1)
    barrier = threading.Barrier(2)

    def on_event(event: HopEvent) -> None:
        if event.what.startswith("PUT /allocations"):
            barrier.wait(BARRIER_SECONDS)

    scheduler = scheduler_of(cloud, transport_of(placement, on_event))
    uuids = [cloud.server(spec(request())) for _ in range(2)]
    with ThreadPoolExecutor(2) as pool:
        chosen = list(pool.map(lambda uuid: scheduler.select(CONTEXT, [uuid])[0].host, uuids))
    assert not barrier.broken
    assert sorted(chosen) == ["h1", "h2"]


def test_two_concurrent_requests_for_one_server_both_get_a_host(cloud: Cloud, placement: RunningPlacement) -> None:
    """The message bus can redeliver a request while the first delivery is being handled."""
    add_host(cloud, placement, "h1", gpus=2)
    barrier = threading.Barrier(2)

    def on_event(event: HopEvent) -> None:
        if event.what.startswith("PUT /allocations") and not barrier.broken:
            with suppress(threading.BrokenBarrierError):
                barrier.wait(BARRIER_SECONDS)

    scheduler = scheduler_of(cloud, transport_of(placement, on_event))
    server_uuid = cloud.server(spec(request()))
    with ThreadPoolExecutor(2) as pool:
        chosen = list(pool.map(lambda _: scheduler.select(CONTEXT, [server_uuid])[0].host, range(2)))
    assert chosen == ["h1", "h1"]


def test_a_failed_request_leaves_no_pending_reservation(cloud: Cloud, placement: RunningPlacement) -> None:
    add_host(cloud, placement, "h1", gpus=1)
    add_host(cloud, placement, "h2", gpus=2)
    transport = transport_of(placement)
    scheduler = scheduler_of(cloud, transport)
    with socket.create_server(("127.0.0.1", 0)) as taken:
        transport.adapter.endpoint_override = f"http://127.0.0.1:{taken.getsockname()[1]}"
    with pytest.raises(PlacementUnavailable):
        scheduler.select(CONTEXT, [cloud.server(spec(request()))])
    transport.adapter.endpoint_override = placement.server.url
    # h1 is the tightest fit, and no pending server is counted on it.
    (selection,) = scheduler.select(CONTEXT, [cloud.server(spec(request()))])
    assert selection.host == "h1"


def test_a_failed_multi_server_request_reserves_nothing(cloud: Cloud, placement: RunningPlacement) -> None:
    add_host(cloud, placement, "h1", gpus=1)
    add_host(cloud, placement, "h2", gpus=2)
    scheduler = scheduler_of(cloud, transport_of(placement))
    with pytest.raises(NoValidHost):
        scheduler.select(CONTEXT, [cloud.server(spec(request(2)), index) for index in range(2)])
    (selection,) = scheduler.select(CONTEXT, [cloud.server(spec(request(2)))])
    assert selection.host == "h2"


def test_a_rescheduled_server_may_reuse_its_own_allocation(cloud: Cloud, placement: RunningPlacement) -> None:
    """The allocation remains if the host never began the build or the claim failed."""
    add_host(cloud, placement, "h1", gpus=3)
    scheduler = scheduler_of(cloud, transport_of(placement))
    server_uuid = building_server(cloud, gpus=2)
    for _ in range(2):
        (selection,) = scheduler.select(CONTEXT, [server_uuid])
        assert selection.host == "h1"
        assert len(placement.client.allocations(server_uuid).by_provider) == 3


def test_a_refusal_names_the_failed_server_and_counts_pending_builds(cloud: Cloud, placement: RunningPlacement) -> None:
    for name in ("h1", "h2"):
        add_host(cloud, placement, name, gpus=1)
    scheduler = scheduler_of(cloud, transport_of(placement))
    scheduler.select(CONTEXT, [building_server(cloud, gpus=1)])
    message = r"For server 2 of 2 in the request: .*the host has no free device.* 1 server with pending builds counted"
    with pytest.raises(NoValidHost, match=message):
        scheduler.select(CONTEXT, [building_server(cloud, 1, index) for index in range(2)])


def test_a_multi_server_request_that_does_not_fit_never_calls_placement(
    cloud: Cloud, placement: RunningPlacement
) -> None:
    """Allocations written for it would block other requests until they were deleted."""
    add_host(cloud, placement, "h1", gpus=2)
    written: list[str] = []

    def on_event(event: HopEvent) -> None:
        written.append(event.what)

    scheduler = scheduler_of(cloud, transport_of(placement, on_event))
    with pytest.raises(NoValidHost):
        scheduler.select(CONTEXT, [building_server(cloud, 1, index) for index in range(3)])
    assert written == []
    scheduler.select(CONTEXT, [building_server(cloud, 1, index) for index in range(2)])
    assert sum(each.startswith("PUT /allocations") for each in written) == 2


def test_a_multi_server_request_reserves_all_its_hosts_before_the_first_allocation(
    cloud: Cloud, placement: RunningPlacement
) -> None:
    add_host(cloud, placement, "h1", gpus=2)
    add_host(cloud, placement, "h2", gpus=3)
    others: list[str] = []

    def on_event(event: HopEvent) -> None:
        if event.what.startswith("PUT /allocations") and not others:
            others.append("")
            with ThreadPoolExecutor(1) as pool:
                others[0] = pool.submit(lambda: scheduler.select(CONTEXT, [alone])[0].host).result(BARRIER_SECONDS)

    scheduler = scheduler_of(cloud, transport_of(placement, on_event))
    alone = building_server(cloud, gpus=1)
    chosen = scheduler.select(CONTEXT, [building_server(cloud, 1, index) for index in range(2)])
    assert [selection.host for selection in chosen] == ["h1", "h1"]
    assert others == ["h2"]


def allocate_to_other_consumer(cloud: Cloud, placement: RunningPlacement, address: str) -> str:
    """Allocate a device in Placement only, leaving it free in our database, and return the consumer."""
    with cloud.database.read() as conn:
        (device,) = [each for each in pci_devices.of_host(conn, 1) if each.address == address]
    consumer = str(uuid4())
    placement.client.put_allocations(consumer, {device.extra_info["rp_uuid"]: {"PGPU": 1}}, "p", "u")
    return consumer


def test_a_device_is_assignable_if_a_pending_server_got_another_one(cloud: Cloud, placement: RunningPlacement) -> None:
    """The first server was counted against its preferred device, which was not free in Placement at that time."""
    add_host(cloud, placement, "h1", gpus=3)
    holder = allocate_to_other_consumer(cloud, placement, "0000:01:00.0")
    others: list[list[str]] = []

    def on_event(event: HopEvent) -> None:
        if event.what.startswith("PUT /allocations") and not others:
            others.append([])
            placement.client.delete_allocations(holder)
            with ThreadPoolExecutor(1) as pool:
                chosen = pool.submit(lambda: scheduler.select(CONTEXT, two)).result(BARRIER_SECONDS)
            others[0] = [selection.host for selection in chosen]

    scheduler = scheduler_of(cloud, transport_of(placement, on_event), pci_in_placement=True)
    first, two = building_server(cloud, gpus=1), [building_server(cloud, 1, index) for index in range(2)]
    scheduler.select(CONTEXT, [first])
    assert others == [["h1", "h1"]]


def test_a_request_blocked_by_pending_servers_is_retried_when_they_fail(
    cloud: Cloud, placement: RunningPlacement
) -> None:
    """Placement accepts the first of two servers and refuses the second, whose device has another consumer."""
    add_host(cloud, placement, "h1", gpus=2)
    allocate_to_other_consumer(cloud, placement, "0000:01:00.0")
    with ThreadPoolExecutor(1) as pool:
        alone: list[Future[str]] = []

        def on_event(event: HopEvent) -> None:
            if event.what.startswith("PUT /allocations") and not alone:
                alone.append(pool.submit(lambda: scheduler.select(CONTEXT, [single])[0].host))
                with suppress(TimeoutError):
                    alone[0].result(1)  # by now it has failed or is waiting

        scheduler = scheduler_of(cloud, transport_of(placement, on_event), pci_in_placement=True)
        single = building_server(cloud, gpus=1)
        with pytest.raises(NoValidHost):
            scheduler.select(CONTEXT, [building_server(cloud, 1, index) for index in range(2)])
        assert alone[0].result(BARRIER_SECONDS) == "h1"


def test_an_external_cyborgs_accelerators_are_packed_from_a_cached_view(
    cloud: Cloud, placement: RunningPlacement
) -> None:
    """The scheduler sees only the providers that Cyborg reports; it never contacts the service."""
    client, sent = placement.client, list[str]()

    def report(name: str, cards: int) -> None:
        add_host(cloud, placement, name, gpus=0)
        for number in range(cards):
            card = create_provider(client, f"{name}_card{number}", {"PGPU": 1}, client.provider_named(name))
            client.set_traits(card.uuid, client.traits(card.uuid)[0], frozenset({"OWNER_CYBORG"}))

    def boot(cards: int) -> tuple[str, str]:
        uuid = cloud.server(spec(groups=request_groups([{"resources:PGPU": "1"}] * cards)[0]))
        cloud.database.write(lambda conn: running_operation(conn, uuid, "conductor"))
        sent.clear()
        return uuid, scheduler.select(CONTEXT, [uuid])[0].host

    for name, cards in {"large": 4, "small": 2, "plain": 0}.items():
        report(name, cards)
    transport = transport_of(placement, lambda event: sent.append(event.what.split()[0]))
    scheduler = scheduler_of(cloud, transport, cyborg=ServiceConnection("cyborg", placement.server.url))
    assert boot(0)[1] == "plain"
    first, host = boot(1)
    assert (host, sent) == ("small", ["PUT"])

    with cloud.database.read() as conn:
        node = compute_nodes.of_host(conn, "small")
    cloud.place(first, node)
    (provider,) = client.allocations(first).by_provider.keys() - {node.uuid}

    def bind(conn) -> None:
        (claim,) = claims.of_node(conn, node.id)
        server_arqs.insert(conn, [ServerArq(first, 0, "one", "p", rp_uuid=provider, claim_uuid=claim.uuid)])

    cloud.database.write(bind)
    assert (boot(1)[1], sent) == ("small", ["PUT"])
    assert boot(4)[1] == "large"
    with pytest.raises(NoValidHost, match="the host has no free PGPU"):
        boot(1)
    report("new", 1)
    assert boot(1)[1] == "new"
