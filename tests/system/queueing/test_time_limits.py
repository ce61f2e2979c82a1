"""A server is shelved at its deadline, and quotas apply to resize and unshelve."""

from concurrent.futures import ThreadPoolExecutor
from datetime import timedelta

import pytest

from jetbridge.cli.main import run
from jetbridge.config.settings import Settings
from jetbridge.db.clock import utcnow
from jetbridge.steps.evictions import evict_overdue
from tests.system.support.cloud import fleet, host, running
from tests.system.support.quotas import T4_CLASS, T4S, refusal
from tests.system.support.teams import Teams, host_of, with_users

SHELVED = "SHELVED_OFFLOADED"
ONE_GPU, TWO_GPUS = ({"pci_passthrough:alias": f"GPU:{count}"} for count in (1, 2))
LIMITED = {"jetbridge:time_limit": "8h", "jetbridge:time_limit_max": "10h"}
MONTH = {"jetbridge:time_limit": "1d", "jetbridge:time_limit_max": "30d"}
FLAVORS = {
    "one-month": ONE_GPU | MONTH,
    "eight": {"pci_passthrough:alias": "GPU:8"},
    "one": ONE_GPU,
    "two": TWO_GPUS,
    "one-8h": ONE_GPU | LIMITED,
    "two-8h": TWO_GPUS | LIMITED,
}


@pytest.fixture(scope="module")
def shared_teams(tmp_path_factory):
    folder = tmp_path_factory.mktemp("time-limits")
    with running(folder, fleet(host("h1", T4S), host("h2", T4S)), with_users(folder)) as cloud:
        teams = Teams(cloud)
        for name, specs in FLAVORS.items():
            cloud.flavor(name, specs, id=name)
        yield teams


@pytest.fixture
def teams(shared_teams):
    yield shared_teams
    shared_teams.delete_all()
    shared_teams.cloud.execute_sql("DELETE FROM quotas")


def status_after_hours(teams, server, hours):
    """Run the conductor's check as if this much time had passed, and return the server's status."""
    service = teams.cloud.service
    evict_overdue(service.database, service.bus, Settings(), "conductor", utcnow() + timedelta(hours=hours))
    return teams.cloud.wait(server, "ACTIVE", "SHUTOFF", "ERROR", "VERIFY_RESIZE", SHELVED)["status"]


def act(teams, server, action, argument=None):
    return teams.send("POST", f"/servers/{server}/action", {action: argument}, "ana")


def resize(teams, server, flavor):
    act(teams, server, "resize", {"flavorRef": flavor}).raise_for_status()
    teams.cloud.wait(server, "VERIFY_RESIZE")


def extend(teams, server, duration, user="ana"):
    return teams.send("POST", f"/jetbridge/v1/servers/{server}/deadline", {"extend": duration}, user)


def hours_left(teams, server):
    seconds = teams.ok("GET", f"/jetbridge/v1/servers/{server}/deadline", user="ana")["seconds_left"]
    return seconds and round(seconds / 3600)


@pytest.mark.slow
def test_the_periodic_pass_shelves_an_expired_server(launch):
    cloud = launch(fleet(host("h1", T4S), DEFAULT={"update_resources_interval": 1}))
    cloud.wait_hosts_reported()
    server = cloud.boot(cloud.flavor("brief", {**ONE_GPU, "jetbridge:time_limit": "1s"}))
    cloud.wait(server, SHELVED)
    assert cloud.owned_addresses(server) == []


@pytest.mark.slow
@pytest.mark.all_in_one
def test_a_server_with_a_disk_above_the_image_size_limit_is_shelved_at_its_deadline(launch):
    cloud = launch(fleet(host("h1", T4S, disk_gb=2000)))
    cloud.wait_hosts_reported()
    server = cloud.boot(cloud.flavor("large", ONE_GPU | LIMITED, disk=1500))
    cloud.wait(server, "ACTIVE")
    evict_overdue(cloud.service.database, cloud.service.bus, Settings(), "conductor", utcnow() + timedelta(hours=9))
    cloud.wait(server, SHELVED)
    cloud.act(server, "unshelve")
    assert cloud.wait(server, "ACTIVE")["flavor"]["disk"] == 1500


def test_neither_a_lock_nor_a_full_image_quota_prevents_the_shelve(teams):
    server, unlimited = (teams.boot(flavor)["id"] for flavor in ("one-8h", "one"))
    teams.limit(image_size_total=0)
    act(teams, server, "lock")
    assert [status_after_hours(teams, server, hours) for hours in (7.9, 8.1)] == ["ACTIVE", SHELVED]
    assert status_after_hours(teams, unlimited, 100) == "ACTIVE"
    latest = teams.ok("GET", f"/servers/{server}/os-instance-actions", user="ana")["instanceActions"][0]
    assert (latest["action"], latest["user_id"]) == ("shelve", "time-limit")


