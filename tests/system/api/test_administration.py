"""Users, tokens, TLS, SIGHUP, backup and restore on a running service."""

import io
import json
import signal
import subprocess
import sys

import pytest

from jetbridge.cli.main import run
from jetbridge.cli.shared.service import Service
from jetbridge.image import notes
from tests.servers.certificates import Certificates
from tests.system.support.clients import openstack_client
from tests.system.support.cloud import Cloud, fleet, gpu, host, running
from tests.system.support.firmware import add_image
from tests.system.support.teams import log_in
from tests.unit.api.app import PasswordFile

pytestmark = pytest.mark.slow

FLEET = fleet(host("gpu1", [gpu(0x10), gpu(0x11)]))


@pytest.fixture
def accounts(tmp_path):
    accounts = PasswordFile(tmp_path / "users", ["# our staff"])
    accounts.add("root", "pw", "ops", "admin")
    return accounts


@pytest.fixture
def cloud(tmp_path, accounts):
    with running(tmp_path, FLEET, accounts.settings) as cloud:
        yield cloud


@pytest.fixture
def jetbridge(tmp_path, monkeypatch, capsys):
    def command(*words, typed="", code=0):
        monkeypatch.setattr(sys, "stdin", io.StringIO(typed))
        result = run([*map(str, words), "--state-dir", str(tmp_path / "state")])
        output = capsys.readouterr()
        assert result == code, output
        return output.err if code else output.out

    return command


def status(cloud, url="/flavors", **credentials):
    return cloud.client.get(url, **credentials).status_code


def test_user_changes_apply_without_a_restart(cloud, accounts, jetbridge):
    before, providers = accounts.path.read_text(), f"{cloud.placement_url}/resource_providers"
    jetbridge("user", "add", "zoë", "--role", "admin", typed="first password\n")
    assert [user["name"] for user in json.loads(jetbridge("user", "list", "--json"))] == ["root", "zoë"]
    token = log_in(cloud, "zoë", "first password")
    assert (status(cloud, headers=token), status(cloud, providers, auth=("zoë", "first password"))) == (200, 200)
    jetbridge("user", "passwd", "zoë", typed="second password\r\n")
    assert (status(cloud, headers=token), status(cloud, auth=("zoë", "first password"))) == (401, 401)
    token = log_in(cloud, "zoë", "second password")
    jetbridge("user", "remove", "zoë")
    assert (status(cloud, headers=token), status(cloud, providers, auth=("zoë", "second password"))) == (401, 401)

    assert "last user" in jetbridge("user", "remove", "root", code=1)
    assert "is not in" in jetbridge("user", "remove", "zoë", code=3)
    assert "already exists" in jetbridge("user", "add", "root", typed="long enough", code=1)
    assert "colons" in jetbridge("user", "add", "a:b", typed="long enough", code=1)
    assert "1 to 72 bytes" in jetbridge("user", "add", "ann", typed="x" * 73, code=1)
    assert "did you mean member" in jetbridge("user", "add", "ann", "--role", "memebr", typed="long enough", code=1)
    assert accounts.path.read_text() == before


def test_tokens_survive_a_restart(cloud):
    token = log_in(cloud, "root", "pw")
    cloud.stop()
    cloud.start()
    assert status(cloud, headers=token) == 200


def test_a_backup_of_a_running_service_restores_servers_users_and_images(cloud, accounts, jetbridge, tmp_path):
    archive, damaged = tmp_path / "backup.tar.gz", tmp_path / "damaged.tar.gz"
    cloud.client.headers.update(token := log_in(cloud, "root", "pw"))
    flavor, image = cloud.flavor("gpu", {"pci_passthrough:alias": "GPU:1"}), cloud.state / "images" / cloud.image()
    old = cloud.wait(cloud.boot(flavor), "ACTIVE")["id"]
    assert "not included: guest disks" in jetbridge("backup", archive, "--with-images")
    assert archive.stat().st_mode & 0o077 == 0
    assert "already exists" in jetbridge("backup", archive, code=1)
    later = cloud.wait(cloud.boot(flavor), "ACTIVE")["id"]
    assert "used by another jetbridge" in jetbridge("restore", archive, "--yes", code=1)
    cloud.stop()

    damaged.write_bytes(archive.read_bytes()[:-3000])
    assert "Nothing was restored" in jetbridge("restore", damaged, "--yes", code=1)
    assert "add --yes" in jetbridge("restore", archive, code=2)
    assert cloud.owned_addresses(later)
    accounts.path.unlink()
    image.unlink()
    assert "the previous one is in" in jetbridge("restore", archive, "--yes")
    cloud.start()
    assert status(cloud, headers=token) == 401
    cloud.client.auth = ("root", "pw")
    assert [server["id"] for server in cloud.client.get("/servers").json()["servers"]] == [old]
    assert cloud.client.get(f"{cloud.url}/placement/allocations/{old}").json()["allocations"]
    assert (len(cloud.domains("gpu1")), image.exists()) == (2, True)


