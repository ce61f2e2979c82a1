"""What a member reads who returns to a stopped server, or looks for a free GPU."""

import pytest

from tests.system.support.cloud import running
from tests.system.support.laptops import Site
from tests.system.support.reservations import reservation_settings
from tests.system.support.turns import ONE_MACHINE


@pytest.fixture(scope="module")
def shared_site(tmp_path_factory):
    folder = tmp_path_factory.mktemp("returning")
    with running(folder, ONE_MACHINE, reservation_settings(folder)) as cloud:
        yield Site(cloud)


@pytest.fixture
def site(shared_site, capsys, monkeypatch, tmp_path):
    monkeypatch.setenv("HOME", str(tmp_path))
    shared_site.capsys, shared_site.monkeypatch = capsys, monkeypatch
    shared_site.ok("PATCH", "/jetbridge/v1/flavors/gpu.GPU/rules", {"time_limit": "8h"})
    yield shared_site
    shared_site.reset()


def stopped(site):
    server = site.launch("mine")
    site.type("stop", "mine")
    return server


def test_start_offers_the_queue_on_a_terminal(site):
    mine = stopped(site)
    site.launch("theirs", user="bo")
    assert "stays stopped" in site.type("start", "mine", answers="n\n", code=1).err
    site.type("start", "mine", "--queue", "0", answers="y\n", code=1)
    assert site.listed() == {}
    asked = site.type("start", "mine", "--no-wait", answers="y\n").err
    assert "Join the queue?" in asked
    assert "theirs" not in asked
    site.wait_queued(mine)


def test_start_says_how_to_get_in_and_when_the_turn_ends(site):
    stopped(site)
    said = site.type("start", "mine").err
    assert "`jetbridge ssh mine`" in said
    assert "It will be stopped at " in said


def test_a_member_is_told_before_waiting_for_their_own_server(site):
    stopped(site)
    site.launch("other")
    holder = "the Tesla T4 is used by other (ana). `jetbridge stop other` gives yours back"
    assert holder in site.type("launch", "third", "--queue", "0", code=1).err
    assert holder in site.type("start", "mine", answers="n\n", code=1).err


def test_capacity_says_until_when_a_gpu_is_busy(site):
    site.launch("theirs", user="bo")
    notes = site.type("capacity").err
    assert "gpu.GPU: The Tesla T4 is in use until about " in notes
    assert "Filter" not in notes


def test_deadline_says_that_a_turn_cannot_be_extended(site):
    site.launch("mine")
    assert "only an admin can extend this turn" in site.type("deadline", "mine").err


def test_a_member_is_sent_to_a_members_commands(site):
    stopped(site)
    assert "`jetbridge list`" in site.type("status", code=1).err
    assert "`jetbridge list`" in site.type("start", "mien", code=3).err
    assert "`jetbridge capacity`" in site.type("change-flavor", "mine", "t4", code=1).err
    assert "`jetbridge start mine`" in site.type("change-flavor", "mine", "--gpu", "1xT4").err
