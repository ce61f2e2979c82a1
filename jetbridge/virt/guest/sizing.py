"""Sizes the virtual machine for large BARs and many vCPUs."""

from __future__ import annotations

from dataclasses import replace

from jetbridge.errors import ComputeResourcesUnavailable, NotSupported
from jetbridge.virt.guest.options import GuestOptions
from jetbridge.virt.guest.pci_layout import Facts
from jetbridge.virt.guest.platform import with_iommu
from jetbridge.virt.guest.spec import Controller, Cpu, GuestSpec, QemuArgument

_GIB = 1024  # sizes are in MiB
_DEFAULT_WINDOW = 32 * _GIB  # of QEMU's q35 and of OVMF
_DEFAULT_ADDRESS_BITS = 40  # of an emulated CPU
_MAX_XAPIC_ID = 254


def with_vcpu_support(guest: GuestSpec, options: GuestOptions) -> GuestSpec:
    """Add the IOMMU that delivers interrupts to more than 255 vCPUs."""
    if options.max_vcpus is not None and guest.vcpus > options.max_vcpus:
        raise ComputeResourcesUnavailable(
            reason=f"the flavor has {guest.vcpus} vCPUs, and this hypervisor supports {options.max_vcpus}."
            " Use a smaller flavor or a newer QEMU"
        )
    if not options.x86 or _highest_apic_id(guest) <= _MAX_XAPIC_ID:
        return guest
    if guest.virt_type == "kvm" and guest.pcie and (guest.iommu is None or guest.iommu.model == "intel"):
        return with_iommu(guest, "intel", options)
    if guest.vcpus <= _MAX_XAPIC_ID + 1:
        return guest
    raise NotSupported(
        reason=f"{guest.vcpus} vCPUs need an Intel IOMMU with extended interrupts. Use KVM and a q35 machine type,"
        " and leave hw:viommu_model unset or set it to intel"
    )


def _highest_apic_id(guest: GuestSpec) -> int:
    """Return the highest APIC id. The ids have gaps, because thread and core counts are rounded up to powers of two."""
    shape = guest.cpu.topology if guest.cpu else None
    if shape is None:
        return guest.vcpus - 1
    core = (shape.sockets - 1) * _power_of_two(shape.cores) + shape.cores - 1
    return core * _power_of_two(shape.threads) + shape.threads - 1


def with_address_space(guest: GuestSpec, facts: Facts, options: GuestOptions) -> tuple[GuestSpec, tuple[str, ...]]:
    """Set a 64-bit PCI window and an address width that hold all BARs, within the host's width.

    Return the guest and any warnings. Raises ``ComputeResourcesUnavailable`` if it asks for more address bits than there are.
    """
    if not options.x86:
        return guest, ()
    requested = guest.cpu.address_bits if guest.cpu else None
    _check_requested_width(guest, requested, options)
    guest, warnings = _with_window(guest, facts, options)
    return _with_width_limit(guest, requested or options.iommu_address_bits, options), warnings


def _check_requested_width(guest: GuestSpec, requested: int | None, options: GuestOptions) -> None:
    widths = {
        "CPU": options.address_bits if options.virt_type == "kvm" else None,
        "IOMMU": options.iommu_address_bits if guest.vfio_devices else None,
    }
    for part, bits in widths.items():
        if requested and bits and requested > bits:
            raise ComputeResourcesUnavailable(
                reason=f"hw:maxphysaddr_bits is {requested}, and this host's {part} has {bits} address bits."
                " Lower or unset it in the flavor or image"
            )


def _with_width_limit(guest: GuestSpec, limit: int | None, options: GuestOptions) -> GuestSpec:
    """Limit the guest's address width to the IOMMU's. Firmware puts BARs at the top, where VFIO could not map them."""
    if limit is None:
        return guest
    if options.virt_type == "kvm":
        if options.address_bits is not None and limit >= options.address_bits:
            return guest
        # QEMU ignores an emulated width for the host's CPU model, and libvirt has an attribute for this limit only from 9.3.
        return _with_arguments(guest, "-global", f"x86_64-cpu.host-phys-bits-limit={limit}")
    cpu = guest.cpu or Cpu()
    if options.address_bits is None or limit >= (cpu.address_bits or _DEFAULT_ADDRESS_BITS):
        return guest
    return replace(guest, cpu=replace(cpu, address_mode="emulate", address_bits=limit))


def _with_arguments(guest: GuestSpec, *arguments: str) -> GuestSpec:
    return replace(guest, qemu_arguments=(*guest.qemu_arguments, *map(QemuArgument, arguments)))


def _with_window(guest: GuestSpec, facts: Facts, options: GuestOptions) -> tuple[GuestSpec, tuple[str, ...]]:
    sizes = [facts[key].mmio64_mb for key in guest.vfio_devices if key in facts and facts[key].mmio64_mb]
    # A bridge window is aligned to its largest BAR, so a small second BAR doubles the space that a card takes.
    needed_mb = sum(map(_power_of_two, sizes)) + _GIB
    if needed_mb <= _DEFAULT_WINDOW:
        return guest, ()
    window_mb = _power_of_two(needed_mb)
    # Firmware aligns the window to its size, above the memory and the 32-bit hole.
    window_end_mb = (-(-(guest.memory_kib // 1024 + 4 * _GIB) // window_mb) + 1) * window_mb
    bits = (window_end_mb * 2**20 - 1).bit_length()
    cpu = _with_address_width(guest.cpu or Cpu(), bits, options)
    subject = f"Server {guest.uuid} has {sum(sizes) // _GIB} GiB of PCI BARs"
    limited_by, available_bits = "its CPU", cpu.address_bits or options.address_bits
    if options.iommu_address_bits and options.iommu_address_bits < (available_bits or bits):
        limited_by, available_bits = "the host's IOMMU", options.iommu_address_bits
    if available_bits is not None and available_bits < bits:
        # QEMU would refuse this window. The firmware's own, tighter layout may still fit.
        return guest, (
            f"{subject}, which need {bits} address bits; {limited_by} has {available_bits}, so some devices may not work."
            " Use fewer devices, or raise hw:maxphysaddr_bits if the flavor or image sets it.",
        )
    root = Controller("pci", 0, "pcie-root" if guest.pcie else "pci-root", window_kib=window_mb * 1024)
    others = (each for each in guest.controllers if each.model != root.model)
    guest = replace(guest, cpu=cpu, controllers=(root, *others))
    if not guest.uefi:
        return guest, (
            f"{subject} and boots with BIOS. GPU vendors require UEFI: set hw_firmware_type=uefi on the image.",
        )
    # OVMF ignores QEMU's window, and libvirt has no element for this setting.
    return _with_arguments(guest, "-fw_cfg", f"name=opt/ovmf/X-PciMmio64Mb,string={window_mb}"), ()


def _with_address_width(cpu: Cpu, bits: int, options: GuestOptions) -> Cpu:
    # A libvirt that reports no width predates <maxphysaddr>. With KVM, the guest has the host's width anyway.
    if cpu.address_mode is not None or options.address_bits is None:
        return cpu
    if options.virt_type == "kvm":
        return replace(cpu, address_mode="passthrough")
    return replace(cpu, address_mode="emulate", address_bits=max(bits, _DEFAULT_ADDRESS_BITS))


def _power_of_two(number: int) -> int:
    return 1 << (number - 1).bit_length()
