"""Refuses settings that are valid alone but cannot take effect with the others."""

from __future__ import annotations

from collections.abc import Iterator, Mapping

from jetbridge.extra_specs.cpus import cpu_topology, realtime_cpus
from jetbridge.extra_specs.settings import Entry, GuestSettings
from jetbridge.extra_specs.table import NIC_DIRECTIONS, VIDEO_WITH_RAM
from jetbridge.model.capacity import disk_gb
from jetbridge.model.flavor import Flavor
from jetbridge.model.footprint import RELEASE_KEY, releases_on_stop
from jetbridge.model.guests.load import IDLE_KEY, REPORT_KEY, reports_load
from jetbridge.model.idle import WARNING_KEY, WHEN_KEY
from jetbridge.model.time_limit import LIMIT_KEY, MAX_KEY, limit_seconds, parse_duration

MAX_SERIAL_PORTS = 4

Problems = Iterator[tuple[str, str]]
"""Key names, each with the reason for refusing it."""


def check_combination(settings: GuestSettings, flavor: Flavor, image_properties: Mapping[str, str]) -> None:
    """Raise ``NotSupported`` for the first setting that cannot take effect."""
    _check_size_overrides(flavor)
    check_limits(flavor)
    cpu_topology(settings, flavor.vcpus)
    for name, reason in (
        *_machine_problems(settings, image_properties),
        *_cpu_and_memory_problems(settings, flavor, image_properties),
        *_rate_limit_problems(settings),
        *_device_problems(settings),
    ):
        raise settings.refusal(name, reason)


def check_limits(flavor: Flavor) -> None:
    """Raise ``NotSupported`` for a time limit or an idle limit that cannot take effect."""
    for key, reason in (*_time_limit_problems(flavor), *_idle_limit_problems(flavor)):
        raise Entry(key, flavor.extra_specs[key], None, from_image=False).refusal(reason)


def _check_size_overrides(flavor: Flavor) -> None:
    sizes = {"resources:MEMORY_MB": flavor.memory_mb, "resources:DISK_GB": disk_gb(flavor) - flavor.grown_gb}
    if flavor.extra_specs.get("resources:PCPU", "0") == "0":
        sizes["resources:VCPU"] = flavor.vcpus
    for key, size in sizes.items():
        text = flavor.extra_specs.get(key, str(size))
        if text != str(size):
            entry = Entry(key, text, None, from_image=False)
            raise entry.refusal(f"the flavor's own size ({size}) is always counted. Remove the key")


def _time_limit_problems(flavor: Flavor) -> Problems:
    limit, total = limit_seconds(flavor), parse_duration(flavor.extra_specs.get(MAX_KEY, ""))
    if total and (limit is None or total < limit):
        yield MAX_KEY, f"it needs a {LIMIT_KEY} of at most that length"
    if limit and flavor.ephemeral_gb and not releases_on_stop(flavor):
        yield (
            LIMIT_KEY,
            f"shelving would delete the ephemeral disk. Use a flavor without one, or set {RELEASE_KEY}=true",
        )


def _idle_limit_problems(flavor: Flavor) -> Problems:
    if IDLE_KEY not in flavor.extra_specs:
        yield from ((key, f"it needs {IDLE_KEY}") for key in (WARNING_KEY, WHEN_KEY) if key in flavor.extra_specs)
    elif not reports_load(flavor):
        yield IDLE_KEY, f"without GPU figures no server counts as idle. Set {REPORT_KEY}=true"


def _machine_problems(settings: GuestSettings, image: Mapping[str, str]) -> Problems:
    if settings.text("hw:tpm_version") and image.get("ramdisk_id") and settings.text("hw_firmware_type") != "uefi":
        # On QEMU 7.2 such a guest boots with corrupt ACPI tables, and finds no disk and no NIC.
        yield "hw:tpm_version", "with ramdisk_id it needs hw_firmware_type=uefi"
    if settings.text("os:secure_boot") == "required":
        if settings.i440fx:
            yield "os:secure_boot", "it needs hw_machine_type=q35"
        if settings.text("hw_firmware_type") != "uefi":
            yield "os:secure_boot", "it needs the image property hw_firmware_type='uefi'"
    if settings.text("hw:viommu_model") and settings.i440fx:
        yield "hw:viommu_model", "it needs hw_machine_type=q35"
    for name in ("hw_disk_bus", "hw_cdrom_bus"):
        if settings.text(name) == "ide" and not settings.i440fx:
            yield name, "only hw_machine_type=pc has an IDE bus. Set that, or use sata"


