"""The schedulers that the packing benchmark compares: Jetbridge's own code, and two models."""

from __future__ import annotations

import random
from collections import Counter
from collections.abc import Callable, Sequence
from dataclasses import replace
from typing import Any, NamedTuple, Protocol, cast

from benchmarks.fleets import CONTEXT, GPU, gpu_request
from benchmarks.workload import Size
from jetbridge.accelerator.profile import request_groups
from jetbridge.config.settings import Settings
from jetbridge.model.flavor import Flavor
from jetbridge.model.host_state import ACCELERATOR, DeviceInventory, HostState
from jetbridge.model.request_group import OWNER_TRAIT
from jetbridge.model.request_spec import RequestSpec
from jetbridge.pci.device import DeviceType
from jetbridge.pci.pool import Part, Pool, assembled
from jetbridge.placement.groups import ACCELERATOR_TRAIT, pci_groups
from jetbridge.placement.host_tree import server_resources
from jetbridge.placement.names import resource_class_name
from jetbridge.placement.records import ProviderSummary
from jetbridge.placement.snapshot import PlacementSnapshot, ProviderTrees
from jetbridge.scheduler.allocation import Allocator
from jetbridge.scheduler.cache import FilterCache
from jetbridge.scheduler.consume import consumed
from jetbridge.scheduler.filters.loader import active_filters
from jetbridge.scheduler.fleet import Fleet
from jetbridge.scheduler.select import SelectionOptions, select_destinations
from jetbridge.scheduler.snapshot import Interner
from jetbridge.scheduler.weighers import WeigherOptions

SETTINGS = Settings()
RESERVED_MB = 512
HOST_DISK_GB, SERVER_DISK_GB = 4000, 10


class Free(NamedTuple):
    """A host's free capacity, after overcommit."""

    gpus: int
    vcpus: int
    memory_mb: int
    disk_gb: int


class CapacityTracker:
    """Tracks free capacity independently of the scheduler, so that every decision can be checked."""

    def __init__(self, hosts: Sequence[Size]) -> None:
        self.hosts = hosts
        ratio, reserved = SETTINGS.cpu_allocation_ratio, RESERVED_MB
        self.free = [Free(gpus, int(vcpus * ratio), mb - reserved, HOST_DISK_GB) for gpus, vcpus, mb in hosts]

    def fitting(self, size: Size) -> list[int]:
        """Return the hosts with enough capacity. A server cannot have more vCPUs than its host has CPUs."""
        gpus, vcpus, memory_mb = size
        return [
            at
            for at, free in enumerate(self.free)
            if free.gpus >= gpus
            and free.memory_mb >= memory_mb
            and min(free.vcpus, self.hosts[at].vcpus) >= vcpus
            and free.disk_gb >= SERVER_DISK_GB
        ]

    def add(self, host: int, size: Size, servers: int) -> None:
        amounts = zip(self.free[host], (*size, SERVER_DISK_GB), strict=True)
        self.free[host] = Free(*(free - servers * amount for free, amount in amounts))
        if min(self.free[host]) < 0:
            raise AssertionError(f"host {host} is overbooked by {size}")


class Scheduler(Protocol):
    def boot(self, server: int, size: Size) -> int | None:
        """Return the index of the chosen host, or None for a refusal."""

    def delete(self, server: int) -> None: ...


class Model:
    """Chooses the host with the highest weight. ``weigh`` gets the free capacity of the hosts that fit."""

    def __init__(self, capacity: CapacityTracker, weigh: Callable[[Sequence[Free], Free], list[float]]) -> None:
        self._capacity, self._weigh, self._largest = capacity, weigh, _largest(capacity.free)

    def boot(self, server: int, size: Size) -> int | None:
        if not (hosts := self._capacity.fitting(size)):
            return None
        weights = self._weigh([self._capacity.free[at] for at in hosts], self._largest)
        return hosts[weights.index(max(weights))]

    def delete(self, server: int) -> None:
        """Do nothing, because the capacity tracker is the model's only state."""


def _largest(hosts: Sequence[Free]) -> Free:
    return Free(*(max(amounts) or 1 for amounts in zip(*hosts, strict=True)))


def best_fit(hosts: Sequence[Free], largest: Free) -> list[float]:
    """Prefer the fewest free GPUs, vCPUs and memory, each as a share of the fleet's largest host."""
    return [-(gpus / largest.gpus + vcpus / largest.vcpus + mb / largest.memory_mb) for gpus, vcpus, mb, _ in hosts]


def nova_weights(hosts: Sequence[Free], _: Free) -> list[float]:
    """Add Nova's default CPU, RAM and disk weighers, which spread, and its PCI weigher, which packs."""
    most = _largest(hosts)
    gpu_range = most.gpus - min(host.gpus for host in hosts) or 1
    return [
        vcpus / most.vcpus + mb / most.memory_mb + disk_gb / most.disk_gb - gpus / gpu_range
        for gpus, vcpus, mb, disk_gb in hosts
    ]


class _Server(NamedTuple):
    host: int
    size: Size
    devices: frozenset[str]  # PCI addresses
    allocation: Counter[tuple[str, str]]


