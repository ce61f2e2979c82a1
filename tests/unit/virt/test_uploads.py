"""A host receives real disk files. qemu-img checks the results."""

import os
import random
import shutil
import socket
import subprocess
import uuid
from pathlib import PosixPath

import pytest
import xxhash

from jetbridge.model.space import GIB, MIB
from jetbridge.model.upload import Receipt, UploadedDisk
from jetbridge.virt.folders import GuestFolders
from jetbridge.virt.libvirt.disks import QcowDisks
from jetbridge.virt.libvirt.uploads import QcowUploads
from jetbridge.virt.libvirt.volumes import RawVolumes
from jetbridge.virt.ordered_qcow2 import CLUSTER, OrderedQcow2, raw_extents
from jetbridge.virt.relay import connect_to

KEY, VOLUME = str(uuid.UUID(int=1)), str(uuid.UUID(int=2))


class Host:
    def __init__(self, folder):
        self.folder, self.disks = folder, QcowDisks(GuestFolders(PosixPath(folder, "instances"), "h1"), None)
        self.volumes = RawVolumes(self.disks, None)
        self.uploads = QcowUploads(self.disks, self.volumes)
        self.root = self.disks.root_disk(f".{KEY}")

    def connect(self, role, size, disk_format="qcow2", size_gb=1, min_free_mb=0, **fields):
        disk = UploadedDisk(role, disk_format, size, size_gb, VOLUME if role == "volume" else None, **fields)
        return connect_to("127.0.0.1", *self.uploads.relay(KEY, disk, min_free_mb, "127.0.0.1"))

    def send(self, role, content, cut=0, **options):
        with self.connect(role, len(content), **options) as api:
            api.sendall((content + xxhash.xxh3_128_digest(content))[: -cut or None])
            api.shutdown(socket.SHUT_WR)
            return Receipt.model_validate_json(api.makefile("rb").readline())

    def files(self):
        return [each for each in self.folder.rglob("*") if each.is_file() and each.name != ".folder-id"]


@pytest.fixture
def host(tmp_path):
    return Host(tmp_path / "state")


def qemu_img(*arguments):
    subprocess.run(["qemu-img", *arguments], check=True, capture_output=True)


