"""Derives the guest's CPU topology and real-time vCPUs from its settings."""

from __future__ import annotations

import math

from jetbridge.extra_specs.settings import GuestSettings
from jetbridge.extra_specs.table import CPU_PARTS
from jetbridge.numa.cpulist import parse_cpu_list

_COUNTS = tuple(f"hw:cpu_{part}" for part in CPU_PARTS)
_LIMITS = tuple(f"hw:cpu_max_{part}" for part in CPU_PARTS)
_MAX_SOCKET_CPUS = 255  # CPUID has one byte for this number


def cpu_topology(
    settings: GuestSettings, vcpus: int, numa_nodes: int = 1, *, few_sockets: bool = False
) -> tuple[int, int, int]:
    """Return sockets, cores and threads. Raises ``NotSupported`` if no topology has ``vcpus`` CPUs.

    A flavor's counts are requirements, and an image's are preferences, as in Nova. Among the topologies that match the
    image best, prefer few threads, then one socket per NUMA node if there are several, then many sockets,
    or with ``few_sockets`` as few as possible.
    """
    preferred = _counts_of_image(settings)
    # An image's topology replaces the flavor's as a whole.
    binding_keys = _LIMITS if preferred else (*_LIMITS, *_COUNTS)
    shapes = _allowed_shapes(settings, vcpus, [name for name in binding_keys if name in settings.entries])
    # Linux warns of a socket that spans NUMA nodes, but desktop Windows would leave further sockets unused.
    wants_few_sockets = few_sockets and (numa_nodes <= 1 or settings.windows)

    def rank(shape: tuple[int, int, int]) -> tuple[int, ...]:
        sockets, cores, threads = shape
        matches = sum(shape[part] == number for part, number in preferred.items())
        has_socket_per_node = numa_nodes > 1 and sockets == numa_nodes
        is_compact = wants_few_sockets and cores * threads <= _MAX_SOCKET_CPUS
        by_sockets = -sockets if is_compact else sockets
        return matches, -threads, has_socket_per_node, is_compact, by_sockets

    return max(shapes, key=rank)


def _counts_of_image(settings: GuestSettings) -> dict[int, int | None]:
    """Return the counts that the image prefers, by index in ``CPU_PARTS``. Refuse one that exceeds its limit."""
    counts = {}
    for part, name in enumerate(_COUNTS):
        if name not in settings.entries or not settings.entries[name].from_image:
            continue
        wanted, limit = settings.number(name), settings.number(_LIMITS[part])
        if wanted and limit and wanted > limit:
            raise settings.refusal(name, f"it exceeds the {settings.entries[_LIMITS[part]]}. Change one of them")
        counts[part] = wanted
    return counts


def _allowed_shapes(settings: GuestSettings, vcpus: int, keys: list[str]) -> list[tuple[int, int, int]]:
    """Return the topologies that satisfy all ``keys``. A refusal names the first key that leaves none."""
    divisors = _divisors(vcpus)
    shapes = [
        (sockets, cores, vcpus // (sockets * cores))
        for sockets in divisors
        for cores in divisors
        if vcpus % (sockets * cores) == 0
    ]
    for name in keys:
        number = settings.number(name) or 0
        if name in _LIMITS:
            shapes = [shape for shape in shapes if shape[_LIMITS.index(name)] <= number]
        else:
            shapes = [shape for shape in shapes if shape[_COUNTS.index(name)] == number]
        if not shapes:
            others = "".join(f" and the {settings.entries[other]}" for other in keys if other != name)
            raise settings.refusal(name, f"no topology fits it, {vcpus} vCPUs{others}. Change one of them")
    return shapes


def _divisors(number: int) -> list[int]:
    small = [each for each in range(1, math.isqrt(number) + 1) if number % each == 0]
    return sorted({*small, *(number // each for each in small)})


def realtime_cpus(settings: GuestSettings, vcpus: int) -> frozenset[int]:
    """Return the vCPUs with real-time priority. Raises ``NotSupported`` for an unusable mask."""
    if not settings.flag("hw:cpu_realtime"):
        return frozenset()
    everything = f"0-{vcpus - 1}"
    mask = settings.text("hw:cpu_realtime_mask", everything)
    try:
        cpus = parse_cpu_list(f"{everything},{mask}" if mask.startswith("^") else mask)
    except ValueError as error:
        raise settings.refusal("hw:cpu_realtime_mask", str(error)) from None
    if not cpus or max(cpus) >= vcpus:
        raise settings.refusal("hw:cpu_realtime_mask", f"select at least one of the vCPUs {everything}, and no other")
    return cpus
