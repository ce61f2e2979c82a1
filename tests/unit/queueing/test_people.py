"""Turns are fair between the people of a project, and the forecast is the order in which they come."""

import random
from dataclasses import replace

import pytest

from jetbridge.model.device_category import Category
from jetbridge.queueing.blockers import unused_places
from jetbridge.queueing.policy import forecast, plan
from jetbridge.queueing.state import Pool
from jetbridge.queueing.timetable import Timetable
from tests.unit.queueing.build import NOW, ONE_GPU, TWO_GPUS, holder, host, request, reservation, shape, state


def sweep(user, count, age=0, kind=ONE_GPU, **more):
    return [request(f"{user}{n}", kind, 8, age=age - n / 100, user=user, **more) for n in range(count)]


def with_usage(given, **hours):
    return replace(given, personal_usage={("p", user): used for user, used in hours.items()})


def test_a_colleague_is_next_after_the_running_turn_of_a_sweep():
    running = holder("x", "g0", 8, owner=("p", "ann"))
    given = state([running], sweep("ann", 5, age=1) + sweep("amy", 1), hosts=[host(gpus=1)])
    assert list(forecast(with_usage(given, amy=2))) == ["amy0", "ann0", "ann1", "ann2", "ann3", "ann4"]
    assert list(forecast(with_usage(given, amy=20)))[:3] == ["ann0", "ann1", "amy0"]


@pytest.mark.parametrize("category", [Category.COMPANION, Category.DRIVE, Category.OTHER])
def test_only_the_gpu_of_a_running_turn_counts_in_the_order_for_gpus(category):
    card = replace(host(), pools=(Pool("g0", "g0"), Pool("g1", "g0", category=category)))
    running = holder("x", "g0 g1", 8, owner=("p", "ann"))
    waiting = sweep("amy", 1, age=1, kind=shape(pools="g0")) + sweep("ann", 1, kind=shape(pools="g0"))
    given = state([running], waiting, hosts=[card])
    assert list(forecast(with_usage(given, amy=12))) == ["ann0", "amy0"]
    assert list(forecast(with_usage(given, amy=6))) == ["amy0", "ann0"]


def test_gpus_that_become_free_together_are_shared():
    given = with_usage(state([], sweep("ann", 3, age=1) + sweep("amy", 3)), amy=1)
    assert [each.server for each in plan(given).starts] == ["ann0", "amy0"]


def test_people_only_exchange_the_places_of_their_project():
    waiting = sweep("ann", 1, age=3) + sweep("dan", 1, age=2, project="q") + sweep("amy", 1, age=1)
    assert list(forecast(with_usage(state([], waiting), ann=5))) == ["amy0", "dan0", "ann0"]
    assert list(forecast(with_usage(state([], waiting, p=5, q=6), ann=5))) == ["amy0", "ann0", "dan0"]


def test_requests_for_another_model_do_not_move_a_person_back():
    first, second = shape(pools="g0"), shape(pools="g1")
    waiting = [*sweep("ann", 3, age=1, kind=first), *sweep("amy", 1, kind=second), request("own", second, user="ann")]
    given = with_usage(state([holder("x", "g0")], waiting), amy=1)
    assert [each.server for each in plan(given).starts] == ["own"]


def test_a_heavy_users_old_small_request_does_not_take_a_colleagues_protection():
    waiting = sweep("ann", 1, age=3) + sweep("amy", 1, age=2, kind=TWO_GPUS) + sweep("eve", 1)
    assert plan(with_usage(state([holder("x", "g0", 4)], waiting), ann=99, amy=5)).protect == ("amy0",)


def test_protection_does_not_put_a_sweep_before_a_colleague():
    large = sweep("ann", 3, age=3, kind=TWO_GPUS) + sweep("amy", 1, age=2, kind=TWO_GPUS)
    given = with_usage(state([holder("x", "g0", 4)], large + sweep("eve", 1)), ann=99, amy=5)
    protected = plan(given).protect
    assert set(protected) == {"ann0", "amy0"}
    waiting = [each._replace(protected=NOW) if each.server in protected else each for each in large]
    assert list(forecast(replace(given, waiting=waiting))) == ["amy0", "ann0", "ann1", "ann2"]


