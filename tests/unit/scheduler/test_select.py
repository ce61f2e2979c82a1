"""Scheduling whole requests: filters, ranking, and the resources that earlier servers consume."""

from __future__ import annotations

import logging
import random
from collections import Counter
from collections.abc import Collection, Sequence
from dataclasses import replace
from typing import Any

import pytest
from hypothesis import given, settings
from hypothesis import strategies as st

from jetbridge.config.settings import Settings
from jetbridge.model.host_state import HostState
from jetbridge.model.request_spec import RequestSpec
from jetbridge.model.verdict import Selection
from jetbridge.pci.device import DeviceType
from jetbridge.pci.existing import Existing
from jetbridge.pci.fit import Choice, fit
from jetbridge.pci.pool import Group, Level
from jetbridge.placement.groups import pci_groups
from jetbridge.reasons import Reason
from jetbridge.scheduler.cache import FilterPass
from jetbridge.scheduler.consume import consumed, pools_after
from jetbridge.scheduler.explain import Explainer, refusal_message
from jetbridge.scheduler.filters.loader import load_filters
from jetbridge.scheduler.fleet import Fleet
from jetbridge.scheduler.select import (
    Allocate,
    HostLimits,
    Outcome,
    SelectionOptions,
    filter_hosts,
    rank_hosts,
    select_destinations,
)
from jetbridge.scheduler.weighers import Weigher, WeigherOptions, scores
from jetbridge.sentences.message import Reader
from tests.unit.numa.build import guest, host, host_cell
from tests.unit.scheduler.build import CONTEXT, FLAVOR, Cloud, gpus, pool, request, spec, state

FILTERS = load_filters(Settings(), {})
PAIR = tuple(replace(each, groups=(Group(Level.SWITCH, "0000:80:00.0", 2),)) for each in gpus(2))


def choose(
    states: Sequence[HostState], specs: Sequence[RequestSpec], exclude: Collection[str] = (), **options: Any
) -> Outcome:
    known: dict[str, Any] = {"filters": FILTERS, "random": random.Random(1)}
    return select_destinations(
        CONTEXT, Fleet(states), specs, SelectionOptions(**{**known, **options}), HostLimits(exclude)
    )


def chosen_hosts(outcome: Outcome) -> list[str]:
    assert outcome.selections is not None, outcome.verdicts
    return [selection.host for selection in outcome.selections]


def ranking(states: Sequence[HostState], wanted: RequestSpec, own_host: str | None = None, **options: Any) -> list[str]:
    fleet, known = Fleet(states), {"filters": FILTERS, "random": random.Random(1), **options}
    results = filter_hosts(fleet, FilterPass(FILTERS, wanted))
    return [one.host for _, one in rank_hosts(fleet, results, wanted, SelectionOptions(**known), own_host)]


def test_the_hosts_that_pass_are_ranked_best_first() -> None:
    states = [state(f"h{free}", free, pools=gpus(free)) for free in (4, 2, 0, 3, 1)]
    assert chosen_hosts(choose(states, [spec(request())])) == ["h1"]
    assert ranking(states, spec(request())) == ["h1", "h2", "h3", "h4"]
    assert ranking(states, spec(request(3))) == ["h3", "h4"]


def test_a_resized_server_stays_on_its_host_if_it_fits() -> None:
    states = [state(f"h{free}", free, pools=gpus(free)) for free in (1, 2, 3)]
    for seed in range(5):
        assert ranking(states, spec(request()), "h3", host_subset_size=3, random=random.Random(seed))[0] == "h3"
    assert ranking(states, spec(request(2)), "h1") == ["h2", "h3"]


def test_a_selection_carries_the_host_generation() -> None:
    outcome = choose([state("h1", 7, generation=42)], [spec()])
    assert outcome.selections is not None
    (chosen,) = outcome.selections
    assert (chosen.host, chosen.compute_node_id, chosen.generation) == ("h1", 7, 42)


