"""Finds the network interfaces of PCI functions, and whether the host's traffic depends on them (sysfs-class-net)."""

from __future__ import annotations

import re
from collections.abc import Container, Iterator, Mapping, Sequence
from functools import cached_property

from jetbridge.pci.usage import Use, UseKind
from jetbridge.virt.children import PCI_DEVICES
from jetbridge.virt.connection import HostFiles

_NET = "/sys/class/net"
_IFA_F_PERMANENT = 0x80
_LINK_LOCAL_ROUTES = ("0000FEA9", "A9FE0000")  # 169.254.0.0 in either byte order


class Interfaces:
    """A snapshot. Each file is read once, when it is first needed."""

    def __init__(self, files: HostFiles) -> None:
        self._files = files

    def of(self, address: str, entries: Container[str]) -> list[str]:
        """Include those of virtio and USB devices below the function. ``entries`` is its folder in sysfs."""
        if "net" in entries:
            return list(self._files.list_dir(f"{PCI_DEVICES}/{address}/net"))
        return [name for name, ancestors in self._ancestors.items() if address in ancestors]

    def use(self, name: str, *, is_vf: bool) -> Use | None:
        for each in self._with_upper_interfaces(name):
            label = name if each == name else f"{each} on {name}"
            if master := self._files.read_link(f"{_NET}/{each}/master"):
                return Use(UseKind.NETWORK, f"{label} is a port of {master.rpartition('/')[2]}")
            # A VF gets an automatic IPv6 address merely because libvirt brought it up for macvtap.
            if each in self._routed or any(permanent or not is_vf for permanent in self._ipv6.get(each, ())):
                return Use(UseKind.NETWORK, f"{label} has an IP address or route of the host")
        return None

    def _with_upper_interfaces(self, name: str) -> Iterator[str]:
        """Yield the interface, and the VLANs and similar interfaces on top of it. A macvtap belongs to a guest."""
        yield name
        for entry in self._files.list_dir(f"{_NET}/{name}"):
            if entry.startswith("upper_") and not entry.startswith("upper_macvtap"):
                yield from self._with_upper_interfaces(entry.removeprefix("upper_"))

    @cached_property
    def _ancestors(self) -> Mapping[str, Sequence[str]]:
        return {name: (self._files.read_link(f"{_NET}/{name}") or "").split("/") for name in self._files.list_dir(_NET)}

    @cached_property
    def _routed(self) -> Container[str]:
        routes = re.findall(r"^(\S+)\s+([0-9A-F]{8})\s", self._files.read_text("/proc/net/route") or "", re.MULTILINE)
        return {name for name, destination in routes if destination not in _LINK_LOCAL_ROUTES}

    @cached_property
    def _ipv6(self) -> Mapping[str, list[bool]]:
        """For each interface, whether each of its global addresses is permanent."""
        text = self._files.read_text("/proc/net/if_inet6") or ""
        found: dict[str, list[bool]] = {}
        for flags, name in re.findall(r"^[0-9a-f]{32} \w+ \w+ 00 ([0-9a-f]+) +(\S+)", text, re.MULTILINE):
            found.setdefault(name, []).append(bool(int(flags, 16) & _IFA_F_PERMANENT))
        return found
