"""Queries for the rows that count against a project's quota."""

from __future__ import annotations

from collections import Counter
from collections.abc import Mapping, Sequence
from typing import Any

import sqlalchemy as sa
from sqlalchemy.engine import Connection

from jetbridge.db.codec import canonical, decoded, flavor_from_text
from jetbridge.db.request_specs import from_json
from jetbridge.db.tables import (
    claims,
    images,
    instance_actions,
    instance_extra,
    instances,
    key_pairs,
    pci_devices,
    quota_reservations,
    request_specs,
    server_groups,
)
from jetbridge.model.claim import LIVE_ROLES, Role
from jetbridge.model.request_spec import RequestSpec
from jetbridge.model.server import Footprint, Server, VmState
from jetbridge.pci.device import DeviceType
from jetbridge.pci.pool import Pool

_i, _c, _d, _r, _a = instances.c, claims.c, pci_devices.c, quota_reservations.c, instance_actions.c

_OF_PROJECT = sa.and_(_i.project_id == sa.bindparam("project"), _i.deleted == 0)
_RELEASED = _i.footprint == Footprint.DISKS_ONLY.value
_SIZES = sa.select(
    _i.uuid, _i.user_id, sa.case((_RELEASED, 0), else_=_i.vcpus), sa.case((_RELEASED, 0), else_=_i.memory_mb)
).where(_OF_PROJECT)
_SPECS = (
    sa.select(request_specs.c.spec, _i.compute_node_id)
    .join(instances, _i.uuid == request_specs.c.instance_uuid)
    .where(_OF_PROJECT)
)
_IN_FLIGHT_SPECS = sa.union_all(
    _SPECS.where(_i.vm_state == VmState.BUILDING.value),
    sa.select(_c.request_spec, _c.compute_node_id)
    .join(instances, _i.uuid == _c.instance_uuid)
    .where(_OF_PROJECT, _c.role.in_([Role.INCOMING.value, Role.OUTGOING.value])),
)
_CLAIM_SPEC = sa.func.coalesce(_c.request_spec, request_specs.c.spec)
_CLAIMS = (
    sa.select(
        _i.uuid,
        _c.uuid,
        _c.compute_node_id,
        _c.vcpus,
        _c.memory_mb,
        sa.case((_CLAIM_SPEC.contains('"resources":{"'), _CLAIM_SPEC)),
    )
    .join_from(instances, claims, _c.instance_uuid == _i.uuid)
    .join(request_specs, request_specs.c.instance_uuid == _i.uuid)
    .where(_OF_PROJECT, _c.role.in_([role.value for role in LIVE_ROLES]))
)
_HELD_PCI_DEVICES = (
    sa.select(_i.uuid, _d.claim_uuid, _d.resource_class, _d.vendor_id, _d.product_id)
    .join_from(instances, pci_devices, _d.instance_uuid == _i.uuid)
    .where(_OF_PROJECT, _d.deleted == 0)
)
_KINDS = (
    sa.select(_d.vendor_id, _d.product_id, _d.dev_type, _d.pool_tags, _d.resource_class)
    .where(_d.deleted == 0)
    .distinct()
)
_ACTION_IS_RUNNING = sa.exists().where(
    _a.instance_uuid == _r.instance_uuid, _a.request_id == _r.request_id, _a.finish_time.is_(None)
)
_RESERVED = sa.select(_r.instance_uuid, _r.amounts).where(_r.project_id == sa.bindparam("project"), _ACTION_IS_RUNNING)


def sizes(conn: Connection, project_id: str) -> Sequence[Any]:
    """Return rows of server UUID, user id, vCPUs and memory. A server that holds only its disks counts 0 of both."""
    return conn.execute(_SIZES, {"project": project_id}).all()


def in_flight_requests(conn: Connection, project_id: str) -> list[tuple[RequestSpec, int | None]]:
    """Return the requests that device rows do not fully show: those of builds, and of the other claim of a move.

    In a resize on one host the two claims share devices, and a device's row names only one claim.
    Each request comes with its compute node, if it has one.
    """
    return [(from_json(decoded(text)), node) for text, node in conn.execute(_IN_FLIGHT_SPECS, {"project": project_id})]


