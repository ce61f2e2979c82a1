"""Fitting a guest topology and its devices on a host."""

from __future__ import annotations

from dataclasses import replace
from typing import Any

import pytest

from jetbridge.numa.fit import ServerFit, fit_server
from jetbridge.numa.topology import GuestTopology, HostTopology, NumaLimits
from jetbridge.numa.usage import with_usage
from jetbridge.pci.device import DeviceType
from jetbridge.pci.fit import Refusal
from jetbridge.pci.pool import Group, Level, Pool
from jetbridge.pci.request import NumaPolicy, PciRequest, ProviderChoice
from jetbridge.reasons import Reason
from tests.unit.numa.build import (
    cases,
    gpu,
    gpu_request,
    guest,
    host,
    host_cell,
    host_cells,
    nvlinked_gpus,
    refusal_rules,
)

CASES = cases("numa_fit.yaml")


@pytest.mark.parametrize("case", CASES, ids=[case["name"] for case in CASES])
def test_a_guest_is_fitted_or_refused_as_the_case_file_says(case: dict[str, Any]) -> None:
    cells = [host_cell(number, **facts) for number, facts in enumerate(case["cells"])]
    pools = [gpu(node, f"0000:{at + 1:02x}:00.0") for at, node in enumerate(case.get("devices", []))]
    requests = [gpu_request(**case["want"])] if "want" in case else []
    limits = NumaLimits(*case["limits"]) if "limits" in case else None
    result = fit_server(
        HostTopology(tuple(cells)),
        guest(**case["guest"]),
        pools,
        requests,
        limits=limits,
        packing=case.get("packing", False),
    )
    if isinstance(case["expected"], str):
        assert refusal_rules(result)[0] == case["expected"]
    else:
        assert host_cells(result) == case["expected"]


def test_numa_policy_is_ignored_without_a_guest_topology() -> None:
    for topology in (None, host(host_cell(0, shared=1))):
        result = fit_server(topology, None, [gpu(None)], [gpu_request(policy="required")])
        assert isinstance(result, ServerFit)
        assert result.guest is None
        assert result.choice.takes["id-of-GPU"][0].pool == gpu(None)


def test_a_guest_topology_needs_a_host_with_cells() -> None:
    for empty in (None, HostTopology(())):
        result = fit_server(empty, guest(shared=1), (), ())
        assert result == Refusal(
            (
                Reason(
                    "numa.cells",
                    "the server wants a guest topology and the host has no NUMA nodes",
                    hint="use a host that reports NUMA nodes, or a flavor without hw:numa_nodes, page size and pinned CPUs",
                ),
            )
        )


def test_guest_with_more_nodes_than_the_host_is_refused() -> None:
    result = fit_server(host(host_cell(0, shared=4)), guest(2, shared=1), (), ())
    reason = Reason("numa.cells", "the server wants 2 NUMA nodes, the host has 1", hint="use hw:numa_nodes=1 or less")
    assert result == Refusal((reason,))


def test_nodes_that_fit_singly_but_not_together_are_refused() -> None:
    result = fit_server(host(host_cell(0, shared=4), host_cell(1)), guest(2, shared=1), (), ())
    reason = Reason(
        "numa.cells",
        "the 2 guest NUMA nodes fit on host nodes one by one, not all at once",
        hint="use fewer or smaller NUMA nodes",
    )
    left_out = "host node 1 left out: a guest NUMA node needs 1 shared CPU in one host node"
    hint = "the most there is 0: use a larger [compute]cpu_shared_set"
    assert result == Refusal((reason, Reason("numa.cpu", left_out, hint=hint)))


def test_the_hint_names_dedicated_cpus_if_only_shared_ones_are_missing() -> None:
    result = fit_server(host(host_cell(0, shared=4), host_cell(1, dedicated=4)), guest(2, shared=1), (), ())
    assert isinstance(result, Refusal)
    assert result.reasons[1].hint == (
        "the most there is 0: use hw:cpu_policy=dedicated, or a larger [compute]cpu_shared_set"
    )


def test_host_cells_that_are_left_out_for_one_reason_are_named_together() -> None:
    cells = host(host_cell(0, shared=4), host_cell(2), host_cell(1))
    result = fit_server(cells, guest(2, shared=1), (), ())
    assert isinstance(result, Refusal)
    assert [why.text for why in result.reasons[1:]] == [
        "host nodes 1, 2 left out: a guest NUMA node needs 1 shared CPU in one host node"
    ]


