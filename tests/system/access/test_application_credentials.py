"""Application credentials log in for their user, with limited rights, until they or the user's access end."""

import os
import sqlite3
from contextlib import closing
from datetime import timedelta

import httpx
import pytest
import yaml
from websockets.exceptions import ConnectionClosedError
from websockets.sync.client import connect

from jetbridge.cli.main import run
from jetbridge.db.clock import utcnow
from jetbridge.identity import editing
from jetbridge.model.user import stable_id
from tests.schema import migrated
from tests.system.support.clients import openstack_client
from tests.system.support.cloud import TLS, fleet, host, running
from tests.system.support.teams import Teams, with_users

pytestmark = pytest.mark.all_in_one

USERS, TOKENS = "/jetbridge/v1/users", "/identity/v3/auth/tokens"
FIRST, SECOND = "first password", "second password"
FLEET = fleet(host("h1", []))


def path_of(user):
    return f"/identity/v3/users/{stable_id('user', user)}/application_credentials"


class Program:
    """Holds a new credential of a user, and a token of it."""

    def __init__(self, cloud, user, password=FIRST, **fields):
        self.cloud, self.user, self.auth = cloud, user, (user, password)
        response = create(cloud, self.auth, **fields)
        assert response.status_code == 201, response.text
        self.credential = response.json()["application_credential"]
        self.token = self.log_in().headers["X-Subject-Token"]

    def log_in(self, **given):
        given = {"secret": self.credential["secret"], **(given or {"id": self.credential["id"]})}
        identity = {"methods": ["application_credential"], "application_credential": given}
        return httpx.post(self.cloud.url + TOKENS, json={"auth": {"identity": identity}}, verify=TLS)

    def send(self, method, path, body=None):
        headers = {"X-Auth-Token": self.token, "OpenStack-API-Version": "compute 2.96"}
        return httpx.request(method, self.cloud.url + path, json=body, headers=headers, verify=TLS)

    @property
    def access(self):
        """Whether its token works, and whether it gets a new one."""
        return self.send("GET", "/compute/v2.1/flavors").is_success, self.log_in().is_success

    def delete(self):
        path = f"{self.cloud.url}{path_of(self.user)}/{self.credential['id']}"
        assert self.cloud.client.delete(path, auth=self.auth).status_code == 204


WORKS, ENDED = (True, True), (False, False)


def create(cloud, auth, **fields):
    body = {"application_credential": {"name": "ci", **fields}}
    return cloud.client.post(cloud.url + path_of(auth[0]), json=body, auth=auth)


def add(teams, name, *roles):
    teams.ok("POST", USERS, {"name": name, "password": FIRST, "project": "lab", "roles": roles or ["member"]})
    return name


def change_own_password(cloud, user, old=FIRST, new=SECOND):
    path = f"{cloud.url}/identity/v3/users/{stable_id('user', user)}/password"
    body = {"user": {"original_password": old, "password": new}}
    assert cloud.client.post(path, json=body, auth=(user, old)).status_code == 204


@pytest.fixture(scope="module")
def teams(tmp_path_factory):
    folder = tmp_path_factory.mktemp("state")
    with running(folder, FLEET, with_users(folder)) as cloud:
        yield Teams(cloud)


def test_a_credential_logs_in_by_id_or_name_until_it_is_deleted_and_only_its_hash_is_stored(teams):
    cloud, secret = teams.cloud, "x" * 80
    program = Program(cloud, add(teams, "owner"), secret=secret)
    token = program.log_in(name="ci", user={"name": "owner"}).json()["token"]
    assert (token["project"]["name"], token["application_credential"]["name"]) == ("lab", "ci")
    assert program.log_in(id=program.credential["id"], secret="x" * 79).status_code == 401
    assert program.log_in(name="ci").status_code == program.log_in(id="\0").status_code == 400
    [listed] = program.send("GET", path_of("owner")).json()["application_credentials"]
    assert listed == {key: value for key, value in program.credential.items() if key != "secret"}
    assert secret not in f"{cloud.sql('SELECT * FROM application_credentials')}{cloud.log()}"
    assert create(cloud, program.auth).status_code == 409
    program.delete()
    assert program.access == ENDED


