"""Reads from a domain's XML where the guest keeps its state, and how much memory it takes."""

from __future__ import annotations

from jetbridge.model.hardware_version import ORIGINAL
from jetbridge.numa.cpulist import parse_cpu_list
from jetbridge.numa.pages import ForeignMemory
from jetbridge.virt.guest import mapping
from jetbridge.virt.storage import HostPath
from jetbridge.virt.xml import Element, parse_xml

_HARDWARE = "metadata/jetbridge:server/jetbridge:hardware"
_KIB_PER_UNIT = {"k": 1, "m": 1024, "g": 1024**2, "t": 1024**3}


def folder_of(xml: str) -> HostPath | None:
    """Return the guest folder. The console log shows it best, because disks can be added by hand."""
    root = mapping.read(xml)
    files = (each.get("file") for path in ("serial/log", "disk/source") for each in root.findall(f"devices/{path}"))
    return next((HostPath(file).parent for file in files if file), None)


def is_jetbridges(xml: str) -> bool:
    return mapping.read(xml).find("metadata/jetbridge:server", dict(mapping.NAMESPACES)) is not None


def hardware_version_of(xml: str) -> int:
    return hardware_version_in(mapping.read(xml))


def hardware_version_in(domain: Element) -> int:
    hardware = domain.find(_HARDWARE, dict(mapping.NAMESPACES))
    version = "" if hardware is None else hardware.get("version", "")
    return int(version) if version.isdecimal() else ORIGINAL


def gpu_nodes_in(domain: Element) -> str | None:
    """Return the host nodes of the GPUs that the domain was defined for, if they are several."""
    hardware = domain.find(_HARDWARE, dict(mapping.NAMESPACES))
    return None if hardware is None else hardware.get("gpu_nodes")


def nvram_of(xml: str) -> HostPath | None:
    path = (mapping.read(xml).findtext("os/nvram") or "").strip()
    return HostPath(path) if path else None


def has_tpm(xml: str) -> bool:
    return mapping.read(xml).find("devices/tpm/backend[@type='emulator']") is not None


def memory_of(xml: str) -> ForeignMemory:
    """Return the guest's memory. The maximum counts, because its balloon can deflate at any time."""
    root = parse_xml(xml)
    memory, hugepages = root.find("memory"), root.find("memoryBacking/hugepages")
    page, tuning = root.find("memoryBacking/hugepages/page"), root.find("numatune/memory[@nodeset]")
    return ForeignMemory(
        0 if memory is None else -(-_kib(memory, memory.text) // 1024),
        None if hugepages is None else 0 if page is None else _kib(page, page.get("size")),
        frozenset() if tuning is None else parse_cpu_list(tuning.get("nodeset", "")),
    )


def _kib(element: Element, number: str | None) -> int:
    unit = element.get("unit", "KiB")[0].lower()
    return int(number or 0) // 1024 if unit == "b" else int(number or 0) * _KIB_PER_UNIT[unit]
