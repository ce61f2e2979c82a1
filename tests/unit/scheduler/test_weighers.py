"""Ranking of hosts."""

from __future__ import annotations

from dataclasses import replace

import pytest

from jetbridge.model.host_state import HostState
from jetbridge.model.request_spec import RequestSpec
from jetbridge.pci.device import DeviceType
from jetbridge.pci.pool import Group, Level, Pool
from jetbridge.pci.request import NumaPolicy, PciRequest
from jetbridge.placement.groups import pci_groups
from jetbridge.scheduler.weighers import Score, Weigher, WeigherOptions, normalised, scores
from tests.unit.numa.build import guest, host, host_cell
from tests.unit.scheduler.build import gpus, pool, request, spec, state


def scored(states: list[HostState], asked: RequestSpec, multiplier: float) -> list[Score]:
    weigher = Weigher(asked)
    weights = [weigher.weight(one) for one in states]
    return scores(weights, WeigherOptions(multiplier))


def best_host(states: list[HostState], asked: RequestSpec, multiplier: float = 1.0) -> str:
    values = scored(states, asked, multiplier)
    return max(zip(values, states, strict=True), key=lambda pair: pair[0])[1].host


def test_fewer_free_devices_rank_higher_up_to_the_cap() -> None:
    hosts = [state(f"h{count}", count, pools=gpus(count)) for count in (4, 40, 99, 120)]
    assert [score.fewest_devices for score in scored(hosts, spec(request()), 1.0)] == [-4, -40, -99, -99]


def test_only_devices_of_the_requested_kind_count() -> None:
    """Host a has 2 free GPUs and 128 NIC VFs, and host b has 8 free GPUs.

    One GPU goes to a, which keeps b's eight whole.
    """
    nic = pool(128, vendor_id="8086", product_id="154c", dev_type=DeviceType.VF, address="0000:81:00.0")
    hosts = [state("b", 1, pools=gpus(8)), state("a", 2, pools=(*gpus(2), nic))]
    assert best_host(hosts, spec(request())) == "a"


def nic(free: int, size: int) -> Pool:
    functions = pool(free, vendor_id="8086", product_id="154c", dev_type=DeviceType.VF, address="0000:81:00.0")
    return replace(functions, groups=(Group(Level.NODE, "0", size), Group(Level.CARD, "0000:81:00.0", size)))


def test_nic_vfs_do_not_outweigh_gpus() -> None:
    """This holds whether the server also requests a VF or requests no device."""
    hosts = [state("few", 1, pools=(*gpus(2), nic(64, 64))), state("many", 2, pools=(*gpus(8), nic(8, 8)))]
    function = PciRequest("vf", 1, ({"vendor_id": "8086"},), alias_name="NIC")
    assert best_host(hosts, spec(request(), function)) == "few"
    assert best_host([*hosts, state("none", 3, pools=(nic(128, 128),))], spec()) == "none"


def test_keeping_gpu_groups_whole_outranks_keeping_a_nic_whole() -> None:
    """One host has 7 of 8 GPUs and an unused NIC, the other 8 GPUs and a used NIC."""
    node = (Group(Level.NODE, "0", 8),)
    cards = [replace(one, groups=node) for one in gpus(8)]
    hosts = [state("whole", 1, pools=(*cards, nic(7, 8))), state("begun", 2, pools=(*cards[:7], nic(8, 8)))]
    assert best_host(hosts, spec(request(), PciRequest("vf", 1, ({"vendor_id": "8086"},), alias_name="NIC"))) == "begun"


def test_the_weigher_predicts_only_devices_of_the_requested_resource_class() -> None:
    """Each host's first card is of another class.

    Both have a whole pair of the requested class; "odd" also has half a pair.
    """

    def gpu_host(host: str, number: int, *pairs: str) -> HostState:
        other, *cards = gpus(len(pairs) + 1)
        matching = [
            replace(one, resource_class="gpu", rp_uuid=f"{host}{at}", groups=(Group(Level.FABRIC, pairs[at], 2),))
            for at, one in enumerate(cards)
        ]
        pools = (replace(other, resource_class="other", rp_uuid=f"{host}-other"), *matching)
        return state(host, number, pools=pools, installed=(*pools, replace(pool(), resource_class="gpu")))

    wanted = PciRequest("r1", 1, ({"resource_class": "gpu"},), alias_name="G")
    hosts = [gpu_host("whole", 1, "a", "a"), gpu_host("odd", 2, "a", "b", "b")]
    assert best_host(hosts, spec(wanted, groups=pci_groups([wanted]))) == "odd"