@pytest.mark.parametrize(
    ("fields", "text"),
    [
        ({"roles": [{"name": "admin"}]}, "does not have the role 'admin'"),
        ({"unrestricted": True}, "unrestricted"),
        ({"access_rules": [{"path": "/v2.1/servers", "method": "GET", "service": "compute"}]}, "access_rules"),
        ({"expires_at": "2001-01-01T00:00:00"}, "has passed"),
        ({"expires_at": "soon"}, "expires_at='soon'"),
        ({"secret": "short"}, "at least 8"),
    ],
)
def test_what_cannot_be_honoured_is_refused(teams, fields, text):
    response = create(teams.cloud, ("ana", "secret"), **fields)
    assert (response.status_code, text in response.text) == (400, True), response.text


def test_a_credential_has_its_own_roles_and_never_more_rights_than_its_user(teams):
    user, volume = add(teams, "chief", "admin", "auditor"), {"volume": {"size": 1}}
    reader = Program(teams.cloud, user, name="reader", roles=[{"name": "reader"}])
    auditor = Program(teams.cloud, user, name="auditor", roles=[{"name": "auditor"}])
    full = Program(teams.cloud, user)
    assert reader.send("POST", "/volume/v3/volumes", volume).status_code == 403
    assert [each.send("GET", "/jetbridge/v1/status").status_code for each in (reader, full)] == [403, 200]
    teams.ok("PATCH", f"{USERS}/{user}", {"roles": ["member"]})
    assert (full.send("GET", "/jetbridge/v1/status").status_code, full.access, auditor.access) == (403, WORKS, ENDED)
    # Any role but monitor may list servers, so the credential's role alone would give more than the user has.
    teams.ok("PATCH", f"{USERS}/{user}", {"roles": ["monitor", "auditor"]})
    assert (auditor.access, auditor.send("GET", "/compute/v2.1/servers").status_code) == (WORKS, 403)


def test_an_admins_credential_cannot_manage_access_even_with_an_exchanged_token(teams):
    program = Program(teams.cloud, user := add(teams, "root", "admin"))
    identity = {"methods": ["token"], "token": {"id": program.token}}
    program.token = program.send("POST", TOKENS, {"auth": {"identity": identity}}).headers["X-Subject-Token"]
    own_password = {"user": {"original_password": FIRST, "password": SECOND}}
    for request in (
        ("POST", path_of(user), {"application_credential": {"name": "child"}}),
        ("DELETE", f"{path_of(user)}/{program.credential['id']}"),
        ("POST", f"/identity/v3/users/{stable_id('user', user)}/password", own_password),
        ("POST", USERS, {"name": "accomplice"}),
        ("PATCH", f"{USERS}/bo", {"password": SECOND}),
        ("DELETE", f"{USERS}/bo"),
        ("POST", f"{USERS}/bo/invitation", {}),
        ("POST", "/jetbridge/v1/hosts/new/token", {}),
        ("DELETE", "/jetbridge/v1/hosts/h1/credential"),
    ):
        response = program.send(*request)
        assert (response.status_code, "Log in with a password" in response.text) == (403, True), request
    program.delete()
    assert program.access == ENDED


def test_it_survives_its_users_change_of_password(teams):
    program = Program(teams.cloud, add(teams, "changer"))
    change_own_password(teams.cloud, "changer")
    assert program.access == WORKS


