"""Questions about one state share its plan, and plans share the hosts' answers. benchmarks/lab_costs.py measures time."""

import random
from collections import Counter
from dataclasses import replace
from datetime import timedelta

from benchmarks.fleets import gpu_request, request_spec
from benchmarks.forecast import HOUR, NOW, empty_host
from jetbridge.queueing import policy
from jetbridge.queueing.planned_state import PlannedState
from jetbridge.queueing.state import Demand, Holder, Need, Request, Reservation, Shape, State
from jetbridge.queueing.timetable import Timetable
from jetbridge.scheduler.queue.occupancy import Candidate
from jetbridge.scheduler.select import SelectionOptions
from tests.unit.queueing.world import EPOCH, PROJECTS, TIME_LIMITS, World, seconds


def busy_states(seed):
    """Yield a world at several times, with waiting requests, preemptible servers and reservations."""
    world = World(seed)
    for number in range(24):
        request = world.request(seconds=world.rng.choice(TIME_LIMITS), preemptible=world.rng.random() < 0.3)
        world.at(EPOCH + seconds(25 * number), world.enqueue, request)
    for project in 2 * PROJECTS:
        world.reserve(project)
    for time in 200, 600, 1200:
        world.run(EPOCH + seconds(time))
        yield world


def questions(world):
    """Return requests of each sort: plain, preemptible, of a group, for a reserved place, and one that waits."""
    asked = [world.request(), world.request(preemptible=True), world.request()._replace(affinity="group")]
    for reservation in world.reservations.values():
        request = world.request(reservation.flavor, project=reservation.project, host=None)
        asked.append(request._replace(flavor=reservation.flavor))
    return [*asked, *list(world.waiting.values())[:1]]


def answers(state, request):
    twin = request._replace(server="twin")
    return (
        policy.capacity(state, request, lambda host: 3),
        policy.after_hand_over(state, [request, twin]),
        policy.admit(state, request),
        policy.duration_to_start(state, request),
    )


def test_no_question_changes_the_answer_to_a_later_one():
    seen = Counter()
    for seed in range(5):
        for world in busy_states(seed):
            state = world.state
            planned = PlannedState(**vars(state))
            for request in questions(world):
                _, (hosts, _), admission, _ = expected = answers(state, request)
                assert answers(planned, request) == expected, f"seed {seed}, {request.server}"
                seen.update(starts=bool(hosts), reserved=bool(admission.reservation), refused=not admission.hosts)
    assert min(seen.values()) > 0, seen


def test_a_state_is_planned_once_and_a_changed_one_anew():
    *_, world = busy_states(1)
    planned, plans = PlannedState(**vars(world.state)), []

    def plan():
        plans.append(policy.with_promises(planned))
        return plans[-1]

    for state in planned, planned, replace(planned, waiting=()):
        assert state.planner("key", plan) not in plans
    assert len(plans) == 2


class CountingFilter:
    name = "CountingFilter"
    checks = 0

    def check(self, state, spec):
        self.checks += 1


def test_a_second_plan_runs_no_filter_although_many_projects_wait_before_many_reservations():
    host, counter = empty_host(0), CountingFilter()
    options = SelectionOptions((counter,), random.Random(1))
    demands = {host.name: Demand((Need(1, frozenset(pool.name for pool in host.pools)),))}

    def shape():
        return Shape(demands, Candidate(request_spec(1, gpu_request(1)), options))

    def reservation(day):
        start = NOW + timedelta(days=30 + day)
        return Reservation(f"r{day}", "owner", "gpu", shape(), start, start + timedelta(hours=1), (host.name,))

    holder = Holder(
        "holder", host.name, Demand((Need(8, demands[host.name].needs[0].pools),)), NOW + timedelta(hours=1)
    )
    waiting = [Request(f"s{number}", f"p{number}", shape(), NOW, HOUR) for number in range(44)]
    state = State(NOW, [host], [holder], waiting, [reservation(day) for day in range(24)])
    assert len(policy.with_promises(state).promises) == len(waiting)
    first = counter.checks
    policy.with_promises(state)
    assert counter.checks == first > 1000


def test_the_reservations_of_a_host_are_checked_together():
    host, counter = empty_host(0), CountingFilter()
    options = SelectionOptions((counter,), random.Random(1))
    demands = {host.name: Demand((Need(1, frozenset(pool.name for pool in host.pools)),))}
    days = random.Random(1).sample(range(1, 25), 24)

    def reservation(day):
        shape = Shape(demands, Candidate(request_spec(1, gpu_request(1)), options))
        start = NOW + timedelta(days=day)
        return Reservation(f"r{day}", "owner", "gpu", shape, start, start + timedelta(hours=1), (host.name,))

    table = Timetable(State(NOW, [host], [], [], [reservation(day) for day in days]))
    assert [slot.missing for slot in table.all_slots()] == [False] * len(days)
    assert counter.checks == len(days)
