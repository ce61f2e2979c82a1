"""Which GPU counts a board with NVSwitches serves."""

import pytest

from jetbridge.pci.nvlink import Board

WIRED, OTHER = "0000:01:00.0", "0000:81:00.0"


@pytest.mark.parametrize(
    ("sizes", "address", "count", "allowed"),
    [((1, 2, 4), WIRED, 2, True), ((1, 2, 4), WIRED, 3, False), ((1, 2, 4), OTHER, 3, True), ((), WIRED, 3, True)],
)
def test_a_wired_gpu_goes_only_to_a_server_of_a_partitions_size(sizes, address, count, allowed):
    assert Board(gpus=[WIRED], sizes=sizes).allows(address, count) is allowed