def claimed(conn: Connection, project_id: str) -> list[tuple[str, str, int, int, int, RequestSpec | None]]:
    """Return server UUID, claim UUID, compute node, vCPUs, memory, and the request if it has other resources."""
    return [
        (server, claim, node, vcpus, memory_mb, from_json(decoded(text)) if text else None)
        for server, claim, node, vcpus, memory_mb, text in conn.execute(_CLAIMS, {"project": project_id})
    ]


def held_pci_devices(conn: Connection, project_id: str) -> Sequence[Any]:
    """Return rows of server UUID, claim UUID, configured resource class, vendor id and product id."""
    return conn.execute(_HELD_PCI_DEVICES, {"project": project_id}).all()


def device_kinds(conn: Connection) -> list[Pool]:
    """Return one pool, without location or count, for each kind of PCI device in the fleet."""
    return [
        Pool(vendor, product, None, DeviceType(dev_type), "", 0, decoded(tags), resource_class=resource_class)
        for vendor, product, dev_type, tags, resource_class in conn.execute(_KINDS)
    ]


def reservations(conn: Connection, project_id: str) -> list[tuple[str, Counter[str]]]:
    """Return the server UUID and amounts of each reservation whose instance action is still running."""
    return [(server, Counter(decoded(text))) for server, text in conn.execute(_RESERVED, {"project": project_id})]


def reserve(conn: Connection, server: Server, request_id: str, amounts: Mapping[str, int]) -> None:
    """Store a reservation, and delete the project's lapsed ones."""
    conn.execute(quota_reservations.delete().where(_r.project_id == server.project_id, ~_ACTION_IS_RUNNING))
    conn.execute(
        quota_reservations.insert().values(
            instance_uuid=server.uuid, request_id=request_id, project_id=server.project_id, amounts=canonical(amounts)
        )
    )


def grown_disks(conn: Connection, project_id: str) -> dict[str, int]:
    """Return the GiB by which each root disk exceeds its flavor's. During a move, the larger amount counts."""
    flavor, marker = instance_extra.c.flavor, '"grown_gb":'
    own = sa.select(_i.uuid, flavor).join_from(instances, instance_extra, instance_extra.c.instance_uuid == _i.uuid)
    rows = conn.execute(own.where(_OF_PROJECT, flavor.contains(marker)), {"project": project_id})
    found = {uuid: flavor_from_text(text).grown_gb for uuid, text in rows}
    moving = sa.select(_i.uuid, _c.request_spec).join_from(instances, claims, _c.instance_uuid == _i.uuid)
    roles = Role.INCOMING.value, Role.OUTGOING.value
    moving = moving.where(_OF_PROJECT, _c.role.in_(roles), _c.request_spec.contains(marker))
    for uuid, text in conn.execute(moving, {"project": project_id}):
        found[uuid] = max(found.get(uuid, 0), from_json(decoded(text)).flavor.grown_gb)
    return found


def image_bytes(conn: Connection, project_id: str) -> int:
    return int(conn.execute(sa.select(sa.func.sum(images.c.size)).where(images.c.owner == project_id)).scalar() or 0)


def is_shelved_image(conn: Connection, project_id: str, image_id: str) -> bool:
    query = sa.select(_i.id).where(_OF_PROJECT, _i.shelved_image == image_id)
    return conn.execute(query, {"project": project_id}).first() is not None


def group_count(conn: Connection, project_id: str, user_id: str | None = None) -> int:
    query = sa.select(sa.func.count()).where(server_groups.c.project_id == project_id)
    return conn.execute(query.where(server_groups.c.user_id == user_id) if user_id else query).scalar_one()


def key_pair_count(conn: Connection, user_id: str) -> int:
    return conn.execute(sa.select(sa.func.count()).where(key_pairs.c.user_id == user_id)).scalar_one()
