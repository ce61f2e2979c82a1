"""The ``<hostdev>`` elements of a server's PCI devices and vGPUs."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from dataclasses import replace

from jetbridge.mdev.config import TypeOptions
from jetbridge.mdev.values import Kind, Vgpu
from jetbridge.pci.device import PciDevice
from jetbridge.pci.request import PciRequest
from jetbridge.virt.guest import mapping
from jetbridge.virt.guest.address import read_address
from jetbridge.virt.guest.spec import MDEV_HOSTDEV, PCI_HOSTDEV, MdevHostdev, PciHostdev


def pci_hostdevs(requests: Sequence[PciRequest], devices: Sequence[PciDevice]) -> tuple[PciHostdev, ...]:
    """Return the devices in the order of their requests. Those of ports are left out: they reach the guest as NICs."""
    return tuple(
        PciHostdev(managed=device.managed, source=read_address(device.address))
        for request in requests
        for device in devices
        if device.request_id == request.request_id and not request.from_port
    )


def vgpu_hostdevs(
    vgpus: Sequence[Vgpu], options: Mapping[str, TypeOptions]
) -> tuple[tuple[PciHostdev, ...], tuple[MdevHostdev, ...]]:
    """Return the vGPUs that are VFs, and those that are mediated devices. ``options`` are by vGPU type."""
    vfs, mdevs = [], []
    for vgpu in vgpus:
        if vgpu.kind is Kind.VFIO:
            # Not managed: the vendor driver that sets a VF's type also exposes it to VFIO, so it must stay bound.
            vfs.append(PciHostdev(source=read_address(vgpu.held_as), managed=False))
        else:
            of_type = options.get(vgpu.type, TypeOptions())
            mdevs.append(MdevHostdev(uuid=vgpu.uuid, display=of_type.display or None, ramfb=of_type.ramfb or None))
    return tuple(vfs), tuple(mdevs)


def with_one_ramfb(mdevs: Sequence[MdevHostdev]) -> tuple[MdevHostdev, ...]:
    """Leave ramfb on the first device that has it. A guest has only one boot framebuffer."""
    first = next((mdev for mdev in mdevs if mdev.ramfb), None)
    return tuple(mdev if mdev is first else replace(mdev, ramfb=None) for mdev in mdevs)


def hostdev_text(element: PciHostdev | MdevHostdev) -> str:
    name = PCI_HOSTDEV if isinstance(element, PciHostdev) else MDEV_HOSTDEV
    return mapping.to_text(mapping.build(name, element)).strip()
