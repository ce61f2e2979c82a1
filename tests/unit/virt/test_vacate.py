"""A released server's domain loses its devices, and gets equivalent ones back in the right places."""

from jetbridge.pci.guest_tree import DeviceFacts
from jetbridge.virt.guest import build_domain, hostdevs_of, parse_domain
from jetbridge.virt.guest.pci_layout import with_pci_layout
from jetbridge.virt.guest.regenerate import keep_layout
from jetbridge.virt.guest.vacate import vacated
from tests.unit.virt.topologies import guest_with, parent_controllers

DRIVE = "0000:09:00.0"


def domain(facts):
    return build_domain(with_pci_layout(guest_with(facts, nodes=(0, 1)), facts))


def test_only_the_kept_devices_stay_and_no_host_memory_is_bound():
    xml = vacated(domain({"0000:01:00.0": DeviceFacts(0), DRIVE: DeviceFacts(0)}), {DRIVE})
    assert (hostdevs_of(xml), parse_domain(xml).cell_memory) == ((DRIVE,), ())


def test_another_card_on_the_same_node_takes_the_place_of_the_old_one():
    before = domain({"0000:01:00.0": DeviceFacts(0)})
    old, new = (
        parse_domain(before),
        parse_domain(keep_layout(domain({"0000:02:00.0": DeviceFacts(0)}), vacated(before, ()))),
    )
    assert new.hostdevs[0].guest_address is not None
    assert (new.hostdevs[0].guest_address, new.controllers) == (old.hostdevs[0].guest_address, old.controllers)


def test_a_card_on_another_node_gets_an_expander_bus_of_that_node():
    before = vacated(domain({"0000:01:00.0": DeviceFacts(0)}), ())
    guest = parse_domain(keep_layout(domain({"0000:81:00.0": DeviceFacts(1)}), before))
    assert parent_controllers(guest, guest.hostdevs[0])[-1].node == 1


def test_a_flavor_without_numa_nodes_drops_the_expander_buses():
    before = vacated(domain({"0000:81:00.0": DeviceFacts(1), DRIVE: DeviceFacts(None)}), {DRIVE})
    guest = parse_domain(keep_layout(build_domain(guest_with({DRIVE: None})), before))
    assert [each for each in guest.controllers if each.node is not None] == []
