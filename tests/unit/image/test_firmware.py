"""The format and the firmware of an image, found without qemu-img. qemu-img only writes the test files."""

import io
import random

import pycdlib
import pytest

from jetbridge.formats.qcow2 import read_disk
from jetbridge.image.firmware import firmware_of
from jetbridge.image.formats import detect
from tests.unit.image.partitions import BIOS_BOOT, ESP, as_qcow2, gpt_disk

LINUX = "0fc63daf-8483-4772-8e79-3d69d8477de4"


@pytest.mark.parametrize(
    ("disk", "firmware"),
    [
        (gpt_disk(LINUX, ESP), "uefi"),
        (gpt_disk(ESP, LINUX, boot_code=b"\x33\xc0"), "uefi"),
        (gpt_disk(BIOS_BOOT, ESP, LINUX), "uefi"),
        (gpt_disk(BIOS_BOOT, ESP, LINUX, boot_code=b"\xeb\x63"), "bios"),
        (b"\xeb\x63".ljust(510, b"\0") + b"\x55\xaa", "bios"),
        (gpt_disk(LINUX), None),
    ],
    ids=["UEFI", "Windows", "GRUB not installed", "both", "MBR", "data"],
)
def test_uefi_is_chosen_only_where_bios_cannot_boot(tmp_path, disk, firmware):
    (raw := tmp_path / "disk").write_bytes(disk)
    qcow2 = as_qcow2(raw, "-c")
    assert [(detect(path), firmware_of(path, detect(path))) for path in (raw, qcow2)] == [
        ("raw", firmware),
        ("qcow2", firmware),
    ]


@pytest.mark.parametrize(("platform", "firmware"), [(0, "bios"), (0xEF, "uefi")])
def test_an_iso_is_judged_by_its_boot_catalog(tmp_path, platform, firmware):
    iso = pycdlib.PyCdlib()
    iso.new()
    iso.add_fp(io.BytesIO(bytes(2048)), 2048, "/BOOT.;1")
    iso.add_eltorito("/BOOT.;1", platform_id=platform)
    iso.write(str(path := tmp_path / "disk"))
    assert (detect(path), firmware_of(path, "iso")) == ("iso", firmware)


@pytest.mark.parametrize("options", [[], ["-c"], ["-c", "-o", "cluster_size=512"], ["-o", "compat=0.10"]], ids=str)
def test_qcow2_reads_equal_the_raw_disk(tmp_path, options):
    rng = random.Random(1)
    data = b"".join(rng.choice([bytes(70_000), rng.randbytes(70) * 1000]) for _ in range(8))
    (raw := tmp_path / "disk").write_bytes(data)
    with as_qcow2(raw, *options).open("rb") as file:
        for offset in rng.sample(range(len(data) - 9000), 40):
            assert read_disk(file, "qcow2", offset, 9000) == data[offset : offset + 9000]


def test_a_damaged_or_unsupported_image_gives_no_error(tmp_path):
    (raw := tmp_path / "disk").write_bytes(gpt_disk(ESP))
    assert firmware_of(as_qcow2(raw, "-o", "extended_l2=on"), "qcow2") is None
    rng, whole = random.Random(2), as_qcow2(raw, "-o", "cluster_size=512").read_bytes()
    for _ in range(300):
        damaged = bytearray(whole)
        for at in rng.sample(range(len(whole)), 30):
            damaged[at] = rng.randrange(256)
        raw.write_bytes(damaged)
        assert firmware_of(raw, "qcow2") in ("bios", "uefi", None)
