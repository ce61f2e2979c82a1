"""Which functions form a card, and which must have one owner."""

import pytest

from jetbridge.pci.iommu import blocks_group, card_of, derive_wiring
from jetbridge.pci.wiring import Wiring
from tests.unit.pci.build import report

DISPLAY, SOUND, USB = "0x030000", "0x040300", "0x0c0330"


def function(address, ids, class_code, **others):
    return {address: report(address, ids, **{"class": class_code}, **others)}


def test_each_function_of_a_card_names_the_whole_card():
    card = {
        **function("0000:01:00.0", "10de:1e04", DISPLAY),
        **function("0000:01:00.1", "10de:10f7", SOUND),
        **function("0000:01:00.7", "10de:1ad6", USB),
    }
    separate = {
        **function("0000:01:00.2", "10de:1e04", DISPLAY),
        **function("0000:01:00.3", "1022:15b6", USB),
        **function("0000:01:00.4", "10de:1e05", DISPLAY, dev_type="type-VF", parent_addr="0000:01:00.0"),
        **function("0000:02:00.0", "10de:10f7", SOUND),
    }
    for address in card:
        assert card_of(address, card | separate) == list(card)
    for address in separate:
        assert card_of(address, card | separate) == [address]


@pytest.mark.parametrize(
    ("gpu", "other", "class_code", "is_one_card"),
    [
        ("0000:1f:00.0", "0000:20:00.0", SOUND, True),
        ("0000:1f:00.0", "0000:20:00.0", USB, False),
        ("0000:1f:00.0", "0000:21:00.0", SOUND, False),
        ("0000:00:02.0", "0000:01:00.0", SOUND, False),
    ],
)
def test_an_arc_card_has_its_sound_device_on_the_next_bus(gpu, other, class_code, is_one_card):
    reports = function(gpu, "8086:56a0", DISPLAY) | function(other, "8086:4f90", class_code)
    assert card_of(gpu, reports) == ([gpu, other] if is_one_card else [gpu])
    assert card_of(other, reports) == ([gpu, other] if is_one_card else [other])


@pytest.mark.parametrize("driver", [None, "", "pci-stub", "pcieport", "shpchp", "vfio-pci", "mlx5_vfio_pci"])
def test_a_driver_that_does_no_dma_for_the_host_leaves_its_group_usable(driver):
    assert not blocks_group(driver)


def test_a_card_and_its_group_are_one_unit_without_their_bridges():
    gpu, sound, usb, alone = "0000:02:00.0", "0000:02:00.1", "0000:01:00.0", "0000:05:00.0"
    bridge, cardbus = "0000:00:01.0", "0000:00:01.1"
    group = [bridge, cardbus, usb, gpu]
    reports = {
        **function(bridge, "8086:1901", "0x060400", iommu_members=group, driver="pcieport"),
        **function(cardbus, "104c:ac56", "0x060700", iommu_members=group, driver="yenta_cardbus"),
        **function(usb, "1b21:2142", USB, iommu_members=group, driver="xhci_hcd"),
        **function(gpu, "10de:1e04", DISPLAY, iommu_members=group, driver="vfio-pci"),
        **function(sound, "10de:10f7", SOUND),
        **function(alone, "10de:1eb8", DISPLAY),
    }
    assert derive_wiring(reports, [gpu, sound, usb, alone]) == {
        gpu: Wiring(unit=usb, companions=(sound,), needs=(usb,)),
        sound: Wiring(unit=usb, primary=gpu),
        usb: Wiring(unit=usb),
    }
    assert derive_wiring(reports, [gpu]) == {}
