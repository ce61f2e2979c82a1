"""Turns are fair between people, members see who has the GPUs, and those who keep others waiting hear of it."""

import json
from datetime import timedelta

import pytest

from jetbridge.db.clock import utcnow
from tests.system.support import clock
from tests.system.support.cloud import fleet, gpu, host
from tests.system.support.notices import Notices
from tests.system.support.queues import MODELS, QUEUE, RELEASE, gpus, limit, one_gpu_per_model
from tests.system.support.reservations import PATH, in_hours, parse_time, reservation_settings
from tests.system.support.teams import host_of

pytestmark = pytest.mark.all_in_one  # the tests move the clock, and run passes of the queue
WAIT = {"jetbridge:wait": "7d"}
WANTED = "wanted.no_time_limit"


class Site(Notices):
    def who(self, user):
        rows = self.ok("GET", "/jetbridge/v1/holders", user=user)["holders"]
        return [(each["state"], each["count"], each["user"]) for each in rows]

    def times_told(self, user, **query):
        clock.finish_queue_pass(self.cloud.service)
        return self.codes(user, **query).count(WANTED)

    def wait_at_risk(self, expected):
        self.cloud.until(lambda: self.ok("GET", PATH)["reservations"][0]["at_risk"] == expected, "the review")

    def unused_hours(self, user="ana"):
        report = self.ok("GET", "/jetbridge/v1/usage", user=user, params={"start": in_hours(-999)})
        return round(sum(each["device_hours"] for each in report["unused_reservations"])), round(report["total_hours"])


@pytest.fixture
def site(launch, tmp_path):
    return Site(launch(fleet(host("h1", [gpu(1)])), reservation_settings(tmp_path)))


def test_colleagues_alternate_as_forecast(site):
    turn = site.flavor(gpus(1) | WAIT | RELEASE | limit("8h"))
    site.run(turn, "ana")
    anas = [site.join(turn, "ana") for _ in range(3)]
    site.pass_time(hours=1)
    alis = [site.join(turn, "ali") for _ in range(2)]
    listed = site.listed()
    assert list(listed) == [alis[0], anas[0], alis[1], anas[1], anas[2]]
    assert site.times_told("ana") == 0
    for server in list(listed)[:3]:
        site.pass_time(seconds=(parse_time(listed[server]["expected_start"]) - utcnow()).total_seconds())
        site.active(server)


def test_no_end_of_a_turn_is_promised_on_a_host_that_is_down(site, capsys):
    site.run(site.flavor(gpus(1) | limit("8h")), "ana")
    site.set_service("h1", forced_down=True)
    assert site.who("ali") == [("offline", 1, "ana")]
    assert site.command_line("who", user="bo") == 0
    assert "its host is back" in capsys.readouterr().out
    site.set_service("h1", forced_down=False)
    assert site.who("ali") == [("held", 1, "ana")]


@pytest.mark.slow
def test_the_owner_is_charged_and_ranked_whoever_asks(site):
    turn = site.flavor(gpus(1) | WAIT | RELEASE)
    anas = site.run(turn, "ana")
    site.pass_time(hours=5)
    site.act(anas, "os-stop")
    site.wait_released(anas)
    site.run(turn, "bo")
    site.ok("POST", f"/servers/{anas}/action", {"os-start": None}, "ali")
    assert site.wait_queued(anas)["user"] == "ana"
    alis = site.join(turn, "ali")
    assert list(site.listed()) == [alis, anas]


@pytest.mark.slow
def test_a_refusal_forecasts_the_turn_of_the_person_who_was_refused(site):
    turn = site.flavor(gpus(1) | limit("8h"))
    site.run(turn, "ana")
    site.join(turn, "ana", hints={"wait": "7d"})
    refused = {site.boot(turn, user)["id"]: hours for user, hours in (("ana", 16), ("ali", 8))}
    listed = {each["id"]: each for each in site.ok("GET", "/jetbridge/v1/servers")["servers"]}
    for server, hours in refused.items():
        until = parse_time(listed[server]["sentence"]["fields"]["until"])
        assert round((until - utcnow()) / timedelta(hours=1)) == hours


def test_other_projects_are_counted_until_the_admin_shows_names(site, capsys):
    assert site.who("bo") == [("free", 1, None)]
    turn = site.flavor(gpus(1) | WAIT | limit("8h"))
    holder = site.run(turn, "ana", name="train")
    site.join(turn, "ana", name="train2")
    site.join(turn, "ali", name="train3")
    named = [("held", 1, "ana"), ("waiting", 1, "ali"), ("waiting", 1, "ana")]
    assert site.who("ali") == site.who("admin") == named
    assert site.who("bo") == [("held", 1, None), ("waiting", 2, None)]
    assert site.ok("GET", QUEUE, user="bo")["others_waiting"] == 2

    def output(*words):
        capsys.readouterr()
        assert site.command_line(*words, user="bo") == 0
        return "".join(capsys.readouterr())

    text = output("who") + output("who", "--json") + output("queue")
    assert [each for each in ("ana", "ali", "vision", "train", "h1", holder) if each in text] == []
    assert "jetbridge allow names" in text
    assert "2 requests of other projects wait" in text
    assert site.command_line("allow", "names") == 0
    assert site.who("bo") == named
    held = json.loads(output("who", "--json"))[0]
    deadline = site.ok("GET", f"/jetbridge/v1/servers/{holder}/deadline")["deadline"]
    assert (held["name"], held["project"], held["server_id"], held["until"]) == ("train", "vision", None, deadline)


