"""Hosts, aliases, flavors and projects may be named after each other, and after the words of a message."""

import sqlite3
from contextlib import closing
from types import SimpleNamespace

import pytest

from jetbridge.api.readers import visible_faults
from jetbridge.db import servers
from jetbridge.db.engine import Database
from jetbridge.model.context import RequestContext
from tests.system.support.cloud import T4_ALIAS, fleet, gpu, host, running
from tests.system.support.releases import FIRST
from tests.system.support.volumes import Volume
from tests.unit.api.app import PasswordFile

ADMIN, MEMBER = ("admin", "pw"), ("member", "pw")
WORDS = ("host", "device", "free", "failed", "found", "step", "Error", "cancelled")
ADMIN_COMMANDS = ("jetbridge devices", "jetbridge journey", "compute service")
A100 = {"pci_passthrough:alias": "a100:1"}
OLD_FAULT = "fetch_disk broke on secret: No space left (see jetbridge hosts). Retry; `jetbridge devices` shows more."


@pytest.fixture(scope="module")
def shared(tmp_path_factory):
    """Host a100 has the only a100. Host secret alone has enough memory for flavor large, and cannot define a guest."""
    folder = tmp_path_factory.mktemp("shared-names")
    accounts = PasswordFile(folder / "users")
    accounts.add(*ADMIN, "admin", "admin")
    accounts.add(*MEMBER, "a100", "member")
    broken = {"fail": {"define_domain": {"error": "internal error: secret has no room"}}}
    hosts = [host("a100", [gpu(0x10)], memory_mb=8192), host("secret", [], simulate=broken)]
    hosts += [host(word, [], memory_mb=2048) for word in WORDS]
    with running(folder, fleet(*hosts, pci={"alias": [{**T4_ALIAS, "name": "a100"}]}), accounts.settings) as cloud:
        cloud.client.auth = ADMIN
        cloud.flavor("a100", A100 | {"jetbridge:release_on_stop": "true"}, id="a100")
        cloud.flavor("device", A100 | {"jetbridge:wait": "1h"}, id="device")
        cloud.flavor("large", {}, id="large", ram=65536)
        cloud.client.auth = MEMBER
        yield cloud


@pytest.fixture
def cloud(shared):
    yield shared
    for server in shared.client.get("/servers").json()["servers"]:
        shared.client.delete(f"/servers/{server['id']}")
        shared.wait_gone(server["id"])


def boot(cloud, flavor, status):
    server = cloud.boot(flavor)
    cloud.wait(server, status)
    return server


def ours(cloud, path, **more):
    return cloud.client.get(f"{cloud.url}/jetbridge/v1/{path}", **more)


def assert_whole(text):
    assert "(hidden)" not in text
    assert [command for command in ADMIN_COMMANDS if command in text] == []


def test_a_refused_create_names_the_gpu_everywhere(cloud):
    boot(cloud, "a100", "ACTIVE")
    server = boot(cloud, "a100", "ERROR")
    fault = cloud.show(server)["fault"]["message"]
    assert fault.startswith("No valid host was found. 10 hosts considered")
    assert "the host has no free device for a100" in fault
    for path in f"servers/{server}", f"servers/{server}/verdicts", "capacity", "dry-run?flavor=a100":
        text = ours(cloud, path).text
        assert "no free device for a100" in text, path
        assert_whole(text)
    assert "jetbridge devices lists their servers" in ours(cloud, f"servers/{server}", auth=ADMIN).text
    assert_whole(cloud.client.get(f"/servers/{server}/os-instance-actions").text)


def test_the_code_of_a_fault_decides_whether_it_gets_advice(cloud):
    holder = boot(cloud, "a100", "ACTIVE")
    server = boot(cloud, "a100", "ERROR")
    assert holder in cloud.show(server)["fault"]["message"]
    cloud.execute_sql("UPDATE instance_faults SET failure = 'failed.restore'")
    assert holder not in cloud.show(server)["fault"]["message"]


def test_a_refused_start_names_the_gpu(cloud):
    server = boot(cloud, "a100", "ACTIVE")
    cloud.act(server, "os-stop")
    cloud.wait(server, "SHUTOFF")
    boot(cloud, "a100", "ACTIVE")
    response = cloud.client.post(f"/servers/{server}/action", json={"os-start": None})
    assert response.status_code == 409
    assert "the host has no free device for a100" in response.text
    assert_whole(response.text)


def test_a_cancelled_wait_is_told_whole(cloud):
    boot(cloud, "a100", "ACTIVE")
    server = cloud.boot("device")
    cloud.until(lambda: server in ours(cloud, "queue").text, "the server waits")
    cloud.client.delete(f"{cloud.url}/jetbridge/v1/queue/{server}")
    assert "no longer waits for devices: it was cancelled." in cloud.wait(server, "ERROR")["fault"]["message"]


def test_a_hosts_failure_hides_only_that_host(cloud):
    server = boot(cloud, "large", "ERROR")
    fault = ours(cloud, f"servers/{server}/verdicts").json()["fault"]
    assert fault.startswith(
        "No valid host was found. Last failure: define_domain failed on (hidden): internal error: (hidden) has no room (step "
    )
    assert fault.count("(hidden)") == 2
    assert [
        word for word in ("secret", *ADMIN_COMMANDS) if word in ours(cloud, f"servers/{server}/verdicts").text
    ] == []
    assert "failed on secret: internal error: secret has" in ours(cloud, f"servers/{server}", auth=ADMIN).text


