"""From `init --listen` to a colleague's clouds.yaml, with the commands that the manual names."""

import io
import json
import ssl
import subprocess
import sys
import tarfile
from dataclasses import replace
from types import SimpleNamespace

import httpx
import pytest
import yaml

from jetbridge.cli.main import run
from jetbridge.client.connection import connect
from jetbridge.client.errors import ClientError
from jetbridge.install.layout import CLOUDS, CONFIG, STATE, TLS
from tests.servers.certificates import Certificates
from tests.system.support.clients import openstack_client
from tests.system.support.cloud import Cloud, fleet, gpu, host
from tests.system.support.installation import ADDRESS, installed
from tests.system.support.teams import with_users
from tests.zones import on_terminal

pytestmark = [pytest.mark.slow, pytest.mark.all_in_one]

EXISTING_CLOUDS_YAML = (
    "# my clouds\nclouds:\n    work:  # do not touch\n        auth: {auth_url: 'https://work.example/v3'}\n"
)


@pytest.fixture(scope="module")
def machine(tmp_path_factory):
    """An existing installation that was opened to other computers, and runs its unit's command."""
    root = tmp_path_factory.mktemp("machine")
    with installed(root, fleet(host("gpu1", [gpu(0x10)]))) as cloud:
        yield SimpleNamespace(root=root, url=cloud.url, cloud=cloud)


@pytest.fixture
def clouds(tmp_path, monkeypatch):
    """The clouds.yaml of a laptop."""
    for name in ("OS_CLOUD", "OS_CLIENT_CONFIG_FILE", "OS_CACERT"):
        monkeypatch.delenv(name, raising=False)
    monkeypatch.setenv("XDG_CONFIG_HOME", str(tmp_path))
    monkeypatch.setenv("XDG_STATE_HOME", str(tmp_path))
    (tmp_path / "openstack").mkdir()
    (tmp_path / "openstack/clouds.yaml").write_text(EXISTING_CLOUDS_YAML)
    return tmp_path / "openstack/clouds.yaml"


@pytest.fixture
def jetbridge(clouds, monkeypatch, capsys):
    def command(*words, typed="", code=0):
        monkeypatch.setattr(sys, "stdin", io.StringIO(typed))
        result, output = run([*map(str, words)]), capsys.readouterr()
        assert result == code, output
        return output.err if code else output.out

    return command


@pytest.fixture
def as_root(machine, jetbridge):
    return lambda *words, **more: jetbridge("user", *words, "--config-file", machine.root / CONFIG, **more).strip()


def cloud_entries(clouds):
    return yaml.safe_load(clouds.read_text())["clouds"]


def test_an_invited_member_works_with_both_clients_and_changes_the_password(machine, clouds, jetbridge, as_root):
    invitation = as_root("add", "ann", "--project", "research", "--invite")
    assert invitation.startswith(f"https://{ADDRESS}:")
    assert "logged in as ann of project research" in jetbridge("login", invitation)
    assert (clouds.read_text().startswith(EXISTING_CLOUDS_YAML), clouds.stat().st_mode & 0o077) == (True, 0)
    assert "add --user" in jetbridge("login", invitation, code=3)
    assert "needs the role admin" in jetbridge("user", "list", code=1)
    assert "also in" in jetbridge("user", "passwd", typed="second secret\n")
    with openstack_client(machine.cloud, clouds) as openstack:
        assert all(machine.url in str(service["Endpoints"]) for service in openstack.json("catalog", "list"))
        image = openstack.json("image", "list")[0]["ID"]
        openstack.ok("server", "create", "--flavor", "small", "--image", image, "--network", "default", "vm")
        machine.cloud.until(lambda: '"vm_state": "active"' in jetbridge("servers", "--json"), "the server runs")
        url = openstack.json("console", "url", "show", "--serial", "vm")["url"]
        assert url.startswith(machine.url.replace("https", "wss"))
        openstack.ok("user", "password", "set", "--original-password", "second secret", "--password", "third secret")
    assert "refused the credentials" in jetbridge("servers", code=1)
    assert "refused the password" in jetbridge("login", machine.url, typed="wrong\n", code=1)
    jetbridge("login", machine.url, typed="third secret\n")
    assert "vm" in jetbridge("servers")
    assert list(cloud_entries(clouds)) == ["work", "jetbridge"]
    as_root("remove", "ann")
    assert "refused the credentials" in jetbridge("servers", code=1)


