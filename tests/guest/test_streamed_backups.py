"""On real libvirt, a backup reads a running guest's disks without a copy. No failure of it harms the guest."""

import base64
import os
import subprocess
from contextlib import ExitStack, contextmanager
from uuid import uuid4

import httpx
import pytest

from jetbridge.formats import archive
from jetbridge.model.space import MIB
from jetbridge.virt.xml import parse_xml
from lab.private_host import private_host
from lab.small_linux import COMMAND_LINE, small_linux
from tests.guest.clouds import KillableRealCloud, has_libvirt_job
from tests.guest.two_hosts import upload
from tests.system.support.moves import Guest
from tests.system.support.transfers import J, condition_of, leftovers, restore_as_new
from tests.system.support.volumes import Volume

DATA_MB = 96
WRITER = f"""until [ -e /dev/sda ]; do sleep 1; done; yes | head -c 1048576 >/block; n=0
while dd if=/block of=/dev/sda bs=1M seek=$((n % {DATA_MB})) conv=fsync 2>/dev/null; do
echo wrote $((n += 1)); sleep 1; done; echo write failed"""


def run(*command):
    subprocess.run(command, check=True, capture_output=True)


@pytest.fixture(scope="module")
def cloud():
    """The volume folder is a file system of its own, which a test can fill."""
    with private_host() as host, ExitStack() as undo:
        host.power_off()
        cloud = KillableRealCloud(host)
        cloud.volumes = cloud.state / "volumes"
        cloud.volumes.mkdir()
        run("mount", "-t", "tmpfs", "-o", "size=8G,mode=711", "tmpfs", cloud.volumes)
        undo.callback(run, "umount", "--lazy", cloud.volumes)
        host.power_on()  # the host copies this machine's mounts when it starts
        cloud.start()
        undo.callback(cloud.stop)
        yield cloud


@pytest.fixture(scope="module")
def guest(cloud):
    guest = cloud.booted(cloud.image())
    guest.volume = Volume.create(cloud)
    guest.volume.attach(guest).raise_for_status()
    guest.volume.wait("in-use")
    return guest


@pytest.fixture(autouse=True)
def known_data(cloud, guest):
    write(guest, 1)
    yield
    cloud.until(lambda: not leftovers(cloud.state), "no scratch file is left", lambda: leftovers(cloud.state))
    assert not has_libvirt_job(guest)
    assert "cannot stream" not in cloud.log()


def write(guest, byte, start_mb=0, size_mb=DATA_MB):
    """Write to the volume through the guest's QEMU."""
    host = guest.cloud.host
    alias = parse_xml(host.run(f"virsh dumpxml {guest.id}")).find(f"devices/disk[serial='{guest.volume.id}']/alias")
    command = f'qemu-io -d {alias.get("name")} "write -P {byte} {start_mb}M {size_mb}M"'
    host.run(f"virsh qemu-monitor-command {guest.id} --hmp '{command}'")


def volume_file(cloud, volume):
    return cloud.volumes / f"{volume.id}.raw"


def assert_holds(file, byte, disk_format="raw"):
    run("qemu-io", "-r", "--force-share", "-f", disk_format, "-c", f"read -P {byte} 0 {DATA_MB}M", file)


def remove(copy):
    """Delete a restored server and its volume. The volume folder has room for only a few."""
    cloud, (volume,) = copy.cloud, Volume.of(copy)
    cloud.delete(copy.id)
    cloud.wait_gone(copy.id)
    volume.wait("available")
    cloud.client.delete(volume.url).raise_for_status()
    volume.wait("gone")


@contextmanager
def download(guest):
    with guest.cloud.client.stream("GET", f"{guest.cloud.url}{J}/servers/{guest.id}/archive?volumes=true") as response:
        assert response.status_code == 200, response.read()
        yield response


@contextmanager
def with_free_space(cloud, free_mb):
    status = os.statvfs(cloud.volumes)
    used_mb = (status.f_blocks - status.f_bfree) * status.f_frsize // MIB
    run("mount", "-o", f"remount,size={used_mb + free_mb}M", cloud.volumes)
    try:
        yield
    finally:
        run("mount", "-o", "remount,size=8G", cloud.volumes)


@pytest.mark.ci
def test_the_archive_shows_the_instant_at_which_it_began(cloud, guest, tmp_path):
    with download(guest) as response:
        write(guest, 2)
        for member, data in archive.Reader(response.iter_bytes()).members():
            (tmp_path / member.role).write_bytes(b"".join(data))
    assert_holds(tmp_path / "volume", 1, "qcow2")
    assert_holds(volume_file(cloud, guest.volume), 2)
    run("qemu-img", "compare", "--force-share", tmp_path / "root", guest.disk)


def test_the_download_ends_before_its_scratch_file_fills_the_disk(cloud, guest):
    with with_free_space(cloud, 112), download(guest) as response:
        for start_mb in range(0, DATA_MB, 8):
            write(guest, 2, start_mb, 8)
        with pytest.raises(httpx.RemoteProtocolError):
            response.read()
    assert "is free in" in condition_of(guest)["interruption"]
    assert cloud.host.run(f"virsh domstate {guest.id}").strip() == "running"
    assert_holds(volume_file(cloud, guest.volume), 2)


def test_a_kill_leaves_a_job_that_the_next_start_ends(cloud, guest):
    with download(guest):
        cloud.kill()
    write(guest, 2)
    assert has_libvirt_job(guest)
    cloud.start()
    assert guest.wait_stable() == "ACTIVE"
    assert_holds(volume_file(cloud, guest.volume), 2)


