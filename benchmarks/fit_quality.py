"""Counts the wrong decisions of Jetbridge and of Nova on random hosts, against a brute-force search.

Both run their PciPassthroughFilter and NUMATopologyFilter, with default options. If those pass the host, the claim
chooses nodes and devices, which the search checks too. Only Jetbridge gets the hosts of ``wired_hosts``.
"""

from __future__ import annotations

import argparse
import json
import uuid
from collections import Counter
from collections.abc import Callable, Iterable, Mapping, Sequence
from contextlib import nullcontext
from dataclasses import replace
from functools import partial
from typing import Any, NotRequired, TypedDict

from benchmarks.brute_force import Case, is_feasible, is_valid
from benchmarks.fleets import FLAVOR, Hosts, cell, cell_for_peer
from benchmarks.measure import report
from benchmarks.random_hosts import draw_cases, flavor_of, settings_of
from benchmarks.wired_hosts import draw_wired_cases, reports_of, vendor_of
from jetbridge.model.context import ADMIN_ID
from jetbridge.model.fitting import fit_on_host
from jetbridge.model.host_state import HostState
from jetbridge.model.request_spec import RequestSpec
from jetbridge.numa.request import guest_topology
from jetbridge.numa.topology import HostCell, HostTopology
from jetbridge.pci.alias import parse_aliases
from jetbridge.pci.device import PciDevice, claim
from jetbridge.pci.fit import Choice, Refusal, pick_devices
from jetbridge.pci.flavor import requests_from_flavor
from jetbridge.pci.health import DeviceState
from jetbridge.pci.nvlink import Fabric
from jetbridge.pci.pool import pools_of
from jetbridge.pci.request import ProviderChoice
from jetbridge.pci.survey import Survey, apply_survey
from jetbridge.pci.sync import synchronise
from jetbridge.pci.wiring import Partition
from jetbridge.scheduler.filters.devices import PciPassthroughFilter
from jetbridge.scheduler.filters.numa import NUMATopologyFilter
from tests.peer.pci_values import devices_of
from tests.peer.process import SIDE, Peer, peer
from tests.unit.pci.build import specs

NOVA_SIDE = SIDE.with_name("nova_fit.py")
FILTERS = (PciPassthroughFilter(), NUMATopologyFilter(packing=False))
(ANY_HOST,) = Hosts(1).kinds

INTRODUCTION = """\
Wrong decisions of Jetbridge and Nova: 0 is best.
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
    """The guest's host nodes, the devices of each alias, and those that come unrequested."""

    nodes: list[int]
    addresses: list[list[str]]
    extras: NotRequired[list[str]]


class Outcome(TypedDict):
    """Whether the filters passed the host, and the result of the claim if it ran and succeeded."""

    passed: bool
    claimed: Claimed | None


def host_cells(case: Case) -> tuple[HostCell, ...]:
    return tuple(replace(cell(node), socket=socket) for node, socket in enumerate(case.sockets))


def jetbridge_outcome(case: Case) -> Outcome:
    """Decide on a case of ``random_hosts``."""
    settings = settings_of(case)
    return _decide(case, devices_of(settings["devices"], settings["device_spec"]), request_spec(settings))


def wired_outcome(case: Case) -> Outcome:
    """Decide on a case of ``wired_hosts``."""
    return _decide(case, discovered(case), request_spec(flavor_of(case, vendor_of)))


def discovered(case: Case) -> list[PciDevice]:
    """Return the devices as an agent's inventory stores them, after the earlier server's claim."""
    reports = reports_of(case)
    offered = [device for device in case.devices if device.is_offered]
    lines = specs(*(json.dumps({"address": device.address}) for device in offered))
    allowed = {device.address: line for device, line in zip(offered, lines, strict=True)}
    survey = Survey("drawn", reports, allowed, (), dict.fromkeys(reports, DeviceState()), _fabric(case))
    inventory, _ = apply_survey(survey, (), synchronise((), reports.values(), lines, 1, str), {})
    devices = {device.address: device for device in inventory.created}
    for device in offered:
        stored = devices[device.address]
        placement = {"rp_uuid": device.provider} if case.group_policy else {}
        devices[device.address] = replace(stored, extra_info={**stored.extra_info, **placement})
        if device.is_taken:
            devices |= claim(devices, device.address, "earlier")
    return list(devices.values())


def _fabric(case: Case) -> Fabric:
    partitions = tuple(
        Partition(str(number), tuple(sorted(partition.gpus)), tuple(sorted(partition.switches)))
        for number, partition in enumerate(case.partitions)
    )
    return Fabric({gpu: "board" for partition in partitions for gpu in partition.gpus}, partitions)


def request_spec(settings: Mapping[str, Any]) -> RequestSpec:
    flavor = replace(FLAVOR, **settings["flavor"])
    aliases = parse_aliases(settings["alias"])
    requests = requests_from_flavor(flavor.extra_specs, {}, aliases, lambda: str(uuid.uuid4()))
    guest = guest_topology(flavor.vcpus, flavor.memory_mb, flavor.extra_specs, {})
    return RequestSpec(str(uuid.uuid4()), ADMIN_ID, flavor, None, pci_requests=requests, numa_topology=guest)


