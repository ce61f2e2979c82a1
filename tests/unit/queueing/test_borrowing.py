"""Resumable jobs borrow idle devices, and delay nobody by more than a hand-over."""

from __future__ import annotations

from collections import Counter
from dataclasses import replace

import pytest

from jetbridge.queueing.decisions import Cause, Preemption, Start
from jetbridge.queueing.policy import admit, after_hand_over, forecast, plan
from jetbridge.queueing.state import Rules
from tests.unit.queueing.build import TWO_GPUS, at, holder, host, request, reservation, shape, state
from tests.unit.queueing.greedy_world import GreedyWorld
from tests.unit.queueing.world import EPOCH, RULES, TIME_LIMITS, seconds

SEEDS = [range(3), pytest.param(range(3, 150), marks=[pytest.mark.long_only, pytest.mark.timeout(900)])]
LARGE = request("large", TWO_GPUS, age=2)


def job(name="job", **more):
    return request(name, **{"home": "a", "can_borrow": True, "resumes": True} | more)


def borrower(name, pools, **more):
    return holder(name, pools, preemptible=True, borrows=True, **more)


def test_a_job_borrows_the_gpu_that_a_large_request_collects_and_overtakes_nobody():
    decided = plan(state([holder("old", "g0")], [LARGE, job(), job("second")]))
    assert (decided.starts, decided.loans, decided.protect) == ((), (Start("job", "a"),), ())


def test_a_job_that_can_have_a_regular_turn_takes_that():
    decided = plan(state([holder("old", "g0")], [job()]))
    assert (decided.starts, decided.loans) == ((Start("job", "a"),), ())


def test_a_borrower_without_room_holds_no_smaller_one_back():
    waiting = [LARGE, job("wide", kind=TWO_GPUS, age=1), job()]
    assert plan(state([holder("old", "g0")], waiting)).loans == (Start("job", "a"),)


@pytest.mark.parametrize(("start", "borrows"), [(-1, True), (0.1, False), (1, True)])
def test_a_job_borrows_a_reserved_gpu_unless_the_reservation_is_about_to_begin(start, borrows):
    decided = plan(state([holder("old", "g0")], [job()], [reservation(start, 5)]))
    assert (decided.starts, bool(decided.loans)) == ((), borrows)


@pytest.mark.parametrize(
    ("old", "waiting"),
    [
        pytest.param(holder("old", "g0"), job(resumes=False), id="it does not resume"),
        pytest.param(holder("old", "g0"), job(can_borrow=False), id="it has never booted with its GPUs"),
        pytest.param(holder("old", "g0"), job(home="b"), id="its disks are elsewhere"),
        pytest.param(holder("old", "g0"), job(refused_on=frozenset("a")), id="the host has refused it"),
        pytest.param(holder("old", "g0", 0.1), job(), id="the large request is minutes from its turn"),
    ],
)
def test_no_loan(old, waiting):
    decided = plan(state([old], [LARGE, waiting]))
    assert (decided.starts, decided.loans) == ((), ())


def test_a_job_waits_for_its_own_reservation():
    own = job(project="owner", flavor="f")
    assert plan(state([holder("old", "g0")], [own], [reservation(1, 5)])).loans == ()


def test_a_preemptible_request_comes_before_a_borrower():
    decided = plan(state([holder("old", "g0")], [LARGE, job(age=1), request("spot", preemptible=True)]))
    assert (decided.starts, decided.loans) == ((Start("spot", "a"),), ())


def test_the_forecast_promises_no_loan_and_names_the_jobs_that_would_get_one():
    waiting = [LARGE._replace(seconds=3600), job(resumes=False), job("elsewhere", home="b", resumes=False)]
    waits = forecast(state([holder("old", "g0", 5)], waiting))
    assert [name for name, wait in waits.items() if wait.would_borrow] == ["job"]
    with_borrower = forecast(state([holder("old", "g0", 5)], [*waiting, job("resumes")]))
    assert not any(wait.would_borrow for wait in with_borrower.values())
    assert with_borrower["resumes"].expected is None or with_borrower["resumes"].expected > at(5)


def test_a_request_that_gets_no_promise_still_ends_a_loan_to_fill_a_gap():
    waiting = [LARGE, request("short", hours=1)]
    shallow = replace(state([holder("old", "g0", 5), borrower("lent", "g1")], waiting), rules=Rules(depth=1))
    assert plan(shallow).preemptions == (Preemption("short", ("lent",)),)


def test_a_server_ends_a_loan_on_its_own_host_instead_of_copying_its_disks():
    hosts, holders = [host("a", gpus=1), host("b", gpus=1)], [borrower("lent", "g0")]
    start = request("start", shape(pools="g0"), home="a", copy_seconds={"b": 1800})
    assert plan(state(holders, [start], hosts=hosts)).preemptions == (Preemption("start", ("lent",)),)
    assert admit(state(holders, hosts=hosts), start).cause is Cause.STAYING
    assert after_hand_over(state(holders, hosts=hosts), [start]) == (["a"], True)


def among_greedy_borrowers(seed):
    """Return the world after a busy period, and when each reserved place was asked for and usable."""
    world, reserved = GreedyWorld(seed), {}
    rng = world.rng

    def arrive():
        world.enqueue(world.request(seconds=None if rng.random() < 0.05 else rng.choice(TIME_LIMITS)))

    def use(granted):
        world.forget_due()
        asked = world.request(granted.flavor, project=granted.project, host=None)._replace(flavor=granted.flavor)
        reserved[world.enqueue(asked)] = max(world.now, granted.start + seconds(granted.delay))

    def reserve(project):
        world.forget_due()
        if granted := world.reserve(project):
            usable = max(int((granted.end - granted.start).total_seconds()) - 2 * RULES.turnover, 1)
            for _ in granted.hosts:
                world.at(granted.start + seconds(rng.choice((0, rng.randrange(usable)))), use, granted)

    for number in range(30):
        world.at(EPOCH + seconds(rng.randrange(3000)), arrive)
        if number < 4:
            world.at(EPOCH + seconds(rng.randrange(2000)), reserve, f"owner{number}")
    world.run(EPOCH + seconds(5000))
    return world, reserved


@pytest.mark.parametrize("seeds", SEEDS)
def test_greedy_borrowers_delay_no_start_and_no_reservation_by_more_than_a_hand_over(seeds):
    seen = Counter()
    for seed in seeds:
        world, reserved = among_greedy_borrowers(seed)
        assert world.counts["at risk"] == 0, f"seed {seed}"
        due = world.due | {server: asked + seconds(RULES.turnover + 1) for server, asked in reserved.items()}
        for server, latest in due.items():
            if latest < world.now:
                assert world.started.get(server, (world.now,))[0] <= latest, f"seed {seed}, {server}"
        seen += world.counts + Counter(starts=len(world.due), reserved=len(reserved))
    assert min(seen["loans"], seen["preempted"], seen["starts"], seen["reserved"]) > 2 * len(seeds), seen