class Jetbridge:
    """Runs the filters, weighers and choice of providers with default options. Hosts and Placement are in memory.

    ``model`` is ``alias``, ``pci_in_placement`` or ``device_profile``.
    """

    def __init__(self, capacity: CapacityTracker, model: str) -> None:
        self._model = model
        weighing = WeigherOptions.from_settings(SETTINGS)
        self._options = SelectionOptions(active_filters(SETTINGS, {}), random.Random(1), weighing=weighing)
        self._cache = FilterCache(self._options.filters)
        self._interned = Interner().intern
        self._fleet = Fleet(self._interned(_host(at, size, model)) for at, size in enumerate(capacity.hosts))
        providers = (
            each for state, free in zip(self._fleet, capacity.free, strict=True) for each in _tree(state, free)
        )
        self._placement = PlacementSnapshot(cast(Any, None), trees=ProviderTrees(providers), members={})
        self._servers: dict[int, _Server] = {}

    def boot(self, server: int, size: Size) -> int | None:
        spec = self._spec(server, size)
        outcome = select_destinations(
            None,
            self._fleet,
            [spec],
            self._options,
            cache=self._cache,
            allocator=lambda one: Allocator(self._placement, CONTEXT, one, packing=False).allocate,
        )
        if outcome.selections is None:
            return None
        chosen = outcome.selections[0]
        host = chosen.compute_node_id
        before = self._fleet[host]
        after = replace(consumed(before, spec, False, chosen.providers), pending=())
        allocation = Counter({(before.uuid, name): n for name, n in server_resources(spec.flavor, None).items()})
        for group in spec.groups:
            allocation.update((uuid, name) for uuid in chosen.providers[group.requester_id] for name in group.resources)
        self._servers[server] = _Server(host, size, _free_gpus(before) - _free_gpus(after), allocation)
        self._fleet = self._fleet.changed([self._interned(after)])
        return host

    def delete(self, server: int) -> None:
        host, size, devices, allocation = self._servers.pop(server)
        self._placement.taken.subtract(allocation)
        before = self._fleet[host]
        free = _free_gpus(before) | devices
        after = replace(
            before,
            vcpus_used=before.vcpus_used - size.vcpus,
            memory_mb_used=before.memory_mb_used - size.memory_mb,
            disk_gb_used=before.disk_gb_used - SERVER_DISK_GB,
            running_servers=before.running_servers - 1,
            pools=tuple(pool for pool in before.installed if pool.address in free),
            inventories=tuple(each._replace(free=int(each.name in free)) for each in before.inventories),
        )
        self._fleet = self._fleet.changed([self._interned(after)])

    def _spec(self, server: int, size: Size) -> RequestSpec:
        flavor = Flavor(1, "1", "bench", size.vcpus, size.memory_mb, SERVER_DISK_GB)
        spec = RequestSpec(f"{server:032x}", CONTEXT.project, flavor, None)
        if not size.gpus:
            return spec
        if self._model == "device_profile":
            flavor = replace(flavor, extra_specs={"accel:device_profile": f"gpu{size.gpus}"})
            return replace(spec, flavor=flavor, groups=request_groups([{"resources:PGPU": "1"}] * size.gpus)[0])
        requests = (gpu_request(size.gpus),)
        return replace(spec, pci_requests=requests, groups=() if self._model == "alias" else pci_groups(requests))


def _free_gpus(state: HostState) -> frozenset[str]:
    pci = frozenset(pool.address for pool in state.pools or ())
    return pci | {each.name for each in state.inventories if each.free}


def _host(number: int, size: Size, model: str) -> HostState:
    """Return an empty host with two NUMA nodes. From four GPUs on, each pair shares a PCIe switch."""
    name, parts, accelerators = f"host{number}", [], []
    for at in range(size.gpus):
        address = f"0000:{0x10 + at:02x}:00.0"
        provider = None if model == "alias" else f"{name}_{address}"
        if model == "device_profile":
            traits = frozenset({ACCELERATOR_TRAIT})
            accelerators.append(DeviceInventory(ACCELERATOR, address, "PGPU", 1, 1, traits, provider))
        else:
            node = 2 * at // size.gpus
            pool = Pool(GPU["vendor_id"], GPU["product_id"], node, DeviceType.PCI, address, 1, rp_uuid=provider)
            parts.append(Part(pool, 1, None, f"switch{at // 2}" if size.gpus >= 4 else None))
    pools = assembled(parts)
    return HostState(
        compute_node_id=number,
        host=name,
        hypervisor_hostname=name,
        uuid=name,
        generation=1,
        vcpus=size.vcpus,
        memory_mb=size.memory_mb,
        disk_gb=HOST_DISK_GB,
        vcpus_used=0,
        memory_mb_used=0,
        disk_gb_used=0,
        running_servers=0,
        cpu_allocation_ratio=SETTINGS.cpu_allocation_ratio,
        ram_allocation_ratio=SETTINGS.ram_allocation_ratio,
        disk_allocation_ratio=SETTINGS.disk_allocation_ratio,
        reserved_memory_mb=RESERVED_MB,
        reserved_disk_gb=0,
        enabled=True,
        alive=True,
        pools=pools,
        installed=pools,
        inventories=tuple(accelerators),
    )


def _tree(state: HostState, free: Free) -> list[ProviderSummary]:
    """Return the providers of an empty host."""
    root = {"VCPU": free.vcpus, "MEMORY_MB": free.memory_mb, "DISK_GB": free.disk_gb}
    gpu, owner = {resource_class_name(None, GPU["vendor_id"], GPU["product_id"]): 1}, frozenset({OWNER_TRAIT})
    providers = [
        (state.uuid, root, owner),
        *((pool.rp_uuid, gpu, owner) for pool in state.installed if pool.rp_uuid),
        *((str(each.provider), {each.resource_class: 1}, each.traits) for each in state.inventories),
    ]
    return [ProviderSummary(uuid, state.uuid, amounts, amounts, traits) for uuid, amounts, traits in providers]
