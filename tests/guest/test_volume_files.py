"""Local volumes as real files, in a configured folder, under real libvirt and qemu-img."""

import base64
import subprocess

import httpx
import pytest

from jetbridge.config.settings import Settings
from jetbridge.model.space import GIB
from jetbridge.service.allinone import AllInOne
from lab.small_linux import COMMAND_LINE, small_linux
from tests.guest.two_hosts import upload
from tests.system.support.block_storage import BlockStorage
from tests.system.support.cloud import Cloud

pytestmark = pytest.mark.timeout(900)


@pytest.fixture(scope="module")
def storage(host):
    (host.folder / "other disk").mkdir(0o711)
    settings = Settings(virt_type="qemu", host="h1", connection_uri=host.uri, volume_dir=host.folder / "other disk")
    cloud = Cloud(host.folder, settings)
    cloud.service, cloud.deadline = AllInOne(settings, None, cloud.state, port=0), 300
    cloud.url = cloud.service.start()
    try:
        headers = {"OpenStack-API-Version": "compute 2.96"}
        cloud.client = httpx.Client(base_url=f"{cloud.url}/compute/v2.1", headers=headers, timeout=cloud.deadline)
        cloud.wait_hosts_reported()
        yield BlockStorage(cloud)
    finally:
        cloud.stop()


def file_of(storage, key):
    return storage.cloud.settings.volume_dir / f"{key}.raw"


def head(storage, key, count):
    with file_of(storage, key).open("rb") as file:
        return file.read(count)


def test_a_qcow2_image_becomes_a_sparse_private_raw_file(storage, tmp_path):
    (tmp_path / "raw").write_bytes(b"system".ljust(1024**2, b"\0"))
    subprocess.run(["qemu-img", "convert", "-f", "raw", "-O", "qcow2", "raw", "image"], cwd=tmp_path, check=True)
    volume = storage.create(2, imageRef=upload(storage.cloud, "qcow2", (tmp_path / "image").read_bytes()))
    status = file_of(storage, volume).stat()
    assert (head(storage, volume, 6), status.st_size, status.st_mode & 0o777) == (b"system", 2 * GIB, 0o600)
    assert status.st_blocks * 512 <= 1024**2
    storage.delete(volume)
    assert head(storage, storage.create(2), 1024**2) == bytes(1024**2)


def test_a_header_that_a_guest_wrote_is_only_data(storage, tmp_path):
    (tmp_path / "secret").write_bytes(b"of the host".ljust(1024**2, b"\0"))
    command = ["qemu-img", "create", "-f", "qcow2", "-F", "raw", "-b", tmp_path / "secret", tmp_path / "header"]
    subprocess.run(command, check=True, capture_output=True)
    header, volume = (tmp_path / "header").read_bytes(), storage.create()
    with file_of(storage, volume).open("r+b") as file:
        file.write(header)
    copy = storage.create(2, snapshot_id=storage.snapshot(volume))
    storage.extend(volume, 2)
    storage.wait(volume)
    for each in (volume, copy):
        assert (head(storage, each, len(header)), file_of(storage, each).stat().st_size) == (header, 2 * GIB)


@pytest.mark.ci
def test_a_volume_becomes_an_image_and_a_header_that_a_guest_wrote_reads_no_file_of_the_host(storage, tmp_path):
    (tmp_path / "secret").write_bytes(b"of the host".ljust(1024**2, b"\0"))
    command = ["qemu-img", "create", "-f", "qcow2", "-F", "raw", "-b", tmp_path / "secret", tmp_path / "header"]
    subprocess.run(command, check=True, capture_output=True)
    header, volume = (tmp_path / "header").read_bytes(), storage.create()
    with file_of(storage, volume).open("r+b") as file:
        file.write(header)
    image = storage.upload(volume, disk_format="qcow2")
    assert "fault" not in storage.wait(volume)
    shown = storage.image(image)
    assert (shown["disk_format"], shown["virtual_size"], shown["size"] < 1024**2) == ("qcow2", GIB, True)
    assert head(storage, storage.create(imageRef=image), len(header)) == header
    assert not list(storage.cloud.settings.volume_dir.glob(".staging-*"))


def test_a_raw_image_is_read_from_the_volume_and_inspected(storage):
    volume = storage.create()
    for start, fault in ((b"system", None), (b"QFI\xfb\0\0\0\3", "does not match its content")):
        with file_of(storage, volume).open("r+b") as file:
            file.write(start)
        image = storage.upload(volume)
        shown = storage.wait(volume)
        if fault:
            assert fault in shown["fault"]
            assert storage.image(image) is None
        else:
            assert (storage.image(image)["size"], head(storage, storage.create(imageRef=image), 6)) == (GIB, start)


def test_a_running_guests_volume_is_copied_and_is_not_deleted_under_it(storage):
    cloud, linux, volume = storage.cloud, small_linux(), storage.create()
    kernel, ramdisk = upload(cloud, "aki", linux.kernel.read_bytes()), upload(cloud, "ari", linux.initrd.read_bytes())
    image = upload(cloud, "raw", bytes(4096), kernel_id=kernel, ramdisk_id=ramdisk, os_command_line=COMMAND_LINE)
    server = cloud.boot(
        cloud.flavor("small", {}, ram=256),
        imageRef=image,
        user_data=base64.b64encode(b"echo results | dd of=/dev/sda conv=fsync && echo data: written").decode(),
        block_device_mapping_v2=[{"uuid": volume, "source_type": "volume", "destination_type": "volume"}],
    )
    assert cloud.wait(server, "ACTIVE", "ERROR").get("fault") is None
    [log] = cloud.state.glob("instances/*/console.log")
    cloud.until(lambda: "data: written" in log.read_text(), "the guest has written", log.read_text)
    snapshot = storage.snapshot(volume, force=True)
    assert (head(storage, snapshot, 8), file_of(storage, snapshot).stat().st_size) == (b"results\n", GIB)
    storage.delete(snapshot, "snapshot")

    for table in ("volume_attachments", "block_devices"):  # as after a restore of an older database
        cloud.execute_sql(f"DELETE FROM {table}")
    storage.ok("DELETE", f"/volumes/{volume}")
    cloud.until(lambda: server in storage.show(volume).get("fault", ""), "the delete waits for the guest")
    assert head(storage, volume, 8) == b"results\n"
    cloud.delete(server)
    cloud.wait_gone(server)
    cloud.service.agents["h1"].periodic()
    storage.wait_gone(volume)
    assert not list(cloud.settings.volume_dir.glob(f"*{volume}*"))
