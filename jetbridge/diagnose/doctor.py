"""Check whether a host can deliver its devices to guests."""

from __future__ import annotations

import json
from collections.abc import Sequence
from dataclasses import replace
from pathlib import Path

from jetbridge.diagnose.lint import lint
from jetbridge.diagnose.machine import Machine
from jetbridge.diagnose.platform import check_platform, unchecked
from jetbridge.diagnose.probe import Probe
from jetbridge.findings import ERROR, INFO, WARNING
from jetbridge.pci.health import ids_of
from jetbridge.pci.iommu import Report, Reports, companions_of, is_gpu, is_vfio
from jetbridge.reasons import counted, some
from jetbridge.rpc import replies
from jetbridge.virt.children import PCI_DEVICES
from jetbridge.virt.connection import HostFiles
from jetbridge.virt.open_devices import open_devices
from jetbridge.virt.vgpus import MDEV_BUS, host_vgpus

_CONSOLE_VENDORS = ("1a03", "102b", "1234")
"""ASPEED, Matrox and QEMU: the display of a management controller or a virtual machine."""

_NOT_ABOUT_THE_HOST = ("config.not-read", "config.unsupported", "filter.", "alias.unsatisfiable")


def examine(configured: Machine, probe: Probe, guest_folder: Path | None = None) -> replies.Examination:
    """Return ``host``, ``checks``, ``devices`` and ``findings``, ready for JSON."""
    hardware, files = probe.hardware, probe.hardware.files
    machine = replace(configured, hardware=hardware if hardware.documents else None)
    reports = {report["address"]: report for report in hardware.reports} if hardware.documents else {}
    _assume_gpus(machine, reports)
    checks = check_platform(machine, probe, guest_folder)
    selected = [reports[address] for address in machine.problems]
    busy = _check_processes(machine, selected, files)
    for report in selected:
        _check_use_by_host(machine, report, files)
    _check_vfs(machine, reports, files)
    if types := {offer.type for each in host_vgpus(hardware.documents, files).parents for offer in each.offers}:
        checks["vGPU types"] = f"{some(types)}; enabled: {some(machine.vgpu_config.types) or 'none'}"
    findings = [
        each for each in lint([machine]) if each.severity is ERROR or not each.code.startswith(_NOT_ABOUT_THE_HOST)
    ]
    devices = [
        {
            "address": report["address"],
            "ids": ids_of(report),
            "driver": report["driver"] or None,
            "iommu_group": report["iommu_group"] or None,
            "deliverable": machine.problems[report["address"]] is None and report["address"] not in busy,
        }
        for report in selected
    ]
    return {
        "host": machine.name,
        "checks": checks,
        "devices": devices,
        "findings": [each.to_message() for each in findings],
    }


def _assume_gpus(machine: Machine, reports: Reports) -> None:
    """If the configuration selects no devices, select every GPU with the other functions of its card."""
    settings = machine.settings
    if not reports:
        machine.report(
            "host.no-devices", ERROR, machine.name, f"{PCI_DEVICES} is empty", "run doctor on the Linux host"
        )
    elif not (settings.pci_device_spec or settings.enabled_mdev_types or settings.accelerator_device_spec):
        gpus = [
            address for address, each in reports.items() if is_gpu(each) and each["vendor_id"] not in _CONSOLE_VENDORS
        ]
        lines = tuple(json.dumps({"address": each}) for gpu in gpus for each in (gpu, *companions_of(gpu, reports)))
        machine.settings = replace(settings, pci_device_spec=lines)
        result = f"checked the host's {counted(len(gpus), 'GPU')} instead" if gpus else "the host has no GPU"
        fix = "pass --config-file; `jetbridge scan` prints the lines for it"
        machine.report(
            "host.no-devices", INFO if gpus else WARNING, machine.name, f"no device is configured; {result}", fix
        )


def _check_processes(machine: Machine, selected: Sequence[Report], files: HostFiles) -> set[str]:
    """Report the processes that hold a device. Return the addresses held by a process other than a guest."""
    opened, hidden = open_devices(selected, files)
    if hidden or not files.list_dir("/proc"):
        unchecked(machine, "whether other users' processes hold a device", "run `sudo jetbridge doctor` on the host")
    busy = set()
    for each in opened:
        location, cause = f"{machine.name} {each.address}", f"{each.command} (pid {each.pid}) has {each.path} open"
        if each.command.startswith(("qemu", "kvm")) and each.path.startswith("/dev/vfio/"):
            machine.report("device.in-use", INFO, location, cause, "none, if this guest is meant to have the device")
        else:
            busy.add(each.address)
            machine.report(
                "device.in-use", ERROR, location, cause, "stop the process, or bind the card to vfio-pci at boot"
            )
    return busy


def _check_use_by_host(machine: Machine, report: Report, files: HostFiles) -> None:
    address = report["address"]
    if (files.read_text(f"{PCI_DEVICES}/{address}/boot_vga") or "").strip() == "1" and not is_vfio(report["driver"]):
        cause = "the firmware uses this GPU as the boot display, so the host console may hold its memory"
        fix = "select another primary display in the firmware setup"
        machine.report("device.boot-display", WARNING, f"{machine.name} {address}", cause, fix)


def _check_vfs(machine: Machine, reports: Reports, files: HostFiles) -> None:
    """Find cards without the VFs that the configuration expects, and selected PFs whose VFs are in the way."""
    for address, report in reports.items():
        path, location = f"{PCI_DEVICES}/{address}/sriov_numvfs", f"{machine.name} {address}"
        count = (files.read_text(path) or "").strip()
        if count not in ("", "0") and address in machine.problems:
            cause = f"the function has {count} VFs, and vfio-pci accepts it only if its driver removes them"
            machine.report("device.vfs", INFO, location, cause, f"if a guest fails to start, write 0 to {path}")
        elif count == "0" and address not in machine.problems:
            vf = {**report, "parent_addr": address, "product_id": (machine.facts.vf_product_id(address) or "").zfill(4)}
            for_vgpus = address in machine.vgpu_config.by_address and address not in files.list_dir(MDEV_BUS)
            if for_vgpus or any(spec.gives(vf) for spec in machine.specs):
                is_nvidia = report["driver"] == "nvidia"
                fix = f"run /usr/lib/nvidia/sriov-manage -e {address}" if is_nvidia else f"write their number to {path}"
                machine.report(
                    "device.vfs", WARNING, location, "the card has no VFs, but the configuration uses them", fix
                )
