"""Parses libvirt's capabilities into CPUs, memory and NUMA nodes."""

from __future__ import annotations

import re
from collections.abc import Mapping
from dataclasses import dataclass
from dataclasses import field as dataclass_field
from functools import lru_cache

from jetbridge.errors import HypervisorError, InvalidConfiguration
from jetbridge.limits import CORE_THREADS, HOST_CPUS, HOST_NUMA_NODES, Limit
from jetbridge.numa.cpulist import format_cpu_list, parse_cpu_list
from jetbridge.numa.topology import HostCell, HostTopology, PagePool
from jetbridge.virt.xml import Element, child_text, parse_xml

# Identical hosts differ only in their UUID. Removing it lets them share one cached parse, which is slow with many CPUs.
_UUID = re.compile(r"<uuid>[^<]*</uuid>")
_UNITS = {
    "B": 1,
    "bytes": 1,
    "KiB": 1024,
    "k": 1024,
    "MiB": 1024**2,
    "M": 1024**2,
    "GiB": 1024**3,
    "G": 1024**3,
    "TiB": 1024**4,
}


@dataclass(frozen=True)
class HostResources:
    """A host's CPUs and memory.

    ``vcpus`` counts the CPUs that servers may use. ``topology`` is None if the host has no NUMA nodes. ``cpu_info``
    holds ``arch``, ``model``, ``vendor``, ``topology`` (sockets, cores, threads) and ``features``.
    """

    vcpus: int
    memory_mb: int
    topology: HostTopology | None
    cpu_info: Mapping[str, object] = dataclass_field(default_factory=dict)


def parse_cpu_set(text: str | None, option: str) -> frozenset[int] | None:
    """Parse a CPU list such as ``0-3,^2,8``, or return None if it is blank. ``^`` excludes CPUs, in any position.

    Raises ``InvalidConfiguration`` naming ``option`` and the invalid part.
    """
    if text is None or not text.strip():
        return None
    try:
        cpus = parse_cpu_list(re.sub(r"\s", "", text))
    except ValueError as error:
        raise _bad_set(option, text, str(error)) from error
    if not cpus:
        raise _bad_set(option, text, "no CPU is left")
    return cpus


def parse_cpu_sets(
    dedicated_set: str | None, shared_set: str | None
) -> tuple[frozenset[int] | None, frozenset[int] | None]:
    """Parse both CPU options. Raises ``InvalidConfiguration`` if one is invalid or they overlap."""
    dedicated = parse_cpu_set(dedicated_set, "[compute]cpu_dedicated_set")
    shared = parse_cpu_set(shared_set, "[compute]cpu_shared_set")
    if dedicated and shared and (both := dedicated & shared):
        raise InvalidConfiguration(
            reason=f"[compute]cpu_dedicated_set and cpu_shared_set both have CPU {min(both)}", fix="take it out of one"
        )
    return dedicated, shared


def _bad_set(option: str, text: str, reason: str) -> InvalidConfiguration:
    return InvalidConfiguration(reason=f"{option}={text}: {reason}", fix="write a CPU list such as 0-3,^2,8")


def host_resources(capabilities_xml: str, dedicated_set: str | None, shared_set: str | None) -> HostResources:
    """Parse a capabilities document (https://libvirt.org/formatcaps.html) and apply the ``[compute]`` CPU sets.

    With neither set, every CPU is both shared and pinnable. With only one, the other is empty. NUMA nodes without CPUs
    are kept, but if no node has CPUs there is no topology. Raises ``InvalidConfiguration`` for invalid sets, and
    ``HypervisorError`` for an unreadable document.
    """
    host = _parse_capabilities(_UUID.sub("", capabilities_xml, count=1))
    dedicated, shared = parse_cpu_sets(dedicated_set, shared_set)
    for option, chosen in (("cpu_dedicated_set", dedicated), ("cpu_shared_set", shared)):
        if chosen and (absent := chosen - host.cpus):
            raise InvalidConfiguration(
                reason=f"[compute]{option} has CPU {min(absent)}, but this host's CPUs are {format_cpu_list(host.cpus)}"
            )
    if dedicated is None and shared is None:
        dedicated = shared = host.cpus
    dedicated, shared = dedicated or frozenset(), shared or frozenset()
    cells = tuple(_restricted_to_cpu_sets(cell, dedicated, shared) for cell in host.cells)
    return HostResources(
        vcpus=len(dedicated | shared),
        memory_mb=sum(cell.memory_mb for cell in host.cells),
        topology=HostTopology(cells) if any(cell.cpus for cell in host.cells) else None,
        cpu_info=host.cpu_info,
    )


@lru_cache(maxsize=16)
def max_vcpus(domain_capabilities: str | None) -> int | None:
    """Return the largest guest size that libvirt's domain capabilities allow, if they state one."""
    limit = parse_xml(domain_capabilities).find("vcpu[@max]") if domain_capabilities else None
    return None if limit is None else _number(limit, "max")


def machine_types(capabilities_xml: str, arch: str) -> dict[str, int]:
    """Return the machine types that the host's QEMU offers, each with its maximum of vCPUs."""
    offered = (each for each in parse_xml(capabilities_xml).findall("guest/arch") if each.get("name") == arch)
    return {each.text or "": _number(each, "maxCpus") for one in offered for each in one.findall("machine[@maxCpus]")}