def test_several_servers_fill_hosts_exactly() -> None:
    """Three servers with one device each fill two hosts that have two devices and one."""
    states = [state("two", 1, pools=gpus(2)), state("one", 2, pools=gpus(1))]
    chosen = chosen_hosts(choose(states, [spec(request()) for _ in range(3)]))
    assert Counter(chosen) == {"two": 2, "one": 1}


def test_no_server_gets_a_host_if_there_are_more_servers_than_devices() -> None:
    states = [state("two", 1, pools=gpus(2)), state("one", 2, pools=gpus(1))]
    asked = [spec(request()) for _ in range(4)]
    outcome = choose(states, asked)
    assert outcome.selections is None
    assert refusal_message(outcome, asked).startswith(
        "For server 4 of 4 in the request: 2 hosts considered: 2 refused by PciPassthroughFilter"
    )
    assert list(outcome.verdicts) == [one.instance_uuid for one in asked]
    assert all(verdict.passed for verdict in outcome.verdicts[asked[0].instance_uuid])
    assert not any(verdict.passed for verdict in outcome.verdicts[asked[3].instance_uuid])


def test_earlier_servers_of_a_failed_request_record_why_they_are_not_built(cloud: Cloud) -> None:
    asked = [spec(request()) for _ in range(2)]
    outcome = choose([state("one", 1, pools=gpus(1))], asked)
    outcome, message = Explainer(cloud.database, lambda: Fleet(())).explain(outcome, asked)
    assert message.endswith(". 1 server earlier in the request counted as built: a request is scheduled as a whole")
    (first,) = outcome.verdicts[asked[0].instance_uuid]
    assert first.reason is not None
    assert first.reason.text.endswith("; not built, since server 2 of the request found none")


def test_a_plug_ins_words_are_searched_for_hosts(cloud: Cloud) -> None:
    class RackFilter:
        name = "RackFilter"

        def check(self, state: HostState, spec: RequestSpec) -> Reason:
            return Reason("rack", f"{state.host} is in the wrong rack", hint=f"move {state.host}")

    asked = [spec()]
    outcome = choose([state("host", 1)], asked, filters=(RackFilter(),))
    _, message = Explainer(cloud.database, lambda: Fleet(()), {"RackFilter"}).explain(outcome, asked)
    assert Reader(False, False, lambda: ["host"]).read(message) == (
        "1 host considered: 1 refused by RackFilter ((hidden) is in the wrong rack). Hint: move (hidden)"
    )


def test_the_per_host_maximum_is_omitted_when_earlier_servers_are_counted() -> None:
    """Two hosts have four GPUs each, and each server wants three.

    For the third server, "8 of them free, at most 1 on one host" would contradict itself.
    """
    asked = [spec(request(3)) for _ in range(3)]
    outcome = choose([state("one", 1, pools=gpus(4)), state("two", 2, pools=gpus(4))], asked)
    message = refusal_message(outcome, asked, lambda: [Existing("10de", "1eb8", DeviceType.PCI, 8, 8)])
    assert "8 devices of GPU in all, 8 of them free. 2 servers earlier in the request" in message


@pytest.mark.parametrize(
    ("facts", "fit_in"),
    [
        ({"vcpus": 4, "cpu_allocation_ratio": 1.0}, 2),
        ({"memory_mb": 6656}, 3),
        ({"disk_gb": 45}, 4),
    ],
)
def test_cpu_memory_and_disk_are_used_up_within_a_request(facts: dict[str, Any], fit_in: int) -> None:
    one = [state(**facts)]
    assert choose(one, [spec() for _ in range(fit_in)]).selections is not None
    assert choose(one, [spec() for _ in range(fit_in + 1)]).selections is None


def test_numa_nodes_are_used_up_within_a_request() -> None:
    one = [state(numa=host(host_cell(0, dedicated=4), host_cell(1, dedicated=3)))]
    asked = [spec(numa_topology=guest(dedicated=2)) for _ in range(4)]
    assert choose(one, asked[:3]).selections is not None
    assert choose(one, asked).selections is None


