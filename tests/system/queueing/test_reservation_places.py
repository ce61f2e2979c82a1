"""A reservation's place follows its server, and its period can change or be continued by the next one."""

import json
from datetime import timedelta

import pytest

from tests.system.support.cloud import fleet, gpu, host, running
from tests.system.support.moves import Guest, force_down
from tests.system.support.promises import pair, promise_findings, release, two_hosts  # noqa: F401
from tests.system.support.queues import PREEMPTIBLE, RELEASE, WAIT, gpus, limit
from tests.system.support.reservations import PATH, ReservationClient, in_hours, parse_time, reservation_settings
from tests.system.support.teams import host_of

pytestmark = pytest.mark.all_in_one

HAND_OVER = timedelta(minutes=2)


@pytest.fixture
def team(pair):  # noqa: F811
    return pair


def where(team, server):
    return host_of(team.cloud.show(server))


def stopped_by(team, server):
    found = team.ok("GET", f"/servers/{server}/os-instance-actions")["instanceActions"]
    return [each["user_id"] for each in found if each["action"] == "release"]


def test_a_place_follows_its_server_through_a_drain(team):
    flavor = team.flavor(gpus(1))
    reservation = team.reserve(flavor)
    server = team.run(flavor)
    source = where(team, server)
    try:
        assert team.command_line("hosts", "drain", source, "--yes") == 0
    finally:
        team.set_service(source, status="enabled")
    shown = team.shown(reservation, "admin")
    assert (shown["hosts"], shown["at_risk"], team.servers_in(reservation)) == ([where(team, server)], False, {server})
    assert where(team, team.run(flavor, "bo")) == source


def test_the_place_of_a_server_on_a_dead_host_is_kept_elsewhere_or_at_risk(team):
    flavor = team.flavor(gpus(1))
    reservation = team.reserve(flavor)
    server, other = team.run(flavor), team.run(flavor, "bo")
    dead = where(team, server)
    force_down(team.cloud, dead)
    try:
        assert team.shown(reservation)["at_risk"]
        assert [f"host {dead} is down" in each["text"] for each in promise_findings(team)] == [True]
        team.remove(other)
        assert not team.shown(reservation)["at_risk"]
        assert "promised to a reservation" in team.refusal(flavor, "bo")
        Guest(team.cloud, server).do("evacuate", {})
        assert (where(team, server) != dead, team.servers_in(reservation)) == (True, {server})
    finally:
        force_down(team.cloud, dead, False)


@pytest.mark.slow
def test_a_place_stays_reserved_whatever_its_server_becomes(team):
    flavor = team.flavor(gpus(1))
    reservation = team.reserve(flavor)
    guest = Guest(team.cloud, team.run(flavor))
    team.run(flavor, "bo")
    for specs, size in (
        (gpus(1), {"ram": 8192}),
        ({}, {}),
        (gpus(1) | PREEMPTIBLE, {}),
        (gpus(1) | RELEASE, {"vcpus": 2}),
    ):
        guest.resize(specs, **size)
        guest.do("confirmResize")
        assert (team.servers_in(reservation), team.shown(reservation)["at_risk"]) == ({guest.id}, False)
        assert "No valid host" in team.refusal(flavor, "bo")
    release(team, guest.id)
    guest.do("os-start")
    assert team.servers_in(reservation) == {guest.id}


def test_no_reservation_counts_on_a_time_limit_that_a_revert_would_lift(team):
    flavor = team.flavor(gpus(1))
    guest = Guest(team.cloud, team.run(flavor))
    team.run(flavor)
    guest.resize(gpus(1) | limit("1h"))
    assert team.refused(409, flavor, "bo", start=in_hours(5))["earliest"] is None
    guest.do("confirmResize")
    team.reserve(flavor, "bo", start=in_hours(5))


