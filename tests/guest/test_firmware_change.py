"""A BIOS server of release 2b609669 keeps its firmware, and its data through a change to UEFI and back."""

import json
import os
import re
import subprocess
import sys
from pathlib import Path

import pytest

from jetbridge.cli.main import run
from lab.grub_disk import grub_disk
from lab.small_linux import READY
from tests.guest.two_hosts import cloud, hosts  # noqa: F401
from tests.system.support.moves import Guest, post

RELEASE = "2b609669"
# Each boot appends its firmware to a file on the root partition, and prints the file.
USER_DATA = """
modprobe -a crc32c_generic ext4
mount -t ext4 /dev/vda2 /mnt
if [ -d /sys/firmware/efi ]; then echo uefi; else echo bios; fi >>/mnt/boots
echo boots: $(cat /mnt/boots).
umount /mnt
"""
BOOT_WITH_THE_RELEASE = """
import base64, json, sys
from pathlib import Path
import httpx
from jetbridge.config.settings import Settings
from jetbridge.service.allinone import AllInOne
from tests.system.cloud import Cloud
from tests.system.moves import Guest, post

folder, uri, disk, script = sys.argv[1:]
cloud = Cloud(Path(folder))
cloud.service = AllInOne(Settings(host="h1", virt_type="qemu", connection_uri=uri), None, cloud.state, port=0)
cloud.url = cloud.service.start()
try:
    headers = {"OpenStack-API-Version": "compute 2.96"}
    cloud.client = httpx.Client(base_url=f"{cloud.url}/compute/v2.1", headers=headers, timeout=300)
    cloud.wait_hosts_reported()
    image = post(cloud, "/image/v2/images", {"disk_format": "qcow2", "container_format": "bare"})["id"]
    url, binary = f"{cloud.url}/image/v2/images/{image}/file", {"Content-Type": "application/octet-stream"}
    cloud.client.put(url, content=Path(disk).read_bytes(), headers=binary).raise_for_status()
    user_data = base64.b64encode(script.encode()).decode()
    guest = Guest(cloud, cloud.boot(cloud.flavor("small", {}, ram=512), imageRef=image, user_data=user_data))
    assert guest.wait_stable() == "ACTIVE", cloud.show(guest.id)
    print(json.dumps(guest.id))
finally:
    cloud.stop()
"""


@pytest.fixture
def server_of_the_release(host, tmp_path):
    (release := tmp_path / "release").mkdir()
    source = subprocess.run(["git", "archive", RELEASE], cwd=Path(__file__).parents[2], capture_output=True)
    if source.returncode:
        pytest.skip(f"this checkout lacks commit {RELEASE}")
    subprocess.run(["tar", "-x"], input=source.stdout, cwd=release, check=True)
    command = [sys.executable, "-c", BOOT_WITH_THE_RELEASE, host.folder, host.uri, grub_disk(), USER_DATA]
    return json.loads(subprocess.check_output(command, cwd=release, env={**os.environ, "PYTHONPATH": str(release)}))


def assert_boots(guest, expected):
    """Wait for the last of these boots, and compare the guest's own list."""

    def console():
        return post(guest.cloud, f"/compute/v2.1/servers/{guest.id}/action", {"os-getConsoleOutput": {}})["output"]

    def booted():
        found = re.findall(rf"boots: ([a-z ]*)\..*?{READY}", console(), re.DOTALL)
        return found and found[-1].split() != expected[:-1] and found[-1].split()

    assert guest.cloud.until(booted, "the guest has booted", console) == expected


@pytest.mark.timeout(3600)
def test_a_bios_server_keeps_its_firmware_until_its_owner_changes_it(server_of_the_release, cloud):  # noqa: F811
    cloud.deadline = 900
    guest = Guest(cloud, server_of_the_release)
    assert_boots(guest, ["bios"])

    guest.do("os-stop")
    guest.do("jetbridge:release")
    guest.do("os-start")
    assert_boots(guest, ["bios"] * 2)

    guest.do("migrate")
    guest.do("confirmResize")
    assert guest.host == "h2"
    assert_boots(guest, boots := ["bios"] * 3)

    for firmware in ("uefi", "bios"):
        guest.do("os-stop")
        assert run(["upgrade-hardware", guest.id, "--firmware", firmware, "--url", cloud.url]) == 0
        guest.do("os-start")
        assert_boots(guest, boots := [*boots, firmware])
    cloud.delete(guest.id)
    cloud.wait_gone(guest.id)
