"""Derives the guest's CPU topology and real-time vCPUs from its settings."""

from __future__ import annotations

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
    counts = [name for name in _COUNTS if name in settings.entries]
    # An image's topology replaces the flavor's as a whole.
    preferred = {_COUNTS.index(name): settings.number(name) for name in counts if settings.entries[name].from_image}
    counts = [] if preferred else counts
    limits = [name for name in _LIMITS if name in settings.entries]
    for part, wanted in preferred.items():
        if (wanted or 0) > (settings.number(_LIMITS[part]) or wanted or 0):
            raise settings.refusal(
                _COUNTS[part], f"it exceeds the {settings.entries[_LIMITS[part]]}. Change one of them"
            )
    divisors = [number for number in range(1, vcpus + 1) if vcpus % number == 0]
    shapes = [(s, c, vcpus // (s * c)) for s in divisors for c in divisors if vcpus % (s * c) == 0]
    for name in (*limits, *counts):
        number = settings.number(name) or 0
        if name in limits:
            shapes = [shape for shape in shapes if shape[_LIMITS.index(name)] <= number]
        else:
            shapes = [shape for shape in shapes if shape[_COUNTS.index(name)] == number]
        if not shapes:
            others = "".join(f" and the {settings.entries[other]}" for other in (*limits, *counts) if other != name)
            raise settings.refusal(name, f"no topology fits it, {vcpus} vCPUs{others}. Change one of them")

    def rank(shape: tuple[int, int, int]) -> tuple[int, ...]:
        matches = sum(shape[part] == number for part, number in preferred.items())
        # Linux warns of a socket that spans NUMA nodes, but desktop Windows would leave further sockets unused.
        is_compact = few_sockets and vcpus // shape[0] <= _MAX_SOCKET_CPUS and (numa_nodes <= 1 or settings.windows)
        return matches, -shape[2], shape[0] == numa_nodes > 1, is_compact, -shape[0] if is_compact else shape[0]

    return max(shapes, key=rank)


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
