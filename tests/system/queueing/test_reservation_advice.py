"""Refusals and commands say how reservations affect a server, and advise only what would help."""

import pytest

from jetbridge.cli.shared.times import local_time
from tests.system.support.promises import WITH_DRIVE, one_host, promise_findings, team  # noqa: F401
from tests.system.support.queues import gpus, limit
from tests.system.support.reservations import in_hours

pytestmark = pytest.mark.all_in_one


@pytest.fixture
def lab(team):  # noqa: F811
    return team


def advice(lab, flavor, user="ana"):
    return lab.fault(lab.boot(flavor, user)["id"], user)


def test_a_refusal_says_why_the_server_did_not_enter_its_projects_reservation(lab):
    reserved, other = lab.flavor(gpus(1)), lab.flavor(gpus(1))
    reservation = lab.reserve(reserved, start=in_hours(1), name="workshop")
    assert f"workshop begins at {reservation['start']}" in advice(lab, reserved)
    assert "workshop" not in advice(lab, reserved, "bo")
    lab.cloud.advance_to(reservation["start"])
    assert f"workshop is only for flavor {reservation['flavor']['name']}" in advice(lab, other)


def test_freeing_a_server_in_a_reservation_is_advised_only_to_a_request_that_could_take_its_place(lab):
    reserved, other = lab.flavor(gpus(1)), lab.flavor(gpus(1))
    lab.reserve(reserved)
    holder = lab.run(reserved)
    assert f"jetbridge stop {holder}" in advice(lab, reserved)
    refusal = advice(lab, other)
    assert "such resources in a reservation" in refusal
    assert holder not in refusal


def test_a_release_is_not_advised_if_the_server_would_keep_the_missing_drive(lab):
    holder = lab.run(lab.flavor(WITH_DRIVE))
    assert "release" not in advice(lab, lab.flavor(WITH_DRIVE))
    assert f"jetbridge stop {holder}" in advice(lab, lab.flavor(gpus(1)))


@pytest.mark.parametrize(("specs", "stops_with_it"), [({}, True), (limit("8h"), True), (limit("1h"), False)])
def test_deadline_names_the_end_of_a_reservation_that_comes_first(lab, capsys, specs, stops_with_it):
    flavor = lab.flavor(gpus(1) | specs)
    reservation = lab.reserve(flavor)
    assert lab.command_line("deadline", lab.run(flavor), user="ana") == 0
    assert (f"stops at {local_time(reservation['end'])}" in capsys.readouterr().err) == stops_with_it


def test_a_reservation_for_a_running_server_warns_that_it_does_not_keep_it_running(lab, capsys):
    server = lab.run(lab.flavor(gpus(1) | limit("1h")))
    assert lab.command("create", "--server", server, "--start", "+3h", "--duration", "1h") == 0
    assert "does not keep it running" in capsys.readouterr().err


def test_a_reservation_names_the_server_that_it_was_made_for(lab, capsys):
    server = lab.run(lab.flavor(gpus(1) | limit("1h")))
    assert lab.command("create", "--server", server, "--start", "+3h", "--duration", "1h") == 0
    assert "for server" in capsys.readouterr().out


def test_audit_names_the_host_whose_card_puts_a_reservation_at_risk(lab):
    lab.reserve(lab.flavor(gpus(1)))
    lab.set_device("h1", 1, "disable")
    try:
        assert ["host h1 withholds 1 device" in each["text"] for each in promise_findings(lab)] == [True]
    finally:
        lab.set_device("h1", 1, "enable")
