"""The forecast is what happens if nobody acts, and a request for its own reservation blocks nothing beyond that."""

from collections import Counter
from dataclasses import replace
from datetime import datetime, timedelta

import pytest

from jetbridge.queueing import outlook
from jetbridge.queueing.decisions import Cause, Place
from jetbridge.queueing.policy import admit, forecast
from jetbridge.queueing.reservations import grant, latest_stop
from jetbridge.queueing.state import Reservation
from tests.unit.queueing.build import (
    HOUR,
    ONE_GPU,
    TURNOVER,
    TWO_GPUS,
    at,
    holder,
    host,
    request,
    reservation,
    shape,
    state,
)
from tests.unit.queueing.patient_world import PatientWorld, seconds

ONE_CARD = [host(gpus=1)]
LONG = [pytest.mark.long_only, pytest.mark.timeout(900)]


@pytest.mark.parametrize(
    ("seeds", "requests"),
    [
        (range(20), 14),
        (range(20, 22), 70),
        ((103, 125, 584, 640), 16),  # a late idle release, rivals for the next reservation, and a slot that moves
        pytest.param(range(22, 1000), 16, marks=LONG),
        pytest.param(range(1000, 1050), 70, marks=LONG),
    ],
)
def test_requests_start_in_the_order_and_at_the_times_that_were_shown(seeds, requests, monkeypatch):
    if 1004 in seeds:  # this queue costs more than a forecast may, so its last three requests would get no start
        monkeypatch.setattr(outlook, "MAX_WORK", 10 * outlook.MAX_WORK)
    seen = Counter()
    for seed in seeds:
        world = PatientWorld(seed, requests)
        waits = forecast(world.state)
        dated = [wait.expected for wait in waits.values() if wait.expected]
        world.run(max(dated, default=world.now) + seconds(300))
        shown = {server: (wait.expected, *wait.place) for server, wait in waits.items() if wait.expected}
        for server in world.gave_up.keys() & shown.keys():
            assert shown.pop(server)[0] >= world.gave_up[server], f"seed {seed}: {server} has no warning"
        assert shown == world.started, f"seed {seed}"
        by_position = sorted(waits, key=lambda server: waits[server].position)
        starts = [world.started.get(server, [datetime.max])[0] for server in by_position if server not in world.gave_up]
        assert starts == sorted(starts), f"seed {seed}"
        seen += world.counts + Counter(started=len(world.started))
    assert seen["started"] > len(seeds) * 10
    if len(seeds) >= 20:
        assert seen.keys() >= {"protected", "in a reservation", "carried on", "preempted", "idle", "gave up"}


def test_a_running_turn_counts_against_its_project():
    running = holder("x", "g0", 1, owner=("a", "ann"))
    waiting = [request("a2", hours=1, project="a", age=1), request("b1", hours=1, project="b")]
    waits = forecast(state([running], waiting, hosts=ONE_CARD, b=1 / 60))
    assert [(server, wait.expected) for server, wait in waits.items()] == [
        ("b1", at(1) + TURNOVER),
        ("a2", at(2) + 2 * TURNOVER),
    ]


def test_a_kept_gpu_goes_to_the_next_project_once_that_has_used_less():
    waiting = [request("large", TWO_GPUS, project="a", age=1), request("small", project="b")]
    waits = forecast(state([holder("x", "g0", owner=("a", "ann"))], waiting, b=2.0))
    assert abs(waits["small"].expected - at(2)) < timedelta(minutes=1)
    assert waits["large"].expected is None


def test_a_request_that_gives_up_delays_nobody_and_is_told_its_turn():
    waiting = [request("impatient", hours=5, age=1, patience=HOUR), request("next", hours=1)]
    waits = forecast(state([holder("x", "g0", 2)], waiting, hosts=ONE_CARD))
    assert waits["impatient"].expected == waits["next"].expected == at(2) + TURNOVER


