"""What the library knows of a host. The service keeps the same facts in its database."""

from __future__ import annotations

from collections.abc import Collection, Mapping
from dataclasses import dataclass

from jetbridge.mdev.config import TypeOptions, VgpuConfig
from jetbridge.mdev.values import HostVgpus
from jetbridge.model.host_state import HostState
from jetbridge.pci.device import Devices
from jetbridge.pci.request import AliasTable


@dataclass(frozen=True)
class Inventory:
    """A host as it was read, before any claim. It holds no ``Settings``, which would load oslo.config at import."""

    state: HostState
    """Its CPUs, memory and NUMA nodes. It has no pools: they are computed from the devices."""
    devices: Devices
    aliases: AliasTable
    packing: bool
    """``[compute]packing_host_numa_cells_allocation_strategy``"""
    numa_nodes: Mapping[str, int | None]
    """The node of each PCI function."""
    problems: Mapping[str, str]
    """Why a configured function cannot go to any guest, by its address."""
    vgpu_config: VgpuConfig
    vgpu_options: Mapping[str, TypeOptions]
    vgpus: HostVgpus
    without_vgpus: Collection[str]
    """The functions that carry no vGPUs, because they are passed through or have a problem."""
    warnings: tuple[str, ...]
