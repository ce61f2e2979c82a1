"""Nova and Jetbridge agree on thousands of random inputs. test_differences.py lists the intended differences."""

from __future__ import annotations

import json
from collections import Counter
from dataclasses import replace
from typing import Any

import pytest

from jetbridge.errors import JetbridgeError
from jetbridge.numa.fit import ServerFit, fit_server
from jetbridge.numa.serial import guest_topology_from_json, host_topology_from_json
from jetbridge.numa.topology import NumaLimits
from jetbridge.pci.alias import parse_aliases
from jetbridge.pci.device import DeviceType, PciDevice, Status
from jetbridge.pci.device_spec import first_match, parse_device_specs
from jetbridge.pci.eligible import AffinityCells
from jetbridge.pci.fit import Choice, fit, pick_devices
from jetbridge.pci.flavor import requests_from_flavor
from jetbridge.pci.pool import pool_key, pools_of
from jetbridge.pci.request import PciRequest
from tests.acceptable_pools import acceptable
from tests.peer.pci_values import devices_of, requests_of
from tests.peer.process import Peer, PeerRaised
from tests.peer.questions import Draw
from tests.unit.pci.build import Facts

CASE_COUNT = 2000


def as_json(case: object) -> str:
    return json.dumps(case, indent=1)


def test_device_specs_match_the_same_devices_with_the_same_tags(nova: Peer) -> None:
    outcomes: Counter[str] = Counter()
    for seed in range(CASE_COUNT):
        draw = Draw(seed)
        lines, devices = draw.lines(), [draw.device() for _ in range(6)]
        theirs: Any
        try:
            theirs = nova.ask("ask_match", specs=lines, devices=devices)
        except PeerRaised:
            theirs = "refused"
        ours: Any
        try:
            specs = parse_device_specs(lines, Facts())
            found = [first_match(specs, device) for device in devices]
            ours = [None if spec is None else dict(spec.tags) for spec in found]
        except JetbridgeError:
            ours = "refused"
        assert ours == theirs, as_json({"seed": seed, "lines": lines, "devices": devices, "ours": ours, "nova": theirs})
        outcomes.update(["refused"] if ours == "refused" else ["no" if tags is None else "yes" for tags in ours])
    assert min(outcomes["yes"], outcomes["no"]) > CASE_COUNT // 4, outcomes


def repeats_without_type(aliases: list[str]) -> bool:
    """Detect an intended difference: an alias name is repeated, and one of its entries has no device type."""
    known = [json.loads(alias) for alias in aliases]
    counts = Counter(alias["name"] for alias in known)
    return any(counts[alias["name"]] > 1 and "device_type" not in alias for alias in known)


