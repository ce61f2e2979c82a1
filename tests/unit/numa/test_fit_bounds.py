"""Expensive requests are fitted or refused with a bounded amount of work."""

from __future__ import annotations

import cProfile
import pstats
from collections.abc import Mapping, Sequence
from dataclasses import replace

import pytest

from jetbridge.numa.fit import ServerFit, fit_server
from jetbridge.pci.device import DeviceType
from jetbridge.pci.fit import Refusal
from jetbridge.pci.pool import Pool
from jetbridge.pci.request import NumaPolicy, PciRequest
from jetbridge.pci.wiring import Wiring
from jetbridge.reasons import Reason
from tests.unit.numa.build import gpu, gpu_request, guest, host, host_cell, host_cells, refusal_rules

MAX_CALLS = 150_000


def fit_within_call_limit(*arguments):
    """Bound the search by its function calls, which do not depend on the machine's speed."""
    with cProfile.Profile() as profile:
        result = fit_server(*arguments)
    assert pstats.Stats(profile).total_calls < MAX_CALLS
    return result


SIXTEEN_NODE_HOST = host(*(host_cell(number, dedicated=4, shared=4) for number in range(16)))
EIGHT_NODE_GUEST_CASES = {
    "fits": (guest(8, dedicated=4), [], []),
    "no device anywhere near": (guest(8, dedicated=4), [gpu(None)], [gpu_request(policy="required")]),
    "device on a node that is no cell": (guest(8, dedicated=4), [gpu(99)], [gpu_request(policy="required")]),
    "device at the last cell": (guest(8, dedicated=4), [gpu(15)], [gpu_request(policy="required")]),
    "two on one node, nine nodes wanted": (
        guest(8, dedicated=4),
        [gpu(node, f"0000:{node + 1:02x}:00.0") for node in range(16)],
        [gpu_request(9, policy="required")],
    ),
    "nine whole cards wanted": (
        guest(8, dedicated=4),
        [Pool("10de", "1eb8", node, DeviceType.PF, f"0000:{node + 1:02x}:00.0", 1) for node in range(16)],
        [PciRequest("r", 9, ({"dev_type": "type-PF"},), "PF", numa_policy=NumaPolicy.REQUIRED)],
    ),
    "too large": (guest(8, dedicated=5), [], []),
    "requests whose order matters": (
        guest(8, dedicated=4),
        [gpu(node, f"0000:{node + 1:02x}:00.0") for node in range(3)],
        [gpu_request(2, policy="required"), gpu_request(2, policy="preferred", name="B")],
    ),
}


@pytest.mark.parametrize("name", EIGHT_NODE_GUEST_CASES)
def test_eight_cells_on_sixteen_with_bounded_work(name: str) -> None:
    requested, pools, requests = EIGHT_NODE_GUEST_CASES[name]
    result = fit_within_call_limit(SIXTEEN_NODE_HOST, requested, pools, requests)
    assert isinstance(result, ServerFit) or "numa.search" not in refusal_rules(result)


CARDS = [
    Pool("15b3", product, node, dev_type, f"0000:{node + 1:02x}:00.0", count)
    for node in range(16)
    for product, dev_type, count in (("1017", DeviceType.PF, 1), ("1018", DeviceType.VF, 2))
]
T4S = [gpu(node, f"0000:{node + 1:02x}:{slot:02x}.0") for node in range(12, 16) for slot in range(2)]
A100S = [gpu(node, f"0000:{node + 1:02x}:{slot:02x}.0", "20b0") for node in range(12) for slot in range(node % 5 + 2)]


def required_request(count: int, name: str, **properties: str) -> PciRequest:
    return PciRequest(f"id-of-{name}", count, (properties,), name, numa_policy=NumaPolicy.REQUIRED)


COMPETING_REQUEST_CASES = {
    "more whole cards and VFs than four cards have": (
        CARDS,
        [required_request(3, "PF", dev_type="type-PF"), required_request(3, "VF", dev_type="type-VF")],
        None,
    ),
    "as many PFs and VFs as four cards have": (
        CARDS,
        [required_request(3, "PF", dev_type="type-PF"), required_request(2, "VF", dev_type="type-VF")],
        [0, 1, 2, 3],
    ),
    "other devices on cells that have more": (
        A100S + T4S,
        [required_request(1, "ANY", vendor_id="10de"), required_request(7, "T4", product_id="1eb8")],
        [12, 13, 14, 15],
    ),
    "one too many": (
        A100S + T4S,
        [required_request(2, "ANY", vendor_id="10de"), required_request(7, "T4", product_id="1eb8")],
        None,
    ),
    "no two cells alike": (
        [Pool("10de", f"{node:04x}", node, DeviceType.PCI, f"0000:{node + 1:02x}:00.0", 1) for node in range(16)],
        [required_request(3, "ANY", vendor_id="10de"), required_request(1, "ONE", product_id="000f")],
        [15, 0, 1, 2],
    ),
    "ports that each want a VF, one too many": (
        [Pool("15b3", "1018", node, DeviceType.VF, f"0000:{node + 1:02x}:00.0", 4) for node in range(16)],
        [required_request(1, f"port {number}", vendor_id="15b3") for number in range(17)],
        None,
    ),
    "requests with different device counts": (
        [gpu(node, f"0000:{node + 1:02x}:{slot:02x}.0") for node in range(16) for slot in range(2)],
        [required_request(count, f"GPU {count}", vendor_id="10de") for count in range(1, 9)],
        None,
    ),
    "PFs and their VFs, too many together": (
        CARDS,
        [required_request(count, f"PF {count}", dev_type="type-PF") for count in (1, 2, 3)]
        + [required_request(count, f"VF {count}", dev_type="type-VF") for count in (4, 5, 6, 7)],
        None,
    ),
    "requests for many devices each": (
        [gpu(node, f"0000:{node + 1:02x}:{slot:02x}.0") for node in range(16) for slot in range(8)],
        [required_request(20, f"GPU {number}", vendor_id="10de") for number in range(8)],
        None,
    ),
}


