"""A removal, a new password or a new project ends tokens and transfers, and no later edit or restore revives them."""

import base64
import http.client
import io
import shlex
import sqlite3
from contextlib import closing

import httpx
import pytest
from cryptography.hazmat.primitives.asymmetric.ed25519 import Ed25519PrivateKey
from cryptography.hazmat.primitives.serialization import Encoding, PublicFormat

from jetbridge.cli.main import run
from jetbridge.db.engine import Database
from jetbridge.identity import editing
from jetbridge.identity.directory import UserDirectory
from jetbridge.identity.users import read_password_file
from jetbridge.model.user import stable_id
from tests.schema import migrated
from tests.system.support.cloud import fleet, host, running
from tests.system.support.moves import Guest, flavor
from tests.system.support.releases import SECOND as SECOND_RELEASE
from tests.system.support.teams import Teams, with_users
from tests.unit.archives import export_bytes

pytestmark = pytest.mark.all_in_one

USERS = "/jetbridge/v1/users"
FIRST, SECOND = "first password", "second password"
FLEET = fleet(host("h1", []))


@pytest.fixture(scope="module")
def teams(tmp_path_factory):
    folder = tmp_path_factory.mktemp("state")
    with running(folder, FLEET, with_users(folder)) as cloud:
        yield Teams(cloud)


def add(teams, name, project="admin", role="member"):
    teams.ok("POST", USERS, {"name": name, "password": FIRST, "project": project, "roles": [role]})


def accepts(cloud, *auth):
    return cloud.client.get("/flavors", auth=auth).status_code == 200


def token_of(cloud, name, password):
    identity = {"methods": ["password"], "password": {"user": {"id": stable_id("user", name), "password": password}}}
    response = cloud.client.post(f"{cloud.url}/identity/v3/auth/tokens", json={"auth": {"identity": identity}})
    return response.headers["X-Subject-Token"]


def is_valid(cloud, token):
    return cloud.client.get("/flavors", headers={"X-Auth-Token": token}).status_code == 200


def test_a_token_stays_ended_when_the_user_returns_to_the_project(teams):
    add(teams, "mover", "first")
    token = token_of(teams.cloud, "mover", FIRST)
    teams.ok("PATCH", f"{USERS}/mover", {"roles": ["reader"]})
    assert is_valid(teams.cloud, token)
    for project in ("second", "first"):
        teams.ok("PATCH", f"{USERS}/mover", {"project": project})
    assert not is_valid(teams.cloud, token)
    assert is_valid(teams.cloud, token_of(teams.cloud, "mover", FIRST))


def test_a_token_stays_ended_when_a_deleted_line_is_put_back_without_a_request_in_between(teams):
    cloud, path = teams.cloud, teams.cloud.settings.http_basic_auth_user_file
    token, text = token_of(cloud, "ali", "secret"), path.read_text()
    editing.remove_user(path, "ali")
    query = f"SELECT * FROM ended_access WHERE subject = '{stable_id('user', 'ali')}'"
    cloud.until(lambda: cloud.sql(query), "the idle service has noticed the edit")
    path.write_text(text)
    assert (is_valid(cloud, token), accepts(cloud, "ali", "secret")) == (False, True)


def test_deleting_the_line_of_a_user_who_was_invited_before_removes_her(teams):
    cloud, path = teams.cloud, teams.cloud.settings.http_basic_auth_user_file
    secret = teams.ok("POST", USERS, {"name": "carol"})["invitation"]["url"][-40:]
    teams.ok("POST", "/jetbridge/v1/invitations/redeem", {"secret": secret, "password": FIRST})
    editing.add_user(path, "carol", SECOND, "carol", ["member"])
    assert accepts(cloud, "carol", SECOND)
    editing.remove_user(path, "carol")
    assert not accepts(cloud, "carol", FIRST)
    assert "carol" not in [each["name"] for each in teams.ok("GET", USERS)["users"]]


def interrupted(teams, user, request, data, has_begun, content_type):
    """Send a request whose user is removed before the last bytes of the body. Return the status."""
    credentials = base64.b64encode(f"{user}:{FIRST}".encode()).decode()
    headers = {"Authorization": f"Basic {credentials}", "Content-Length": len(data), "Content-Type": content_type}
    with closing(http.client.HTTPConnection("127.0.0.1", teams.cloud.client.base_url.port)) as client:
        client.request(*request.split(), data[:-100], headers)
        teams.cloud.until(has_begun, "the upload has begun")
        teams.ok("DELETE", f"{USERS}/{user}")
        client.send(data[-100:])
        return client.getresponse().status