def nearest_cpu_nodes(capabilities_xml: str) -> Mapping[int, int | None]:
    """Map each NUMA node without CPUs to the nearest node with CPUs, or to None if the distances are unknown."""
    return _parse_capabilities(_UUID.sub("", capabilities_xml, count=1)).cpu_nodes


def _nearest_cpu_nodes(root: Element, cells: tuple[HostCell, ...]) -> dict[int, int | None]:
    with_cpus = {cell.id for cell in cells if cell.cpus}

    def nearest(node: int) -> int | None:
        siblings = root.findall(f"host/topology/cells/cell[@id='{node}']/distances/sibling")
        distances = {_number(each, "id"): _number(each, "value") for each in siblings}
        return min(sorted(with_cpus & distances.keys()), key=distances.__getitem__, default=None)

    return {cell.id: nearest(cell.id) for cell in cells if with_cpus and not cell.cpus}


def _restricted_to_cpu_sets(cell: HostCell, dedicated: frozenset[int], shared: frozenset[int]) -> HostCell:
    return HostCell(
        id=cell.id,
        cpus=cell.cpus & shared,
        pinnable=cell.cpus & dedicated,
        memory_mb=cell.memory_mb,
        # Omit sibling threads that servers may not use.
        siblings=tuple(group & (dedicated | shared) for group in cell.siblings if group & (dedicated | shared)),
        socket=cell.socket,
        pages=cell.pages,
    )


@dataclass(frozen=True)
class _Host:
    cpus: frozenset[int]
    cells: tuple[HostCell, ...]
    cpu_info: Mapping[str, object]
    cpu_nodes: Mapping[int, int | None]


@lru_cache(maxsize=512)
def _parse_capabilities(xml: str) -> _Host:
    try:
        root = parse_xml(xml)
        # libvirt lists an offline CPU with its id alone. A host without topology data lists every CPU that way.
        detailed = root.find("host/topology/cells/cell/cpus/cpu[@socket_id]") is not None
        _require_at_most(len(nodes := root.findall("host/topology/cells/cell")), HOST_NUMA_NODES)
        _require_at_most(len(root.findall("host/topology/cells/cell/cpus/cpu")), HOST_CPUS)
        cells = tuple(_cell(cell, skip_offline=detailed) for cell in nodes)
        topology = root.find("host/cpu/topology")
        sizes = {} if topology is None else {str(key): _number(topology, str(key)) for key in topology.keys()}  # noqa: SIM118
        cpus = frozenset().union(*(cell.cpus for cell in cells))
        if not cpus:
            count = 1
            for size in sizes.values():
                _require_at_most(count := count * size, HOST_CPUS)
            cpus = frozenset(range(count if sizes else 0))
        if not cpus:
            raise ValueError("it lists no CPUs")
        info: dict[str, object] = {key: child_text(root, f"host/cpu/{key}") for key in ("arch", "model", "vendor")}
        info["topology"] = sizes
        info["features"] = [feature.get("name") for feature in root.findall("host/cpu/feature")]
        if (width := root.find("host/cpu/maxphysaddr[@bits]")) is not None:
            info["address_bits"] = _number(width, "bits")
        return _Host(cpus, cells, info, _nearest_cpu_nodes(root, cells))
    except ValueError as error:
        raise HypervisorError(f"The hypervisor's capabilities document can't be used: {error}") from error


def _require_at_most(count: int, limit: Limit) -> None:
    if count > limit.maximum:
        raise ValueError(f"it has more than {limit.maximum} {limit.subject}")


def _cell(cell: Element, *, skip_offline: bool) -> HostCell:
    cpus: set[int] = set()
    groups: set[frozenset[int]] = set()
    sockets: set[int | None] = set()
    for cpu in cell.findall("cpus/cpu"):
        if skip_offline and cpu.keys() == ["id"]:
            continue
        number = _number(cpu, "id")
        cpus.add(number)
        sockets.add(_number(cpu, "socket_id") if cpu.get("socket_id") else None)
        siblings = cpu.get("siblings")
        groups.add(_siblings(siblings) if siblings else frozenset({number}))
    memory = cell.find("memory")
    pages = [
        (_bytes(page.get("unit"), _number(page, "size")) // 1024, _int(page.text, "pages"))
        for page in cell.findall("pages")
    ]
    return HostCell(
        id=_number(cell, "id"),
        cpus=frozenset(cpus),
        pinnable=frozenset(cpus),
        memory_mb=0 if memory is None else _bytes(memory.get("unit"), _int(memory.text, "memory")) // 1024**2,
        siblings=tuple(sorted(groups, key=min)),
        socket=next(iter(sockets)) if len(sockets) == 1 else None,
        pages=tuple(PagePool(size, total) for size, total in sorted(pages)),
    )


def _siblings(text: str) -> frozenset[int]:
    try:
        threads = parse_cpu_set(text, "siblings") or frozenset()
    except InvalidConfiguration as error:
        raise ValueError(f"siblings={text!r} is not a CPU list") from error
    _require_at_most(len(threads), CORE_THREADS)
    return threads


def _number(element: Element, name: str) -> int:
    return _int(element.get(name), f"{name} of <{element.tag}>")


def _int(text: str | None, what: str) -> int:
    text = (text or "").strip()
    if not (text.isascii() and text.isdecimal() and len(text) <= 15):
        raise ValueError(f"{what} is {text!r}, not a number")
    return int(text)


def _bytes(unit: str | None, value: int) -> int:
    scale = _UNITS.get(unit or "KiB")
    if scale is None:
        raise ValueError(f"the unit {unit!r} is unknown")
    return value * scale