@pytest.mark.parametrize("name", COMPETING_REQUEST_CASES)
def test_competing_requests_are_decided_with_bounded_work(name: str) -> None:
    pools, requests, expected = COMPETING_REQUEST_CASES[name]
    result = fit_within_call_limit(SIXTEEN_NODE_HOST, guest(4, dedicated=4), pools, requests)
    if expected is None:
        assert refusal_rules(result)[0] in ("pci.numa", "pci.taken", "pci.dependency")
    else:
        assert host_cells(result) == expected


def socket_request(count: int, name: str, **properties: str) -> PciRequest:
    return replace(required_request(count, name, **properties), numa_policy=NumaPolicy.SOCKET)


CARDS_ON_8_NODES = [pool for pool in CARDS if (pool.numa_node or 0) < 8]
TWO_GPUS_EACH = [gpu(node, f"0000:{node + 17:02x}:{slot:02x}.0") for node in range(8) for slot in range(2)]
NICS = [
    Pool("15b3", product, node, dev_type, f"0000:{node + 128:02x}:00.0", count)
    for node in (3, 9)
    for product, dev_type, count in (("1017", DeviceType.PF, 1), ("1018", DeviceType.VF, 16))
]
SOCKET_POLICY_CASES: Mapping[str, tuple[int, int, Sequence[Pool], Sequence[PciRequest], list[int] | None]] = {
    "PFs, their VFs and GPUs, too many near three of eight sockets": (
        8,
        3,
        CARDS_ON_8_NODES + TWO_GPUS_EACH,
        [
            socket_request(2, "PF", dev_type="type-PF"),
            socket_request(3, "VF", dev_type="type-VF"),
            socket_request(7, "GPU", vendor_id="10de"),
        ],
        None,
    ),
    "six of eight GPUs near four of eight sockets, plus a PF and a VF": (
        16,
        4,
        [gpu(node, f"0000:{at + 1:02x}:00.0") for at, node in enumerate((10, 12, 6, 5, 1, 14, 6, 12))] + NICS,
        [
            socket_request(6, "GPU", vendor_id="10de"),
            replace(required_request(1, "PF", dev_type="type-PF"), numa_policy=NumaPolicy.PREFERRED),
            replace(required_request(1, "VF", dev_type="type-VF"), numa_policy=NumaPolicy.PREFERRED),
        ],
        [6, 12, 1, 5],
    ),
}


@pytest.mark.parametrize("name", SOCKET_POLICY_CASES)
def test_devices_near_several_sockets_are_found_with_bounded_work(name: str) -> None:
    """If socket-local devices count as reachable from every node, the first case takes seconds and the second fails."""
    cells, wanted, pools, requests, expected = SOCKET_POLICY_CASES[name]
    topology = host(*(host_cell(number, dedicated=4, socket=number * 8 // cells) for number in range(cells)))
    result = fit_within_call_limit(topology, guest(wanted, dedicated=4), pools, requests)
    if expected is None:
        assert refusal_rules(result)[0] == "pci.numa"
    else:
        assert host_cells(result) == expected


def test_requests_that_fit_on_no_nodes_are_refused_without_trying_placements() -> None:
    """With both PFs assigned, six devices remain for a demand of seven. No summed demand detects that."""
    cells = host(*(host_cell(number, dedicated=4, socket=0) for number in range(16)))
    products = {
        7: "20b0",
        8: "",
        2: "1eb8",
        11: "20b0",
        9: "1eb8",
        1: "20b0",
        4: "",
        0: "20b0",
    }  # by node; "" is an SR-IOV card
    pools = []
    for bus, (node, product) in enumerate(products.items(), start=1):
        address = f"0000:{bus:02x}:00.0"
        if product:
            pools.append(gpu(node, address, product))
        else:
            pools += [
                Pool("10de", "101d", node, DeviceType.PF, address, 1),
                Pool("10de", "101e", node, DeviceType.VF, address, 2),
            ]
    requests = [
        PciRequest("id-of-PF", 2, ({"dev_type": "type-PF"},), "PF"),
        socket_request(3, "ANY", vendor_id="10de"),
        PciRequest("id-of-A100", 3, ({"product_id": "20b0"},), "A100", numa_policy=NumaPolicy.PREFERRED),
        PciRequest("id-of-T4", 1, ({"product_id": "1eb8"}, {"product_id": "101e"}), "T4"),
    ]
    assert refusal_rules(fit_within_call_limit(cells, guest(7, dedicated=4), pools, requests))[0] == "pci.taken"


def test_search_that_reaches_its_bound_is_reported() -> None:
    """Each node has a T4 and an A100, and each T4 needs the next node's A100. No four nodes have four such pairs."""
    pools = []
    for node in range(16):
        t4, a100 = gpu(node, f"0000:{node + 1:02x}:00.0"), gpu((node + 1) % 16, f"0000:{node + 1:02x}:01.0", "20b0")
        pools += [
            replace(t4, wiring=Wiring(t4.address, needs=(a100.address,))),
            replace(a100, wiring=Wiring(t4.address)),
        ]
    requests = [required_request(4, "T4", product_id="1eb8"), required_request(4, "A100", product_id="20b0")]
    result = fit_server(SIXTEEN_NODE_HOST, guest(4, dedicated=4), pools, requests)
    reason = Reason(
        "numa.search",
        "no placement was found before the search reached its bound",
        hint="use fewer NUMA nodes, or a PCI NUMA policy that is less strict",
    )
    assert result == Refusal((reason,))