def test_a_removal_ends_an_import_and_leaves_nothing(teams):
    cloud, data = teams.cloud, export_bytes(({"name": "root.raw", "role": "root"}, bytes(8 << 20)))
    add(teams, "importer", "importers")
    request = f"POST /jetbridge/v1/imports?flavor={flavor(cloud, {})}"
    saving = "SELECT id FROM images WHERE status = 'saving'"
    assert interrupted(teams, "importer", request, data, lambda: cloud.sql(saving), "application/x-tar") == 401
    assert cloud.sql(f"SELECT uuid FROM instances WHERE user_id = '{stable_id('user', 'importer')}'") == []
    assert cloud.sql("SELECT * FROM imported_images") == cloud.sql(saving) == []


def test_a_removal_ends_the_upload_of_an_image(teams):
    add(teams, "uploader")
    image = teams.ok("POST", "/image/v2/images", {"name": "late", "disk_format": "raw", "container_format": "bare"})
    path = f"/image/v2/images/{image['id']}"

    def is_saving():
        return teams.ok("GET", path)["status"] == "saving"

    assert (
        interrupted(teams, "uploader", f"PUT {path}/file", bytes(1 << 20), is_saving, "application/octet-stream") == 401
    )
    assert teams.ok("GET", path)["status"] == "queued"


def assert_cut_off(teams, user, path, change):
    add(teams, user)
    with teams.cloud.client.stream("GET", teams.cloud.url + path, auth=(user, FIRST)) as response:
        assert response.status_code == 200
        teams.ok("PATCH", f"{USERS}/{user}", change)
        with pytest.raises(httpx.RemoteProtocolError):
            response.read()


def test_a_new_password_ends_the_download_of_an_image(teams):
    image = teams.ok("POST", "/image/v2/images", {"name": "large", "disk_format": "raw", "container_format": "bare"})
    path, headers = f"/image/v2/images/{image['id']}/file", {"Content-Type": "application/octet-stream"}
    teams.ok("PUT", path, content=b"x" * (48 << 20), headers=headers)
    assert_cut_off(teams, "downloader", path, {"password": SECOND})
    assert len(teams.send("GET", path).content) == 48 << 20


@pytest.mark.slow
def test_a_new_project_ends_an_export_and_frees_its_server(teams):
    guest = Guest.boot(teams.cloud, {})
    guest.write("x" * (48 << 20))
    guest.do("os-stop")
    path = f"/jetbridge/v1/servers/{guest.id}/exports"
    path += f"/{teams.ok('POST', path, {})['export']['id']}"
    teams.cloud.until(lambda: teams.ok("GET", path)["export"]["state"] == "ready", "the export is ready")
    assert_cut_off(teams, "exporter", f"{path}/file", {"project": "another"})
    assert guest.wait_stable() == "SHUTOFF"
    assert "the download ended early" in teams.ok("GET", path)["export"]["error"]


@pytest.mark.ci
@pytest.mark.slow
def test_a_restore_keeps_removals_and_new_passwords_and_names_what_it_brings_back(tmp_path, capsys, monkeypatch):
    def restore():
        capsys.readouterr()
        assert run(["restore", *archive, "--yes"]) == 0
        return [line for line in capsys.readouterr().out.splitlines() if line.startswith(("user", "no admin"))]

    with running(tmp_path, FLEET, with_users(tmp_path)) as cloud:
        teams, archive = Teams(cloud), [str(tmp_path / "backup.tar.gz"), "--state-dir", str(cloud.state)]
        for name in ("changer", "leaver", "mover"):
            add(teams, name)
        assert run(["backup", *archive]) == 0
        for name in ("ana", "changer"):
            teams.ok("PATCH", f"{USERS}/{name}", {"password": SECOND})
        teams.ok("PATCH", f"{USERS}/mover", {"project": "another"})
        add(teams, "successor", role="admin")
        for name in ("leaver", "admin"):
            teams.ok("DELETE", f"{USERS}/{name}")
        cloud.stop()

        *changes, no_admin = restore()
        assert [line.partition(". ")[0] for line in changes] == [
            "user admin was removed after the backup, and stays removed",
            "user ana keeps the password that was set after the backup",
            "user changer keeps the password that was set after the backup",
            "user leaver was removed after the backup, and stays removed",
            "user mover stays in project another as member, reader, as set after the backup",
            "user successor is not in the backup, and has no access",
        ]
        assert restore()[:5] == changes[:5], "a second restore, before the service has applied the first"
        monkeypatch.setattr("sys.stdin", io.StringIO(FIRST))
        assert run(shlex.split(no_admin.partition("as root: ")[2].replace("NAME", "rescuer"))[1:]) == 0
        cloud.client.auth = ("rescuer", FIRST)
        cloud.start()
        ended = [("admin", "secret"), ("ana", "secret"), ("changer", FIRST), ("leaver", FIRST), ("successor", FIRST)]
        assert [auth for auth in ended if accepts(cloud, *auth)] == []
        kept = [("ana", SECOND), ("changer", SECOND), ("mover", FIRST), ("bo", "secret"), ("rescuer", FIRST)]
        assert [auth for auth in kept if not accepts(cloud, *auth)] == []
        cloud.stop()

        with closing(sqlite3.connect(cloud.state / "jetbridge.sqlite3")) as database, database:
            database.execute("DELETE FROM ended_access")
        assert any("user leaver is back, because no removal is recorded" in line for line in restore())
        for lost in (migrated(), b"damaged" * 1000):
            (cloud.state / "jetbridge.sqlite3").write_bytes(lost)
            assert "repeat any later removal" in restore()[0]