def test_a_stop_of_the_service_ends_the_job(cloud, guest):
    with download(guest):
        cloud.stop()
    try:
        assert not has_libvirt_job(guest)
    finally:
        cloud.start()


def test_a_restart_of_libvirt_does_not_disturb_the_download(cloud, guest):
    with download(guest) as response:
        cloud.host.stop_libvirtd()
        archive.Reader(response.iter_bytes()).verify()
    cloud.host.start_libvirtd()


def test_a_pause_goes_with_a_backup_and_an_extension_ends_it(cloud, guest):
    with download(guest) as response:
        assert [guest.do("pause"), guest.do("unpause"), has_libvirt_job(guest)] == ["PAUSED", "ACTIVE", True]
        headers = {"OpenStack-API-Version": "volume 3.42"}
        cloud.client.post(f"{guest.volume.url}/action", json={"os-extend": {"new_size": 2}}, headers=headers)
        cloud.until(lambda: volume_file(cloud, guest.volume).stat().st_size == 2048 * MIB, "the volume has grown")
        with pytest.raises(httpx.RemoteProtocolError):
            response.read()
    assert "its devices changed" in condition_of(guest)["interruption"]


def test_a_restore_leaves_nothing_after_a_full_disk_or_a_kill(cloud, guest):
    with download(guest) as response:
        content = response.read()
    with with_free_space(cloud, 50):
        assert "keeps a reserve" in restore_as_new(cloud, content).text

    def interrupted(fault):
        yield content[: len(content) // 3]
        cloud.until(lambda: list(cloud.volumes.glob(".upload*/*/disk")), "the volume is arriving")
        fault()
        yield content[len(content) // 3 :]

    with ExitStack() as full:
        response = restore_as_new(cloud, interrupted(lambda: full.enter_context(with_free_space(cloud, 30))))
    assert "could not store" in response.text
    assert leftovers(cloud.state) == []
    with pytest.raises(httpx.TransportError):
        restore_as_new(cloud, interrupted(cloud.kill))
    cloud.start()

    copy = Guest(cloud, restore_as_new(cloud, content).raise_for_status().json()["import"]["id"])
    assert (copy.wait_stable(), guest.wait_stable()) == ("ACTIVE", "ACTIVE")
    assert_holds(volume_file(cloud, Volume.of(copy)[0]), 1)
    run("qemu-img", "compare", "--force-share", copy.disk, guest.disk)
    remove(copy)


@pytest.mark.parametrize("is_known", [True, False], ids=["the saved server's image", "an image of its disk"])
def test_a_restored_server_has_an_image_to_be_rebuilt_from(cloud, guest, is_known):
    with download(guest) as response:
        content = response.read()
    response = restore_as_new(cloud, content, origin=guest.id if is_known else str(uuid4()))
    copy = Guest(cloud, response.raise_for_status().json()["import"]["id"])
    assert copy.wait_stable() == "ACTIVE"
    assert_holds(volume_file(cloud, Volume.of(copy)[0]), 1)
    run("qemu-img", "compare", "--force-share", copy.disk, guest.disk)
    image = cloud.show(copy.id)["image"]["id"]
    assert (image == cloud.show(guest.id)["image"]["id"]) == is_known
    assert copy.do("rebuild", {"imageRef": image}) == "ACTIVE"
    remove(copy)


def test_a_stopped_guest_gives_the_same_files_as_a_running_one(cloud, guest):
    def files():
        with download(guest) as response:
            return {member.name: b"".join(data) for member, data in archive.Reader(response.iter_bytes()).members()}

    running = files()
    cloud.host.run(f"virsh destroy {guest.id}")
    cloud.wait(guest.id, "SHUTOFF")
    fingerprint = condition_of(guest)["fingerprint"]
    assert files() == running
    assert condition_of(guest)["fingerprint"] == fingerprint is not None
    assert guest.do("os-start") == "ACTIVE"


def test_a_guest_that_an_unwatched_job_has_paused_resumes_without_an_error(cloud):
    linux = small_linux()
    files = {"kernel_id": upload(cloud, "aki", linux.kernel.read_bytes())}
    files["ramdisk_id"] = upload(cloud, "ari", linux.initrd.read_bytes())
    image = upload(cloud, "raw", bytes(MIB), os_command_line=COMMAND_LINE, **files)
    user_data = base64.b64encode(WRITER.encode()).decode()
    volume = Volume.create(cloud, imageRef=upload(cloud, "raw", b"1" * DATA_MB * MIB))
    request = {"imageRef": image, "user_data": user_data, "block_device_mapping_v2": [volume.mapping()]}
    writer = Guest(cloud, cloud.boot(cloud.flavor("linux", {}, ram=256), **request))
    assert writer.wait_stable() == "ACTIVE"
    console = writer.disk.with_name("console.log")

    def writes():
        return console.read_bytes().count(b"wrote ")

    cloud.until(writes, "the guest writes", back_off=True)
    with download(writer):
        cloud.kill()
    with with_free_space(cloud, 1):
        cloud.until(lambda: "paused" in cloud.host.run(f"virsh domstate {writer.id}"), "it is paused", back_off=True)
        before = writes()
        cloud.start()
        cloud.until(lambda: writes() > before + 2, "the guest writes again", back_off=True)
    assert b"write failed" not in console.read_bytes()
    assert not has_libvirt_job(writer)
    assert cloud.wait(writer.id, "ACTIVE")