@pytest.mark.parametrize(
    ("held", "kind", "user", "is_wanted"),
    [
        ({}, TWO_GPUS, "amy", True),
        ({}, TWO_GPUS, "ann", False),
        ({"hours": 8}, TWO_GPUS, "amy", False),
        ({"preemptible": True}, TWO_GPUS, "amy", False),
        ({"leaving": True}, TWO_GPUS, "amy", False),
        ({}, ONE_GPU, "amy", False),
        ({}, shape(cpus=16), "amy", False),
    ],
)
def test_a_holder_is_wanted_if_it_has_no_end_and_another_person_lacks_its_gpu(held, kind, user, is_wanted):
    given = state([holder("x", "g0", owner=("p", "ann"), **held)], [request("w", kind, user=user)])
    assert plan(given).wanted == ({"x": "w"} if is_wanted else {})


def test_only_places_that_could_be_used_now_are_unused():
    def unused(holders=(), start=-1, failed=0):
        given = state(holders, [], [reservation(start, 9, "a a")], [host(failed=failed)])
        return sum(each.devices for each in unused_places(Timetable(given)))

    assert (unused(), unused(start=1), unused(failed=1)) == (2, 0, 1)
    assert unused([holder("x", "g0", reservation="r")]) == 1
    assert unused([holder("borrower", "g0", preemptible=True)]) == 2


def test_a_reservation_is_in_the_way_only_of_requests_for_its_devices():
    first, second = shape(pools="g0"), shape(pools="g1")
    waiting = [request("same", first), request("other", second)]
    waits = forecast(state([holder("x", "g1")], waiting, [reservation(-1, 9, kind=first)]))
    assert (waits["same"].unused, waits["other"].unused) == (("r",), ())


def after_protection(given):
    """Return the order of the queue once the plan's starts have left it, and its requests are protected."""
    decided = plan(given)
    started = {each.server for each in decided.starts}
    waiting = [each._replace(protected=NOW) if each.server in decided.protect else each for each in given.waiting]
    return list(forecast(replace(given, waiting=[each for each in waiting if each.server not in started])))


def test_protection_keeps_an_older_smaller_request_ahead():
    older, larger = request("older", project="p", age=2), request("larger", TWO_GPUS, project="q", age=1)
    given = state([holder("x", "g0")], [older, larger, request("light", project="r")], p=5.0, q=5.0)
    assert plan(given).protect == ("older", "larger")
    assert after_protection(given) == ["older", "larger"]


def test_a_request_for_another_model_is_not_protected_along():
    other = request("other", shape(pools="g2"), project="p", age=2)
    waiting = [other, request("larger", TWO_GPUS, project="q", age=1), request("light", project="r")]
    given = state([holder("x", "g0"), holder("y", "g2")], waiting, hosts=[host(gpus=3)], p=1.0, q=5.0)
    assert plan(given).protect == ("larger",)


@pytest.mark.parametrize(("runs", "protected"), [(1, ("ann0", "larger")), (2, ()), (60, ())])
def test_a_request_behind_an_older_sweep_is_protected_only_when_one_run_is_left(runs, protected):
    larger = request("larger", TWO_GPUS, project="heavy", age=1)
    waiting = [*sweep("ann", runs, age=99), larger, request("light", project="light")]
    given = state([holder("x", "g0")], waiting, p=1.0, heavy=5.0)
    assert plan(given).protect == protected
    assert after_protection(given)[-1] == "larger"


@pytest.mark.parametrize("seed", range(5))
def test_protection_puts_no_request_before_an_older_one(seed):
    rng, protections = random.Random(seed), 0
    sizes = [shape(count, "g0 g1 g2 g3") for count in (1, 1, 2, 4)]
    for _ in range(40):
        waiting = [
            request(f"w{age}", rng.choice(sizes), project=rng.choice("pqrs"), user=rng.choice("ab"), age=age)
            for age in range(6)
        ]
        usage = {project: rng.random() for project in "pqrs"}
        given = state([holder("x", "g0")], waiting, hosts=[host(gpus=4)], **usage)
        before, protected = list(forecast(given)), plan(given).protect
        started = {each.server for each in plan(given).starts}
        for server in protected:
            older_ahead = {each for each in before[: before.index(server)] if each > server}
            assert older_ahead <= {*protected, *started}
        protections += len(protected)
    assert protections
