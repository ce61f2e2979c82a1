"""Pools: equal free devices of one host, generated on demand and never stored."""

from __future__ import annotations

import enum
import json
from collections import Counter
from collections.abc import Hashable, Iterable, Iterator, Mapping, Sequence
from dataclasses import dataclass, field, replace
from functools import cached_property
from typing import NamedTuple

from jetbridge.pci.device import VIRTUAL, Condition, DeviceType, PciDevice, Status
from jetbridge.pci.wiring import Wiring


class Level(enum.Enum):
    """Kinds of groups of devices, see ``pci/proximity.py``."""

    FABRIC = enum.auto()  # NVLink or the like
    NODE = enum.auto()
    SWITCH = enum.auto()  # PCIe
    CARD = enum.auto()  # the virtual functions of one physical function, or devices of one IOMMU group

    __hash__ = object.__hash__  # as in DeviceType


class Group(NamedTuple):
    """Devices of one kind that share a fabric, NUMA node, switch or card. ``size`` includes assigned devices."""

    level: Level
    name: str
    size: int


class Kind(NamedTuple):
    """A hardware model. Devices of one kind differ only in location and tags."""

    vendor_id: str
    product_id: str
    dev_type: DeviceType


@dataclass(frozen=True)
class Pool:
    """``count`` free devices that no request can tell apart.

    ``address`` is the parent's address for VFs and vDPA devices, the device's own otherwise: so a
    PF's pool and the pools of its VFs carry the same address, which is how their mutual exclusion is detected.
    ``tags`` come from the device_spec line (values are text or None).
    """

    vendor_id: str
    product_id: str
    numa_node: int | None
    dev_type: DeviceType
    address: str
    count: int
    tags: Mapping[str, str | None] = field(default_factory=dict)
    parent_ifname: str | None = None
    rp_uuid: str | None = None
    groups: tuple[Group, ...] = field(default=(), compare=False)
    """The pool's position in the host topology. It is not compared, because it depends on the host's other devices."""
    resource_class: str | None = field(default=None, compare=False)
    """As written in the device_spec line. It does not separate pools, because only Placement evaluates it."""
    wiring: Wiring | None = field(default=None, compare=False)
    suspect: bool = field(default=False, compare=False)
    kept_for: str | None = None
    """The only project that may have these devices, because they give access to a drive with its data."""

    @property
    def kind(self) -> Kind:
        return Kind(self.vendor_id, self.product_id, self.dev_type)

    @cached_property
    def places(self) -> Mapping[Level, str]:
        """The name of the pool's group at each level where it has one."""
        return {group.level: group.name for group in self.groups}

    @cached_property
    def fingerprint(self) -> Hashable:
        """A fingerprint of the fields that affect fitting.

        It records only whether the pool has a provider. The id differs between hosts, and matters only to requests for
        specific providers.
        """
        return (
            self.vendor_id,
            self.product_id,
            self.numa_node,
            self.dev_type,
            self.address,
            self.count,
            frozenset(self.tags.items()),
            self.parent_ifname,
            self.rp_uuid is None,
            self.groups,
            self.resource_class,
            self.wiring,
            self.suspect,
            self.kept_for,
        )


class Part(NamedTuple):
    """A pool before its groups are computed. Its count may be 0; ``devices`` also counts those that are not free."""

    pool: Pool
    devices: int
    fabric: str | None
    switch: str | None


def pools_of(devices: Iterable[PciDevice]) -> tuple[Pool, ...]:
    """Return the pools of one host's free devices, in ``pool_order``.

    Pass all of the host's devices, because assigned ones count towards group sizes. ``pool_key`` separates the pools.
    The grouped query over ``pci_devices`` builds the same pools from the rows.
    """
    members: dict[Hashable, list[PciDevice]] = {}
    for device in devices:
        members.setdefault(pool_key(device), []).append(device)
    return assembled(_part(same_key) for same_key in members.values())


