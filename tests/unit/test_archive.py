"""The export file is an ordinary tar archive, and any change to it is refused."""

import io
import json
import subprocess
import tarfile

import pytest

from jetbridge.formats import archive
from jetbridge.formats.archive import BadExport, ExportedVolume, Reader
from tests.unit.archives import ROOT, export_bytes

NVRAM = ({"name": "nvram.fd", "role": "nvram"}, b"variables")
SMALL_EXPORT = export_bytes(ROOT, NVRAM, description="Größe ✓")


@pytest.mark.parametrize("size", [1, 511, 513, 1 << 20])
def test_the_reader_returns_the_files_however_the_stream_is_cut(size):
    reader = Reader(SMALL_EXPORT[start : start + size] for start in range(0, len(SMALL_EXPORT), size))
    assert reader.manifest.description == "Größe ✓"
    assert [b"".join(data) for _, data in reader.members()] == [ROOT[1], NVRAM[1]]


def test_tar_reads_it():
    with tarfile.open(fileobj=io.BytesIO(SMALL_EXPORT)) as tar:
        assert tar.getnames() == ["manifest.json", "root.raw", "nvram.fd", "XXH128SUMS"]
        assert json.load(tar.extractfile("manifest.json"))["flavor"]["vcpus"] == 1


def test_every_truncation_is_refused():
    for length in range(0, len(SMALL_EXPORT), 7):
        with pytest.raises(BadExport, match=r"truncated|not a server export"):
            Reader([SMALL_EXPORT[:length]]).verify()


def test_every_changed_byte_is_refused():
    for place in range(len(SMALL_EXPORT)):
        if place % 512 in (154, 155):  # tar ignores what follows the digits of a header's checksum
            continue
        with pytest.raises(BadExport):
            Reader([SMALL_EXPORT[:place], bytes([SMALL_EXPORT[place] ^ 1]), SMALL_EXPORT[place + 1 :]]).verify()


def test_data_after_the_end_is_refused():
    with pytest.raises(BadExport, match="other data at its end"):
        Reader([SMALL_EXPORT, b"\0"]).verify()


@pytest.mark.parametrize(
    ("files", "reason"),
    [
        ((NVRAM,), "one boot disk"),
        ((ROOT, ({"name": "b", "role": "root"}, b"")), "one file of each role"),
        ((ROOT, ({"name": "b", "role": "base"}, b"")), "qcow2 root disk over its base"),
        ((ROOT, ({"name": "b", "role": "volume"}, b"")), "size of each volume"),
        (
            (ROOT, ({"name": "b", "role": "volume", "volume": ExportedVolume(name="b", size_gb=1, boot=True)}, b"")),
            "one boot disk",
        ),
    ],
)
def test_an_inconsistent_manifest_is_refused(files, reason):
    with pytest.raises(BadExport, match=reason):
        Reader([export_bytes(*files)])


def test_a_later_format_asks_for_an_upgrade():
    with pytest.raises(BadExport, match=r"format 2.*Upgrade"):
        Reader([export_bytes(ROOT, format=2)])


def test_qemu_opens_the_unpacked_disk_and_an_import_follows_no_backing_name(tmp_path):
    def qemu(*command):
        return subprocess.run(command, cwd=tmp_path, check=True, capture_output=True, text=True).stdout

    (base := tmp_path / "the-hosts-image").write_bytes(b"b" * 131072)
    qemu("qemu-img", "create", "-f", "qcow2", "-b", base, "-F", "raw", "overlay")
    qemu("qemu-io", "-c", "write -P 0x67 0 64k", "overlay")
    overlay = ({"name": "root.qcow2", "role": "root", "disk_format": "qcow2"}, (tmp_path / "overlay").read_bytes())
    data = export_bytes(({"name": "base.raw", "role": "base"}, base.read_bytes()), overlay)
    assert b"the-hosts-image" not in data
    base.unlink()
    (tmp_path / "vm.tar").write_bytes(data)
    qemu("tar", "xf", "vm.tar")
    qemu("qemu-img", "convert", "-O", "raw", "root.qcow2", "flat")
    assert (tmp_path / "flat").read_bytes() == b"g" * 65536 + b"b" * 65536
    (tmp_path / "imported").write_bytes(b"".join(archive.with_backing([overlay[1]], "")))
    assert "backing-filename" not in json.loads(qemu("qemu-img", "info", "--output=json", "imported"))
