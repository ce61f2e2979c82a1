"""Builds disks with a GUID partition table."""

import struct
import subprocess
import uuid

ESP, BIOS_BOOT = "c12a7328-f81f-11d2-ba4b-00a0c93ec93b", "21686148-6449-6e6f-744e-656564454649"


def gpt_disk(*types, boot_code=b""):
    protective = struct.pack("<B3sB3sII", 0, b"\0\2\0", 0xEE, b"\xff" * 3, 1, 2047)
    mbr = (boot_code.ljust(446, b"\0") + protective).ljust(510, b"\0") + b"\x55\xaa"
    header = (b"EFI PART".ljust(72, b"\0") + struct.pack("<QII", 2, 128, 128)).ljust(512, b"\0")
    return (mbr + header + b"".join(uuid.UUID(each).bytes_le.ljust(128, b"\0") for each in types)).ljust(1 << 20, b"\0")


def as_qcow2(raw, *options):
    subprocess.run(["qemu-img", "convert", "-f", "raw", "-O", "qcow2", *options, raw, f"{raw}.qcow2"], check=True)
    return raw.with_name(f"{raw.name}.qcow2")
