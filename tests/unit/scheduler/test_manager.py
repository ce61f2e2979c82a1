"""The scheduler's service on a real database."""

from __future__ import annotations

import logging
from dataclasses import replace
from datetime import timedelta
from threading import Timer

import pytest

from jetbridge.config.settings import Settings
from jetbridge.db import verdicts
from jetbridge.db.clock import utcnow
from jetbridge.errors import NoValidHost, ServerNotFound
from jetbridge.model.request_group import RequestGroup
from jetbridge.model.server import TaskState
from jetbridge.model.verdict import Selection
from jetbridge.pci.device import Condition, DeviceType
from jetbridge.pci.used import MARK, RESERVED
from jetbridge.reasons import Reason
from jetbridge.scheduler.manager import SchedulerManager
from tests.records import set_states
from tests.unit.scheduler.build import CONTEXT, Cloud, manager, request, select_hosts, spec


def test_each_server_gets_a_host(cloud: Cloud) -> None:
    nodes = {name: cloud.host(name, gpus=free) for name, free in {"h1": 3, "h2": 1, "h3": 0, "h4": 2}.items()}
    uuids = [cloud.server(spec(request()), index) for index in range(2)]
    first, second = select_hosts(manager(cloud), *uuids)
    assert second.host == "h4"
    assert first == Selection("h2", nodes["h2"].id, nodes["h2"].generation)


def test_a_second_request_sees_devices_claimed_since_the_first(cloud: Cloud) -> None:
    node = cloud.host("h1", gpus=1)
    cloud.host("h2", gpus=2)
    scheduler = manager(cloud)
    uuids = [cloud.server(spec(request())) for _ in range(2)]
    assert select_hosts(scheduler, uuids[0])[0].host == "h1"
    cloud.take_devices(node, uuids[0], 1)
    assert select_hosts(scheduler, uuids[1])[0].host == "h2"


def test_no_valid_host_reports_counts_and_reasons_by_filter(cloud: Cloud) -> None:
    cloud.host("h1")
    cloud.host("h2")
    cloud.host("h3", gpus=1)
    cloud.set_service("h3", disabled=True, reason="maintenance")
    uuid = cloud.server(spec(request()))
    with pytest.raises(NoValidHost) as caught:
        select_hosts(manager(cloud), uuid)
    text = str(caught.value)
    assert text.startswith(
        "No valid host was found. 3 hosts considered: 2 refused by PciPassthroughFilter (the host offers no GPU"
    )
    assert (
        ", 1 by ComputeFilter (disabled: maintenance). 1 device of GPU in all, 1 of them free."
        " Hint: openstack compute service set --enable" in text
    )


def test_too_few_free_devices_reports_the_total_and_free_counts(cloud: Cloud) -> None:
    node = cloud.host("h1", gpus=2)
    others, uuid = cloud.server(spec(request())), cloud.server(spec(request(count=2)))
    cloud.take_devices(node, others, 1)
    with pytest.raises(NoValidHost, match=r"\. 2 devices of GPU in all, 1 of them free$"):
        select_hosts(manager(cloud), uuid)


@pytest.mark.parametrize("gpus", [0, 1])
def test_other_device_ids_are_hinted_only_if_the_alias_matches_nothing(cloud: Cloud, gpus: int) -> None:
    """While the GPUs are merely in use, following that hint would point the alias at the wrong device."""
    node = cloud.host("h1", gpus=gpus)
    cloud.take_devices(node, cloud.server(spec(request())), gpus)
    cloud.host("h2", devices=[{"address": "0000:81:00.0", "product_id": "26b9"}])
    uuid = cloud.server(spec(request()))
    with pytest.raises(NoValidHost):
        select_hosts(manager(cloud), uuid)
    with cloud.database.read() as conn:
        hints = {
            stored.group.hosts: stored.group.reason.hint
            for stored in verdicts.of_server(conn, uuid)
            if stored.group.reason
        }
    assert bool(hints["h2",]) is not bool(gpus)