def raw_disk(path, size):
    """Write a sparse file with data at both ends and in the middle."""
    seeded = random.Random(size)
    with path.open("wb") as file:
        file.truncate(size)
        for offset in (0, size // 2 - 70_000, size - 200_000):
            os.pwrite(file.fileno(), seeded.randbytes(200_000), offset)
    return path


def ordered(raw):
    with raw.open("rb") as source:
        return b"".join(OrderedQcow2(raw.stat().st_size, raw_extents(raw)).chunks(source))


def converted(raw, *options):
    qemu_img("convert", *options, "-f", "raw", "-O", "qcow2", raw, target := raw.with_name("converted"))
    return target.read_bytes()


def test_an_ordered_volume_of_two_terabytes_is_unpacked_without_qemu(host, tmp_path, monkeypatch):
    raw = raw_disk(tmp_path / "raw", 2048 * GIB)
    with monkeypatch.context() as patch:
        patch.setenv("PATH", os.devnull)
        assert host.send("volume", ordered(raw), size_gb=2048) == Receipt()
    host.uploads.take_volume(KEY, VOLUME, 2049)
    assert host.volumes.size_gb(VOLUME) == 2049
    assert host.volumes.allocated(VOLUME) < 2 * MIB
    qemu_img("compare", "-f", "raw", "-F", "raw", raw, host.volumes.path(VOLUME))
    host.uploads.discard(KEY)
    assert host.files() == [host.volumes.path(VOLUME)]


def test_an_ordered_root_disk_is_kept_as_it_is(host, tmp_path):
    content = ordered(raw_disk(tmp_path / "raw", GIB))
    assert host.send("root", content) == Receipt()
    assert host.root.read_bytes() == content
    assert host.uploads.complete() == [KEY]


@pytest.mark.parametrize("role", ["root", "volume"])
@pytest.mark.parametrize("form", ["unordered", "compressed", "raw"])
def test_any_other_file_is_rewritten(host, tmp_path, role, form):
    raw = raw_disk(tmp_path / "raw", 4 * MIB)
    content = raw.read_bytes() if form == "raw" else converted(raw, *["-c"] * (form == "compressed"))
    assert host.send(role, content, disk_format="raw" if form == "raw" else "qcow2") == Receipt()
    if role == "volume":
        host.uploads.take_volume(KEY, VOLUME, 1)
    result = ("qcow2", host.root) if role == "root" else ("raw", host.volumes.path(VOLUME))
    qemu_img("compare", "-f", "raw", "-F", result[0], raw, result[1])


def test_an_older_archives_root_disk_is_merged_with_its_base(host, tmp_path):
    base, overlay = raw_disk(tmp_path / "raw", 4 * MIB), tmp_path / "overlay"
    qemu_img("create", "-f", "qcow2", "-b", base, "-F", "raw", overlay, "8M")
    subprocess.run(
        ["qemu-io", "-c", "write -P 7 1M 1M", "-c", "write -z 0 64k", overlay], check=True, capture_output=True
    )
    qemu_img("rebase", "-u", "-b", "", unnamed := shutil.copy(overlay, tmp_path / "unnamed"))
    assert host.send("base", converted(base)) == Receipt()
    assert host.send("root", unnamed.read_bytes(), base_format="qcow2") == Receipt()
    qemu_img("compare", overlay, host.root)
    assert {each.name for each in host.files()} == {".upload", "root.qcow2"}


@pytest.mark.parametrize(
    ("options", "reason"),
    [
        (("-b", "{}", "-F", "raw"), "backing file"),
        (("-o", "data_file={}.data"), "not a safe qcow2"),
        ((), "only 1 GiB"),
    ],
)
def test_a_disk_that_names_a_file_or_is_too_large_is_refused(host, tmp_path, options, reason):
    other = raw_disk(tmp_path / "other", MIB)
    size = "1M" if options else "2G"
    qemu_img("create", "-f", "qcow2", *(each.format(other) for each in options), tmp_path / "disk", size)
    receipt = host.send("root", (tmp_path / "disk").read_bytes())
    assert receipt.is_invalid
    assert reason in receipt.error
    assert host.files() == []


def test_an_ordered_disk_with_changed_metadata_never_reaches_a_guest_as_it_is(host, tmp_path):
    content, seeded = ordered(raw_disk(tmp_path / "raw", GIB)), random.Random(1)
    in_header = [8, 15, 23, 31, 35, 39, 63, 79]
    for place in (*in_header, *(cluster * CLUSTER + seeded.randrange(32) for cluster in range(1, 6))):
        changed = bytearray(content)
        changed[place] ^= 0x14
        if host.send("root", bytes(changed)) == Receipt():
            assert host.root.read_bytes() != changed
            qemu_img("check", host.root)
        host.uploads.discard(KEY)


def test_an_ordered_disk_that_is_too_large_or_cut_is_refused(host, tmp_path):
    content = ordered(raw_disk(tmp_path / "raw", 2 * GIB))
    assert "only 1 GiB" in host.send("volume", content).error
    for cut in (1, 100_000, len(content)):
        assert "ended early" in host.send("volume", content, cut=cut, size_gb=2).error
    assert host.files() == []


def test_an_upload_leaves_the_reserve_and_is_then_discarded_whole(host, tmp_path):
    content = ordered(raw_disk(tmp_path / "raw", GIB))
    assert host.send("root", content) == Receipt()
    receipt = host.send("volume", content, min_free_mb=1 << 30)
    assert ("keeps a reserve" in receipt.error, receipt.is_invalid) == (True, False)
    assert host.files() == []
