"""Check whether a host can deliver its devices to guests."""

from __future__ import annotations

import json
from collections.abc import Sequence
from dataclasses import replace

from jetbridge.accelerator.device_spec import first_match
from jetbridge.diagnose.drivers import check_drivers
from jetbridge.diagnose.lint import lint
from jetbridge.diagnose.machine import Machine
from jetbridge.diagnose.networks import network_findings
from jetbridge.diagnose.next_boot import check_next_boot
from jetbridge.diagnose.platform import check_platform, unchecked
from jetbridge.diagnose.probe import Probe
from jetbridge.diagnose.services import certificate_findings
from jetbridge.findings import ERROR, INFO, WARNING
from jetbridge.pci.assessment import is_for_compute
from jetbridge.pci.health import ids_of
from jetbridge.pci.iommu import Reports, companions_of
from jetbridge.pci.mistakes import withheld_by_lines, withheld_by_options
from jetbridge.pci.rom import ROM_FIX
from jetbridge.reasons import counted, some
from jetbridge.rpc import replies
from jetbridge.views.diagnosis import DoctorDevice
from jetbridge.virt.apparmor import GuestRules
from jetbridge.virt.children import PCI_DEVICES
from jetbridge.virt.connection import HostFiles
from jetbridge.virt.nodedev import parse_node_device
from jetbridge.virt.storage import Folders
from jetbridge.virt.vgpus import MDEV_BUS, host_vgpus

_ROM_SIGNATURE = b"\x55\xaa"
_NON_HOST_CODES = ("config.not-read", "config.unsupported", "filter.", "alias.unsatisfiable")


def examine(configured: Machine, probe: Probe, folders: Folders | None = None) -> replies.Examination:
    """Return ``host``, ``checks``, ``devices`` and ``findings``, ready for JSON."""
    hardware, files = probe.hardware, probe.hardware.files
    machine = replace(configured, hardware=hardware if hardware.documents else None)
    reports = {report["address"]: report for report in hardware.reports} if hardware.documents else {}
    _assume_gpus(machine, reports)
    checks = check_platform(machine, probe, folders)
    concerns = machine.assessment.concerns
    if any(each.unchecked for each in machine.assessment.facts.usage.values()) or not files.list_dir("/proc"):
        unchecked(machine, "whether other users' processes hold a device", "run `sudo jetbridge doctor` on the host")
    _check_vfs(machine, reports, files)
    _check_documents(machine, hardware.documents)
    if configured.settings.pci_device_spec or configured.settings.accelerator_device_spec:
        check_drivers(machine)
    if files.list_dir("/usr/bin"):  # a simulated host has only sysfs
        _check_rom_files(machine, files, is_confined=checks.get("Confinement") == "AppArmor")
    if reports and files.list_dir("/etc"):
        check_next_boot(machine, files)
    if types := {offer.type for each in host_vgpus(hardware.documents, files).parents for offer in each.offers}:
        checks["vGPU types"] = f"{some(types)}; enabled: {some(machine.vgpu_config.types) or 'none'}"
    findings = [each for each in lint([machine]) if each.severity is ERROR or not each.code.startswith(_NON_HOST_CODES)]
    findings += certificate_findings(machine.settings)
    findings += network_findings(machine.name, probe.network_problems)
    withheld = _withheld(machine, reports)
    devices: list[DoctorDevice] = [
        {
            "address": report["address"],
            "ids": ids_of(report),
            "driver": report["driver"] or None,
            "iommu_group": report["iommu_group"] or None,
            "deliverable": report["address"] not in withheld,
        }
        for report in map(reports.__getitem__, concerns)
    ]
    return {
        "host": machine.name,
        "checks": checks,
        "devices": devices,
        "findings": [each.to_message() for each in findings],
    }


