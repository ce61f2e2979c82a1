"""The intended differences from Nova's released package, with their reasons."""

from __future__ import annotations

import json
from typing import Any

import pytest

from jetbridge.numa.fit import ServerFit, fit_server
from jetbridge.numa.serial import guest_topology_from_json, host_topology_from_json
from jetbridge.numa.topology import NumaLimits
from jetbridge.pci.alias import parse_aliases
from jetbridge.pci.eligible import AffinityCells
from jetbridge.pci.fit import Choice, Refusal, fit, pick_devices
from jetbridge.pci.pool import pools_of
from jetbridge.pci.request import PciRequest
from tests.peer.pci_values import devices_of, requests_of
from tests.peer.process import Peer, PeerRaised

IDS = {"vendor_id": "10de", "product_id": "1eb8"}
CELLS = [{"id": at, "cpus": [at], "pinnable": [], "memory_mb": 1, "siblings": [[at]], "socket": at} for at in range(2)]


def device_row(
    address: str, kind: str = "type-PCI", node: int | None = None, parent: str | None = None, **facts: Any
) -> dict[str, Any]:
    return {**IDS, "address": address, "dev_type": kind, "numa_node": node, "parent_addr": parent, **facts}


def pci_request(number: int = 1, count: int = 1, policy: str | None = None, **properties: str) -> dict[str, Any]:
    return {
        "request_id": f"r{number}",
        "alias_name": f"a{number}",
        "requester_id": None,
        "count": count,
        "spec": [{**IDS, **properties}],
        "numa_policy": policy,
    }


def fit_in_both(
    nova: Peer,
    rows: list[dict[str, Any]],
    requests: list[dict[str, Any]],
    cells: list[int] | None = None,
    lines: list[str] | None = None,
) -> tuple[Choice | Refusal, bool, tuple[PciRequest, ...]]:
    lines = lines or ["{}"]
    theirs = nova.ask("ask_fit", specs=lines, devices=rows, requests=requests, cells=cells, topology=CELLS)
    near = None if cells is None else AffinityCells(frozenset(cells), {0: 0, 1: 1})
    requested = requests_of(requests)
    return fit(pools_of(devices_of(rows, lines)), requested, near), theirs["fits"], requested


def test_the_numa_policy_is_applied_last(nova: Peer) -> None:
    """In Nova, a PF on the guest's node satisfies the policy and is then dropped. The VF with no node would fit."""
    rows = [device_row("0000:10:00.0", "type-PF", 0), device_row("0000:20:00.1", "type-VF", None, "0000:20:00.0")]
    ours, theirs, _ = fit_in_both(nova, rows, [pci_request()], [0])
    assert (isinstance(ours, Choice), theirs) == (True, False)


def test_a_pf_and_its_vfs_are_never_counted_together(nova: Peer) -> None:
    """Nova's scheduler counts both as free, and its claim fails later. Jetbridge refuses at once."""
    rows = [device_row("0000:10:00.0", "type-PF"), device_row("0000:10:00.1", "type-VF", None, "0000:10:00.0")]
    ours, theirs, _ = fit_in_both(nova, rows, [pci_request(1, dev_type="type-PF"), pci_request(2, dev_type="type-VF")])
    assert (isinstance(ours, Choice), theirs) == (False, False)
    assert isinstance(ours, Refusal)
    assert ours.reasons[0].rule == "pci.dependency"
    states = [
        [
            [
                {**IDS, "numa_node": None, "dev_type": kind, "count": 1, "address": "0000:10:00.0"}
                for kind in ("type-PF", "type-VF")
            ],
            [],
        ]
    ]
    requests = [pci_request(1, dev_type="type-PF"), pci_request(2, dev_type="type-VF")]
    assert nova.ask("time_filter_pass", states=states, requests=requests, repeat=1)["passed"] == 1


def test_a_request_leaves_the_devices_that_a_later_one_needs(nova: Peer) -> None:
    """Nova gives the first request the only device that the second request could use."""
    rows = [device_row("0000:10:00.0"), device_row("0000:20:00.0", product_id="1eb9")]
    either = {**pci_request(1), "spec": [IDS, {**IDS, "product_id": "1eb9"}]}
    ours, theirs, _ = fit_in_both(nova, rows, [either, pci_request(2)])
    assert (isinstance(ours, Choice), theirs) == (True, False)
    assert isinstance(ours, Choice)
    assert [one.address for one in pick_devices(devices_of(rows, ["{}"]), ours)["r2"]] == ["0000:10:00.0"]


