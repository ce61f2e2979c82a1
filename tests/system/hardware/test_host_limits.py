"""A dead function affects only itself, and a guest gets only the memory and address bits that its host has."""

import pytest

from tests.system.support.cloud import gpu

GIB = 1024
HUGE_HOST = {"cells": 1, "cpus_per_cell": 16, "memory_mb_per_cell": 64 * GIB, "hugepages": {1048576: 56}}
LARGE = {"hw:mem_page_size": "large"}
CHIPSET = {"address": "0000:00:1f.3", "vendor_id": "8086", "product_id": "a1f0"}


def test_a_dead_chipset_function_blocks_no_other_device(rig):
    rig.set(devices=[gpu(1), {**CHIPSET, "off_bus": True}])
    assert (rig.attached(rig.boot("gpu:1")), rig.health(), rig.audit()) == (["01:00.0"], {}, [])
    assert "0000:00:1f.3" in str(rig.get(f"scan?host={rig.name}"))


def test_a_card_that_dies_keeps_its_owner_and_the_others_work(rig):
    rig.set(devices=[gpu(1), gpu(2), gpu(3)])
    server = rig.boot("gpu:1")
    rig.set(devices=[gpu(1, off_bus=True), gpu(2), gpu(3)])
    assert (rig.attached(server), rig.health()) == (["01:00.0"], {"01:00.0": "off_bus"})
    assert rig.attached(rig.boot("gpu:2")) == ["02:00.0", "03:00.0"]
    rig.delete(server)
    assert "fallen off the bus" in rig.refused("gpu:1")
    rig.set(devices=[gpu(1), gpu(2), gpu(3)])


def test_a_dead_vgpu_card_leaves_the_other_card_usable(rig):
    def cards(**fault):
        card = {"driver": "nvidia", "mdev_types": {"nvidia-222": {"available": 2}}}
        return [gpu(1, **card, **fault), gpu(2, **card)]

    rig.set(devices=cards(), config={"pci": {"device_spec": []}, "devices": {"enabled_mdev_types": ["nvidia-222"]}})
    rig.set(devices=cards(off_bus=True))
    for _ in range(2):
        rig.boot(None, {"resources:VGPU": "1"})
    assert "No valid host" in rig.refused(None, {"resources:VGPU": "1"})


def test_a_fault_of_the_flavor_quarantines_nothing(rig):
    error = "vfio 0000:01:00.0: Failed to set vIOMMU: aw-bits 48 > host aw-bits 39"
    rig.set(devices=[gpu(1)], simulate={"fail": {"start_domain": {"error": error, "times": 1}}})
    assert "aw-bits" in rig.refused("gpu:1")
    assert (rig.audit(), rig.health(), rig.attached(rig.boot("gpu:1"))) == ([], {}, ["01:00.0"])


def test_a_guest_has_no_more_address_bits_than_the_iommu(rig):
    rig.set(devices=[gpu(1, bar_mb=32 * GIB)], iommu_address_bits=39)
    assert "IOMMU has 39 address bits" in rig.refused("gpu:1", {"hw:maxphysaddr_bits": "46"})
    guest = rig.guest(rig.boot("gpu:1", {"hw:viommu_model": "intel"}))
    assert (guest.qemu_arguments[-1].text, guest.iommu.address_bits) == ("x86_64-cpu.host-phys-bits-limit=39", 39)


@pytest.mark.parametrize("ratio", [1.0, 1.5])
def test_huge_pages_are_unavailable_to_guests_with_small_pages(rig, ratio):
    rig.set(devices=[gpu(1), gpu(2)], numa=HUGE_HOST, config={"DEFAULT": {"ram_allocation_ratio": ratio}})
    assert "57344 of the host's 65536 are huge pages" in rig.refused("gpu:1", ram=32 * GIB)
    assert "small pages" in rig.refused(None, ram=9 * GIB)
    rig.boot(None, LARGE, ram=40 * GIB)
    rig.boot("gpu:1", ram=6 * GIB)
    assert "small pages" in rig.refused("gpu:1", {"hw:numa_nodes": "1"}, ram=2 * GIB)
    rig.boot("gpu:1", {"hw:mem_page_size": "any"}, ram=16 * GIB)


@pytest.fixture
def remove_foreign(rig):
    yield
    rig.connection.destroy_domain("desktop")
    rig.connection.undefine_domain("desktop")
    rig.connection.delete_guest_files("desktop")


def start_foreign(rig, size_gb, more=""):
    rig.connection.define_domain(
        "<domain type='kvm'><name>desktop</name><uuid>00000000-0000-4000-8000-00000000f0f0</uuid>"
        f"<memory unit='GiB'>{size_gb}</memory><vcpu>1</vcpu>{more}<os><type>hvm</type></os></domain>"
    )
    rig.connection.start_domain("desktop")
    rig.set()


def test_another_systems_guest_takes_memory_while_it_runs(rig, remove_foreign):
    rig.set(memory_mb=24 * GIB)
    rig.cloud.flavor("twenty", {}, ram=20 * GIB)

    def fits():
        return next(each["fits"] for each in rig.get("capacity")["flavors"] if each["name"] == "twenty")

    start_foreign(rig, 20)
    assert fits() == 0
    assert "22528 reserved" in rig.refused(None, ram=20 * GIB)
    rig.connection.destroy_domain("desktop")
    rig.set()
    assert fits() == 1
    rig.boot(None, ram=20 * GIB)


def test_another_systems_guest_in_huge_pages_takes_only_those(rig, remove_foreign):
    rig.set(numa=HUGE_HOST)
    start_foreign(rig, 50, "<memoryBacking><hugepages/></memoryBacking>")
    assert "too few are free" in rig.refused(None, LARGE, ram=7 * GIB)
    rig.boot(None, LARGE, ram=6 * GIB)
    rig.boot(None, ram=7 * GIB)