def test_closest_excluded_host_node_gives_the_hint() -> None:
    cells = host(host_cell(0, dedicated=4), *(host_cell(at, dedicated=4, pinned=5 - at) for at in (1, 2)))
    result = fit_server(cells, guest(2, dedicated=2), (), ())
    assert isinstance(result, Refusal)
    assert result.reasons[1].hint == "the most free in one host node is 1 of 4"


def test_a_device_without_node_is_named_when_required_refuses_it() -> None:
    result = fit_server(
        host(host_cell(0, shared=1)), guest(shared=1), [gpu(None, "0000:5e:00.0")], [gpu_request(policy="required")]
    )
    assert isinstance(result, Refusal)
    assert result.reasons[0] == Reason(
        "pci.numa",
        "policy required refuses devices without a NUMA node: 0000:5e:00.0",
        request="GPU",
        before=1,
        after=0,
        hint="use the policy legacy or preferred, or a firmware that reports the device's node",
    )
    assert [reason.rule for reason in result.reasons[1:]] == ["pci.numa"]


def test_reason_about_devices_without_a_node_comes_last_if_others_exist() -> None:
    cells = host(host_cell(0, shared=1), host_cell(1, shared=0))
    pools = [gpu(1, "0000:3b:00.0"), gpu(None, "0000:5e:00.0")]
    result = fit_server(cells, guest(shared=1), pools, [gpu_request(policy="required")])
    assert isinstance(result, Refusal)
    assert "NUMA node 1, unknown" in result.reasons[0].text
    assert "without a NUMA node: 0000:5e:00.0" in result.reasons[-1].text


def test_policy_refusal_includes_the_shortage_on_the_node_of_the_device() -> None:
    """A looser policy is a poor fix if the device's node lacks only a CPU or two."""
    cells = host(host_cell(0, dedicated=4), host_cell(1, dedicated=4, pinned=3), host_cell(2))
    result = fit_server(cells, guest(dedicated=2), [gpu(1)], [gpu_request(policy="required")])
    assert isinstance(result, Refusal)
    policy, lacking = result.reasons
    assert policy.rule == "pci.numa"
    assert lacking == Reason(
        "numa.cpu",
        "host node 1 left out: a guest NUMA node needs 2 free dedicated CPUs in one host node",
        hint="the most free in one host node is 1 of 4",
    )


def test_taken_devices_are_reported_before_devices_without_a_node() -> None:
    requested = [gpu_request(1, "required", name="A"), gpu_request(1, "required", name="B")]
    result = fit_server(host(host_cell(0, shared=1)), guest(shared=1), [gpu(None)], requested)
    assert isinstance(result, Refusal)
    assert result.reasons[0].rule == "pci.taken"


def test_devices_without_a_node_are_listed_sorted_and_only_for_policy_required() -> None:
    pools = [
        gpu(None, "0000:02:00.0"),
        gpu(None, "0000:01:00.0"),
        gpu(0, "0000:03:00.0"),
        gpu(None, "0000:04:00.0", "1eb9"),
    ]
    requested = [gpu_request(2, "required"), gpu_request(2, "legacy", "1eb9", "OTHER")]
    result = fit_server(
        host(host_cell(0, shared=1)), guest(shared=1), [*pools, gpu(None, "0000:05:00.0", "1eb9")], requested
    )
    assert isinstance(result, Refusal)
    named = [reason.text for reason in result.reasons if "without a NUMA node" in reason.text]
    assert named == ["policy required refuses devices without a NUMA node: 0000:01:00.0, 0000:02:00.0"]


@pytest.mark.parametrize("policy", ["legacy", "preferred"])
def test_legacy_and_preferred_accept_a_device_without_a_node(policy: str) -> None:
    result = fit_server(host(host_cell(0, shared=1)), guest(shared=1), [gpu(None)], [gpu_request(policy=policy)])
    assert host_cells(result) == [0]


def test_guest_goes_to_the_node_of_the_requested_device_kind() -> None:
    """Within one host: many VFs of a NIC on node 0, the GPU on node 1."""
    nic = Pool("8086", "154c", 0, DeviceType.VF, "0000:81:00.0", 128)
    cells = host(host_cell(0, shared=2), host_cell(1, shared=2))
    result = fit_server(cells, guest(shared=1), [nic, gpu(1)], [gpu_request(policy="preferred")])
    assert host_cells(result) == [1]


