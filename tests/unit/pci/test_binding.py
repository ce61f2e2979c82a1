"""Which cards can start on vfio-pci, and how the boot script knows them."""

import pytest

from jetbridge.pci.assessment import Facts
from jetbridge.pci.binding import Function, Intent, need_for_driver
from tests.unit.pci.build import report

CARD, VF = "0000:01:00.0", "0000:01:00.4"


@pytest.mark.parametrize(
    ("intent", "reason"),
    [
        (Intent(offered={CARD}), None),
        (Intent(offered={VF}), "guests get its VFs, which need the vendor's driver"),
        (Intent(vgpu_cards={CARD}), "it is set up for vGPUs, which need the vendor's driver"),
    ],
)
def test_a_card_needs_its_vendors_driver_only_if_guests_get_parts_of_it(intent, reason):
    reports = {
        CARD: report(CARD, "1002:73a1", "type-PF"),
        VF: report(VF, "1002:73ae", "type-VF", parent_addr=CARD),
    }
    assert need_for_driver(CARD, Facts(reports, {}, {}), intent) == reason


def test_the_boot_script_knows_a_function_by_its_ids_and_its_class_without_the_prefix():
    assert Function.of(report(CARD, **{"class": "0x030200"})) == Function(CARD, "10de", "1eb8", "030200")