def test_a_short_password_is_asked_for_again(clouds, as_root, monkeypatch):
    invitation, typed = as_root("add", "dee", "--invite"), iter(["short", "short", "long enough", "long enough"])
    monkeypatch.setattr("getpass.getpass", lambda _: next(typed))
    with on_terminal() as screen:
        assert run(["login", invitation]) == 0
    assert "too short" in screen.getvalue()
    assert cloud_entries(clouds)["jetbridge"]["auth"]["password"] == "long enough"


def test_an_admin_manages_users_from_the_laptop(clouds, jetbridge, as_root):
    invitation = as_root("add", "boss", "--role", "admin", "--invite")
    jetbridge("login", invitation, "--password-stdin", typed="chosen secret\n")
    assert cloud_entries(clouds)["jetbridge"]["auth"]["password"] == "chosen secret"
    jetbridge("user", "add", "cem", "--invite")
    assert "invited" in jetbridge("user", "list")
    assert "project lab as reader" in jetbridge("user", "set", "cem", "--project", "lab", "--role", "reader")
    second = json.loads(jetbridge("login", jetbridge("user", "invite", "cem"), "--json"))
    assert (second["cloud"], cloud_entries(clouds)["jetbridge"]["auth"]["username"]) == ("jetbridge-2", "boss")
    jetbridge("user", "passwd", "cem", typed="reset secret\n")
    jetbridge("login", invitation, "--user", "cem", "--cloud", "other", typed="reset secret\n")
    assert json.loads(jetbridge("user", "remove", "cem", "--json")) == {"removed": "cem"}
    assert "cem" not in as_root("list")


def test_a_failed_login_does_not_use_up_the_invitation(clouds, jetbridge, as_root):
    invitation = as_root("add", "dora", "--invite")
    assert "was not sent" in jetbridge("login", invitation[:-52] + "a" * 52, code=1)
    assert "TLS to" in jetbridge("login", invitation[:-53], code=4)
    assert "not a whole invitation" in jetbridge("login", invitation[:-3], code=1)
    assert "at least 8" in jetbridge("login", invitation, "--password-stdin", typed="short\n", code=1)
    assert clouds.read_text() == EXISTING_CLOUDS_YAML
    clouds.write_text("clouds: [")
    assert "not valid YAML" in jetbridge("login", invitation, code=1)
    clouds.unlink()
    jetbridge("login", invitation)
    assert connect(None, None).trust().cert_store_stats()["x509"] == 1


def test_login_names_the_next_command_and_a_variable_only_if_it_is_needed(jetbridge, as_root):
    first = jetbridge("login", as_root("add", "fay", "--invite"))
    assert "jetbridge launch NAME" in first
    assert "OS_CLOUD" not in first
    assert "export OS_CLOUD=jetbridge-2" in jetbridge("login", as_root("add", "gus", "--invite"))


def test_a_fingerprint_replaces_the_used_invitation_on_another_computer(machine, clouds, jetbridge, as_root):
    invitation = as_root("add", "hal", "--invite")
    jetbridge("login", invitation, "--password-stdin", typed="chosen secret\n")
    clouds.unlink()
    command = ["login", machine.url, "--user", "hal", "--fingerprint"]
    assert "was not sent" in jetbridge(*command, "a" * 52, typed="chosen secret\n", code=1)
    assert "52 letters" in jetbridge(*command, invitation[-51:], code=2)
    jetbridge(*command, invitation[-52:], typed="chosen secret\n")
    assert jetbridge("queue", "--json") == "[]\n"


