"""Returns a copy of a host state with one more server's resources consumed."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from dataclasses import replace

from jetbridge.model.capacity import disk_gb, numa_limits
from jetbridge.model.host_state import DeviceInventory, HostState
from jetbridge.model.request_spec import RequestSpec
from jetbridge.model.volume_copy import VolumeRoom
from jetbridge.numa.fit import ServerFit, fit_server
from jetbridge.numa.usage import with_usage
from jetbridge.pci.device import VIRTUAL, DeviceType
from jetbridge.pci.fit import Choice
from jetbridge.pci.pool import Pool, pool_key
from jetbridge.placement.groups import provider_choice
from jetbridge.scheduler.devices import candidates, device_groups

Providers = Mapping[str, Sequence[str]]
"""The chosen Placement providers, by the requester ID of their group. Empty if none have been chosen."""

NO_CHOICE: Providers = {}


def consumed(state: HostState, spec: RequestSpec, packing: bool, providers: Providers = NO_CHOICE) -> HostState:
    """Return ``state`` as it will be after the server has claimed its resources.

    Devices come from ``providers``, or from any pool if those are already counted for another server. A NUMA topology
    or devices that do not fit are not consumed: no enabled filter checked them, so the claim decides.
    """
    topology, pools = state.numa, state.pools
    fitted = predict_fit(state, spec, packing, providers)
    if fitted is None and providers:
        fitted = predict_fit(state, spec, packing)
    if fitted is not None:
        if topology is not None and fitted.guest is not None:
            topology = with_usage(topology, (fitted.guest,))
        if pools is not None:
            pools = pools_after(pools, fitted.choice)
    pins = state.ram_allocation_ratio > 1 and spec.pins_memory
    shares_disk = spec.constraints.volume_rooms.get(state.host, VolumeRoom()).free_gb is None
    volumes_gb = spec.constraints.volumes_gb_for(state.host) if shares_disk else 0
    return replace(
        state,
        vcpus_used=state.vcpus_used + spec.flavor.vcpus,
        memory_mb_used=state.memory_mb_used + spec.flavor.memory_mb,
        memory_mb_pinned=state.memory_mb_pinned + (spec.flavor.memory_mb if pins else 0),
        disk_gb_used=state.disk_gb_used + disk_gb(spec.flavor) + volumes_gb,
        running_servers=state.running_servers + 1,
        numa=topology,
        pools=pools,
        inventories=inventories_after(state.inventories, spec, providers),
        io_ops=None if state.io_ops is None else state.io_ops + 1,
        pending=(*state.pending, spec.instance_uuid),
    )


def inventories_after(
    inventories: tuple[DeviceInventory, ...], spec: RequestSpec, providers: Providers = NO_CHOICE
) -> tuple[DeviceInventory, ...]:
    """Subtract the server's vGPUs and accelerators: from the chosen providers, or else from the fullest card that fits."""
    free = {each: each.free for each in inventories}
    usable = _open_to(inventories, spec.project_id)
    for group in device_groups(spec):
        chosen = providers.get(group.requester_id, ())
        cards = [each for each in inventories if each.provider in chosen] or candidates(group, usable)
        for name, amount in group.resources.items():
            for card in sorted(cards, key=lambda card: (free[card] < amount, free[card])):
                if card.resource_class == name:
                    taken = min(amount, free[card])
                    free[card] -= taken
                    amount -= taken
    return tuple(each._replace(free=free[each]) for each in inventories)


def _open_to(inventories: Sequence[DeviceInventory], project_id: str) -> list[DeviceInventory]:
    return [each for each in inventories if each.is_open_to(project_id)]


def pools_after(pools: Sequence[Pool], choice: Choice) -> tuple[Pool, ...]:
    """Return the pools left after ``choice``, in order. Taking a PF removes its VFs, and taking a VF removes its PF."""
    taken = choice.taken
    units = {take.pool.wiring.unit for take in taken if take.pool.wiring} - {None}
    blocked_vfs = {take.pool.address for take in taken if take.pool.dev_type is DeviceType.PF}
    blocked_pfs = {take.pool.address for take in taken if take.pool.dev_type in VIRTUAL}
    left = []
    for pool in pools:
        if pool.wiring and pool.wiring.unit in units:
            continue
        if pool.dev_type in VIRTUAL and pool.address in blocked_vfs:
            continue
        if pool.dev_type is DeviceType.PF and pool.address in blocked_pfs:
            continue
        count = pool.count - sum(take.count for take in taken if take.pool == pool)
        if count > 0:
            left.append(pool if count == pool.count else replace(pool, count=count))
    return tuple(left)


def with_placement_pools(state: HostState, stored: HostState) -> HostState:
    """Restore the ``stored`` pools that Placement tracks to a ``state`` that has pending servers subtracted.

    The scheduler only guesses which devices pending servers get. Placement has their real allocations.
    """
    if state is stored or not stored.pools:
        return state
    left = {pool_key(pool): pool for pool in state.pools or ()}
    # Pools that share an IOMMU group or card keep the prediction: Placement does not know that they block each other.
    found = [
        pool if pool.rp_uuid and not (pool.wiring and pool.wiring.unit) else left.get(pool_key(pool))
        for pool in stored.pools
    ]
    return replace(state, pools=tuple(pool for pool in found if pool is not None))


def predict_fit(
    state: HostState, spec: RequestSpec, packing: bool, providers: Providers = NO_CHOICE
) -> ServerFit | None:
    """Predict the server's NUMA placement and devices on the host. Return None if it does not fit."""
    provider_limits = provider_choice(spec.pci_requests, spec.groups, providers) if providers else None
    # Without NUMATopologyFilter the guest topology may not fit. Count the devices regardless.
    for guest in (spec.numa_topology, None) if spec.numa_topology is not None else (None,):
        answer = fit_server(
            state.numa, guest, state.pools or (), spec.pci_requests, provider_limits, numa_limits(state, spec), packing
        )
        if isinstance(answer, ServerFit):
            return answer
    return None
