"""Cached host masks give the same result as running every filter on every host."""

import random
from dataclasses import replace

import pytest

from jetbridge.config.settings import Settings
from jetbridge.reasons import Reason
from jetbridge.scheduler.cache import FilterCache
from jetbridge.scheduler.filters.conditions import satisfies
from jetbridge.scheduler.filters.loader import IMPLEMENTED, active_filters
from jetbridge.scheduler.fleet import Fleet, positions_of
from tests.unit.scheduler.build import FLAVOR, spec, state
from tests.unit.scheduler.generated import random_fleet, random_host, random_request


def first_refusal(filters, host, request):
    return next(((one.name, reason) for one in filters if (reason := one.check(host, request))), (None, None))


@pytest.mark.parametrize("seed", range(10))
def test_the_first_refusing_filter_is_named_while_hosts_and_projects_change(seed):
    rng = random.Random(seed)
    settings = Settings(
        enabled_filters=tuple(rng.sample(sorted(IMPLEMENTED), 12)),
        limit_tenants_to_placement_aggregate=seed < 3,
        enable_isolated_aggregate_filtering=seed > 6,
    )
    filters = active_filters(settings, {})
    aggregates, states, _ = random_fleet(rng)
    cache, fleet = FilterCache(filters), Fleet(states)
    for step in range(60):
        if step % 7 == 0:
            fleet = fleet.changed([random_host(rng, step % 8, aggregates)[0]])
        request = random_request(rng, aggregates)
        answers = cache.get(request).run(fleet).items()
        found = sorted(
            (place, answer.filter, answer.reason) for answer, mask in answers for place in positions_of(mask)
        )
        assert found == [(place, *first_refusal(filters, host, request)) for place, host in enumerate(fleet)]


def test_an_uncached_plugin_sees_the_current_project():
    class OnlyFirst:
        name = "OnlyFirst"

        def check(self, state, spec):
            return None if spec.project_id == "p1" else Reason("project", "another project")

    cache, fleet = FilterCache([OnlyFirst()]), Fleet([state()])
    results = [answer.filter for name in ("p1", "p2") for answer in cache.get(spec(project_id=name)).run(fleet)]
    assert results == [None, "OnlyFirst"]


def test_unscoped_keys_with_their_own_meaning_need_no_aggregate():
    flavor = replace(FLAVOR, extra_specs={"group_policy": "none", "hide_hypervisor_id": "true"})
    assert IMPLEMENTED["AggregateInstanceExtraSpecsFilter"](Settings()).check(state(), spec(flavor=flavor)) is None


@pytest.mark.parametrize("condition", [">= 4", "<or>", "<all-in>", "", "== four"])
def test_a_condition_that_cannot_be_evaluated_is_not_met(condition):
    assert not satisfies("t4", condition)