@pytest.mark.parametrize("ending", ["reset", "invitation", "project", "removal"])
def test_it_ends_for_good_with_its_users_access(teams, ending):
    program, path = Program(teams.cloud, add(teams, ending)), f"{USERS}/{ending}"
    if ending == "reset":
        teams.ok("PATCH", path, {"password": SECOND})
    elif ending == "invitation":
        secret = teams.ok("POST", f"{path}/invitation", {})["invitation"]["url"][-40:]
        teams.ok("POST", "/jetbridge/v1/invitations/redeem", {"secret": secret, "password": SECOND})
    elif ending == "project":
        for project in ("another", "lab"):
            teams.ok("PATCH", path, {"project": project})
    else:
        teams.ok("DELETE", path)
        add(teams, ending)
    assert (program.access, teams.ok("GET", teams.cloud.url + path_of(ending))["application_credentials"]) == (
        ENDED,
        [],
    )


def test_a_new_hash_in_the_password_file_ends_it(launch, tmp_path):
    teams = Teams(launch(FLEET, with_users(tmp_path)))
    program = Program(teams.cloud, "ali", "secret")
    editing.set_password(teams.cloud.settings.http_basic_auth_user_file, "ali", SECOND)
    assert program.access == ENDED


def test_deleting_it_ends_its_open_console(teams):
    server = teams.boot(teams.cloud.flavor("plain", {}))
    program = Program(teams.cloud, "ana", "secret")
    body = {"remote_console": {"protocol": "serial", "type": "serial"}}
    response = program.send("POST", f"/compute/v2.1/servers/{server['id']}/remote-consoles", body)
    with connect(response.json()["remote_console"]["url"], proxy=None) as console:
        program.delete()
        with pytest.raises(ConnectionClosedError, match="no longer has access"):
            list(console)


def test_it_expires_with_its_tokens(teams):
    expiry = (utcnow() + timedelta(minutes=10)).replace(microsecond=0).isoformat()
    program = Program(teams.cloud, add(teams, "brief"), expires_at=expiry)
    assert program.credential["expires_at"] == f"{expiry}.000000"
    assert program.log_in().json()["token"]["expires_at"] == f"{expiry}.000000Z"
    teams.cloud.advance(minutes=11)
    assert program.access == ENDED
    assert "expired" in program.log_in().text


@pytest.mark.slow
def test_openstack_manages_a_credential_and_both_commands_log_in_with_it(teams, tmp_path, monkeypatch, capsys):
    cloud, own, program = teams.cloud, tmp_path / "own.yaml", tmp_path / "clouds.yaml"
    entry = yaml.safe_load((cloud.state / "clouds.yaml").read_text())["clouds"]["jetbridge"]
    auth = {**entry["auth"], "username": "bo", "password": "secret"}
    own.write_text(yaml.safe_dump({"clouds": {"jetbridge": {**entry, "auth": auth}}}))
    words = ("application", "credential")
    with openstack_client(cloud, own) as user:
        made = user.json(*words, "create", "--role", "reader", "--expiration", "2099-01-01T00:00:00", "lister")
        made = {key.lower(): value for key, value in made.items()}
        auth = {f"application_credential_{key}": made[key] for key in ("id", "secret")}
        entry |= {"auth_type": "v3applicationcredential", "auth": {"auth_url": entry["auth"]["auth_url"], **auth}}
        program.write_text(yaml.safe_dump({"clouds": {"jetbridge": entry}}))
        monkeypatch.setenv("OS_CLIENT_CONFIG_FILE", str(program))
        monkeypatch.setenv("OS_CLOUD", "jetbridge")
        assert run(["servers"]) == 0, capsys.readouterr().err
        with openstack_client(cloud, program) as client:
            assert client.json("server", "list") == []
            assert "it needs the role member" in client.refused("volume", "create", "--size", "1", "data")
        assert [each["Name"] for each in user.json(*words, "list")] == ["lister"]
        assert "2099-01-01" in user.ok(*words, "show", "lister")
        user.ok(*words, "delete", "lister")
    assert run(["servers"]) != 0
    assert "Check the application credential" in capsys.readouterr().err


