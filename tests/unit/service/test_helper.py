"""The privileged helper performs its listed actions and refuses everything else."""

import os
import subprocess
import tempfile
import threading
from pathlib import Path

import pytest

from jetbridge.config.settings import Settings
from jetbridge.errors import HypervisorError
from jetbridge.service.helper.actions import ACTIONS, Machine
from jetbridge.service.helper.server import serving
from jetbridge.virt.helper import Helper
from jetbridge.virt.libvirt.files import LocalHostFiles
from jetbridge.virt.vgpus import type_file
from tests.unit.virt.fleets import open_simulated_host

GPU, CARD = "0000:10:00.0", "0000:86:00.0"
HOST = """
devices:
  - {address: "0000:10:00.0", vendor_id: "10de", product_id: "1eb8"}
  - {address: "0000:86:00.0", vendor_id: "10de", product_id: "26b9", driver: nvidia, pf: {vfs: 1}, vgpu_types: {1155: L40S-12Q}}
"""


@pytest.fixture
def sysfs(tmp_path):
    return open_simulated_host(tmp_path, HOST)[1]


@pytest.fixture
def helper(tmp_path, sysfs):
    settings = Settings(pci_cleaner=f"sh {tmp_path}/clean", pci_device_spec=(f'{{"address": "{GPU}"}}',))
    machine = Machine(lambda: settings, sysfs, tmp_path / "instances")
    with tempfile.TemporaryDirectory() as folder, serving(Path(folder, "socket"), machine):
        yield Helper(f"{folder}/socket")


def test_it_sets_a_vgpu_type_and_writes_no_other_file(tmp_path, helper, sysfs):
    vf = Path(sysfs.read_link(f"/sys/bus/pci/devices/{CARD}/virtfn0")).name
    agent = LocalHostFiles(tmp_path, helper=helper)
    agent.write_text(type_file(vf), "1155")
    assert sysfs.read_text(type_file(vf)).strip() == "1155"
    for path, text in ((f"/sys/bus/pci/devices/{GPU}/remove", "1"), (type_file(vf), "text"), (type_file(".."), "1")):
        with pytest.raises(HypervisorError, match="not permitted"):
            agent.write_text(path, text)


def test_it_reads_only_the_listed_files(helper):
    assert helper.call("read_sysfs", path="/sys/module/nvidia_drm/parameters/modeset") is None
    with pytest.raises(HypervisorError, match="not permitted"):
        helper.call("read_sysfs", path=f"/sys/bus/pci/devices/{GPU}/vendor")


def test_a_helper_of_an_earlier_release_is_named_with_the_fix(helper, monkeypatch):
    assert helper.problem() is None
    for action in ("version", "read_tpm"):
        monkeypatch.delitem(ACTIONS, action)
    with pytest.raises(HypervisorError, match=r"an earlier version .* Run `systemctl restart jetbridge-helper`, and"):
        helper.call("read_tpm", folder="guest")
    assert "does not respond" in Helper(f"{helper.path}.gone").problem()


def test_it_cleans_only_offered_devices(tmp_path, helper):
    (tmp_path / "clean").write_text("echo cleaned $1")
    assert helper.call("clean_device", address=GPU, mark=str(tmp_path))["output"] == f"cleaned {GPU}"
    with pytest.raises(HypervisorError, match="offers the device"):
        helper.call("clean_device", address=CARD, mark=str(tmp_path))


def test_a_cleaner_ends_when_the_agent_stops(tmp_path, helper):
    (tmp_path / "clean").write_text("sleep 600")
    stopping = threading.Event()
    stopping.set()
    assert helper.call("clean_device", stopping, address=GPU, mark=str(tmp_path))["cut"]


def test_it_shares_only_regular_files_inside_guest_folders(tmp_path, helper):
    folder, outside = tmp_path / "instances/guest", tmp_path / "outside"
    folder.mkdir(parents=True)
    for file in (outside, tmp_path / "linked", folder / "log"):
        file.touch()
    (folder / "link").symlink_to(outside)
    (folder / "up").symlink_to(tmp_path)
    (folder / "hard").hardlink_to(tmp_path / "linked")
    for name in (outside, "link", "up/outside", "hard", "../../outside"):
        with pytest.raises(HypervisorError):
            helper.call("share_guest_file", path=str(folder / name))
    helper.call("share_guest_file", path=str(folder / "log"))
    assert ["system.posix_acl_access" in os.listxattr(file) for file in (folder / "log", outside)] == [True, False]


def test_it_shares_only_regular_files_inside_the_volume_folder(tmp_path, helper):
    folder, outside = tmp_path / "volumes", tmp_path / "outside"
    folder.mkdir()
    for file in (outside, folder / "volume.raw"):
        file.touch()
    (folder / "link").symlink_to(outside)
    for name in ("link", "../outside", "."):
        with pytest.raises(HypervisorError):
            helper.call("share_guest_file", path=str(folder / name))
    helper.call("share_guest_file", path=str(folder / "volume.raw"))
    shared = ["system.posix_acl_access" in os.listxattr(file) for file in (folder / "volume.raw", outside)]
    assert shared == [True, False]


def test_a_missing_helper_is_named(tmp_path):
    with pytest.raises(HypervisorError, match="systemctl start jetbridge-helper"):
        Helper(str(tmp_path / "absent")).call("write_sysfs")


def test_it_names_the_process_that_holds_a_device_file(tmp_path):
    machine = Machine(Settings, LocalHostFiles(), tmp_path)
    other_paths = [f"/dev/infiniband/uverbs{number}" for number in range(1000)]
    with (
        tempfile.TemporaryDirectory() as folder,
        serving(Path(folder, "socket"), machine),
        open("/dev/full", "rb") as device,
        subprocess.Popen(["cat"], stdin=subprocess.PIPE, pass_fds=[device.fileno()]) as holder,
    ):
        agent = LocalHostFiles(tmp_path, helper=Helper(f"{folder}/socket"))
        assert ("/dev/full", holder.pid, "cat") in agent.device_users([*other_paths, "/dev/full"]).opened
        for path in ("/etc/passwd", "/dev/../etc/passwd"):
            with pytest.raises(HypervisorError, match="not a list of files in /dev"):
                agent.device_users([path])
