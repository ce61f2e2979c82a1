"""Linux sees the NUMA nodes of its GPUs. A simulated host generates the domain, and real libvirt and QEMU boot it."""

import re
from dataclasses import replace

import pytest

from jetbridge.pci.guest_tree import DeviceFacts
from jetbridge.virt.guest import GuestDevices, GuestOptions, PciHostdev, build_domain, guest_spec, read_address
from jetbridge.virt.guest.manual import manual_edits
from jetbridge.virt.guest.regenerate import keep_layout, with_released_devices
from jetbridge.virt.guest.vacate import vacated
from lab.bar_probe import probe
from lab.firmware import guest_firmware
from tests.guest.hardware import machine_and_addresses
from tests.system.support.cloud import running
from tests.system.support.firmware import add_image
from tests.system.support.gpu_layouts import PEERS, cliques, machine, seen_nodes
from tests.system.support.large_gpus import SEABIOS, large_gpus
from tests.system.support.moves import Guest
from tests.unit.virt.guests import FILES, FLAVOR, HOST, NICS, SERVER

pytestmark = pytest.mark.timeout(1200)

BARS = {0x10: [65536, 32], 0x11: [65536, 16], 0x12: [65536, 8], 0x13: [65536, 4]}
"""The size of the small BAR tells the stand-ins apart."""


@pytest.mark.parametrize(("debian", "firmware"), [pytest.param(12, "bios", marks=pytest.mark.ci), (13, "uefi")])
def test_linux_of_the_generated_flavor_sees_each_gpu_at_its_node(host, tmp_path, debian, firmware):
    numa = {"cells": 2, "cpus_per_cell": 3, "threads_per_core": 1, "memory_mb_per_cell": 4096}
    hardware = machine("h1", [1, 0, 0, 1], numa=numa, seabios=SEABIOS[debian], iommu_address_bits=46)
    with running(tmp_path, large_gpus(hardware)) as cloud:
        cloud.client.post(f"{cloud.url}/jetbridge/v1/flavor-proposals").raise_for_status()
        flavors = {each["name"]: each["id"] for each in cloud.client.get("/flavors").json()["flavors"]}
        image = add_image(cloud, hw_firmware_type=firmware)
        guest = Guest(cloud, cloud.boot(flavors["gpu.l40s.x4"], imageRef=image, networks="auto"))
        assert guest.wait_stable() == "ACTIVE"
        xml = guest.xml
    console = probe(host, xml, guest_firmware(debian), 46, BARS, cpus=4)
    bars = sorted((int(size), int(node)) for size, node in re.findall(r"BAR: (\d+) MiB at \S+ on node (\S+)", console))
    assert bars == [(4, 1), (8, 0), (16, 0), (32, 1), (65536, 0), (65536, 0), (65536, 1), (65536, 1)]
    nodes = re.findall(r"node(\d): CPUs (\S+), (\d+) MiB", console)
    assert [(node, cpus) for node, cpus, _ in nodes] == [("0", "0-1"), ("1", "2-3")]
    assert all(1800 < int(memory_mb) <= 2048 for *_, memory_mb in nodes)


def generated(nodes):
    """Return the XML of a guest with a V100 at each of these buses, on the given host node."""
    located = {f"0000:{bus:02x}:00.0": node for bus, node in nodes.items()}
    card = DeviceFacts(base_class="0x03", vendor_id="10de", product_id="1db6")
    devices = GuestDevices(
        tuple(PciHostdev(source=read_address(address)) for address in located),
        nics=NICS[:1],
        facts={address: replace(card, numa_node=node) for address, node in located.items()},
        gpu_nodes=located if len(set(nodes.values())) > 1 else {},
    )
    server = replace(SERVER, flavor=replace(FLAVOR, extra_specs=PEERS))
    parts = {"image_properties": {}, "topology": None, "host": HOST, "files": FILES, "options": GuestOptions("qemu")}
    return build_domain(guest_spec(server, devices=devices, **parts).guest)


def test_libvirts_definition_follows_the_cards_through_releases_and_keeps_the_nic(host):
    def define(xml):
        (host.folder / "gpus.xml").write_text(xml)
        return host.run(f"virsh -q define --validate gpus.xml >&2; virsh dumpxml {SERVER.uuid}")

    def nics(xml):
        return {each for each in machine_and_addresses(xml)[1] if each[0][0] == "interface"}

    first = defined = define(generated({1: 0, 2: 0, 3: 0}))
    for nodes, seen, peers in (
        ({1: 0, 2: 0, 5: 1}, [0, 0, 1], [0, 0, None]),
        ({1: 0, 5: 1, 6: 1}, [0, 1, 1], [None, 0, 0]),
        ({2: 0, 6: 1, 7: 1}, [0, 1, 1], [None, 0, 0]),
        ({5: 1, 6: 1, 7: 1}, [None] * 3, [0, 0, 0]),
    ):
        released, new = define(vacated(defined, ())), generated(nodes)
        assert manual_edits(released, defined, [NICS[0].mac]) == []
        defined = define(keep_layout(new, with_released_devices(new, released, defined)))
        assert (list(seen_nodes(defined).values()), list(cliques(defined).values())) == (seen, peers)
        assert nics(defined) == nics(first)
        after_hard_reboot = define(keep_layout(new, defined))
        assert machine_and_addresses(after_hard_reboot) == machine_and_addresses(defined)
    host.run(f"virsh undefine {SERVER.uuid}")
