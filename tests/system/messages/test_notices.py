"""The notices for the owners of servers and reservations."""

import json
import traceback
from dataclasses import replace

import pytest
import sqlalchemy as sa

from jetbridge.config.settings import Settings
from jetbridge.db import notices
from jetbridge.db.clock import utcnow
from jetbridge.steps.current_notices import still_true
from jetbridge.steps.notice_events import action_ended
from tests.servers.databases import SERVERS
from tests.system.support import clock
from tests.system.support.cloud import SEPARATE, Cloud, fleet, gpu, host, running
from tests.system.support.joined import JoinedCloud
from tests.system.support.loads import BUSY, IDLE, IDLE_LIMIT, UNTIL_DUE, UNTIL_WARNED
from tests.system.support.notices import NOTICES, Notices
from tests.system.support.queues import PREEMPTIBLE, RELEASE, WAIT, gpus, limit
from tests.system.support.reservations import in_hours, reservation_settings

ONE_GPU = fleet(host("h1", [gpu(1)]))
EXTENDABLE = {"jetbridge:time_limit_max": "1d"}
ALWAYS = {"jetbridge:idle_release": "always"}
one_process = pytest.mark.all_in_one


@pytest.fixture(scope="module")
def shared(tmp_path_factory):
    folder = tmp_path_factory.mktemp("notices")
    with running(folder, ONE_GPU, reservation_settings(folder)) as cloud:
        yield Notices(cloud)


@pytest.fixture
def site(shared):
    yield shared
    for server in shared.listed():
        shared.remove(server)
    shared.clear()
    shared.cloud.execute_sql("DELETE FROM notices")


def is_true(site, notice):
    with site.cloud.service.database.read() as conn:
        return bool(still_true(conn, notices.get(conn, [notice["id"]]), utcnow()))


def started_after_a_wait(site, specs=None, **more):
    holder = site.run(site.flavor(gpus(1)), "bo")
    server = site.join(site.flavor(gpus(1) | WAIT | (specs or {})), **more)
    site.remove(holder)
    site.active(server)
    return server


@one_process
@pytest.mark.parametrize("database", ["sqlite", *SERVERS], indirect=True)
def test_a_start_after_a_wait_names_the_end_of_the_turn_and_links_to_the_server(launch, tmp_path, database):
    site = Notices(launch(ONE_GPU, replace(reservation_settings(tmp_path), api_public_endpoint="https://gpu.example/")))
    server = started_after_a_wait(site, limit("8h"), name="train")
    [notice] = site.notices(current=True)
    assert (notice["kind"], notice["title"]) == ("started", "Server train has started")
    assert (
        notice["sentence"]["fields"]["until"] == site.ok("GET", f"/jetbridge/v1/servers/{server}/deadline")["deadline"]
    )
    assert notice["link"] == f"https://gpu.example/ui/#/servers/{server}"
    assert server not in [each["server_id"] for each in site.notices("bo")]
    site.ok("POST", f"{NOTICES}/dismiss", {"ids": [notice["id"]]}, "ana")
    assert site.notices(current=True) == []


@pytest.mark.slow
@pytest.mark.parametrize("deployment", [SEPARATE], indirect=True)
def test_separate_services_record_a_start_a_warning_and_a_stop_once(launch):
    site = Notices(launch(ONE_GPU, Settings(reservations_enabled=True)))  # both conductors then check every 3 s
    started_after_a_wait(site, RELEASE | limit("5s"))
    site.wait_for_notice("stopped.time_limit")
    assert sorted(site.codes()) == ["soon.time_limit", "started.after_wait", "stopped.time_limit"]


def test_an_owners_own_requests_give_no_notice(site):
    flavor = site.flavor(gpus(1) | WAIT | RELEASE | limit("8h"))
    server = site.run(flavor)
    site.act(server, "os-stop")
    site.wait_released(server)
    holder = site.run(flavor)
    site.act(server, "os-start")
    site.wait_queued(server)
    site.ok("DELETE", f"/jetbridge/v1/queue/{server}", user="ana")
    site.remove(site.join(flavor))
    site.remove(holder)
    site.audit()
    assert site.notices() == []


def test_an_owner_learns_that_another_user_has_cancelled_the_wait(site):
    site.run(site.flavor(gpus(1)), "bo")
    server = site.join(site.flavor(gpus(1) | WAIT))
    site.ok("DELETE", f"/jetbridge/v1/queue/{server}")
    site.cloud.wait(server, "ERROR")
    assert site.codes(current=True) == ["queue.cancelled"]