def test_the_owner_extends_up_to_the_flavors_maximum_and_unshelve_starts_again(teams, capsys):
    server = teams.boot("one-8h")["id"]
    assert (
        run(["deadline", "s", "--extend", "90m", "--url", teams.cloud.url, "--user", "ana", "--password", "secret"])
        == 0
    )
    assert " 9h2" in capsys.readouterr().out
    assert "only 30m more" in refusal(extend(teams, server, "1h"))
    assert [extend(teams, server, *rest).status_code for rest in (["-1h"], ["1m", "bo"], ["2h", "admin"])] == [
        400,
        404,
        200,
    ]
    assert teams.ok("GET", "/jetbridge/v1/deadlines", user="bo") == {"deadlines": []}
    assert [status_after_hours(teams, server, hours) for hours in (11.4, 11.6)] == ["ACTIVE", SHELVED]
    assert (hours_left(teams, server), extend(teams, server, "1m").status_code) == (None, 409)
    act(teams, server, "unshelve")
    teams.cloud.wait(server, "ACTIVE")
    assert hours_left(teams, server) == 8


def test_a_resize_keeps_the_timer_and_is_confirmed_at_the_deadline(teams):
    server = teams.boot("one-8h")["id"]
    extend(teams, server, "1h")
    resize(teams, server, "two-8h")
    assert hours_left(teams, server) == 9
    assert [status_after_hours(teams, server, 9.1) for _ in range(2)] == ["ACTIVE", SHELVED]


def test_an_extension_ends_at_the_new_flavors_maximum_and_returns_with_a_revert(teams):
    server = teams.boot("one-month")["id"]
    extend(teams, server, "29d").raise_for_status()
    resize(teams, server, "two-8h")
    assert (hours_left(teams, server), extend(teams, server, "1m").status_code) == (10, 403)
    act(teams, server, "revertResize")
    teams.cloud.wait(server, "ACTIVE")
    assert hours_left(teams, server) == 30 * 24


def backdate_start(teams, hours):
    teams.cloud.execute_sql("UPDATE time_limits SET started_at = :at", at=str(utcnow() - timedelta(hours=hours)))


def test_a_resize_to_a_limit_that_has_already_ended_is_refused(teams):
    server = teams.boot("one-month")["id"]
    backdate_start(teams, hours=9)
    response = act(teams, server, "resize", {"flavorRef": "two-8h"})
    assert response.status_code == 409
    assert "A new period begins" in response.text


def test_an_owner_cannot_postpone_the_shelve_by_keeping_the_server_busy(teams):
    server = teams.boot("one-8h")["id"]
    backdate_start(teams, hours=9)
    tasks = {"reboot": {"type": "HARD"}, "createImage": {"name": "i"}, "resize": {"flavorRef": "one"}, "pause": None}
    assert {act(teams, server, *task).status_code for task in tasks.items()} == {409}
    assert status_after_hours(teams, server, 0) == SHELVED


def test_an_unconfirmed_resize_to_an_unlimited_flavor_frees_the_old_devices_at_the_deadline(teams):
    server = teams.boot("two-8h")["id"]
    resize(teams, server, "one")
    assert [status_after_hours(teams, server, hours) for hours in (7, 9, 9)] == ["VERIFY_RESIZE", "ACTIVE", "ACTIVE"]
    assert len(teams.cloud.owned_addresses(server)) == 1


@pytest.mark.parametrize(("action", "argument"), [("os-stop", None), ("os-resetState", {"state": "error"})])
def test_a_stopped_or_failed_server_is_shelved_too(teams, action, argument):
    server = teams.boot("one-8h")["id"]
    teams.cloud.act(server, action, argument)
    teams.cloud.wait(server, "SHUTOFF", "ERROR")
    assert status_after_hours(teams, server, 9) == SHELVED


def test_a_time_limit_that_cannot_be_kept_is_refused(teams):
    old = {"OpenStack-API-Version": "compute 2.1"}
    for specs in ({"jetbridge:time_limit": "8"}, {"jetbridge:timelimit": "8h"}):
        assert teams.send("POST", "/flavors/one/os-extra_specs", {"extra_specs": specs}, headers=old).status_code == 400
    for flavor in (
        teams.cloud.flavor("scratch", LIMITED, **{"OS-FLV-EXT-DATA:ephemeral": 1}),
        teams.cloud.flavor("only-max", {"jetbridge:time_limit_max": "1h"}),
    ):
        assert "jetbridge:time_limit" in teams.create(flavor).json()["badRequest"]["message"]


def test_concurrent_resizes_share_the_remaining_quota(teams):
    teams.limit(GPU=3)
    servers = [teams.boot("one")["id"] for _ in range(2)]
    with ThreadPoolExecutor(2) as pool:
        codes = list(pool.map(lambda server: act(teams, server, "resize", {"flavorRef": "two"}).status_code, servers))
    assert sorted(codes) == [202, 403]
    resized = servers[codes.index(202)]
    teams.cloud.wait(resized, "VERIFY_RESIZE")
    assert teams.used()[T4_CLASS] == 3
    act(teams, resized, "revertResize")
    teams.cloud.wait(resized, "ACTIVE")
    assert teams.used()[T4_CLASS] == 2