def test_a_large_request_stays_ahead_of_one_that_starts_only_when_it_has_given_up():
    waiting = [request("large", TWO_GPUS, age=1, patience=24 * HOUR), request("small")]
    waits = forecast(state([holder("x", "g0")], waiting))
    assert [wait[:3] for wait in waits.values()] == [(1, Cause.BUSY, None), (2, Cause.KEPT, at(24))]


def test_a_long_queue_has_positions_for_all_and_starts_for_its_head():
    waiting = [request(f"w{number}", hours=1, age=-number) for number in range(300)]
    waits = list(forecast(state([holder("x", "g0", 1)], waiting, hosts=ONE_CARD)).values())
    assert [each.position for each in waits] == list(range(1, 301))
    assert [each.expected for each in waits] == [*(at(n) + n * TURNOVER for n in range(1, 201)), *[None] * 100]


# --- one's own reservation ---

MINE = reservation(24, 30)


def own(name="w", **more):
    return request(name, project="owner", flavor="f", **more)


def is_granted(given, start, end, kind=ONE_GPU):
    return bool(grant(given, Reservation("new", "other", "f", kind, at(start), at(end), ()), 1).hosts)


@pytest.mark.parametrize(
    ("holders", "mine"),
    [
        ([], MINE),
        ([holder("x", "g0", 2)], MINE),
        ([], reservation(1 / 60, 30)),
        ([holder("x", "g0", 2, reservation="r")], reservation(-1, 30)),
    ],
    ids=["free", "busy", "in a minute", "after a colleague"],
)
def test_a_request_for_its_reservation_blocks_nothing_beyond_it(holders, mine):
    given = state(holders, [own()], [mine], ONE_CARD)
    assert forecast(given)["w"].place == Place("a", "r")
    assert latest_stop(given, mine, at(40)) == at(40)
    assert is_granted(given, 31, 32)


def test_requests_take_a_place_one_after_another_and_the_rest_waits_behind_it():
    waiting = [own("first", hours=4, age=2), own("second", age=1), own("third")]
    given = state([holder("x", "g0", 23)], waiting, [MINE], ONE_CARD)
    assert [(each.expected, each.place.reservation) for each in forecast(given).values()] == [
        (at(24), "r"),
        (at(28) + TURNOVER, "r"),
        (at(30) + TURNOVER, None),
    ]
    assert not is_granted(given, 31, 32)
    assert is_granted(replace(given, waiting=waiting[:2]), 31, 32)


def test_no_other_host_is_kept_for_a_request_that_has_its_place():
    given = state([holder("x", "g0", on="b")], [own(kind=TWO_GPUS)], [reservation(24, 30, kind=TWO_GPUS)])
    assert admit(replace(given, hosts=[host(), host("b")]), request("other")).hosts == {"b"}


def test_a_server_that_is_tied_to_another_host_is_promised_that_only_until_the_reservation_ends():
    hosts, there = [host(gpus=1), host("b", gpus=1)], shape(hosts="b")
    given = state([holder("x", "g0", 25, on="b")], [own(host="b", home="b")], [MINE], hosts)
    assert forecast(given)["w"].place == Place("b", "r")
    assert (is_granted(given, 26, 27, there), is_granted(given, 31, 32, there)) == (False, True)


def test_a_turn_before_the_reservation_is_still_promised():
    given = state([holder("x", "g0", 2)], [own(hours=3)], [MINE], ONE_CARD)
    assert forecast(given)["w"].place == Place("a")
    assert not is_granted(given, 3, 4)


@pytest.mark.parametrize(
    ("mine", "waiting", "is_named"),
    [
        (MINE, own()._replace(flavor="another"), True),
        (MINE._replace(server="another"), own(), True),
        (MINE, request("w", flavor="another"), False),
    ],
)
def test_only_its_own_project_is_told_of_a_reservation_that_it_cannot_use(mine, waiting, is_named):
    wait = forecast(state([], [waiting], [mine], ONE_CARD))["w"]
    assert (wait.cause, wait.expected, wait.unusable) == (Cause.RESERVED, at(30), "r" if is_named else None)
