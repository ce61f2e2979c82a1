"""Computes vGPU capacity per card.

Every VF reports one free vGPU slot until the card is full, so the VF counts cannot be summed. Capacity is the lowest of
the VFs' free slots, the type's limit per card and ``max_instances``. It is never below the number of existing vGPUs.
"""

from __future__ import annotations

from collections import Counter
from collections.abc import Collection, Iterable, Mapping, Sequence
from dataclasses import dataclass, replace

from jetbridge.mdev.config import VgpuConfig, VgpuType
from jetbridge.mdev.values import HostVgpus, Instance, Kind, Parent, State, Vgpu
from jetbridge.pci.problem import Problem
from jetbridge.reasons import some

MIXED_SIZE, NO_INSTANCES = "mixed_size", "no_instances"


@dataclass(frozen=True)
class CardCapacity:
    """A card's capacity for one vGPU type.

    ``used`` vGPUs belong to servers, ``idle`` ones are ours and free, and ``foreign`` ones were created outside
    Jetbridge. ``creatable`` is how many more Jetbridge may create, and ``room`` is the free slots of each parent.
    """

    card: str
    card_address: str
    kind: Kind
    type: VgpuType
    used: int
    idle: int
    foreign: int
    creatable: int
    room: Mapping[str, int]

    @property
    def free(self) -> int:
        return self.idle + self.creatable

    @property
    def total(self) -> int:
        return self.used + self.free


def capacities(
    config: VgpuConfig, host: HostVgpus, ours: Sequence[Vgpu], given_elsewhere: Collection[str] = ()
) -> tuple[CardCapacity, ...]:
    """Return the capacity of each card and type, in card order.

    ``given_elsewhere`` are the addresses that device_spec passes through. They and their VFs carry no vGPUs.
    """
    groups: dict[tuple[str, str], list[Parent]] = {}
    for parent in host.parents:
        kind = config.type_of(parent)
        passed_through = parent.address in given_elsewhere or parent.card_address in given_elsewhere
        if kind is not None and not passed_through and parent.offer(kind.id) is not None:
            groups.setdefault((parent.card, kind.id), []).append(parent)
    found = [
        _capacity(config.types[type_id], parents, host.instances, ours) for (_, type_id), parents in groups.items()
    ]
    return _capped(found, host, ours)


def missing_vgpus(host: HostVgpus, ours: Iterable[Vgpu]) -> list[Vgpu]:
    """Return the vGPUs of servers that existed once and are now missing from their parent."""
    return [
        vgpu
        for vgpu in ours
        if vgpu.server is not None
        and vgpu.state is State.READY
        and not any(each.active and each.parent == vgpu.parent and vgpu.is_(each) for each in host.instances)
    ]


def idle_of(capacity: CardCapacity, ours: Iterable[Vgpu]) -> tuple[Vgpu, ...]:
    """Return our vGPUs on the capacity's card that are free for reuse."""
    return tuple(
        vgpu
        for vgpu in ours
        if (vgpu.card, vgpu.type, vgpu.kind) == (capacity.card, capacity.type.id, capacity.kind)
        and vgpu.server is None
        and vgpu.parent in capacity.room
        and vgpu.state in (State.RESERVED, State.READY)
    )


def inventories(found: Iterable[CardCapacity], ours: Iterable[Vgpu]) -> dict[str, dict[str, int]]:
    """Return the totals by card and resource class, omitting zeros.

    A server's vGPU counts under its original card and class until it is freed, even if they are no longer offered.
    """
    totals: dict[str, Counter[str]] = {}
    for capacity in found:
        totals.setdefault(capacity.card, Counter())[capacity.type.resource_class] += capacity.free
    for vgpu in ours:
        if vgpu.server is not None:
            totals.setdefault(vgpu.card, Counter())[vgpu.resource_class] += 1
    return {
        card: kept
        for card, classes in totals.items()
        if (kept := {name: total for name, total in classes.items() if total > 0})
    }