def test_a_vf_taken_by_one_server_blocks_the_pf_for_the_next() -> None:
    card = (
        pool(4, product_id="154c", dev_type=DeviceType.VF, address="0000:81:00.0"),
        pool(product_id="1572", dev_type=DeviceType.PF, address="0000:81:00.0"),
    )
    vf = spec(request(name="vf", product_id="154c", dev_type="type-VF"))
    pf = spec(request(name="pf", product_id="1572", dev_type="type-PF"))
    one = [state(pools=card)]
    assert choose(one, [vf, replace(vf, instance_uuid="another")]).selections is not None
    assert choose(one, [vf, pf]).selections is None
    assert choose(one, [pf, vf]).selections is None


def test_a_pf_and_vf_conflict_refuses_all_hosts_with_one_reason() -> None:
    card = (
        pool(4, product_id="154c", dev_type=DeviceType.VF, address="0000:81:00.0"),
        pool(product_id="1572", dev_type=DeviceType.PF, address="0000:81:00.0"),
    )
    asked = spec(
        request(name="pf", product_id="1572", dev_type="type-PF"),
        request(name="vf", product_id="154c", dev_type="type-VF"),
    )
    outcome = choose([state(f"h{number}", number, pools=card) for number in range(5)], [asked])
    assert outcome.selections is None
    assert "5 hosts considered: 5 refused by PciPassthroughFilter (" in refusal_message(outcome, [asked])
    assert "exclude each other" in refusal_message(outcome, [asked])


def test_two_aliases_for_one_device_find_no_host() -> None:
    outcome = choose([state(pools=gpus(1))], [spec(request(name="a"), request(name="b"))])
    assert outcome.selections is None


def test_selection_does_not_modify_the_host_states() -> None:
    states = [state("h1", 1, pools=gpus(2), numa=host(host_cell(0, shared=8)))]
    before = repr(states)
    choose(states, [spec(request(), numa_topology=guest(shared=1)) for _ in range(2)])
    assert repr(states) == before


def test_hosts_that_failed_before_are_not_tried_again() -> None:
    states = [state("h1", 1), state("h2", 2)]
    asked = spec()
    outcome = choose(states, [asked], exclude=["h1"])
    assert chosen_hosts(outcome) == ["h2"]
    assert [(group.hosts, group.filter) for group in outcome.verdicts[asked.instance_uuid]] == [
        (("h1",), "RetryFilter"),
        (("h2",), None),
    ]
    failed = choose(states, [asked], exclude=["h1", "h2"])
    assert (
        refusal_message(failed, [asked])
        == "2 hosts considered: 2 refused by RetryFilter (the build already failed there). Hint: `jetbridge journey SERVER` tells why"
    )


def test_only_the_forced_host_is_checked() -> None:
    states = [state("h1", 1), state("h2", 2)]
    assert chosen_hosts(choose(states, [spec(force_host="h2")])) == ["h2"]
    asked = [spec(force_host="h2")]
    refused = choose([state("h1", 1), state("h2", 2, enabled=False)], asked)
    assert refusal_message(refused, asked).startswith("1 host considered: 1 refused by ComputeFilter (disabled")
    asked = [spec(force_host="h3")]
    assert refusal_message(choose(states, asked), asked) == "The host h3, which the server was sent to, is not known."


def test_fleet_device_totals_are_read_only_for_alias_requests() -> None:
    def must_not_be_called() -> list[Existing]:
        raise AssertionError("asked without an alias")

    port = [spec(replace(request(), alias_name=None, requester_id="p1"))]
    assert "in all" not in refusal_message(choose([state()], port), port, must_not_be_called)
    aliased = [spec(request(name="GPU"))]
    existing = [Existing("10de", "1eb8", DeviceType.PCI, 3, 1)]
    message = refusal_message(choose([state()], aliased), aliased, lambda: existing)
    assert ". 3 devices of GPU in all, 1 of them free" in message