@pytest.mark.slow
def test_a_restore_revives_no_ended_credential_and_keeps_the_others(tmp_path, capsys):
    with running(tmp_path, FLEET, with_users(tmp_path)) as cloud:
        teams, archive = Teams(cloud), [str(tmp_path / "backup.tar.gz"), "--state-dir", str(cloud.state)]
        programs = {name: Program(cloud, add(teams, name)) for name in ("kept", "changer", "deleted", "reset", "left")}
        programs |= {name: Program(cloud, name, "secret") for name in ("ana", "bo")}
        assert run(["backup", *archive]) == 0
        change_own_password(cloud, "changer")
        change_own_password(cloud, "ana", "secret")
        programs["deleted"].delete()
        teams.ok("PATCH", f"{USERS}/reset", {"password": SECOND})
        teams.ok("DELETE", f"{USERS}/left")
        cloud.stop()
        editing.set_password(cloud.settings.http_basic_auth_user_file, "bo", SECOND)  # the service does not see this
        for _ in range(2):
            assert run(["restore", *archive, "--yes"]) == 0
            assert f"({programs['deleted'].credential['id']}) ended after the backup" in capsys.readouterr().out
        cloud.start()
        assert [name for name, each in programs.items() if each.log_in().is_success] == ["kept", "changer", "ana"]
        cloud.stop()

        with closing(sqlite3.connect(cloud.state / "jetbridge.sqlite3")) as database:
            database.execute("PRAGMA wal_checkpoint(TRUNCATE)")
        (cloud.state / "jetbridge.sqlite3").write_bytes(migrated())
        assert run(["restore", *archive, "--yes"]) == 0
        assert "application credentials work again" in capsys.readouterr().out


def test_a_credential_deletes_its_users_server_but_not_a_colleagues(launch, tmp_path):
    teams = Teams(launch(FLEET, with_users(tmp_path)))
    flavor = teams.cloud.flavor("deletable", {})
    own, colleagues = (teams.boot(flavor, user)["id"] for user in ("ana", "ali"))
    program = Program(teams.cloud, "ana", "secret", name="cleaner")
    assert program.send("DELETE", f"/compute/v2.1/servers/{colleagues}").status_code == 403
    offered = program.send("GET", f"/jetbridge/v1/servers/{colleagues}/allowed-actions").json()
    assert ("stop" in offered["actions"], offered["sentences"]["delete"]["code"]) == (True, "refused.owner")
    assert program.send("DELETE", f"/compute/v2.1/servers/{own}").status_code == 204
    teams.cloud.wait_gone(own)
    program.delete()
    teams.delete_all()


@pytest.mark.slow
def test_without_a_stored_login_the_command_takes_os_auth_url_and_its_companions(teams, tmp_path, monkeypatch, capsys):
    def whoami(code=0, **variables):
        with monkeypatch.context() as patch:
            patch.setattr(os, "environ", {"HOME": str(tmp_path), "OS_AUTH_URL": f"{teams.cloud.url}/identity/v3"})
            os.environ.update({f"OS_{name.upper()}": value for name, value in variables.items()})
            assert run(["whoami"]) == code, capsys.readouterr()
        return "".join(capsys.readouterr())

    program = Program(teams.cloud, "ana", "secret", name="environment")
    credential = {f"application_credential_{name}": program.credential[name] for name in ("id", "secret")}
    for auth_type in ({}, {"auth_type": "v3applicationcredential"}):
        shown = whoami(**credential, **auth_type)
        assert ("ana of project vision" in shown, "clouds.yaml" in shown) == (True, False)
    assert "ali of project vision" in whoami(username="ali", password="secret", project_name="vision")
    assert "no clouds.yaml defines" in whoami(2, cloud="other", **credential)
    program.delete()
    assert "OS_APPLICATION_CREDENTIAL_ID" in whoami(1, **credential)

    stored = {"auth": {"auth_url": f"{teams.cloud.url}/identity/v3", "username": "bo", "password": "secret"}}
    (tmp_path / ".config/openstack").mkdir(parents=True)
    (tmp_path / ".config/openstack/clouds.yaml").write_text(yaml.safe_dump({"clouds": {"jetbridge": stored}}))
    assert "bo of project" in whoami(**credential)