@one_process
def test_only_a_boot_with_something_to_tell_runs_statements_for_notices(site):
    statements = []

    def record(conn, cursor, statement, *_):
        if any(frame.f_code is action_ended.__code__ for frame, _ in traceback.walk_stack(None)):
            statements.append(statement)

    engine = site.cloud.service.database.engine
    sa.event.listen(engine, "before_cursor_execute", record)
    try:
        for specs in ({}, WAIT | RELEASE | limit("8h")):
            site.remove(site.run(site.flavor(gpus(1) | specs)))
        assert statements == []
        site.run(site.flavor(gpus(1) | limit("1m")))
        assert statements
    finally:
        sa.event.remove(engine, "before_cursor_execute", record)


@pytest.mark.parametrize(
    ("leave", "state", "back"), [("os-stop", "SHUTOFF", "os-start"), ("shelve", "SHELVED_OFFLOADED", "unshelve")]
)
def test_a_released_or_shelved_server_has_started_after_a_wait(site, leave, state, back):
    flavor = site.flavor(gpus(1) | WAIT | RELEASE)
    server = site.run(flavor)
    site.act(server, leave)
    site.cloud.wait(server, state)
    holder = site.run(flavor, "bo")
    site.act(server, back)
    site.wait_queued(server)
    site.remove(holder)
    site.cloud.wait(server, "ACTIVE")
    assert site.codes(current=True) == ["started.after_wait"]
    site.act(server, "lock")
    assert site.codes(current=True) == []


@pytest.mark.slow
@one_process
def test_a_server_that_waited_and_then_moved_has_started_after_a_wait(launch, tmp_path):
    site = Notices(launch(fleet(host("h1", [gpu(1)]), host("h2", [gpu(1)])), reservation_settings(tmp_path)))
    flavor = site.flavor(gpus(1) | WAIT | RELEASE)
    server = site.run(flavor)
    home = site.cloud.show(server)["OS-EXT-SRV-ATTR:host"]
    site.act(server, "os-stop")
    site.wait_released(server)
    holders = [site.run(flavor, "bo") for _ in range(2)]
    site.act(server, "os-start")
    site.wait_queued(server)
    site.remove(next(each for each in holders if site.cloud.show(each)["OS-EXT-SRV-ATTR:host"] != home))
    assert site.cloud.wait(server, "ACTIVE")["OS-EXT-SRV-ATTR:host"] != home
    assert site.codes() == ["started.after_wait"]


@one_process
def test_an_expired_wait_says_what_to_do_with_a_new_and_with_a_released_server(site):
    flavor = site.flavor(gpus(1) | WAIT | RELEASE)
    released = site.run(flavor)
    site.act(released, "os-stop")
    site.wait_released(released)
    site.run(flavor, "bo")
    site.act(released, "os-start")
    site.wait_queued(released)
    new = site.join(flavor)
    site.pass_time(hours=25)
    site.cloud.until(lambda: len(site.notices()) == 2, "both waits have ended")
    assert site.codes(current=True) == ["queue.expired"] * 2
    assert {each["server_id"]: each["sentence"]["remedy"] for each in site.notices()} == {
        released: "start",
        new: "recreate",
    }


@one_process
def test_a_start_that_fails_after_the_wait_has_a_notice(launch, tmp_path):
    site = Notices(launch(ONE_GPU, reservation_settings(tmp_path)))
    holder = site.run(site.flavor(gpus(1)), "bo")
    server = site.join(site.flavor(gpus(1) | WAIT))
    site.cloud.reload(fleet(host("h1", [gpu(1)], simulate={"fail": {"start_domain": {"error": "no luck"}}})))
    site.remove(holder)
    site.cloud.wait(server, "ERROR")
    assert site.codes(current=True) == ["failed.host"]