def _cpu_and_memory_problems(settings: GuestSettings, flavor: Flavor, image: Mapping[str, str]) -> Problems:
    specs = flavor.extra_specs
    if settings.address_mode == "emulate" and not settings.number("hw:maxphysaddr_bits"):
        yield "hw:maxphysaddr_mode", "it needs hw:maxphysaddr_bits"
    if settings.address_mode == "passthrough" and settings.number("hw:maxphysaddr_bits"):
        yield "hw:maxphysaddr_bits", "it needs hw:maxphysaddr_mode=emulate"
    if settings.flag("hw:locked_memory") and "hw:mem_page_size" not in specs:
        yield "hw:locked_memory", "it needs hw:mem_page_size, so that the memory is reserved on a NUMA node"
    realtime = realtime_cpus(settings, flavor.vcpus)
    policy = specs.get("hw:cpu_policy", image.get("hw_cpu_policy"))
    if realtime and policy != "dedicated" and specs.get("resources:PCPU") != str(flavor.vcpus):
        yield "hw:cpu_realtime", "it needs hw:cpu_policy=dedicated"
    if len(realtime) == flavor.vcpus and "hw:emulator_threads_policy" not in specs:
        yield "hw:cpu_realtime", "QEMU needs a CPU too. Set hw:cpu_realtime_mask=^0 or hw:emulator_threads_policy"
    if "hw:cpu_realtime_mask" in specs and settings.text("hw:cpu_realtime_mask") and not realtime:
        yield "hw:cpu_realtime_mask", "it needs hw:cpu_realtime=true"


def _rate_limit_problems(settings: GuestSettings) -> Problems:
    for unit in ("bytes", "iops"):
        total = f"quota:disk_total_{unit}_sec"
        for name in (f"quota:disk_read_{unit}_sec", f"quota:disk_write_{unit}_sec"):
            if settings.number(name) and settings.number(total):
                yield name, f"QEMU cannot combine it with {total}. Remove one of them"
    needs = {
        f"quota:vif_{direction}_{limit}": f"quota:vif_{direction}_average"
        for direction in NIC_DIRECTIONS
        for limit in ("peak", "burst")
    }
    for name, needed in {**needs, "hw_rng:rate_period": "hw_rng:rate_bytes"}.items():
        if settings.number(name) and not settings.number(needed):
            yield name, f"it needs {needed}"


def _device_problems(settings: GuestSettings) -> Problems:
    if settings.text("hw:tpm_model") and not settings.text("hw:tpm_version"):
        yield "hw:tpm_model", "it needs hw:tpm_version"
    if (settings.text("hw:tpm_model"), settings.text("hw:tpm_version")) == ("tpm-crb", "1.2"):
        yield "hw:tpm_model", "it needs hw:tpm_version=2.0"
    if (settings.number("hw:serial_port_count") or 0) > MAX_SERIAL_PORTS:
        yield "hw:serial_port_count", f"use at most {MAX_SERIAL_PORTS}"
    if video_ram := settings.number("hw_video_ram"):
        if video_ram > (settings.number("hw_video:ram_max_mb") or 0):
            yield "hw_video_ram", f"it needs a flavor with hw_video:ram_max_mb={video_ram} or more"
        if settings.text("hw_video_model") not in VIDEO_WITH_RAM:
            yield "hw_video_ram", "it needs hw_video_model vga, qxl, bochs or vmvga"
    if settings.text("hw:usb_model") == "none":
        for name in ("hw_disk_bus", "hw_cdrom_bus", "hw_input_bus", "hw_pointer_model"):
            if settings.text(name).startswith("usb"):
                yield name, f"it needs a USB controller. Remove the {settings.entries['hw:usb_model']}"
