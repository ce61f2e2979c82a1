"""Boots Linux on a domain's PCI tree with stand-ins for its passed devices, and reports the BARs that work.

Each BAR is one function of QEMU's ``ivshmem-plain``, in the slot of the real device. Its memory is never allocated.
The domain keeps its controllers, memory, PCI window and QEMU arguments.
"""

from __future__ import annotations

import json
import re
import shutil
from collections.abc import Iterator, Mapping, Sequence
from pathlib import Path

from lxml import etree

from lab.cache import LAB, LabError, built, fingerprint, run
from lab.firmware import GuestFirmware
from lab.private_host import PrivateHost
from lab.small_linux import COMMAND_LINE, small_linux

_QEMU = "{http://libvirt.org/schemas/domain/qemu/1.0}"
_NO_CLOCK_WATCHDOG = "tsc=reliable"
"""On a busy machine the guest misses ticks, and Linux gives up the TSC. That can hang it while it starts its other CPUs."""
_NEEDS_THE_HOST = [
    "cputune",
    "numatune",
    "memoryBacking",
    "os/boot",
    "os/firmware",
    "os/loader",
    "os/nvram",
    "cpu/maxphysaddr",
    "devices/serial",
    "devices/console",
    "devices/graphics",
]


def usable_bars(
    host: PrivateHost, xml: str, firmware: GuestFirmware, address_bits: int, bars_mb: Mapping[int, Sequence[int]]
) -> list[int]:
    """Return the sizes in MiB of the BARs that Linux can write and read, largest first."""
    console = probe(host, xml, firmware, address_bits, bars_mb)
    return sorted(map(int, re.findall(r"usable BAR: (\d+) MiB", console)), reverse=True)


def probe(
    host: PrivateHost,
    xml: str,
    firmware: GuestFirmware,
    address_bits: int,
    bars_mb: Mapping[int, Sequence[int]],
    cpus: int = 1,
) -> str:
    """Return the console of ``linux/probe-bars``, in a guest that brings up this many of its CPUs.

    ``bars_mb`` has the BARs of each passed card by its bus number on the host. Raises ``LabError`` if Linux does not boot.
    """
    domain = etree.fromstring(xml)
    _emulate(domain, host.folder, firmware, address_bits, cpus)
    # libvirt assigns the remaining addresses as it would on a real host.
    (host.folder / "probe.xml").write_bytes(etree.tostring(domain))
    domain = etree.fromstring(
        host.run("virsh -q define probe.xml >&2; virsh dumpxml probe; virsh -q undefine --nvram probe >&2")
    )
    arguments = ["-global", "max-x86_64-cpu.vendor=GenuineIntel"]  # with AMD's, QEMU moves memory above 1 TiB
    for device in domain.findall("devices/hostdev"):
        arguments += _stand_in(device, bars_mb)
        device.getparent().remove(device)
    commandline = domain.find(f"{_QEMU}commandline")
    if commandline is None:
        commandline = etree.SubElement(domain, f"{_QEMU}commandline", nsmap={"qemu": _QEMU[1:-1]})
    for argument in arguments:
        etree.SubElement(commandline, f"{_QEMU}arg", value=argument)
    (host.folder / "probe.xml").write_bytes(etree.tostring(domain))
    try:
        host.run(
            "virsh create probe.xml; timeout 900 sh -c 'while virsh domid probe; do sleep 1; done' || :", timeout=1000
        )
    finally:
        host.run("virsh destroy probe", check=False)
    console = (host.folder / "probe.log").read_text(errors="replace")
    if "probe-bars: done" not in console:
        raise LabError(f"Linux did not boot: {console[-2000:]}")
    return console


