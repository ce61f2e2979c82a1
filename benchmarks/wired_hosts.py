"""Draws hosts whose devices depend on each other, and writes them as the reports of a host's discovery.

They have shared IOMMU groups, audio functions, host drivers, an earlier server, providers in Placement and NVLink
partitions. Nova knows only some of these rules.
"""

from __future__ import annotations

import random
from collections.abc import Iterator, Sequence
from dataclasses import replace
from typing import Any

from benchmarks.brute_force import Alias, Case, Device, Partition
from benchmarks.random_hosts import POLICIES, SOCKET_LAYOUTS

GPUS, AUDIO, SWITCH = ("a000", "a001"), ("d000", "d001"), "e000"
PFS, VFS = ("b000", "b001"), ("c000", "c001")
TRAIT = "CUSTOM_FAST"
_SIMILAR = {model: models for models in (GPUS, AUDIO, PFS, VFS) for model in models}


def draw_wired_cases(seed: int, count: int) -> Iterator[Case]:
    rng = random.Random(seed)
    for _ in range(count):
        sockets = rng.choice(SOCKET_LAYOUTS)
        cards = [_draw_card(rng, bus, len(sockets)) for bus in range(1, rng.randint(2, 8) + 1)]
        models = [device for card in cards for device in card]
        switches = _draw_switches(rng)
        partitions = _draw_partitions(rng, models, switches)
        if partitions:
            cards += [[switch] for switch in switches]
            rng.shuffle(cards)
        devices = _with_earlier_server(rng, list(_in_groups(rng, cards)))
        group_policy = rng.choice((None, None, None, "none", "isolate"))
        aliases = tuple(_draw_alias(rng, rng.choice(models), group_policy) for _ in range(rng.choice((1, 2, 2, 3, 4))))
        yield Case(sockets, devices, aliases, rng.randint(0, min(2, len(sockets))), partitions, group_policy)


def _draw_card(rng: random.Random, bus: int, nodes: int) -> list[Device]:
    """Draw a NIC with VFs, or a GPU with or without audio. The host keeps one function in twenty for itself."""
    node = None if rng.random() < 0.1 else rng.randrange(nodes)
    model, slot = rng.choice((0, 0, 1)), f"0000:{bus:02x}:00"
    traits = frozenset([TRAIT] if rng.random() < 0.6 else [])
    main = Device(f"{slot}.0", GPUS[model], "type-PCI", node, is_offered=rng.random() < 0.95, traits=traits)
    if rng.random() < 0.25:
        vf = replace(main, product_id=VFS[model], dev_type="type-VF", parent_addr=main.address, is_offered=True)
        vfs = [replace(vf, address=f"{slot}.{function}") for function in range(1, rng.randint(1, 3) + 1)]
        return [replace(main, product_id=PFS[model], dev_type="type-PF"), *vfs]
    gpu = replace(main, is_gpu=True)
    if rng.random() < 0.35:
        return [gpu]
    is_offered = gpu.is_offered and rng.random() < 0.95
    audio = replace(main, address=f"{slot}.1", product_id=AUDIO[model], gpu_addr=gpu.address, is_offered=is_offered)
    return [gpu, audio]


def _draw_switches(rng: random.Random) -> list[Device]:
    addresses = [f"0000:f{number}:00.0" for number in range(rng.randint(0, 2))]
    return [Device(address, SWITCH, "type-PCI", 0, is_offered=rng.random() < 0.95) for address in addresses]


def _draw_partitions(
    rng: random.Random, devices: Sequence[Device], switches: Sequence[Device]
) -> tuple[Partition, ...]:
    """Put the first two or four GPUs of one host in three on a board. It is whole, or has some halves and single GPUs."""
    gpus = [device.address for device in devices if device.is_gpu]
    size = 4 if len(gpus) >= 4 else 2
    if len(gpus) < size or rng.random() < 0.67:
        return ()
    partitions = [Partition(frozenset(gpus[:size]), frozenset(switch.address for switch in switches))]
    for part in range(1, size // 2 + 1):
        parts = [frozenset(gpus[start : start + part]) for start in range(0, size, part)]
        partitions += [Partition(members) for members in parts if rng.random() < 0.7]
    return tuple(partitions)


def _in_groups(rng: random.Random, cards: Sequence[Sequence[Device]]) -> Iterator[Device]:
    """Put a card into the group of the one before, into its own, or each function into its own. VFs are always alone."""
    group = 0
    for card in cards:
        luck = rng.random()
        group += luck > 0.35
        on_host_driver = rng.random() < 0.6
        for device in card:
            is_alone = device.parent_addr is not None or luck > 0.85
            differs = rng.random() < 0.1
            yield replace(device, group=None if is_alone else group, on_host_driver=on_host_driver != differs)


def _with_earlier_server(rng: random.Random, devices: Sequence[Device]) -> tuple[Device, ...]:
    """On two hosts in five, give one function to an earlier server, with its audio if it has any."""
    offered = [device.address for device in devices if device.is_offered]
    if not offered or rng.random() < 0.6:
        return tuple(devices)
    taken = rng.choice(offered)
    return tuple(
        replace(device, is_taken=device.is_offered and taken in (device.address, device.gpu_addr)) for device in devices
    )


def _draw_alias(rng: random.Random, example: Device, group_policy: str | None) -> Alias:
    """Draw an alias for the example's model. In Placement it may need a trait; otherwise it may accept another model."""
    alias = Alias((example.product_id,), example.dev_type, rng.choice(POLICIES), count=rng.choice((1, 1, 1, 2, 2, 3)))
    if group_policy is not None:
        return replace(alias, traits=example.traits if rng.random() < 0.5 else frozenset())
    return replace(alias, product_ids=tuple(sorted({example.product_id, rng.choice(_SIMILAR[example.product_id])})))


def vendor_of(product_id: str) -> str:
    return "5678" if product_id in PFS + VFS else "1234"


def reports_of(case: Case) -> dict[str, dict[str, Any]]:
    """Return what discovery reports of each function, by its address."""
    reports = {}
    for number, device in enumerate(case.devices, start=100):
        group = number if device.group is None else device.group
        members = [other.address for other in case.devices if other is device or other.group == group]
        reports[device.address] = {
            "address": device.address,
            "vendor_id": vendor_of(device.product_id),
            "product_id": device.product_id,
            "dev_type": device.dev_type,
            "numa_node": device.numa_node,
            "parent_addr": device.parent_addr,
            "class": _class_of(device),
            "driver": "native" if device.on_host_driver else "vfio-pci",
            "iommu_group": str(group),
            "iommu_members": members,
        }
    return reports


def _class_of(device: Device) -> str:
    if device.is_gpu:
        return "0x030000"
    if device.gpu_addr:
        return "0x040300"
    return "0x068000" if device.product_id == SWITCH else "0x020000"