@one_process
@pytest.mark.parametrize(("specs", "state"), [(RELEASE, "SHUTOFF"), ({}, "SHELVED_OFFLOADED")])
def test_a_time_limit_is_announced_once_for_each_deadline_and_its_stop_is_explained(site, specs, state):
    server = site.run(site.flavor(gpus(1) | specs | limit("8h") | EXTENDABLE), name="train")
    site.pass_time(hours=6, minutes=55)
    assert site.notices() == []
    site.pass_time(minutes=10)
    site.pass_time(minutes=10)
    [warning] = site.notices(current=True)
    assert warning["sentence"]["command"] == "jetbridge deadline train --extend 1h"
    assert is_true(site, warning)

    site.ok("POST", f"/jetbridge/v1/servers/{server}/deadline", {"extend": "1h"}, "ana")
    assert not is_true(site, warning)
    assert site.notices(current=True) == []
    site.pass_time(hours=1)
    site.pass_time(hours=1)
    site.cloud.wait(server, state)
    assert site.codes() == ["soon.time_limit", "soon.time_limit", "stopped.time_limit"]
    assert site.codes(current=True) == ["stopped.time_limit"]


@one_process
def test_a_short_time_limit_is_announced_at_each_start(site):
    server = site.run(site.flavor(gpus(1) | RELEASE | limit("4m")))
    [warning] = site.notices(current=True)
    assert warning["sentence"]["remedy"] == "ask_extension"
    site.act(server, "os-stop")
    site.wait_released(server)
    assert not is_true(site, warning)
    site.act(server, "os-start")
    site.cloud.wait(server, "ACTIVE")
    assert site.codes() == ["soon.time_limit"] * 2
    [second] = site.notices(current=True)
    site.remove(server)
    assert not is_true(site, second)


def test_an_admins_short_limit_is_announced_at_once(site):
    server = site.run(site.flavor(gpus(1)))
    site.ok("PUT", f"/jetbridge/v1/servers/{server}/deadline", {"limit": "4m"})
    assert site.codes(current=True) == ["soon.time_limit", "changed.server"]


@one_process
def test_an_idle_warning_holds_until_the_server_is_busy_or_kept_and_precedes_the_stop(site):
    server = site.run(site.flavor(gpus(1) | IDLE_LIMIT | ALWAYS))
    site.live(UNTIL_WARNED, {server: IDLE})
    [first] = site.notices(current=True)
    assert first["due_at"] == site.load(server)["idle"]["release_at"]
    site.live(1, {server: BUSY})
    assert not is_true(site, first)

    site.live(UNTIL_WARNED - 1, {server: IDLE})
    [second] = site.notices(current=True)
    assert not is_true(site, first)
    site.postpone(server, "1m", "ana").raise_for_status()
    assert not is_true(site, second)

    site.live(1 + UNTIL_DUE, {server: IDLE})
    site.live(1, {}, minutes=1)
    site.wait_released(server)
    assert site.codes() == ["soon.idle"] * 3 + ["stopped.idle"]


def test_a_preempted_server_has_no_warning_and_its_owner_learns_of_the_stop_and_the_return(site):
    site.run(site.flavor(gpus(1) | PREEMPTIBLE))
    rival = site.run(site.flavor(gpus(1)), "bo")
    stop = site.wait_for_notice("stopped.preempted")
    assert stop["sentence"]["remedy"] == "wait"
    assert stop["current"]
    site.remove(rival)
    site.wait_for_notice("started.after_wait")
    assert site.codes() == ["stopped.preempted", "started.after_wait"]
    assert site.codes(current=True) == ["started.after_wait"]


@one_process
def test_a_reservation_begins_and_its_end_is_announced_before_its_server_stops(site):
    flavor = site.flavor(gpus(1))
    reservation = site.reserve(flavor, name="workshop", start=in_hours(1))
    site.pass_time(minutes=50)
    assert site.notices() == []
    site.pass_time(minutes=15)
    [begun] = site.notices(current=True)
    assert (begun["title"], begun["reservation_id"]) == ("Reservation workshop has begun", reservation["id"])

    server = site.run(flavor, "ali")
    site.pass_time(minutes=100)
    [warning] = site.notices("ali", current=True)
    assert warning["sentence"]["command"] == f"jetbridge reservation change --extend 1h {reservation['id']}"
    site.change(reservation, duration="3h").raise_for_status()
    assert not is_true(site, warning)
    site.pass_time(hours=1)
    site.pass_time(hours=1)
    site.wait_released(server)
    assert site.codes("ali") == [
        "soon.reservation_end",
        "changed.reservation",
        "soon.reservation_end",
        "stopped.reservation_end",
    ]
    assert site.codes() == ["reservation.begins"]
    assert not is_true(site, begun)


