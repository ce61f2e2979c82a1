"""Quotas, time limits and advice when several projects share one GPU."""

from __future__ import annotations

import re
from datetime import timedelta

import pytest

from jetbridge.config.settings import Settings
from jetbridge.db.clock import utcnow
from jetbridge.steps.evictions import evict_overdue
from tests.system.support.clients import openstack_client
from tests.system.support.cloud import fleet, gpu, host, running
from tests.system.support.quotas import T4_CLASS
from tests.system.support.teams import Teams, with_users

GPU = {"pci_passthrough:alias": "GPU:1"}
GPU_RELEASED_ON_STOP = GPU | {"jetbridge:release_on_stop": "true"}
FLAVORS = {
    "plain": {},
    "gpu": GPU,
    "turns": GPU_RELEASED_ON_STOP,
    "turns-8h": GPU_RELEASED_ON_STOP | {"jetbridge:time_limit": "8h"},
}
STABLE = ("ACTIVE", "SHUTOFF", "SHELVED_OFFLOADED")


@pytest.fixture(scope="module")
def shared_teams(tmp_path_factory):
    folder = tmp_path_factory.mktemp("turns")
    with running(folder, fleet(host("gpu-host", [gpu(1)])), with_users(folder)) as cloud:
        teams = Teams(cloud)
        for name, specs in FLAVORS.items():
            cloud.flavor(name, specs, id=name)
        yield teams


@pytest.fixture
def teams(shared_teams):
    yield shared_teams
    shared_teams.delete_all()
    shared_teams.cloud.execute_sql("DELETE FROM quotas")


def act(teams, server, action, argument=None, user="ana"):
    return teams.send("POST", f"/servers/{server}/action", {action: argument}, user)


def act_and_wait(teams, server, action, user="ana"):
    act(teams, server, action, user=user).raise_for_status()
    return teams.cloud.wait(server, *STABLE)["status"]


def refusal(teams, server, action="os-start", argument=None, user="ana"):
    response = act(teams, server, action, argument, user)
    assert response.status_code == 409, response.text
    return response.json()["conflictingRequest"]["message"]


def boot_and_release(teams):
    server = teams.boot("turns", name="mine")["id"]
    act_and_wait(teams, server, "os-stop")
    return server


def test_a_released_server_counts_only_as_an_instance_and_its_start_checks_the_quota(teams):
    teams.limit(cores=1, **{T4_CLASS: 1})
    server = boot_and_release(teams)
    assert [teams.used()[name] for name in ("instances", "cores", "ram", T4_CLASS)] == [1, 0, 0, 0]
    history = "SELECT id FROM device_holdings WHERE instance_uuid = :id AND ended_at IS NULL"
    assert teams.cloud.sql(history, id=server) == [], "its device-hours have ended"
    other = teams.boot("plain")
    assert [act(teams, server, action).status_code for action in ("os-start", "jetbridge:startWithoutGpus")] == [
        403
    ] * 2
    teams.delete(other)
    teams.limit(**{T4_CLASS: 0})
    assert act(teams, server, "os-start").status_code == 403
    assert act_and_wait(teams, server, "jetbridge:startWithoutGpus") == "ACTIVE"
    assert [teams.used()[name] for name in ("cores", T4_CLASS)] == [1, 0]


def test_a_time_limit_releases_instead_of_shelving_and_a_start_begins_a_new_period(teams):
    cloud = teams.cloud
    server = teams.boot(cloud.flavor("scratch", FLAVORS["turns-8h"], **{"OS-FLV-EXT-DATA:ephemeral": 1}))["id"]
    [first] = cloud.sql("SELECT started_at FROM time_limits WHERE instance_uuid = :id", id=server)
    evict_overdue(cloud.service.database, cloud.service.bus, Settings(), "conductor", utcnow() + timedelta(hours=9))
    assert (cloud.wait(server, "SHUTOFF")["jetbridge:footprint"], cloud.owned_addresses(server)) == ("disks_only", [])
    assert teams.ok("GET", "/jetbridge/v1/deadlines")["deadlines"] == []
    act_and_wait(teams, server, "os-start")
    assert cloud.sql("SELECT started_at FROM time_limits WHERE instance_uuid = :id", id=server) > [first]


def test_a_refusal_names_a_colleague_and_no_command_that_stops_their_server(teams):
    server, holder = boot_and_release(teams), teams.boot("gpu", "ali", name="theirs")["id"]
    for user in ("ana", "admin"):
        text = refusal(teams, server, user=user)
        assert "Server theirs of ali is using such resources: ask its owner to free them" in text
        assert holder not in text
    assert f"free them with `jetbridge stop {holder}`" in refusal(teams, server, user="ali")
    act_and_wait(teams, holder, "os-stop")
    text = refusal(teams, server)
    assert "Server theirs of ali is stopped and still holds" in text
    assert (f"jetbridge stop {holder}" in text, "server shelve" in text) == (True, False)
    text = refusal(teams, server, user="ali")
    assert [each in text for each in (f"jetbridge stop {holder}", f"server shelve {holder}", "wait")] == [True] * 3
    act(teams, holder, "lock", {}, "admin").raise_for_status()
    assert holder not in refusal(teams, server), "a member may not release a locked server"
    assert f"jetbridge stop {holder}" in refusal(teams, server, user="admin")


def test_a_member_learns_nothing_about_other_projects_and_gets_no_admin_commands(teams):
    server, holder = boot_and_release(teams), teams.boot("gpu", "bo", name="secret-model")
    assert "Another project is using such resources" in refusal(teams, server)
    act_and_wait(teams, holder["id"], "os-stop", "bo")
    failed = teams.boot("gpu")["id"]
    texts = [refusal(teams, server), teams.ok("GET", f"/servers/{failed}", user="ana")["server"]["fault"]["message"]]
    for text in texts:
        assert "A stopped server of another project" in text
        secrets = (
            "secret-model",
            holder["id"],
            holder["tenant_id"],
            "speech",
            "gpu-host",
            "jetbridge devices",
            "server delete",
        )
        assert [each for each in secrets if each in text] == []
        own = {f"jetbridge start --queue 7d {server}", f"jetbridge start --without-gpus {server}", "--hint wait=7d"}
        assert set(re.findall("`(.*?)`", text)) <= own
    assert f"jetbridge stop {holder['id']}" in teams.cloud.show(failed)["fault"]["message"]


@pytest.mark.slow
def test_the_openstack_client_fails_at_once_instead_of_waiting_or_printing_complete(launch):
    cloud = launch(fleet(host("h1", [gpu(1)])))
    shelved = cloud.wait(cloud.boot(cloud.flavor("gpu", GPU)), "ACTIVE")["id"]
    cloud.act(shelved, "shelve")
    cloud.wait(shelved, "SHELVED_OFFLOADED")
    holder, small = (
        cloud.wait(cloud.boot(each), "ACTIVE")["id"]
        for each in (cloud.flavor("turns", GPU_RELEASED_ON_STOP), cloud.flavor("plain", {}))
    )
    with openstack_client(cloud) as openstack:
        for words in (("resize", "--flavor", "gpu", small), ("unshelve", shelved), ("migrate", small)):
            result = openstack.run("server", *words, "--wait")
            assert result.code == 1
            assert "Complete" not in result.out
            assert "No valid host" in result.err
            assert words[0] == "migrate" or f"openstack server stop {holder}" in result.err
        openstack.ok("server", "stop", holder)
        cloud.wait(holder, "SHUTOFF")
        openstack.ok("server", "unshelve", "--wait", shelved)