def test_a_second_computer_is_told_how_to_follow_a_new_password(machine, clouds, jetbridge, as_root):
    invitation = as_root("add", "eve", "--invite")
    assert "needs your invitation" in jetbridge("login", machine.url, code=2)
    assert "generat" not in jetbridge("login", invitation[:-93] + "0" * 40 + invitation[-53:], code=3)
    jetbridge("login", invitation)
    as_root("passwd", "eve", typed="changed elsewhere\n")
    assert f"run `jetbridge login {machine.url}`" in jetbridge("servers", code=1)
    for address in (f"{machine.url}/ui/", f"{machine.url}/ui/#/servers", machine.url.removeprefix("https://")):
        assert "logged in as eve" in jetbridge("login", address, "--password-stdin", typed="changed elsewhere\n")
    assert list(cloud_entries(clouds)) == ["work", "jetbridge"]


def test_the_advice_after_a_change_to_a_public_authority_works(tmp_path, clouds, jetbridge, monkeypatch):
    def start(private, port=0):
        files = Certificates(tmp_path)
        tls = {"api_ssl_cert_file": files.cert_file, "api_ssl_key_file": files.key_file}
        cloud.settings = replace(users, **tls, api_ssl_ca_file=files.ca_file if private else None)
        cloud.start(port=port)
        return files.ca_file

    def log_in():
        authority = ssl.create_default_context(cafile=tmp_path / "ca.pem")
        invited = httpx.post(
            f"{cloud.url}/jetbridge/v1/users/ana/invitation", auth=("admin", "secret"), verify=authority
        )
        invitation = invited.json()["invitation"]["url"]
        jetbridge("login", invitation, "--password-stdin", typed="chosen secret\n")
        jetbridge("servers")

    cloud, users = Cloud(tmp_path), with_users(tmp_path)
    cloud.write_fleet(fleet(host("gpu1", [])))
    try:
        start(private=True)
        log_in()
        cloud.stop()
        monkeypatch.setenv("SSL_CERT_FILE", start(private=False, port=int(cloud.url.rpartition(":")[2])))
        assert "ask for a new invitation" in jetbridge("servers", code=4)
        log_in()
    finally:
        cloud.stop()
    assert list(cloud_entries(clouds)) == ["work", "jetbridge"]


def test_a_loopback_address_is_not_advertised_to_other_computers(tmp_path, jetbridge):
    output = jetbridge("init", "--root", tmp_path / "root", "--yes", "--listen", "127.0.0.1")
    assert "Only this machine reaches https://127.0.0.1" in output


def test_local_clients_keep_working(machine, jetbridge, monkeypatch):
    with openstack_client(machine.cloud, machine.root / CLOUDS) as openstack:
        assert "small" in openstack.ok("flavor", "list")
    monkeypatch.setenv("OS_CLIENT_CONFIG_FILE", str(machine.root / CLOUDS))
    monkeypatch.setenv("OS_CLOUD", "jetbridge")
    assert "gpu1" in jetbridge("hosts")


def test_a_backup_has_the_authority_and_the_users_but_no_invitation(machine, jetbridge, as_root, tmp_path):
    as_root("add", "emil", "--invite")
    jetbridge("backup", tmp_path / "backup.tar.gz", "--state-dir", machine.root / STATE)
    with tarfile.open(tmp_path / "backup.tar.gz") as archive:
        assert str(machine.root / TLS / "ca.key").lstrip("/") in archive.getnames()
        (tmp_path / "jetbridge.sqlite3").write_bytes(archive.extractfile("jetbridge.sqlite3").read())
    users = json.loads(as_root("list", "--json", "--state-dir", tmp_path))
    assert [user["invitation_expires_at"] for user in users if user["name"] == "emil"] == [None]