def test_a_holder_without_a_limit_is_told_once_in_each_turn(site):
    flavor = site.flavor(gpus(1) | WAIT | RELEASE)
    holder = site.run(flavor, "ana", name="train")
    own = site.join(flavor, "ana")
    assert site.times_told("ana") == 0
    other = site.join(flavor, "bo")
    assert (site.times_told("ana", current=True), site.times_told("ali")) == (1, 0)
    site.remove(other)
    assert site.times_told("ana", current=True) == 0
    site.remove(own)
    other = site.join(flavor, "ali")
    assert site.times_told("ana") == 1
    site.act(holder, "os-stop")
    site.active(other)
    site.wait_released(holder)
    assert site.times_told("ana", current=True) == 0
    site.remove(other)
    site.act(holder, "os-start")
    site.active(holder)
    site.join(flavor, "bo")
    assert (site.times_told("ana"), site.times_told("ana", current=True)) == (2, 1)
    site.ok("PUT", f"/jetbridge/v1/servers/{holder}/deadline", {"limit": "8h"})
    assert WANTED not in site.codes("ana", current=True)  # without waiting for the next plan
    site.pass_time(minutes=1)
    assert site.times_told("ana", current=True) == 0


@pytest.mark.slow
def test_a_new_owner_is_told_once_too(site):
    flavor = site.flavor(gpus(1) | WAIT)
    holder, waiting = site.run(flavor, "ana"), site.join(flavor, "bo")
    assert site.times_told("ana") == 1
    assert site.command_line("give", holder, "ali", user="ana") == 0
    assert (site.times_told("ana", current=True), site.times_told("ali", current=True)) == (0, 1)
    site.remove(waiting)
    site.join(flavor, "ana")
    assert (site.times_told("ali"), site.times_told("ali", current=True)) == (1, 1)


@pytest.mark.slow
def test_a_move_is_no_new_turn(launch, tmp_path):
    site = Site(
        launch(fleet(host("h1", [gpu(1), gpu(2)]), host("h2", [gpu(1), gpu(2)])), reservation_settings(tmp_path))
    )
    holder, large = site.run(site.flavor(gpus(1))), site.flavor(gpus(2) | WAIT)

    def told_on():
        first, second = site.run(large, "bo"), site.join(large, "bo")
        assert (site.times_told("ana"), site.times_told("ana", current=True)) == (1, 1)
        site.remove(second)
        site.remove(first)
        return host_of(site.active(holder))

    before = told_on()
    site.ok("POST", f"/servers/{holder}/action", {"migrate": None})
    site.cloud.wait(holder, "VERIFY_RESIZE")
    site.act(holder, "confirmResize")
    site.audit()
    assert told_on() != before


def test_an_unused_reservation_counts_as_use_and_the_admins_hear_of_it(site, capsys):
    reserved, other = site.flavor(gpus(1)), site.flavor(gpus(1) | WAIT)
    reservation = site.reserve(reserved, duration="2d", name="paper")
    anas = site.join(other, "ana")
    site.pass_time(hours=10)
    assert site.notices("admin") == []
    alis, bos = site.join(other, "ali"), site.join(other, "bo")
    assert list(site.listed()) == [bos, alis, anas]
    assert (site.unused_hours(), site.unused_hours("bo")) == ((10, 0), (0, 0))
    assert site.who("bo") == [("reserved", 1, None), ("waiting", 1, "bo"), ("waiting", 2, None)]
    site.check_faults()
    [notice] = site.notices("admin", current=True)
    assert "reservation paper of user ana" in notice["sentence"]["text"]
    assert f"jetbridge reservation delete {reservation['id']}" in notice["sentence"]["text"]
    site.run(reserved, "ana")
    clock.finish_queue_pass(site.cloud.service)
    assert site.notices("admin", current=True) == []
    site.pass_time(hours=3)
    assert site.unused_hours() == (10, 3)
    assert site.codes("admin") == ["fault.reservation_unused", "resolved.reservation_unused"]
    assert site.command_line("usage", "--start", in_hours(-99), user="ali") == 0
    assert "reserved and not used by ana of vision: 10." in capsys.readouterr().err


@pytest.mark.slow
def test_reserved_hours_stop_with_a_fault_a_cancel_and_the_end(site):
    flavor = site.flavor(gpus(1))
    reservation = site.reserve(flavor, duration="1d")
    for action, total in ("disable", 2), ("enable", 2):
        site.pass_time(hours=2)
        assert site.unused_hours() == (total, 0)
        site.set_device("h1", 1, action)
        site.wait_at_risk(action == "disable")
    site.pass_time(hours=1)
    site.cancel(reservation)
    site.pass_time(hours=5)
    site.reserve(flavor, duration="2h")
    site.pass_time(hours=9)
    clock.finish_queue_pass(site.cloud.service)
    assert site.unused_hours() == (5, 0)


@pytest.mark.slow
@pytest.mark.parametrize("model", MODELS)
def test_every_device_model(launch, tmp_path, model):
    site = Site(launch(one_gpu_per_model(in_placement=model == "placement"), reservation_settings(tmp_path)))
    site.ok("POST", "/accelerator/v2/device_profiles", [{"name": "gpu", "groups": [{"resources:PGPU": "1"}]}])
    flavor = site.flavor(MODELS[model] | WAIT)
    free = [("free", 1, None)] * 2
    reservation = site.reserve(flavor)
    assert sorted(site.who("ali")) == [*free, ("reserved", 1, "ana")]
    site.cancel(reservation)
    site.run(flavor, "ana")
    anas, alis = site.join(flavor, "ana"), site.join(flavor, "ali")
    assert list(site.listed()) == [alis, anas]
    assert sorted(site.who("ali")) == [*free, ("held", 1, "ana"), ("waiting", 1, "ali"), ("waiting", 1, "ana")]
    assert site.times_told("ana") == 1
