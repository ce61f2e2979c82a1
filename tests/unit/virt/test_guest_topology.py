"""The guest's PCI tree, address space and interrupt routing follow from its devices and size."""

from dataclasses import replace

import pytest

from jetbridge.errors import ComputeResourcesUnavailable, NotSupported
from jetbridge.pci.guest_tree import DeviceFacts
from jetbridge.virt.guest import GuestOptions, build_domain, parse_domain
from jetbridge.virt.guest.pci_layout import with_pci_layout
from jetbridge.virt.guest.regenerate import keep_layout
from jetbridge.virt.guest.sizing import with_address_space, with_vcpu_support
from jetbridge.virt.guest.spec import Cpu, CpuTopology
from tests.unit.virt.topologies import MIXED, guest_with, parent_controllers

HOST = GuestOptions(address_bits=46, max_vcpus=288)
EIGHT_GPUS = {f"0000:{n + 1:02x}:00.0": DeviceFacts(n // 4, mmio64_mb=131072) for n in range(8)}


def test_the_tree_mirrors_cards_switches_and_nodes():
    guest = with_pci_layout(guest_with(MIXED, nodes=(1, 0)), MIXED)
    gpu, audio, nic, far, unknown = (parent_controllers(guest, each) for each in guest.hostdevs)
    assert gpu == audio
    assert (gpu[1].model, gpu[1]) == ("pcie-switch-upstream-port", nic[1])
    assert (gpu[-1].node, far[-1].node, unknown) == (1, 0, [])
    assert (gpu[-1].bus_number, far[-1].bus_number) == (251, 249)


@pytest.mark.parametrize("machine", ["q35", "pc"])
def test_functions_of_a_card_share_a_slot(machine):
    gpu, audio, *_ = (
        each.guest_address for each in with_pci_layout(guest_with(MIXED, machine=machine), MIXED).hostdevs
    )
    assert gpu.multifunction
    assert audio == replace(gpu, function=1, multifunction=None)


def test_an_existing_guest_keeps_its_layout():
    old = guest_with(MIXED, nodes=(0, 1))
    assert parse_domain(keep_layout(build_domain(with_pci_layout(old, MIXED)), build_domain(old))) == old


@pytest.mark.parametrize(("sockets", "cores", "iommu"), [(255, 1, False), (256, 1, True), (3, 80, True)])
def test_high_apic_ids_get_an_iommu(sockets, cores, iommu):
    guest = guest_with({}, vcpus=sockets * cores, cpu=Cpu(topology=CpuTopology(sockets, cores, 1)))
    assert (with_vcpu_support(guest, HOST).iommu is not None) == iommu


def test_too_many_vcpus_are_refused():
    with pytest.raises(ComputeResourcesUnavailable, match="supports 288"):
        with_vcpu_support(guest_with({}, vcpus=289), HOST)
    with pytest.raises(NotSupported, match="q35"):
        with_vcpu_support(guest_with({}, vcpus=256, machine="pc"), HOST)


def two_root_complexes(nic_class="0x020700"):
    reports = [
        {"address": f"0000:{root + n:02x}:00.0", "numa_node": 0, "class": kind, "pcie_path": f"0000:{root:02x}:0{n}.0"}
        for root in (0x10, 0x20)
        for n, kind in ((1, "0x030200"), (2, nic_class))
    ]
    return {report["address"]: DeviceFacts.of(report) for report in reports}


@pytest.mark.parametrize(("nodes", "node"), [((0,), 0), ((), None)], ids=["numa", "flat"])
def test_each_root_complex_gets_its_own_expander(nodes, node):
    facts = two_root_complexes()
    guest = with_pci_layout(guest_with(facts, nodes), facts)
    gpu, nic, other_gpu, other_nic = (parent_controllers(guest, each)[-1] for each in guest.hostdevs)
    assert (gpu, other_gpu) == (nic, other_nic)
    assert [(each.node, each.bus_number) for each in (gpu, other_gpu)] == [(node, 250), (node, 253)]


def test_a_guest_without_numa_nodes_or_pairs_gets_no_expander():
    facts = two_root_complexes(nic_class="0x030200")
    assert with_pci_layout(guest_with(facts), facts) == guest_with(facts)


def test_an_existing_guest_keeps_its_shared_expander():
    facts = two_root_complexes()
    guest = guest_with(facts, (0,))
    old = with_pci_layout(guest, {key: replace(each, root_complex="") for key, each in facts.items()})
    assert parse_domain(keep_layout(build_domain(with_pci_layout(guest, facts)), build_domain(old))) == old


ONE_GPU = {"0000:01:00.0": DeviceFacts(mmio64_mb=32768)}
DESKTOP = replace(HOST, iommu_address_bits=39)


@pytest.mark.parametrize("facts", [ONE_GPU, {}], ids=["gpu", "hot-plug"])
def test_the_address_width_is_limited_to_the_iommus(facts):
    guest = with_address_space(guest_with(facts, firmware="efi"), facts, DESKTOP)
    assert guest.qemu_arguments[-1].text == "x86_64-cpu.host-phys-bits-limit=39"
    guest = with_address_space(guest_with(facts, firmware="efi"), facts, replace(DESKTOP, virt_type="qemu"))
    assert guest.cpu.address_bits == 39
    guest = with_address_space(guest_with(facts), facts, replace(HOST, iommu_address_bits=48))
    assert guest.qemu_arguments == ()


def test_a_virtual_iommu_is_no_wider_than_the_hosts():
    guest = guest_with({}, vcpus=256)
    assert [with_vcpu_support(guest, host).iommu.address_bits for host in (HOST, DESKTOP)] == [48, 39]


def test_a_requested_width_is_honoured_or_refused():
    def sized(facts, bits):
        return with_address_space(guest_with(facts, cpu=Cpu(address_mode="emulate", address_bits=bits)), facts, DESKTOP)

    assert sized({}, 42).qemu_arguments[-1].text.endswith("limit=42")
    with pytest.raises(ComputeResourcesUnavailable, match="IOMMU has 39"):
        sized(ONE_GPU, 42)
    with pytest.raises(ComputeResourcesUnavailable, match="CPU has 46"):
        sized({}, 48)
