"""The shown starts come true, and a member who waits for her own reservation is told so and blocks nothing beyond it."""

import pytest

from jetbridge.db.clock import utcnow
from tests.system.support import clock
from tests.system.support.cloud import fleet, gpu, host, running
from tests.system.support.notices import Notices
from tests.system.support.queues import RELEASE, gpus, limit
from tests.system.support.reservations import PATH, in_hours, parse_time, reservation_settings

pytestmark = pytest.mark.all_in_one  # the tests move the clock
WAIT = {"jetbridge:wait": "7d"}


@pytest.fixture(scope="module")
def one_gpu(tmp_path_factory):
    folder = tmp_path_factory.mktemp("forecast")
    with running(folder, fleet(host("h1", [gpu(1)])), reservation_settings(folder)) as cloud:
        yield Notices(cloud)


@pytest.fixture
def site(one_gpu):
    yield one_gpu
    one_gpu.clear()


def wait_until(site, time):
    site.pass_time(seconds=(parse_time(time) - utcnow()).total_seconds())
    clock.finish_queue_pass(site.cloud.service)


@pytest.mark.ci
@pytest.mark.slow
def test_a_running_turn_puts_its_project_behind_one_that_has_used_a_minute(launch, tmp_path):
    site = Notices(launch(fleet(host("h1", [gpu(1)])), reservation_settings(tmp_path)))
    turn = site.flavor(gpus(1) | WAIT | RELEASE | limit("1h"))
    short = site.run(turn, "bo")
    site.pass_time(minutes=1)
    site.remove(short)
    site.run(turn, "ana")
    anas, bos = site.join(turn, "ana"), site.join(turn, "bo")
    listed = site.listed()
    assert list(listed) == [bos, anas]
    for server, entry in listed.items():
        wait_until(site, entry["expected_start"])
        site.active(server)


@pytest.mark.parametrize("is_released", [False, True])
def test_a_request_for_ones_own_reservation_takes_that_place_and_ends_with_it(site, is_released):
    flavor = site.flavor(gpus(1) | WAIT | RELEASE)
    if is_released:
        server = site.run(flavor)
        site.act(server, "os-stop")
        site.wait_released(server)
    mine = site.reserve(flavor, start=in_hours(24))
    dry_run = site.ok("GET", "/jetbridge/v1/dry-run", user="ana", params={"flavor": flavor})["dry_run"]
    assert dry_run["sentence"]["text"].startswith("It starts with your reservation at ")
    if is_released:
        site.act(server, "os-start")
    else:
        server = site.request(flavor)
    sentence = site.wait_queued(server)["sentence"]
    assert sentence["parts"] == [
        "The server is number 1 in the queue: it starts with your reservation at ",
        {"time": mine["start"]},
        ", and runs until ",
        {"time": mine["end"]},
        ".",
    ]
    site.ok("PATCH", f"{PATH}/{mine['id']}", {"reservation": {"end": in_hours(27)}}, "ana")
    site.reserve(flavor, "bo", start=in_hours(30))
    wait_until(site, mine["start"])
    site.active(server)
    assert [each["id"] for each in site.ok("GET", f"{PATH}/{mine['id']}")["reservation"]["servers"]] == [server]


def test_a_request_a_minute_before_its_reservation_is_shown_with_that_end(site):
    flavor = site.flavor(gpus(1) | WAIT)
    mine = site.reserve(flavor, start=in_hours(1 / 60))
    site.join(flavor)
    [model] = site.ok("GET", "/jetbridge/v1/console/timeline", user="ana")["models"]
    [request] = model["requests"]
    assert (request["start"], request["end"], request["in_reservation"]) == (mine["start"], mine["end"], True)


def test_a_request_of_another_flavor_is_told_of_the_reservation_that_it_waits_behind(site):
    reserved, other = (site.flavor(gpus(1) | WAIT) for _ in range(2))
    mine = site.reserve(reserved, name="thesis")
    entry, strangers = (site.wait_queued(site.request(other, user)) for user in ("ana", "bo"))
    assert f"Your reservation thesis is only for flavor {mine['flavor']['name']}." in entry["sentence"]["text"]
    assert "thesis" not in str(strangers)
