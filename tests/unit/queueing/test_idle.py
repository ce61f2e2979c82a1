"""Idle servers are released only if that lets a waiting request start."""

from dataclasses import replace

from jetbridge.queueing.decisions import Cause, Preemption
from jetbridge.queueing.idle import idle_victims
from jetbridge.queueing.policy import forecast, plan
from tests.unit.queueing.build import TURNOVER, TWO_GPUS, at, holder, host, request, reservation, shape, state

BOTH = [holder("x", "g0"), holder("y", "g1")]


def idle(given, **hours):
    return replace(given, idle={server: at(time) for server, time in hours.items()})


def test_the_server_that_was_warned_first_goes_first():
    assert idle_victims(idle(state(BOTH, [request("r")]), x=-1, y=-2)) == Preemption("r", ("y",))


def test_a_large_request_gets_all_that_it_needs_or_nothing():
    given = state(BOTH, [request("r", TWO_GPUS)])
    assert set(idle_victims(idle(given, x=0, y=0)).victims) == {"x", "y"}
    assert idle_victims(idle(given, x=0)) is None
    assert idle_victims(idle(given, x=0, y=1)) is None


def test_idle_servers_on_two_hosts_do_not_add_up():
    holders = [*BOTH, holder("v", "g0", on="b"), holder("w", "g1", on="b")]
    assert idle_victims(idle(state(holders, [request("r", TWO_GPUS)], hosts=[host(), host("b")]), x=0, v=0)) is None


def test_nobody_is_released_for_a_request_that_starts_anyway():
    for other in (holder("y", "g1", 0, leaving=True), holder("y", "g1", preemptible=True), holder("y", "")):
        assert idle_victims(idle(state([holder("x", "g0"), other], [request("r")]), x=0)) is None


def test_nobody_is_released_if_the_device_would_be_kept_for_someone_else():
    behind_large = state(BOTH, [request("large", TWO_GPUS, age=2), request("small")])
    before_reservation = state([holder("x", "g0", 1), holder("y", "g1")], [request("r")], [reservation(2, 3)])
    assert idle_victims(idle(behind_large, x=0)) is None
    assert idle_victims(idle(before_reservation, x=0)) is None


def test_nobody_is_released_on_a_host_that_has_just_refused_the_request():
    given = state([holder("x", "g0")], [request("r", refused_on=frozenset("a"))])
    assert idle_victims(idle(given, x=0)) is None


def test_an_idle_and_a_preemptible_server_make_way_together():
    given = state([holder("x", "g0"), holder("y", "g1", preemptible=True)], [request("r", shape(2))])
    assert idle_victims(idle(given, x=0)) == Preemption("r", ("x",))


def test_a_warning_shows_in_the_forecast_but_promises_nothing():
    given = state([holder("x", "g0", 9), holder("y", "g1")], [request("r")])
    wait = forecast(idle(given, y=1))["r"]
    assert (wait.cause, wait.expected) == (Cause.IDLE, at(1) + TURNOVER)
    assert forecast(idle(given, y=10)) == forecast(given)
    assert plan(idle(given, y=1)) == plan(given)
