"""On real libvirt, a stop, a kill or a power cut leaves no backup job and no false success."""

import shutil
import subprocess
from concurrent.futures import ThreadPoolExecutor
from contextlib import ExitStack, closing, contextmanager, suppress

import httpx
import libvirt
import pytest

from lab.private_host import private_host
from tests.guest.clouds import KillableRealCloud, has_libvirt_job
from tests.kill.results import check_results
from tests.system.support.moves import post


@pytest.fixture(scope="module")
def cloud(host):
    cloud = KillableRealCloud(host)
    cloud.start()
    yield cloud
    cloud.stop()


@pytest.fixture(scope="module")
def guest(cloud):
    """A running guest with enough data that its backup job can be caught. Zeros keep the snapshots small."""
    guest = cloud.booted(cloud.image())
    cloud.host.run(
        f"virsh destroy {guest.id}; qemu-io -t unsafe -c 'write -P 0 8M 512M' {guest.disk}; virsh start {guest.id}"
    )
    cloud.update_resources(cloud.ask(host_name))
    assert guest.wait_stable() == "ACTIVE"
    return guest


def host_name(service):
    return service.host_name


def snapshot(guest):
    return post(guest.cloud, f"/compute/v2.1/servers/{guest.id}/action", {"createImage": {"name": "s"}})["image_id"]


@contextmanager
def slow_backup(guest):
    """Slow down the backup job that the block starts, so that it outlasts the test."""

    def throttle(domain):
        while guest.cloud.process is not None:
            with suppress(libvirt.libvirtError):
                if domain.blockJobInfo("vda"):
                    return domain.blockJobSetSpeed("vda", 1024, libvirt.VIR_DOMAIN_BLOCK_JOB_SPEED_BANDWIDTH_BYTES)
        return None

    with closing(libvirt.open(guest.cloud.host.uri)) as virt, ThreadPoolExecutor(1) as thread:
        throttled = thread.submit(throttle, virt.lookupByUUIDString(guest.id))
        try:
            yield
            throttled.result(guest.cloud.deadline)
        except BaseException:
            guest.cloud.kill()
            raise


def assert_succeeded(guest):
    assert (guest.wait_stable(), guest.message, has_libvirt_job(guest)) == ("ACTIVE", "", False)
    assert not list(guest.disk.parent.glob(".staging-*"))
    check_results(guest.cloud)


@pytest.mark.parametrize("how", [pytest.param("stopped", marks=pytest.mark.ci), "killed", "killed-and-file-deleted"])
def test_an_interrupted_snapshot_completes_and_the_next_one_works(cloud, guest, how):
    with slow_backup(guest):
        image = snapshot(guest)
    staging = next(guest.disk.parent.glob(".staging-*"))
    if how == "stopped":
        cloud.stop()
        cloud.host.run(f"timeout 120 sh -c 'until virsh domjobinfo {guest.id} | grep -q None; do sleep 0.1; done'")
    else:
        cloud.kill()
        assert has_libvirt_job(guest)
    if how == "killed-and-file-deleted":  # as earlier releases left it
        shutil.rmtree(staging)
    cloud.start()
    assert_succeeded(guest)
    second = snapshot(guest)
    assert_succeeded(guest)
    for each in (image, second):
        cloud.delete(cloud.booted(each).id)


def test_a_killed_export_fails_and_its_job_is_aborted(cloud, guest):
    with slow_backup(guest), suppress(httpx.TransportError):
        post(cloud, f"/jetbridge/v1/servers/{guest.id}/exports", {})
    cloud.kill()
    cloud.start()
    assert guest.wait_stable() == "ACTIVE"
    assert "interrupted the export" in guest.message
    cloud.until(lambda: not has_libvirt_job(guest), "the backup job has ended")
    assert not list(guest.disk.parent.glob(".staging-*"))


def test_the_job_of_another_program_is_named_and_left_alone(cloud, guest):
    host, scratch = cloud.host, "/var/lib/libvirt/images/nightly.qcow2"
    (host.folder / "backup.xml").write_text(
        f"""<domainbackup mode='pull'><server transport='unix' socket='/var/lib/libvirt/qemu/nightly.sock'/>
        <disks><disk name='vda' type='file'><scratch file='{scratch}'/></disk></disks></domainbackup>"""
    )
    host.run(f"mkdir -p /var/lib/libvirt/images; virsh backup-begin {guest.id} backup.xml")
    snapshot(guest)
    assert guest.wait_stable() == "ACTIVE"
    assert f"another program's backup job that writes to {scratch}" in guest.message
    check_results(cloud)
    assert has_libvirt_job(guest)
    host.run(f"virsh domjobabort {guest.id}")


def test_what_reported_success_survives_a_power_cut():
    """The state folder is on a loop device. A copy of the device's file lacks everything that was not synced."""

    def run(*command):
        subprocess.run(command, check=True)

    @contextmanager
    def running_on(disk):
        with ExitStack() as stack:
            run("mount", "-o", "loop,commit=600", disk, cloud.state)
            stack.callback(run, "umount", "--lazy", cloud.state)
            host.power_on()  # the host copies this machine's mounts when it starts
            stack.callback(host.power_off)
            cloud.start()
            stack.callback(cloud.kill)
            yield

    with private_host() as host:
        host.power_off()
        cloud, before, after = KillableRealCloud(host), host.folder / "before", host.folder / "after"
        run("mkfs.ext4", "-q", "-E", "nodiscard,lazy_journal_init", before, "16G")
        with running_on(before):
            guest = cloud.booted(cloud.image())
            image = snapshot(guest)
            assert_succeeded(guest)
            run("cp", "--sparse=always", before, after)
        with running_on(after):
            assert cloud.sql("SELECT kind, state FROM builds") == [("build", "done"), ("snapshot", "done")]
            assert guest.do("reboot", {"type": "HARD"}) == "ACTIVE"
            cloud.booted(image)


def test_a_nightly_backup_gives_way_to_a_snapshot_and_to_a_start(cloud, guest):
    archive = f"{cloud.url}/jetbridge/v1/servers/{guest.id}/archive"
    with cloud.client.stream("GET", archive) as response:
        snapshot(guest)
        assert (response.status_code, guest.wait_stable()) == (200, "ACTIVE")
        with pytest.raises(httpx.RemoteProtocolError):
            response.read()
    assert_succeeded(guest)

    cloud.host.run(f"virsh destroy {guest.id}")
    cloud.wait(guest.id, "SHUTOFF")
    with cloud.client.stream("GET", archive) as response:
        assert (response.status_code, guest.do("os-start")) == (200, "ACTIVE")
        write = 'qemu-io -d /machine/peripheral/virtio-disk0/virtio-backend "write 1M 512"'
        cloud.host.run(f"virsh qemu-monitor-command {guest.id} --hmp '{write}'")
        with pytest.raises(httpx.RemoteProtocolError):
            response.read()
