"""Adds the emulated devices other than disks and NICs to a guest."""

from __future__ import annotations

from dataclasses import replace

from jetbridge.extra_specs.settings import GuestSettings
from jetbridge.model.flavor import Flavor
from jetbridge.model.guests.load import PORT, reports_load
from jetbridge.virt.guest.options import GuestOptions
from jetbridge.virt.guest.spec import (
    Balloon,
    Controller,
    FileChannel,
    Graphics,
    GuestSpec,
    Input,
    Rng,
    Serial,
    Tpm,
    Video,
)
from jetbridge.virt.storage import LOAD_REPORTS, HostPath


def with_peripherals(
    guest: GuestSpec, settings: GuestSettings, options: GuestOptions, console_log: HostPath | None
) -> GuestSpec:
    watchdog, tpm = settings.text("hw:watchdog_action", "disabled"), settings.text("hw:tpm_version")
    rng = Rng(rate_bytes=settings.number("hw_rng:rate_bytes"), rate_period=settings.number("hw_rng:rate_period"))
    guest = replace(
        guest,
        serials=_serial_ports(settings, options, console_log),
        agent_channel=bool(settings.flag("hw_qemu_guest_agent")),
        tpm=Tpm(settings.text("hw:tpm_model", "tpm-tis"), tpm) if tpm else None,
        watchdog_action=None if watchdog == "disabled" else watchdog,
        # VFIO pins all guest memory, so the balloon only provides statistics.
        balloon=Balloon(statistics_seconds=10),
        rngs=() if settings.flag("hw_rng:allowed") is False else (rng,),
    )
    return _with_usb(_with_inputs(_with_display(guest, settings, options), settings, options), settings, options)


def with_load_port(guest: GuestSpec, flavor: Flavor, console_log: HostPath | None) -> GuestSpec:
    """Add the port of the load reporter. Without ``append``, virtlogd would replace the file with one that is root's."""
    if console_log is None or not reports_load(flavor):
        return guest
    return replace(guest, file_channels=(FileChannel(str(console_log.with_name(LOAD_REPORTS)), True, PORT),))


def _serial_ports(settings: GuestSettings, options: GuestOptions, log: HostPath | None) -> tuple[Serial, ...]:
    console = Serial(log=str(log), append=True) if log else Serial()
    others = range(1, settings.number("hw:serial_port_count") or 1)
    return (console, *(Serial(port=port, bus=None if options.x86 else "pci-serial") for port in others))


def _with_display(guest: GuestSpec, settings: GuestSettings, options: GuestOptions) -> GuestSpec:
    vgpu_display = any(mdev.display for mdev in guest.mdevs)
    model = settings.text("hw_video_model", "none" if vgpu_display else "virtio" if options.vnc else "")
    memory_mb = settings.number("hw_video_ram")
    return replace(
        guest,
        video=Video(model, memory_mb and memory_mb * 1024) if model else None,
        graphics=Graphics() if vgpu_display or (options.vnc and model != "none") else None,
    )


def _with_inputs(guest: GuestSpec, settings: GuestSettings, options: GuestOptions) -> GuestSpec:
    bus = settings.text("hw_input_bus")
    has_console = options.vnc and guest.graphics is not None and settings.text("hw:usb_model") != "none"
    if not (bus or has_console or settings.text("hw_pointer_model")):
        return guest
    # x86 machines have a PS/2 keyboard.
    kinds = ("tablet", "keyboard") if bus or not options.x86 else ("tablet",)
    return replace(guest, inputs=tuple(Input(kind, bus or "usb") for kind in kinds))


def _with_usb(guest: GuestSpec, settings: GuestSettings, options: GuestOptions) -> GuestSpec:
    # libvirt adds a controller by itself only on x86.
    buses = {disk.bus for disk in guest.disks} | {device.bus for device in guest.inputs}
    model = settings.text("hw:usb_model", "qemu-xhci" if "usb" in buses and not options.x86 else "")
    return replace(guest, controllers=(*guest.controllers, Controller("usb", 0, model))) if model else guest
