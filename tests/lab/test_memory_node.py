"""A guest without any NUMA key gets its memory from its device's node."""

import re
from collections import Counter

from lab.hardware import CARD
from tests.lab.cloud import Guest

NODE, GUEST_MB = CARD[0].node, 256


def free_mb(machine):
    return int(re.search(r"MemFree:\s+(\d+)", machine.run(f"cat /sys/devices/system/node/node{NODE}/meminfo"))[1]) >> 10


def local_share(cloud, flavor):
    """Boot a guest, and return the part of its memory that is on the card's node."""
    image = cloud.sdk.image.find_image("guest").id
    server = cloud.sdk.compute.create_server(name="near", flavor_id=flavor.id, image_id=image, networks="none")
    assert cloud.settled(server.id).status == "ACTIVE", cloud.log()
    (guest := Guest(cloud, server.id)).wait_ready()
    process = f"/proc/$(cat /run/libvirt/qemu/{guest.domain}.pid)"
    assert cloud.machine.run(f"grep Cpus_allowed_list {process}/status").split()[1] == str(NODE)
    areas = [
        Counter({int(node): int(pages) for node, pages in re.findall(r" N(\d)=(\d+)", line)})
        for line in cloud.machine.run(f"cat {process}/numa_maps").splitlines()
    ]
    ram = max(areas, key=Counter.total)
    assert ram.total() >= GUEST_MB * 256  # VFIO has pinned all of it
    cloud.delete(server.id)
    return ram[NODE] / ram.total()


def test_memory_is_on_the_node_of_the_device(cloud, scenario):
    """a guest's memory lies on its card's node, also after a copy of an image has filled that node with page cache"""
    scenario.device, machine = CARD[0].name, cloud.machine
    flavor = cloud.sdk.compute.create_flavor(name="near", ram=GUEST_MB, vcpus=1, disk=0)
    cloud.sdk.compute.create_flavor_extra_specs(flavor, {"pci_passthrough:alias": "CARD:1"})
    before = local_share(cloud, flavor)

    # L1's own files are on tmpfs, whose pages are not a cache. A sparse image on ext4 takes none of L1's memory.
    folder = f"{cloud.state}/images/disk"
    machine.run(
        f"modprobe loop; truncate -s 64M /tmp/disk; mkfs.ext4 -qF /tmp/disk; mkdir {folder}; mount -o loop /tmp/disk {folder}"
    )
    try:
        machine.run(
            f"cd {folder}; truncate -s {free_mb(machine)}M image;"
            f" taskset -c {NODE} dd if=image of=copy bs=1M conv=sparse,fsync",
            timeout=900,
        )
        left = free_mb(machine)
        assert left < GUEST_MB / 2
        after = local_share(cloud, flavor)
    finally:
        machine.run(f"umount {folder}; rmdir {folder}; rm /tmp/disk")
    scenario.evidence.append(f"{before:.0%} local, and {after:.0%} after the copy had left {left} MiB free")
    assert min(before, after) > 0.95