def test_aliases_produce_the_same_requests(nova: Peer) -> None:
    outcomes: Counter[str] = Counter()
    for seed in range(CASE_COUNT // 2):
        draw = Draw(seed)
        aliases = []
        for _ in range(draw.one(1, 2, 3)):
            alias = {
                "name": draw.one("GPU", "NIC", "a b"),
                "vendor_id": draw.one("10de", "8086"),
                "product_id": draw.one("1eb8", "1eb9"),
            }
            for key, values in {
                "device_type": ("type-PCI", "type-PF", "type-VF", "type-X"),
                "numa_policy": ("legacy", "preferred", "required", "socket", "other"),
                "live_migratable": ("true", "false"),
            }.items():
                if draw.chance(30):
                    alias[key] = draw.one(*values)
            aliases.append(json.dumps(alias))
        if repeats_without_type(aliases):
            outcomes["may differ"] += 1
            continue
        term = draw.one("GPU:1", "GPU:2,NIC:1", "NIC:1, GPU:1", "a b:1", "GPU:1,GPU:1", "OTHER:1")
        theirs: Any
        try:
            theirs = nova.ask("ask_alias", aliases=aliases, term=term)
        except PeerRaised:
            theirs = "refused"
        ours: Any
        try:
            wanted = requests_from_flavor({"pci_passthrough:alias": term}, {}, parse_aliases(aliases), lambda: "id")
            ours = [[one.alias_name, one.count, [dict(each) for each in one.spec], one.policy.value] for one in wanted]
        except JetbridgeError:
            ours = "refused"
        assert ours == theirs, as_json({"seed": seed, "aliases": aliases, "term": term, "ours": ours, "nova": theirs})
        outcomes["refused" if ours == "refused" else "taken"] += 1
    assert min(outcomes["refused"], outcomes["taken"]) > CASE_COUNT // 20, outcomes


def applies_numa_too_early(devices: list[PciDevice], request: PciRequest) -> bool:
    """Detect an intended difference: Nova applies the NUMA policy before it drops ineligible device types."""
    alone = acceptable(pools_of(devices), PciRequest(**{**vars(request), "count": 1}))
    kept = {pool_key(pool) for pool in alone or ()}
    plain = [one for one in devices if one.status is Status.AVAILABLE and _has_properties(one, request)]
    return any(pool_key(one) not in kept for one in plain)


def _has_properties(device: PciDevice, request: PciRequest) -> bool:
    """Match by ids and tags only, without the implicit rules for device types."""
    (pool,) = pools_of([replace(device, status=Status.AVAILABLE)])
    return any(
        all(
            (getattr(pool, name, None) or pool.tags.get(name) or "").lower() == str(value).lower()
            for name, value in wanted.items()
        )
        for wanted in request.spec
    )


def mixes_pf_and_its_vfs(devices: list[PciDevice], requests: tuple[PciRequest, ...]) -> bool:
    """Detect an intended difference: a PF and its own VFs are candidates for the same server."""
    cards: dict[str, set[bool]] = {}
    for one in devices:
        if any(_has_properties(one, request) for request in requests) and one.status is Status.AVAILABLE:
            cards.setdefault(one.parent_addr or one.address, set()).add(one.dev_type is DeviceType.PF)
    return any(len(kinds) == 2 for kinds in cards.values())


def test_requests_fit_and_accept_the_same_devices(nova: Peer) -> None:
    outcomes: Counter[str] = Counter()
    for seed in range(2 * CASE_COUNT):
        draw = Draw(seed)
        rows, lines, wanted = draw.host(), draw.host_lines(), draw.requests()
        cells = draw.one(None, [0], [1], [0, 1], [2])
        topology = [
            {"id": at, "cpus": [at], "pinnable": [], "memory_mb": 1, "siblings": [[at]], "socket": at // 2}
            for at in range(3)
        ]
        devices, requests = devices_of(rows, lines), requests_of(wanted)
        near = (
            None
            if cells is None
            else AffinityCells(frozenset(cells), {cell["id"]: cell["socket"] for cell in topology})
        )
        if mixes_pf_and_its_vfs(devices, requests) or (
            near and any(applies_numa_too_early(devices, one) for one in requests)
        ):
            outcomes["may differ"] += 1
            continue
        theirs = nova.ask("ask_fit", specs=lines, devices=rows, requests=wanted, cells=cells, topology=topology)
        pools = pools_of(devices)
        result = fit(pools, requests, near)
        alone = []
        for request in requests:
            could = acceptable(pools, request, near)
            keys = {pool_key(pool) for pool in could or ()}
            free = [one.address for one in devices if one.status is Status.AVAILABLE and pool_key(one) in keys]
            alone.append(None if could is None else sorted(free))
        case = {
            "seed": seed,
            "lines": lines,
            "devices": rows,
            "requests": wanted,
            "cells": cells,
            "ours": alone,
            "nova": theirs,
        }
        # For an unsatisfiable request, Nova returns None or an empty list.
        assert [each or None for each in alone] == [each or None for each in theirs["alone"]], as_json(case)
        ours = isinstance(result, Choice)
        if ours and not theirs["fits"]:
            # An intended difference: Nova assigns devices greedily, ignoring later requests.
            assert len(requests) > 1, as_json(case)
            assigned = [one.address for each in pick_devices(devices, result).values() for one in each]
            assert len(assigned) == len(set(assigned)) == sum(request.count for request in requests), as_json(case)
            outcomes["only ours"] += 1
            continue
        assert ours == theirs["fits"], as_json(case)
        outcomes["yes" if ours else "no"] += 1
    assert min(outcomes["yes"], outcomes["no"]) > CASE_COUNT // 10, outcomes
    assert outcomes["only ours"] < CASE_COUNT // 20, outcomes


def has_unequal_numa_nodes(guest: dict[str, Any]) -> bool:
    """Detect an intended difference: Nova reuses a cached result between unequal guest NUMA nodes."""
    wants = {(len(cell["cpus"]), len(cell["pinned_cpus"]), cell["memory_mb"]) for cell in guest["cells"]}
    return len(wants) > 1 or (guest["emulator_isolate"] and len(guest["cells"]) > 1)


def page_size_varies(host: list[dict[str, Any]], guest: dict[str, Any]) -> bool:
    """Detect an intended difference: a request for any page size resolves differently on two host NUMA nodes."""
    return any(
        len({size for cell in host if (size := largest_page(cell, one["memory_mb"] * 1024)) is not None}) > 1
        for one in guest["cells"]
        if one["page_request"] == "any"
    )


def largest_page(cell: dict[str, Any], memory_kb: int) -> int | None:
    fitting = (
        size for size, total, used in cell["pages"] if memory_kb % size == 0 and (total - used) * size >= memory_kb
    )
    return max(fitting, default=None)


def test_guest_numa_topologies_fit_the_same_hosts(nova: Peer) -> None:
    outcomes: Counter[str] = Counter()
    for seed in range(CASE_COUNT):
        draw = Draw(seed)
        host, guest = draw.host_cells(), draw.guest()
        if has_unequal_numa_nodes(guest) or page_size_varies(host, guest):
            outcomes["may differ"] += 1
            continue
        rows, wanted = [], []
        if draw.chance(50):
            count = draw.random.randrange(1, 5)
            rows = [
                {"address": f"0000:{at + 16:02x}:00.0", "vendor_id": "10de", "product_id": "1eb8", "dev_type": "type-PCI", "numa_node": draw.one(None, 0, 1, 2), "parent_addr": None}
                for at in range(count)
            ]  # fmt: skip
            wanted = [
                {**draw.request(0), "spec": [{"vendor_id": "10de", "product_id": "1eb8"}], "count": draw.one(1, 1, 2)}
            ]
        limits = draw.one(None, [4.0, 1.0], [1.0, 1.0])
        if limits:  # Nova receives the guest's networks through the limits
            host, guest = [{**cell, **draw.networks()} for cell in host], {**guest, **draw.networks()}
        ours_host = host_topology_from_json({"cells": [{**cell, "pages": _pages(cell)} for cell in host]})
        result = fit_server(
            ours_host,
            guest_topology_from_json(guest),
            pools_of(devices_of(rows, ["{}"])),
            requests_of(wanted),
            limits=NumaLimits(*limits) if limits else None,
        )
        theirs = nova.ask(
            "ask_numa", host=host, guest=guest, specs=["{}"], devices=rows, requests=wanted, limits=limits
        )
        ours = isinstance(result, ServerFit)
        case = {"seed": seed, "host": host, "guest": guest, "devices": rows, "requests": wanted, "limits": limits}
        assert ours == theirs, as_json({**case, "ours": str(result), "nova": theirs})
        outcomes["yes" if ours else "no"] += 1
    assert min(outcomes["yes"], outcomes["no"]) > CASE_COUNT // 10, outcomes


def _pages(cell: dict[str, Any]) -> list[dict[str, int]]:
    return [{"size_kb": size, "total": total, "used": used, "reserved": 0} for size, total, used in cell["pages"]]


def test_nova_is_the_expected_release(nova: Peer) -> None:
    assert nova.ask("ask_version") == "34.0.0"


def test_an_exception_in_nova_is_raised_in_the_test(nova: Peer) -> None:
    with pytest.raises(PeerRaised, match="PciConfigInvalidSpec"):
        nova.ask("ask_match", specs=["nothing"], devices=[])
