"""Filters, prefilters and weights agree with Nova's on generated fleets and requests."""

import random
from collections import Counter
from dataclasses import replace
from itertools import product

import pytest

from jetbridge.config.settings import Settings
from jetbridge.model.constraints import UNCONSTRAINED
from jetbridge.scheduler.cache import FilterPass
from jetbridge.scheduler.filters.loader import IMPLEMENTED, NEED_POOLS, prefilters
from jetbridge.scheduler.fleet import Fleet
from jetbridge.scheduler.select import SelectionOptions, filter_hosts, rank_hosts
from jetbridge.scheduler.weighers import WeigherOptions
from tests.peer.process import peer
from tests.peer.scheduling import NOVA_FILTERS, host_for_nova, request_for_nova
from tests.unit.scheduler.generated import MULTIPLIERS, random_fleet, random_request

NAMES = sorted(IMPLEMENTED.keys() - NEED_POOLS - {"AvailabilityZoneFilter", "ComputeFilter"})


@pytest.fixture(scope="module")
def nova():
    with peer(NOVA_FILTERS) as process:
        yield process


def cases(count):
    for seed in range(count):
        rng = random.Random(seed)
        aggregates, states, indexes = random_fleet(rng)
        spec = random_request(rng, aggregates)
        hosts = [host_for_nova(state, own, spec) for state, own in zip(states, indexes, strict=True)]
        yield rng, Fleet(states), spec, {"hosts": hosts, "aggregates": aggregates, "request": request_for_nova(spec)}


def passing_hosts(filters, fleet, spec):
    results = FilterPass(filters, spec).run(fleet).items()
    return sorted(state.host for result, mask in results if result.filter is None for state in fleet.states(mask))


def test_each_filter_passes_the_same_hosts(nova):
    selective = Counter()
    for rng, fleet, spec, case in cases(1000):
        options = {"max_instances_per_host": rng.randint(1, 5), "max_io_ops_per_host": rng.randint(0, 4)}
        settings = Settings(**options)
        ours = {name: passing_hosts([IMPLEMENTED[name](settings)], fleet, spec) for name in NAMES}
        theirs = nova.ask("ask_passing", names=NAMES, options=options, **case)
        if "hw_machine_type" in spec.image_properties:
            # An intended difference: Nova passes an ARM host for q35 or pc, and the build then fails there.
            arm = {state.host for state in fleet if "aarch64" in state.hypervisor.cpu_info}
            theirs["ImagePropertiesFilter"] = [host for host in theirs["ImagePropertiesFilter"] if host not in arm]
        assert ours == theirs, case
        selective.update(name for name in NAMES if 0 < len(ours[name]) < len(fleet))
    assert min(selective[name] for name in NAMES) >= 30, selective


def test_the_prefilters_pass_the_same_hosts(nova):
    names = (
        "limit_tenants_to_placement_aggregate",
        "placement_aggregate_required_for_tenants",
        "enable_isolated_aggregate_filtering",
    )
    sizes = set()
    for rng, fleet, spec, case in cases(300):
        options = {name: rng.random() < 0.6 for name in names}
        ours = passing_hosts(prefilters(Settings(**options)), fleet, spec)
        assert ours == nova.ask("ask_prefiltered", options=options, **case), case
        sizes.add(len(ours))
    assert sizes == set(range(9))


def test_the_multipliers_rank_hosts_in_the_same_order(nova):
    for (rng, fleet, spec, case), values in zip(cases(125), product([-2, -1, 0, 1, 3.5], repeat=3), strict=True):
        spec = replace(spec, constraints=UNCONSTRAINED)
        weights = nova.ask("ask_weights", options=dict(zip(MULTIPLIERS, values, strict=True)), **case)
        results = filter_hosts(fleet, FilterPass([], spec))
        ranked = rank_hosts(
            fleet,
            results,
            spec,
            SelectionOptions((), rng, weighing=WeigherOptions(1.0, tuple(zip(MULTIPLIERS, values, strict=True)))),
        )
        assert [weights[state.host] for _, state in ranked] == pytest.approx(sorted(weights.values())[::-1])
