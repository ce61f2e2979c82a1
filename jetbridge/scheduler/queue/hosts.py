"""Describes one host in the policy's terms: its pools, its amounts, and what each claim holds of them.

Amounts are CPUs and memory. A withheld device is faulty or disabled, so it is not offered even when no server has it.
"""

from __future__ import annotations

from collections import Counter
from collections.abc import Collection, Iterator, Mapping, Sequence
from dataclasses import dataclass, replace

from jetbridge.db import claims, compute_nodes, kinds, pci_devices
from jetbridge.db.connection import Connection
from jetbridge.model.capacity import disk_gb
from jetbridge.model.claim import Claim, Role
from jetbridge.model.host_state import DeviceInventory, HostState
from jetbridge.model.request_spec import RequestSpec
from jetbridge.numa.usage import with_usage
from jetbridge.pci.device import Condition, PciDevice, Status
from jetbridge.pci.pool import Pool as PciPool
from jetbridge.pci.pool import pool_key, pools_of
from jetbridge.placement.host_tree import server_resources
from jetbridge.queueing.state import Demand, Host, Need, Pool
from jetbridge.scheduler.devices import candidates, device_groups

CPUS, PINNED_CPUS, MEMORY = "vcpus", "pinned CPUs", "memory"


@dataclass(frozen=True)
class HostModel:
    """``empty`` is ``state`` without servers, faults or downtime. ``pci`` and ``cards`` are its pools by name.

    ``held`` has the live claims, and ``cleaning`` the devices that no claim has and that are not free yet.
    """

    state: HostState
    empty: HostState
    host: Host
    pci: Mapping[str, PciPool]
    cards: Mapping[str, DeviceInventory]
    held: Sequence[tuple[Claim, Demand]]
    cleaning: Demand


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

    # A device that only another use of its card blocks comes back when that use ends.
    card_of = _physical_cards(pci, cards)
    in_use = {name for by_pool in (cleaning, *held.values()) for name in +by_pool}
    for name, count in blocked.items():
        if not any(card_of[other] == card_of[name] for other in in_use - {name}):
            withheld[name] += count
    sizes = {name: pool.count for name, pool in pci.items()} | {name: card.total for name, card in cards.items()}
    pools = [Pool(name, card_of[name], size, withheld[name]) for name, size in sizes.items()]
    available = state.enabled and state.alive and state.reported
    current = {claim.server.uuid: claim for claim in live if claim.role is Role.CURRENT}
    return HostModel(
        state,
        _empty_state(conn, state, installed),
        Host(state.host, tuple(pools), _capacity(state, has_devices=bool(pools)), available),
        pci,
        cards,
        [
            (claim, Demand(_needs(held[claim.uuid]), _claimed_amounts(claim, current.get(claim.server.uuid))))
            for claim in live
        ],
        Demand(_needs(cleaning)),
    )


def state_without_servers(model: HostModel, gone: Collection[str], starting: str) -> HostState:
    """Return the host's disk, NUMA nodes and PCI devices as if these servers were stopped. The policy does not model
    those.

    Stopped servers keep their disks. That of ``starting`` counts as free, because its request includes it.
    """
    staying = [(claim, demand) for claim, demand in model.held if claim.server.uuid not in (*gone, starting)]
    taken = Counter({pool.name: pool.withheld for pool in model.host.pools})
    for need in (need for _, demand in staying for need in demand.needs):
        taken.update(dict.fromkeys(need.pools, need.count))
    pools = tuple(
        replace(pool, count=pool.count - taken[name]) for name, pool in model.pci.items() if pool.count > taken[name]
    )
    own_disk = sum(disk_gb(claim.spec.flavor) for claim, _ in model.held if claim.server.uuid == starting)
    guests, empty = [claim.topology for claim, _ in staying if claim.topology], model.empty
    return replace(
        empty,
        disk_gb_used=model.state.disk_gb_used - own_disk,
        numa=None if empty.numa is None else with_usage(empty.numa, guests),
        pools=None if empty.pools is None else pools,
    )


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


def _physical_cards(pci: Mapping[str, PciPool], cards: Mapping[str, DeviceInventory]) -> dict[str, str]:
    """Return the card of each pool. An accelerator is named after its PCI address, so it joins an alias's pool there.

    Two vGPU classes of one card count as exclusive, because only the driver knows how they share it.
    """
    units = {pool.address: pool.wiring.unit for pool in pci.values() if pool.wiring and pool.wiring.unit}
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
