"""Describes one host in the policy's terms: its pools, its amounts, and what each claim holds of them.

Amounts are CPUs and memory. A withheld device is faulty, disabled or waits for an operator, so it is not offered even when
no server has it.
"""

from __future__ import annotations

from collections import Counter
from collections.abc import Iterator, Mapping, Sequence
from dataclasses import dataclass, replace
from datetime import datetime

from jetbridge.db import claims, cleanings, compute_nodes, holders, kinds, pci_devices, used_devices
from jetbridge.db.connection import Connection
from jetbridge.model.claim import Claim, Role
from jetbridge.model.host_state import DeviceInventory, HostState
from jetbridge.model.request_spec import RequestSpec
from jetbridge.pci.device import Condition, PciDevice, Status
from jetbridge.pci.pool import Pool as PciPool
from jetbridge.pci.pool import pool_key, pools_of
from jetbridge.pci.used import Clearance
from jetbridge.placement.host_tree import server_resources
from jetbridge.queueing.state import Demand, Host, Need, Pool
from jetbridge.scheduler.devices import candidates, device_groups
from jetbridge.scheduler.queue import tenants
from jetbridge.scheduler.queue.occupancy import Hardware, HostOccupancy, Tenant

CPUS, PINNED_CPUS, MEMORY = "vcpus", "pinned CPUs", "memory"


@dataclass(frozen=True)
class HostModel:
    """``empty`` is ``state`` without servers, faults or downtime. ``pci`` and ``cards`` are its pools by name.

    ``held`` has the live claims, and ``cleaning`` the devices that no claim has and that are not free yet: by the name
    of their holder, each with the time at which its cleaning began.
    """

    state: HostState
    empty: HostState
    host: Host
    pci: Mapping[str, PciPool]
    cards: Mapping[str, DeviceInventory]
    held: Sequence[tuple[Claim, Demand]]
    cleaning: Mapping[str, tuple[Demand, datetime | None]]
    occupancy: HostOccupancy


def read_host(conn: Connection, state: HostState) -> HostModel:
    """Read a host in the snapshot that ``state`` came from."""
    node = state.compute_node_id
    devices = pci_devices.of_host(conn, node) if state.installed or state.pools is None else []
    live = [claim for claim in claims.of_node(conn, node) if claim.live] if state.running_servers else []
    installed = pools_of(
        replace(each, status=Status.AVAILABLE, condition=Condition.OK, problem=None) for each in devices
    )
    pci = {f"pci {number}": pool for number, pool in enumerate(installed)}
    cards = {f"{each.kind} {each.name} {each.resource_class}": each for each in state.inventories}

    held: dict[str | None, Counter[str]] = {claim.uuid: Counter() for claim in live}
    cleaning, withheld = Counter[str](), Counter[str]()
    names = {pool_key(pool): name for name, pool in pci.items()}
    blocked = Counter[str]()  # by an accelerator of the same card
    for device in devices:
        name = names[pool_key(device)]
        if device.problem is not None or device.condition is Condition.LOST:
            withheld[name] += 1  # it will not be offered again when its server ends
        elif device.owned:
            held.get(device.claim_uuid, cleaning)[name] += 1
        elif device.condition is Condition.ACCELERATOR:
            blocked[name] += 1
        elif device.condition not in (Condition.OK, Condition.CLEANING):
            withheld[name] += 1
        elif _awaits_cleaning(device):
            cleaning[name] += 1

    not_free = Counter({name: card.total - card.free for name, card in cards.items()})
    for claim in sorted(live, key=lambda claim: claim.role is not Role.CURRENT):
        held[claim.uuid].update(_claimed_card_pools(claim.spec, cards, not_free))
    if not_free.total():
        being_cleaned = _cleaning_by_card(conn, node)
        for name, card in cards.items():
            cleaning[name] = min(not_free[name], being_cleaned[card.kind, card.name])
            (withheld if card.withheld else blocked)[name] = not_free[name] - cleaning[name]

    units = {pool.address: pool.wiring.unit for pool in pci.values() if pool.wiring and pool.wiring.unit}
    card_of = _physical_cards(pci, cards, units)
    began, stuck = _cleaning_times(conn, node, units) if +cleaning else ({}, set())
    for name in [name for name in cleaning if card_of[name] in stuck]:
        withheld[name] += cleaning.pop(name)
    # After a restore, a free function counts as used. It is not cleaned while a server has another one of its unit.
    busy_units = {card_of[name] for by_pool in held.values() for name in +by_pool} & set(units.values())
    for name in [name for name in +cleaning if name in pci and card_of[name] in busy_units]:
        blocked[name] += cleaning.pop(name)

    # A device that only another use of its card blocks comes back when that use ends.
    in_use = {name for by_pool in (cleaning, *held.values()) for name in +by_pool}
    for name, count in blocked.items():
        if not any(card_of[other] == card_of[name] for other in in_use - {name}):
            withheld[name] += count
    sizes = {name: pool.count for name, pool in pci.items()} | {name: card.total for name, card in cards.items()}
    pools = [Pool(name, card_of[name], size, withheld[name]) for name, size in sizes.items()]
    available = state.enabled and state.alive and state.reported
    current = {claim.server.uuid: claim for claim in live if claim.role is Role.CURRENT}
    in_cleaning = [
        (
            f"cleaning of {each} on {state.host}",
            each,
            Counter({name: cleaning[name] for name in +cleaning if card_of[name] == each}),
        )
        for each in sorted({card_of[name] for name in +cleaning})
    ]
    cleaned = {name: (Demand(_needs(on_card)), began.get(each)) for name, each, on_card in in_cleaning}
    empty = _empty_state(conn, state, installed)
    hardware = Hardware(empty, pools, pci, cards, tenants.drive_pools(conn, node, devices, names, cards))
    present = tenants.of_claims(conn, hardware, live, devices, held)
    present |= {name: Tenant.of(on_card) for name, _, on_card in in_cleaning}
    occupancy = HostOccupancy(hardware, replace(state, io_ops=empty.io_ops), present)
    capacity = _capacity(state, has_devices=bool(pools))
    return HostModel(
        state,
        empty,
        Host(state.host, tuple(pools), capacity, available, not state.alive, occupancy),
        pci,
        cards,
        [
            (claim, Demand(_needs(held[claim.uuid]), _claimed_amounts(claim, current.get(claim.server.uuid))))
            for claim in live
        ],
        cleaned,
        occupancy,
    )


