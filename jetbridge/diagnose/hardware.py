"""Describes a host's devices for the self-test's report: their BARs, links, IOMMU groups, resets and messages."""

from __future__ import annotations

import re
from collections.abc import Callable, Iterable, Mapping, Sequence

from jetbridge.errors import JetbridgeError
from jetbridge.pci.assessment import is_for_compute
from jetbridge.pci.bars import parse_bars
from jetbridge.rpc import replies
from jetbridge.views.diagnosis import FunctionDetails, FunctionSummary
from jetbridge.virt.children import PCI_DEVICES
from jetbridge.virt.connection import HostFiles
from jetbridge.virt.device_state import responds

MAX_UNTESTED_FUNCTIONS = 32
"""How many functions are described if no guest got a device."""

_ADDRESS = re.compile(r"[0-9a-f]{4,8}:[0-9a-f]{2}:[0-9a-f]{2}\.[0-7]")
_MDEVS = "/sys/bus/mdev/devices"
_KERNEL_ARGUMENT = re.compile(r"(intel_iommu|amd_iommu|iommu|intremap|pci|pcie_\w+|vfio[\w-]*|kvm[\w-]*)[.=]")
"""Other arguments can hold passwords and addresses."""
_PARAMETERS = ("vfio_pci/parameters/disable_idle_d3", "vfio_iommu_type1/parameters/allow_unsafe_interrupts")


def untested_functions(files: HostFiles, configured: Iterable[str]) -> list[str]:
    """Return the host's GPUs, which the configuration may lack, and then its configured functions."""
    gpus = [
        address
        for address in files.list_dir(PCI_DEVICES)
        if is_for_compute(_identity(files, address)) and not files.read_link(f"{PCI_DEVICES}/{address}/physfn")
    ]
    return list(dict.fromkeys((*gpus, *configured)))[:MAX_UNTESTED_FUNCTIONS]


def describe_hardware(files: HostFiles, devices: Sequence[str], guest: tuple[str, str] | None) -> replies.Hardware:
    """``devices`` are PCI addresses, or mdev UUIDs that stand for their cards. ``guest`` is a domain's name and UUID."""
    addresses = {device: _address_of(files, device) for device in devices}
    functions = {device: _function(files, address) for device, address in addresses.items() if address}
    with_bridges = [each for function in functions.values() for each in (function["address"], *function["bridges"])]
    return {
        "machine": _machine(files),
        "functions": functions,
        "kernel_messages": _messages(lambda: files.kernel_messages(sorted(set(with_bridges)))),
        "qemu_messages": _messages(lambda: files.qemu_messages(*guest)) if guest else [],
    }


def _messages(read: Callable[[], Sequence[str]]) -> list[str]:
    try:
        return list(read())
    except JetbridgeError as error:  # such as a helper that fails
        return [f"not read: {error.message}"]


def _machine(files: HostFiles) -> dict[str, str]:
    def dmi(*names: str) -> str:
        return " ".join(filter(None, (_text(files, f"/sys/class/dmi/id/{name}") for name in names)))

    cpuinfo = _text(files, "/proc/cpuinfo")
    cpu = dict(re.findall(r"^(model name|address sizes)\s*: (.*)", cpuinfo, re.MULTILINE))
    arguments = [each for each in _text(files, "/proc/cmdline").split() if _KERNEL_ARGUMENT.match(each)]
    for path in _PARAMETERS:
        if _text(files, f"/sys/module/{path}") == "Y":
            arguments.append(f"{path.replace('/parameters/', '.')}=Y")
    bios = dmi("bios_vendor", "bios_version", "bios_date")
    facts = {
        "Board": dmi("board_vendor", "board_name"),
        "Host firmware": bios and f"{bios}, {'UEFI' if files.list_dir('/sys/firmware/efi') else 'BIOS'} boot",
        "CPU": "; ".join(cpu.values()),
        "Kernel options": " ".join(arguments),
    }
    return {name: text for name, text in facts.items() if text}


def _address_of(files: HostFiles, device: str) -> str | None:
    if _ADDRESS.fullmatch(device):
        return device
    parents = _ADDRESS.findall(files.read_link(f"{_MDEVS}/{device}") or "")
    return parents[-1] if parents else None


def _function(files: HostFiles, address: str) -> FunctionDetails:
    folder = f"{PCI_DEVICES}/{address}"
    group = _link_name(files, f"{folder}/iommu_group")
    group_folder = f"/sys/kernel/iommu_groups/{group}"
    members = files.list_dir(f"{group_folder}/devices") if group else ()
    bridges = _ADDRESS.findall(files.read_link(folder) or "")[:-1]
    return {
        **_summary(files, address),
        "power_state": _text(files, f"{folder}/power_state") or None,  # before `responds` wakes the function
        "responds": responds(address, files),
        "bars": [bar.to_json() for bar in parse_bars(_text(files, f"{folder}/resource"))],
        "link": _link(files, address),
        "bridges": {each: _link(files, each) for each in bridges},
        "reset_method": _text(files, f"{folder}/reset_method") or None,
        "iommu_group": group,
        "group_members": [_summary(files, each) for each in members if each != address],
        "reserved_regions": _text(files, f"{group_folder}/reserved_regions").splitlines() if group else [],
    }


def _summary(files: HostFiles, address: str) -> FunctionSummary:
    identity = _identity(files, address)
    return {
        "address": address,
        "ids": f"{identity['vendor_id']}:{identity['product_id']}",
        "class": identity["class"],
        "driver": _link_name(files, f"{PCI_DEVICES}/{address}/driver"),
    }


def _identity(files: HostFiles, address: str) -> Mapping[str, str]:
    folder = f"{PCI_DEVICES}/{address}"
    return {
        "vendor_id": _text(files, f"{folder}/vendor").removeprefix("0x"),
        "product_id": _text(files, f"{folder}/device").removeprefix("0x"),
        "class": _text(files, f"{folder}/class"),
    }


def _link(files: HostFiles, address: str) -> str | None:
    """Describe the PCIe link. An idle card lowers its speed, so a low speed alone is no fault."""

    def state(kind: str) -> str:
        speed = _text(files, f"{PCI_DEVICES}/{address}/{kind}_link_speed").removesuffix(" PCIe")
        return speed and f"{speed} x{_text(files, f'{PCI_DEVICES}/{address}/{kind}_link_width')}"

    current = state("current")
    return f"{current} of {state('max')}" if current else None


def _text(files: HostFiles, path: str) -> str:
    return (files.read_text(path) or "").strip()


def _link_name(files: HostFiles, path: str) -> str | None:
    return (files.read_link(path) or "").rpartition("/")[2] or None
