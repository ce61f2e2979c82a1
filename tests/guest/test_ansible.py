"""Ansible's ``openstack.cloud.server`` module, against a simulated fleet."""

import os
import subprocess
import sys

import pytest
import yaml

from lab.cache import built, run
from tests.system.cloud import fleet, gpu, host, running

ANSIBLE = ("ansible==11.1.0", "openstacksdk==4.2.0")
"""Ansible, and an SDK that its OpenStack modules work with."""


def install(folder):
    run([sys.executable, "-m", "pip", "install", "--no-compile", "--target", folder, *ANSIBLE])


@pytest.mark.timeout(900)
def test_the_first_run_creates_a_gpu_server_and_the_second_changes_nothing(tmp_path):
    ansible = built("ansible", f"{ANSIBLE} {sys.version}", install)
    server = {"cloud": "jetbridge", "name": "trainer", "image": "tiny", "flavor": "gpu", "network": "default"}
    # With auto_ip, the module reports a change for every server that has no floating IP.
    task = {"openstack.cloud.server": {**server, "auto_ip": False}}
    (tmp_path / "play.yaml").write_text(
        yaml.safe_dump([{"hosts": "localhost", "gather_facts": False, "tasks": [task]}])
    )
    with running(tmp_path, fleet(host("h1", [gpu(0x10)]))) as cloud:
        cloud.flavor("gpu", {"pci_passthrough:alias": "GPU:1"})
        environment = {
            "PATH": os.environ["PATH"],
            "HOME": str(tmp_path),
            "LC_ALL": "C.UTF-8",
            "PYTHONPATH": str(ansible),
            "ANSIBLE_REMOTE_TMP": str(tmp_path),
            "OS_CLIENT_CONFIG_FILE": str(cloud.state / "clouds.yaml"),
        }
        for changes in (1, 0):
            command = [sys.executable, "-m", "ansible", "playbook", tmp_path / "play.yaml"]
            done = subprocess.run(command, env=environment, input="", capture_output=True, text=True)
            assert done.returncode == 0, done.stdout + done.stderr
            assert f"changed={changes}" in done.stdout
        assert cloud.statuses() == ["allocated"]
