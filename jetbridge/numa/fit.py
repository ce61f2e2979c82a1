"""Fits a guest topology and its devices on a host. The scheduler and the claim both use it.

A cell is a NUMA node. A placement lists the index of the host node for each guest node, and ``fits[guest][host]`` says
whether that host node has the CPUs and memory for that guest node.
"""

from __future__ import annotations

from collections.abc import Callable, Collection, Iterable, Sequence
from dataclasses import dataclass, field, replace
from functools import partial
from itertools import combinations
from math import comb

from jetbridge.numa.cell import CellNeed, CellPlan, Shortage, plan_cell
from jetbridge.numa.devices import Devices
from jetbridge.numa.networks import NetworkDemand, far_networks, network_demands
from jetbridge.numa.order import ScoredChoice, ordered_cells
from jetbridge.numa.search import Demand, SearchBound, find_placement, matchable
from jetbridge.numa.topology import GuestCell, GuestTopology, HostCell, HostTopology, NumaLimits
from jetbridge.pci.choice import suspects_last
from jetbridge.pci.fit import GAVE_UP, AffinityCells, Choice, DeviceFit, Refusal, effect, fit
from jetbridge.pci.pool import Pool
from jetbridge.pci.request import PciRequest, ProviderChoice
from jetbridge.pci.search import GaveUp
from jetbridge.reasons import Reason, counted

MAX_COMPARED = {1: 56, 2: 28, 3: 9, 4: 2}
"""The most sets of host nodes that are compared for a multi-node guest, by its number of PCI requests."""


@dataclass(frozen=True)
class ServerFit:
    """``guest`` is the placed topology, with host nodes, pinning and page sizes, or None. ``choice`` has the devices."""

    guest: GuestTopology | None
    choice: Choice = field(default_factory=Choice)


def fit_server(
    host: HostTopology | None,
    guest: GuestTopology | None,
    pools: Sequence[Pool],
    requests: Sequence[PciRequest],
    providers: ProviderChoice | None = None,
    limits: NumaLimits | None = None,
    packing: bool = False,
) -> ServerFit | Refusal:
    """Fit a guest's topology and devices on a host together, without modifying the arguments.

    Pass the host's ``pools`` even if there are no requests: they affect the order of host nodes, and the scheduler and
    the claim must pick the same nodes. Without a guest topology, NUMA policies do not apply. The result equals that of
    trying every permutation of host nodes, unless a search reaches its bound (``numa.search``, ``pci.search``).
    Suspect cards are taken only if the guest does not fit without them.
    """
    if guest is None:
        devices = suspects_last(pools, partial(fit, requests=requests, providers=providers))
        return devices if isinstance(devices, Refusal) else ServerFit(None, devices)
    if host is None or not host.cells:
        return _refusal(
            "numa.cells",
            "the server wants a guest topology and the host has no NUMA nodes",
            "use a host that reports NUMA nodes, or a flavor without hw:numa_nodes, page size and pinned CPUs",
        )
    if len(host.cells) < len(guest.cells):
        return _refusal(
            "numa.cells",
            f"the server wants {counted(len(guest.cells), 'NUMA node')}, the host has {len(host.cells)}",
            f"use hw:numa_nodes={len(host.cells)} or less",
        )
    return suspects_last(pools, lambda among: _fit_cells(host, guest, among, requests, providers, limits, packing))


class _DevicesOnNodes:
    """Fits a server's devices for a guest on the host nodes with these IDs, once for each set."""

    def __init__(
        self,
        host: HostTopology,
        pools: Sequence[Pool],
        requests: Sequence[PciRequest],
        providers: ProviderChoice | None,
    ) -> None:
        self._pools = pools
        self._requests = requests
        self._sockets = {cell.id: cell.socket for cell in host.cells}
        self._choices: dict[frozenset[int], Choice | None] = {}
        self.fit = DeviceFit(pools, requests, providers)

    def choose(self, nodes: frozenset[int]) -> Choice | None:
        """Raises ``GaveUp``."""
        if nodes not in self._choices:
            self._choices[nodes] = self.fit.choose(AffinityCells(nodes, self._sockets))
        return self._choices[nodes]

    def scored(self, nodes: frozenset[int]) -> ScoredChoice | None:
        try:
            choice = self.choose(nodes)
        except GaveUp:  # other nodes may be easier
            return None
        return None if choice is None else (effect(self._pools, self._requests, choice, nodes), choice)

    def refusal(self, nodes: frozenset[int]) -> Refusal | None:
        return self.fit.refusal(AffinityCells(nodes, self._sockets))