def numa_fit_in_both(
    nova: Peer, host: list[dict[str, Any]], guest: dict[str, Any], limits: list[float] | None = None
) -> tuple[bool, bool]:
    cells = [
        {
            **cell,
            "pages": [{"size_kb": size, "total": total, "used": used} for size, total, used in cell.get("pages", ())],
        }
        for cell in host
    ]
    bounds = NumaLimits(*limits) if limits else None
    ours = fit_server(host_topology_from_json({"cells": cells}), guest_topology_from_json(guest), (), (), limits=bounds)
    theirs = nova.ask("ask_numa", host=host, guest=guest, specs=["{}"], devices=[], requests=[], limits=limits)
    return isinstance(ours, ServerFit), theirs


def test_two_aliases_of_one_name_without_device_type_are_alternatives(nova: Peer) -> None:
    """Nova rejects them with PciInvalidAlias."""
    aliases = [json.dumps({"name": "GPU", "vendor_id": "10de", "product_id": product}) for product in ("1eb8", "1eb9")]
    assert len(parse_aliases(aliases)["GPU"].properties) == 2
    with pytest.raises(PeerRaised, match="PciInvalidAlias"):
        nova.ask("ask_alias", aliases=aliases, term="GPU:1")


def test_each_guest_numa_node_is_checked_separately(nova: Peer) -> None:
    """No host node has enough pages for the third guest node. Nova reuses the result for another node."""
    pages = [[4, 524288, 0], [2048, 1024, 0]]
    host = [
        {"id": at, "cpus": [4 * at, 4 * at + 1], "pinnable": [], "memory_mb": 4096, "siblings": [[4 * at], [4 * at + 1]], "socket": 0, "pages": pages}
        for at in range(3)
    ]  # fmt: skip
    cells = [
        {"id": at, "cpus": [2 * at, 2 * at + 1], "pinned_cpus": [], "memory_mb": memory, "page_request": "large"}
        for at, memory in enumerate((2048, 1024, 3000))
    ]
    ours, theirs = numa_fit_in_both(nova, host, {"cells": cells, "cpu_policy": None, "thread_policy": None})
    assert (ours, theirs) == (False, True)


def test_capability_type_in_an_alias_is_not_a_device_property(nova: Peer) -> None:
    """Nova keeps it as a property to match, so no device matches."""
    alias = json.dumps({"name": "GPU", **IDS, "capability_type": "pci"})
    (_, _, properties, _), *_ = nova.ask("ask_alias", aliases=[alias], term="GPU:1")
    assert "capability_type" in properties[0]
    assert parse_aliases([alias])["GPU"].properties == (IDS,)


def test_vfs_come_from_the_smallest_card_that_has_enough(nova: Peer) -> None:
    """Nova takes pools in order, across as many cards as it needs."""
    rows = [device_row(f"0000:10:00.{at}", "type-VF", None, "0000:10:00.0") for at in (1, 2)]
    rows += [device_row(f"0000:20:00.{at}", "type-VF", None, "0000:20:00.0") for at in (1, 2, 3)]
    ours, theirs, _ = fit_in_both(nova, rows, [pci_request(count=3)])
    assert (isinstance(ours, Choice), theirs) == (True, True)
    assert isinstance(ours, Choice)
    assert {one.parent_addr for one in pick_devices(devices_of(rows, ["{}"]), ours)["r1"]} == {"0000:20:00.0"}


def test_a_page_size_tried_on_one_host_cell_is_not_kept_for_the_next(nova: Peer) -> None:
    """Nova stores the first host node's page size in the guest node, even though the guest does not fit there.

    It then tries only that size on the second host node.
    """
    alike = {"memory_mb": 4096, "pinnable": [], "socket": 0}
    host = [
        {**alike, "id": 0, "cpus": [0, 1], "siblings": [[0], [1]], "cpu_usage": 1, "pages": [[4, 524288, 0], [2048, 1024, 1024]]},
        {**alike, "id": 1, "cpus": [2, 3], "siblings": [[2], [3]], "memory_usage_mb": 3072, "pages": [[4, 524288, 0], [2048, 1024, 0]]},
    ]  # fmt: skip
    cell = {"id": 0, "cpus": [0], "pinned_cpus": [], "memory_mb": 2048, "page_request": "any"}
    guest = {"cells": [cell], "cpu_policy": None, "thread_policy": None}
    assert numa_fit_in_both(nova, host[:1], guest, [1.0, 1.0]) == (True, True)
    assert numa_fit_in_both(nova, host, guest, [1.0, 1.0]) == (True, False)