def test_results_are_grouped_by_reason_and_name_the_first_hundred_hosts() -> None:
    """Different hosts with the same reason form one group, whatever their position. Those that pass form another."""
    states = [
        state(f"h{at:03}", at, memory_mb_used=300 - at, pools=gpus(2) if at % 5 == 0 else ()) for at in range(300)
    ]
    asked = spec(request())
    chosen, passed, refused = choose(states, [asked]).verdicts[asked.instance_uuid]
    assert (passed.filter, passed.reason, passed.host_count) == (None, None, 59)
    assert (*chosen.hosts, *passed.hosts) == tuple(one.host for one in states[::5])
    assert (refused.filter, refused.host_count, len(refused.hosts)) == ("PciPassthroughFilter", 240, 100)
    assert refused.hosts == tuple(one.host for one in states if one.pools == ())[:100]


def test_the_chosen_host_result_names_its_devices() -> None:
    states = [state(f"h{at}", at, pools=PAIR) for at in range(3)]
    asked = spec(request(2))
    chosen, others = choose(states, [asked]).verdicts[asked.instance_uuid]
    assert (chosen.passed, chosen.host_count, chosen.hosts) == (True, 1, ("h0",))
    assert chosen.reason is not None
    assert chosen.reason.rule == "chosen"
    assert chosen.reason.text == (
        "chosen: GPU gets 0000:01:00.0, 0000:02:00.0 (2 of 2 on PCIe switch 0000:80:00.0); the next best host is as"
        " good"
    )
    assert (others.passed, others.reason, others.host_count, others.hosts) == (True, None, 2, ("h1", "h2"))


@pytest.mark.parametrize(
    ("other", "wanted", "words"),
    [
        ({"pools": (*PAIR, *gpus(1, 8))}, 2, "has all its devices free, and is kept for a larger request"),
        ({"pools": PAIR, "memory_mb": 131072}, 1, "has more free memory, which is kept for a larger server"),
        ({"pools": PAIR, "memory_mb": 32768}, 0, "ranks lower by free memory, CPUs and disk"),
        ({"pools": gpus(2)}, 2, "would give it devices that are further apart"),
        ({"pools": PAIR}, 2, "is as good"),
    ],
)
def test_the_chosen_host_result_explains_why_the_next_host_lost(other: dict[str, Any], wanted: int, words: str) -> None:
    asked = spec(*([request(wanted)] if wanted else []))
    states = [state("h1", 1, pools=PAIR), state("h2", 2, **other)]
    chosen, *_ = choose(states, [asked]).verdicts[asked.instance_uuid]
    assert chosen.hosts == ("h1",)
    assert chosen.reason is not None
    assert chosen.reason.text.endswith(f"; the next best host {words}")


def test_a_host_that_placement_has_not_checked_is_not_called_as_good() -> None:
    asked = spec(devices := request(), groups=pci_groups([devices]))
    cards = tuple(replace(each, rp_uuid=f"rp-{each.address[5:7]}") for each in gpus(1))
    chosen, *_ = choose([state("h1", 1, pools=cards), state("h2", 2, pools=cards)], [asked]).verdicts[
        asked.instance_uuid
    ]
    assert chosen.reason.text.endswith("has the same score, but was not checked in Placement")


