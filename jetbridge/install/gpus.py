"""Chooses the devices that ``jetbridge init`` offers to guests, and a flavor for each model.

Only GPUs and accelerators are candidates, so a disk or a NIC of the host is never proposed.
"""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import dataclass

from jetbridge.model.flavor import Flavor
from jetbridge.virt.connection import HostFiles
from jetbridge.virt.scan import ScannedFunction, Suggestion

_DISPLAY, _ACCELERATOR, _BRIDGE = "0x03", "0x12", "0x06"
_GPU_VENDORS = frozenset({"10de", "1002", "8086"})
"""NVIDIA, AMD and Intel. Displays of other vendors are BMCs, such as ASPEED's and Matrox's, or emulated."""
_SERVER_DISPLAYS = frozenset({"1002:515e", "1002:4752"})  # ATI ES1000 and Rage XL
_HOST_SHARE = 0.2
_MAX_VCPUS, _MAX_MEMORY_GB, _MAX_DISK_GB = 16, 128, 100


@dataclass(frozen=True)
class Gpu:
    """``objection`` says why the operator must decide before guests may have the device."""

    address: str
    name: str
    lines: Suggestion
    objection: str | None


@dataclass(frozen=True)
class HostSize:
    cpus: int
    memory_gb: int
    disk_gb: int


def find_gpus(functions: Sequence[ScannedFunction], files: HostFiles) -> list[Gpu]:
    return [
        Gpu(each.address, each.name, each.suggestion, _objection(each, functions, files))
        for each in functions
        if each.suggestion is not None and _is_gpu(each)
    ]


def _is_gpu(function: ScannedFunction) -> bool:
    if function.class_code.startswith(_DISPLAY):
        return function.vendor_id in _GPU_VENDORS and function.ids not in _SERVER_DISPLAYS
    return function.class_code.startswith(_ACCELERATOR)


def _objection(gpu: ScannedFunction, functions: Sequence[ScannedFunction], files: HostFiles) -> str | None:
    folder = f"/sys/bus/pci/devices/{gpu.address}"
    if gpu.suggestion and gpu.suggestion.caution:
        return f"offer it {gpu.suggestion.caution}"
    if (files.read_text(f"{folder}/boot_vga") or "").strip() == "1" and gpu.driver != "vfio-pci":
        return "it is the host's own display"
    if files.list_dir(f"{folder}/mdev_supported_types") or files.list_dir(f"{folder}/nvidia"):
        return "it is set up for vGPUs; use [devices]enabled_mdev_types"
    for other in functions:
        same_card = other.address.rpartition(".")[0] == gpu.address.rpartition(".")[0]
        if other.iommu_group == gpu.iommu_group and not (same_card or other.class_code.startswith(_BRIDGE)):
            return f"it shares IOMMU group {gpu.iommu_group} with {other.address} ({other.class_name})"
    return None


def propose_flavors(gpus: Sequence[Gpu], host: HostSize) -> list[Flavor]:
    """Return a small flavor, and one per GPU model. The host can run one server on each GPU at once."""
    offered = [gpu for gpu in gpus if gpu.objection is None]

    def share(total: int, limit: int) -> int:
        return max(1, min(limit, int(total * (1 - _HOST_SHARE) / len(offered))))

    flavors = [Flavor(0, "small", "small", vcpus=1, memory_mb=1024, root_gb=5)]
    for alias in dict.fromkeys(gpu.lines.alias_name for gpu in offered):
        sizes = (
            share(host.cpus, _MAX_VCPUS),
            share(host.memory_gb, _MAX_MEMORY_GB) * 1024,
            share(host.disk_gb, _MAX_DISK_GB),
        )
        flavors.append(
            Flavor(0, f"gpu.{alias}", f"gpu.{alias}", *sizes, extra_specs={"pci_passthrough:alias": f"{alias}:1"})
        )
    return flavors
