"""Checks whether a server fits a host's CPUs, memory and disk. The scheduler and the claim both use it."""

from __future__ import annotations

import math

from jetbridge.model.flavor import Flavor
from jetbridge.model.host_state import HostState
from jetbridge.model.request_spec import RequestSpec
from jetbridge.numa.pages import huge_memory, small_page_mb
from jetbridge.numa.topology import GuestTopology, NumaLimits
from jetbridge.reasons import Reason


def disk_gb(flavor: Flavor) -> int:
    """Return a server's local disk in GiB: root, ephemeral and swap, with swap rounded up."""
    return flavor.root_disk_gb + flavor.ephemeral_gb + math.ceil(flavor.swap_mb / 1024)


def capacity_refusals(
    state: HostState, flavor: Flavor, topology: GuestTopology | None = None, *, pins_memory: bool = False
) -> tuple[Reason, ...]:
    """Return a reason for each host resource that is too small for the flavor.

    As in Placement, capacity is (total - reserved) x allocation ratio, and no server may exceed the total
    (``max_unit``). The NUMA fit checks dedicated CPUs. If the host separates shared from dedicated CPUs, the guest's
    unpinned vCPUs must also fit in the shared set.
    """
    demands = [  # (rule, unit, wanted, total, reserved, used, allocation ratio)
        ("cpu", "VCPUs", flavor.vcpus, state.vcpus, 0, state.vcpus_used, state.cpu_allocation_ratio),
        (
            "ram",
            "MiB of memory",
            flavor.memory_mb,
            state.memory_mb,
            state.reserved_memory_mb,
            state.memory_mb_used,
            state.ram_allocation_ratio,
        ),
        (
            "disk",
            "GiB of disk",
            disk_gb(flavor),
            state.disk_gb,
            state.reserved_disk_gb,
            state.disk_gb_used,
            state.disk_allocation_ratio,
        ),
    ]
    if (shared_cpus := _shared_cpus(state)) is not None:
        total, used = shared_cpus
        wanted = flavor.vcpus - _pinned_cpu_count(topology)
        demands.append(("cpu", "shared VCPUs", wanted, total, 0, used, state.cpu_allocation_ratio))
    reasons = []
    for rule, unit, wanted, total, reserved, used, ratio in demands:
        free = int((total - reserved) * ratio) - used
        if wanted == 0:
            continue
        if wanted > total:
            reasons.append(Reason(rule, f"{wanted} {unit} wanted, the host has {total} in all"))
        elif wanted > free:
            reasons.append(
                Reason(
                    rule,
                    f"{wanted} {unit} wanted, {max(free, 0)} free"
                    f" ({total} in all, {reserved} reserved, allocation ratio {ratio:g}, {used} used)",
                )
            )
    if state.ram_allocation_ratio > 1 and all(reason.rule != "ram" for reason in reasons):
        reasons += _pinned_memory_refusals(state, flavor.memory_mb, pins_memory=pins_memory)
    if all(reason.rule != "ram" for reason in reasons):
        reasons += _small_page_refusals(state, flavor.memory_mb, topology, pins_memory=pins_memory)
    return tuple(reasons)


def _pinned_memory_refusals(state: HostState, wanted: int, *, pins_memory: bool) -> list[Reason]:
    """Check the memory of guests with devices.

    It cannot be swapped, so the allocation ratio applies only to the rest.
    """
    physical_mb, pinned = state.memory_mb - state.reserved_memory_mb, state.memory_mb_pinned
    capacity = _memory_capacity(physical_mb, pinned, state.ram_allocation_ratio, pins_memory=pins_memory)
    free = max(capacity - state.memory_mb_used, 0)
    if wanted <= free:
        return []
    text = f"{wanted} MiB of memory wanted, {free} free: VFIO pins the memory of guests with devices, so it is not overcommitted"
    return [Reason("ram", text, hint="use a flavor with less memory")]


def _small_page_refusals(
    state: HostState, wanted: int, topology: GuestTopology | None, *, pins_memory: bool
) -> list[Reason]:
    """Check the memory outside huge pages. The kernel sets huge pages aside even if they are unused."""
    if state.numa is None or not (huge := huge_memory(state.numa)).total:
        return []
    if topology is not None:
        wanted = small_page_mb(state.numa, topology)
    total, used = state.memory_mb - huge.total, max(state.memory_mb_used - huge.used, 0)
    physical_mb, pinned = total - max(state.reserved_memory_mb - huge.reserved, 0), min(state.memory_mb_pinned, used)
    capacity = _memory_capacity(physical_mb, pinned, state.ram_allocation_ratio, pins_memory=pins_memory)
    free = max(min(capacity - used, total), 0)
    if wanted <= free:
        return []
    text = f"{wanted} MiB of memory wanted, {free} free in small pages: {huge.total} of the host's {state.memory_mb} are huge pages"
    return [Reason("ram", text, hint="use a flavor with hw:mem_page_size=large, or one with less memory")]


def _memory_capacity(physical_mb: int, pinned: int, ratio: float, *, pins_memory: bool) -> int:
    """Return the MiB that guests may use. Pinned memory is never overcommitted, nor is a guest that pins its own."""
    if ratio <= 1:
        return int(physical_mb * ratio)
    return physical_mb if pins_memory else pinned + int((physical_mb - pinned) * ratio)


def numa_limits(state: HostState, spec: RequestSpec | None = None) -> NumaLimits:
    ratio = state.ram_allocation_ratio
    return NumaLimits(state.cpu_allocation_ratio, 1.0 if ratio > 1 and spec and spec.pins_memory else ratio)


def _shared_cpus(state: HostState) -> tuple[int, int] | None:
    """Return the number of shared CPUs and their usage, or None if the host does not separate them from dedicated CPUs."""
    if state.numa is None:
        return None
    shared = sum(len(cell.cpus) for cell in state.numa.cells)
    if shared == state.vcpus:
        return None
    pinned = sum(len(cell.pinned) for cell in state.numa.cells)
    return shared, max(state.vcpus_used - pinned, 0)


def _pinned_cpu_count(topology: GuestTopology | None) -> int:
    return 0 if topology is None else sum(len(cell.pinned_cpus) for cell in topology.cells)
