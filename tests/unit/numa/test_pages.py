"""A host's huge pages, and the pages that guests take from it."""

import pytest

from jetbridge.numa.pages import ForeignMemory, HugeMemory, huge_memory, small_page_mb, with_reserved_pages
from jetbridge.numa.request import guest_topology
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


def test_huge_memory_adds_up_the_nodes_and_leaves_out_small_pages():
    busy = host_cell(1, pages=[(4, 1024), (2048, 4, 2, 1)])
    assert huge_memory(host(host_cell(0, pages=PAGES), busy)) == HugeMemory(total=16, used=4, reserved=2)
    assert huge_memory(host(host_cell(0, pages=[(4, 1024)]))) == HugeMemory()


@pytest.mark.parametrize(
    ("page_size", "memory_mb", "small_mb"),
    [("small", 8, 8), ("4", 8, 8), ("large", 8, 0), ("2048", 8, 0), ("any", 8, 0), ("any", 10, 10)],
)
def test_a_guest_takes_small_pages_if_it_asks_for_them_or_huge_ones_do_not_suffice(page_size, memory_mb, small_mb):
    nodes = host(host_cell(0, pages=PAGES), host_cell(1, pages=[(2048, 0)]))
    assert small_page_mb(nodes, guest_topology(1, memory_mb, {"hw:mem_page_size": page_size}, {})) == small_mb


@pytest.mark.parametrize(("used", "reserved", "small_mb"), [(1, 1, 0), (2, 1, 4), (1, 2, 4)])
def test_used_and_reserved_huge_pages_are_not_available_to_a_guest_that_takes_any(used, reserved, small_mb):
    nodes = host(host_cell(0, pages=[(4, 1024), (2048, 4, used, reserved)]))
    assert small_page_mb(nodes, guest_topology(1, 4, {"hw:mem_page_size": "any"}, {})) == small_mb
