"""The pages that other systems' guests take from a host."""

import pytest

from jetbridge.numa.pages import ForeignMemory, with_reserved_pages
from tests.unit.numa.build import host, host_cell

PAGES = [(4, 1024), (2048, 4)]


@pytest.mark.parametrize(
    ("guest", "small_and_huge_by_node"),
    [
        pytest.param(ForeignMemory(2), [[0, 0], [0, 0]], id="small pages anywhere"),
        pytest.param(ForeignMemory(2, nodes=frozenset({1})), [[0, 0], [512, 0]], id="small pages on one node"),
        pytest.param(ForeignMemory(12, 2048), [[0, 4], [0, 2]], id="huge pages fill the lowest node first"),
        pytest.param(ForeignMemory(4, 0, frozenset({1})), [[0, 0], [0, 2]], id="default huge pages on one node"),
    ],
)
def test_a_foreign_guest_reserves_pages_of_its_size_on_its_nodes(guest, small_and_huge_by_node):
    reserved = with_reserved_pages(host(host_cell(0, pages=PAGES), host_cell(1, pages=PAGES)), [guest])
    assert [[pool.reserved for pool in cell.pages] for cell in reserved.cells] == small_and_huge_by_node
