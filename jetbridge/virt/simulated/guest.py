"""A simulated guest: the live XML of its domain, and what it prints on its serial console."""

from __future__ import annotations

from collections.abc import Mapping

from lxml import etree

from jetbridge.virt.guest.pcie_ports import NO_PORT_ERROR, add_ports, free_ports, is_pcie
from jetbridge.virt.simulated.addresses import with_addresses
from jetbridge.virt.simulated.hardware import Part
from jetbridge.virt.simulated.rules import DomainDocument, Refused, is_pci, pci_use
from jetbridge.virt.xml import Element, parse_xml

_ROOT_PORT = "devices/controller[@model='pcie-root-port']"


def live_domain(xml: str, number: int) -> Element:
    """Return a running domain's XML: with its id, its guest addresses, and the alias that libvirt gives each hostdev."""
    root = parse_xml(with_addresses(xml))
    root.set("id", str(number))
    for index, device in enumerate(_host_devices(root)):
        if device.find("alias") is None:
            etree.SubElement(device, "alias", name=f"hostdev{index}")
            device.extend(device.findall("address"))  # libvirt writes the address last
        etree.indent(device, level=2)  # one element per line, as libvirt writes it
    return root


def with_ports(xml: str) -> str:
    """Add the PCIe ports that the devices lack. libvirt adds a spare one only if the domain declares none."""
    root = parse_xml(xml)
    if not is_pcie(root):
        return xml
    add_ports(root, (root.find(_ROOT_PORT) is None) - free_ports(root))
    return as_text(root)


def check_ports(before: str, after: str) -> None:
    """Refuse a hot plug that needs more PCIe ports than are free."""
    root = parse_xml(before)
    if root.find(_ROOT_PORT) is not None and free_ports(parse_xml(after)) < min(free_ports(root), 0):
        raise Refused(f"internal error: {NO_PORT_ERROR}")


def as_text(root: Element) -> str:
    return etree.tostring(root, encoding="unicode")


def add_device(xml: str, device_xml: str) -> str:
    root = parse_xml(xml)
    devices = root.find("devices")
    if devices is None:
        devices = etree.SubElement(root, "devices")
    devices.append(parse_xml(device_xml))
    return as_text(root)


def remove_device(xml: str, device_xml: str) -> str | None:
    """Return the XML without the given device, or None if it has no such device.

    As in libvirt, a PCI function is matched by its address, a disk by its target, and any other interface by its MAC.
    """
    root, unplugged = parse_xml(xml), parse_xml(device_xml)
    key_location = ("target", "dev") if unplugged.tag == "disk" else ("mac", "address")
    key = child_attribute(unplugged, *key_location)
    for device in root.findall("devices/*"):
        if is_pci(unplugged):
            same = (
                device.tag in ("hostdev", "interface")
                and is_pci(device)
                and pci_use(device).address == pci_use(unplugged).address
            )
        else:
            same = device.tag == unplugged.tag and key is not None and child_attribute(device, *key_location) == key
        parent = device.getparent()
        if same and parent is not None:
            parent.remove(device)
            return as_text(root)
    return None


def child_attribute(element: Element, path: str, name: str) -> str | None:
    found = element.find(path)
    return None if found is None else found.get(name)


def _host_devices(root: Element) -> list[Element]:
    return [*root.findall("devices/hostdev"), *root.findall("devices/interface[@type='hostdev']")]


def boot_messages(document: DomainDocument, live: Element, parts: Mapping[str, Part]) -> str:
    """Return a booting guest's console output: its size, and one line per assigned device."""
    lines = [
        "[    0.000000] Linux version 6.1.0 (simulated guest)",
        f"[    0.000000] DMI: QEMU Standard PC (Q35 + ICH9, 2009), domain {document.name}",
        f"[    0.004000] Memory: {document.memory_kib}K available",
        f"[    0.010000] smp: Brought up 1 node, {document.vcpus} CPUs",
    ]
    for device in _host_devices(live):
        address_element = device.find("address")
        guest_address = "0000:00:00.0"
        if address_element is not None:
            bus, slot, function = (
                str(address_element.get(key, "0x0")).removeprefix("0x") for key in ("bus", "slot", "function")
            )
            guest_address = f"0000:{bus}:{slot}.{function}"
        if is_pci(device):
            part = parts.get(pci_use(device).address)
            ids = f"[{part.pci.vendor_id}:{part.pci.product_id}]" if part else "[unknown]"
            kind = part.pci.class_code if part else "unknown"
            lines.append(f"[    0.500000] pci {guest_address}: {ids} type 00 class {kind}")
        else:
            lines.append(f"[    0.500000] pci {guest_address}: mediated device")
    return "\n".join([*lines, "", "Simulated guest, serial console ttyS0", "", f"{document.name} login: ", ""])


POWER_DOWN = "\n[    9.000000] reboot: Power down\n"
RESTART = "\n[    9.000000] reboot: Restarting system\n"
PANIC = (
    "[    9.000000] Kernel panic - not syncing: Fatal exception in interrupt\n"
    "[    9.000100] Kernel Offset: disabled\n"
    "[    9.000200] ---[ end Kernel panic - not syncing: Fatal exception in interrupt ]---\n"
)
