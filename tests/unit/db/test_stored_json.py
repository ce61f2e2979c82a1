"""JSON columns hold the same text as release 023306c wrote for the same values."""

import json
from collections.abc import Callable
from dataclasses import replace
from pathlib import Path
from types import MappingProxyType
from typing import Any

import pytest

from jetbridge.db import codec, request_specs
from jetbridge.model.flavor import Flavor
from jetbridge.model.request_group import RequestGroup
from jetbridge.model.request_spec import RequestSpec
from jetbridge.numa.topology import CpuPolicy, GuestCell, GuestTopology, HostCell, HostTopology, PagePool, ThreadPolicy
from jetbridge.pci.request import NumaPolicy, PciRequest
from jetbridge.pci.wiring import Partition, Wiring, wiring_from_text

RELEASED = Path(__file__).parents[2] / "data/second-release/columns.json"

CPUS = frozenset({64, 8, 129, 1})  # a set iterates these out of order
PHYSNETS = frozenset({"physnet1", "a", "physnet0", "z"})
PLAIN_CELL = HostCell(0, frozenset(), frozenset(), 1024)
PAGES = (PagePool(4, 1000), PagePool(2048, 9, 2, 1))
FULL_CELL = HostCell(1, CPUS, CPUS, 2048, (CPUS, frozenset({2})), 1, PAGES, CPUS, 3, 512, PHYSNETS, True)
PLAIN_GUEST = GuestTopology((GuestCell(0, frozenset({0}), frozenset(), 512),))
PINNED_CELL = GuestCell(0, CPUS, CPUS, 512, "2048", 1, 2048, MappingProxyType({10: 64, 2: 8}), CPUS)
FULL_GUEST = GuestTopology((PINNED_CELL,), CpuPolicy.MIXED, ThreadPolicy.ISOLATE, True, True, PHYSNETS, True)
FLAVOR = Flavor(1, "small", "small", 1, 512, 1)
FULL_FLAVOR = Flavor(2, "g", "größe", 8, 4096, 0, 2, 64, 1.5, False, True, "T4", MappingProxyType({"b": "1", "a": ""}))
SPEC = RequestSpec("server", "project", FLAVOR, None)
FULL_SPEC = replace(
    SPEC,
    flavor=FULL_FLAVOR,
    image_ref="image",
    pci_requests=(PciRequest("request", 2, ({"vendor_id": "10de", "tag": None},), "GPU", None, NumaPolicy.SOCKET),),
    numa_topology=FULL_GUEST,
    force_host="gpu001",
    hints={"group": ("g",)},
    groups=(RequestGroup("1", {"VGPU": 1}, PHYSNETS, providers=("provider",)),),
)

Codec = tuple[Callable[[Any], Any], Callable[[str], Any]]
HOST: Codec = (codec.topology_to_text, codec.host_topology_from_text)
GUEST: Codec = (codec.topology_to_text, codec.guest_topology_from_text)
FLAVORS: Codec = (lambda flavor: codec.canonical(codec.flavor_to_json(flavor)), codec.flavor_from_text)
SPECS: Codec = (
    lambda spec: codec.canonical(request_specs.to_json(spec)),
    lambda text: request_specs.from_json(json.loads(text)),
)
WIRING: Codec = (Wiring.to_text, wiring_from_text)
CASES = {
    "host": (HostTopology((PLAIN_CELL, FULL_CELL)), *HOST),
    "plain guest": (PLAIN_GUEST, *GUEST),
    "full guest": (FULL_GUEST, *GUEST),
    "plain flavor": (FLAVOR, *FLAVORS),
    "full flavor": (FULL_FLAVOR, *FLAVORS),
    "plain spec": (SPEC, *SPECS),
    "full spec": (FULL_SPEC, *SPECS),
    "plain wiring": (Wiring(), *WIRING),
    "full wiring": (Wiring("a", "b", ("c",), ("d", "e"), (Partition("0", ("a", "f"), ("s",)),)), *WIRING),
}


@pytest.mark.parametrize("name", CASES)
def test_a_value_is_written_and_read_as_in_the_release(name: str) -> None:
    value, write, read = CASES[name]
    released = json.loads(RELEASED.read_text())[name]
    assert write(value) == released
    assert read(released) == value