def _withheld(machine: Machine, reports: Reports) -> set[str]:
    """Return the functions that cannot serve a guest, or that a mistake in the configuration withholds."""
    concerns, ignored = machine.assessment.concerns, machine.settings.ignored_restrictions
    lines = {
        address: line for address in concerns if (line := first_match(machine.accelerator_specs, reports[address]))
    }
    return {
        *(address for address, found in concerns.items() if any(each.severity is ERROR for each in found)),
        *withheld_by_lines(machine.specs, reports.values()),
        *(address for address, line in lines.items() if line.mistakes),
        *withheld_by_options(ignored, ("[pci]",), concerns.keys() - lines.keys()),
        *withheld_by_options(ignored, ("[accelerator]",), lines),
    }


def _assume_gpus(machine: Machine, reports: Reports) -> None:
    """If the configuration selects no devices, select every GPU with the other functions of its card."""
    settings = machine.settings
    if not reports:
        machine.report(
            "host.no-devices", ERROR, machine.name, f"{PCI_DEVICES} is empty", "run doctor on the Linux host"
        )
    elif not (settings.pci_device_spec or settings.enabled_mdev_types or settings.accelerator_device_spec):
        gpus = [address for address, each in reports.items() if is_for_compute(each) and not each.get("parent_addr")]
        device_specs = tuple(
            json.dumps({"address": each}) for gpu in gpus for each in (gpu, *companions_of(gpu, reports))
        )
        machine.settings = replace(settings, pci_device_spec=device_specs)
        result = f"checked the host's {counted(len(gpus), 'GPU')} instead" if gpus else "the host has no GPU"
        fix = "add the lines that `jetbridge scan` prints to the configuration, or name it with --config-file"
        machine.report(
            "host.no-devices", INFO if gpus else WARNING, machine.name, f"no device is configured; {result}", fix
        )


def _check_documents(machine: Machine, documents: Sequence[str]) -> None:
    for device in map(parse_node_device, documents):
        if device.unreadable:
            location = f"{machine.name} {device.pci.address if device.pci else device.name}"
            cause = f"the device could not be read completely: {device.unreadable}"
            fix = "the other devices are not affected. If guests need this one, check its driver and restart libvirtd"
            machine.report("device.unreadable", WARNING, location, cause, fix)


def _check_rom_files(machine: Machine, files: HostFiles, *, is_confined: bool) -> None:
    lines = [(line.spec, line.location) for line in machine.lines]
    lines += [(each.selector, machine.locate("accelerator", "device_spec")) for each in machine.accelerator_specs]
    for path, location in ((spec.rom_file, location) for spec, location in lines if spec.rom_file):
        if not (start := files.read_bytes(path, len(_ROM_SIGNATURE))):
            machine.report(
                "device.rom", ERROR, location, f"the ROM file {path} is missing, empty or unreadable", ROM_FIX
            )
        elif is_confined and GuestRules(files).hide(path):
            machine.report("device.rom", WARNING, location, f"no AppArmor rule lets guests read {path}", ROM_FIX)
        elif start != _ROM_SIGNATURE:
            cause = f"{path} does not start with the bytes 55 AA, so a guest's firmware ignores it"
            machine.report("device.rom", WARNING, location, cause, "cut off the header that a flash tool has added")


def _check_vfs(machine: Machine, reports: Reports, files: HostFiles) -> None:
    """Find cards without the VFs that the configuration expects."""
    for address, report in reports.items():
        path, location = f"{PCI_DEVICES}/{address}/sriov_numvfs", f"{machine.name} {address}"
        count = (files.read_text(path) or "").strip()
        if count == "0" and address not in machine.assessment.concerns:
            vf = {**report, "parent_addr": address, "product_id": (machine.facts.vf_product_id(address) or "").zfill(4)}
            for_vgpus = address in machine.vgpu_config.by_address and address not in files.list_dir(MDEV_BUS)
            if for_vgpus or any(spec.gives(vf) for spec in machine.specs):
                is_nvidia = report["driver"] == "nvidia"
                fix = f"run /usr/lib/nvidia/sriov-manage -e {address}" if is_nvidia else f"write their number to {path}"
                machine.report(
                    "device.vfs", WARNING, location, "the card has no VFs, but the configuration uses them", fix
                )
