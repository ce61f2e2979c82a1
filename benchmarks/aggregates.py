"""A warm scheduling pass with 200 aggregates and 100 projects, against Nova: `python -m benchmarks.aggregates`.

Each project has reserved hosts, 30% of the fleet in all. Every host is also in one of 96 racks and one of 4 GPU pools.
A request accepts two pools and has an anti-affinity group. Before each pass, 100 hosts change and the project changes.
Our time covers filters, weights and the explanation. Nova's covers the same filters in the same order.
"""

from __future__ import annotations

import argparse
import logging
import random
import time
from dataclasses import replace
from statistics import median

from benchmarks.fleets import CONTEXT, FLAVOR, NOVA_CANDIDATES, Hosts, for_peer, gpu_request, request_spec
from benchmarks.measure import ratio, report
from jetbridge.config.settings import Settings
from jetbridge.model.constraints import Constraints
from jetbridge.model.host_state import HostState
from jetbridge.model.request_spec import RequestSpec
from jetbridge.model.server_group import GroupPolicy, ServerGroup
from jetbridge.scheduler.cache import FilterCache
from jetbridge.scheduler.filters.loader import active_filters
from jetbridge.scheduler.fleet import Fleet
from jetbridge.scheduler.select import SelectionOptions, select_destinations
from jetbridge.scheduler.snapshot import Interner
from tests.peer.process import peer
from tests.peer.scheduling import NOVA_FILTERS, host_for_nova, membership, request_for_nova

PROJECTS, RACKS, POOLS, CHANGED = 100, 96, 4, 100
AGGREGATES = [
    *({"filter_tenant_id": f"project{number}"} for number in range(PROJECTS)),
    *({"rack": str(number), "max_instances_per_host": "40"} for number in range(RACKS)),
    *({"pool": str(number), "os_distro": "ubuntu"} for number in range(POOLS)),
]
NAMES = (
    *("ComputeFilter", "ComputeCapabilitiesFilter", "ImagePropertiesFilter"),
    *("ServerGroupAntiAffinityFilter", "ServerGroupAffinityFilter", "SameHostFilter", "DifferentHostFilter"),
    *("AggregateMultiTenancyIsolation", "AggregateInstanceExtraSpecsFilter", "AggregateImagePropertiesIsolation"),
    *("AggregateTypeAffinityFilter", "AggregateNumInstancesFilter", "AggregateIoOpsFilter"),
    *("NumInstancesFilter", "IoOpsFilter", "PciPassthroughFilter", "NUMATopologyFilter"),
)


def aggregates_of(number: int, hosts: int) -> list[int]:
    reserved = [number * PROJECTS // hosts] if number % 10 < 3 else []
    return [*reserved, PROJECTS + number * RACKS // hosts, PROJECTS + RACKS + number % POOLS]


def request(number: int, fleet: Fleet, rng: random.Random) -> RequestSpec:
    members = {f"{index:032x}": frozenset({fleet[rng.randrange(len(fleet))].host}) for index in range(5)}
    group = ServerGroup(f"{number:032x}", "group", "", "", GroupPolicy.ANTI_AFFINITY)
    return replace(
        request_spec(1000 + number, gpu_request()),
        project_id=f"project{number % PROJECTS}",
        flavor=replace(FLAVOR, extra_specs={"aggregate_instance_extra_specs:pool": "<or> 0 <or> 1"}),
        image_properties={"os_distro": "ubuntu"},
        hints={"group": (group.uuid,)},
        constraints=Constraints(group, frozenset(members), members),
    )


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("--hosts", type=int, default=NOVA_CANDIDATES, help="A default Nova filters no more.")
    parser.add_argument("--no-peer", action="store_true")
    options = parser.parse_args()
    logging.disable(logging.CRITICAL)
    count, rng, kinds, shared = options.hosts, random.Random(1), Hosts(2500), Interner().intern
    memberships = [membership(AGGREGATES, aggregates_of(number, count)) for number in range(count)]

    def host(number: int) -> HostState:
        return replace(kinds.host(number), aggregates=memberships[number])

    selection_options = SelectionOptions(active_filters(Settings(enabled_filters=NAMES), {}), rng)
    fleet, cache, seconds = (
        Fleet(shared(host(number)) for number in range(count)),
        FilterCache(selection_options.filters),
        [],
    )
    for number in range(2 * PROJECTS):
        changed = [host(position) for position in rng.sample(range(count), min(CHANGED, count))]
        spec = request(number, fleet, rng)
        start = time.process_time()
        fleet = fleet.changed(map(shared, changed))
        select_destinations(CONTEXT, fleet, [spec], selection_options, cache=cache)
        seconds.append(time.process_time() - start)
    results = cache.get(spec).run(fleet).items()
    passed = sorted(state.host for result, mask in results if result.filter is None for state in fleet.states(mask))
    figures = {
        "hosts": count,
        "passed": len(passed),
        "cold_s": seconds[0],
        "new_project_s": median(seconds[1:PROJECTS]),
        "warm_s": median(seconds[PROJECTS:]),
    }
    if not options.no_peer:
        hosts = [
            {**host_for_nova(state, aggregates_of(number, count), spec), "devices": for_peer(state)}
            for number, state in enumerate(fleet)
        ]
        with peer(NOVA_FILTERS) as nova:
            theirs = nova.ask(
                "time_filters",
                names=NAMES,
                hosts=hosts,
                aggregates=AGGREGATES,
                request=request_for_nova(spec),
                repeat=1,
            )
        if theirs["passed"] != passed:
            raise SystemExit(f"Nova passed {len(theirs['passed'])} hosts, which differ from our {len(passed)}")
        figures |= {"peer_s": theirs["seconds"], "ratio_warm": ratio(theirs["seconds"], figures["warm_s"])}
    report({key: round(value, 5) for key, value in figures.items()})


if __name__ == "__main__":
    main()
