"""Answers the policy's questions about a host with the scheduler's own filters, on copies of the host's state. Pure.

``jetbridge.queueing`` defines the terms. Devices are named by the policy's pools (``hosts.py``).
"""

from __future__ import annotations

from collections import Counter
from collections.abc import Hashable, Iterable, Mapping, Sequence
from dataclasses import dataclass, field, replace
from functools import cached_property
from typing import NamedTuple

from jetbridge.model.capacity import disk_gb
from jetbridge.model.host_state import ACCELERATOR, DeviceInventory, HostState
from jetbridge.model.request_spec import RequestSpec
from jetbridge.numa.topology import GuestTopology
from jetbridge.numa.usage import with_usage
from jetbridge.pci.pool import Pool as PciPool
from jetbridge.pci.pool import pool_key
from jetbridge.queueing.state import Arrival, Growth, Pool, spare_name
from jetbridge.reasons import Reason
from jetbridge.scheduler.consume import consumed, predict_fit
from jetbridge.scheduler.select import SelectionOptions

MAX_CACHED = 30_000
"""The number of states kept for one host. Each takes about a kilobyte, and most hosts have a few dozen.

A plan tries each kind of waiting request before each reservation of a host: 70 kinds and 20 reservations make 5,000
states. If those of one plan do not fit, each plan runs the filters anew, at twelve times the cost.
"""

NO_DEVICES = "its devices are not free together"
_FREE_DRIVES = "free drives"


@dataclass(frozen=True, eq=False)
class Candidate:
    """The ``kind`` of a shape. Compared by identity.

    With ``restarts``, it is a reserved place, in which a released server of the same project and flavor can start.
    """

    spec: RequestSpec
    options: SelectionOptions
    restarts: bool = False


class Tenant(NamedTuple):
    """What one claim has on the host. It keeps the devices ``kept`` when it is released.

    Those that are ``spent`` need an operator before their next use. ``flavor`` has its project's and its flavor's ID.
    """

    devices: Counter[str]
    kept: Counter[str]
    spent: Counter[str]
    vcpus: int = 0
    memory_mb: int = 0
    disk_gb: int = 0
    pins_memory: bool = False
    topology: GuestTopology | None = None
    flavor: tuple[str, str] | None = None
    is_released: bool = False

    @classmethod
    def of(cls, devices: Counter[str]) -> Tenant:
        """Return a tenant for devices that no server has."""
        return cls(devices, Counter(), Counter())

    def released(self) -> Tenant:
        return Tenant(self.kept, self.kept, Counter(), disk_gb=self.disk_gb, flavor=self.flavor, is_released=True)


@dataclass
class Hardware:
    """The facts that all states of one host share. ``empty`` is the host without servers, and ``drives`` names pools."""

    empty: HostState
    pools: Sequence[Pool]
    pci: Mapping[str, PciPool]
    cards: Mapping[str, DeviceInventory]
    drives: frozenset[str]
    answers: dict[Hashable, HostOccupancy | tuple[HostOccupancy, str] | str] = field(default_factory=dict)

    def kept(self, devices: Counter[str]) -> Counter[str]:
        """Return the drives among a server's devices, with the rest of a device profile that has one."""
        profile = {name for name in devices if name in self.cards and self.cards[name].kind == ACCELERATOR}
        names = self.drives | profile if self.drives & profile else self.drives
        return Counter({name: count for name, count in devices.items() if name in names})