def test_required_devices_on_two_nodes_need_a_guest_with_two_nodes() -> None:
    cells = host(host_cell(0, shared=2), host_cell(1, shared=2))
    pools = [gpu(0, "0000:01:00.0"), gpu(1, "0000:02:00.0", "1eb9")]
    both = [gpu_request(policy="required"), gpu_request(policy="required", product_id="1eb9", name="OTHER")]
    assert refusal_rules(fit_server(cells, guest(shared=1), pools, both))[0] == "pci.numa"
    assert sorted(map(str, host_cells(fit_server(cells, guest(2, shared=1), pools, both)))) == ["0", "1"]


def test_socket_policy_works_on_a_host_that_already_has_a_guest() -> None:
    cells = host(host_cell(0, shared=2, socket=0), host_cell(1, shared=2, socket=0))
    first = fit_server(cells, guest(shared=1), [gpu(0)], [gpu_request(policy="socket")])
    assert isinstance(first, ServerFit)
    assert first.guest is not None
    used = with_usage(cells, [first.guest])
    assert [cell.socket for cell in used.cells] == [0, 0]
    assert isinstance(fit_server(used, guest(shared=1), [gpu(1)], [gpu_request(policy="socket")]), ServerFit)


def test_guest_without_devices_gets_the_same_node_in_scheduler_and_claim() -> None:
    cells = host(*(host_cell(number, shared=4) for number in range(3)))
    pools = [gpu(0, "0000:01:00.0"), gpu(1, "0000:02:00.0")]
    first = fit_server(cells, guest(shared=1), pools, ())
    assert host_cells(first) == host_cells(fit_server(cells, guest(shared=1), tuple(pools), [])) == [2]


def test_fit_does_not_modify_the_requested_topology() -> None:
    requested = guest(2, dedicated=1)
    result = fit_server(host(host_cell(0, dedicated=1), host_cell(1, dedicated=1)), requested, (), ())
    assert isinstance(result, ServerFit)
    assert result.guest != requested
    assert [(cell.host_cell, cell.page_size_kb, dict(cell.pinning)) for cell in requested.cells] == [
        (None, None, {})
    ] * 2


