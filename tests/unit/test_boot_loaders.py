"""What a disk offers to each firmware, found without mounting it."""

import io
import random
import shutil
import subprocess

import pycdlib
import pytest

from jetbridge.formats.boot_loaders import boot_loaders
from jetbridge.model.firmware import BootLoaders, EfiLoader, boot_problem
from tests import boot_disks
from tests.boot_disks import ESP, LINUX, LOADER, SECTOR, cloud_disk, efi_partition, ext4, grub_script, partitioned

BOTH_WAYS = BootLoaders(EfiLoader.DEFAULT, boot_code=True, bios=True)


def inspected(folder, disk):
    (folder / "disk").write_bytes(disk)
    return boot_loaders((folder / "disk", "raw"))


def run(*command):
    subprocess.run(command, check=True, capture_output=True)


DISKS = {
    "cloud image": (cloud_disk(), EfiLoader.DEFAULT),
    "no partition": (boot_disks.BIOS_ONLY, EfiLoader.NO_PARTITION),
    "no partition table": (bytes(4096), EfiLoader.NO_PARTITION),
    "unformatted": (partitioned((ESP, b"")), EfiLoader.NONE),
    "empty": (boot_disks.EMPTY_ESP, EfiLoader.NONE),
    "loader of 0 bytes": (cloud_disk({"BOOT": {"BOOTX64.EFI": b""}}), EfiLoader.NONE),
    "only the vendor's loader": (cloud_disk({"DEBIAN": {"GRUBX64.EFI": LOADER}}), EfiLoader.NEEDS_ENTRY),
    "another architecture": (cloud_disk({"BOOT": {"BOOTAA64.EFI": LOADER}}), EfiLoader.NEEDS_ENTRY),
    "another root": (boot_disks.STALE_ESP, EfiLoader.STALE),
    "root in LVM": (cloud_disk(root=bytes(SECTOR) + b"LABELONE"), EfiLoader.DEFAULT),
    "root in LUKS": (cloud_disk(root=b"LUKS\xba\xbe"), EfiLoader.DEFAULT),
    "second partition": (
        partitioned((ESP, b""), (ESP, efi_partition({"BOOT": {"BOOTX64.EFI": LOADER}}))),
        EfiLoader.DEFAULT,
    ),
}


@pytest.mark.parametrize(("disk", "expected"), DISKS.values(), ids=DISKS)
def test_the_efi_partition_is_judged_by_its_files(tmp_path, disk, expected):
    found = inspected(tmp_path, disk)
    assert found.efi is expected
    assert (boot_problem(found, "uefi") is None) == (expected is EfiLoader.DEFAULT)


def test_a_vendors_loader_is_enough_for_a_guest_that_has_its_boot_entry():
    assert boot_problem(BootLoaders(EfiLoader.NEEDS_ENTRY), "uefi", has_boot_entries=True) is None


@pytest.mark.skipif(not (shutil.which("mcopy") and shutil.which("mkfs.fat")), reason="needs mtools and dosfstools")
@pytest.mark.parametrize(("bits", "size_kib"), [(12, 1024), (16, 8192), (32, 36000)])
def test_file_systems_of_mkfs_fat_are_read(tmp_path, bits, size_kib):
    boot, esp = tmp_path / "efi/boot", tmp_path / "esp"
    boot.mkdir(parents=True)
    for number in range(40):  # the folder then has several clusters
        (boot / f"a long name {number}.txt").write_text("text")
    run("mkfs.fat", "-F", str(bits), "-s", "1", "-C", esp, str(size_kib))
    run("mcopy", "-s", "-i", esp, boot.parent, "::")
    for name, content in (("bootx64.efi", LOADER), ("grub.cfg", grub_script())):
        (tmp_path / name).write_bytes(content)
        run("mcopy", "-i", esp, tmp_path / name, "::efi/boot")

    def status(root):
        return inspected(tmp_path, partitioned((LINUX, root), (ESP, esp.read_bytes()))).efi

    assert status(ext4()) is EfiLoader.DEFAULT
    assert status(b"") is EfiLoader.STALE
    run("mdel", "-i", esp, "::efi/boot/bootx64.efi")
    assert status(ext4()) is EfiLoader.NONE


@pytest.mark.parametrize("options", ["compat=0.10", "cluster_size=512", "cluster_size=2M", "compression_type=zstd"])
def test_a_compressed_image_is_read(tmp_path, options):
    (tmp_path / "raw").write_bytes(cloud_disk())
    run("qemu-img", "convert", "-c", "-f", "raw", "-O", "qcow2", "-o", options, tmp_path / "raw", tmp_path / "image")
    assert boot_loaders((tmp_path / "image", "qcow2")) == BOTH_WAYS


def test_an_overlay_shows_its_image_until_the_guest_erases_the_partition(tmp_path):
    image, overlay = tmp_path / "image", tmp_path / "overlay"
    image.write_bytes(cloud_disk())
    run("qemu-img", "create", "-f", "qcow2", "-F", "raw", "-b", image, overlay)
    assert boot_loaders((overlay, "qcow2"), (image, "raw")) == BOTH_WAYS
    assert boot_loaders((overlay, "qcow2")).efi is EfiLoader.NO_PARTITION, "the file that it names is not opened"
    run("qemu-io", "-c", f"write -z {768 * SECTOR} 64k", overlay)
    assert boot_loaders((overlay, "qcow2"), (image, "raw")).efi is EfiLoader.NONE


def test_a_cd_can_boot_both_ways(tmp_path):
    iso = pycdlib.PyCdlib()
    iso.new()
    for name in ("/BIOS.;1", "/EFI.;1"):
        iso.add_fp(io.BytesIO(bytes(2048)), 2048, name)
        iso.add_eltorito(name, efi=name == "/EFI.;1")
    iso.write(str(tmp_path / "cd"))
    assert boot_loaders((tmp_path / "cd", "iso")) == BOTH_WAYS


def test_a_folder_that_never_ends_exceeds_the_limit(tmp_path):
    esp = bytearray(efi_partition({}))
    esp[SECTOR + 3 : SECTOR + 5] = (2).to_bytes(2, "little")  # the folder's cluster is followed by itself
    esp[3 * SECTOR :] = b"\xe5" * SECTOR
    assert inspected(tmp_path, partitioned((ESP, bytes(esp)))).efi is EfiLoader.UNREADABLE


def test_damage_gives_no_error(tmp_path):
    rng, whole = random.Random(1), cloud_disk()
    used = [*range(446, 1400), *range(768 * SECTOR, 768 * SECTOR + 48), *range(769 * SECTOR, 777 * SECTOR)]
    found = set()
    for _ in range(300):
        damaged = bytearray(whole)
        for at in rng.sample(used, 60):
            damaged[at] = rng.randrange(256)
        found.add(inspected(tmp_path, damaged).efi)
    assert found >= {EfiLoader.DEFAULT, EfiLoader.NONE, EfiLoader.UNREADABLE}