def _fit_cells(
    host: HostTopology,
    guest: GuestTopology,
    pools: Sequence[Pool],
    requests: Sequence[PciRequest],
    providers: ProviderChoice | None,
    limits: NumaLimits | None,
    packing: bool,
) -> ServerFit | Refusal:
    devices = Devices(pools, requests, providers)
    on_nodes = _DevicesOnNodes(host, pools, requests, providers)
    cells = ordered_cells(host, guest, pools, devices.by_request(), packing, on_nodes.scored)
    plans = _plans(cells, guest, limits)
    for row in plans:
        shortages = [plan for plan in row if isinstance(plan, Shortage)]
        if len(shortages) == len(row):
            return _shortage_refusal(shortages)
    fits = [[isinstance(plan, CellPlan) for plan in row] for row in plans]
    networks = network_demands(cells, guest)
    try:
        found = _best_connected_placement(fits, cells, devices, on_nodes.scored, networks) or _first_placement(
            fits, cells, devices, on_nodes, networks
        )
    except GaveUp:
        return GAVE_UP
    except SearchBound:
        return _refusal(
            "numa.search",
            "no placement was found before the search reached its bound",
            "use fewer NUMA nodes, or a PCI NUMA policy that is less strict",
        )
    if found is None:
        one_by_one = _refusal(
            "numa.cells",
            f"the {len(guest.cells)} guest NUMA nodes fit on host nodes one by one, not all at once",
            "use fewer or smaller NUMA nodes",
        )
        decisive = far_networks(networks) if matchable(fits, frozenset()) else one_by_one.reasons
        return Refusal((*decisive, *_excluded_node_reasons(cells, plans, {cell.id for cell in cells})))
    if isinstance(found, Refusal):
        if found.reasons[0].rule != "pci.numa":
            return found
        # Also report why the guest does not fit on the devices' nodes, because the user can change that.
        left_out = _excluded_node_reasons(cells, plans, {pool.numa_node for pool in devices.pools})
        return Refusal((found.reasons[0], *left_out, *found.reasons[1:]))
    placed, choice = found
    return ServerFit(_placed(guest, [(cells[index], plans[row][index]) for row, index in enumerate(placed)]), choice)


def _best_connected_placement(
    fits: Sequence[Sequence[bool]],
    cells: Sequence[HostCell],
    devices: Devices,
    fit_on_nodes: Callable[[frozenset[int]], ScoredChoice | None],
    networks: Sequence[NetworkDemand],
) -> tuple[Sequence[int], Choice] | None:
    """Return the placement of a multi-node guest with the best device ``effect``, if the devices differ in fabric.

    Ties go to the earlier nodes. Return None if nothing fits, or if there are too many placements to compare.
    ``ordered_cells`` does this comparison for a single-node guest.
    """
    usable = [index for index in range(len(cells)) if any(row[index] for row in fits)]
    placement_count = comb(len(usable), len(fits))
    if len(fits) == 1 or placement_count > MAX_COMPARED.get(devices.request_count, 2) or not devices.partly_joined:
        return None

    def fit_placement(placed: Sequence[int]) -> ScoredChoice | None:
        return fit_on_nodes(frozenset(cells[index].id for index in placed))

    demands = [network.demand for network in networks]
    best: tuple[Sequence[int], ScoredChoice] | None = None
    for chosen in combinations(usable, len(fits)):
        fits_on_chosen = [[works and index in chosen for index, works in enumerate(row)] for row in fits]
        found = find_placement(fits_on_chosen, [None] * len(cells), fit_placement, demands=demands)
        if found is not None and (best is None or found[1][0] < best[1][0]):
            best = found
            if not any(found[1][0]):
                break
    return None if best is None else (best[0], best[1][1])


def _first_placement(
    fits: Sequence[Sequence[bool]],
    cells: Sequence[HostCell],
    devices: Devices,
    on_nodes: _DevicesOnNodes,
    networks: Sequence[NetworkDemand],
) -> tuple[Sequence[int], Choice] | Refusal | None:
    """Return the first placement whose devices fit, with those devices. Raises ``SearchBound`` and ``GaveUp``.

    Return None if CPUs, memory and networks alone rule out every placement.
    """

    def ids_of(placed: Iterable[int]) -> frozenset[int]:
        return frozenset(cells[index].id for index in placed)

    network_needs = [network.demand for network in networks]
    first = find_placement(fits, [None] * len(cells), ids_of, demands=network_needs)
    if first is None:
        return None
    first_placed, first_nodes = first
    if choice := on_nodes.choose(first_nodes):
        return first_placed, choice
    # More nodes never hurt, so fail early if the devices do not fit without affinity, or with every usable node.
    usable = ids_of(index for index in range(len(cells)) if any(row[index] for row in fits))
    if anywhere := on_nodes.fit.refusal(None) or on_nodes.refusal(usable):
        return devices.explained(anywhere)
    if better := _later_placement(fits, cells, devices, on_nodes, network_needs):
        return better
    refusal = on_nodes.refusal(first_nodes)
    return refusal and Refusal((*devices.explained(refusal).reasons, *far_networks(networks)))


