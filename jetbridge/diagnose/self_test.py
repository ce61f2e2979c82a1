"""The self-test's decisions: which device and flavor to try, and whether the guest could use its devices."""

from __future__ import annotations

import re
from collections.abc import Iterable, Iterator, Mapping, Sequence
from dataclasses import dataclass
from typing import Any

from jetbridge.diagnose.guest_probe import Boot, GuestFunction
from jetbridge.model.gpu_flavor import ALIAS_KEY
from jetbridge.model.guests.load import REPORT_KEY
from jetbridge.model.guests.readiness import NO_PYTORCH
from jetbridge.model.peer_access import PEER_KEY
from jetbridge.model.waiting import PREEMPTIBLE_KEY
from jetbridge.pci.alias import built_in_alias
from jetbridge.pci.bars import size_of_bar
from jetbridge.pci.device import Condition
from jetbridge.pci.problem import SUSPECT
from jetbridge.views.capacity import FlavorCapacity
from jetbridge.views.devices import DeviceView, UnhealthyDevice
from jetbridge.views.diagnosis import FunctionDetails
from jetbridge.views.servers import ServerView

View = Mapping[str, Any]
"""A flavor of the Compute API, or a part of the report."""

PUBLIC_CHECKS = ("System", "IOMMU", "VFIO", "KVM", "Hypervisor", "Guest firmware", "Programs", "Confinement")
"""The results of `doctor` that hold no name, path or address of the installation."""

_HARDWARE_KEYS = (REPORT_KEY, PEER_KEY)
_DISPLAY_CLASS = "0x03"
_BAR_FIX = {
    "BIOS": "Set hw_firmware_type=uefi on the image",
    "UEFI": "Use fewer devices or less memory, or give the card a smaller BAR",
}


@dataclass(frozen=True)
class Given:
    """A device that the server got. ``bars`` maps the index of each memory BAR on the host to its size.

    A vGPU has its card's vendor, but a product ID and BARs of its own.
    """

    address: str
    ids: str
    bars: Mapping[int, int]
    is_vgpu: bool = False

    def matches(self, function: GuestFunction) -> bool:
        if self.is_vgpu:
            return function.ids[:4] == self.ids[:4] and function.pci_class.startswith(_DISPLAY_CLASS)
        return function.ids == self.ids


def free_device(devices: Iterable[DeviceView]) -> DeviceView | None:
    """Choose a device that a test costs nothing: not one for a single use, for a port, or that follows another."""
    for device in devices:
        is_free = (device["status"], device["condition"], device["used"]) == ("available", "ok", False)
        if is_free and not (device["one_time_use"] or device["companion_of"] or "physical_network" in device["tags"]):
            return device
    return None


def card_faults(health: Iterable[UnhealthyDevice]) -> dict[tuple[str, str], str]:
    """Return the causes in the API's device health that lie in hardware, by host and address."""
    return {
        (each["host"], each["address"]): each["health"]["reason"]
        for each in health
        if each["health"]["code"] == SUSPECT or each["condition"] in (Condition.QUARANTINED, Condition.UNUSABLE)
    }


def alias_of(device: DeviceView) -> str:
    return built_in_alias(device["vendor_id"], device["product_id"], device["dev_type"]).name


def choose_flavor(
    flavors: Iterable[View], capacity: Iterable[FlavorCapacity], alias: str, product: str | None
) -> View | None:
    """Return a flavor that fits now and asks for just one device, of this alias or product.

    A generated flavor comes first, because members use it. Otherwise the most memory does, as some faults need much.
    """
    fitting = {each["id"]: each for each in capacity if each["fits"] and sum(each["devices"].values()) == 1}

    def is_suitable(flavor: View) -> bool:
        if flavor["id"] not in fitting:
            return False
        has_alias = flavor["extra_specs"].get(ALIAS_KEY, "").partition(":")[0].strip() == alias
        return has_alias or product in fitting[flavor["id"]]["devices"]

    suitable = filter(is_suitable, flavors)
    return max(suitable, key=lambda each: (each["name"].startswith("gpu."), each["ram"]), default=None)


def minimal_flavor(alias: str) -> View:
    return {"name": None, "vcpus": 1, "ram": 1024, "extra_specs": {ALIAS_KEY: f"{alias}:1"}}


