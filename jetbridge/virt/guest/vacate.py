"""Removes the devices and host bindings from the domain XML of a stopped server that has released them."""

from __future__ import annotations

from collections.abc import Collection
from copy import deepcopy

from jetbridge.virt.guest import mapping
from jetbridge.virt.guest.document import hostdevs_of, mdevs_of
from jetbridge.virt.xml import Element

_HOST_BINDINGS = ("cputune/vcpupin", "cputune/emulatorpin", "cputune/vcpusched", "numatune", "memoryBacking/hugepages")


def vacated(xml: str, kept: Collection[str]) -> str:
    """Return the XML without pinned CPUs, huge pages, mdevs and the PCI functions that are not in ``kept``."""
    root = mapping.read(xml)
    released = [each for each in root.findall("devices/hostdev") if any(key not in kept for key in _device_ids(each))]
    for element in (*released, *(each for path in _HOST_BINDINGS for each in root.findall(path))):
        next(element.iterancestors()).remove(element)
    return mapping.to_text(root)


def _device_ids(hostdev: Element) -> tuple[str, ...]:
    xml = f"<domain><devices>{mapping.to_text(deepcopy(hostdev))}</devices></domain>"
    return (*hostdevs_of(xml), *mdevs_of(xml))