def test_a_restored_image_has_its_private_note_again(cloud, jetbridge, tmp_path):
    cloud.client.auth = ("root", "pw")
    note = notes.path_of(cloud.state / "images" / add_image(cloud))
    content = note.read_bytes()
    jetbridge("backup", tmp_path / "backup.tar.gz", "--with-images")
    cloud.stop()
    note.unlink()
    jetbridge("restore", tmp_path / "backup.tar.gz", "--yes")
    assert note.read_bytes() == content
    assert note.stat().st_mode & 0o077 == 0


def test_the_built_in_image_returns_after_a_restore_without_images(cloud):
    cloud.client.auth = ("root", "pw")
    file = cloud.state / "images" / cloud.image()
    content = file.read_bytes()
    cloud.stop()
    file.unlink()
    cloud.start()
    assert file.read_bytes() == content


def test_credentials_in_clouds_yaml_that_override_or_go_stale_are_named(accounts, tmp_path, monkeypatch, capsys):
    auth = {"auth_url": "http://127.0.0.1:1/identity/v3", "username": "root", "password": "pw"}
    (tmp_path / "clouds.yaml").write_text(json.dumps({"clouds": {"jetbridge": {"auth": auth}}}))
    monkeypatch.setenv("OS_USERNAME", "bob")
    assert Service(state_dir=tmp_path).connect().user == "root"
    assert "OS_USERNAME is ignored" in capsys.readouterr().err
    monkeypatch.setattr(sys, "stdin", io.StringIO("new password"))
    assert run(["user", "passwd", "root", "--file", str(accounts.path)]) == 0
    assert "clouds.yaml still has the old password" in capsys.readouterr().err


def test_a_backup_waits_for_a_running_operation_only_until_its_timeout(cloud, tmp_path, capsys):
    cloud.client.headers.update(log_in(cloud, "root", "pw"))
    server = cloud.wait(cloud.boot(cloud.flavor("plain", {})), "ACTIVE")["id"]
    cloud.stop()
    cloud.execute_sql("UPDATE builds SET state = 'running'")
    for name, options, waits in ("late", ["--timeout", "0.5"], 1), ("forced", ["--force"], 0):
        assert run(["backup", str(tmp_path / name), *options, "--state-dir", str(cloud.state)]) == 0
        output = "".join(capsys.readouterr())
        assert output.count(f"waiting for the build of {server}") == waits
        assert f"a restore will cancel the unfinished build of {server}" in output
        assert (tmp_path / name).exists()


@pytest.mark.direct_hosts("it starts `jetbridge up` with a fleet file")
def test_clients_use_tls_and_sighup_renews_the_certificate_and_the_log(tmp_path, accounts, jetbridge, request):
    cloud, files, config = Cloud(tmp_path), Certificates(tmp_path), tmp_path / "jetbridge.conf"
    cloud.write_fleet(FLEET)
    config.write_text(
        f"[api]\nauth_strategy = http_basic\nhttp_basic_auth_user_file = {accounts.path}\n"
        f"ssl_cert_file = {files.cert_file}\nssl_key_file = {files.key_file}\nssl_ca_file = {files.ca_file}\n"
    )
    options = ["--fleet", cloud.fleet_file, "--config-file", config, "--state-dir", cloud.state, "--port", "0"]
    service = subprocess.Popen(
        [sys.executable, "-m", "jetbridge.cli.main", "up", *options], stdout=subprocess.PIPE, text=True
    )
    request.addfinalizer(service.communicate)
    request.addfinalizer(service.terminate)
    url = next(line for line in service.stdout if line.startswith("ready https://")).split()[1]
    assert "OS_CACERT" in jetbridge("hosts", "--url", url, code=4)
    with openstack_client(cloud) as openstack:
        for words in (
            "quota show",
            "token issue",
            "catalog list",
            "resource provider create new",
            "resource provider list",
        ):
            assert openstack.json("--os-username", "root", "--os-password", "pw", *words.split())

    Certificates(tmp_path)
    log = cloud.state / "jetbridge.log"
    log.rename(tmp_path / "rotated.log")
    service.send_signal(signal.SIGHUP)
    cloud.until(lambda: log.exists() and "SIGHUP" in cloud.log(), "the log is reopened")
    hosts = ["hosts", "--user", "root", "--password", "pw"]
    cloud.until(lambda: run([*hosts, "--state-dir", str(cloud.state)]) == 0, "the new certificate is served")
    assert "gpu1" in jetbridge(*hosts)