def test_used_pfs_that_the_alias_cannot_match_are_reported_by_type(cloud: Cloud) -> None:
    """If they were reported as in use, the user would wait for devices that the alias can never get."""
    node = cloud.host("h1", devices=[{"address": "0000:81:00.0", "dev_type": DeviceType.PF}])
    others, uuid = cloud.server(spec(request())), cloud.server(spec(request()))
    cloud.take_devices(node, others, 1)
    message = r"\. 1 device matches GPU but is type-PF: set device_type to type-PF in the alias$"
    with pytest.raises(NoValidHost, match=message):
        select_hosts(manager(cloud), uuid)


def test_devices_awaiting_cleaning_or_reserved_in_placement_are_reported(cloud: Cloud) -> None:
    waiting = {"address": "0000:81:00.0", "condition": Condition.CLEANING}
    kept = {"address": "0000:82:00.0", "extra_info": {MARK: RESERVED}}
    cloud.host("h1", devices=[waiting, kept])
    uuid = cloud.server(spec(request(count=2)))
    with pytest.raises(NoValidHost) as caught:
        select_hosts(manager(cloud), uuid)
    assert str(caught.value).endswith(
        ". 2 devices of GPU in all, none of them free, 1 waits for its cleaning (see jetbridge devices), "
        "1 is reserved in Placement (used one-time-use: jetbridge devices clean HOST ADDRESS)"
    )


def test_an_alias_by_resource_class_counts_only_devices_of_that_class(cloud: Cloud) -> None:
    cloud.host("h1", gpus=1, devices=[{"address": "0000:81:00.0", "resource_class": "own"}])
    wanted = replace(request(count=3), spec=({"resource_class": "own"},))
    groups = tuple(RequestGroup(f"{wanted.request_id}-{at}", {"CUSTOM_OWN": 1}) for at in range(3))
    uuid = cloud.server(spec(wanted, groups=groups))
    with pytest.raises(NoValidHost, match=r"\. 1 device of GPU in all, 1 of them free$"):
        select_hosts(manager(cloud), uuid)


def test_filter_results_are_stored_by_reason_and_attempt(cloud: Cloud) -> None:
    cloud.host("h1")
    cloud.host("h2")
    cloud.host("h3", gpus=1)
    uuid = cloud.server(spec(request()))
    scheduler = manager(cloud)
    select_hosts(scheduler, uuid)
    with pytest.raises(NoValidHost):
        select_hosts(scheduler, uuid, exclude=("h3",))
    with cloud.database.read() as conn:
        kept = verdicts.of_server(conn, uuid)
    assert {one.request_id for one in kept} == {CONTEXT.request_id}
    assert [(one.attempt, one.group.filter, one.group.hosts) for one in kept] == [
        (1, "PciPassthroughFilter", ("h1", "h2")),
        (1, None, ("h3",)),
        (2, "PciPassthroughFilter", ("h1", "h2")),
        (2, "RetryFilter", ("h3",)),
    ]
    assert kept[0].group.reason is not None
    assert kept[0].group.reason.text == "the host offers no GPU (10de:1eb8) for passthrough"


def test_the_chosen_host_is_stored_apart_from_others_for_a_server_without_devices(cloud: Cloud) -> None:
    for name in ("h1", "h2", "h3"):
        cloud.host(name)
    uuid = cloud.server(spec())
    [chosen] = select_hosts(manager(cloud), uuid)
    with cloud.database.read() as conn:
        kept = {stored.group.hosts: stored.group.reason for stored in verdicts.of_server(conn, uuid)}
    others = tuple(name for name in ("h1", "h2", "h3") if name != chosen.host)
    assert kept == {
        (chosen.host,): Reason("chosen", "chosen; the next best host is as good", weigher="tie"),
        others: None,
    }


def test_two_aliases_for_one_device_find_no_valid_host(cloud: Cloud) -> None:
    cloud.host("h1", gpus=1)
    both = cloud.server(spec(request(name="a"), request(name="b")))
    with pytest.raises(NoValidHost):
        select_hosts(manager(cloud), both)


def test_a_request_schedules_all_its_servers_or_none(cloud: Cloud) -> None:
    cloud.host("h1", gpus=2)
    uuids = [cloud.server(spec(request()), index) for index in range(3)]
    with pytest.raises(NoValidHost, match="For server 3 of 3 in the request"):
        select_hosts(manager(cloud), *uuids)
    assert len(select_hosts(manager(cloud), *uuids[:2])) == 2


