"""Decides whether a server's GPUs work, and what its owner should do next. Pure."""

from __future__ import annotations

import enum
from collections.abc import Sequence
from typing import NamedTuple

from jetbridge.model.guests.gpu_report import ReportedGpu
from jetbridge.model.guests.load import REPORT_KEY, reports_load
from jetbridge.model.job_advice import sparing_job
from jetbridge.model.server import PowerState, Server

_NVIDIA, _AMD, _INTEL = "10de", "1002", "8086"
_DRIVERS_THAT_ONLY_HOLD = ("vfio-pci", "pci-stub")


class State(enum.StrEnum):
    """From the best to the worst."""

    READY = "ready"
    UNKNOWN = "unknown"
    NO_DRIVER = "no_driver"
    UNUSABLE = "unusable"


class HeldGpu(NamedTuple):
    """A GPU that the host has given to the server. ``ids`` is None for a vGPU, whose IDs only the guest knows."""

    name: str
    ids: tuple[str, str] | None


class GpuStatus(NamedTuple):
    """``code`` names the cause, for programs. ``gpu`` is the guest's report, or else the host's record."""

    state: State
    code: str
    message: str
    gpu: ReportedGpu | HeldGpu


_INSTALL_REPORTER = (
    "copy the output of `jetbridge load --reporter` to a file in the guest, and run `sudo sh FILE install`"
)
_CAUSES = {
    "ready": (State.READY, "The GPU's memory is mapped, and a driver runs it."),
    "no-driver": (State.NO_DRIVER, "No driver runs the GPU. {install}"),
    "wrong-driver": (State.NO_DRIVER, "The driver {driver} holds the GPU, and cannot run programs on it. {install}"),
    "unmapped": (
        State.UNUSABLE,
        "The guest could not map the GPU's memory, so no driver can run it. If the server boots with BIOS, stop it and run"
        " `jetbridge upgrade-hardware {server} --firmware uefi`. Otherwise choose a flavor with fewer GPUs.",
    ),
    "driver-failed": (
        State.UNUSABLE,
        "The GPU's driver is loaded, but fails. In the guest, run `nvidia-smi` and `sudo dmesg | grep NVRM`."
        " After an upgrade of the driver, reboot.",
    ),
    "mismatch": (
        State.UNUSABLE,
        "The driver's libraries were upgraded while its module was loaded, so no new program can use the GPU."
        " Save your work, and reboot the guest.",
    ),
    "no-response": (
        State.UNUSABLE,
        "The GPU does not respond. Stop and start the server. If that does not help, tell an administrator.",
    ),
    "missing": (
        State.UNUSABLE,
        "The guest does not see the GPU. Run `openstack server reboot --hard {server}`, which loses unsaved data."
        " If that does not help, tell an administrator.",
    ),
    "not-running": (State.UNKNOWN, "The server is not running. Its guest reports after it has started."),
    "no-reporter": (
        State.UNKNOWN,
        f"The guest has no reporter. The server needs a flavor with {REPORT_KEY}=true.",
    ),
    "no-report": (
        State.UNKNOWN,
        "There is no current report. The first one comes a minute or two after the guest has booted."
        f" If none comes while its host is up, {_INSTALL_REPORTER}.",
    ),
    "old-reporter": (
        State.UNKNOWN,
        f"The guest's reporter is from an earlier release, and sends only the load. To replace it, {_INSTALL_REPORTER}.",
    ),
    "unknown-condition": (State.UNKNOWN, "The guest's reporter is from a later release. Upgrade Jetbridge."),
}
_FAULTS = ("unmapped", "driver-failed", "mismatch", "no-response")
_INSTALL_DRIVER = {
    _NVIDIA: "Install NVIDIA's driver in the guest, and reboot it. A vGPU needs NVIDIA's vGPU guest driver.",
    _AMD: "Install amdgpu and its firmware in the guest, and reboot it. A cloud image's kernel may lack that module.",
    _INTEL: "Install i915 or xe and its firmware in the guest, and reboot it. A cloud image's kernel may lack them.",
}


def is_gpu(vendor_id: str, class_code: str) -> bool:
    """Return whether the reporter takes such a PCI function for a GPU. AMD Instinct is a processing accelerator."""
    return class_code.startswith("0x03") or (vendor_id == _AMD and class_code.startswith("0x12"))


def statuses(
    server: Server, held: Sequence[HeldGpu], reported: Sequence[ReportedGpu] | None, *, has_load: bool
) -> list[GpuStatus]:
    """Return the status of each GPU. ``reported`` is None without a current state line."""
    if reported is None:
        code = _code_without_report(server, len(held), has_load=has_load)
        return [_status(server, code, each) for each in held]
    found = [_status(server, _code(each), each) for each in reported]
    unmatched = [(each.vendor_id, each.product_id) for each in reported]
    for each in held:
        if each.ids in unmatched:
            unmatched.remove(each.ids)
        elif each.ids is not None:
            found.append(_status(server, "missing", each))
    return found


def worst(found: Sequence[GpuStatus]) -> GpuStatus:
    return max(found, key=lambda each: list(State).index(each.state))


def _code_without_report(server: Server, gpu_count: int, *, has_load: bool) -> str:
    if server.power_state is not PowerState.RUNNING:
        return "not-running"
    if not reports_load(server.flavor):
        return "no-reporter"
    if not has_load:
        return "no-report"
    # Only a driver gives a load. But an earlier reporter sends it also if just one of several GPUs works.
    return "ready" if gpu_count == 1 else "old-reporter"


def _code(gpu: ReportedGpu) -> str:
    if gpu.condition != "ok":
        return gpu.condition if gpu.condition in _FAULTS else "unknown-condition"
    if gpu.driver is None:
        return "no-driver"
    if gpu.driver in _DRIVERS_THAT_ONLY_HOLD or (gpu.vendor_id == _NVIDIA and gpu.driver != "nvidia"):
        return "wrong-driver"
    return "ready"


def _status(server: Server, code: str, gpu: ReportedGpu | HeldGpu) -> GpuStatus:
    state, message = _CAUSES[code]
    driver, vendor_id = (gpu.driver, gpu.vendor_id) if isinstance(gpu, ReportedGpu) else (None, "")
    install = _INSTALL_DRIVER.get(vendor_id, "Install its vendor's driver in the guest.")
    message = message.format(server=server.uuid, driver=driver, install=install)
    return GpuStatus(state, code, sparing_job(server, code, message), gpu)
