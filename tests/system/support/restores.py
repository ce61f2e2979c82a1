"""Restores a simulated cloud's database, and adopts what has changed since."""

import json
from contextlib import contextmanager

import pytest

from jetbridge.cli.main import run
from jetbridge.service.backup import write_backup
from jetbridge.service.restore import restore_backup
from tests.system.support.cloud import fleet, gpu, host
from tests.system.support.moves import check_agreement
from tests.system.support.volumes import check_attachments, check_no_copies


def hosts(count):
    return fleet(*(host(f"h{number + 1}", [gpu(1)], disk_gb=100) for number in range(count)))


def back_up(cloud):
    write_backup(cloud.folder / "backup", cloud.state, {}, None, lambda _: None, 90)


def restore(cloud):
    """Stop the cloud, restore its backup, and return what the restore says."""
    cloud.stop()
    return restore_backup(cloud.folder / "backup", cloud.state, lambda _: None)


def end_holds(cloud):
    """Leave the database as an earlier release has restored it. Only the hosts' own checks then protect the data."""
    cloud.execute_sql("DELETE FROM restored_servers")


@contextmanager
def forgotten(cloud, then=None):
    """Make a backup before the block, and restore it afterwards. The cloud restarts with the fleet ``then``."""
    back_up(cloud)
    yield
    restore(cloud)
    if then:
        cloud.write_fleet(then)
    cloud.start()
    for name in [each["name"] for each in then["hosts"]] if then else _host_names(cloud):
        cloud.update_resources(name)


def _host_names(cloud):
    return [name for (name,) in cloud.sql("SELECT host FROM compute_nodes")]


@pytest.fixture(name="adopt")
def adopt_fixture(capsys):
    def command(cloud, *flags, code=0):
        capsys.readouterr()
        exit_code, output = run(["adopt", "--json", *flags, "--url", cloud.url]), capsys.readouterr()
        assert exit_code == code, output.err
        return {(each["id"], each["change"]) for each in json.loads(output.out)["changes"]} if output.out else None

    return command


def migrate(guest, to):
    guest.do("migrate", {"host": to})
    guest.do("confirmResize")


def state_of(guest):
    shown = guest.cloud.client.get(f"{guest.cloud.url}/jetbridge/v1/servers/{guest.id}").json()["server"]
    return shown["host"], shown["vm_state"], shown["footprint"]


def advice(cloud):
    findings = cloud.client.get(f"{cloud.url}/jetbridge/v1/audit").json()["findings"]
    return " ".join(text for each in findings if "jetbridge adopt" in (text := json.dumps(each)))


def check_adopted(cloud, adopt):
    check_agreement(cloud)
    check_attachments(cloud)
    check_no_copies(cloud)
    assert adopt(cloud) == set()


def refusal(guest, action, argument=None):
    """Return the message with which an action, or a delete, is refused."""
    path = f"/servers/{guest.id}"
    client = guest.cloud.client
    response = client.delete(path) if action == "delete" else client.post(f"{path}/action", json={action: argument})
    assert response.status_code == 409, response.text
    return response.json()["conflictingRequest"]["message"]
