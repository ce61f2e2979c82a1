"""Sizes the flavors for one GPU and for several, so that a host can use all its GPUs at once."""

from __future__ import annotations

import math
import re
from collections.abc import Iterable, Iterator, Sequence
from dataclasses import astuple, dataclass, replace
from typing import NamedTuple

from jetbridge.model.flavor import Flavor
from jetbridge.model.footprint import RELEASE_KEY
from jetbridge.model.guests.load import REPORT_KEY
from jetbridge.model.waiting import PREEMPTIBLE_KEY

ALIAS_KEY = "pci_passthrough:alias"
PYTORCH_DISK_GB = 20
"""A system with its driver takes up to 10 GiB, and PyTorch's wheels 6, which pip also downloads first."""
_FRACTION_KEPT_FOR_HOST = 0.2
_MAX_VCPUS, _MAX_MEMORY_GB, _MAX_DISK_GB = 16, 128, 100
_LARGER_COUNTS = (2, 4, 8)
_TIED_TO_SIZE = ("hw:numa_", "hw:cpu_", "hw:mem_page_size")
"""The prefixes of keys that tie a flavor to its size or to one NUMA node."""
_SIZE_CLASSES = (":VCPU", ":PCPU", ":MEMORY_MB", ":DISK_GB")
_NOT_SCALABLE = (*_TIED_TO_SIZE, "resources", PREEMPTIBLE_KEY)


@dataclass(frozen=True)
class HostSize:
    cpus: int
    memory_gb: int
    disk_gb: int


class HostCards(NamedTuple):
    """``cards`` counts the host's cards of one model, and ``gpus`` all devices that share its CPUs and memory."""

    size: HostSize
    gpus: int
    cards: int


def gpu_flavor(alias: str, *hosts: tuple[HostSize, int]) -> Flavor:
    """Return a flavor that fits one GPU's share of every host.

    ``hosts`` pairs each host's size with its number of GPUs.
    """
    return _sized(f"gpu.{alias}", {ALIAS_KEY: f"{alias}:1"}, hosts)


def vgpu_flavor(name: str, resource_class: str, *hosts: tuple[HostSize, int]) -> Flavor:
    return _sized(name, {f"resources:{resource_class}": "1"}, hosts)


def profile_flavor(name: str, profile: str, *hosts: tuple[HostSize, int]) -> Flavor:
    return _sized(name, {"accel:device_profile": profile}, hosts)


def larger_gpu_flavors(alias: str, flavors: Sequence[Flavor], hosts: Sequence[HostCards]) -> Iterator[Flavor]:
    """Yield the flavors for 2, 4 and 8 cards of an alias that ``flavors`` lack."""
    singles = [
        each for each in flavors if _requests(each) == {alias: "1"} and "accel:device_profile" not in each.extra_specs
    ]
    offered = {_requests(each).get(alias) for each in flavors}
    names = {name for each in flavors for name in (each.name, each.flavorid)}
    for count, flavor in scaled(singles, hosts):
        if str(count) not in offered and flavor.name not in names:
            yield replace(flavor, extra_specs={**flavor.extra_specs, ALIAS_KEY: f"{alias}:{count}"})


def scaled(singles: Iterable[Flavor], hosts: Sequence[HostCards]) -> Iterator[tuple[int, Flavor]]:
    """Yield each larger count that a host has, with a one-card flavor scaled to it. The caller asks for the cards.

    The copy keeps the keys, so that a second card evades no time limit. It keeps the disk, so that a server can change
    back to one card.
    """
    single = max(
        filter(_is_scalable, singles), key=lambda each: (RELEASE_KEY in each.extra_specs, each.memory_mb), default=None
    )
    if single is None:
        return
    for count, name in zip(_LARGER_COUNTS, larger_names(single.name), strict=True):
        if shares := [(each.size, each.gpus) for each in hosts if each.cards >= count]:
            named = replace(single, id=0, flavorid=name, name=name, description=None)
            yield count, multiplied(named, single, count, shares)