def _capacity(
    kind: VgpuType, parents: Sequence[Parent], instances: Sequence[Instance], ours: Sequence[Vgpu]
) -> CardCapacity:
    first = parents[0]
    names = {parent.name for parent in parents}
    on_card = [instance for instance in instances if instance.parent in names and instance.type == kind.id]
    of_type = [vgpu for vgpu in ours if (vgpu.card, vgpu.type) == (first.card, kind.id)]
    foreign = [instance for instance in on_card if instance.active and not any(vgpu.is_(instance) for vgpu in ours)]
    missing = Counter(
        vgpu.parent for vgpu in of_type if not any(instance.active and vgpu.is_(instance) for instance in on_card)
    )
    free_slots: dict[str, int] = {}
    limit = None
    for parent in parents:
        offer = parent.offer(kind.id)
        assert offer is not None
        # Reserve a slot for each vGPU that is recorded but does not exist yet.
        free_slots[parent.name] = max(0, offer.available - missing[parent.name])
        limit = offer.limit  # a per-card limit, so every function reports the same value
    creatable = sum(free_slots.values())
    if limit is not None:
        creatable = min(creatable, max(0, limit - len(foreign) - len(of_type)))
    capacity = CardCapacity(
        card=first.card,
        card_address=first.card_address,
        kind=first.kind,
        type=kind,
        used=sum(1 for vgpu in of_type if vgpu.server is not None),
        idle=0,
        foreign=len(foreign),
        creatable=creatable,
        room=free_slots,
    )
    return replace(capacity, idle=len(idle_of(capacity, of_type)))


def _capped(found: Sequence[CardCapacity], host: HostVgpus, ours: Sequence[Vgpu]) -> tuple[CardCapacity, ...]:
    """Apply ``max_instances``, which counts all vGPUs of a type on the host, foreign ones too. Fill cards in order."""
    left: dict[str, int] = {}
    capped = []
    for capacity in found:
        limit = capacity.type.max_instances
        if limit is None:
            capped.append(capacity)
            continue
        if capacity.type.id not in left:
            left[capacity.type.id] = max(0, limit - _count_existing(capacity.type.id, host.instances, ours))
        creatable = min(capacity.creatable, left[capacity.type.id])
        left[capacity.type.id] -= creatable
        capped.append(replace(capacity, creatable=creatable))
    return tuple(capped)


def _count_existing(type_id: str, instances: Iterable[Instance], ours: Sequence[Vgpu]) -> int:
    of_type = [vgpu for vgpu in ours if vgpu.type == type_id]
    others = [i for i in instances if i.type == type_id and i.active and not any(vgpu.is_(i) for vgpu in of_type)]
    return len(of_type) + len(others)


def shortage(host: HostVgpus, card: str, type_id: str) -> Problem | None:
    """Return None if the type can be created, has filled the card, or is unknown to the card."""
    parents = [parent for parent in host.parents if parent.card == card]
    names = {parent.name for parent in parents}
    offers = [offer for parent in parents for offer in parent.offers]
    carried = {each.type for each in host.instances if each.active and each.parent in names}
    if not parents or type_id in carried or any(offer.type == type_id and offer.available for offer in offers):
        return None
    address, is_nvidia = parents[0].card_address, type_id.startswith("nvidia-")
    # A vendor-VFIO card lists only what fits now. An mdev card lists every type that it knows.
    unlisted = offers and all(offer.type != type_id for offer in offers)
    if unlisted and (not carried or parents[0].kind is Kind.MDEV):
        return None
    if carried:
        cause = f"Card {address} carries {some(carried)} and accepts no vGPU of type {type_id} beside that."
        return Problem(MIXED_SIZE, cause, mixed_size_advice(address) if is_nvidia else "Use one type on this card.")
    fix = "Check the vendor's driver and the kernel log."
    if is_nvidia:
        fix = (
            f"In MIG mode, create its GPU instances after each boot (nvidia-smi mig -i {address} -cgi PROFILE -C)."
            " Otherwise check that nvidia-vgpud has run."
        )
    return Problem(NO_INSTANCES, f"Card {address} is idle, but its driver has no instance of {type_id} available.", fix)


def mixed_size_advice(address: str) -> str:
    return (
        "Types of different sizes need room and mixed-size mode, which a host reboot and sriov-manage clear. After each, run"
        f" `nvidia-smi vgpu -i {address} -shm 1` while the card has no vGPU, before Jetbridge starts."
    )
