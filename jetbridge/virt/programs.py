"""The programs and files that a compute host needs, and their Debian packages."""

from __future__ import annotations

import platform
from collections.abc import Sequence
from dataclasses import dataclass

from jetbridge.virt.connection import HostFiles

_PROGRAM_FOLDERS = ("/usr/bin", "/usr/sbin", "/bin", "/sbin", "/usr/local/bin", "/usr/local/sbin", "/usr/libexec")


@dataclass(frozen=True)
class Program:
    """One of ``names`` must be in one of ``folders``. No guest starts without an ``essential`` program."""

    names: tuple[str, ...]
    package: str
    purpose: str
    essential: bool = False
    folders: tuple[str, ...] = _PROGRAM_FOLDERS


def needed_programs(arch: str = platform.machine()) -> Sequence[Program]:
    arm = arch == "aarch64"
    qemu, firmware = ("qemu-system-arm", "qemu-efi-aarch64") if arm else ("qemu-system-x86", "ovmf")
    return (
        Program(("libvirtd", "virtqemud"), "libvirt-daemon-system", "guests", essential=True),
        Program((f"qemu-system-{arch}", "qemu-kvm"), qemu, "guests", essential=True),
        Program(("qemu-img",), "qemu-utils", "disks", essential=True),
        Program(("mkfs.ext4",), "e2fsprogs", "ephemeral disks"),
        Program(("mkswap",), "util-linux", "swap disks"),
        Program(("dnsmasq",), "dnsmasq-base", "the default network"),
        Program(("iptables",), "iptables", "the default network"),
        Program(("nft",), "nftables", "the default network"),
        Program(("ip",), "iproute2", "the default network"),
        Program(("conntrack",), "conntrack", "ending the connections of a moved address"),
        Program(("wg",), "wireguard-tools", "guests' traffic between hosts"),
        Program(("swtpm",), "swtpm", "TPMs"),
        Program(("swtpm_setup",), "swtpm-tools", "TPMs"),
        Program(("mdevctl",), "mdevctl", "vGPUs"),
        Program(("AAVMF" if arm else "OVMF", "edk2"), firmware, "UEFI guests", folders=("/usr/share",)),
    )


def missing_programs(files: HostFiles) -> list[Program]:
    needed = needed_programs()
    listed = {folder: set(files.list_dir(folder)) for folder in {name for each in needed for name in each.folders}}
    return [each for each in needed if all(listed[folder].isdisjoint(each.names) for folder in each.folders)]


def describe_missing(programs: Sequence[Program]) -> str:
    return "this machine lacks " + ", ".join(f"{each.names[0]} (for {each.purpose})" for each in programs)


def install_command(programs: Sequence[Program]) -> str:
    return "apt install --no-install-recommends " + " ".join(each.package for each in programs)
