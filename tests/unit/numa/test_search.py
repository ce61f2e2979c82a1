"""Compares the bounded search with trying every permutation."""

from __future__ import annotations

import itertools
from collections.abc import Callable, Sequence
from dataclasses import replace

import pytest
from hypothesis import given, settings
from hypothesis import strategies as st

from jetbridge.numa.cell import CellNeed, CellPlan, plan_cell
from jetbridge.numa.fit import ServerFit, fit_server
from jetbridge.numa.order import ScoredChoice, ordered_cells
from jetbridge.numa.search import Demand, SearchBound, find_placement, matchable
from jetbridge.numa.topology import GuestCell, GuestTopology, HostCell, HostTopology
from jetbridge.numa.usage import with_usage
from jetbridge.pci.device import DeviceType
from jetbridge.pci.fit import AffinityCells, Choice, Refusal, effect, fit
from jetbridge.pci.matcher import PoolMatcher
from jetbridge.pci.pool import Pool, pool_order
from jetbridge.pci.request import NumaPolicy, PciRequest
from tests.unit.numa.build import gpu, gpu_request, guest, host_cell, nvlinked_gpus

PRODUCTS = ("0001", "0002")
POLICIES = st.sampled_from([None, *NumaPolicy])


NETWORKS = st.frozensets(st.sampled_from(["net1", "net2"]))


@st.composite
def hosts(draw: st.DrawFn) -> HostTopology:
    cells = (
        host_cell(
            number,
            shared=draw(st.integers(0, 2)),
            memory_mb=draw(st.sampled_from([1024, 2048])),
            socket=draw(st.integers(0, 1)),
        )
        for number in range(draw(st.integers(1, 4)))
    )
    return HostTopology(tuple(replace(cell, physnets=draw(NETWORKS), tunnels=draw(st.booleans())) for cell in cells))


@st.composite
def guests(draw: st.DrawFn) -> GuestTopology:
    sizes = draw(st.lists(st.tuples(st.integers(1, 2), st.sampled_from([512, 1024, 2048])), min_size=1, max_size=3))
    cells, start = [], 0
    for number, (cpus, memory) in enumerate(sizes):
        cells.append(GuestCell(number, frozenset(range(start, start + cpus)), frozenset(), memory))
        start += cpus
    return GuestTopology(tuple(cells), physnets=draw(NETWORKS), tunnels=draw(st.booleans()))


@st.composite
def pools(draw: st.DrawFn) -> tuple[Pool, ...]:
    """Draw plain devices, VFs, and cards with both a free PF and free VFs."""
    created: list[Pool] = []
    for bus in range(1, draw(st.integers(0, 5)) + 1):
        node = draw(st.sampled_from([None, 0, 1, 2, 3]))
        address, product = f"0000:{bus:02x}:00.0", draw(st.sampled_from(PRODUCTS))
        kind = draw(st.sampled_from(["plain", "plain", "vfs", "card"]))
        if kind == "plain":
            created.append(Pool("10de", product, node, DeviceType.PCI, address, 1))
        else:
            created.append(Pool("10de", product, node, DeviceType.VF, address, draw(st.integers(1, 3))))
        if kind == "card":
            created.append(Pool("10de", product, node, DeviceType.PF, address, 1))
    return tuple(sorted(created, key=pool_order))


@st.composite
def requests(draw: st.DrawFn) -> tuple[PciRequest, ...]:
    created = []
    for number in range(draw(st.integers(0, 3))):
        alternatives = draw(st.sets(st.sampled_from(PRODUCTS), min_size=1))
        extra = {"dev_type": "type-PF"} if draw(st.integers(0, 4)) == 0 else {}
        spec = tuple({"product_id": product, **extra} for product in sorted(alternatives))
        created.append(
            PciRequest(f"r{number}", draw(st.integers(1, 2)), spec, f"a{number}", numa_policy=draw(POLICIES))
        )
    return tuple(created)