def multiplied(flavor: Flavor, single: Flavor, count: int, hosts: Sequence[tuple[HostSize, int]]) -> Flavor:
    """Give a flavor ``count`` times the CPUs and memory of ``single``, up to those cards' share of every host."""
    vcpus = min(share_of(hosts, count, has_limits=False).cpus, count * single.vcpus)
    memory_mb = min(share_of(hosts, count).memory_gb * 1024, count * single.memory_mb)
    return replace(flavor, vcpus=vcpus, memory_mb=memory_mb)


def larger_names(name: str) -> list[str]:
    return [f"{name}.x{count}" for count in _LARGER_COUNTS]


def family_of(name: str) -> str:
    """Return the name of the flavor for one card, given that of a flavor for one or for several."""
    return re.sub(r"\.x[248]$", "", name)


def is_resizable(flavor: Flavor) -> bool:
    return not any(key.startswith(_TIED_TO_SIZE) or key.endswith(_SIZE_CLASSES) for key in flavor.extra_specs)


def share_of(hosts: Sequence[tuple[HostSize, int]], count: int, *, has_limits: bool = True) -> HostSize:
    """Return what ``count`` GPUs get of every host. ``has_limits`` applies the limits of a generated flavor."""
    shares = [(size, gpus / count) for size, gpus in hosts]
    if not has_limits:
        return HostSize(*(_share(shares, field, math.inf) for field in ("cpus", "memory_gb", "disk_gb")))
    return HostSize(
        _share(shares, "cpus", count * _MAX_VCPUS),
        _share(shares, "memory_gb", count * _MAX_MEMORY_GB),
        _share(hosts, "disk_gb", _MAX_DISK_GB),
    )


def size_within(whole: HostSize, capacity: HostSize) -> HostSize:
    """Return the size whose shares fit ``capacity``, for a host that reserves more than the usual fraction."""
    sizes = zip(astuple(whole), astuple(capacity), strict=True)
    return HostSize(*(min(size, int(limit / (1 - _FRACTION_KEPT_FOR_HOST))) for size, limit in sizes))


def small_disk_warning(name: str, disk_gb: int) -> str | None:
    if disk_gb >= PYTORCH_DISK_GB:
        return None
    return f"{name} gets a disk of only {disk_gb} GiB, and a system with PyTorch needs about {PYTORCH_DISK_GB}"


def alias_counts(flavor: Flavor) -> dict[str, int]:
    return {alias: max(int(count), 1) if count.isdecimal() else 1 for alias, count in _requests(flavor).items()}


def requested_aliases(flavors: Iterable[Flavor]) -> set[str]:
    return {alias for flavor in flavors for alias in _requests(flavor)}


def _requests(flavor: Flavor) -> dict[str, str]:
    terms = (term.partition(":") for term in flavor.extra_specs.get(ALIAS_KEY, "").split(","))
    return {alias.strip(): count.strip() for alias, _, count in terms if alias.strip()}


def _is_scalable(flavor: Flavor) -> bool:
    is_offered = flavor.is_public and not flavor.disabled
    is_like_generated = RELEASE_KEY in flavor.extra_specs or flavor.name.startswith("gpu.")
    return is_offered and is_like_generated and not any(key.startswith(_NOT_SCALABLE) for key in flavor.extra_specs)


def _share(hosts: Iterable[tuple[HostSize, float]], field: str, limit: float) -> int:
    """``hosts`` pairs each host's size with the number of such servers that it must hold."""
    shares = (int(getattr(size, field) * (1 - _FRACTION_KEPT_FOR_HOST) / servers) for size, servers in hosts)
    return int(max(1, min(limit, *shares)))


def _sized(name: str, request: dict[str, str], hosts: tuple[tuple[HostSize, int], ...]) -> Flavor:
    share = share_of(hosts, 1)
    sizes = share.cpus, share.memory_gb * 1024, share.disk_gb
    return Flavor(0, name, name, *sizes, extra_specs={**request, RELEASE_KEY: "true", REPORT_KEY: "true"})