@pytest.mark.slow
def test_a_restore_gives_back_no_role_key_image_or_flavor(tmp_path, capsys):
    def archive(name):
        return [str(tmp_path / f"{name}.tar.gz"), "--state-dir", str(cloud.state)]

    def roles_after_restoring(*names):
        cloud.stop()
        for name in names:
            assert run(["restore", *archive(name), "--yes"]) == 0
        cloud.start()
        return {user["name"]: "admin" in user["roles"] for user in teams.ok("GET", USERS)["users"]}

    with running(tmp_path, FLEET, with_users(tmp_path)) as cloud:
        teams, access = Teams(cloud), {"tenant": stable_id("project", "vision")}
        add(teams, "demoted", role="admin")
        add(teams, "promoted")
        for name in ("lost", "kept"):
            teams.ok("POST", "/os-keypairs", {"keypair": {"name": name, "public_key": public_key()}})
        image = f"/image/v2/images/{teams.ok('POST', '/image/v2/images', {'visibility': 'public'})['id']}"
        private = {"id": "p", "name": "p", "ram": 512, "vcpus": 1, "disk": 1, "os-flavor-access:is_public": False}
        teams.ok("POST", "/flavors", {"flavor": private})
        teams.ok("POST", "/flavors/p/action", {"addTenantAccess": access})
        assert teams.send("GET", image, user="ana").status_code == 200
        assert run(["backup", *archive("monday")]) == 0

        teams.ok("PATCH", f"{USERS}/demoted", {"roles": ["member"]})
        teams.ok("PATCH", f"{USERS}/promoted", {"roles": ["admin"]})
        teams.ok("DELETE", "/os-keypairs/lost")
        teams.ok("POST", "/flavors/p/action", {"removeTenantAccess": access})
        patch = '[{"op": "replace", "path": "/visibility", "value": "private"}]'
        headers = {"Content-Type": "application/openstack-images-v2.1-json-patch"}
        cloud.client.patch(cloud.url + image, content=patch, headers=headers).raise_for_status()
        assert run(["backup", *archive("friday")]) == 0

        is_admin = roles_after_restoring("monday")
        assert (is_admin["demoted"], is_admin["promoted"]) == (False, True)
        assert cloud.client.get(cloud.url + USERS, auth=("demoted", FIRST)).status_code == 403
        assert [each["keypair"]["name"] for each in teams.ok("GET", "/os-keypairs")["keypairs"]] == ["kept"]
        assert [teams.send("GET", path, user="ana").status_code for path in (image, "/flavors/p")] == [404, 404]
        assert "deleted key pairs stay deleted" in capsys.readouterr().out

        cloud.execute_sql("DELETE FROM ended_access")  # as the last release left it
        assert not roles_after_restoring("monday")["demoted"]

        cloud.stop()
        (cloud.state / "jetbridge.sqlite3").write_bytes(b"damaged" * 1000)
        is_admin = roles_after_restoring("monday", "friday")
        assert (is_admin["demoted"], is_admin["promoted"]) == (False, True)


