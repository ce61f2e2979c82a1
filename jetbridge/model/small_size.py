"""The small sizes in which a server can run without its GPUs, and the rule that it must not lock one. Pure.

A GPU is locked if it is free, but its host has too little memory or too few vCPUs left for a flavor that asks for it.

A small size is only the spec of the server's claim. The server's flavor stays the same.
"""

from __future__ import annotations

from collections.abc import Iterable
from contextlib import suppress
from dataclasses import replace
from typing import NamedTuple

from jetbridge.errors import Invalid
from jetbridge.model.constraints import DeviceNeed
from jetbridge.model.flavor import Flavor
from jetbridge.model.request_spec import RequestSpec
from jetbridge.model.server import Footprint
from jetbridge.pci.flavor import ALIAS_KEY, parse_alias_term


class Size(NamedTuple):
    vcpus: int
    memory_mb: int


SMALL_SIZES = (Size(2, 4096), Size(2, 2048))
"""Largest first. The second fits beside a generated flavor on a host with less than about 32 GiB."""

_SIZE_KEYS = ("hw:cpu_", "hw:numa_", "hw:mem_page_size", "hw:emulator_threads_policy", "hw:locked_memory")
"""The prefixes of the flavor keys that fit only the flavor's own vCPUs and memory."""
_HOST_RESOURCES = ("VCPU", "PCPU", "MEMORY_MB", "DISK_GB")


def size_of(flavor: Flavor) -> Size:
    return Size(flavor.vcpus, flavor.memory_mb)


def is_small(spec: RequestSpec) -> bool:
    """Return whether the request runs its guest with other CPUs or less memory than its flavor has."""
    if spec.omitted is None or spec.footprint is not Footprint.WITHOUT_GPUS:
        return False
    is_unpinned = spec.numa_topology is None and spec.omitted.numa_topology is not None
    return is_unpinned or size_of(spec.flavor) != size_of(spec.full_flavor)


def shrunk(spec: RequestSpec, size: Size) -> RequestSpec:
    """Return a request without GPUs in at most this size, without pinned CPUs, NUMA nodes and huge pages."""
    flavor = spec.flavor
    small = replace(
        flavor,
        vcpus=min(flavor.vcpus, size.vcpus),
        memory_mb=min(flavor.memory_mb, max(size.memory_mb, spec.min_memory_mb)),
        extra_specs={key: value for key, value in flavor.extra_specs.items() if not key.startswith(_SIZE_KEYS)},
    )
    return replace(spec, flavor=small, numa_topology=None)


def choices(spec: RequestSpec) -> list[RequestSpec]:
    """Return the request in each size that it may take, largest first. Only a start without GPUs has several."""
    found = [spec]
    if spec.starts_without_gpus:
        for small in (shrunk(spec, size) for size in SMALL_SIZES):
            if is_small(small) and small != found[-1]:
                found.append(small)
    return found


def notice(spec: RequestSpec) -> str:
    """Tell the owner of a small server its size."""
    vcpus, memory_mb = size_of(spec.flavor)
    return (
        f"The server runs in a small size, with {vcpus} vCPU{'s' * (vcpus > 1)} and {memory_mb} MiB of memory, because"
        " its flavor's size would not fit or would keep a free GPU from being used."
        " Its next start with GPUs has the full size."
    )


def can_shrink(spec: RequestSpec) -> bool:
    """Return whether the request has its flavor's size, and may take a small one instead."""
    return not is_small(spec) and len(choices(spec)) > 1


def device_needs(flavors: Iterable[Flavor]) -> frozenset[DeviceNeed]:
    """Return what these flavors need of a host for each of their devices."""
    return frozenset(need for flavor in flavors for need in _needs_of(flavor))


def _needs_of(flavor: Flavor) -> list[DeviceNeed]:
    """Share the flavor's size among the devices that it has most of. A device profile counts as one."""
    specs = flavor.extra_specs
    terms: list[tuple[int, dict[str, str]]] = [(1, {})] if "accel:device_profile" in specs else []
    if ALIAS_KEY in specs:
        with suppress(Invalid):  # no server can have such a flavor
            terms += [(count, {"alias": name}) for name, count in parse_alias_term(specs[ALIAS_KEY])]
    for key, value in specs.items():
        if key.startswith("resources") and not key.endswith(_HOST_RESOURCES) and value.isdecimal():
            terms.append((int(value), {"resource_class": key.rpartition(":")[2]}))
    most = max((count for count, _ in terms), default=0)
    if most == 0:
        return []
    vcpus, memory_mb = max(flavor.vcpus // most, 1), max(flavor.memory_mb // most, 1)
    return [DeviceNeed(vcpus, memory_mb, **device) for count, device in terms if count == most]


def locks_device(guest: Size, free: Size, free_devices: int, need: DeviceNeed) -> bool:
    """Return whether fewer of a host's free devices could be used beside the guest."""
    left = Size(free.vcpus - guest.vcpus, free.memory_mb - guest.memory_mb)

    def usable(room: Size) -> int:
        return max(min(free_devices, room.vcpus // need.vcpus, room.memory_mb // need.memory_mb), 0)

    return usable(left) < usable(free)
