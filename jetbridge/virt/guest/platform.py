"""Applies the settings for firmware, machine features, clock and CPU scheduling to a guest."""

from __future__ import annotations

from dataclasses import replace

from jetbridge.extra_specs.cpus import realtime_cpus
from jetbridge.extra_specs.settings import GuestSettings
from jetbridge.model.hardware_version import DEVICE_IOTLB
from jetbridge.virt.guest.bars import hardware_version
from jetbridge.virt.guest.options import GuestOptions
from jetbridge.virt.guest.spec import GuestSpec, HyperV, Iommu, Timer

_NEUTRAL_VENDOR_ID = "1234567890ab"


def with_firmware(guest: GuestSpec, settings: GuestSettings, options: GuestOptions, nvram: str | None) -> GuestSpec:
    uefi_by_default = options.arch == "aarch64" and guest.kernel is None
    uefi = settings.text("hw_firmware_type", "uefi" if uefi_by_default else "bios") == "uefi"
    # Outside x86, the ACPI tables come from UEFI.
    guest = replace(guest, acpi=options.x86 or uefi, boot_menu=settings.flag("hw:boot_menu"))
    if not uefi:
        return guest
    policy = settings.text("os:secure_boot")
    secure = policy == "required" or (policy == "optional" and options.secure_boot and not settings.i440fx)
    # Always explicit: libvirt may otherwise choose Secure Boot, which blocks unsigned GPU drivers built by DKMS.
    # Without enrolled keys the firmware verifies nothing.
    return replace(guest, firmware="efi", secure_boot=secure, enrolled_keys=secure or None, nvram=nvram)


def with_features(guest: GuestSpec, settings: GuestSettings, options: GuestOptions) -> GuestSpec:
    clock = settings.text("hw_time_offset", "localtime" if settings.windows else "utc")
    guest = replace(guest, pmu=settings.flag("hw:pmu"), clock=clock)
    guest = with_iommu(guest, settings.text("hw:viommu_model"), options)
    if not options.x86:
        return guest
    hidden = settings.flag("hw:hide_hypervisor_id") or None
    timers = (
        Timer("pit", "delay"),
        Timer("rtc", "catchup"),
        Timer("hpet", present=bool(settings.flag("hw_time_hpet"))),
    )
    guest = replace(guest, apic=True, kvm_hidden=hidden, timers=timers)
    if settings.windows and options.virt_type == "kvm":
        hyperv = HyperV(vendor_id=_NEUTRAL_VENDOR_ID if hidden else None)
        return replace(guest, hyperv=hyperv, timers=(*timers, Timer("hypervclock", present=True)))
    return guest


def with_iommu(guest: GuestSpec, model: str, options: GuestOptions) -> GuestSpec:
    if not model:
        return guest
    if model != "intel":
        return replace(guest, iommu=Iommu("virtio" if model == "auto" else model))
    # VFIO devices need caching mode. Interrupt remapping needs QEMU's I/O APIC, and its extended mode needs KVM.
    extended = guest.virt_type == "kvm" or None
    # QEMU has only these two widths, and refuses a VFIO device below an IOMMU that is wider than the host's.
    bits = 39 if (options.iommu_address_bits or 48) < 48 else 48
    iommu = Iommu(model, interrupt_remapping=True, caching_mode=True, extended_interrupts=extended, address_bits=bits)
    if hardware_version(guest) >= DEVICE_IOTLB:
        iommu = replace(iommu, iotlb=True)
    return replace(guest, iommu=iommu, ioapic="qemu")


def with_cpu_tuning(guest: GuestSpec, settings: GuestSettings) -> GuestSpec:
    realtime = realtime_cpus(settings, guest.vcpus)
    emulator_cpus = guest.emulator_cpus
    if realtime and emulator_cpus:
        # A real-time vCPU would starve QEMU's own threads.
        busy = (pin.host_cpus for pin in guest.vcpu_pins if pin.vcpu in realtime)
        emulator_cpus = emulator_cpus.difference(*busy) or None
    return replace(
        guest,
        cpu_shares=settings.number("quota:cpu_shares"),
        cpu_period=settings.number("quota:cpu_period"),
        cpu_quota=settings.number("quota:cpu_quota"),
        realtime_cpus=realtime or None,
        emulator_cpus=emulator_cpus,
        memory_unmerged=bool(realtime),
        memory_locked=bool(realtime or settings.flag("hw:locked_memory")),
    )
