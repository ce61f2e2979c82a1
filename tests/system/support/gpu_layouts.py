"""Simulated hosts with GPUs on several NUMA nodes, and what the XML of their guests says."""

from lxml import etree

from tests.system.support.cloud import gpu

L40S = {"vendor_id": "10de", "product_id": "26b9"}
PEERS = {"jetbridge:gpu_peer_access": "true"}
_NAMESPACES = {"qemu": "http://libvirt.org/schemas/domain/qemu/1.0"}


def machine(name, nodes, first_bus=0x10, cells=2, card=L40S, **more):
    """Return a host with one card for each entry of ``nodes``, at consecutive buses."""
    devices = [gpu(first_bus + number, node, **card) for number, node in enumerate(nodes)]
    numa = {"cells": cells, "cpus_per_cell": 8, "threads_per_core": 1, "memory_mb_per_cell": 65536}
    return {"name": name, "numa": numa, "devices": devices, **more}


def _by_host_bus(root):
    return {int(each.xpath("source/address/@bus")[0], 0): each for each in root.findall("devices/hostdev")}


def seen_nodes(xml):
    """Return the guest node of each card, or None, by its bus on the host."""
    root = etree.fromstring(xml)

    def node_of(device):
        for bus in device.xpath("address/@bus"):
            for above in root.xpath("devices/controller[@type='pci'][@index=$index]", index=str(int(bus, 0))):
                return int(node) if (node := above.findtext("target/node")) else node_of(above)
        return None

    return {bus: node_of(device) for bus, device in _by_host_bus(root).items()}


def cells(xml):
    """Return the vCPUs and the MiB of each guest node."""
    return [(each.get("cpus"), int(each.get("memory")) // 1024) for each in etree.fromstring(xml).xpath("cpu/numa/*")]


def host_side(xml):
    """Return the mode and host node of each guest node's memory, and the host CPUs of each pinned vCPU."""
    root = etree.fromstring(xml)
    memory = [(each.get("mode"), each.get("nodeset")) for each in root.xpath("numatune/*")]
    return memory, root.xpath("cputune/vcpupin/@cpuset")


def cliques(xml):
    """Return the clique of each card, or None, by its bus on the host."""
    root = etree.fromstring(xml)
    path = "qemu:override/qemu:device[@alias=$alias]//qemu:property[@name='x-nv-gpudirect-clique']/@value"
    return {
        bus: next(map(int, root.xpath(path, alias=device.xpath("string(alias/@name)"), namespaces=_NAMESPACES)), None)
        for bus, device in _by_host_bus(root).items()
    }
