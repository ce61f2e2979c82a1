"""Counts the wrong decisions of Jetbridge and of Nova on random hosts, against a brute-force search.

Both run their PciPassthroughFilter and NUMATopologyFilter, with default options. If those pass the host, the claim
chooses nodes and devices, which the search checks too.
"""

from __future__ import annotations

import argparse
import uuid
from collections import Counter
from collections.abc import Callable, Iterable
from dataclasses import replace
from functools import partial
from typing import Any, TypedDict

from benchmarks.brute_force import Case, is_feasible, is_valid
from benchmarks.fleets import FLAVOR, Hosts, cell, cell_for_peer
from benchmarks.measure import report
from benchmarks.random_hosts import draw_cases, settings_of
from jetbridge.model.context import ADMIN_ID
from jetbridge.model.fitting import fit_on_host
from jetbridge.model.request_spec import RequestSpec
from jetbridge.numa.request import guest_topology
from jetbridge.numa.topology import HostCell, HostTopology
from jetbridge.pci.alias import parse_aliases
from jetbridge.pci.fit import Refusal, pick_devices
from jetbridge.pci.flavor import requests_from_flavor
from jetbridge.pci.pool import pools_of
from jetbridge.scheduler.filters.devices import PciPassthroughFilter
from jetbridge.scheduler.filters.numa import NUMATopologyFilter
from tests.peer.pci_values import devices_of
from tests.peer.process import SIDE, Peer, peer

NOVA_SIDE = SIDE.with_name("nova_fit.py")
FILTERS = (PciPassthroughFilter(), NUMATopologyFilter(packing=False))
(ANY_HOST,) = Hosts(1).kinds

INTRODUCTION = """\
Wrong decisions of Jetbridge and Nova {version}: 0 is best.
A host is feasible if a brute-force search fits its flavor on it.
The aliases are drawn to compete for devices, so these are not the rates of a real fleet.
"""
ERRORS = {
    "false_refusals": "feasible, refused by the filters",
    "failed_claims": "feasible, passed, failed in the claim",
    "false_passes": "infeasible, passed by the filters",
    "false_passes_caught": "  of those, caught by the claim",
    "invalid_claims": "claimed against the rules",
}


class Claimed(TypedDict):
    """The guest's host nodes, and the devices of each alias."""

    nodes: list[int]
    addresses: list[list[str]]


class Outcome(TypedDict):
    """Whether the filters passed the host, and the result of the claim if it ran and succeeded."""

    passed: bool
    claimed: Claimed | None


def host_cells(case: Case) -> tuple[HostCell, ...]:
    return tuple(replace(cell(node), socket=socket) for node, socket in enumerate(case.sockets))


def jetbridge_outcome(case: Case) -> Outcome:
    """Run the scheduler's two filters, and then the functions with which the claim chooses."""
    settings = settings_of(case)
    flavor = replace(FLAVOR, **settings["flavor"])
    aliases = parse_aliases(settings["alias"])
    requests = requests_from_flavor(flavor.extra_specs, {}, aliases, lambda: str(uuid.uuid4()))
    guest = guest_topology(flavor.vcpus, flavor.memory_mb, flavor.extra_specs, {})
    spec = RequestSpec(str(uuid.uuid4()), ADMIN_ID, flavor, None, pci_requests=requests, numa_topology=guest)
    devices = devices_of(settings["devices"], settings["device_spec"])
    cells = host_cells(case)
    memory_mb = sum(each.memory_mb for each in cells)
    state = replace(ANY_HOST, memory_mb=memory_mb, numa=HostTopology(cells), pools=pools_of(devices))
    if any(each.check(state, spec) for each in FILTERS):
        return {"passed": False, "claimed": None}
    fitted = fit_on_host(state, spec, packing=False, providers=None, owned={})
    if isinstance(fitted, Refusal):
        return {"passed": True, "claimed": None}
    picked = pick_devices(devices, fitted.choice)
    addresses = [[device.address for device in picked[request.request_id]] for request in requests]
    placed_cells = fitted.guest.cells if fitted.guest else ()
    nodes = [each.host_cell for each in placed_cells if each.host_cell is not None]
    return {"passed": True, "claimed": {"nodes": nodes, "addresses": addresses}}


def nova_outcome(nova: Peer, case: Case) -> Outcome:
    cells = [cell_for_peer(each) for each in host_cells(case)]
    outcome: Outcome = nova.ask("ask_outcome", cells=cells, **settings_of(case))
    return outcome


def errors_in(outcome: Outcome, case: Case, *, feasible: bool) -> list[str]:
    """Return the keys of ``ERRORS`` that apply to one decision."""
    passed, claimed = outcome["passed"], outcome["claimed"]
    applies = {
        "false_refusals": feasible and not passed,
        "failed_claims": feasible and passed and claimed is None,
        "false_passes": not feasible and passed,
        "false_passes_caught": not feasible and passed and claimed is None,
        "invalid_claims": claimed is not None and not is_valid(case, claimed["nodes"], claimed["addresses"]),
    }
    return [name for name in ERRORS if applies[name]]


def compare(cases: Iterable[Case], sides: dict[str, Callable[[Case], Outcome]]) -> dict[str, Any]:
    """Count the cases, each side's errors, and the cases that one side's filters pass and another's refuse."""
    totals = Counter(hosts=0, feasible=0, disagreements=0)
    errors = {name: Counter(dict.fromkeys(ERRORS, 0)) for name in sides}
    for case in cases:
        feasible = is_feasible(case)
        verdicts = set()
        for name, decide in sides.items():
            outcome = decide(case)
            verdicts.add(outcome["passed"])
            errors[name].update(errors_in(outcome, case, feasible=feasible))
        totals.update(hosts=1, feasible=int(feasible), disagreements=int(len(verdicts) > 1))
    return {**totals, **errors}


def print_counts(title: str, counts: dict[str, Any]) -> None:
    print(f"{title}: {counts['hosts']} hosts, {counts['feasible']} feasible")
    print(f"  {'':40}{'Jetbridge':>10}{'Nova':>10}")
    for name, text in ERRORS.items():
        print(f"  {text:40}{counts['jetbridge'][name]:10}{counts['nova'][name]:10}")
    if counts["disagreements"]:
        print(f"  The filters of Jetbridge and Nova disagree on {counts['disagreements']} of these hosts.", flush=True)
    else:
        print("  The filters of Jetbridge and Nova agree on all of these hosts.", flush=True)


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("--hosts", type=int, default=20_000, help="hosts to draw for each seed (default: 20000)")
    parser.add_argument("--seeds", type=int, nargs="+", default=[1], help="seeds of the draws (default: 1)")
    arguments = parser.parse_args()
    if arguments.hosts < 1:
        parser.error(f"--hosts is {arguments.hosts}: give 1 or more")
    cases = [case for seed in arguments.seeds for case in draw_cases(seed, arguments.hosts)]
    with peer(NOVA_SIDE) as nova:
        version = nova.ask("ask_version")
        print(INTRODUCTION.format(version=version))
        sides: dict[str, Callable[[Case], Outcome]] = {
            "jetbridge": jetbridge_outcome,
            "nova": partial(nova_outcome, nova),
        }
        single = compare([case for case in cases if len(case.aliases) == 1], sides)
        print_counts("One alias", single)
        several = compare([case for case in cases if len(case.aliases) > 1], sides)
        print_counts("Two to four aliases", several)
    report({"seeds": arguments.seeds, "one_alias": single, "several_aliases": several, "peer_version": version})


if __name__ == "__main__":
    main()