def test_pools_are_not_read_without_a_device_filter(cloud: Cloud) -> None:
    """The scheduler then sends a GPU server to a host without GPUs, and the claim decides."""
    cloud.host("h1")
    uuid = cloud.server(spec(request()))
    scheduler = SchedulerManager(
        cloud.database, Settings(enabled_filters=("ComputeFilter",), service_down_time=10**9), installed={}
    )
    seen: list[str] = []
    with cloud.database.statement_hook(seen.append):
        assert select_hosts(scheduler, uuid)[0].host == "h1"
    assert not [text for text in seen if "pci_devices" in text]


def test_a_server_without_a_request_is_not_found(cloud: Cloud) -> None:
    cloud.host("h1")
    with pytest.raises(ServerNotFound, match="no-such-server"):
        select_hosts(manager(cloud), "no-such-server")


def test_an_empty_fleet_gives_no_valid_host(cloud: Cloud) -> None:
    uuid = cloud.server(spec())
    with pytest.raises(NoValidHost, match=r"No compute host is known"):
        select_hosts(manager(cloud), uuid)


def test_the_chosen_host_is_logged_with_request_and_server(cloud: Cloud, caplog: pytest.LogCaptureFixture) -> None:
    cloud.host("h1")
    cloud.host("h2")
    uuid = cloud.server(spec())
    with caplog.at_level(logging.INFO, logger="jetbridge.scheduler"):
        select_hosts(manager(cloud), uuid)
    assert f"[{CONTEXT.request_id}] [instance: {uuid}] Selected host h1" in caplog.messages


@pytest.mark.parametrize("seconds", [0.0, 0.3])
def test_devices_of_a_server_that_is_being_deleted_are_waited_for(cloud: Cloud, seconds: float) -> None:
    node = cloud.host("h1", gpus=1)
    leaving, wanted = cloud.server(spec(request())), cloud.server(spec(request()))
    cloud.place(leaving, node)
    cloud.take_devices(node, leaving, 1)
    scheduler = manager(cloud)
    cloud.database.write(lambda conn: set_states(conn, leaving, task_state=TaskState.DELETING))
    ending = Timer(seconds, cloud.delete, [leaving, node])
    ending.start()
    try:
        assert select_hosts(scheduler, wanted)[0].host == "h1"
    finally:
        ending.join()


@pytest.fixture
def endless_wait(monkeypatch: pytest.MonkeyPatch) -> None:
    """Make the scheduler wait an hour for a pending delete, so that a test which waits at all times out."""
    monkeypatch.setattr("jetbridge.scheduler.coordinator.DELETE_WAIT_SECONDS", 3600)


@pytest.mark.usefixtures("endless_wait")
def test_a_deletion_that_is_stuck_is_not_waited_for(cloud: Cloud) -> None:
    node = cloud.host("h1", gpus=1)
    stuck = cloud.server(spec(request()))
    cloud.place(stuck, node)
    cloud.take_devices(node, stuck, 1)
    began = utcnow() - timedelta(hours=2)
    cloud.database.write(lambda conn: set_states(conn, stuck, task_state=TaskState.DELETING, now=began))
    with pytest.raises(NoValidHost):
        select_hosts(manager(cloud), cloud.server(spec(request())))


@pytest.mark.usefixtures("endless_wait")
def test_deletes_are_not_awaited_if_they_cannot_help_or_workers_are_few(cloud: Cloud) -> None:
    node = cloud.host("h1", gpus=1)
    leaving = cloud.server(spec(request()))
    cloud.place(leaving, node)
    cloud.take_devices(node, leaving, 1)
    cloud.database.write(lambda conn: set_states(conn, leaving, task_state=TaskState.DELETING))
    with pytest.raises(NoValidHost):
        select_hosts(manager(cloud), cloud.server(spec(request(2))))
    with pytest.raises(NoValidHost):
        select_hosts(
            manager(cloud, workers=3), cloud.server(spec(request()))
        )  # the few workers stay free for the delete