def assembled(parts: Iterable[Part]) -> tuple[Pool, ...]:
    """Compute the groups of one host, and return its non-empty pools in ``pool_order``. The parts' keys must differ."""
    placed = [(part, [(level, name, part.pool.kind) for level, name in _places(part)]) for part in parts]
    sizes: Counter[tuple[Level, str, Kind]] = Counter()
    for part, places in placed:
        for place in places:
            sizes[place] += part.devices
    pools = [
        replace(part.pool, groups=tuple(Group(place[0], place[1], sizes[place]) for place in places))
        for part, places in placed
        if part.pool.count
    ]
    return tuple(sorted(pools, key=pool_order))


def _part(members: Sequence[PciDevice]) -> Part:
    """Build a part from devices with the same ``pool_key``."""
    device = members[0]
    pool = Pool(
        vendor_id=device.vendor_id,
        product_id=device.product_id,
        numa_node=device.numa_node,
        dev_type=device.dev_type,
        address=device.parent_addr or device.address,
        count=sum(is_free(member) for member in members),
        tags=device.pool_tags,
        parent_ifname=device.extra_info.get("parent_ifname"),
        rp_uuid=device.extra_info.get("rp_uuid"),
        resource_class=min(filter(None, (member.resource_class for member in members)), default=None),
        wiring=min(filter(None, (member.wiring for member in members)), key=Wiring.to_text, default=None),
        suspect=any(member.suspect for member in members),
        kept_for=device.kept_for,
    )
    fabric, switch = (
        min((name for member in members if (name := member.extra_info.get(key))), default=None)
        for key in ("fabric", "switch")
    )
    return Part(pool, len(members), fabric, switch)


def _places(part: Part) -> Iterator[tuple[Level, str]]:
    """Yield the level and name of each group that the devices belong to, widest first."""
    if part.fabric is not None:
        yield Level.FABRIC, part.fabric
    if part.pool.numa_node is not None:
        yield Level.NODE, str(part.pool.numa_node)
    if part.switch is not None:
        yield Level.SWITCH, part.switch
    if part.pool.dev_type in VIRTUAL:
        yield Level.CARD, part.pool.address
    elif part.pool.wiring and part.pool.wiring.unit:
        yield Level.CARD, part.pool.wiring.unit


def free_cards(pools: Iterable[Pool]) -> tuple[int, float]:
    """Return the number of free physical devices, and the free VFs in cards: all VFs of one NIC add up to 1."""
    whole, parts = 0, 0.0
    for pool in pools:
        if pool.dev_type in VIRTUAL:
            parts += pool.count / next((group.size for group in pool.groups if group.level is Level.CARD), 1)
        else:
            whole += pool.count
    return whole, parts


def is_free(device: PciDevice) -> bool:
    return device.status is Status.AVAILABLE and device.condition is Condition.OK and device.problem is None


def pool_order(pool: Pool) -> tuple[int | str, ...]:
    """Return a sort key that is unique within a host.

    Pools with fewer tags come first, which keeps tagged devices for the requests that need them. A project's used drives
    precede the clean ones, which others can have. The address is next.
    """
    return (
        tag_count(pool),
        pool.kept_for is None,
        pool.address,
        pool.product_id,
        pool.dev_type,
        json.dumps(dict(pool.tags), sort_keys=True) if pool.tags else "{}",
        pool.vendor_id,
        pool.numa_node is not None,
        pool.numa_node or 0,
        pool.parent_ifname or "",
        pool.rp_uuid or "",
        pool.kept_for or "",
    )


def tag_count(pool: Pool) -> int:
    """Count the tags and attributes that make a pool special. Pools with fewer are used first."""
    return len(pool.tags) + (pool.parent_ifname is not None) + (pool.rp_uuid is not None)


def pool_key(member: PciDevice | Pool) -> Hashable:
    """Return a key that is equal for a pool and its devices."""
    if isinstance(member, Pool):
        address, tags = member.address, member.tags
        parent_ifname, rp_uuid = member.parent_ifname, member.rp_uuid
    else:
        address, tags = member.parent_addr or member.address, member.pool_tags
        parent_ifname, rp_uuid = member.extra_info.get("parent_ifname"), member.extra_info.get("rp_uuid")
    return (
        member.vendor_id,
        member.product_id,
        member.numa_node,
        member.dev_type,
        address,
        frozenset(tags.items()),
        parent_ifname,
        rp_uuid,
        member.kept_for,
    )
