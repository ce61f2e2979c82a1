"""Exports of real qcow2 disks and firmware state, imported into a fresh installation."""

import filecmp
import subprocess

import pytest

from jetbridge.image.tiny import tiny_disk
from lab.private_host import private_host
from tests.guest.clouds import RealCloud
from tests.guest.commands import JETBRIDGE, jetbridge
from tests.guest.two_hosts import upload
from tests.system.support.moves import Guest
from tests.system.support.volumes import Volume
from tests.unit.archives import export_bytes

SIZE = {"ram": 128, "disk": 1, "OS-FLV-EXT-DATA:ephemeral": 1}
FILL_BYTES = {"root.qcow2": "0x72", "ephemeral.qcow2": "0x65"}


def running_cloud(host):
    cloud = RealCloud(host)
    cloud.deadline = 300
    cloud.start()
    cloud.host, cloud.small = host, cloud.flavor("small", {}, **SIZE)
    yield cloud
    cloud.stop()


@pytest.fixture(scope="module")
def source(host):
    yield from running_cloud(host)


@pytest.fixture(scope="module")
def destination():
    with private_host() as host:
        yield from running_cloud(host)


def folder(cloud, uuid):
    return cloud.state / "instances" / cloud.show(uuid)["OS-EXT-SRV-ATTR:instance_name"]


def volume_file(cloud, volume):
    return cloud.state / "volumes" / f"{volume.id}.raw"


def power(cloud, uuid, action, status):
    cloud.act(uuid, action)
    cloud.wait(uuid, status)


def qemu(*command):
    return subprocess.run(command, check=True, capture_output=True, text=True).stdout


@pytest.mark.parametrize("running", [False, True])
def test_the_imported_disks_equal_the_exported_ones(source, destination, tmp_path, running):
    (raw := tmp_path / "raw").write_bytes(tiny_disk().ljust(4 << 20, b"i"))
    qemu("qemu-img", "convert", "-c", "-f", "raw", "-O", "qcow2", raw, tmp_path / "image")
    image = upload(source, "qcow2", (tmp_path / "image").read_bytes(), os_shutdown_timeout="0")
    server = source.wait(source.boot(source.small, imageRef=image), "ACTIVE")["id"]
    power(source, server, "os-stop", "SHUTOFF")
    for name, mark in FILL_BYTES.items():
        qemu("qemu-io", "-c", f"write -P {mark} 900M 1M", "-c", "write -z 1M 1M", folder(source, server) / name)
    (volume := Volume.create(source)).attach(Guest(source, server)).raise_for_status()
    qemu("qemu-io", "-f", "raw", "-c", "write -P 0x76 500M 1M", volume_file(source, volume))
    if running:
        power(source, server, "os-start", "ACTIVE")

    files = jetbridge(source, ["export", server, tmp_path / "vm.tar", "--volumes", "--json"])["files"]
    assert [each["role"] for each in files] == ["base", "root", "ephemeral", "volume"][running:]
    assert files[-1]["size"] < 4 << 20
    assert source.wait(server, "ACTIVE", "SHUTOFF")["status"] == ("ACTIVE" if running else "SHUTOFF")
    copy = jetbridge(destination, ["import", tmp_path / "vm.tar", "--json"])["id"]
    log = folder(destination, copy) / "console.log"
    destination.until(lambda: log.read_bytes(), "the imported guest boots")
    for name in FILL_BYTES:
        qemu("qemu-img", "compare", "--force-share", folder(source, server) / name, folder(destination, copy) / name)
    (restored,) = Volume.of(Guest(destination, copy))
    assert filecmp.cmp(volume_file(source, volume), volume_file(destination, restored), shallow=False)
    assert not list(folder(source, server).glob(".staging-*"))
    destination.remove({"id": copy})
    destination.until(
        lambda: not destination.sql("SELECT * FROM imported_images"), "the images are deleted", back_off=True
    )
    assert destination.audit() == {}


@pytest.mark.parametrize(
    ("options", "reason"),
    [(("-b", "{secret}", "-F", "raw"), "backing file"), (("-o", "data_file={secret}.data"), "another file")],
)
def test_a_disk_that_names_a_file_of_the_host_is_refused(destination, tmp_path, options, reason):
    (secret := tmp_path / "secret").write_bytes(bytes(512))
    qemu(
        "qemu-img", "create", "-f", "qcow2", *(each.format(secret=secret) for each in options), tmp_path / "disk", "1M"
    )
    root = {"name": "root.qcow2", "role": "root", "disk_format": "qcow2"}
    (tmp_path / "vm.tar").write_bytes(export_bytes((root, (tmp_path / "disk").read_bytes())))
    assert reason in jetbridge(destination, ["import", tmp_path / "vm.tar"], fails=True)
    assert destination.sql("SELECT * FROM imported_images") == []


def test_a_disk_that_is_larger_than_its_manifest_says_is_refused(destination, tmp_path):
    qemu("qemu-img", "create", "-f", "qcow2", tmp_path / "disk", "50G")
    root = {"name": "root.qcow2", "role": "root", "disk_format": "qcow2"}
    data = export_bytes(({"name": "base.raw", "role": "base"}, tiny_disk()), (root, (tmp_path / "disk").read_bytes()))
    (tmp_path / "vm.tar").write_bytes(data)
    assert "has 50 GiB" in jetbridge(destination, ["import", tmp_path / "vm.tar"], fails=True)
    assert destination.sql("SELECT uuid FROM instances WHERE deleted = 0") == []


def test_a_libvirt_guest_is_copied_with_its_firmware_state_and_left_untouched(source, tmp_path):
    host = source.host
    (host.folder / "own.xml").write_text(
        f"""<domain type='qemu'><name>own</name><memory unit='MiB'>128</memory>
        <os firmware='efi'><type machine='q35'>hvm</type></os><features><acpi/></features><devices>
        <disk type='file'><driver type='raw'/><source file='{host.folder}/own.raw'/><target dev='sda' bus='sata'/></disk>
        <tpm model='tpm-crb'><backend type='emulator' version='2.0'/></tpm></devices></domain>"""
    )
    # The guest has written a qcow2 header to its raw disk. Probing would follow it to the host's file.
    host.run("qemu-img create -f qcow2 -b /etc/hostname -F raw own.raw 1M; truncate -s 2M own.raw")
    host.run("virsh define own.xml; virsh start --paused own")
    command = f"{JETBRIDGE} export --libvirt own {host.folder}/own.tar"
    assert "not shut off" in host.run(f"{command} 2>&1 || true")
    host.run("virsh destroy own")
    state = (
        "virsh dumpxml own; cksum own.raw /var/lib/libvirt/qemu/nvram/own_VARS.fd /var/lib/libvirt/swtpm/*/tpm2/tpm*"
    )
    before = host.run(state)
    host.run(command)
    assert host.run(state) == before
    assert host.run("tar tf own.tar").split()[1:-1] == ["root.qcow2", "nvram.fd", "tpm.saved"]
    host.run("tar xf own.tar root.qcow2; qemu-img compare -f raw -F qcow2 own.raw root.qcow2")
    copy = jetbridge(source, ["import", host.folder / "own.tar", "--flavor", source.small, "--json"])["id"]
    assert all(each in host.run(f"virsh dumpxml {copy}") for each in ("bus='sata'", "tpm-crb", "pflash"))