class HostOccupancy:
    """Implements ``queueing.state.Occupancy``. Answers are cached until the host changes. Thread-safe."""

    def __init__(self, hardware: Hardware, state: HostState, tenants: Mapping[str, Tenant], placed: int = 0) -> None:
        self._hardware, self.state, self._tenants, self._placed = hardware, state, tenants, placed

    def place(self, arrival: Arrival) -> tuple[HostOccupancy, str] | str:
        candidate, own = self._read(arrival)
        if (answer := self._hardware.answers.get(key := (self, candidate, own))) is None:
            placed = self._replace(candidate, own) if own else self._place(candidate, f"new {self._placed}")
            answer = self._remember(key, placed)
        assert not isinstance(answer, HostOccupancy)
        return answer

    def claimed(self, arrival: Arrival, name: str) -> tuple[HostOccupancy, Mapping[str, int]] | None:
        if isinstance(placed := self.place(arrival), str):
            return None
        after, given_name = placed
        if (named := self._hardware.answers.get(key := (after, name))) is None:
            tenants = dict(after._tenants)
            tenants[name] = tenants.pop(given_name)
            named = self._remember(key, HostOccupancy(self._hardware, after.state, tenants, after._placed))
        assert isinstance(named, HostOccupancy)
        return named, named._tenants[name].devices

    def _replace(self, candidate: Candidate, own: str) -> tuple[HostOccupancy, str] | str:
        """Place a server in place of its own tenant. It keeps its drives, so the free ones are hidden meanwhile."""
        vacated, hardware = self.without(frozenset(), frozenset([own])), self._hardware
        if not self._tenants[own].kept:
            return vacated._place(candidate, own)
        drives = Counter({pool.name: pool.count for pool in hardware.pools if pool.name in hardware.drives})
        free = drives - sum((each.devices for each in self._tenants.values()), Counter[str]())
        tenants = {**vacated._tenants, _FREE_DRIVES: Tenant.of(free)}
        state = vacated._with_devices(vacated.state, set(free), tenants)
        placed = HostOccupancy(hardware, state, tenants, self._placed)._place(candidate, own)
        return placed if isinstance(placed, str) else (placed[0]._without(frozenset(), frozenset([_FREE_DRIVES])), own)

    def without(self, released: frozenset[str], gone: frozenset[str]) -> HostOccupancy:
        if (answer := self._hardware.answers.get(key := (self, released, gone))) is None:
            answer = self._remember(key, self._without(released, gone))
        assert isinstance(answer, HostOccupancy)
        return answer

    def has_devices(self, arrival: Arrival) -> bool:
        state, candidate = self._met_by(arrival)
        only_devices_used = replace(self._hardware.empty, pools=state.pools, inventories=state.inventories)
        return _refusal(only_devices_used, candidate) is None

    def refusal(self, arrival: Arrival, *, if_empty: bool = False) -> Reason | None:
        """Return the reason of the first filter that refuses the server now, or on the empty host."""
        state, candidate = self._met_by(arrival)
        return _refusal(self._hardware.empty if if_empty else state, candidate)

    def _met_by(self, arrival: Arrival) -> tuple[HostState, Candidate]:
        """Return the host without the tenant that the arrival replaces, and the arrival's request."""
        candidate, own = self._read(arrival)
        return (self.without(frozenset(), frozenset([own])) if own else self).state, candidate

    def with_growth(self, growth: Growth) -> HostOccupancy:
        devices, tenants = Counter(growth.devices), dict(self._tenants)
        if growth.is_repair and (tenant := tenants.get(str(growth.server))) is not None:
            tenants[str(growth.server)] = tenant._replace(devices=tenant.devices + devices)
        else:
            tenants["growth"] = Tenant.of(devices)
        state = replace(self.state, disk_gb_used=self.state.disk_gb_used + growth.disk_gb)
        return self._variant(self._with_devices(state, set(devices), tenants), tenants)

    def with_flavor(self, spec: RequestSpec) -> HostOccupancy:
        """Return the host after a released server has got the flavor of ``spec``, with its disks."""
        tenant = self._tenants.get(spec.instance_uuid)
        if tenant is None or not tenant.is_released:
            return self
        changed = tenant._replace(flavor=_flavor_of(spec), disk_gb=disk_gb(spec.flavor))
        state = replace(self.state, disk_gb_used=self.state.disk_gb_used + changed.disk_gb - tenant.disk_gb)
        return self._variant(state, {**self._tenants, spec.instance_uuid: changed})

    def _variant(self, state: HostState, tenants: Mapping[str, Tenant]) -> HostOccupancy:
        """Return a state for one question. Its answers must not displace the cached ones."""
        return HostOccupancy(replace(self._hardware, answers={}), state, tenants, self._placed)

    def _read(self, arrival: Arrival) -> tuple[Candidate, str | None]:
        """Return the arrival's request, and the tenant that it replaces."""
        candidate = arrival.kind
        assert isinstance(candidate, Candidate)
        if arrival.server in self._tenants:
            return candidate, arrival.server
        if (copy := self._tenants.get(name := spare_name(str(arrival.server)))) is not None and copy.is_released:
            return candidate, name  # its disks are on their way here
        return candidate, self._first_released.get(_flavor_of(candidate.spec)) if candidate.restarts else None

    @cached_property
    def _first_released(self) -> dict[tuple[str, str] | None, str]:
        """The name of the first released tenant of each project's flavor."""
        return {tenant.flavor: name for name, tenant in reversed(list(self._tenants.items())) if tenant.is_released}

    def _remember(
        self, key: Hashable, answer: HostOccupancy | tuple[HostOccupancy, str] | str
    ) -> HostOccupancy | tuple[HostOccupancy, str] | str:
        if len(self._hardware.answers) >= MAX_CACHED:
            self._hardware.answers = {}
        self._hardware.answers[key] = answer
        return answer

    def _place(self, candidate: Candidate, name: str) -> tuple[HostOccupancy, str] | str:
        hardware, state, spec, packing = self._hardware, self.state, candidate.spec, candidate.options.packing
        if reason := _refusal(state, candidate):
            return reason.text
        if (fitted := predict_fit(state, spec, packing)) is None and state.pools is not None:
            return NO_DEVICES
        # A build's I/O is temporary.
        after = replace(consumed(state, spec, packing), io_ops=state.io_ops)
        devices, names = Counter[str](), {pool_key(pool): name for name, pool in hardware.pci.items()}
        if fitted:
            for take in fitted.choice.taken:
                devices[names[pool_key(take.pool)]] += take.count
        for card, before, left in zip(hardware.cards, state.inventories, after.inventories, strict=True):
            devices[card] += before.free - left.free
        flavor, topology = spec.flavor, fitted.guest if fitted else None
        sizes = flavor.vcpus, flavor.memory_mb, disk_gb(flavor), spec.pins_memory
        tenant = Tenant(+devices, hardware.kept(+devices), Counter(), *sizes, topology, _flavor_of(spec))
        return HostOccupancy(hardware, after, {**self._tenants, name: tenant}, self._placed + 1), name

    def _without(self, released: frozenset[str], gone: frozenset[str]) -> HostOccupancy:
        state, tenants = self.state, dict(self._tenants)
        leaving = {name: tenants.pop(name) for name in self._tenants if name in released or name in gone}
        tenants |= {name: each.released() for name, each in leaving.items() if name in released}
        tenants |= {f"{name} spent": Tenant.of(each.spent) for name, each in leaving.items() if each.spent}
        removed = [each for name, each in leaving.items() if name not in released]
        pinned_mb = sum(each.memory_mb for each in leaving.values() if each.pins_memory)
        numa, topologies = self._hardware.empty.numa, [each.topology for each in tenants.values() if each.topology]
        state = replace(
            state,
            vcpus_used=state.vcpus_used - sum(each.vcpus for each in leaving.values()),
            memory_mb_used=state.memory_mb_used - sum(each.memory_mb for each in leaving.values()),
            memory_mb_pinned=max(state.memory_mb_pinned - pinned_mb, 0),
            disk_gb_used=state.disk_gb_used - sum(each.disk_gb for each in removed),
            running_servers=state.running_servers - sum(each.flavor is not None for each in removed),
            numa=None if numa is None else with_usage(numa, topologies),
        )
        freed = {name for each in leaving.values() for name in each.devices}
        return HostOccupancy(self._hardware, self._with_devices(state, freed, tenants), tenants, self._placed)

    def _with_devices(self, state: HostState, freed: set[str], tenants: Mapping[str, Tenant]) -> HostState:
        """Count the devices again on the cards that have lost a user. A card in one use offers nothing to the others."""
        hardware, held = self._hardware, _held_by(tenants.values())
        free: dict[str, int] = {}
        for card in {pool.card for pool in hardware.pools if pool.name in freed}:
            pools = [pool for pool in hardware.pools if pool.card == card]
            in_use = [pool for pool in pools if held[pool.name]] or pools
            free |= {
                pool.name: max(pool.count - pool.withheld - held[pool.name], 0) * (pool in in_use) for pool in pools
            }
        if not free:
            return state
        before = {pool_key(pool): pool.count for pool in state.pools or ()}
        counts = ((pool, free.get(name, before.get(pool_key(pool), 0))) for name, pool in hardware.pci.items())
        return replace(
            state,
            pools=None if state.pools is None else tuple(replace(pool, count=count) for pool, count in counts if count),
            inventories=tuple(
                each._replace(free=free.get(name, each.free))
                for name, each in zip(hardware.cards, state.inventories, strict=True)
            ),
        )


def _held_by(tenants: Iterable[Tenant]) -> Counter[str]:
    held = Counter[str]()
    for tenant in tenants:
        if tenant.devices:  # most released ones have none
            held.update(tenant.devices)
    return held


def _refusal(state: HostState, candidate: Candidate) -> Reason | None:
    spec = candidate.spec
    if state.pending and spec.constraints.hosts:
        spec = replace(spec, constraints=spec.constraints.with_pending(dict.fromkeys(state.pending, state.host)))
    reasons = (each.check(state, spec) for each in candidate.options.filters)
    return next((reason for reason in reasons if reason is not None), None)


def _flavor_of(spec: RequestSpec) -> tuple[str, str]:
    return spec.project_id, spec.full_flavor.flavorid
