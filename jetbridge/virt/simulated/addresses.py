"""Assigns guest PCI addresses. libvirt does that when a domain is defined or a device is attached, and keeps them."""

from __future__ import annotations

from itertools import count

from lxml import etree

from jetbridge.virt.guest.layout import slot_of
from jetbridge.virt.guest.pcie_ports import is_pcie
from jetbridge.virt.xml import Element, parse_xml

_ON_PCI = ("interface", "disk/target[@bus='virtio']/..", "hostdev[@type='pci']", "hostdev[@type='mdev']")
"""In libvirt's order. Nothing reads the addresses of the other devices."""
_PORT_MODELS = ("pcie-root-port", "pcie-switch-downstream-port")
_CONVENTIONAL_NICS = ("e1000", "rtl8139", "vmxnet3")
_FIRST_SLOT = 3  # after the host bridge, the chipset's functions and the display


def with_addresses(xml: str) -> str:
    """Give each NIC, virtio disk and passed device that lacks an address the first free one."""
    root = parse_xml(xml)
    unplaced = [each for path in _ON_PCI for each in root.findall(f"devices/{path}") if each.find("address") is None]
    if not unplaced:
        return xml
    for device in unplaced:
        bus, slot = _free_slot(root, device)
        place = {"domain": "0x0000", "bus": f"0x{bus:02x}", "slot": f"0x{slot:02x}", "function": "0x0"}
        etree.SubElement(device, "address", {"type": "pci", **place})
        etree.indent(device, level=2)  # one element per line, as libvirt writes it
    return etree.tostring(root, encoding="unicode")


def _free_slot(root: Element, device: Element) -> tuple[int, int]:
    """Return a bus and a slot: a port of its own for PCI Express, and otherwise a slot of the root bus."""
    taken = set(map(slot_of, root.findall("devices/*")))
    is_conventional = any(model.get("type") in _CONVENTIONAL_NICS for model in device.findall("model"))
    if is_pcie(root) and not is_conventional:
        return next((bus, 0) for bus in count(1) if (bus, 0) not in taken and _is_port(root, bus))
    return next((0, slot) for slot in count(_FIRST_SLOT) if (0, slot) not in taken)


def _is_port(root: Element, bus: int) -> bool:
    """A number that no controller has goes to a root port."""
    controller = root.find(f"devices/controller[@type='pci'][@index='{bus}']")
    return controller is None or controller.get("model") in _PORT_MODELS
