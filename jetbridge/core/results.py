"""Converts the service's pools, devices and guest topologies into the library's values."""

from __future__ import annotations

from collections.abc import Iterable, Iterator, Sequence

from jetbridge.core.inventory import Inventory
from jetbridge.core.values import Device, Fit, Pool
from jetbridge.mdev.capacity import CardCapacity
from jetbridge.mdev.values import Kind, Vgpu
from jetbridge.model.request_spec import RequestSpec
from jetbridge.numa.topology import GuestTopology
from jetbridge.pci.device import PciDevice
from jetbridge.pci.pool import Pool as PciPool
from jetbridge.virt.guest.hostdevs import hostdev_text, pci_hostdevs, vgpu_hostdevs, with_one_ramfb

VGPU = "vgpu"


def pools_to_show(inventory: Inventory, pools: Iterable[PciPool], cards: Iterable[CardCapacity]) -> tuple[Pool, ...]:
    shown = [
        Pool(pool.address, f"{pool.vendor_id}:{pool.product_id}", pool.dev_type.value, pool.numa_node, pool.count)
        for pool in pools
    ]
    shown += [
        Pool(card.card_address, card.type.id, VGPU, inventory.numa_nodes.get(card.card_address), card.free)
        for card in cards
        if card.free
    ]
    return tuple(sorted(shown, key=lambda pool: (pool.address, pool.device_type)))


def fit_of(
    inventory: Inventory,
    spec: RequestSpec,
    topology: GuestTopology | None,
    devices: Sequence[PciDevice],
    vgpus: Sequence[Vgpu],
) -> Fit:
    cells = topology.cells if topology else ()
    return Fit(
        devices=(*_pci_devices(spec, devices), *_vgpus(inventory, vgpus)),
        numa_nodes=tuple(cell.host_cell for cell in cells if cell.host_cell is not None),
        pinned_cpus={vcpu: cpu for cell in cells for vcpu, cpu in sorted(cell.pinning.items())},
        emulator_cpus=tuple(sorted(cpu for cell in cells for cpu in cell.reserved_cpus)),
        page_sizes_kb=tuple(cell.page_size_kb for cell in cells),
    )


def _pci_devices(spec: RequestSpec, devices: Sequence[PciDevice]) -> Iterator[Device]:
    by_address = {device.address: device for device in sorted(devices, key=lambda device: device.address)}
    for element in pci_hostdevs(spec.pci_requests, list(by_address.values())):
        device = by_address[str(element.source)]
        model = f"{device.vendor_id}:{device.product_id}"
        yield Device(device.address, model, device.dev_type.value, device.numa_node, hostdev_text(element))


def _vgpus(inventory: Inventory, vgpus: Sequence[Vgpu]) -> Iterator[Device]:
    vfs, mdevs = vgpu_hostdevs(vgpus, inventory.vgpu_options)
    texts = {str(each.source): hostdev_text(each) for each in vfs}
    texts |= {each.uuid: hostdev_text(each) for each in with_one_ramfb(mdevs)}
    for vgpu in vgpus:
        address = vgpu.address or vgpu.parent  # a virtual parent has only a name
        uuid = vgpu.uuid if vgpu.kind is Kind.MDEV else None
        yield Device(address, vgpu.type, VGPU, inventory.numa_nodes.get(address), texts[vgpu.held_as], uuid)
