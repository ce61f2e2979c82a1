"""Fitting one guest NUMA node on one host node."""

from __future__ import annotations

from dataclasses import replace
from typing import Any

import pytest

from jetbridge.numa.fit import ServerFit, fit_server
from jetbridge.numa.topology import CpuPolicy, GuestCell, GuestTopology, NumaLimits
from tests.unit.numa.build import cases, guest, host, host_cell

CASES = cases("numa_cells.yaml")


@pytest.mark.parametrize("case", CASES, ids=[case["name"] for case in CASES])
def test_a_guest_node_is_fitted_or_refused_as_the_case_file_says(case: dict[str, Any]) -> None:
    limits = NumaLimits(*case["limits"]) if "limits" in case else None
    result = fit_server(host(host_cell(0, **case["host"])), guest(**case["guest"]), (), (), limits=limits)
    expected = case["expected"]
    if "rule" in expected:
        assert not isinstance(result, ServerFit)
        (reason,) = result.reasons
        assert (reason.rule, f"{reason.text} | {reason.hint}") == (expected["rule"], expected["expected_text"])
        return
    assert isinstance(result, ServerFit)
    assert result.guest is not None
    (cell,) = result.guest.cells
    assert cell.host_cell == 0
    assert [cell.pinning[cpu] for cpu in sorted(cell.pinned_cpus)] == expected["pins"]
    assert cell.pinning.keys() == cell.pinned_cpus
    assert sorted(cell.reserved_cpus) == expected.get("reserved", [])
    assert cell.page_size_kb == expected.get("page")


def test_only_the_first_guest_cell_has_an_emulator_thread() -> None:
    result = fit_server(
        host(host_cell(0, dedicated=3), host_cell(1, dedicated=2)), guest(2, dedicated=2, emulator_isolate=True), (), ()
    )
    assert isinstance(result, ServerFit)
    assert result.guest is not None
    assert [(cell.host_cell, len(cell.reserved_cpus)) for cell in result.guest.cells] == [(0, 1), (1, 0)]


def test_thread_policy_require_ignores_siblings_outside_the_dedicated_set() -> None:
    """Only one thread of each core is in cpu_dedicated_set: require has no core to use."""
    cell = host_cell(0, dedicated=4, threads=2)
    half = host(replace(cell, pinnable=frozenset({0, 2})))
    assert not isinstance(fit_server(half, guest(dedicated=2, thread_policy="require"), (), ()), ServerFit)
    assert isinstance(fit_server(half, guest(dedicated=2), (), ()), ServerFit)


def test_pinning_uses_equally_many_threads_of_each_core() -> None:
    """Two of the three cores have one pinned thread, so the three vCPUs get one core each."""
    cell = replace(host_cell(0, dedicated=6, threads=2), pinned=frozenset({3, 5}))
    result = fit_server(host(cell), guest(dedicated=3), (), ())
    assert isinstance(result, ServerFit)
    assert result.guest is not None
    assert result.guest.cells[0].pinning == {0: 0, 1: 2, 2: 4}


def test_equal_shortages_are_merged_with_the_hint_of_the_closest_node() -> None:
    cells = host(host_cell(0, dedicated=4, pinned=3), host_cell(1, dedicated=4, pinned=1))
    result = fit_server(cells, guest(dedicated=4), (), ())
    assert not isinstance(result, ServerFit)
    assert [(reason.text, reason.hint) for reason in result.reasons] == [
        ("a guest NUMA node needs 4 free dedicated CPUs in one host node", "the most free in one host node is 3 of 4")
    ]


def test_first_of_equally_close_nodes_gives_the_hint() -> None:
    cells = host(host_cell(0, dedicated=4, pinned=3), host_cell(1, dedicated=2, pinned=1))
    result = fit_server(cells, guest(dedicated=3), (), ())
    assert not isinstance(result, ServerFit)
    assert [reason.hint for reason in result.reasons] == ["the most free in one host node is 1 of 4"]


@pytest.mark.parametrize("pages", [(), [(4, 262144 + 256 * 255)]])
def test_memory_of_a_mixed_guest_is_not_overcommitted_in_a_cell_whose_cpus_are_all_shared(pages: Any) -> None:
    shared_only = GuestTopology(
        cells=(GuestCell(id=0, cpus=frozenset({0}), pinned_cpus=frozenset(), memory_mb=1024),),
        cpu_policy=CpuPolicy.MIXED,
    )
    floating = replace(shared_only, cpu_policy=CpuPolicy.SHARED)
    used = [(*pool, 256 * 256) for pool in pages]
    cell = host(host_cell(0, shared=2, dedicated=2, memory_mb=1279, memory_usage_mb=256, pages=used))
    assert not isinstance(fit_server(cell, shared_only, (), ()), ServerFit)
    assert isinstance(fit_server(cell, floating, (), ()), ServerFit)