@pytest.mark.parametrize("by_ids", [True, False])
def test_only_devices_of_the_requested_resource_class_are_counted(by_ids: bool) -> None:
    """Host a has 10 free cards, 2 of them big, and host b has 5 big ones.

    A request for one big card goes to a, whether or not the alias also has vendor and product IDs.
    """
    many = tuple(replace(one, resource_class="big" if at < 2 else None) for at, one in enumerate(gpus(10)))
    hosts = [
        state("b", 1, pools=tuple(replace(one, resource_class="big") for one in gpus(5))),
        state("a", 2, pools=many),
    ]
    ids = {"vendor_id": "10de", "product_id": "1eb8"} if by_ids else {}
    wanted = PciRequest("r1", 1, ({**ids, "resource_class": "big"},), alias_name="BIG")
    assert best_host(hosts, spec(wanted, groups=pci_groups([wanted]))) == "a"
    assert best_host(hosts, spec(wanted)) == "b", "without Placement the resource class is ignored"


def test_devices_that_are_near_each_other_come_before_packing() -> None:
    """Two GPUs prefer one NVLink fabric, then one PCIe switch, then one NUMA node. A single GPU is packed."""

    def gpu_host(host: str, number: int, *places: tuple[Group, ...]) -> HostState:
        cards = gpus(len(places))
        return state(host, number, pools=tuple(replace(one, groups=at) for one, at in zip(cards, places, strict=True)))

    nodes = [(Group(Level.NODE, str(node), 4),) for node in (0, 1)]
    bridge = (Group(Level.FABRIC, "bridge", 2), *nodes[0])
    apart = gpu_host("apart", 1, nodes[0], nodes[1])
    near = gpu_host("near", 2, nodes[0], nodes[0], nodes[1])
    switch = (*nodes[0], Group(Level.SWITCH, "switch", 2))
    switched = gpu_host("switched", 3, switch, switch, nodes[0], nodes[1])
    joined = gpu_host("joined", 4, bridge, bridge, nodes[0], nodes[1])
    hosts = [apart, near, switched, joined]
    assert best_host(hosts, spec(request(2))) == "joined"
    assert best_host([apart, near, switched], spec(request(2))) == "switched"
    assert best_host([apart, near], spec(request(2))) == "near"
    assert best_host(hosts, spec(request(), request())) == "joined", "one alias that is written twice"
    assert best_host(hosts, spec(request())) == best_host(hosts, spec(request(), request(name="OTHER"))) == "apart"


def test_devices_near_the_guest_come_before_all_else() -> None:
    """The policy is "preferred".

    One host's CPUs near its GPU are taken; the other host must split a group of four GPUs.
    """
    many = tuple(replace(one, numa_node=0, groups=(Group(Level.NODE, "0", 4),)) for one in gpus(4))
    few = (replace(many[0], groups=(Group(Level.NODE, "0", 1),)),)
    full, free, other = host_cell(0, dedicated=2, pinned=2), host_cell(0, dedicated=2), host_cell(1, dedicated=2)
    hosts = [state("far", 1, pools=few, numa=host(full, other)), state("near", 2, pools=many, numa=host(free, other))]
    assert best_host(hosts, spec(request(policy=NumaPolicy.PREFERRED), numa_topology=guest(dedicated=2))) == "near"
    assert best_host(hosts, spec(request(policy=NumaPolicy.PREFERRED))) == "far", "without cells nothing is near"


def test_only_devices_on_numa_nodes_that_fit_the_guest_are_weighed() -> None:
    """Both hosts have an NVLink pair on node 0.

    On one, that node's CPUs are taken, so the guest would get two unlinked GPUs of node 1.
    """
    pair = (Group(Level.NODE, "0", 2), Group(Level.FABRIC, "pair", 2))
    plain = (Group(Level.NODE, "1", 2),)
    pools = tuple(
        replace(one, numa_node=node, groups=groups)
        for one, node, groups in zip(gpus(4), (0, 0, 1, 1), (pair, pair, plain, plain), strict=True)
    )
    full, free = host_cell(0, dedicated=2, pinned=2), host_cell(0, dedicated=2)
    hosts = [
        state(name, number, pools=pools, numa=host(cell, host_cell(1, dedicated=2)))
        for number, (name, cell) in enumerate((("full", full), ("free", free)), start=1)
    ]
    assert best_host(hosts, spec(request(2), numa_topology=guest(dedicated=2))) == "free"
    assert best_host(hosts, spec(request(2))) == "full", "without cells they are equal"