def test_the_chosen_host_result_names_the_devices_of_the_placement_providers() -> None:
    """The next server is then scheduled on the remaining devices."""
    cards = tuple(replace(each, rp_uuid=f"rp-{each.address[5:7]}") for each in gpus(3))
    asked = request()
    specs = [spec(asked, groups=pci_groups([asked])) for _ in range(2)]
    left: list[list[str]] = []

    def allocator(one: RequestSpec) -> Allocate:
        def place(on: HostState) -> Selection:
            left.append([each.address for each in on.pools or ()])
            return Selection(on.host, on.compute_node_id, on.generation, {one.groups[0].requester_id: ("rp-02",)})

        return place

    outcome = select_destinations(
        CONTEXT, Fleet([state(pools=cards)]), specs, SelectionOptions(FILTERS, random.Random(1)), allocator=allocator
    )
    (result,) = outcome.verdicts[specs[0].instance_uuid]
    assert result.reason is not None
    assert result.reason.text == "chosen: GPU gets 0000:02:00.0"
    assert left == [["0000:01:00.0", "0000:02:00.0", "0000:03:00.0"], ["0000:01:00.0", "0000:03:00.0"]]


@settings(max_examples=200, deadline=None)
@given(
    st.lists(st.tuples(st.integers(0, 3), st.integers(0, 3)), max_size=12),
    st.booleans(),
    st.integers(0, 2),
)
def test_host_order_matches_sorting_all_hosts_by_score(
    free: list[tuple[int, int]], devices: bool, multiplier: int
) -> None:
    states = [
        state(f"h{at}", at, memory_mb_used=1000 * used, pools=gpus(count)) for at, (count, used) in enumerate(free)
    ]
    asked = spec(request()) if devices else spec()
    filters = FilterPass(FILTERS, asked)
    options = SelectionOptions(FILTERS, random.Random(1), WeigherOptions(multiplier))
    fleet = Fleet(states)
    results = filter_hosts(fleet, filters)
    passed = [one for one in states if all(each.check(one, asked) is None for each in FILTERS)]
    values = scores([Weigher(asked).weight(one) for one in passed], options.weighing)
    ranked = sorted(zip(values, passed, strict=True), key=lambda pair: pair[0], reverse=True)
    assert [one for _, one in rank_hosts(fleet, results, asked, options)] == [one for _, one in ranked]


def test_equal_hosts_keep_their_order() -> None:
    states = [state(f"h{number}", number) for number in range(5)]
    assert ranking(states, spec()) == ["h0", "h1", "h2", "h3", "h4"]


def test_shuffle_best_randomises_only_the_equally_best_hosts() -> None:
    states = [state(f"h{number}", number) for number in range(5)] + [state("full", 9, memory_mb_used=9000)]
    seen = {tuple(ranking(states, spec(), shuffle_best=True, random=random.Random(seed))) for seed in range(20)}
    assert len(seen) > 1
    assert all(order[-1] == "full" for order in seen)


def test_host_subset_size_picks_randomly_among_the_best() -> None:
    states = [state(f"h{number}", number, memory_mb_used=number * 100) for number in range(5)]
    reasons_by_host: dict[str, set[str]] = {}
    for seed in range(60):
        asked = spec()
        outcome = choose(states, [asked], host_subset_size=3, random=random.Random(seed))
        why = outcome.verdicts[asked.instance_uuid][0].reason
        assert why is not None
        reasons_by_host.setdefault(chosen_hosts(outcome)[0], set()).add(why.text)
    best = "chosen; the next best host ranks lower by free memory, CPUs and disk"
    random_pick = "chosen; the next best host is better, but the scheduler picks at random among the best"
    assert reasons_by_host == {"h0": {best}, "h1": {random_pick}, "h2": {random_pick}}
    order = ranking(states, spec(), host_subset_size=99)
    assert sorted(order) == ["h0", "h1", "h2", "h3", "h4"]


def test_each_filter_logs_one_line_with_request_and_server(caplog: pytest.LogCaptureFixture) -> None:
    asked = spec(request(2))
    with caplog.at_level(logging.INFO, logger="jetbridge.scheduler"):
        choose([state("h1", 1, pools=gpus(1)), state("h2", 2, alive=False)], [asked])
    lines = [text for text in caplog.messages if "Filter " in text and asked.instance_uuid in text]
    start = f"[{CONTEXT.request_id}] [instance: {asked.instance_uuid}] Filter "
    assert lines == [
        start + "ResourceFilter returned 2 hosts",
        start + "ComputeFilter returned 1 hosts",
        start + "PciPassthroughFilter returned 0 hosts",
    ]


