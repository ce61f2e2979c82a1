"""Selects vGPUs on a card, reusing free ones before creating new ones.

``ours`` are the vGPUs that Jetbridge manages. A capacity's ``room`` counts the free slots of each parent device.
"""

from __future__ import annotations

from collections.abc import Callable, Sequence
from dataclasses import dataclass, replace

from jetbridge.errors import PlacementOutdated
from jetbridge.mdev.capacity import CardCapacity, idle_of
from jetbridge.mdev.values import State, Vgpu


@dataclass(frozen=True)
class VgpuRequest:
    """A request for ``amount`` vGPUs of a resource class from one card. ``card`` is its node device name."""

    card: str
    resource_class: str
    amount: int


def choose(
    wanted: VgpuRequest, found: Sequence[CardCapacity], ours: Sequence[Vgpu], server: str, new_uuid: Callable[[], str]
) -> tuple[Vgpu, ...]:
    """Return the vGPU records to store for ``server``. ``found`` and ``ours`` must be the host's current state.

    Raises ``PlacementOutdated`` with the card's capacity if another claim came first or Placement's inventory is stale.
    """
    capacity = next(
        (
            capacity
            for capacity in found
            if (capacity.card, capacity.type.resource_class) == (wanted.card, wanted.resource_class)
        ),
        None,
    )
    if capacity is None:
        raise PlacementOutdated(reason=_no_capacity(wanted, found))
    idle = sorted(idle_of(capacity, ours), key=lambda vgpu: (vgpu.state is not State.READY, vgpu.parent, vgpu.uuid))
    reused = [replace(vgpu, server=server, resource_class=wanted.resource_class) for vgpu in idle[: wanted.amount]]
    free_slots = [parent for parent, count in capacity.room.items() for _ in range(min(count, wanted.amount))]
    new_parents = free_slots[: min(wanted.amount - len(reused), capacity.creatable)]
    if len(reused) + len(new_parents) < wanted.amount:
        foreign = f", {capacity.foreign} created outside Jetbridge" if capacity.foreign else ""
        raise PlacementOutdated(
            reason=f"card {capacity.card} has {capacity.free} of {capacity.total} vGPUs of type {capacity.type.id} ({wanted.resource_class}) left,"
            f" {wanted.amount} wanted{foreign}"
        )
    return (*reused, *(_new(capacity, parent, wanted.resource_class, server, new_uuid()) for parent in new_parents))


def _new(capacity: CardCapacity, parent: str, resource_class: str, server: str, uuid: str) -> Vgpu:
    return Vgpu(uuid, capacity.kind, capacity.card, parent, capacity.type.id, resource_class, server, State.RESERVED)


def _no_capacity(wanted: VgpuRequest, found: Sequence[CardCapacity]) -> str:
    classes = sorted({capacity.type.resource_class for capacity in found if capacity.card == wanted.card})
    offered = f"it offers {', '.join(classes)}" if classes else "it offers no vGPUs now"
    return (
        f"card {wanted.card} offers no {wanted.resource_class}: {offered}; check that [devices]enabled_mdev_types and the [mdev_*]"
        " sections fit what the host has (`jetbridge vgpu types`)"
    )