def test_a_half_used_pair_on_another_host_is_preferred_to_splitting_a_free_pair() -> None:
    """Host "whole" has one free pair.

    Host "lone" has half of each of three pairs: more free devices, yet better for a single GPU.
    """

    def pair(name: str) -> tuple[Group, ...]:
        return (Group(Level.FABRIC, name, 2),)

    def gpu_host(host: str, number: int, *places: str) -> HostState:
        cards = gpus(len(places))
        pools = tuple(replace(one, groups=pair(at)) for one, at in zip(cards, places, strict=True))
        return state(host, number, pools=pools, installed=gpus(6))

    whole, lone = gpu_host("whole", 1, "a", "a"), gpu_host("lone", 2, "a", "b", "c")
    assert best_host([whole, lone], spec(request())) == "lone"
    assert best_host([whole, lone], spec(request(2))) == "whole"
    both = gpu_host("both", 3, "a", "a", "b", "b")
    assert best_host([both, whole], spec(request())) == "whole", "a pair breaks on either"
    weights = [Weigher(spec(request())).weight(one) for one in (whole, lone)]
    equal = scores(weights, WeigherOptions(0.0))
    assert equal[0] == equal[1]


def test_the_weigher_uses_the_numa_nodes_that_the_claim_will_take() -> None:
    """A two-node guest on a four-node host.

    Each empty node has a whole GPU pair; each fuller node has two half pairs.
    """
    groups = ["a", "a", "b", "b", "c", "d", "e", "f"]
    pools = tuple(
        replace(one, numa_node=at // 2, groups=(Group(Level.SWITCH, groups[at], 2),)) for at, one in enumerate(gpus(8))
    )
    cells = [host_cell(at, shared=4, cpu_usage=0 if at < 2 else 3) for at in range(4)]
    candidate = state("h1", 1, pools=pools, numa=host(*cells))
    asked = spec(request(policy=NumaPolicy.REQUIRED), numa_topology=guest(2, shared=1))
    broken = {
        packing: Weigher(asked, packing=packing).weight(candidate).devices.broken_groups for packing in (False, True)
    }
    assert broken == {False: 1, True: 0}


def test_any_of_the_requested_kinds_counts() -> None:
    other = tuple(pool(product_id="1eb9", address=f"0000:{bus:02x}:00.0") for bus in range(100, 106))
    hosts = [state("a", 1, pools=(*gpus(2), *other)), state("b", 2, pools=(*gpus(3), pool(product_id="1eb9")))]
    assert best_host(hosts, spec(request())) == "a"
    assert best_host(hosts, spec(request(), request(name="OTHER", product_id="1eb9"))) == "b"


def test_a_server_without_devices_avoids_hosts_with_devices_of_any_kind() -> None:
    nic = pool(8, vendor_id="8086", product_id="154c", dev_type=DeviceType.VF, address="0000:81:00.0")
    assert best_host([state("nics", 1, pools=(nic,)), state("plain", 2)], spec()) == "plain"


def test_a_server_without_devices_goes_to_free_memory() -> None:
    assert best_host([state("full", 1, memory_mb_used=4096), state("free", 2)], spec()) == "free"


def test_memory_does_not_undo_the_packing_of_devices() -> None:
    hosts = [state("broken", 1, pools=gpus(2), memory_mb_used=32768), state("whole", 2, pools=gpus(8))]
    assert best_host(hosts, spec(request())) == "broken"
    assert best_host(hosts, spec(request()), multiplier=0.0) == "whole"


def test_without_pools_only_memory_counts() -> None:
    hosts = [state("full", 1, pools=None, memory_mb_used=4096), state("free", 2, pools=None)]
    assert best_host(hosts, spec()) == best_host(hosts, spec(request())) == "free"


@pytest.mark.parametrize(
    ("values", "expected"), [([], []), ([3.0], [0.0]), ([1.0, 1.0], [0.0, 0.0]), ([10.0, 20.0, 15.0], [0.0, 1.0, 0.5])]
)
def test_values_are_normalised_to_the_unit_range(values: list[float], expected: list[float]) -> None:
    assert normalised(values) == expected
