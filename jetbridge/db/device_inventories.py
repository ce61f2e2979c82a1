"""Generates the free and total vGPUs and accelerators of each card from the device rows. They are never stored."""

from __future__ import annotations

from collections.abc import Collection, Iterator
from functools import lru_cache

import sqlalchemy as sa
from sqlalchemy.engine import Connection

from jetbridge.db.batches import FilterableQuery
from jetbridge.db.codec import decoded
from jetbridge.db.tables import (
    accelerators,
    attach_handles,
    compute_nodes,
    device_health,
    placement_providers,
    server_arqs,
    vgpu_cards,
    vgpus,
)
from jetbridge.mdev.config import DEFAULT_CLASS
from jetbridge.model.accelerator import AcceleratorCondition
from jetbridge.model.host_state import ACCELERATOR, NO_INSTANCES, VGPU, DeviceInventory
from jetbridge.model.request_group import OWNER_TRAIT
from jetbridge.pci.problem import problem_from_text

_n, _p, _health = compute_nodes.c, placement_providers.c, device_health.c
_c, _v, _a, _h, _r = vgpu_cards.c, vgpus.c, accelerators.c, attach_handles.c, server_arqs.c

_CARDS = FilterableQuery(
    sa.select(_c.compute_node_id, _c.name, _c.functions, _c.types, _c.totals, _p.uuid, _health.problem)
    .join_from(vgpu_cards, compute_nodes, _n.id == _c.compute_node_id)
    .outerjoin(placement_providers, (_p.compute_node_id == _n.id) & (_p.name == _n.hypervisor_hostname + "_" + _c.name))
    .outerjoin(device_health, (_health.compute_node_id == _n.id) & (_health.address == _c.address))
    .order_by(_c.compute_node_id, _c.name),
    _c.compute_node_id,
)
_USED_VGPUS = FilterableQuery(
    sa.select(_v.compute_node_id, _v.card, _v.resource_class, sa.func.count())
    .where(_v.instance_uuid.is_not(None))
    .group_by(_v.compute_node_id, _v.card, _v.resource_class),
    _v.compute_node_id,
)
_OURS = frozenset({OWNER_TRAIT})

# A handle that is bound for a build counts as used only from the claim on. Until then, the scheduler counts the server
# as pending, and would count its devices twice.
_UNCLAIMED = sa.exists().where(_r.arq_uuid == _h.arq_uuid, _r.claim_uuid.is_(None))
_HANDLES = sa.select(sa.func.count()).where(_h.accelerator_id == _a.id)
_FREE_HANDLES = _HANDLES.where(_h.condition == AcceleratorCondition.OK.value, _h.arq_uuid.is_(None) | _UNCLAIMED)
_ACCELERATORS = FilterableQuery(
    sa.select(
        *(_a.compute_node_id, _a.address, _a.resource_class, _a.traits, _a.rp_uuid, _a.enabled),
        _FREE_HANDLES.scalar_subquery(),
        _HANDLES.scalar_subquery(),
    ).order_by(_a.compute_node_id, _a.address),
    _a.compute_node_id,
)


def by_node(
    conn: Connection, compute_node_ids: Collection[int] | None = None
) -> dict[int, tuple[DeviceInventory, ...]]:
    """Return the inventories of the given hosts, or of all. Hosts without any are omitted."""
    found: dict[int, list[DeviceInventory]] = {}
    for read in (_vgpus, _accelerators):
        for node, inventory in read(conn, compute_node_ids):
            found.setdefault(node, []).append(inventory)
    return {node: tuple(inventories) for node, inventories in found.items()}


def _vgpus(conn: Connection, nodes: Collection[int] | None) -> Iterator[tuple[int, DeviceInventory]]:
    cards = _CARDS.rows(conn, nodes)
    used = {tuple(row[:3]): row[3] for row in _USED_VGPUS.rows(conn, nodes)} if cards else {}
    for node, name, functions, types, stored_totals, provider, stored_problem in cards:
        totals, problem = decoded(stored_totals), problem_from_text(stored_problem)
        withheld = problem.condition if problem else None
        if not totals and (problem or functions):
            # Keep an empty inventory, so that a refusal can say what is wrong with the card.
            kinds = decoded(types)
            totals = {kind["resource_class"]: 0 for kind in kinds if kind["resource_class"]}
            if not totals and (problem or not kinds):
                totals = {DEFAULT_CLASS: 0}
            withheld = withheld or NO_INSTANCES
        for resource_class, total in totals.items():
            free = 0 if withheld else max(total - used.get((node, name, resource_class), 0), 0)
            yield node, DeviceInventory(VGPU, name, resource_class, free, total, _OURS, provider, withheld)


def _accelerators(conn: Connection, nodes: Collection[int] | None) -> Iterator[tuple[int, DeviceInventory]]:
    for node, address, resource_class, traits, provider, enabled, free, total in _ACCELERATORS.rows(conn, nodes):
        free, withheld = (free, None) if enabled else (0, "disabled")
        yield (
            node,
            DeviceInventory(ACCELERATOR, address, resource_class, free, total, _traits(traits), provider, withheld),
        )


@lru_cache(maxsize=256)
def _traits(text: str) -> frozenset[str]:
    return frozenset(decoded(text))