@pytest.mark.slow
def test_an_extended_reservation_keeps_its_server_running_until_the_next_promise(team, capsys):
    flavor = team.flavor(gpus(1))
    reservation = team.reserve(flavor, count=2, name="job")
    server, theirs = team.run(flavor), team.reserve(flavor, "bo", start=in_hours(5))
    refused = team.change(reservation, duration="6h")
    assert (refused.status_code, refused.json()["error"]["latest"]) == (409, theirs["start"])
    assert team.command("change", "job", "--extend", "1h", "--json") == 0
    assert parse_time(json.loads(capsys.readouterr().out)["end"]) == parse_time(reservation["end"]) + timedelta(hours=1)
    longest = team.change(reservation, end=theirs["start"]).json()["reservation"]
    assert (longest["end"], parse_time(longest["stop"])) == (theirs["start"], parse_time(theirs["start"]) - HAND_OVER)
    assert team.shown(theirs, "bo") == theirs
    team.cloud.advance(hours=4)
    assert team.command("change", "job", "--shorten", "30m") == 0
    assert (team.status(server), stopped_by(team, server)) == ("ACTIVE", [])
    team.cloud.advance(minutes=31)
    team.wait_released(server)
    assert team.change(reservation, duration="9h").status_code == 409


def test_an_extension_does_not_delay_a_waiting_request(team):
    flavor = team.flavor(gpus(1) | WAIT)
    reservation = team.reserve(flavor, count=2)
    waiting = team.join(flavor, "bo")
    assert "promised" in team.change(reservation, duration="3h").text
    team.remove(waiting)
    assert team.change(reservation, duration="3h").is_success


def test_limits_and_quotas_apply_to_the_whole_period(team):
    flavor = team.flavor(gpus(1))
    first = team.reserve(flavor, duration="6d")
    assert "max_duration_hours" in team.change(first, duration="8d").text
    assert "adjoining" in team.refused(403, flavor, start=first["end"], duration="2d")["message"]
    team.limit(GPU=1)
    team.reserve(flavor, start=in_hours(6 * 24 + 2))
    refusal = team.change(first, duration="6d3h").text
    assert "Quota exceeded" in refusal
    assert "reservations for the same period" in refusal
    for fields in (
        {},
        {"end": "soon"},
        {"end": in_hours(-1)},
        {"duration": "0h"},
        {"duration": "1h", "end": in_hours(1)},
    ):
        assert team.change(first, **fields).status_code == 400, fields
    assert team.change(first, "bo", duration="1h").status_code == 404


@pytest.mark.parametrize("overlap", [0, 30])
def test_a_running_server_carries_on_into_the_next_reservation(team, overlap):
    flavor = team.flavor(gpus(1))
    first = team.reserve(flavor)
    server = team.run(flavor)
    start = f"{parse_time(first['end']) - timedelta(minutes=overlap):%Y-%m-%dT%H:%M:%SZ}"
    second = team.reserve(flavor, "ali", start=start)
    third = team.reserve(flavor, start=second["end"])
    assert [each["id"] for each in second["carrying_on"]] == [server]
    for ending, following in (first, second), (second, third):
        team.cloud.advance_to(parse_time(ending["end"]) + HAND_OVER)
        assert (team.servers_in(following), team.shown(following)["at_risk"]) == ({server}, False)
    assert (team.status(server), stopped_by(team, server)) == ("ACTIVE", [])
    team.cloud.advance_to(third["end"])
    team.wait_released(server)
    assert stopped_by(team, server) == ["reservation"]


def test_a_server_stops_at_its_own_end_if_the_next_reservation_is_cancelled(team):
    flavor = team.flavor(gpus(1))
    first = team.reserve(flavor)
    server = team.run(flavor)
    second = team.reserve(flavor, start=first["end"])
    team.reserve(flavor, start=second["end"])
    team.cancel(second)
    team.cloud.advance_to(first["end"])
    team.wait_released(server)


@pytest.mark.slow
def test_of_adjoining_reservations_the_one_booked_later_bears_the_hand_over(team):
    flavor = team.flavor(gpus(1))
    middle = team.reserve(flavor, count=2, start=in_hours(3), duration="3h")
    after = team.reserve(flavor, "bo", count=2, start=middle["end"])
    start = f"{parse_time(middle['start']) - timedelta(hours=2):%Y-%m-%dT%H:%M:%SZ}"
    before = team.reserve(flavor, "bo", count=2, start=start)
    assert (team.shown(middle), middle["ready"], middle["stop"]) == (middle, middle["start"], middle["end"])
    assert (parse_time(after["ready"]) - parse_time(after["start"]), after["stop"]) == (HAND_OVER, after["end"])
    assert (before["ready"], parse_time(before["end"]) - parse_time(before["stop"])) == (before["start"], HAND_OVER)
    team.cloud.advance_to(before["start"])
    early = team.run(flavor, "bo")
    team.cloud.advance_to(before["stop"])
    team.wait_released(early)
    team.cloud.advance_to(middle["start"])
    servers = {team.run(flavor) for _ in range(2)}
    assert team.servers_in(middle) == servers
    team.cloud.advance_to(after["start"])
    assert {team.run(flavor, "bo")} == team.servers_in(after)


