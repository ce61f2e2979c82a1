"""Reduces a domain's XML to its layout: the machine version, the PCI buses and the devices' addresses on them.

A layout can come from a joined host, so it keeps nothing that names a file or another resource of a host.
"""

from __future__ import annotations

import re
from copy import deepcopy

from lxml import etree

from jetbridge.virt.guest import mapping
from jetbridge.virt.xml import Element

_MAX_DEVICES = 512
_PCI_ADDRESS = "address[@type='pci']"
_VALUE = re.compile(r"[\w.:-]{1,40}")
_PARTS = {
    "controller": ("model", "target", "target/node", "master"),
    "disk": ("target",),
    "interface": ("mac",),
    "hostdev": ("source", "source/address"),
}


def layout_of(defined: str, generated: str | None) -> str:
    """``generated`` is the definition as Jetbridge left it. It has the devices that a release took out of ``defined``."""
    root, layout = mapping.read(defined), mapping.read("<domain><os/><devices/></domain>")
    layout[0].extend([_reduced(each) for each in root.findall("os/type")[:1]])
    placed = [each for each in root.findall("devices/*") if each.tag == "controller" or slot_of(each)]
    for device in (*placed, *released_hostdevs(root, generated))[:_MAX_DEVICES]:
        layout[1].append(_reduced(device, (*_PARTS.get(device.tag, ()), _PCI_ADDRESS)))
    return etree.tostring(layout, encoding="unicode")


def released_hostdevs(defined: Element, generated: str | None) -> list[Element]:
    """Return the hostdevs that only ``generated`` has, unless another device has taken their slot."""
    taken = {None, *map(slot_of, defined.findall("devices/*"))}
    hostdevs = mapping.read(generated).findall("devices/hostdev") if generated else []
    return [deepcopy(each) for each in hostdevs if slot_of(each) not in taken]


def slot_of(device: Element) -> tuple[int, int] | None:
    """Return the bus and the slot of a device that has a PCI address. The bus is the index of a controller."""
    address = device.find(_PCI_ADDRESS)
    try:
        return None if address is None else (int(address.get("bus", "0"), 0), int(address.get("slot", "0"), 0))
    except ValueError:
        return None


def _reduced(element: Element, paths: tuple[str, ...] = ()) -> Element:
    attributes = {str(name): str(value) for name, value in element.items() if _VALUE.fullmatch(str(value))}
    copy = etree.Element(element.tag, attributes)
    copy.text = text if _VALUE.fullmatch(text := element.text or "") else None
    for path in (each for each in paths if "/" not in each):
        below = tuple(each.removeprefix(f"{path}/") for each in paths if each.startswith(f"{path}/"))
        copy.extend([_reduced(child, below) for child in element.findall(path)[:1]])
    return copy