def _cleaning_times(conn: Connection, node: int, units: Mapping[str, str]) -> tuple[dict[str, datetime], set[str]]:
    """Return when the cleaning of each card began, and the cards whose cleaning has failed or needs an operator."""
    uses = [each for each in used_devices.of_node(conn, node).values() if each.released]
    last = cleanings.last_of_host(conn, node)
    released = holders.last_release(conn, [each.instance_uuid for each in uses if each.instance_uuid])
    began: dict[str, datetime] = {}
    stuck: set[str] = set()
    for use in uses:
        addresses = [each for each in (use.address, use.parent_addr) if each]
        attempts = [last[each] for each in addresses if each in last]
        times = [*(each.started_at for each in attempts), released.get(str(use.instance_uuid), datetime.min)]
        for card in (units.get(each, each) for each in addresses):
            began[card] = max(*times, began.get(card, datetime.min))
            if use.clearance is not Clearance.CLEANER or any(each.state == cleanings.FAILED for each in attempts):
                stuck.add(card)
    return began, stuck


def amounts_of(spec: RequestSpec) -> Counter[str]:
    pinned = server_resources(spec.flavor, spec.numa_topology).get("PCPU", 0)
    return +Counter({CPUS: spec.flavor.vcpus, PINNED_CPUS: pinned, MEMORY: spec.flavor.memory_mb})


def _claimed_amounts(claim: Claim, current: Claim | None) -> tuple[tuple[str, int], ...]:
    """Return a claim's amounts. A second claim on the same host counts only what exceeds the current one."""
    shared = amounts_of(current.spec) if current is not None and current is not claim else Counter()
    return tuple((amounts_of(claim.spec) - shared).items())


def _capacity(state: HostState, *, has_devices: bool) -> dict[str, int]:
    # VFIO pins a guest's memory, so a promise cannot count on overcommitting it.
    ratio = min(state.ram_allocation_ratio, 1) if has_devices else state.ram_allocation_ratio
    return {
        CPUS: int(state.vcpus * state.cpu_allocation_ratio),
        PINNED_CPUS: sum(len(cell.pinnable) for cell in state.numa.cells) if state.numa else 0,
        MEMORY: int((state.memory_mb - state.reserved_memory_mb) * ratio),
    }


def _empty_state(conn: Connection, state: HostState, installed: tuple[PciPool, ...]) -> HostState:
    return replace(
        state,
        vcpus_used=0,
        memory_mb_used=0,
        memory_mb_pinned=0,
        disk_gb_used=0,
        running_servers=0,
        enabled=True,
        alive=True,
        disabled_reason=None,
        reported=True,
        devices_known=True,
        io_ops=None if state.io_ops is None else 0,
        numa=compute_nodes.get(conn, state.compute_node_id).numa if state.running_servers else state.numa,
        pools=None if state.pools is None else installed,
        inventories=tuple(each._replace(free=each.total, withheld=None) for each in state.inventories),
    )


def _awaits_cleaning(device: PciDevice) -> bool:
    return device.condition is Condition.CLEANING or device.extra_info.get("one_time_use") in ("used", "reserved")


def _physical_cards(
    pci: Mapping[str, PciPool], cards: Mapping[str, DeviceInventory], units: Mapping[str, str]
) -> dict[str, str]:
    """Return the card of each pool. An accelerator is named after its PCI address, so it joins an alias's pool there.

    Two vGPU classes of one card count as exclusive, because only the driver knows how they share it.
    """
    addresses = {name: pool.address for name, pool in pci.items()} | {name: card.name for name, card in cards.items()}
    return {name: units.get(address, address) for name, address in addresses.items()}


def _claimed_card_pools(
    spec: RequestSpec, cards: Mapping[str, DeviceInventory], missing: Counter[str]
) -> Iterator[str]:
    """Yield the pool of each of a claim's vGPUs and accelerators, and subtract it from the devices that are not free."""
    for group in device_groups(spec):
        chosen = [card for card in cards.values() if card.provider in group.providers] or candidates(
            group, cards.values()
        )
        for resource_class, amount in group.resources.items():
            for name, card in cards.items():
                if card.resource_class == resource_class and card in chosen:
                    taken = min(amount, missing[name])
                    missing[name] -= taken
                    amount -= taken
                    yield from [name] * taken


def _cleaning_by_card(conn: Connection, node: int) -> Counter[tuple[str, str]]:
    counts = Counter[tuple[str, str]]()
    for kind in kinds.KINDS:
        for _, group, count in kind.counts(conn, node):
            if group.state == kinds.CLEANING:
                counts[group.kind, group.address] += count
    return counts


def _needs(by_pool: Counter[str]) -> tuple[Need, ...]:
    return tuple(Need(count, frozenset({name})) for name, count in by_pool.items() if count)