@one_process
def test_a_reservation_is_at_risk_while_its_card_is_out_of_service(site):
    site.reserve(site.flavor(gpus(1)), start=in_hours(5))
    site.set_device("h1", 1, "disable")
    try:
        site.pass_time(minutes=1)
        assert site.wait_for_notice("reservation.at_risk")["current"]
    finally:
        site.set_device("h1", 1, "enable")
    site.pass_time(minutes=1)
    site.cloud.until(lambda: not site.notices(current=True), "the risk is over")


@pytest.mark.slow
@one_process
def test_after_the_controllers_downtime_a_reservation_is_at_risk_only_if_its_host_stays_away(tmp_path):
    cloud = JoinedCloud(tmp_path, reservation_settings(tmp_path))
    cloud.write_fleet(ONE_GPU)
    try:
        cloud.start()
        site = Notices(cloud)
        site.reserve(site.flavor(gpus(1)), start=in_hours(5))
        cloud.stop()
        cloud.advance(minutes=10)
        Cloud.start(cloud)  # without the host
        site = Notices(cloud)
        clock.finish_queue_pass(cloud.service)
        assert site.codes() == []
        site.pass_time(minutes=2)
        site.wait_for_notice("reservation.at_risk")
    finally:
        cloud.stop()


def test_only_the_owner_dismisses_a_notice_and_only_its_project_reads_it(site):
    started_after_a_wait(site)
    [notice] = site.notices()
    assert site.notices("ali") == []
    assert site.notices("ali", project=True) == [notice]
    for user in ("ali", "bo", "admin"):
        site.ok("POST", f"{NOTICES}/dismiss", {"ids": [notice["id"]]}, user)
    assert site.notices(current=True) == [notice]
    assert notice["id"] not in [each["id"] for each in site.notices("bo", project=True)]
    assert site.notices("admin", project=True) == []


def test_a_user_who_leaves_the_project_no_longer_reads_its_notices(site):
    started_after_a_wait(site)
    site.ok("PATCH", "/jetbridge/v1/users/ana", {"project": "other"})
    try:
        assert site.notices(project=True) == []
    finally:
        site.ok("PATCH", "/jetbridge/v1/users/ana", {"project": "vision"})


def test_a_server_of_an_application_credential_belongs_to_the_credentials_user(site):
    user = site.ok("GET", "/jetbridge/v1/console/session", user="ana")["user_id"]
    path = f"{site.cloud.url}/identity/v3/users/{user}/application_credentials"
    made = site.ok("POST", path, {"application_credential": {"name": "ci"}}, "ana")["application_credential"]
    identity = {"methods": ["application_credential"], "application_credential": {k: made[k] for k in ("id", "secret")}}
    login = site.cloud.client.post(
        f"{site.cloud.url}/identity/v3/auth/tokens", json={"auth": {"identity": identity}}, auth=None
    )
    as_credential = {"auth": None, "headers": {"X-Auth-Token": login.headers["X-Subject-Token"]}}
    body = {"name": "job", "flavorRef": site.flavor(gpus(1) | limit("4m")), "imageRef": site.image, "networks": "none"}
    site.active(site.cloud.client.post("/servers", json={"server": body}, **as_credential).json()["server"]["id"])
    assert site.codes() == ["soon.time_limit"]
    assert site.cloud.client.get(site.cloud.url + NOTICES, **as_credential).json()["notices"] == site.notices()


def test_the_commands_show_current_notices_until_they_are_dismissed(site, capsys):
    def output(*words):
        assert site.command_line(*words, user="ana") == 0
        return "".join(capsys.readouterr())

    started_after_a_wait(site, name="[b]train[/b]")
    assert "Server [b]train[/b] has started\n    The server's turn came at " in output("notices")
    assert "notice: [b]train[/b]: The server's turn came at " in output("servers")
    assert [each["kind"] for each in json.loads(output("notices", "--json", "--dismiss"))] == ["started"]
    assert "you have no current notices" in output("notices")
    assert "notice:" not in output("servers")
    assert "has started" in output("notices", "--all")


@one_process
def test_an_event_is_current_for_three_days_and_kept_for_thirty(site):
    started_after_a_wait(site)
    site.pass_time(days=4)
    assert [each["current"] for each in site.notices()] == [False]
    site.pass_time(days=27)
    assert site.notices() == []


@pytest.mark.parametrize("ids", [[0], ["1"], [1 << 40], list(range(1, 1002)), 1])
def test_bad_ids_are_refused(site, ids):
    assert site.send("POST", f"{NOTICES}/dismiss", {"ids": ids}, "ana").status_code == 400
