"""The queue policy's decisions in small cases. ``jetbridge.queueing`` defines the terms."""

from __future__ import annotations

from dataclasses import replace
from datetime import timedelta

import pytest

from jetbridge.queueing.decisions import Cause, Grant, Preemption, ReservationPlacement, Start, Wait
from jetbridge.queueing.fair_share import decayed_hours
from jetbridge.queueing.growth import broken_by_devices
from jetbridge.queueing.policy import admit, can_ever_fit, forecast, latest_end, plan, with_started
from jetbridge.queueing.reservations import grant as grant_reservation
from jetbridge.queueing.reservations import latest_stop, review
from jetbridge.queueing.state import Demand, Growth, Host, Need, Pool, Reservation, Rules, Shape
from tests.unit.queueing.build import (
    HOUR,
    NOW,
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


def grant(given, kind, count, start, end, project="new"):
    return grant_reservation(given, Reservation("new", project, "f", kind, start, end, ()), count)


def started(given):
    return [each.server for each in plan(given).starts]


def test_usage_halves_with_each_half_life():
    week = timedelta(days=7)
    fresh = decayed_hours(at(-1), None, NOW, week)
    assert fresh == pytest.approx(1, rel=0.01)
    assert decayed_hours(at(-1), NOW, NOW + week, week) == pytest.approx(fresh / 2)


def test_the_project_that_used_less_goes_first_and_then_the_older_request():
    waiting = [request("heavy", project="h", age=3), request("new", age=1), request("old", age=2)]
    given = state([holder("x", "g0")], waiting, h=5.0, p=1.0)
    assert started(given) == ["old"]
    assert list(forecast(given)) == ["old", "new", "heavy"]


@pytest.mark.parametrize(("hours", "passes"), [(1, True), (5, False), (None, False)])
def test_a_small_request_passes_a_large_one_only_if_it_ends_in_time(hours, passes):
    given = state([holder("x", "g0", 4)], [request("large", TWO_GPUS, 1, age=1), request("small", ONE_GPU, hours)])
    assert started(given) == ["small"] * passes
    assert forecast(given)["large"][:3] == (1 + passes, Cause.BUSY, at(4) + TURNOVER)
    if not passes:
        assert forecast(given)["small"][:3] == (2, Cause.QUEUED, at(5) + 2 * TURNOVER)


def test_a_large_request_that_was_passed_keeps_its_place_against_lighter_projects():
    large, small = request("large", TWO_GPUS, 1, "heavy", age=1), request("small", ONE_GPU, 9)
    first = plan(state([holder("x", "g0", 4)], [large, small], heavy=9.0))
    assert (first.starts, first.protect) == ((Start("small", "a"),), ("large",))
    assert started(state([holder("x", "g0", 4)], [large._replace(protected=NOW), small], heavy=9.0)) == []


def test_only_time_limited_requests_pass_one_that_waits_for_an_unlimited_server():
    large = request("large", TWO_GPUS, age=1)
    given = state([holder("x", "g0")], [large, request("endless"), request("short", hours=1)])
    assert started(given) == ["short"]
    assert forecast(given)["large"].expected is None
    assert admit(replace(given, waiting=[large]), request("impatient", hours=1)).cause is Cause.KEPT


def test_a_short_request_that_does_not_wait_passes_an_endless_one_whose_start_is_known():
    given = state([holder("x", "g0", 4)], [request("large", TWO_GPUS)])
    assert admit(given, request("short", hours=1)).hosts == {"a"}
    assert admit(given, request("long", hours=5)).cause is Cause.QUEUED


def test_a_request_that_does_not_wait_gets_only_hosts_that_the_queue_does_not_need():
    given = state(waiting=[request("first", TWO_GPUS, project="heavy")], hosts=[host(), host("b")], heavy=9.0)
    admission = admit(given, request("new"))
    assert admission.hosts == {"b"}
    assert admit(with_started(given, request("new", TWO_GPUS), "b"), request("next")).hosts == set()


def test_a_start_waits_for_its_own_host():
    given = state([holder("x", "g0 g1", 2)], [request("start", host="a")], hosts=[host(), host("b")])
    assert forecast(given)["start"][:3] == (1, Cause.BUSY, at(2) + TURNOVER)
    assert admit(given, request("boot")).hosts == {"b"}


def test_a_host_that_the_scheduler_refused_is_not_tried_again_at_once():
    given = state([holder("x", "g0", 2)], [request("w", refused_on=frozenset("a"))])
    assert forecast(given)["w"][:3] == (1, Cause.BUSY, at(2) + TURNOVER)


def test_the_cpus_of_a_reserved_server_are_kept_from_servers_without_devices():
    given = state(reservations=[reservation(2, 3, kind=shape(cpus=8))])
    assert admit(given, request("fits", shape(0, cpus=8))).hosts == {"a"}
    assert admit(given, request("too large", shape(0, cpus=9))).refused == {"a": Cause.RESERVED}
    assert admit(given, request("short", shape(0, cpus=9), hours=1)).hosts == {"a"}


def test_overcommitting_does_not_reach_reserved_resources():
    given = state([holder("x", "", 1, cpus=12)], reservations=[reservation(2, 3, kind=shape(cpus=12))])
    admission = admit(given, request("large", shape(0, cpus=8)))
    assert (admission.cause, admission.refused) == (Cause.BUSY, {"a": Cause.RESERVED})


def test_a_device_that_is_being_freed_does_not_count_as_promised():
    deleted = holder("x", "g0", 0, leaving=True)
    assert admit(state([deleted], reservations=[reservation(0, 2)]), request("other")).cause is Cause.RESERVED
    given = state([deleted._replace(reservation="r"), holder("y", "g1")], reservations=[reservation(0, 2)])
    assert admit(given, request("mine", project="owner", flavor="f")).refused == {}
    assert admit(given, request("other")).refused == {"a": Cause.RESERVED}


def test_a_wider_alias_is_refused_only_while_it_could_get_the_reserved_card():
    given = state(reservations=[reservation(2, 3, kind=shape(1, "g0"))])
    assert admit(given, request("any")).cause is Cause.RESERVED
    assert admit(given, request("other", shape(1, "g1"))).hosts == {"a"}
    assert admit(replace(given, holders=[holder("x", "g0", 1)]), request("any")).hosts == {"a"}


def test_one_vgpu_takes_its_card_from_the_other_types():
    cards = [Host("a", tuple(Pool(t + c, c, n) for c in "01" for t, n in (("s", 4), ("l", 1))), {"cpu": 16})]
    small, large = shape(1, "s0 s1"), shape(1, "l0 l1")
    given = state([holder("x", "s0"), holder("y", "s0")], hosts=cards)
    assert grant(given, large, 1, at(1), at(2)).hosts == ("a",)
    assert not grant(given, large, 2, at(1), at(2)).hosts
    assert (
        admit(replace(given, reservations=[reservation(1, 2, kind=large)]), request("s", small)).cause is Cause.RESERVED
    )


def test_a_request_can_never_fit_only_if_repairs_would_not_help():
    given = state(waiting=[request("w", TWO_GPUS)], hosts=[host(failed=1)])
    assert can_ever_fit(given, request("two", TWO_GPUS))
    assert forecast(given)["w"] == Wait(1, Cause.UNAVAILABLE)
    assert admit(given, request("one")).hosts == {"a"}
    assert not can_ever_fit(given, request("three", shape(3)))


def test_a_refused_reservation_names_the_earliest_start():
    given = state([holder("x", "g0", 4)], reservations=[reservation(5, 8)])
    assert grant(given, ONE_GPU, 1, at(1), at(3)) == Grant(("a",))
    assert grant(given, ONE_GPU, 2, at(1), at(3)) == Grant((), at(8), Cause.BUSY)
    assert grant(given, ONE_GPU, 2, at(8) + TURNOVER, at(11)) == Grant(("a", "a"))


def test_a_reservation_counts_on_preemption_but_not_on_a_server_without_a_limit():
    assert grant(state([holder("x", "g0")]), TWO_GPUS, 1, at(900), at(901)) == Grant((), None, Cause.BUSY)
    assert grant(state([holder("x", "g0", preemptible=True)]), TWO_GPUS, 1, at(1), at(2)).hosts == ("a",)
    assert grant(state(), ONE_GPU, 3, at(1), at(2)) == Grant((), None, Cause.NEVER)


def test_a_reservation_does_not_delay_a_waiting_request():
    given = state([holder("x", "g0", 4)], [request("large", TWO_GPUS, 1)])
    assert grant(given, ONE_GPU, 1, at(3), at(6)).earliest == at(5) + TURNOVER


def test_a_failed_card_is_replaced_or_the_newer_reservation_is_at_risk():
    booked = [reservation(1, 2, name="old"), reservation(1, 2, name="new")]
    assert review(state(reservations=booked, hosts=[host(failed=1), host("b")]))["new"] == ReservationPlacement(("b",))
    assert review(state(reservations=booked, hosts=[host(failed=1)])) == {
        "old": ReservationPlacement(("a",)),
        "new": ReservationPlacement(("a",), missing=1),
    }


def test_a_reservation_at_risk_does_not_block_the_one_that_has_the_card():
    booked = [reservation(0, 2), reservation(0, 2, name="new")._replace(project="other")]
    given = state(reservations=booked, hosts=[host(failed=1)])
    assert admit(given, request("mine", project="owner", flavor="f")).reservation == "r"
    assert admit(given, request("theirs", project="other", flavor="f")).cause is Cause.RESERVED


def test_the_owner_uses_each_slot_once_and_ahead_of_the_queue():
    mine = [request(name, project="owner", flavor="f") for name in ("first", "second")]
    given = state([holder("x", "g0")], [request("other", age=5), *mine], [reservation(-1, 2)], owner=9.0)
    assert plan(given).starts == (Start("first", "a", "r"),)


def test_a_slot_follows_its_server_only_to_a_host_that_has_room_until_the_end():
    mine = request("mine", TWO_GPUS, 1, "owner", host="b", flavor="f")
    booked = [reservation(0, 9, "a", TWO_GPUS), reservation(5, 6, "b", name="later")._replace(project="other")]
    assert admit(state(reservations=booked[:1], hosts=[host(), host("b")]), mine)[:2] == ({"b"}, "r")
    assert admit(state(reservations=booked, hosts=[host(), host("b")]), mine)[:2] == ({"b"}, None)


def test_a_reservation_with_overlapping_needs_does_not_block_one_granted_before_it():
    mixed = Shape({"a": Demand((Need(1, frozenset({"g0", "g1"})), Need(1, frozenset({"g0", "g1", "g2"}))))})
    given = state(reservations=[reservation(0, 2, kind=shape(1, "g0 g1 g2"))], hosts=[host(gpus=3)])
    assert grant(given, mixed, 1, NOW, at(2)).hosts == ("a",)
    given = replace(given, reservations=[*given.reservations, reservation(0, 2, "a", mixed, "m")._replace(project="m")])
    assert admit(given, request("mine", shape(1, "g0 g1 g2"), project="owner", flavor="f")).reservation == "r"


def test_a_request_that_waits_for_its_reservation_expects_its_start():
    given = state([holder("x", "g0")], [request("w", project="owner", flavor="f")], [reservation(3, 4)])
    assert forecast(given)["w"][:3] == (1, Cause.RESERVED, at(3))
    assert plan(given).review_at == at(3) - TURNOVER


def test_a_time_limit_can_be_extended_until_a_reservation_needs_the_device():
    holders = [holder("x", "g0", 1)]
    assert latest_end(state(holders, reservations=[reservation(3, 4)]), "x") is None
    assert latest_end(state(holders, reservations=[reservation(3, 4, "a a")]), "x") == at(3) - TURNOVER


def test_a_preemptible_server_takes_a_reserved_device_until_the_owner_needs_it():
    given = state([holder("x", "g0")], reservations=[reservation(0, 2)])
    spot, mine = request("spot", preemptible=True), request("mine", project="owner", flavor="f")
    assert admit(given, spot).hosts == {"a"}
    given = with_started(given, spot, "a")
    assert plan(given).preemptions == ()
    assert admit(given, mine).cause is Cause.PREEMPTING
    assert admit(given, request("stranger")).cause is Cause.RESERVED
    assert plan(replace(given, waiting=[mine])).preemptions == (Preemption("mine", ("spot",)),)


def test_the_fewest_servers_are_preempted_across_hosts():
    four = "g0 g1 g2 g3"
    holders = [holder(f"a{n}", f"g{n}", preemptible=True) for n in range(4)]
    holders += [
        holder(name, pools, on="b", preemptible=True) for name, pools in (("b0", "g0"), ("b1", "g1 g2"), ("b2", "g3"))
    ]
    given = state(holders, [request("w", shape(2, four))], hosts=[host(gpus=4), host("b", gpus=4)])
    assert plan(given).preemptions == (Preemption("w", ("b1",)),)


def test_the_newest_server_is_preempted_and_only_once():
    old, new = (
        holder("old", "g0", preemptible=True, started=at(-2)),
        holder("new", "g1", preemptible=True, started=at(-1)),
    )
    assert plan(state([old, new], [request("w")])).preemptions == (Preemption("w", ("new",)),)
    assert plan(state([old, new._replace(leaving=True, ends=NOW)], [request("w")])).preemptions == ()


def test_a_preempted_server_does_not_take_back_what_it_freed():
    slow = holder("slow", "g0", 0, preemptible=True, leaving=True)
    given = state([slow], [request("quick", preemptible=True, age=5), request("large", TWO_GPUS)])
    assert plan(given).starts == plan(given).preemptions == ()


def test_a_reservation_is_extended_until_a_waiting_request_or_another_reservation_needs_the_device():
    mine = reservation(-1, 2, "a a")
    assert latest_stop(state(reservations=[mine]), mine, at(9)) == at(9)
    later = reservation(5, 6, name="later")._replace(project="other")
    assert latest_stop(state(reservations=[mine, later]), mine, at(9)) == at(5) - TURNOVER
    assert latest_stop(state(reservations=[mine, later], hosts=[host(), host("b")]), mine, at(9)) == at(9)
    assert latest_stop(state(waiting=[request("w", hours=1)], reservations=[mine]), mine, at(9)) == at(2)


def test_overlapping_reservations_keep_a_server_running_only_up_to_the_longest_duration():
    booked = [reservation(-1, 2), reservation(0, 5, name="next")]
    given = state([holder("x", "g0", reservation="r", reserved_since=at(-3))], reservations=booked)
    assert review(replace(given, rules=Rules(longest_run=8 * HOUR)))["next"].heirs == ("x",)
    assert review(replace(given, rules=Rules(longest_run=7 * HOUR)))["next"].heirs == ()
    assert admit(given, request("second", project="owner", flavor="f")).reservation == "next"


def test_a_server_that_has_grown_carries_on_only_if_its_other_devices_are_free():
    booked, grown = (
        [reservation(-1, 2), reservation(2, 5, name="next")._replace(delay=120)],
        holder("x", "g0 g1", reservation="r"),
    )
    assert review(state([grown], reservations=booked))["next"].heirs == ("x",)
    theirs = reservation(3, 4, name="theirs")._replace(project="other")
    placements = review(state([grown], reservations=[*booked, theirs]))
    assert (placements["next"], placements["theirs"]) == (ReservationPlacement(("a",)),) * 2


def test_a_resize_that_keeps_its_devices_does_not_delay_a_request_that_waits_for_them():
    given = state([holder("x", "g0")], [request("large", TWO_GPUS)])
    assert admit(given, request("x", shape(1, cpus=4))).hosts == {"a"}
    assert admit(given, request("x", TWO_GPUS)).refused == {"a": Cause.KEPT}


def test_an_affinity_group_is_promised_one_host():
    members = [request(name, TWO_GPUS, 1, affinity="group") for name in ("first", "second")]
    given = state(waiting=members, hosts=[host(), host("b")])
    assert plan(given).starts == (Start("first", "a"),)
    assert forecast(given)["second"].host == "a"


def returning(minutes, **more):
    """Build the start of a server of host a, whose copy to host b takes this long."""
    return request("back", home="a", copy_seconds={"b": minutes * 60}, **more)


def test_a_released_server_prefers_its_own_host_to_a_fuller_one():
    given = state([holder("x", "g0", on="b")], [returning(0)], hosts=[host(), host("b")])
    assert plan(given).starts == (Start("back", "a"),)


@pytest.mark.parametrize(
    ("hours", "patience", "moves"), [(0.25, HOUR, False), (1, 9 * HOUR, True), (None, HOUR, True), (0.25, 600, True)]
)
def test_a_released_server_stays_only_if_its_host_is_known_to_be_free_sooner(hours, patience, moves):
    given = state([holder("x", "g0 g1", hours)], [returning(30, patience=patience)], hosts=[host(), host("b")])
    assert started(given) == ["back"] * moves
    wait = forecast(given)["back"]
    assert (wait.host, wait.expected) == (("b", at(0.5)) if moves else ("a", at(hours) + TURNOVER))
    assert (admit(replace(given, waiting=[]), given.waiting[0]).cause is Cause.STAYING) != moves


def test_a_released_server_does_not_wait_for_an_overdue_shutdown():
    given = state([holder("x", "g0 g1", -1, leaving=True)], [returning(30)], hosts=[host(), host("b")])
    assert plan(given).starts == (Start("back", "b"),)


def test_nothing_is_preempted_for_a_copy_or_while_another_host_is_free():
    spot, hosts = holder("spot", "g0 g1", preemptible=True), [host(), host("b")]
    assert plan(state([spot], [returning(30)], hosts=hosts))[:2] == ((Start("back", "b"),), ())
    elsewhere = spot._replace(host="b")
    assert plan(state([holder("x", "g0 g1"), elsewhere], [returning(30)], hosts=hosts))[:2] == (
        (Start("back", "b"),),
        (),
    )
    both = state([spot, elsewhere._replace(server="other")], [returning(30)], hosts=hosts)
    assert plan(both)[:2] == ((), (Preemption("back", ("spot",)),))


def test_only_preemptible_servers_may_use_a_gpu_that_waits_for_a_copy():
    given = state([holder("back", "g0 g1", copying=True)])
    assert admit(given, request("regular")).hosts == set()
    assert admit(given, request("spot", preemptible=True)).hosts == {"a"}
    spot = state([holder("back", "g0 g1", copying=True, preemptible=True)], [request("regular")])
    assert plan(spot)[:2] == ((Start("regular", "a"),), ())
    assert admit(replace(spot, waiting=[]), request("spot", preemptible=True)).hosts == set()


def test_a_preempted_server_does_not_restart_on_a_gpu_that_waits_for_a_copy():
    given = state([holder("back", "g0 g1", copying=True)], hosts=[host()])
    restart = request("spot", preemptible=True, home="a")
    assert admit(given, restart).hosts == set()
    assert started(replace(given, waiting=[restart])) == []


# --- reservations for one server ---

OWN_PLACE = reservation(2, 4)._replace(server="own")


def test_a_server_starts_early_only_in_the_place_that_is_reserved_for_it():
    given = state([holder("x", "g0")], reservations=[OWN_PLACE])
    assert admit(given, request("own", project="owner", flavor="f")).hosts == {"a"}
    assert admit(given, request("colleague", project="owner", flavor="f")).hosts == set()


def test_an_active_place_is_only_for_the_server_that_it_was_made_for():
    given = state([holder("x", "g0")], reservations=[OWN_PLACE._replace(start=at(-1))])
    assert admit(given, request("own", project="owner", flavor="f")).reservation == "r"
    assert admit(given, request("colleague", project="owner", flavor="f")).cause is Cause.RESERVED


def test_a_colleagues_server_does_not_carry_on_into_it():
    booked = [reservation(-1, 2, name="first"), OWN_PLACE._replace(delay=120)]
    assert review(state([holder("x", "g0", reservation="first")], reservations=booked))["r"].heirs == ()


def test_a_waiting_server_starts_early_in_its_place_behind_an_equal_request_that_cannot():
    own = request("own", hours=3, project="owner", flavor="f")
    waiting = [own._replace(server="colleague", submitted=at(-1)), own]
    assert started(state([holder("x", "g0")], waiting, [OWN_PLACE])) == ["own"]


def test_an_early_start_does_not_reach_into_the_next_reservation():
    given = state([holder("x", "g0")], reservations=[OWN_PLACE, reservation(5, 6, name="next")])
    assert admit(given, request("own", project="owner", flavor="f")).hosts == set()
    assert admit(given, request("own", hours=3, project="owner", flavor="f")).hosts == {"a"}


def test_a_server_that_started_early_fills_its_place():
    given = state([holder("x", "g0"), holder("own", "g1", 1)], reservations=[OWN_PLACE])
    assert latest_end(given, "own") is None
    unlimited = state([holder("x", "g0"), holder("own", "g1")], reservations=[OWN_PLACE])
    assert review(unlimited)["r"].missing == 0


# --- more devices for a server on its host ---

REPAIR = Growth("x", devices=("g1",), is_repair=True)


def test_a_repair_comes_before_the_queue_and_another_device_does_not():
    given = state([holder("x", "g0", 1)], [request("large", TWO_GPUS)])
    assert broken_by_devices(given, "a", REPAIR) is None
    assert broken_by_devices(given, "a", REPAIR._replace(is_repair=False)) is Cause.QUEUED


def test_a_repair_takes_a_reserved_card_only_if_its_server_ends_in_time_or_yields():
    def broken(server):
        return broken_by_devices(state([server], reservations=[reservation(2, 4)]), "a", REPAIR)

    assert broken(holder("x", "g0")) is Cause.RESERVED
    assert broken(holder("x", "g0", 1)) is None
    assert broken(holder("x", "g0", preemptible=True)) is None


def test_the_last_working_card_goes_to_the_oldest_reservation():
    def broken(*reservations):
        return broken_by_devices(state([holder("x", "g0", reservation="r")], [], reservations), "a", REPAIR)

    own, other = reservation(0, 4), reservation(0, 4, name="other")
    assert broken(reservation(0, 4, "a a")) is None
    assert broken(own, other) is None
    assert broken(other, own) is Cause.RESERVED


# --- affinity groups ---


def group(count, **more):
    names = [f"m{number}" for number in range(count)]
    return [request(name, affinity="g", unplaced_members=frozenset(names), **more) for name in names]


def test_an_affinity_group_starts_together_or_not_at_all():
    hosts, first = [host(), host("b")], holder("x", "g0")
    crowded = state([first, holder("y", "g0", on="b")], group(2), hosts=hosts)
    assert started(crowded) == []
    assert {each.cause for each in forecast(crowded).values()} == {Cause.APART}
    assert plan(state([first], group(2), hosts=hosts)).starts == (Start("m0", "b"), Start("m1", "b"))


def test_an_affinity_group_is_promised_a_host_and_leaves_the_others_free():
    holders, hosts = [holder("x", "g0"), holder("y", "g0", 1, on="b")], [host(), host("b")]
    given = state(holders, [*group(2, age=1), request("later")], hosts=hosts)
    assert plan(given).starts == (Start("later", "a"),)
    assert forecast(given)["m1"].expected == at(1) + TURNOVER


def test_a_group_that_no_host_can_hold_starts_as_many_as_one_can():
    given = state([holder("x", "g0")], group(3), hosts=[host(), host("b")])
    assert plan(given).starts == (Start("m0", "b"), Start("m1", "b"))


def test_the_first_of_a_new_group_leaves_room_for_those_that_are_not_yet_scheduled():
    given, first = state([holder("x", "g0")], hosts=[host(), host("b")]), group(2)[0]
    assert admit(given, first).hosts == {"b"}
    assert admit(given, first).refused == {"a": Cause.APART}
    assert admit(given, first._replace(patience=0)).hosts == {"a", "b"}
    assert plan(replace(given, waiting=[first])).starts == (Start("m0", "b"),)


def test_an_affinity_group_preempts_for_all_of_its_servers_at_once():
    spots = [holder(f"spot{number}", f"g{number}", on="b", preemptible=True) for number in range(2)]
    (preemption,) = plan(state([holder("x", "g0"), *spots], group(2), hosts=[host(), host("b")])).preemptions
    assert sorted(preemption.victims) == ["spot0", "spot1"]