def _later_placement(
    fits: Sequence[Sequence[bool]],
    cells: Sequence[HostCell],
    devices: Devices,
    on_nodes: _DevicesOnNodes,
    network_needs: Sequence[Demand],
) -> tuple[Sequence[int], Choice] | None:
    """Search all placements, skipping those with too few devices, and those equivalent to one that has failed."""
    # ``ordered_cells`` has tried the nodes of a single-node guest already.
    device_needs = devices.demands(cells) if len(fits) > 1 else []
    return find_placement(
        fits,
        on_nodes.fit.search.fingerprints([cell.id for cell in cells]),
        lambda placed: on_nodes.choose(frozenset(cells[index].id for index in placed)),
        groups=[cell.socket for cell in cells] if devices.by_socket else None,
        demands=[*network_needs, *device_needs],
    )


def _plans(
    cells: Sequence[HostCell], guest: GuestTopology, limits: NumaLimits | None
) -> list[list[CellPlan | Shortage]]:
    """Return a plan for each guest node (row) and host node (column). Guest nodes with equal needs share a row."""
    rows: dict[CellNeed, list[CellPlan | Shortage]] = {}
    table = []
    for number, guest_cell in enumerate(guest.cells):
        need = _need(guest, guest_cell, first=number == 0)
        if need not in rows:
            rows[need] = [plan_cell(cell, need, limits) for cell in cells]
        table.append(rows[need])
    return table


def _need(guest: GuestTopology, cell: GuestCell, *, first: bool) -> CellNeed:
    return CellNeed(
        shared=len(cell.cpus),
        pinned=len(cell.pinned_cpus),
        reserved=1 if guest.emulator_isolate and first else 0,
        memory_mb=cell.memory_mb,
        page_request=cell.page_request,
        cpu_policy=guest.cpu_policy,
        thread_policy=guest.thread_policy,
    )


def _placed(guest: GuestTopology, pairs: Sequence[tuple[HostCell, CellPlan | Shortage]]) -> GuestTopology:
    cells = []
    for guest_cell, (host_cell, plan) in zip(guest.cells, pairs, strict=True):
        assert isinstance(plan, CellPlan)
        cells.append(plan.place(guest_cell, host_cell.id))
    return replace(guest, cells=tuple(cells))


# --- refusals ---------------------------------------------------------------------------------


def _refusal(rule: str, text: str, hint: str) -> Refusal:
    return Refusal((Reason(rule=rule, text=text, hint=hint),))


def _excluded_node_reasons(
    cells: Sequence[HostCell], plans: Sequence[Sequence[CellPlan | Shortage]], among: Collection[int | None]
) -> tuple[Reason, ...]:
    """Explain why host nodes were excluded, such as having no shared CPUs. Report only the node ids in ``among``."""
    shortages_by_reason: dict[tuple[str, str], dict[int, Shortage]] = {}
    for row in plans:
        for cell, plan in zip(cells, row, strict=True):
            if isinstance(plan, Shortage) and cell.id in among:
                shortages_by_reason.setdefault((plan.rule, plan.text), {})[cell.id] = plan
    return tuple(
        Reason(
            rule,
            f"host node{'s' if len(by_node) > 1 else ''} {', '.join(map(str, sorted(by_node)))} left out: {text}",
            hint=(best := max(by_node.values(), key=lambda one: one.available)).there or best.hint,
        )
        for (rule, text), by_node in shortages_by_reason.items()
    )


def _shortage_refusal(shortages: Sequence[Shortage]) -> Refusal:
    """Build one reason per unmet requirement, with the hint of the host node that came closest."""
    nearest: dict[tuple[str, str], Shortage] = {}
    for shortage in shortages:
        known = nearest.get((shortage.rule, shortage.text))
        if known is None or shortage.available > known.available:
            nearest[shortage.rule, shortage.text] = shortage
    return Refusal(tuple(Reason(short.rule, short.text, hint=short.hint) for short in nearest.values()))