@pytest.mark.slow
def test_a_newer_backup_brings_back_what_an_older_one_lacked_but_nothing_that_has_ended(tmp_path):
    def archive(name):
        return [str(tmp_path / f"{name}.tar.gz"), "--state-dir", str(cloud.state)]

    def access_after_restoring(*names):
        cloud.stop()
        for name in names:
            assert run(["restore", *archive(name), "--yes"]) == 0
        cloud.start()
        keys = [pair["keypair"]["name"] for pair in teams.ok("GET", "/os-keypairs")["keypairs"]]
        return keys, [teams.send("GET", path, user="ana").status_code for path in (image, "/flavors/p")]

    with running(tmp_path, FLEET, with_users(tmp_path)) as cloud:
        teams = Teams(cloud)
        image = f"/image/v2/images/{teams.ok('POST', '/image/v2/images', {'visibility': 'private'})['id']}"
        private = {"id": "p", "name": "p", "ram": 512, "vcpus": 1, "disk": 1, "os-flavor-access:is_public": False}
        teams.ok("POST", "/flavors", {"flavor": private})
        assert run(["backup", *archive("monday")]) == 0

        for name in ("kept", "lost", "old"):
            teams.ok("POST", "/os-keypairs", {"keypair": {"name": name, "public_key": public_key()}})
        teams.ok("POST", "/flavors/p/action", {"addTenantAccess": {"tenant": stable_id("project", "vision")}})
        patch = '[{"op": "replace", "path": "/visibility", "value": "public"}]'
        headers = {"Content-Type": "application/openstack-images-v2.1-json-patch"}
        cloud.client.patch(cloud.url + image, content=patch, headers=headers).raise_for_status()
        assert run(["backup", *archive("friday")]) == 0

        teams.ok("DELETE", "/os-keypairs/lost")
        assert access_after_restoring("monday", "monday", "friday") == (["kept", "old"], [200, 200])
        teams.ok("DELETE", "/os-keypairs/old")
        assert access_after_restoring("friday") == (["kept"], [200, 200])

        cloud.stop()
        (cloud.state / "jetbridge.sqlite3").write_bytes(b"damaged" * 1000)
        assert access_after_restoring("monday", "friday") == (["kept", "lost", "old"], [200, 200])
        teams.ok("DELETE", "/os-keypairs/lost")
        assert access_after_restoring("friday") == (["kept", "old"], [200, 200])


def public_key():
    key = Ed25519PrivateKey.generate().public_key()
    return key.public_bytes(Encoding.OpenSSH, PublicFormat.OpenSSH).decode()


def test_a_backup_of_an_earlier_release_keeps_its_schema_and_a_lost_password_file_revives_no_user(tmp_path, capsys):
    path, config = with_users(tmp_path).http_basic_auth_user_file, tmp_path / "jetbridge.conf"
    config.write_text(f"[api]\nauth_strategy = http_basic\nhttp_basic_auth_user_file = {path}\n")
    file, archive = tmp_path / "jetbridge.sqlite3", [str(tmp_path / "backup.tar.gz"), f"--state-dir={tmp_path}"]
    with closing(sqlite3.connect(file)) as database:
        database.executescript((SECOND_RELEASE / "jetbridge.sql").read_text())

    def users_after_start(removed=None):
        with closing(Database(f"sqlite:///{file}")) as database:
            database.upgrade()
            directory = UserDirectory(lambda: read_password_file(path), database)
            if removed:
                directory.remove(removed)
            return sorted(directory.accounts())

    assert run(["backup", *archive, f"--config-file={config}"]) == 0
    users_after_start(removed="ana")
    editing.remove_user(path, "bo")
    assert users_after_start() == ["admin", "ali"]
    path.unlink()
    assert run(["restore", *archive, "--yes"]) == 0
    assert "If you go back to it, repeat these changes" in capsys.readouterr().out
    with closing(sqlite3.connect(file)) as database:
        assert database.execute("SELECT version_num FROM alembic_version").fetchall() == [("0022",)]
    assert (len(read_password_file(path)), users_after_start()) == (4, ["admin", "ali"])


def test_a_restored_dump_loses_its_tokens_and_invitations(teams, capsys):
    cloud = teams.cloud
    token, secret = (
        token_of(cloud, "bo", "secret"),
        teams.ok("POST", USERS, {"name": "dora"})["invitation"]["url"][-40:],
    )
    assert run(["db", "upgrade", "--restored", f"--database={cloud.database_url}"]) == 0
    assert "repeat any later removal" in capsys.readouterr().err
    redeemed = teams.send("POST", "/jetbridge/v1/invitations/redeem", {"secret": secret, "password": FIRST})
    assert (is_valid(cloud, token), redeemed.status_code) == (False, 404)