def test_an_unconfirmed_move_counts_the_devices_on_both_hosts(teams):
    teams.limit(GPU=2)
    server = teams.boot("two")["id"]
    teams.cloud.act(server, "migrate")  # an admin's move is never refused
    teams.cloud.wait(server, "VERIFY_RESIZE")
    assert teams.used()[T4_CLASS] == 4
    act(teams, server, "confirmResize")
    teams.cloud.wait(server, "ACTIVE")
    assert teams.used()[T4_CLASS] == 2


def test_a_resize_leaves_its_host_only_with_quota_for_both_sets_of_devices(teams):
    server = teams.boot("one")
    teams.ok(
        "POST",
        "/servers",
        {
            "server": {
                "name": "n",
                "flavorRef": "one",
                "imageRef": teams.image,
                "networks": "none",
                "host": host_of(server),
            }
        },
    )
    teams.servers()
    teams.limit(GPU=8)
    assert (
        "quota does not cover devices on two hosts" in act(teams, server["id"], "resize", {"flavorRef": "eight"}).text
    )
    teams.limit(GPU=9)
    resize(teams, server["id"], "eight")
    assert teams.used()[T4_CLASS] == 9


def test_a_smaller_flavor_frees_quota_only_when_it_is_confirmed(teams):
    server = teams.boot("two")["id"]
    teams.limit(GPU=0)
    resize(teams, server, "one")
    assert teams.used()[T4_CLASS] == 2
    act(teams, server, "confirmResize")
    teams.cloud.wait(server, "ACTIVE")
    assert teams.used()[T4_CLASS] == 1


def test_unshelve_needs_device_quota_but_not_a_deleted_neighbour(teams):
    neighbour = teams.boot("one")
    server = teams.boot("one", hints={"same_host": neighbour["id"]})["id"]
    act(teams, server, "shelve")
    teams.cloud.wait(server, SHELVED)
    teams.limit(GPU=1, instances=1)
    assert T4_CLASS in refusal(act(teams, server, "unshelve"))
    teams.delete(neighbour)
    act(teams, server, "unshelve").raise_for_status()
    assert teams.cloud.wait(server, "ACTIVE", SHELVED)["status"] == "ACTIVE"


def test_a_migration_keeps_anti_affinity(teams):
    body = {"server_group": {"name": "g", "policy": "anti-affinity"}}
    hints = {"group": teams.ok("POST", "/os-server-groups", body, "ana")["server_group"]["id"]}
    server, _ = (teams.boot("one", hints=hints)["id"] for _ in range(2))
    refused = teams.send("POST", f"/servers/{server}/action", {"migrate": None})
    assert refused.status_code == 409
    assert "ServerGroupAntiAffinityFilter" in refused.text


def set_limit(teams, server, limit, user="admin"):
    return teams.send("PUT", f"/jetbridge/v1/servers/{server}/deadline", {"limit": limit}, user)


def test_an_admins_limit_releases_an_existing_server_in_every_period_and_with_any_flavor(teams):
    server = teams.boot("one")["id"]
    assert set_limit(teams, server, "4h", user="ana").status_code == 403
    assert set_limit(teams, server, "soon").status_code == 400
    set_limit(teams, server, "4h").raise_for_status()
    resize(teams, server, "one-month")
    act(teams, server, "confirmResize").raise_for_status()
    teams.cloud.wait(server, "ACTIVE")
    assert (hours_left(teams, server), extend(teams, server, "1h").status_code) == (4, 403)
    extend(teams, server, "1h", user="admin").raise_for_status()
    assert [status_after_hours(teams, server, hours) for hours in (4.5, 5.5)] == ["ACTIVE", "SHUTOFF"]
    assert (teams.cloud.owned_addresses(server), hours_left(teams, server)) == ([], None)
    act(teams, server, "os-start").raise_for_status()
    teams.cloud.wait(server, "ACTIVE")
    assert hours_left(teams, server) == 4
    set_limit(teams, server, None).raise_for_status()
    assert hours_left(teams, server) == 24


def test_an_admins_limit_replaces_a_shorter_one_of_the_flavor_and_its_removal_leaves_a_turn(teams):
    server = teams.boot("one-month")["id"]
    set_limit(teams, server, "7d").raise_for_status()
    assert hours_left(teams, server) == 7 * 24
    assert status_after_hours(teams, server, 48) == "ACTIVE"
    teams.cloud.execute_sql("UPDATE time_limits SET started_at = :at", at=utcnow() - timedelta(hours=48))
    assert hours_left(teams, server) == 5 * 24
    set_limit(teams, server, None).raise_for_status()
    assert hours_left(teams, server) == 24


def test_the_command_sets_and_removes_a_servers_own_limit(teams):
    server = teams.boot("one")["id"]
    command = [
        "deadline",
        server,
        "--url",
        teams.cloud.url,
        "--user",
        "admin",
        "--password",
        "secret",
        "--yes",
        "--limit",
    ]
    assert (run([*command, "2d"]), hours_left(teams, server)) == (0, 48)
    assert (run([*command, "none"]), hours_left(teams, server)) == (0, None)
    assert status_after_hours(teams, server, 50) == "ACTIVE"
