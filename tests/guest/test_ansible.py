"""Ansible's ``openstack.cloud`` modules and inventory, against a simulated fleet."""

import json
import os
import re
import subprocess
import sys

import pytest
import yaml

from lab.cache import built, run
from tests.system.support.block_storage import BlockStorage
from tests.system.support.cloud import fleet, gpu, host, running

ANSIBLE = ("ansible==11.1.0", "openstacksdk==4.2.0")
"""Ansible, and an SDK that its OpenStack modules work with."""


def install(folder):
    run([sys.executable, "-m", "pip", "install", "--no-compile", "--target", folder, *ANSIBLE])


pytestmark = pytest.mark.timeout(900)

# With auto_ip, the module reports a change for every server that has no floating IP.
SERVER = {"name": "trainer", "image": "tiny", "flavor": "gpu", "network": "default", "auto_ip": False}


@pytest.fixture
def cloud(tmp_path):
    with running(tmp_path, fleet(host("h1", [gpu(0x10)]))) as started:
        started.flavor("gpu", {"pci_passthrough:alias": "GPU:1"})
        yield started


def ansible(cloud, *arguments):
    environment = {
        "PATH": os.environ["PATH"],
        "HOME": str(cloud.folder),
        "LC_ALL": "C.UTF-8",
        "PYTHONPATH": str(built("ansible", f"{ANSIBLE} {sys.version}", install)),
        "ANSIBLE_REMOTE_TMP": str(cloud.folder),
        "ANSIBLE_INVENTORY_ANY_UNPARSED_IS_FAILED": "1",
        "OS_CLIENT_CONFIG_FILE": str(cloud.state / "clouds.yaml"),
    }
    command = [sys.executable, "-m", "ansible", *arguments]
    done = subprocess.run(command, env=environment, input="", capture_output=True, text=True)
    assert done.returncode == 0, done.stdout + done.stderr
    return done.stdout


def play(cloud, *tasks):
    """Run (module, arguments) pairs, and return how many of them changed something."""
    steps = [{f"openstack.cloud.{module}": {"cloud": "jetbridge", **arguments}} for module, arguments in tasks]
    (cloud.folder / "play.yaml").write_text(
        yaml.safe_dump([{"hosts": "localhost", "gather_facts": False, "tasks": steps}])
    )
    return int(re.search(r"changed=(\d+)", ansible(cloud, "playbook", cloud.folder / "play.yaml"))[1])


def test_the_first_run_creates_a_gpu_server_and_the_second_changes_nothing(cloud):
    assert [play(cloud, ("server", SERVER)) for _ in range(2)] == [1, 0]
    assert cloud.statuses() == ["allocated"]


def test_the_volume_modules_work_and_the_inventory_shows_the_volume(cloud):
    attachment, snapshot = {"server": "trainer", "volume": "data"}, {"name": "monday", "volume": "data"}
    tasks = (
        ("server", SERVER),
        ("volume", {"name": "data", "size": 1}),
        ("volume_snapshot", snapshot),
        ("volume", {"name": "copy", "size": 1, "snapshot": "monday"}),
        ("server_volume", attachment),
        ("volume_info", {"name": "data", "details": True}),
        ("volume_snapshot_info", {"name": "monday"}),
    )
    assert [play(cloud, *tasks) for _ in range(2)] == [5, 0]

    source = {"plugin": "openstack.cloud.openstack", "only_clouds": ["jetbridge"], "expand_hostvars": True}
    (cloud.folder / "openstack.yaml").write_text(yaml.safe_dump({**source, "fail_on_errors": True}))
    found = json.loads(ansible(cloud, "inventory", "-i", cloud.folder / "openstack.yaml", "--host", "trainer"))
    [volume] = found["openstack"]["volumes"]
    assert (volume["name"], volume["attachments"][0]["device"]) == ("data", "/dev/sda")

    to_delete = [("server_volume", attachment), ("volume_snapshot", snapshot)]
    to_delete += [("volume", {"name": name}) for name in ("data", "copy")]
    assert play(cloud, *((module, {**arguments, "state": "absent"}) for module, arguments in to_delete)) == 4
    assert BlockStorage(cloud).leftovers() == []
