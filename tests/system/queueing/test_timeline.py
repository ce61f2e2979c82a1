"""The route behind the console's timeline of the GPUs."""

import json
import sqlite3
from contextlib import closing
from datetime import timedelta

import pytest

from tests.system.support import clock
from tests.system.support.cloud import T4, T4_ALIAS, fleet, gpu, host, running
from tests.system.support.moves import V100
from tests.system.support.queues import MODELS, RELEASE, WAIT, gpus, limit, one_gpu_per_model
from tests.system.support.reservations import ReservationClient, in_hours, parse_time, reservation_settings

pytestmark = pytest.mark.all_in_one

ANY_MODEL = [{"name": "ANY", **each, "device_type": "type-PCI"} for each in (T4, V100)]
TWO_MODELS = fleet(
    host("h1", [gpu(1), gpu(2), gpu(3)]),
    host("h2", [gpu(1, **V100)]),
    pci={"device_spec": [T4, V100], "alias": [T4_ALIAS, *ANY_MODEL]},
)


class Site(ReservationClient):
    def timeline(self, user="ana"):
        return self.ok("GET", "/jetbridge/v1/console/timeline", user=user)

    def model(self, user="ana", name="T4"):
        return next(each for each in self.timeline(user)["models"] if name in each["name"])


@pytest.fixture
def site(tmp_path, request):
    with running(tmp_path, getattr(request, "param", TWO_MODELS), reservation_settings(tmp_path)) as cloud:
        yield Site(cloud)


def hours(period):
    return round((parse_time(period["end"]) - parse_time(period["start"])) / timedelta(hours=1), 1)


def test_a_member_gets_no_host_and_only_the_names_that_the_list_of_holders_has(site):
    flavor = site.flavor(gpus(3) | WAIT | limit("8h"))
    for user in "bo", "admin":
        site.remove(site.run(flavor, user, name="secret-past"))
    site.run(flavor, "bo", name="secret-holder")
    site.join(flavor, "bo", name="secret-request")
    site.reserve(flavor, "bo", name="secret-plan", start=in_hours(30))

    hidden = site.model()
    assert [(each["past"], hours(each["holder"])) for each in hidden["cards"]] == [([], 8)] * 3  # merged into one
    assert [hours(each) for each in (*hidden["requests"], *hidden["reservations"])] == [8, 2]
    for word in "secret", '"bo"', "speech", "admin", "h1", "0000:":
        assert word not in json.dumps(site.timeline())
    assert [each["party"]["user"] for each in site.model("admin")["cards"][0]["past"]] == ["bo", "admin"]

    site.ok("PATCH", "/jetbridge/v1/choices", {"names": True})
    named = site.model()
    card, [request], [reservation] = named["cards"][0], named["requests"], named["reservations"]
    listed = {each["name"] for each in site.ok("GET", "/jetbridge/v1/holders", user="ana")["holders"]} - {None}
    assert {card["holder"]["party"]["name"], request["party"]["name"]} == listed == {"secret-holder", "secret-request"}
    assert [each["party"] for each in (*card["past"], reservation)] == [None, None]
    assert (card["host"], card["holder"]["party"]["id"]) == (None, None)


@pytest.mark.slow
def test_an_unnamed_reservation_shows_its_flavor_only_to_its_project(site):
    site.reserve(site.cloud.flavor("secret-flavor", gpus(1)), "bo")
    site.ok("PATCH", "/jetbridge/v1/choices", {"names": True})
    shown = [site.model(user)["reservations"][0]["party"]["name"] for user in ("bo", "ana")]
    assert shown == ["secret-flavor", None]


def test_an_open_page_stores_nothing_and_follows_a_change_at_once(site):
    flavor = site.flavor(gpus(3) | WAIT | RELEASE | limit("8h"))
    server = site.run(flavor)
    assert hours(site.model()["cards"][0]["holder"]) == 8
    site.ok("POST", f"/jetbridge/v1/servers/{server}/deadline", {"extend": "2h"})
    assert hours(site.model()["cards"][0]["holder"]) == 10
    site.join(flavor, "bo")
    site.reserve(flavor, start=in_hours(30))

    def stored():
        site.cloud.service.tracing.flush()
        with closing(sqlite3.connect(site.cloud.database_url.database)) as conn:
            return [line for line in conn.iterdump() if not line.startswith('INSERT INTO "services"')]  # heartbeats

    def polls_store_nothing():
        before = stored()
        for user in "ana", "admin":
            site.timeline(user)
        site.ok("GET", "/jetbridge/v1/status")
        return stored() == before

    clock.postpone_passes(site.cloud.service)
    site.cloud.until(polls_store_nothing, "the earlier requests have ended, and a poll stores nothing")


@pytest.mark.slow
def test_a_request_for_any_model_is_drawn_under_the_promised_one(site):
    site.run(site.flavor(gpus(3)), "bo")
    any_model = {"pci_passthrough:alias": "ANY:1"} | WAIT
    site.run(site.flavor(any_model | limit("2h")), "bo")
    site.join(site.flavor(any_model | limit("3h")))
    assert ([hours(each) for each in site.model(name="V100")["requests"]], site.model()["requests"]) == ([3], [])


@pytest.mark.slow
def test_a_turn_in_a_later_reservation_ends_with_it_and_one_without_gpus_is_listed(site):
    flavor = site.flavor(gpus(3) | WAIT)
    site.run(site.flavor(gpus(3) | limit("1h")), "bo")
    reservation = site.reserve(flavor, start=in_hours(2))
    site.reserve(site.flavor({}), name="cpus")
    site.join(flavor)
    [request] = site.model()["requests"]
    assert (request["in_reservation"], request["end"]) == (True, reservation["stop"])
    last = site.timeline()["models"][-1]
    assert (last["name"], [each["party"]["name"] for each in last["reservations"]]) == ("", ["cpus"])
    assert "" not in [each["name"] for each in site.timeline("bo")["models"]]


@pytest.mark.slow
@pytest.mark.parametrize("site", [one_gpu_per_model(in_placement=True)], indirect=True)
def test_every_kind_has_its_history_after_the_hour_has_changed(site):
    site.ok("POST", "/accelerator/v2/device_profiles", [{"name": "p", "groups": [{"resources:PGPU": "1"}]}])
    kinds = MODELS["placement"], MODELS["vgpu"], {"accel:device_profile": "p"}
    servers = [site.run(site.flavor(specs)) for specs in kinds]
    assert [(each["total"], each["in_use"], each["free"]) for each in site.timeline()["models"]] == [(1, 1, 0)] * 3
    site.cloud.advance(hours=3)
    for server in servers:
        site.remove(server)
    for _ in range(2):
        for model in site.timeline()["models"]:
            used = sum(model["band"]["ours"]) if model["band"] else hours(model["cards"][0]["past"][0])
            assert (used, model["in_use"]) == (pytest.approx(3, abs=0.1), 0)
        site.cloud.advance(hours=2)