def host_state(case: Case, devices: Sequence[PciDevice]) -> HostState:
    cells = host_cells(case)
    memory_mb = sum(each.memory_mb for each in cells)
    return replace(ANY_HOST, memory_mb=memory_mb, numa=HostTopology(cells), pools=pools_of(devices))


def _decide(case: Case, devices: Sequence[PciDevice], spec: RequestSpec) -> Outcome:
    """Run the scheduler's two filters and its choice of providers, and then the functions with which the claim chooses."""
    state = host_state(case, devices)
    fit = partial(fit_on_host, state, spec, packing=False, owned={})
    if any(each.check(state, spec) for each in FILTERS):
        return {"passed": False, "claimed": None}
    providers = None
    if case.group_policy:
        allocated = fit(providers=_eligible_providers(case, spec))
        if isinstance(allocated, Refusal):
            return {"passed": False, "claimed": None}
        providers = _chosen_providers(allocated.choice)
    fitted = fit(providers=providers)
    if isinstance(fitted, Refusal):
        return {"passed": True, "claimed": None}
    placed_cells = fitted.guest.cells if fitted.guest else ()
    nodes = [each.host_cell for each in placed_cells if each.host_cell is not None]
    return {"passed": True, "claimed": _claimed(devices, spec, fitted.choice, nodes)}


def _eligible_providers(case: Case, spec: RequestSpec) -> ProviderChoice:
    """Return Placement's answer for each alias: the providers that have its traits."""
    allowed = {
        request.request_id: frozenset(device.provider for device in case.devices if alias.traits <= device.traits)
        for alias, request in zip(case.aliases, spec.pci_requests, strict=True)
    }
    return ProviderChoice(allowed=allowed, apart=case.group_policy == "isolate")


def _chosen_providers(choice: Choice) -> ProviderChoice:
    by_request = {
        request_id: tuple(str(take.pool.rp_uuid) for take in takes for _ in range(take.count))
        for request_id, takes in choice.takes.items()
    }
    return ProviderChoice(by_request)


def _claimed(devices: Sequence[PciDevice], spec: RequestSpec, choice: Choice, nodes: list[int]) -> Claimed:
    picked = pick_devices(devices, choice)
    addresses, extras = [], []
    for request in spec.pci_requests:
        of_request = [device.address for device in picked[request.request_id]]
        addresses.append(of_request[: request.count])
        extras += of_request[request.count :]
    return {"nodes": nodes, "addresses": addresses, "extras": extras}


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
        "invalid_claims": claimed is not None and not is_valid(case, **claimed),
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
    sides = [side for side in ("jetbridge", "nova") if side in counts]
    print(f"{title}: {counts['hosts']} hosts, {counts['feasible']} feasible")
    print(f"  {'':40}" + "".join(f"{side.title():>10}" for side in sides))
    for name, text in ERRORS.items():
        print(f"  {text:40}" + "".join(f"{counts[side][name]:10}" for side in sides), flush=True)
    if counts["disagreements"]:
        print(f"  The filters of Jetbridge and Nova disagree on {counts['disagreements']} of these hosts.", flush=True)
    elif len(sides) > 1:
        print("  The filters of Jetbridge and Nova agree on all of these hosts.", flush=True)


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("--hosts", type=int, default=20_000, help="hosts of each kind for each seed (default: 20000)")
    parser.add_argument("--seeds", type=int, nargs="+", default=[1], help="seeds of the draws (default: 1)")
    parser.add_argument("--no-peer", action="store_true", help="leave out Nova")
    arguments = parser.parse_args()
    if arguments.hosts < 1:
        parser.error(f"--hosts is {arguments.hosts}: give 1 or more")

    def drawn(draw: Callable[[int, int], Iterable[Case]]) -> Iterable[Case]:
        return (case for seed in arguments.seeds for case in draw(seed, arguments.hosts))

    cases = list(drawn(draw_cases))
    print(INTRODUCTION)
    sides: dict[str, Callable[[Case], Outcome]] = {"jetbridge": jetbridge_outcome}
    version = None
    with nullcontext() if arguments.no_peer else peer(NOVA_SIDE) as nova:
        if nova is not None:
            version = nova.ask("ask_version")
            print(f"Nova has version {version}.")
            sides["nova"] = partial(nova_outcome, nova)
        single = compare([case for case in cases if len(case.aliases) == 1], sides)
        print_counts("One alias", single)
        several = compare([case for case in cases if len(case.aliases) > 1], sides)
        print_counts("Two to four aliases", several)
    wired = compare(drawn(draw_wired_cases), {"jetbridge": wired_outcome})
    print_counts("With IOMMU groups, audio, host drivers, an earlier server, providers and partitions", wired)
    counts = {"one_alias": single, "several_aliases": several, "wired": wired}
    report({"seeds": arguments.seeds, **counts, "peer_version": version})


if __name__ == "__main__":
    main()