def test_each_guest_cell_is_pinned_on_its_own_host_cell() -> None:
    """The device's node forces the search to backtrack. No pinning from an earlier attempt may remain."""
    cells = host(*(host_cell(number, dedicated=2) for number in range(3)))
    result = fit_server(cells, guest(2, dedicated=2), [gpu(2)], [gpu_request(policy="required")])
    assert isinstance(result, ServerFit)
    assert result.guest is not None
    for cell in result.guest.cells:
        assert cell.host_cell is not None
        assert {cpu // 100 for cpu in cell.pinning.values()} == {cell.host_cell}


def vf_pool(node: int, card: int, free: int, size: int) -> Pool:
    """Build the pool of a NIC's VFs."""
    address = f"0000:{card:02x}:00.0"
    groups = (Group(Level.NODE, str(node), size), Group(Level.CARD, address, size))
    return replace(Pool("15b3", "101e", node, DeviceType.VF, address, free), groups=groups)


VF = PciRequest("id-of-VF", 1, ({"vendor_id": "15b3"},), "VF", numa_policy=NumaPolicy.PREFERRED)
GPU = PciRequest("id-of-GPU", 1, ({"vendor_id": "10de"},), "GPU", numa_policy=NumaPolicy.PREFERRED)


@pytest.mark.parametrize(
    ("pools", "requests", "expected"),
    [
        pytest.param(
            [gpu(0, "0000:01:00.0"), vf_pool(1, 0x81, 64, 64)], [], 1, id="one GPU is worth more than all VFs of a NIC"
        ),
        pytest.param(
            [vf_pool(0, 0x11, 8, 8), vf_pool(1, 0x81, 8, 8), gpu(0, "0000:01:00.0")], [VF], 1, id="away from GPUs"
        ),
        pytest.param(
            [gpu(0, "0000:01:00.0"), vf_pool(0, 0x11, 8, 8), vf_pool(1, 0x81, 64, 64)],
            [GPU, VF],
            0,
            id="where all of its devices are",
        ),
        pytest.param(
            [gpu(at // 2, f"0000:{at:02x}:00.0") for at in range(3)]
            + [Pool("1002", "744c", 1, DeviceType.PCI, f"0000:{at:02x}:00.0", 1) for at in range(0x80, 0x83)],
            [GPU],
            1,
            id="where the fewest of the requested devices are left",
        ),
        pytest.param(
            [gpu(at // 2, f"0000:{at:02x}:00.0") for at in range(1, 5)], [GPU], 0, id="where the fewest are left"
        ),
    ],
)
def test_node_choice_preserves_devices_for_other_guests(
    pools: list[Pool], requests: list[PciRequest], expected: int
) -> None:
    cells = host(*(host_cell(number, shared=4) for number in range(3 if len(pools) == 4 else 2)))
    assert host_cells(fit_server(cells, guest(1, shared=1), pools, requests)) == [expected]


def test_guests_spread_over_nodes_by_default() -> None:
    cells = host(host_cell(0, shared=4, memory_usage_mb=512), host_cell(1, shared=4))
    assert host_cells(fit_server(cells, guest(shared=1), (), ())) == [1]


def product_pool(
    letter: str, node: int | None, bus: int, dev_type: DeviceType = DeviceType.PCI, count: int = 1
) -> Pool:
    return Pool("10de", f"000{letter}", node, dev_type, f"0000:{bus:02x}:00.0", count)


def product_request(letters: str, policy: str, name: str, dev_type: str | None = None) -> PciRequest:
    requested = {} if dev_type is None else {"dev_type": dev_type}
    spec = tuple({"product_id": f"000{letter}", **requested} for letter in letters)
    return PciRequest(f"id-of-{name}", 1, spec, name, numa_policy=NumaPolicy(policy))


# Node 2 has the device that request FAR requires, but no CPU, so nothing fits. If the fit depends only on device
# counts, the refusal names all usable nodes. Otherwise it names those of the first placement tried.
UNREACHABLE_REQUEST = product_request("f", "required", "FAR")
OTHER_REQUESTS: dict[str, tuple[list[Pool], list[PciRequest], str]] = {
    "one request": (
        [],
        [],
    ),
    "requests that share all": (
        [product_pool("a", 0, 1), product_pool("a", 0, 2)],
        [product_request("a", "preferred", "A"), product_request("a", "preferred", "B")],
    ),
    "requests that share none": (
        [product_pool("a", 0, 1), product_pool("b", 0, 2)],
        [product_request("a", "preferred", "A"), product_request("b", "legacy", "B")],
    ),
    "requests that share some": (
        [product_pool("a", 0, 1), product_pool("b", 0, 2)],
        [product_request("ab", "preferred", "A"), product_request("b", "preferred", "B")],
    ),
    "requests that share all under other policies": (
        [product_pool("a", 0, 1), product_pool("a", 0, 2)],
        [product_request("a", "preferred", "A"), product_request("a", "legacy", "B")],
    ),
    "VFs alone": (
        [product_pool("a", 0, 1, DeviceType.VF, 2)],
        [product_request("a", "preferred", "A")],
    ),
    "PFs alone": (
        [product_pool("a", 0, 1, DeviceType.PF)],
        [product_request("a", "preferred", "A", "type-PF")],
    ),
    "the PF and a VF of one card": (
        [
            product_pool("a", 0, 1, DeviceType.VF),
            product_pool("a", 0, 2, DeviceType.VF),
            product_pool("b", 0, 2, DeviceType.PF),
        ],
        [product_request("a", "preferred", "A"), product_request("b", "preferred", "B", "type-PF")],
    ),
    "the PF of one card and VFs of another": (
        [product_pool("a", 0, 1, DeviceType.VF, 2), product_pool("b", 0, 2, DeviceType.PF)],
        [product_request("a", "preferred", "A"), product_request("b", "preferred", "B", "type-PF")],
    ),
}


@pytest.mark.parametrize("name", OTHER_REQUESTS)
def test_refusal_names_all_usable_nodes_whatever_the_other_requests(name: str) -> None:
    pools, requests = OTHER_REQUESTS[name]
    cells = host(host_cell(0, shared=1), host_cell(1, shared=1), host_cell(2))
    result = fit_server(cells, guest(shared=1), [*pools, product_pool("f", 2, 9)], [*requests, UNREACHABLE_REQUEST])
    assert isinstance(result, Refusal)
    text = "1 device matches, on NUMA node 2, but policy required allows only the guest's NUMA node"
    assert result.reasons[0].text == f"{text} 0, 1: 0 left"


def test_host_node_that_fits_only_one_guest_node_is_still_used() -> None:
    """Only host node 0 has device B. The second guest node is too large for it, and the first placement omits it."""
    cells = host(host_cell(0, shared=1), host_cell(1, shared=2), host_cell(2, shared=2))
    small, large = guest(2, shared=1).cells
    requested = GuestTopology((small, replace(large, cpus=frozenset({1, 2}))))
    pools = [product_pool("a", 1, 1), product_pool("a", 2, 2), *(product_pool("b", 0, bus) for bus in (3, 4, 5))]
    requests = [product_request("a", "required", "A"), product_request("b", "required", "B")]
    assert host_cells(fit_server(cells, requested, pools, requests)) == [0, 1]


def test_a_placement_is_found_though_all_cells_together_would_be_refused() -> None:
    """With both nodes allowed, the first request takes the VF of the card whose PF the second needs."""
    cells = host(host_cell(0, shared=1), host_cell(1, shared=1))
    pools = [
        product_pool("a", 0, 1, DeviceType.VF),
        product_pool("b", 0, 1, DeviceType.PF),
        product_pool("a", 1, 2, DeviceType.VF),
    ]
    requests = [product_request("a", "required", "PART"), product_request("b", "preferred", "WHOLE", "type-PF")]
    assert host_cells(fit_server(cells, guest(shared=1), pools, requests)) == [1]


def test_nodes_with_different_devices_are_not_treated_as_equivalent() -> None:
    """Cell 0 has more of the devices and is tried first; only cell 1 has both kinds."""
    cells = host(host_cell(0, shared=1), host_cell(1, shared=1))
    pools = [
        product_pool("a", 0, 1),
        product_pool("a", 0, 2),
        product_pool("a", 0, 3),
        product_pool("a", 1, 4),
        product_pool("b", 1, 5),
    ]
    requests = [product_request("a", "required", "A"), product_request("b", "required", "B")]
    assert host_cells(fit_server(cells, guest(shared=1), pools, requests)) == [1]


def test_one_socket_policy_request_makes_nodes_of_different_sockets_distinct() -> None:
    """Nodes 0 and 1 have no devices and are otherwise equal, but only node 1 is on the devices' socket."""
    cells = host(host_cell(0, shared=1, socket=0), host_cell(1, shared=1, socket=1), host_cell(2, socket=1))
    pools = [product_pool("a", 2, 1), product_pool("b", 2, 2)]
    requests = [product_request("a", "socket", "A"), product_request("b", "preferred", "B")]
    assert host_cells(fit_server(cells, guest(shared=1), pools, requests)) == [1]


def test_nodes_with_different_providers_are_not_treated_as_equivalent() -> None:
    cells = host(host_cell(0, shared=1), host_cell(1, shared=1))
    pools = [replace(product_pool("a", node, node + 1), rp_uuid=f"provider-{node}") for node in (0, 1)]
    chosen = ProviderChoice(by_request={"id-of-A": ("provider-1",)})
    result = fit_server(cells, guest(shared=1), pools, [product_request("a", "required", "A")], chosen)
    assert host_cells(result) == [1]


def test_scheduler_and_claim_pick_the_node_of_the_allocated_device() -> None:
    """The scheduler gets the allowed providers, and the claim gets the chosen one."""
    cells = host(host_cell(0, shared=4), host_cell(1, shared=4))
    pools = [replace(gpu(node, f"0000:{bus}:00.0"), rp_uuid=bus) for node, bus in ((0, "41"), (0, "42"), (1, "81"))]
    request = gpu_request(policy="preferred")
    mine = request.request_id
    for providers in (ProviderChoice(allowed={mine: frozenset({"81"})}), ProviderChoice(by_request={mine: ("81",)})):
        result = fit_server(cells, guest(shared=1), pools, [request], providers)
        assert host_cells(result) == [1]


def test_node_choice_prefers_linked_devices_and_keeps_nvlink_pairs_whole() -> None:
    """Node 0 has an NVLink pair. Node 1 has three free unlinked GPUs, and would always win by count alone."""
    linked = (Group(Level.NODE, "0", 2), Group(Level.FABRIC, "pair", 2))
    places = [(0, linked), (0, linked), *[(1, (Group(Level.NODE, "1", 4),))] * 3]
    free = [replace(gpu(node, f"0000:{0x11 + at:02x}:00.0"), groups=groups) for at, (node, groups) in enumerate(places)]
    cells = host(host_cell(0, shared=4), host_cell(1, shared=4))
    for count, cell in ((2, 0), (1, 1), (3, 1)):
        assert host_cells(fit_server(cells, guest(shared=1), free, [gpu_request(count=count)])) == [cell]


def test_guest_goes_to_the_node_with_two_gpus_on_one_switch() -> None:
    """Both nodes have two free GPUs; those of node 0 are on switches of their own, whose other GPUs are in use."""
    places = [(0, "a"), (0, "b"), (1, "c"), (1, "c")]
    free = [
        replace(
            gpu(node, f"0000:{0x11 + at:02x}:00.0"),
            groups=(Group(Level.NODE, str(node), 4), Group(Level.SWITCH, switch, 2)),
        )
        for at, (node, switch) in enumerate(places)
    ]
    cells = host(host_cell(0, shared=4), host_cell(1, shared=4))
    assert host_cells(fit_server(cells, guest(shared=1), free, [gpu_request(count=2)])) == [1]


@pytest.mark.parametrize(
    ("usable", "nics", "chosen"), [(11, 0, [0, 4]), (12, 0, [0, 1]), (8, 1, [0, 4]), (9, 1, [0, 1])]
)
def test_two_node_guest_gets_bridged_gpus_within_the_comparison_limit(
    usable: int, nics: int, chosen: list[int]
) -> None:
    """Bridges join the GPUs of nodes 0 and 4, 1 and 5, and so on.

    Twelve usable nodes have too many pairs to compare, as do nine with two requests. Nodes without CPUs do not count.
    """
    free = nvlinked_gpus("abcdabcd", range(8))
    free += [gpu(None, "0000:81:00.0", "1017")] * nics
    cells = host(*(host_cell(cell, shared=4 if cell < usable else 0) for cell in range(12)))
    requests = [gpu_request(2), *[gpu_request(product_id="1017", name="NIC")] * nics]
    assert host_cells(fit_server(cells, guest(2, shared=1), free, requests)) == chosen


def test_bridged_node_pair_must_include_the_node_of_the_network() -> None:
    """Bridges join cells 0 and 2, 1 and 3; the network's NIC is at cell 1."""
    cells = [host_cell(cell, shared=4) for cell in range(4)]
    cells[1] = replace(cells[1], physnets=frozenset({"net"}))
    requested = replace(guest(2, shared=1), physnets=frozenset({"net"}))
    assert host_cells(fit_server(host(*cells), requested, nvlinked_gpus("abab", range(4)), [gpu_request(2)])) == [1, 3]


def test_devices_that_two_requests_share_are_counted_once() -> None:
    """Node 0 has enough devices for both requests. Node 1 has one that either could use."""
    free = [gpu(node, f"0000:{0x11 + at:02x}:00.0") for at, node in enumerate((0, 0, 0, 1))]
    cells = host(host_cell(0, shared=4), host_cell(1, shared=4))
    both = [replace(gpu_request(policy="preferred"), request_id=name, alias_name=name) for name in ("a", "b")]
    assert host_cells(fit_server(cells, guest(shared=1), free, both)) == [0]


def test_node_with_two_requested_devices_beats_one_with_a_device_that_suits_all() -> None:
    """Node 0 has a device for each of two requests. Node 1 has one that suits all three."""

    def request_for(name: str, *products: str) -> PciRequest:
        spec = tuple({"product_id": product} for product in products)
        return replace(gpu_request(policy="preferred"), request_id=name, alias_name=name, spec=spec)

    devices = [("000a", 0), ("000b", 0), ("000c", 1)]
    free = [
        replace(gpu(node, f"0000:{0x11 + at:02x}:00.0"), product_id=product)
        for at, (product, node) in enumerate(devices)
    ]
    cells = host(host_cell(0, shared=4), host_cell(1, shared=4))
    requests = [request_for("a", "000a", "000c"), request_for("b", "000b", "000c"), request_for("c", "000c")]
    assert host_cells(fit_server(cells, guest(shared=1), free, requests)) == [0]
