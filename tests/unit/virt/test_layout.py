"""A guest keeps its machine version and its PCI addresses through a release and a move."""

import pytest

from jetbridge.pci.guest_tree import DeviceFacts
from jetbridge.virt.guest import build_domain, parse_domain
from jetbridge.virt.guest.layout import layout_of
from jetbridge.virt.guest.pci_layout import with_pci_layout
from jetbridge.virt.guest.regenerate import keep_layout, keep_moved_layout, with_released_devices
from jetbridge.virt.guest.spec import Disk
from jetbridge.virt.guest.vacate import vacated
from tests.unit.virt.topologies import guest_with, parent_controllers

VOLUME = Disk(path="/volumes/a.raw", target="sda", bus="scsi")
MACHINES = {"pc-q35-7.2": 288, "pc-q35-2.4": 1, "pc-i440fx-7.2": 255}


def card(bus, node):
    return {f"0000:{bus}:00.{function}": DeviceFacts(node, card=bus) for function in (0, 1)}


def domain(facts, nodes=(0, 1), **changes):
    return build_domain(with_pci_layout(guest_with(facts, nodes, **{"machine": "q35", **changes}), facts))


def released(new, before):
    return keep_layout(new, with_released_devices(new, vacated(before, ()), before))


def moved(new, before):
    return keep_moved_layout(new, layout_of(before, before), MACHINES)


def released_and_moved(new, before):
    return keep_moved_layout(new, layout_of(vacated(before, ()), before), MACHINES)


def places(xml):
    guest = parse_domain(xml)
    return [each.guest_address for each in guest.hostdevs], guest.controllers


@pytest.mark.parametrize("change", [released, moved, released_and_moved])
@pytest.mark.parametrize("nodes", [(), (0, 1)])
def test_another_card_has_the_old_address_although_a_volume_was_attached(change, nodes):
    before, new = domain(card("01", 0), nodes), domain(card("02", 0), nodes, disks=(VOLUME,))
    assert places(new) != places(before) == places(change(new, before))


@pytest.mark.parametrize("change", [released, moved, released_and_moved])
def test_a_card_on_another_node_is_shown_on_that_node(change):
    guest = parse_domain(change(domain(card("81", 1)), domain(card("01", 0))))
    assert {parent_controllers(guest, each)[-1].node for each in guest.hostdevs} == {1}


def test_separate_cards_do_not_inherit_the_functions_of_one_slot():
    new = domain({"0000:01:00.0": DeviceFacts(), "0000:02:00.0": DeviceFacts()}, ())
    assert places(moved(new, domain(card("01", 0), ()))) == places(new)


@pytest.mark.parametrize(
    ("before", "wanted", "expected"),
    [
        ("pc-q35-7.2", "q35", "pc-q35-7.2"),
        ("pc-i440fx-7.2", "pc", "pc-i440fx-7.2"),
        ("pc-q35-10.0", "q35", "q35"),  # the host lacks it
        ("pc-q35-2.4", "q35", "q35"),  # it allows too few vCPUs
        ("pc-q35-7.2", "pc", "pc"),
        ("pc-q35-7.2", "pc-q35-6.2", "pc-q35-6.2"),
    ],
)
def test_the_machine_version_stays_if_the_host_and_the_flavor_allow_it(before, wanted, expected):
    new, old = (domain(card("01", 0), machine=each) for each in (wanted, before))
    assert parse_domain(moved(new, old)).machine == expected


def test_a_layout_names_no_file_of_the_host():
    address = "<address type='pci' bus='0x01'/>"
    devices = f"<disk><source file='/a'/>{address}</disk><controller type='pci' x='/b'><rom file='c'/></controller>"
    assert layout_of(f"<domain><os><loader>/d</loader></os><devices>{devices}</devices></domain>", None) == (
        '<domain><os/><devices><disk><address type="pci" bus="0x01"/></disk><controller type="pci"/></devices></domain>'
    )