def _emulate(domain: etree._Element, folder: Path, firmware: GuestFirmware, address_bits: int, cpus: int) -> None:
    """Make the domain run without KVM and without its host's files, on this firmware."""
    for element in [each for path in _NEEDS_THE_HOST for each in domain.findall(path)]:
        element.getparent().remove(element)
    domain.set("type", "qemu")
    domain.find("name").text = "probe"
    domain.find("vcpu").attrib.pop("cpuset", None)
    cpu, boot = domain.find("cpu"), domain.find("os")
    cpu.set("mode", "maximum")
    etree.SubElement(cpu, "maxphysaddr", mode="emulate", bits=str(address_bits))
    etree.SubElement(cpu, "feature", policy="disable", name="la57")
    linux = small_linux()
    if boot.attrib.pop("firmware", None):
        etree.SubElement(boot, "loader", type="pflash", readonly="yes").text = _copy(firmware.ovmf_code, folder)
        etree.SubElement(boot, "nvram").text = _copy(firmware.ovmf_variables, folder)
        boot.find("nvram").set("template", str(firmware.ovmf_variables))
        etree.SubElement(boot, "kernel").text = _copy(linux.efi_kernel, folder)
    else:
        etree.SubElement(boot, "loader", type="rom").text = _copy(firmware.seabios, folder)
        etree.SubElement(boot, "kernel").text = _copy(linux.kernel, folder)
    etree.SubElement(boot, "initrd").text = _copy(_initrd(), folder)
    etree.SubElement(boot, "cmdline").text = f"{COMMAND_LINE} {_NO_CLOCK_WATCHDOG} panic=-1 maxcpus={cpus}"
    etree.SubElement(domain, "on_reboot").text = "destroy"
    _detach_from_host(domain.find("devices"), folder)


def _detach_from_host(devices: etree._Element, folder: Path) -> None:
    """Keep each emulated PCI device, because its root port takes address space."""
    for number, disk in enumerate(devices.findall("disk")):
        blank = folder / f"disk{number}"
        blank.write_bytes(bytes(2**20))
        disk.find("source").set("file", str(blank))
        disk.find("driver").attrib.update({"type": "raw"})
    for nic in devices.findall("interface"):
        nic.set("type", "user")
        nic[:] = [each for each in nic if each.tag in ("mac", "model", "address")]
    for channel in devices.findall("channel"):
        channel.set("type", "null")
        for source in channel.findall("source"):
            channel.remove(source)
    (folder / "probe.log").write_text("")
    serial = etree.SubElement(devices, "serial", type="file")
    etree.SubElement(serial, "source", path=str(folder / "probe.log"), append="on")


def _stand_in(hostdev: etree._Element, bars_mb: Mapping[int, Sequence[int]]) -> Iterator[str]:
    source, address = hostdev.find("source/address"), hostdev.find("address")
    if int(source.get("function"), 0):
        return  # an audio function has no 64-bit BAR
    bus, slot = int(address.get("bus"), 0), int(address.get("slot"), 0)
    for function, size_mb in enumerate(bars_mb[int(source.get("bus"), 0)]):
        name = f"bar{bus}_{slot}_{function}"
        memory = {"qom-type": "memory-backend-ram", "id": name, "size": size_mb << 20, "reserve": False}
        place = {"bus": f"pci.{bus}", "addr": f"{slot:x}.{function}", "multifunction": True}
        yield from ("-object", json.dumps(memory))
        yield from ("-device", json.dumps({"driver": "ivshmem-plain", "memdev": name, **place}))


def _copy(file: Path, folder: Path) -> str:
    """Copy the file to where QEMU's user can read it."""
    return str(shutil.copyfile(file, folder / file.name))


def _initrd() -> Path:
    script = LAB / "linux/probe-bars"

    def build(folder: Path) -> None:
        root = folder / "root"
        for name in ("bin", "sys", "dev"):
            (root / name).mkdir(parents=True)
        shutil.copy("/bin/busybox", root / "bin")
        shutil.copy(script, root / "init")
        names = b"bin\nbin/busybox\ndev\ninit\nsys"
        (folder / "initrd").write_bytes(run(["cpio", "--quiet", "-o", "-H", "newc"], cwd=root, input=names))
        shutil.rmtree(root)

    return built("bar-probe", fingerprint([script]), build) / "initrd"
