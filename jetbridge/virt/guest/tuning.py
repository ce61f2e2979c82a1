"""Adds the defaults that depend on the host to the XML that a guest starts with. Pure.

The guest cannot see them, and they are not stored in its definition: each start decides again. A setting that the
definition has, from a flavor key or by hand, always wins.
"""

from __future__ import annotations

from collections.abc import Callable, Sequence

from lxml import etree

from jetbridge.model.hardware_version import TUNED
from jetbridge.numa.cpulist import format_cpu_list
from jetbridge.numa.preference import NodePreference
from jetbridge.virt.guest import mapping
from jetbridge.virt.guest.definition import folder_of, gpu_nodes_in, hardware_version_of, memory_of
from jetbridge.virt.guest.document import hostdevs_of
from jetbridge.virt.guest.volumes import volume_of
from jetbridge.virt.storage import HostPath
from jetbridge.virt.xml import Element

LARGE_GUEST_MB = 16 * 1024
MAX_ALLOCATION_THREADS = 8
_DIRECT = {"cache": "none", "io": "native"}

DirectIoProbe = Callable[[str], bool]
"""Returns whether QEMU should bypass the page cache for the file at this path."""


def tuned(
    xml: str,
    near: NodePreference | None,
    suits_direct_io: DirectIoProbe,
    *,
    may_read_cpu_maps: bool,
    nodes: Sequence[NodePreference] = (),
) -> str:
    """Return ``xml`` itself if there is nothing to add. Each disk's ``<backingStore>`` must name its image.

    ``near`` is for the whole guest, and ``nodes`` has an entry for each node of a guest that got them from its GPUs.
    """
    root, folder = mapping.read(xml), folder_of(xml)
    before, is_tuned = etree.tostring(root), hardware_version_of(xml) >= TUNED
    for disk in root.findall("devices/disk[@device='disk']"):
        if volume_of(disk):
            _forget_direct_io(disk)
        is_ours = volume_of(disk) or any(HostPath(path).parent == folder for path in _files(disk)[:1])
        if is_tuned and is_ours:
            _use_direct_io(disk, suits_direct_io)
    if is_tuned and near is not None:
        _prefer_node(root, near)
    _prefer_nodes(root, nodes)
    # With <numatune>, QEMU starts its threads on the node's CPUs, and fails if AppArmor hides which those are.
    may_preallocate = may_read_cpu_maps or root.find("numatune") is None
    # VFIO pins all memory anyway, but in one thread. The gain rests on figures that QEMU's developers publish.
    if is_tuned and may_preallocate and hostdevs_of(xml) and memory_of(xml).size_mb >= LARGE_GUEST_MB:
        _preallocate(root)
    return xml if etree.tostring(root) == before else mapping.to_text(root)


def tuned_device(device_xml: str, domain_xml: str, suits_direct_io: DirectIoProbe) -> str:
    """Give direct I/O to a volume that is plugged into a running guest."""
    device = mapping.read(device_xml)
    if volume_of(device) is None or hardware_version_of(domain_xml) < TUNED:
        return device_xml
    _use_direct_io(device, suits_direct_io)
    return mapping.to_text(device)


def _files(disk: Element) -> list[str]:
    return [source.get("file", "") for source in disk.findall(".//source[@file]")]


def _use_direct_io(disk: Element, suits_direct_io: DirectIoProbe) -> None:
    for driver in disk.findall("driver"):
        if not any(map(driver.get, _DIRECT)) and (files := _files(disk)) and all(map(suits_direct_io, files)):
            driver.attrib.update(list(_DIRECT.items()))


def _forget_direct_io(disk: Element) -> None:
    """libvirt stores a hot-plugged volume as it was plugged, and its folder may be on another file system by now."""
    for driver in disk.findall("driver[@cache='none'][@io='native']"):
        for name in _DIRECT:
            del driver.attrib[name]


def _prefer_node(root: Element, near: NodePreference) -> None:
    vcpu = root.findall("vcpu")[0]
    if _is_placed(root) or not _may_use(vcpu, near):
        return
    vcpu.set("cpuset", format_cpu_list(frozenset(near.cpus)))
    # In the mode strict, the kernel would kill the guest when the node is full.
    etree.SubElement(etree.SubElement(root, "numatune"), "memory", mode="preferred", nodeset=str(near.node))


def _prefer_nodes(root: Element, nodes: Sequence[NodePreference]) -> None:
    cells = root.findall("cpu/numa/cell")
    if not (nodes and gpu_nodes_in(root)) or len(cells) != len(nodes) or _is_placed(root):
        return
    memory = etree.SubElement(root, "numatune")
    for number, (cell, near) in enumerate(zip(cells, nodes, strict=True)):
        etree.SubElement(memory, "memnode", cellid=str(number), mode="preferred", nodeset=str(near.node))
        if near.cpus and cell.get("cpus") and _may_use(root.findall("vcpu")[0], near):
            _pin(root, mapping.parse_cpu_set(cell.get("cpus", "")), format_cpu_list(frozenset(near.cpus)))


def _pin(root: Element, vcpus: frozenset[int], host_cpus: str) -> None:
    if root.find("cputune") is None:
        etree.SubElement(root, "cputune")
    for vcpu in sorted(vcpus):
        etree.SubElement(root.findall("cputune")[0], "vcpupin", vcpu=str(vcpu), cpuset=host_cpus)


def _is_placed(root: Element) -> bool:
    paths = ("numatune", "cputune/vcpupin", "cputune/emulatorpin", "vcpu[@placement='auto']")
    return any(root.find(path) is not None for path in paths)


def _may_use(vcpu: Element, near: NodePreference) -> bool:
    allowed = vcpu.get("cpuset")
    return not allowed or mapping.parse_cpu_set(allowed).issuperset(near.cpus)


def _preallocate(root: Element) -> None:
    if root.find("memoryBacking") is None:
        etree.SubElement(root, "memoryBacking")
    if root.find("memoryBacking/allocation") is None:
        threads = min(int(root.findtext("vcpu") or 1), MAX_ALLOCATION_THREADS)
        etree.SubElement(root.findall("memoryBacking")[0], "allocation", mode="immediate", threads=str(threads))