def test_an_ended_reservation_stays_ended_when_the_clock_goes_back(team):
    flavor = team.flavor(gpus(1))
    reservation = team.reserve(flavor, count=2)
    team.cloud.advance(days=1)
    assert team.shown(reservation)["status"] == "ended"
    team.cloud.advance(days=-1)
    assert (team.shown(reservation)["status"], team.ok("GET", PATH)["reservations"]) == ("ended", [])
    team.run(flavor, "bo")


@pytest.mark.slow
def test_a_reservation_waits_for_its_cleaner_and_leaves_a_card_whose_cleaner_fails(tmp_path):
    cleaner, result = tmp_path / "wipe", tmp_path / "result"
    cleaner.write_text(f"#!/bin/sh\nwhile [ ! -s {result} ]; do sleep 0.1; done\nexit $(cat {result})\n")
    cleaner.chmod(0o755)
    content = fleet(host("h1", [gpu(1)]), host("h2", [gpu(1)]), pci={"cleaner": str(cleaner)})
    with running(tmp_path, content, reservation_settings(tmp_path)) as cloud:
        team = ReservationClient(cloud)
        flavor = team.flavor(gpus(1) | RELEASE)
        reservation = team.reserve(flavor)
        server, other = team.run(flavor), team.run(flavor, "bo")
        own = where(team, release(team, server))
        team.act(server, "os-start")
        assert team.wait_queued(server)["expected_start"] is not None
        assert not team.shown(reservation)["at_risk"]
        cloud.advance(minutes=3)
        assert team.shown(reservation)["at_risk"]
        result.write_text("0")
        team.active(server)
        team.remove(other)
        cloud.until(lambda: team.capacity(flavor, "bo")["fits"], "the other card is clean")
        result.write_text("1")
        team.remove(server)
        cloud.until(lambda: cloud.sql("SELECT 1 FROM device_cleanings WHERE state = 'failed'"), "the cleaner fails")
        shown = team.shown(reservation, "admin")
        assert (own in shown["hosts"], shown["at_risk"]) == (False, False)
        assert {team.run(flavor)} == team.servers_in(reservation)


@pytest.mark.slow
def test_overlapping_reservations_can_be_used_in_either_order(tmp_path):
    """Only the GPU of NUMA node 0 has dedicated CPUs beside it, and a server without NUMA needs takes that one first."""
    numa = {"cells": 2, "cpus_per_cell": 8, "memory_mb_per_cell": 16384}
    cpus = {"compute": {"cpu_shared_set": "4-15", "cpu_dedicated_set": "0-3"}}
    content = fleet({"name": "h1", "numa": numa, "devices": [gpu(1, 0), gpu(2, 1)], "config": cpus})
    with running(tmp_path, content, reservation_settings(tmp_path)) as cloud:
        team = ReservationClient(cloud)
        pinned, plain = team.flavor(gpus(1) | {"hw:cpu_policy": "dedicated"}), team.flavor(gpus(1))
        first = team.reserve(pinned)
        assert team.refused(409, plain, "bo")["earliest"] is not None
        team.run(pinned)
        assert not team.shown(first)["at_risk"]
        team.reserve(plain, "bo")
        team.run(plain, "bo")


@pytest.mark.slow
def test_a_reserved_server_that_must_preempt_does_not_take_the_other_place_from_outside(tmp_path):
    content = fleet(host("h1", [gpu(1)]), host("h2", [gpu(1)]))
    with running(tmp_path, content, reservation_settings(tmp_path)) as cloud:
        team = ReservationClient(cloud)
        flavor = team.flavor(gpus(1))
        team.run(team.flavor(gpus(1) | PREEMPTIBLE), "admin", availability_zone="nova:h1")
        reservation = team.reserve(flavor, count=2)
        server = team.run(flavor)
        assert team.servers_in(reservation) == {server}
        assert not team.shown(reservation)["at_risk"]
