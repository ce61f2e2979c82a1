"""Draws the hosts and flavors of ``fit_quality``, and writes them as the settings that Jetbridge and Nova both read.

The hosts are small, and the aliases name the host's own models, so that they often compete for devices.
"""

from __future__ import annotations

import json
import random
from collections.abc import Callable, Iterator
from typing import Any

from benchmarks.brute_force import Alias, Case, Device

VENDOR_ID = "1234"
MODELS = {"type-PCI": ("a000", "a001", "a002"), "type-PF": ("b000", "b001"), "type-VF": ("c000", "c001")}
SOCKET_LAYOUTS = ((0,), (0, 1), (0, 0), (0, 0, 1, 1))
POLICIES = ("required", "socket", "legacy", "preferred")


def draw_cases(seed: int, count: int) -> Iterator[Case]:
    rng = random.Random(seed)
    for _ in range(count):
        sockets = rng.choice(SOCKET_LAYOUTS)
        devices: list[Device] = []
        for bus in range(1, rng.randint(2, 8) + 1):
            devices += _draw_card(rng, bus, len(sockets))
        aliases = tuple(_draw_alias(rng, rng.choice(devices)) for _ in range(rng.randint(1, 4)))
        yield Case(sockets, tuple(devices), aliases, guest_nodes=rng.randint(0, min(2, len(sockets))))


def _draw_card(rng: random.Random, bus: int, nodes: int) -> list[Device]:
    """Draw a plain device or an SR-IOV card. One card in ten has no known node, and one PF in four is not offered."""
    node = None if rng.random() < 0.1 else rng.randrange(nodes)
    address = f"0000:{bus:02x}:00.0"
    if rng.random() < 0.6:
        return [Device(address, rng.choice(MODELS["type-PCI"]), "type-PCI", node)]
    model = rng.randrange(len(MODELS["type-PF"]))
    vfs = [
        Device(f"0000:{bus:02x}:00.{function}", MODELS["type-VF"][model], "type-VF", node, address)
        for function in range(1, rng.randint(1, 4) + 1)
    ]
    if rng.random() < 0.25:
        return vfs
    return [Device(address, MODELS["type-PF"][model], "type-PF", node), *vfs]


def _draw_alias(rng: random.Random, example: Device) -> Alias:
    """Draw an alias that accepts the example's model, and perhaps one more of its type."""
    product_ids = sorted({example.product_id, rng.choice(MODELS[example.dev_type])})
    return Alias(tuple(product_ids), example.dev_type, rng.choice(POLICIES), count=rng.choice((1, 1, 2, 3)))


def settings_of(case: Case) -> dict[str, Any]:
    """Return the host's devices, its ``[pci]`` options and the flavor. Every host node has room for the guest."""
    keys = ("address", "product_id", "dev_type", "numa_node", "parent_addr")
    return {
        "devices": [{"vendor_id": VENDOR_ID} | {key: getattr(device, key) for key in keys} for device in case.devices],
        "device_spec": [json.dumps({"vendor_id": VENDOR_ID})],
        **flavor_of(case, lambda product_id: VENDOR_ID),
    }


def flavor_of(case: Case, vendor_of: Callable[[str], str]) -> dict[str, Any]:
    """Return the flavor and the lines of its aliases."""
    alias_lines = []
    terms = []
    for number, alias in enumerate(case.aliases):
        name = f"alias{number}"
        terms.append(f"{name}:{alias.count}")
        for product_id in alias.product_ids:
            line = {"name": name, "vendor_id": vendor_of(product_id), "product_id": product_id}
            alias_lines.append(json.dumps({**line, "device_type": alias.dev_type, "numa_policy": alias.policy}))
    extra_specs = {"pci_passthrough:alias": ",".join(terms)}
    if case.guest_nodes:
        extra_specs["hw:numa_nodes"] = str(case.guest_nodes)
    flavor = {"name": "drawn", "vcpus": 2, "memory_mb": 2048, "extra_specs": extra_specs}
    return {"alias": alias_lines, "flavor": flavor}
