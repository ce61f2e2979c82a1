"""An admin sees what a person owns, and what a move or a removal leaves behind."""

import json

import pytest

from tests.system.support.cloud import running
from tests.system.support.moves import Guest
from tests.system.support.people import People
from tests.system.support.recipes import reports
from tests.system.support.teams import with_users
from tests.system.support.turns import ONE_MACHINE


@pytest.fixture
def site(tmp_path, capsys, monkeypatch):
    with running(tmp_path, ONE_MACHINE, with_users(tmp_path)) as cloud:
        site = People(cloud)
        site.capsys, site.monkeypatch = capsys, monkeypatch
        yield site


def test_a_move_and_a_removal_name_what_stays_and_the_next_command(site):
    train = site.run(site.flavors["gpu.GPU"], "bo", name="train")
    site.add_image("notes", "bo", visibility="private")
    shown = site.user("show", "bo")
    assert shown.out.startswith("bo is in project =speech\n")
    assert (f"running, holds 1 GPU  {train}" in shown.out, "notes" in shown.out, shown.err) == (True, True, "")
    assert site.user("set", "ana", "--project", "lab").err == ""

    moved = site.user("set", "bo", "--project", "vision")
    assert moved.out == "bo is in project vision as member, reader\n"
    assert all(each in moved.err for each in (train, "notes", "`jetbridge user reassign bo` moves"))

    removed = site.user("remove", "bo", "--json")
    assert json.loads(removed.out) == {"removed": "bo"}
    assert all(each in removed.err for each in (train, "reassign bo --to USER", "GPUs stay held", "jetbridge rekey"))
    owned = json.loads(site.user("show", "bo", "--json").out)
    assert (owned["status"], [each["gpus"] for each in owned["servers"]]) == ("removed", [1])
    assert [each["id"] for each in site.ok("GET", "/jetbridge/v1/former-users")["users"]] == [owned["id"]]
    assert "could not be found" in site.user("show", "nobody", code=3).err


def test_a_server_has_the_state_that_the_list_shows(site):
    train = site.launch("train", user="bo")
    reports(Guest(site.cloud, train), "boot=done gpu-driver=done")
    assert site.type("list", user="bo").out.splitlines()[1].split()[:2] == ["train", "ready"]
    assert f"ready, holds 1 GPU  {train}" in site.user("show", "bo").out
    assert f"ready, holds 1 GPU  {train}" in site.user("set", "bo", "--project", "vision").err
    assert f"ready, holds 1 GPU  {train}" in site.user("remove", "bo").err
