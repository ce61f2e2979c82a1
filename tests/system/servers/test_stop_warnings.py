"""The notices of a server that has both a time limit and a reservation, whose advice is followed as written."""

import shlex

import pytest

from tests.system.support.cloud import fleet, gpu, host, running
from tests.system.support.notices import Notices
from tests.system.support.queues import RELEASE, gpus, limit
from tests.system.support.reservations import reservation_settings

pytestmark = pytest.mark.all_in_one


@pytest.fixture(scope="module")
def shared(tmp_path_factory):
    folder = tmp_path_factory.mktemp("warnings")
    with running(folder, fleet(host("h1", [gpu(1)])), reservation_settings(folder)) as cloud:
        yield Notices(cloud)


@pytest.fixture
def site(shared):
    yield shared
    for server in shared.listed():
        shared.remove(server)
    shared.clear()
    shared.cloud.execute_sql("DELETE FROM notices")


def run_reserved(site, time_limit, duration):
    flavor = site.flavor(gpus(1) | RELEASE | limit(time_limit) | {"jetbridge:time_limit_max": "1d"})
    reservation = site.reserve(flavor, duration=duration)
    return site.run(flavor, name="train"), reservation


def warning(site):
    [only] = [each["sentence"] for each in site.notices(current=True) if each["kind"] == "stop_warning"]
    return only


def follow(site, sentence):
    assert site.command_line(*shlex.split(sentence["command"])[1:], user="ana") == 0


def test_a_time_limit_that_ends_first_is_announced_alone_with_an_extension_that_fits(site):
    run_reserved(site, "8h", "8h20m")
    site.pass_time(hours=7, minutes=45)
    assert warning(site)["code"] == "soon.time_limit"
    follow(site, warning(site))


def test_a_time_limit_is_announced_once_the_reservation_no_longer_ends_first(site):
    run_reserved(site, "8h", "7h50m")
    site.pass_time(hours=7, minutes=30)
    assert warning(site)["code"] == "soon.reservation_end"
    follow(site, warning(site))
    site.pass_time(minutes=2)
    assert warning(site)["code"] == "soon.time_limit"


def test_an_extension_beyond_the_reservation_is_refused_with_the_way_to_get_it(site):
    server, _ = run_reserved(site, "8h", "8h20m")

    def extend():
        return site.send("POST", f"/jetbridge/v1/servers/{server}/deadline", {"extend": "2h"}, "ana")

    sentence = extend().json()["error"]["sentence"]
    assert sentence["code"] == "refused.extension_reserved"
    follow(site, sentence)
    extend().raise_for_status()


def test_the_notice_of_a_reservations_start_ends_when_the_end_that_it_names_changes(site):
    _, reservation = run_reserved(site, "8h", "2h")
    site.pass_time(minutes=2)
    assert site.codes(current=True) == ["reservation.begins"]
    site.change(reservation, duration="3h").raise_for_status()
    assert site.codes(current=True) == []