@st.composite
def hosts_of_equal_cells(draw: st.DrawFn) -> tuple[HostTopology, tuple[Pool, ...]]:
    """Draw up to six NUMA nodes that repeat a few device layouts, with addresses in or out of node order."""
    devices = st.tuples(st.sampled_from(PRODUCTS), st.sampled_from(["plain", "vfs", "card"]), st.integers(1, 3))
    kinds = draw(st.lists(st.lists(devices, max_size=3), min_size=1, max_size=3))
    cells = range(draw(st.integers(2, 6)))
    buses = draw(st.sampled_from([cells, cells[::-1], [number * 5 % 7 for number in cells], [0] * len(cells)]))
    created = [gpu(None, "0000:03:1f.0", "0001")] if draw(st.integers(0, 3)) == 0 else []
    for number, bus in zip(cells, buses, strict=True):
        for slot, (product, kind, count) in enumerate(draw(st.sampled_from(kinds))):
            address = f"0000:{bus:02x}:{slot * 6 + number:02x}.0"
            plain = Pool("10de", product, number, DeviceType.PCI, address, 1)
            if kind == "plain":
                created.append(plain)
            else:
                created.append(replace(plain, dev_type=DeviceType.VF, count=count))
            if kind == "card":
                created.append(replace(plain, dev_type=DeviceType.PF))
    topology = HostTopology(tuple(host_cell(number, shared=1, socket=number // 2) for number in cells))
    return topology, tuple(sorted(created, key=pool_order))


def fits(cell: HostCell, guest_cell: GuestCell) -> bool:
    need = CellNeed(len(guest_cell.cpus), 0, 0, guest_cell.memory_mb, None, None, None)
    return isinstance(plan_cell(cell, need, None), CellPlan)


def device_fitter(
    free: Sequence[Pool], wanted: Sequence[PciRequest], host: HostTopology
) -> Callable[[frozenset[int]], ScoredChoice | None]:
    """Return a function that fits the devices for a guest on the given host nodes."""
    sockets = {cell.id: cell.socket for cell in host.cells}

    def fit_on_nodes(cells: frozenset[int]) -> ScoredChoice | None:
        result = fit(free, wanted, AffinityCells(cells, sockets))
        return (effect(free, wanted, result, cells), result) if isinstance(result, Choice) else None

    return fit_on_nodes


def by_all_permutations(
    topology: HostTopology,
    requested: GuestTopology,
    free: Sequence[Pool],
    wanted: Sequence[PciRequest],
    packing: bool = False,
) -> list[int] | None:
    """Return the first permutation of host nodes that fits."""

    def is_near(order: Sequence[HostCell]) -> bool:
        """Return whether the nodes cover each of the guest's networks that is tied to a host node."""
        every = [(name, [name in cell.physnets for cell in topology.cells]) for name in requested.physnets]
        known = [name for name, cells in every if any(cells)]
        tunnels = requested.tunnels and any(cell.tunnels for cell in topology.cells)
        return all(any(name in cell.physnets for cell in order) for name in known) and (
            not tunnels or any(cell.tunnels for cell in order)
        )

    users = PoolMatcher(wanted)
    each = [(one.count, [pool for pool in free if at in users.users(pool)]) for at, one in enumerate(wanted)]

    fit_on_nodes = device_fitter(free, wanted, topology)
    cells = ordered_cells(topology, requested, free, each, packing, fit_on_nodes)
    for order in itertools.permutations(cells, len(requested.cells)):
        if is_near(order) and all(
            fits(cell, guest_cell) for cell, guest_cell in zip(order, requested.cells, strict=True)
        ):
            chosen = [cell.id for cell in order]
            if fit_on_nodes(frozenset(chosen)) is not None:
                return chosen
    return None


def host_cells(result: ServerFit | Refusal) -> list[int | None] | None:
    if isinstance(result, Refusal):
        return None
    assert result.guest is not None
    return [cell.host_cell for cell in result.guest.cells]


@settings(max_examples=400, deadline=None)
@given(hosts(), guests(), pools(), requests(), st.booleans())
def test_search_agrees_with_trying_all_permutations(
    topology: HostTopology,
    requested: GuestTopology,
    free: tuple[Pool, ...],
    wanted: tuple[PciRequest, ...],
    packing: bool,
) -> None:
    result = fit_server(topology, requested, free, wanted, packing=packing)
    assert host_cells(result) == by_all_permutations(topology, requested, free, wanted, packing)


@settings(max_examples=300, deadline=None)
@given(
    st.lists(st.integers(0, 2), min_size=3, max_size=5),
    st.lists(st.tuples(st.integers(0, 4), st.sampled_from("xyz.")), min_size=2, max_size=8),
    st.lists(st.integers(1, 2), min_size=2, max_size=2),
    st.integers(1, 3),
)
def test_multi_node_guest_gets_the_placement_with_the_best_fabric(
    free_cpus: list[int], devices: list[tuple[int, str]], sizes: list[int], count: int
) -> None:
    """If the devices differ in fabric, no other placement has a better effect."""
    cells = [host_cell(number, shared=cpus, socket=0) for number, cpus in enumerate(free_cpus)]
    nodes, fabrics = zip(*devices, strict=True)
    if len(set(fabrics)) == 1:
        return
    free = nvlinked_gpus("".join(fabrics), nodes)
    requested = guest(2)
    requested = replace(
        requested,
        cells=tuple(
            replace(cell, cpus=frozenset(range(cpus))) for cell, cpus in zip(requested.cells, sizes, strict=True)
        ),
    )
    wanted = [gpu_request(count)]

    topology = HostTopology(tuple(cells))
    fit_on_nodes = device_fitter(free, wanted, topology)
    every = (
        fit_on_nodes(frozenset(cell.id for cell in order))
        for order in itertools.permutations(cells, 2)
        if all(map(fits, order, requested.cells))
    )
    best = min((found[0] for found in every if found is not None), default=None)
    result = fit_server(topology, requested, free, wanted)
    assert isinstance(result, Refusal) == (best is None)
    if isinstance(result, ServerFit):
        assert effect(free, wanted, result.choice, frozenset(host_cells(result) or ())) == best


@settings(max_examples=200, deadline=None)
@given(hosts_of_equal_cells(), st.integers(1, 4), requests())
def test_skipping_equivalent_nodes_does_not_change_the_result(
    where: tuple[HostTopology, tuple[Pool, ...]], cells: int, wanted: tuple[PciRequest, ...]
) -> None:
    """This includes requests that compete for devices, or for a PF and its VFs."""
    topology, free = where
    requested = guest(cells, shared=1)
    assert host_cells(fit_server(topology, requested, free, wanted)) == by_all_permutations(
        topology, requested, free, wanted
    )


@settings(max_examples=200, deadline=None)
@given(hosts(), guests(), pools(), requests())
def test_successful_fit_satisfies_the_request(
    topology: HostTopology, requested: GuestTopology, free: tuple[Pool, ...], wanted: tuple[PciRequest, ...]
) -> None:
    result = fit_server(topology, requested, free, wanted)
    if not isinstance(result, ServerFit):
        return
    assert result.guest is not None
    chosen = [cell.host_cell for cell in result.guest.cells]
    assert len(set(chosen)) == len(requested.cells)
    used = with_usage(topology, [result.guest])
    assert sum(cell.cpu_usage for cell in used.cells) == sum(len(cell.cpus) for cell in requested.cells)
    for request in wanted:
        takes = result.choice.takes[request.request_id]
        assert sum(take.count for take in takes) == request.count
        if request.policy is NumaPolicy.REQUIRED:
            assert all(take.pool.numa_node in chosen for take in takes)


@settings(max_examples=300, deadline=None)
@given(
    st.integers(1, 4).flatmap(
        lambda width: st.lists(st.lists(st.booleans(), min_size=width, max_size=width), max_size=4)
    )
)
def test_a_matching_is_found_when_there_is_one(rows: list[list[bool]]) -> None:
    width = len(rows[0]) if rows else 0
    expected = any(
        all(row[column] for row, column in zip(rows, order, strict=True))
        for order in itertools.permutations(range(width), len(rows))
    )
    assert matchable(rows, frozenset()) == expected


@settings(max_examples=300, deadline=None)
@given(st.integers(1, 3), st.lists(st.integers(0, 2), min_size=3, max_size=6), st.sets(st.integers(0, 2), max_size=3))
def test_the_first_placement_in_order_is_taken(guests: int, classes: list[int], good: set[int]) -> None:
    """If ``accept`` depends only on classes, as it must, the result is the first permutation that it accepts."""

    def accept(placed: Sequence[int]) -> bool | None:
        return True if good <= {classes[host] for host in placed} else None

    fits = [[True] * len(classes)] * guests
    found = find_placement(fits, classes, accept)
    expected = next((order for order in itertools.permutations(range(len(classes)), guests) if accept(order)), None)
    assert (None if found is None else found[0]) == expected


def test_equivalent_host_nodes_are_tried_once() -> None:
    tried: list[tuple[int, ...]] = []

    def accept(placed: Sequence[int]) -> None:
        tried.append(tuple(placed))

    assert find_placement([[True] * 16] * 8, ["alike"] * 16, accept) is None
    assert tried == [(0, 1, 2, 3, 4, 5, 6, 7)]


def test_search_bound_is_raised_only_beyond_max_placements() -> None:
    with pytest.raises(SearchBound):
        find_placement([[True] * 6] * 3, list(range(6)), lambda placed: None, max_placements=5)
    assert find_placement([[True] * 6] * 3, list(range(6)), lambda placed: None, max_placements=20) is None


def test_demand_counts_each_node_and_each_group_once() -> None:
    plain = Demand(4, (2, 1, 0))
    assert plain.is_lost((0,), 1, "abc")
    assert not replace(plain, wanted=3).is_lost((0,), 1, "abc")
    shared = Demand(6, (1, 1, 1, 1), (3, 3, 2, 2))
    assert shared.is_lost((0,), 1, "aabb") is False  # two nodes (1 each) and both sockets (3 + 2)
    assert replace(shared, wanted=8).is_lost((0,), 1, "aabb")
    assert shared.is_lost((0, 1), 0, "aabb")


def test_shared_demand_selects_nodes_of_different_groups() -> None:
    demands = (Demand(2, (1, 1, 1, 1)), Demand(2, (0, 0, 0, 0), (1, 1, 1, 1)))
    found = find_placement([[True] * 4] * 2, [0] * 4, lambda placed: placed, groups="aabb", demands=demands)
    assert found == ((0, 2), (0, 2))


def test_placement_must_meet_all_demands_together() -> None:
    def taken(*demands: Demand) -> tuple[int, ...] | None:
        found = find_placement([[True] * 4] * 2, range(4), lambda placed: True, demands=demands)
        return None if found is None else found[0]

    assert taken(Demand(3, (1, 1, 2, 0))) == (0, 2)
    assert taken(Demand(2, (1, 1, 1, 0)), Demand(1, (0, 0, 0, 1))) is None
    assert taken(Demand(1, (1, 0, 1, 0)), Demand(1, (0, 0, 0, 1))) == (0, 3)


def test_number_of_partial_placements_is_bounded() -> None:
    """All nodes differ. Each demand can be met alone, but no placement meets both."""
    hosts = 18
    device_counts = tuple(2**number for number in range(hosts))
    demands = (Demand(sum(device_counts) // 2, device_counts), Demand(sum(device_counts) // 2 + 1, device_counts[::-1]))
    with pytest.raises(SearchBound):
        find_placement([[True] * hosts] * 9, range(hosts), lambda placed: None, demands=demands)


def test_equivalent_groups_are_tried_once() -> None:
    tried: list[tuple[int, ...]] = []

    def accept(placed: Sequence[int]) -> None:
        tried.append(tuple(placed))

    sockets = [number // 2 for number in range(6)]
    assert find_placement([[True] * 6] * 2, ["alike"] * 6, accept, groups=sockets) is None
    assert tried == [(0, 1), (0, 2)]
    tried.clear()
    classes = ["gpu", "bare", "bare", "gpu", "bare", "bare"]
    assert find_placement([[True] * 6], classes, accept, groups=sockets) is None
    assert tried == [(0,), (1,), (4,)]


@settings(max_examples=300, deadline=None)
@given(
    st.integers(1, 3),
    st.lists(st.tuples(st.integers(0, 2), st.integers(0, 1)), min_size=3, max_size=6),
    st.integers(1, 6),
)
def test_groups_do_not_change_the_first_accepted_placement(
    guests: int, cells: list[tuple[int, int]], wanted: int
) -> None:
    """``accept`` models the socket policy: the groups of the chosen nodes must together have enough devices."""
    groups, devices = zip(*cells, strict=True)

    def accept(placed: Sequence[int]) -> bool | None:
        chosen = {groups[host] for host in placed}
        return True if sum(count for group, count in cells if group in chosen) >= wanted else None

    found = find_placement([[True] * len(cells)] * guests, devices, accept, groups=groups)
    expected = next((order for order in itertools.permutations(range(len(cells)), guests) if accept(order)), None)
    assert (None if found is None else found[0]) == expected


def test_socket_policy_finds_the_only_placement_over_eight_sockets() -> None:
    """Sixteen devices are on eight sockets of two nodes. The guest reaches them all only with one node per socket."""
    topology = HostTopology(tuple(host_cell(number, dedicated=4, socket=number // 2) for number in range(16)))
    free = tuple(gpu(number, f"0000:{number + 1:02x}:00.0") for number in range(16))
    result = fit_server(topology, guest(8, dedicated=1), free, [gpu_request(16, "socket")])
    assert isinstance(result, ServerFit)
    assert result.guest is not None
    assert [cell.host_cell for cell in result.guest.cells] == list(range(0, 16, 2))
