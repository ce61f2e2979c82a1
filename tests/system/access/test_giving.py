"""A server's owner or an admin gives it to a member of its project."""

import json

import pytest

from jetbridge.model.user import stable_id
from tests.system.support.cloud import running
from tests.system.support.laptops import Site
from tests.system.support.restores import forgotten
from tests.system.support.teams import VISION, with_users
from tests.system.support.turns import ONE_MACHINE

ANA, ALI = (stable_id("user", name) for name in ("ana", "ali"))


@pytest.fixture(scope="module")
def shared(tmp_path_factory):
    folder = tmp_path_factory.mktemp("giving")
    with running(folder, ONE_MACHINE, with_users(folder)) as cloud:
        yield Site(cloud)


@pytest.fixture
def site(shared, capsys, monkeypatch):
    """``train`` is ana's, and has the only GPU."""
    shared.capsys, shared.monkeypatch = capsys, monkeypatch
    shared.train = shared.run(shared.flavors["gpu.GPU"], "ana", name="train")
    yield shared
    shared.delete_all()
    shared.cloud.execute_sql("DELETE FROM notices")


def told(site, user):
    found = site.ok("GET", "/jetbridge/v1/notices?current=true", user=user)["notices"]
    return {each["kind"]: each["sentence"]["text"] for each in found}


def add_user(site, name, role):
    body = {"name": name, "project": "vision", "roles": [role], "password": "a long password"}
    site.ok("POST", "/jetbridge/v1/users", body)


def test_the_guest_runs_on_and_only_its_further_use_is_the_new_owners(site):
    output = site.type("give", "train", "ali")
    assert output.out == "Server train now belongs to ali.\n"
    assert "jetbridge rekey train" in output.err
    view = site.view("train", "ali")
    assert (view["user"], view["is_own"], view["vm_state"]) == ("ali", True, "active")
    query = "SELECT user_id, started_at, ended_at FROM device_holdings WHERE instance_uuid = :id ORDER BY id"
    (first, _, handed_over), second = site.cloud.sql(query, id=site.train)
    assert (first, tuple(second)) == (ANA, (ALI, handed_over, None))
    assert site.cloud.service.placement.allocations(site.train).user == ALI
    assert "ana gave the server to ali" in told(site, "ali")["given"]
    assert (len(told(site, "ali")), told(site, "ana"), told(site, "bo")) == (1, {}, {})
    assert "already belongs" in site.type("give", "train", ALI, user="ali").out
    assert "Ask its owner, ali, or" in site.type("give", "train", "ana", code=1).err


def test_both_hear_of_an_admins_gift_and_a_warning_follows_the_server(site):
    site.type("deadline", site.train, "--limit", "4m", "--yes", user="admin")
    site.cloud.until(lambda: "stop_warning" in told(site, "ana"), "ana is warned")
    assert json.loads(site.type("give", "train", "ali", "--json", "--yes", user="admin").out)["user"] == "ali"
    for user in ("ana", "ali"):
        assert "An administrator gave the server to ali" in told(site, user)["given"]
        assert ("stop_warning" in told(site, user)) == (user == "ali")


def test_only_a_member_of_the_project_can_get_it(site):
    add_user(site, "rita", "reader")
    for name in ("bo", "admin", "rita", "nobody"):
        refusal = site.type("give", "train", name, code=1).err
        assert f"User '{name}' is not a member of the server's project. Use one of: ali, ana." in refusal


def test_an_admin_passes_on_a_removed_users_server(site):
    add_user(site, "eve", "member")
    site.type("give", "train", "eve")
    site.ok("DELETE", "/jetbridge/v1/users/eve")
    assert "Ask an administrator" in site.type("give", "train", "ana", code=1).err
    site.type("give", "train", "ana", "--yes", user="admin")
    assert site.view("train")["is_own"]


def test_the_new_owners_quota_counts_but_a_full_project_does_not(site):
    quota = f"/os-quota-sets/{VISION}"
    site.ok("PUT", quota, {"quota_set": {"instances": 1}})
    site.ok("PUT", f"{quota}?user_id={ALI}", {"quota_set": {"instances": 0}})
    assert "quota of ali" in site.type("give", "train", "ali", code=1).err
    assert site.view("train")["user"] == "ana"
    site.ok("PUT", f"{quota}?user_id={ALI}", {"quota_set": {"instances": 1}})
    site.type("give", "train", "ali")
    site.ok("DELETE", quota)


def test_a_waiting_server_is_refused_and_a_released_one_is_not(site):
    site.type("stop", "train")
    site.run(site.flavors["gpu.GPU"], "bo")
    site.type("start", "train", "--queue", "1h", "--no-wait")
    site.wait_queued(site.train)
    site.join(site.flavors["gpu.GPU"], "ana", name="new", hints={"wait": "1h"})
    for name, advice in (("train", "You can leave the queue"), ("new", "Try again later")):
        refusal = site.type("give", name, "ali", code=1).err
        assert f"waiting for its turn in the queue. {advice}" in refusal
        assert "delete" not in refusal
    site.type("stop", "train")
    assert site.type("give", "train", "ali").err.endswith("--replace`\n")
    assert site.view("train")["user"] == "ali"


def test_a_server_with_a_job_is_refused(site):
    site.type("stop", "train")
    site.ok("POST", f"/jetbridge/v1/servers/{site.train}/job", {"command": ["sleep", "3600"]}, user="ana")
    site.cloud.wait(site.train, "ACTIVE")
    assert "job" in site.type("give", "train", "ali", code=1).err


def test_a_shelved_server_starts_as_the_new_owners(site):
    site.act(site.train, "shelve")
    site.cloud.wait(site.train, "SHELVED_OFFLOADED")
    site.type("give", "train", "ali")
    site.type("start", "train", user="ali")
    assert site.cloud.sql("SELECT user_id FROM device_holdings WHERE ended_at IS NULL") == [(ALI,)]


@pytest.mark.slow
def test_a_restored_database_learns_the_new_owner_from_the_host(site):
    with forgotten(site.cloud):
        site.type("give", "train", "ali")
    site.cloud.client.auth = ("admin", "secret")
    site.cloud.until(lambda: site.view("train")["user"] == "ali", "the host has reported")
    assert site.cloud.sql("SELECT user_id FROM device_holdings WHERE ended_at IS NULL") == [(ALI,)]
