"""The rows of a card that has moved to another PCI address."""

import pytest

from jetbridge.pci.device import DeviceType, Status
from jetbridge.pci.renumber import renumbered
from tests.unit.pci.build import device

OLD, NEW = "0000:10:00.4", "0000:20:00.4"


@pytest.mark.parametrize(
    ("status", "changed"),
    [
        (Status.AVAILABLE, [("vf", NEW, Status.AVAILABLE), ("other", NEW, Status.REMOVED)]),
        (Status.ALLOCATED, []),
    ],
)
def test_a_moved_vf_displaces_only_a_free_row(status, changed):
    vf = device(OLD, DeviceType.VF, uuid="vf", parent_addr="0000:10:00.0")
    rows = renumbered([vf, device(NEW, uuid="other", status=status)], {"0000:10:00": "0000:20:00"}, {})
    assert [(row.uuid, row.address, row.status) for row in rows] == changed
