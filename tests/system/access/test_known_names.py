"""The names of people and projects outlive their accounts."""

import hashlib
import sqlite3
from contextlib import closing

import pytest

from jetbridge.db.engine import Database
from jetbridge.identity import editing
from jetbridge.identity.directory import UserDirectory
from jetbridge.identity.users import read_password_file
from jetbridge.model.user import PROJECT, USER
from tests.system.support import releases
from tests.system.support.cloud import running
from tests.system.support.laptops import Site
from tests.system.support.teams import with_users
from tests.system.support.turns import ONE_MACHINE

pytestmark = pytest.mark.all_in_one

OURS = "/jetbridge/v1"


@pytest.fixture(scope="module")
def site(tmp_path_factory):
    folder = tmp_path_factory.mktemp("names")
    with running(folder, ONE_MACHINE, with_users(folder)) as cloud:
        yield Site(cloud)


def test_lists_and_usage_name_a_removed_user_and_a_project_without_members(site):
    path = site.cloud.settings.http_basic_auth_user_file
    editing.add_user(path, "lea", "secret", "optics", ["member"])
    server = site.boot(site.flavors["gpu.GPU"], "lea")
    editing.remove_user(path, "lea")
    for listed in ("servers", "holders"):
        (row,) = site.ok("GET", f"{OURS}/{listed}")[listed]
        assert (row["user"], row["project"]) == ("lea", "optics")
    site.delete(server)
    (row,) = site.ok("GET", f"{OURS}/usage?project=optics")["rows"]
    assert (row["user"], row["project"]) == ("lea", "optics")


def test_a_notice_names_the_removed_colleague_who_caused_it(site):
    editing.add_user(site.cloud.settings.http_basic_auth_user_file, "max", "secret", "vision", ["member"])
    server = site.boot(site.flavors["gpu.GPU"], "ana")
    site.ok("PUT", f"/servers/{server['id']}", {"server": {"name": "renamed"}}, user="max")
    site.ok("DELETE", f"{OURS}/users/max")
    assert site.ok("GET", f"{OURS}/notices", user="ana")["notices"][0]["sentence"]["text"].startswith("max renamed")
    site.delete(server)


@pytest.mark.parametrize(
    "release",
    [pytest.param(each, marks=() if each == releases.SEVENTH else pytest.mark.slow) for each in releases.REVISIONS],
    ids=lambda folder: folder.name,
)
def test_the_owners_in_a_releases_data_keep_their_names_after_they_leave(tmp_path, release):
    path, file = with_users(tmp_path).http_basic_auth_user_file, tmp_path / "jetbridge.sqlite3"
    with closing(sqlite3.connect(file)) as stored:
        stored.executescript((release / "jetbridge.sql").read_text())
        owners = stored.execute("SELECT DISTINCT user_id, project_id FROM instances").fetchall()
        if stored.execute("SELECT 1 FROM sqlite_master WHERE name = 'logins'").fetchall():
            # The release's password file was not recorded. Another salt would count as everyone's new password.
            password_hash = path.read_bytes().split(b":")[1]
            stored.execute("UPDATE logins SET password = ?", [hashlib.sha256(password_hash).hexdigest()])
            stored.commit()
    with closing(Database(f"sqlite:///{file}")) as database:
        database.upgrade()
        directory = UserDirectory(lambda: read_password_file(path), database)
        assert "ana" in directory.accounts()  # as the service does when it starts
        path.write_text(path.read_text().splitlines()[0].replace("admin", "heir", 2))
        former = directory.former_names()
    named = {(former[USER, user].name, former[PROJECT, project].name) for user, project in owners}
    has_members = releases.REVISIONS[release] >= releases.REVISIONS[releases.FOURTH]
    assert named == {("admin", "admin")} | ({("ana", "vision")} if has_members else set())
    assert {each.name: each.keys_since for each in former.values() if each.keys_since} == {}
