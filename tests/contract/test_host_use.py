"""The real kernel's view of devices in use, and definitions that libvirt and the simulator both refuse."""

import os
import subprocess
from contextlib import closing
from dataclasses import replace

import pytest

from jetbridge.errors import HypervisorError
from jetbridge.virt.block_devices import BlockDevices
from jetbridge.virt.guest import MdevHostdev, build_domain
from jetbridge.virt.libvirt import LibvirtConnection, LocalHostFiles
from tests.unit.virt.fleets import open_simulated_host
from tests.unit.virt.guests import MDEVS, translate


@pytest.fixture
def loop(tmp_path):
    (tmp_path / "disk").write_bytes(bytes(1 << 20))
    done = subprocess.run(["/sbin/losetup", "--find", "--show", tmp_path / "disk"], capture_output=True, text=True)
    if done.returncode:
        pytest.skip("needs root and loop devices")
    yield done.stdout.strip()
    subprocess.run(["/sbin/losetup", "--detach", done.stdout.strip()], check=True)


def test_an_exclusive_claim_as_of_zfs_is_found(loop):
    files, name = LocalHostFiles(), loop.removeprefix("/dev/")
    assert files.device_users([loop]).claimed == []
    claim = os.open(loop, os.O_RDONLY | os.O_EXCL)
    try:
        (use,) = BlockDevices(files).uses(name, files.device_users([loop]).claimed)
    finally:
        os.close(claim)
    assert use.text.startswith(f"{loop} is held exclusively")


@pytest.mark.parametrize("hypervisor", ["libvirt", "simulator"])
def test_two_vgpus_share_one_ramfb(tmp_path, hypervisor):
    guest = translate(vgpus=tuple(MdevHostdev(uuid=uuid, display=True, ramfb=True) for uuid in MDEVS[:2])).guest
    if hypervisor == "libvirt":
        connection = LibvirtConnection("test:///default", "node1", tmp_path)
        guest = replace(guest, virt_type="test", cpu=replace(guest.cpu, mode=None))
    else:
        connection, _ = open_simulated_host(tmp_path, "vcpus: 4")
    xml = build_domain(guest)
    assert (xml.count('display="on"'), xml.count('ramfb="on"')) == (2, 1)
    with closing(connection):
        connection.define_domain(xml)
        connection.undefine_domain(guest.name)
        with pytest.raises(HypervisorError, match="Only one vgpu device can have 'ramfb' enabled"):
            connection.define_domain(xml.replace('display="on">', 'display="on" ramfb="on">'))
