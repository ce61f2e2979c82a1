"""Properties of the policy in random histories, with overlapping aliases, vGPU types, scarce CPUs and several hosts."""

from __future__ import annotations

import itertools
import random
from collections import Counter

import pytest

from jetbridge.queueing.policy import plan
from jetbridge.queueing.state import Demand, Holder, Host, Need, Pool, Request, Shape, State
from tests.unit.queueing.world import EPOCH, RULES, TIME_LIMITS, World, seconds

SEEDS = [range(6), pytest.param(range(6, 110), marks=[pytest.mark.long_only, pytest.mark.timeout(900)])]


def with_reservations(seed, preemptible):
    """Return the world after a busy period, and each request that an owner made in a reservation."""
    world, owner_requests = World(seed), {}
    rng = world.rng

    def use(granted):
        owner_requests[
            world.enqueue(
                world.request(granted.flavor, project=granted.project, host=None)._replace(flavor=granted.flavor)
            )
        ] = (
            max(world.now, granted.start + seconds(granted.delay)),
            granted,
        )

    def reserve(project):
        if granted := world.reserve(project):
            usable = (granted.end - granted.start).total_seconds() - 2 * RULES.turnover
            for _ in granted.hosts:
                world.at(granted.start + seconds(rng.choice((0, rng.randrange(max(int(usable), 1))))), use, granted)

    def arrive():
        limit = None if rng.random() < 0.1 else rng.choice(TIME_LIMITS)
        request = world.request(seconds=limit, preemptible=preemptible and rng.random() < 0.4)
        rng.choice((world.enqueue, world.boot))(request)

    for number in range(60):
        world.at(EPOCH + seconds(rng.randrange(3000)), arrive)
        if number < 8:
            world.at(EPOCH + seconds(rng.randrange(2000)), reserve, f"owner{number}")
            world.at(EPOCH + seconds(rng.randrange(3000)), world.extend)
    world.run(EPOCH + seconds(6000))
    return world, owner_requests


@pytest.mark.parametrize("preemptible", [False, True])
@pytest.mark.parametrize("seeds", SEEDS)
def test_granted_reservations_are_kept(seeds, preemptible):
    """The owner gets every reserved server at once, or after one shutdown if a preemptible server has its devices."""
    seen = Counter()
    for seed in seeds:
        world, owner_requests = with_reservations(seed, preemptible)
        assert world.counts["at risk"] == 0, f"seed {seed}"
        for server, (asked, granted) in owner_requests.items():
            if asked + seconds(RULES.turnover) < world.now:
                start, reservation = world.started.get(server, (None, None))
                assert reservation == granted.id, f"seed {seed}, {server}"
                # No victim is chosen if a server's own end frees the devices one second later.
                assert start <= asked + seconds((RULES.turnover + 1) * preemptible), f"seed {seed}, {server}"
        seen += world.counts + Counter(owner_requests=len(owner_requests))
    assert seen["owner_requests"] > 3 * len(seeds)
    assert bool(seen["preempted"]) == preemptible


@pytest.mark.parametrize("seeds", SEEDS)
def test_waiting_is_bounded_when_all_holders_have_time_limits(seeds):
    """Small requests keep coming, each from a new project that has used nothing, so fair share alone would starve a large one."""
    longest = max(TIME_LIMITS) + RULES.turnover
    for seed in seeds:
        world = World(seed)
        world.usage["heavy"] = 1e9

        def arrive(number, world=world):
            request = world.request(world.rng.choice(("t4", "any", "small")), project=f"new{number}")
            if len(world.waiting) < 12:
                world.rng.choice((world.enqueue, world.enqueue, world.boot))(request)

        for number in range(200):
            world.at(EPOCH + seconds(30 * number), arrive, number)
        world.run(EPOCH + seconds(600))
        ahead = sum(each.protected is not None for each in world.waiting.values())
        large = world.enqueue(world.request(world.rng.choice(("t4x2", "anyx3", "mixed")), project="heavy"))
        world.run(EPOCH + seconds(6000))
        # It is passed within one time limit, and then waits for the holders and the requests protected before it.
        assert large in world.started, f"seed {seed}"
        assert world.started[large][0] <= EPOCH + seconds(600 + (3 + ahead) * longest), f"seed {seed}"


@pytest.mark.parametrize("seeds", SEEDS)
def test_every_request_starts_before_all_could_have_run_one_after_another(seeds):
    for seed in seeds:
        world = World(seed)
        requests = [world.request(preemptible=world.rng.random() < 0.2) for _ in range(25)]
        for request in requests:
            world.at(EPOCH + seconds(world.rng.randrange(100)), world.enqueue, request)
        world.run(EPOCH + seconds(100 + sum(each.seconds + 2 * RULES.turnover for each in requests)))
        assert not world.waiting, f"seed {seed}"


def test_no_smaller_set_of_victims_would_do():
    gpus, preempted = frozenset({"gpus"}), 0
    for seed in range(150):
        rng = random.Random(seed)
        sizes = {f"s{number}": (rng.randint(0, 3), rng.randint(1, 6)) for number in range(6)}
        total = [sum(each) for each in zip(*sizes.values(), strict=True)]
        wanted = rng.randint(0, total[0]), rng.randint(1, total[1])

        def demand(size):
            return Demand((Need(size[0], gpus),) * bool(size[0]), (("cpu", size[1]),))

        state = State(
            EPOCH,
            [Host("a", (Pool("gpus", "card", total[0]),), {"cpu": total[1]})],
            [Holder(name, "a", demand(size), preemptible=True) for name, size in sizes.items()],
            [Request("w", "p", Shape({"a": demand(wanted)}), EPOCH)],
        )
        [(_, victims)] = plan(state).preemptions
        enough = [
            set(chosen)
            for count in range(1, 7)
            for chosen in itertools.combinations(sizes, count)
            if all(sum(sizes[name][at] for name in chosen) >= wanted[at] for at in (0, 1))
        ]
        assert set(victims) in enough, f"seed {seed}"
        assert len(victims) == len(enough[0]), f"seed {seed}"
        preempted += len(victims)
    assert preempted > 300