def test_the_client_commands_need_no_libvirt(clouds, as_root):
    program = "import sys; sys.modules['libvirt'] = None; from jetbridge.cli.main import run\n"
    program += "sys.exit(run(['login', sys.argv[1]]) or run(['servers']) or run(['user', 'passwd']))"
    environment = {"XDG_CONFIG_HOME": str(clouds.parents[1]), "HOME": str(clouds.parents[1]), "PATH": ""}
    command = [sys.executable, "-c", program, as_root("add", "finn", "--invite")]
    subprocess.run(command, env=environment, input=b"new secret\n", check=True)
    assert cloud_entries(clouds)["jetbridge"]["auth"]["password"] == "new secret"


def test_root_cannot_set_a_short_password(tmp_path, monkeypatch, capsys):
    path = tmp_path / "users"

    def typed(action, password):
        monkeypatch.setattr("sys.stdin", io.StringIO(password))
        return run(["user", action, "ann", "--file", str(path)])

    assert (typed("add", "1"), path.exists()) == (1, False)
    assert typed("add", "8 letter") == 0
    before = path.read_text()
    assert (typed("passwd", "7 chars"), path.read_text()) == (1, before)
    assert capsys.readouterr().err.count("at least 8 characters") == 2


def test_logout_undoes_login_and_names_the_way_back(machine, clouds, jetbridge, as_root):
    jetbridge("login", as_root("add", "lou", "--project", "lab", "--invite"), "--password-stdin", typed="my secret\n")
    assert "lou of project lab, as member, reader" in jetbridge("whoami")
    assert json.loads(jetbridge("whoami", "--json")).items() >= {"url": machine.url, "file": str(clouds)}.items()
    again = jetbridge("logout").splitlines()[-1].split()[1:]
    assert clouds.read_text() == EXISTING_CLOUDS_YAML
    assert list(clouds.parent.iterdir()) == [clouds]
    assert "nothing was changed" in jetbridge("logout")
    assert "used invitation" in jetbridge("login", machine.url, "--user", "lou", code=4)
    clouds.unlink()
    jetbridge(*again, typed="my secret\n")
    clouds.write_text(clouds.read_text().replace("    jetbridge_login: created\n", ""))  # as earlier releases wrote it
    assert json.loads(jetbridge("logout", "--json"))["removed"] == "cloud"
    assert list(clouds.parent.iterdir()) == []


def test_a_user_of_the_services_own_machine_is_told_to_log_in(machine, clouds):
    client = replace(connect(machine.url.replace("https:", "http:")), missing_clouds_file=clouds)
    with pytest.raises(ClientError) as raised:
        client.console.session()
    assert "not logged in" in raised.value.headline


def test_logout_keeps_other_logins_and_the_users_own_settings(clouds, jetbridge, as_root, monkeypatch):
    for name in ("max", "mia"):
        jetbridge("login", as_root("add", name, "--invite"))
    assert "`jetbridge logout --cloud jetbridge-2`" in jetbridge("logout")
    monkeypatch.setenv("OS_CLOUD", "jetbridge-2")
    assert "mia of" in jetbridge("whoami")
    entry = cloud_entries(clouds)["jetbridge-2"] | {"region_name": "RegionOne"}
    clouds.write_text(yaml.safe_dump({"clouds": {"jetbridge-2": entry}}))
    assert "only the password" in jetbridge("logout")
    del entry["auth"]["password"]
    assert cloud_entries(clouds) == {"jetbridge-2": entry}


def test_logout_never_changes_the_installations_file_or_a_copy_of_it(machine, clouds, jetbridge, monkeypatch):
    before = (machine.root / CLOUDS).read_text()
    clouds.write_text(before)
    assert "no mark of `jetbridge login`" in jetbridge("logout", code=1)
    assert clouds.read_text() == before
    clouds.unlink()
    clouds.symlink_to(machine.root / CLOUDS)
    assert "installation's own" in jetbridge("logout", code=1)
    monkeypatch.setenv("OS_CLIENT_CONFIG_FILE", str(machine.root / CLOUDS))
    assert "installation's own" in jetbridge("logout", code=1)
    assert (machine.root / CLOUDS).read_text() == before
