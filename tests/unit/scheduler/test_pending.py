"""Servers between the scheduler's choice and their claim."""

from __future__ import annotations

import logging
from collections import Counter
from concurrent.futures import ThreadPoolExecutor
from dataclasses import replace

import pytest

from jetbridge.errors import NoValidHost
from jetbridge.model.server import VmState
from jetbridge.placement.groups import pci_groups
from jetbridge.scheduler.fleet import Fleet
from jetbridge.scheduler.manager import SchedulerManager
from jetbridge.scheduler.pending import CLAIM_TIMEOUT_SECONDS, PendingServers
from tests.records import set_states
from tests.unit.scheduler.build import Cloud, gpus, manager, request, select_hosts, spec, state


def first_host(scheduler: SchedulerManager, uuid: str) -> str:
    return select_hosts(scheduler, uuid)[0].host


def test_pending_servers_are_spread_over_the_hosts_that_have_devices(cloud: Cloud) -> None:
    """None of them has claimed yet; each host has one device."""
    for number in range(20):
        cloud.host(f"h{number}", gpus=1)
    scheduler = manager(cloud)
    uuids = [cloud.server(spec(request())) for _ in range(20)]
    with ThreadPoolExecutor(8) as pool:
        chosen = list(pool.map(lambda uuid: first_host(scheduler, uuid), uuids))
    assert Counter(chosen) == {f"h{number}": 1 for number in range(20)}


def test_a_pending_single_server_does_not_cause_a_refusal(cloud: Cloud) -> None:
    cloud.host("h1", gpus=1)
    scheduler = manager(cloud)
    assert [first_host(scheduler, cloud.server(spec(request()))) for _ in range(2)] == ["h1", "h1"]


def test_a_multi_server_request_is_all_or_nothing_with_pending_servers_counted(cloud: Cloud) -> None:
    """It does not compete with pending servers for devices, and later requests do not compete with it."""
    cloud.host("h1", gpus=3)
    scheduler = manager(cloud)

    def several() -> list[str]:
        return [cloud.server(spec(request()), index) for index in range(2)]

    assert len(select_hosts(scheduler, *several())) == 2
    with pytest.raises(
        NoValidHost, match=r"For server 2 of 2 in .*no free device.* 2 servers with pending builds counted"
    ):
        select_hosts(scheduler, *several())
    assert first_host(scheduler, cloud.server(spec(request()))) == "h1"
    with pytest.raises(NoValidHost, match=r"no free device.* 3 servers with pending builds counted"):
        select_hosts(scheduler, cloud.server(spec(request())))
    with pytest.raises(NoValidHost) as caught:
        select_hosts(scheduler, cloud.server(spec(request(4))))
    assert "pending builds" not in caught.value.message, "it has no room on the empty host either"


def test_the_log_of_a_refusal_due_to_pending_servers_ends_with_zero_hosts(
    cloud: Cloud, caplog: pytest.LogCaptureFixture
) -> None:
    cloud.host("h1", gpus=2)
    scheduler = manager(cloud)
    select_hosts(scheduler, *(cloud.server(spec(request()), index) for index in range(2)))
    refused = cloud.server(spec(request()))
    with (
        caplog.at_level(logging.INFO, logger="jetbridge.scheduler"),
        pytest.raises(NoValidHost, match="pending builds"),
    ):
        select_hosts(scheduler, refused)
    assert [line for line in caplog.messages if "returned" in line][-1].endswith("returned 0 hosts")


def test_a_server_that_claimed_is_counted_once(cloud: Cloud) -> None:
    node = cloud.host("h1", gpus=2)
    cloud.host("h2", gpus=3)
    scheduler = manager(cloud)
    uuid = cloud.server(spec(request()))
    assert first_host(scheduler, uuid) == "h1"
    cloud.take_devices(node, uuid, 1)
    cloud.place(uuid, node)
    assert first_host(scheduler, cloud.server(spec(request()))) == "h1"


def test_a_failed_server_is_no_longer_counted_as_pending(cloud: Cloud) -> None:
    cloud.host("h1", gpus=1)
    cloud.host("h2", gpus=3)
    scheduler = manager(cloud)
    uuid = cloud.server(spec(request()))
    assert first_host(scheduler, uuid) == "h1"
    assert first_host(scheduler, cloud.server(spec(request()))) == "h2"
    cloud.database.write(lambda conn: set_states(conn, uuid, vm_state=VmState.ERROR))
    assert first_host(scheduler, cloud.server(spec(request()))) == "h1"


def test_a_rescheduled_server_is_not_counted_against_itself(cloud: Cloud) -> None:
    cloud.host("h1", gpus=1)
    cloud.host("h2", gpus=2)
    scheduler = manager(cloud)
    uuid = cloud.server(spec(request()))
    assert [first_host(scheduler, uuid) for _ in range(3)] == ["h1"] * 3


def test_a_pending_server_is_forgotten_after_the_timeout() -> None:
    now = 0.0
    pending = PendingServers(packing=False, monotonic=lambda: now)
    sent = spec(request())
    host = state(pools=gpus(1))
    pending.add(host.compute_node_id, sent)
    assert pending.applied(Fleet([host]))[0].pools == ()
    now = CLAIM_TIMEOUT_SECONDS
    pending.keep_only({sent.instance_uuid})
    assert list(pending.applied(Fleet([host]))) == [host]
    assert pending.servers == frozenset()


def test_a_pending_server_consumes_the_devices_of_its_placement_providers() -> None:
    """This holds even if it was first counted before Placement responded."""
    pending, asked = PendingServers(packing=False), request()
    sent = spec(asked, groups=pci_groups([asked]))
    cards = tuple(replace(each, rp_uuid=f"rp-{each.address[5:7]}") for each in gpus(2))
    host = state(pools=cards)

    def left() -> list[str]:
        return [each.address for each in pending.applied(Fleet([host]))[0].pools or ()]

    pending.add(host.compute_node_id, sent)
    assert len(left()) == 1
    for card in cards:
        pending.add(host.compute_node_id, sent, {sent.groups[0].requester_id: (str(card.rp_uuid),)})
        assert left() == [each.address for each in cards if each is not card]


def test_pending_servers_are_reapplied_to_a_changed_host_and_other_hosts_are_reused() -> None:
    pending = PendingServers(packing=False)
    sent = [spec(request()) for _ in range(3)]
    host, other = state("h1", 1, pools=gpus(4)), state("h2", 2)
    for number, one in enumerate(sent, start=1):
        pending.add(1, one)
        first, second = pending.applied(Fleet([host, other]))
        assert first.pools is not None
        assert (len(first.pools), first.vcpus_used) == (4 - number, 2 * number)
        assert second is other
    moved = state("h1", 1, pools=gpus(3), generation=2)
    assert len(pending.applied(Fleet([moved]))[0].pools or ()) == 0
    pending.keep_only({sent[2].instance_uuid})
    assert len(pending.applied(Fleet([moved]))[0].pools or ()) == 2