def test_an_admins_note_on_a_host_names_no_host(cloud):
    (service,) = cloud.client.get("/os-services?host=a100&binary=nova-compute", auth=ADMIN).json()["services"]
    path = f"/os-services/{service['id']}"
    cloud.client.put(path, json={"status": "disabled", "disabled_reason": "swap with secret"}, auth=ADMIN)
    try:
        server = boot(cloud, "a100", "ERROR")
        for view in f"servers/{server}/verdicts", "capacity", "dry-run?flavor=a100":
            text = ours(cloud, view).text
            assert "disabled: swap with (hidden)" in text, view
            assert [word for word in ("secret", *ADMIN_COMMANDS) if word in text] == [], view
    finally:
        cloud.client.put(path, json={"status": "enabled"}, auth=ADMIN)


def test_an_earlier_releases_fault_shows_without_its_host(cloud):
    server = boot(cloud, "large", "ERROR")
    cloud.execute_sql(
        f"UPDATE instance_faults SET form = NULL, failure = NULL, details = NULL, message = '{OLD_FAULT}'"
    )
    shown = cloud.show(server)["fault"]["message"]
    assert shown.startswith("fetch_disk broke on (hidden): No space left. Retry. An administrator can see more")
    assert cloud.client.get(f"/servers/{server}", auth=ADMIN).json()["server"]["fault"]["message"].startswith(OLD_FAULT)


@pytest.mark.parametrize("restored", [False, True])
def test_a_recorded_releases_fault_is_migrated(tmp_path, restored):
    file = tmp_path / "jetbridge.sqlite3"
    with closing(sqlite3.connect(file)) as stored:
        stored.executescript(FIRST.with_name("fourth-release-operations").joinpath("jetbridge.sql").read_text())
        [(uuid,)] = stored.execute("SELECT instance_uuid FROM instance_faults")
        if restored:
            stored.execute(
                "UPDATE instance_faults SET message = 'The database was restored from a backup. ' || message"
            )
            stored.commit()
    member = RequestContext("user", "project", frozenset({"member", "reader"}), "req")
    with closing(Database(f"sqlite:///{file}")) as database:
        database.upgrade()
        with database.read() as conn:
            fault = visible_faults(conn, member, [servers.get(conn, uuid, deleted_too=True)])[uuid]
    assert fault.message.endswith("fetch_disk failed on (hidden): No space left on device (step transfer-disks)")
    assert fault.failure == ("failed.restore" if restored else None)


def member_cloud(folder, *hosts):
    accounts = PasswordFile(folder / "users")
    accounts.add(*ADMIN, "admin", "admin")
    accounts.add(*MEMBER, "a100", "member")
    return running(folder, fleet(*hosts), accounts.settings)


def test_warnings_notes_and_volume_faults_are_whole(tmp_path):
    broken = {"fail": {call: {"error": "secret is broken"} for call in ("start_tuned", "shutdown_domain")}}
    others = [host(word, [], memory_mb=512, disk_gb=1) for word in ("guest", "failed", "file")]
    with member_cloud(tmp_path, host("secret", [gpu(0x10)], simulate=broken), *others) as cloud:
        cloud.client.auth = ADMIN
        cloud.flavor("gpu", {"pci_passthrough:alias": "GPU:1"}, id="gpu")
        cloud.client.auth = MEMBER
        server = boot(cloud, "gpu", "ACTIVE")
        cloud.update_resources("secret")
        (warning,) = ours(cloud, f"servers/{server}").json()["server"]["guest_warnings"]
        assert warning["message"].startswith("The guest may be slower")
        assert warning["message"].endswith("(hidden) is broken")

        cloud.act(server, "reboot", {"type": "SOFT"})
        actions = f"/servers/{server}/os-instance-actions"
        cloud.until(lambda: "powered off" in cloud.client.get(actions).text, "the reboot is noted")
        note = cloud.client.get(actions).json()["instanceActions"][0]["message"]
        assert note.startswith("The guest could not be asked to shut down (shutdown_domain failed on (hidden): ")
        cloud.wait(server, "ACTIVE")

        source = Volume.create(cloud)
        source.attach(SimpleNamespace(id=server)).raise_for_status()
        source.wait("in-use").detach(SimpleNamespace(id=server))
        source.wait("available").file.unlink()
        copy = {"volume": {"size": 1, "source_volid": source.id}}
        created = cloud.client.post(f"{cloud.url}/volume/v3/volumes", json=copy).json()["volume"]
        volume = Volume(cloud, created["id"]).wait("error")
        fault = cloud.client.get(volume.url).json()["volume"]["fault"]
        assert fault.startswith(f"Volume {source.id} has no file at ")
        assert [word for word in ("secret", "jetbridge audit") if word in fault] == []

        cloud.execute_sql("UPDATE volumes SET fault_form = NULL, fault = 'No copy from guest to secret'")
        assert cloud.client.get(volume.url).json()["volume"]["fault"] == "No copy from (hidden) to (hidden)"
        cloud.execute_sql("UPDATE guest_warnings SET form = NULL, message = 'Slow on secret'")
        assert "Slow on (hidden)" in ours(cloud, f"servers/{server}").text
