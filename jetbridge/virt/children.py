"""Finds a PCI function's network interface and vDPA device."""

from __future__ import annotations

import re
from collections.abc import Iterable, Mapping, Sequence

from jetbridge.virt.connection import HostFiles
from jetbridge.virt.nodedev_types import NodeDevice

PCI_DEVICES = "/sys/bus/pci/devices"
_ADDRESS = re.compile(r"[0-9a-f]{4,8}:[0-9a-f]{2}:[0-9a-f]{2}\.[0-7]")


def netdev_of(files: HostFiles, address: str) -> tuple[str | None, str | None]:
    """Return a function's current interface name and MAC, or (None, None) if it is not a NIC or a guest has it."""
    names = sorted(files.list_dir(f"{PCI_DEVICES}/{address}/net"))
    if not names:
        return None, None
    mac = (files.read_text(f"{PCI_DEVICES}/{address}/net/{names[0]}/address") or "").strip()
    return names[0], mac or None


def vdpa_devices(devices: Sequence[NodeDevice], files: HostFiles) -> Mapping[str, str]:
    """Map the address of each function with a vDPA device to its character device, or to "" if it has none.

    The function is the vDPA device's parent in libvirt, or appears in its path if an auxiliary device lies between
    them. Failing that, the function's sysfs folder lists the device. A device that matches no function is skipped.
    """
    by_name = {device.name: device for device in devices}
    found: dict[str, str] = {}
    unmatched: dict[str, str] = {}
    for device in devices:
        if device.vdpa is None:
            continue
        parent = by_name.get(device.parent or "")
        on_path = [part for part in (device.path or "").split("/") if _ADDRESS.fullmatch(part)]
        if parent and parent.pci:
            found[parent.pci.address] = device.vdpa
        elif on_path:
            found[on_path[-1]] = device.vdpa
        else:
            unmatched[(device.path or device.name).rpartition("/")[2].removeprefix("vdpa_")] = device.vdpa
    if unmatched:
        functions = [device.pci.address for device in devices if device.pci and device.pci.parent_addr]
        for address in functions:
            for name in files.list_dir(f"{PCI_DEVICES}/{address}"):
                if name in unmatched:
                    found.setdefault(address, unmatched[name])
    return found


def paths_of(devices: Sequence[NodeDevice], files: HostFiles) -> Mapping[str, str]:
    """Map each network interface name and vDPA character device to the address of its function."""
    addresses = {device.name: device.pci.address for device in devices if device.pci}
    interfaces = {
        device.net.interface: addresses[device.parent]
        for device in devices
        if device.net and device.parent in addresses
    }
    return {**interfaces, **_inverted(vdpa_devices(devices, files).items())}


def _inverted(pairs: Iterable[tuple[str, str]]) -> dict[str, str]:
    return {path: address for address, path in pairs if path}
