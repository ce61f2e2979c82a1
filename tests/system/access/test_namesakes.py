"""A newcomer inherits nothing without the admin hearing of it, and no form chooses a key that they may not hold."""

import io
import sys

import pytest

from jetbridge.cli.main import run
from jetbridge.identity import editing
from jetbridge.model.user import stable_id
from tests.system.support.cloud import running
from tests.system.support.laptops import Output, Site, Terminal
from tests.system.support.teams import with_users
from tests.system.support.turns import ONE_MACHINE

pytestmark = pytest.mark.all_in_one

OURS = "/jetbridge/v1"
PUBLIC_KEY = "ssh-ed25519 AAAAC3NzaC1lZDI1NTE5AAAAIAABAgMEBQYHCAkKCwwNDg8QERITFBUWFxgZGhscHR4f"


@pytest.fixture(scope="module")
def shared(tmp_path_factory):
    folder = tmp_path_factory.mktemp("namesakes")
    with running(folder, ONE_MACHINE, with_users(folder)) as cloud:
        yield Site(cloud)


@pytest.fixture
def site(shared, capsys, monkeypatch):
    shared.capsys, shared.monkeypatch = capsys, monkeypatch
    for name, value in {"URL": shared.cloud.url, "USER": "admin", "PASSWORD": "secret"}.items():
        monkeypatch.setenv(f"JETBRIDGE_{name}", value)
    yield shared
    shared.delete_all()


def write_line(site, name, project):
    editing.add_user(site.cloud.settings.http_basic_auth_user_file, name, "secret", project, ["member"])


def invite(site, *words, answers=None, code=0):
    site.monkeypatch.setattr(sys, "stdin", io.StringIO() if answers is None else Terminal(answers))
    site.capsys.readouterr()
    result = run(["user", "add", "--invite", *words])
    output = Output(*site.capsys.readouterr())
    assert result == code, output
    return output


def add_key(site, user, name):
    site.ok("POST", "/os-keypairs", {"keypair": {"name": name, "public_key": PUBLIC_KEY}}, user)


def leave_with_a_server(site, name, project):
    write_line(site, name, project)
    add_key(site, name, "laptop")
    site.boot(site.flavors["gpu.GPU"], name)
    editing.remove_user(site.cloud.settings.http_basic_auth_user_file, name)
    site.ok("GET", f"{OURS}/users")


def told(site, name, user="admin"):
    notices = site.ok("GET", f"{OURS}/notices?current=true", user=user)["notices"]
    return [each["sentence"]["text"] for each in notices if (each["kind"], each["name"]) == ("inherited", name)]


def default_key(site, user):
    return site.ok("GET", f"{OURS}/default-key-pair", user=user)["name"]


def test_a_terminal_asks_before_a_namesake_is_added(site):
    leave_with_a_server(site, "kim", "kim")
    refused = invite(site, "kim", answers="\n", code=1).err
    assert "An earlier user had the name kim, so a new user kim would inherit 1 server, 1 SSH key" in refused
    assert "kim" not in [each["name"] for each in site.ok("GET", f"{OURS}/users")["users"]]
    assert told(site, "kim") == []
    assert "/invitation/" in invite(site, "kim", answers="y\n").out


def test_a_kept_disk_counts_because_a_namesake_could_undelete_it(site):
    leave_with_a_server(site, "uma", "uma")
    [(server,)] = site.cloud.sql("SELECT uuid FROM instances WHERE user_id = :id", id=stable_id("user", "uma"))
    site.delete({"id": server})
    assert "would inherit 1 deleted server" in invite(site, "uma", code=2).err


def test_a_script_needs_yes_and_only_admins_get_a_notice(site):
    leave_with_a_server(site, "lou", "lou")
    assert "Add --yes" in invite(site, "lou", "--project", "vision", code=2).err
    assert "lou" not in [each["name"] for each in site.ok("GET", f"{OURS}/users")["users"]]
    assert "would inherit 1 server" in invite(site, "lou", "--project", "vision", "--yes").err
    (notice,) = told(site, "lou")
    assert "has inherited 1 server, 1 SSH key and the usage history" in notice
    assert "`jetbridge user show lou`" in notice
    assert told(site, "lou", user="ana") == []


def test_a_hand_edit_is_noticed_and_the_leavers_key_is_not_the_default(site):
    leave_with_a_server(site, "mo", "mo")
    write_line(site, "mo", "mo")
    assert default_key(site, "mo") is None
    assert len(told(site, "mo")) == 1
    add_key(site, "mo", "mine")
    assert default_key(site, "mo") == "mine"


def test_a_project_without_members_is_inherited_but_a_team_is_only_joined(site):
    leave_with_a_server(site, "ned", "optics")
    assert "Project optics was left without members" in invite(site, "oda", "--project", "optics", "--yes").err
    assert told(site, "oda") == ["Project optics was left without members, so the new user oda has inherited 1 server."]
    assert "inherit" not in invite(site, "pia", "--project", "optics", answers="").err
    assert told(site, "pia") == []


def test_a_name_alone_joins_no_team_unasked(site):
    write_line(site, "sam", "robin")
    assert "Project robin exists already, with sam" in invite(site, "robin", answers="\n", code=1).err
    assert "--project" in invite(site, "robin", code=2).err
    refused = site.send("POST", f"{OURS}/users", {"name": "robin"}, "admin")
    assert (refused.status_code, "Project robin exists already" in refused.text) == (409, True)
    assert "robin" not in [each["name"] for each in site.ok("GET", f"{OURS}/users")["users"]]
    for words, answers in ((["--yes"], None), (["--project", "robin"], None), ([], "y\n")):
        assert "added robin to project robin" in invite(site, "robin", *words, answers=answers).err
        assert "User 'robin' already exists" in invite(site, "robin", code=1).err
        site.ok("DELETE", f"{OURS}/users/robin")


def test_a_password_file_alone_is_asked_about_too(tmp_path, monkeypatch):
    def add(*words):
        monkeypatch.setattr(sys, "stdin", io.StringIO("long enough\n"))
        return run(["user", "add", "--file", str(tmp_path / "users"), *words])

    (tmp_path / "users").write_text("# no user yet\n")
    assert [add("admin"), add("sam", "--project", "robin"), add("robin"), add("robin", "--yes")] == [0, 0, 2, 0]


def test_after_a_reset_a_key_is_the_default_only_once_it_is_used_again(site):
    write_line(site, "rex", "rex")
    for name in ("desktop", "laptop"):
        add_key(site, "rex", name)
    site.ok("PATCH", f"{OURS}/users/rex", {"project": "vision"})
    assert default_key(site, "rex") == "laptop"
    editing.set_password(site.cloud.settings.http_basic_auth_user_file, "rex", "secret")
    assert default_key(site, "rex") is None
    site.boot(site.flavors["gpu.GPU"], "rex", key_name="desktop")
    assert default_key(site, "rex") == "desktop"