def extra_specs_for_test(flavor: View) -> dict[str, str]:
    """Keep the flavor's hardware, but not its queueing and limits.

    A preemptible server stops no other server, and delays no request or reservation.
    """
    specs = flavor["extra_specs"]
    kept = {key: value for key, value in specs.items() if key in _HARDWARE_KEYS or not key.startswith("jetbridge:")}
    return {**kept, PREEMPTIBLE_KEY: "true"}


def find_in_guest(given: Sequence[Given], boot: Boot) -> list[GuestFunction | None]:
    """Return the guest's function for each given device. Equal devices are paired in the order of their addresses."""
    remaining = list(boot.functions)
    found: list[GuestFunction | None] = [None] * len(given)
    for position, device in sorted(enumerate(given), key=lambda each: (each[1].is_vgpu, each[1].address)):
        if function := next(filter(device.matches, remaining), None):
            remaining.remove(function)
            found[position] = function
    return found


def boot_problems(given: Sequence[Given], boot: Boot, earlier: Boot | None) -> Iterator[str]:
    """Yield why the guest cannot use a device. ``earlier`` is the boot before the devices were reset."""
    functions = find_in_guest(given, boot)
    before = find_in_guest(given, earlier) if earlier else [None] * len(given)
    for device, function, previous in zip(given, functions, before, strict=True):
        if function is None:
            yield f"the guest does not see {device.ids}"
            continue
        yield from _bar_problems(device, function, boot)
        if previous and previous.driver and not function.driver:
            yield f"the guest's driver {previous.driver} no longer takes {device.ids}"
    if boot.nvidia_smi and any(each and each.driver == "nvidia" for each in functions):
        yield f"nvidia-smi fails in the guest with exit code {boot.nvidia_smi}"


def _bar_problems(device: Given, function: GuestFunction, boot: Boot) -> Iterator[str]:
    """Judge by sysfs, because Linux also logs a failure for a BAR that it assigns at a later attempt."""
    failures = _logged_failures(function.address, boot.messages)
    sizes = {**device.bars, **{bar.index: bar.size for bar in function.bars if bar.is_memory}}
    assigned = {bar.index for bar in function.bars if bar.is_assigned}
    for index in sorted({*sizes, *failures} - assigned):
        size = f" ({size_of_bar(sizes[index])})" if index in sizes else ""
        cause = f" Its kernel logs: {failures[index]}." if index in failures else ""
        fix = _BAR_FIX["UEFI" if boot.firmware.startswith("UEFI") else "BIOS"]
        yield f"the guest has no address for BAR {index}{size} of {device.ids}, so no driver can use it.{cause} {fix}"


def _logged_failures(address: str, messages: Iterable[str]) -> dict[int, str]:
    """Return the last failure of each memory BAR. The order of the words depends on the kernel."""
    pattern = re.compile(rf"{re.escape(address)}: (BAR ([0-5])\b.*(failed to assign|no space|can't assign).*)")
    return {int(match[2]): match[1] for match in map(pattern.search, messages) if match}


def cuda_problem(server: ServerView) -> str | None:
    """Say why the server's view does not show that its GPUs compute. A ready guest may have checked nothing."""
    readiness = server["readiness"]
    if readiness["code"] == "licence-needed":
        return "the image has no driver for the GPU. Add --accept-licence to install NVIDIA's"
    if readiness["state"] == "failed":
        return f"the GPU does not compute ({readiness['code']}): {readiness['message']}"
    if server.get("pytorch_install") or server.get("cuda_version"):
        return None
    if any(each["code"] == NO_PYTORCH for each in server["guest_warnings"]):  # an AMD GPU has no CUDA version
        return None
    if readiness["state"] != "ready":
        return f"the driver's recipe has not ended: {readiness['message']}"
    return "the guest has not checked that a GPU computes. That needs an NVIDIA or AMD GPU, on a host of this release"


def host_problems(functions: Iterable[FunctionDetails]) -> Iterator[str]:
    """Yield what the host's own view of the tested functions shows to be wrong."""
    for function in functions:
        name = f"{function['ids']} at {function['address']}"
        if not function["responds"]:
            yield f"{name} does not respond on the host. It may not survive a reset, or not wake from D3cold"
        for bar in function["bars"]:
            if bar["memory"] and not bar["assigned"]:
                yield (
                    f"the host has no address for BAR {bar['index']} ({size_of_bar(bar['size'])}) of {name}."
                    " Enable Above 4G Decoding in the host's firmware"
                )