def test_filters_that_refuse_nothing_are_logged_too(caplog: pytest.LogCaptureFixture) -> None:
    with caplog.at_level(logging.INFO, logger="jetbridge.scheduler"):
        choose([state("h1", 1, pools=gpus(1))], [spec(request())])
    always_logged = "ResourceFilter", "ComputeFilter", "PciPassthroughFilter", "NUMATopologyFilter"
    assert [text.split(" Filter ")[1] for text in caplog.messages] == [
        f"{name} returned 1 hosts" for name in always_logged
    ]


@settings(max_examples=100, deadline=None)
@given(st.lists(st.integers(0, 3), min_size=1, max_size=4), st.lists(st.integers(1, 2), min_size=1, max_size=5))
def test_selection_never_overcommits_devices_and_is_repeatable(free: list[int], wanted: list[int]) -> None:
    states = [state(f"h{at}", at, pools=gpus(count)) for at, count in enumerate(free)]
    asked = [spec(request(count)) for count in wanted]
    outcome = choose(states, asked)
    if outcome.selections is None:
        return
    assigned: Counter[str] = Counter()
    for count, server in zip(wanted, outcome.selections, strict=True):
        assigned[server.host] += count
    assert all(assigned[one.host] <= len(one.pools or ()) for one in states)
    assert choose(states, asked).selections == outcome.selections


# --- consuming a server's resources ---


def test_consuming_a_server_updates_counters_pools_and_numa_usage() -> None:
    before = state(pools=gpus(2), numa=host(host_cell(0, shared=8)))
    after = consumed(before, spec(request(), numa_topology=guest(shared=2)), packing=False)
    assert (after.vcpus_used, after.memory_mb_used, after.disk_gb_used, after.running_servers) == (
        FLAVOR.vcpus,
        FLAVOR.memory_mb,
        FLAVOR.root_gb,
        1,
    )
    assert after.pools is not None
    assert len(after.pools) == 1
    assert after.numa is not None
    assert after.numa.cells[0].cpu_usage == 2
    assert after.generation == before.generation


def test_devices_are_consumed_even_if_the_guest_topology_does_not_fit() -> None:
    """The guest topology does not fit, but no filter checked it. Only the claim can refuse the server."""
    after = consumed(state(pools=gpus(2)), spec(request(), numa_topology=guest(shared=2)), packing=False)
    assert after.pools is not None
    assert len(after.pools) == 1


def test_consuming_on_a_host_without_pools_leaves_them_unset() -> None:
    assert consumed(state(pools=None), spec(request()), packing=False).pools is None


def test_taking_a_vf_or_pf_affects_only_its_own_card() -> None:
    def card(bus: int) -> tuple[Any, ...]:
        address = f"0000:{bus:02x}:00.0"
        return (
            pool(2, product_id="154c", dev_type=DeviceType.VF, address=address),
            pool(1, product_id="154c", dev_type=DeviceType.VDPA, address=address),
            pool(1, product_id="1572", dev_type=DeviceType.PF, address=address),
        )

    pools = (*card(1), *card(2), pool(address="0000:03:00.0"))
    vf = fit(pools, [request(product_id="154c", dev_type="type-VF")])
    assert isinstance(vf, Choice)
    left = [(one.address[5:7], one.dev_type, one.count) for one in pools_after(pools, vf)]
    assert left == [
        ("01", "type-VF", 1),
        ("01", "vdpa", 1),
        *[(one.address[5:7], one.dev_type, one.count) for one in pools[3:]],
    ]
    pf = fit(pools, [request(product_id="1572", dev_type="type-PF")])
    assert isinstance(pf, Choice)
    assert pools_after(pools, pf) == pools[3:]
