"""Counts the objects that ``[limits]`` or a network quota bounds. Each kind is named after its option or resource."""

from __future__ import annotations

from typing import Any

import sqlalchemy as sa
from sqlalchemy.engine import Connection

from jetbridge.db import needed, tables
from jetbridge.db.tables import accelerator_requests, aggregates, auth_tokens, device_profiles, server_groups
from jetbridge.model.image import ImageStatus

_OWNER: Any = sa.bindparam("owner")
_i, _m, _p, _a = tables.instances.c, tables.images.c, tables.ports.c, accelerator_requests.c
_FLAVOR = sa.select(tables.flavors.c.id).where(tables.flavors.c.flavorid == _OWNER).scalar_subquery()


def _count(table: sa.Table, *conditions: sa.ColumnElement[bool]) -> sa.Select[int]:
    return sa.select(sa.func.count()).select_from(table).where(*conditions)


def _of_project(table: sa.Table) -> sa.Select[int]:
    return _count(table, table.c.project_id == _OWNER)


_n = tables.virtual_interfaces.c
_PENDING_PORTS = _count(
    tables.virtual_interfaces, _n.uuid.is_(None), _n.instance_uuid == _i.uuid, _i.project_id == _OWNER, _i.deleted == 0
)
_PENDING_VOLUMES = _count(tables.block_devices, needed.IS_PENDING_VOLUME, _i.project_id == _OWNER)
_OWN_NETWORKS = sa.select(tables.networks.c.id).where(tables.networks.c.project_id == _OWNER)

_QUERIES: dict[str, sa.Select[int]] = {
    "network": _of_project(tables.networks),
    "subnet": _count(tables.floating_subnets, tables.floating_subnets.c.network_id.in_(_OWN_NETWORKS)),
    "port": sa.select(_of_project(tables.ports).scalar_subquery() + _PENDING_PORTS.scalar_subquery()),
    "floatingip": _of_project(tables.floating_ips),
    "security_group": _of_project(tables.security_groups),
    "security_group_rule": _of_project(tables.security_group_rules),
    "security_groups_per_project": _of_project(tables.security_groups),
    "security_group_rules_per_project": _of_project(tables.security_group_rules),
    "servers_per_project": _count(tables.instances, _i.project_id == _OWNER, _i.deleted == 0),
    "server_groups_per_project": _count(server_groups, server_groups.c.project_id == _OWNER),
    "images_per_project": _count(tables.images, _m.owner == _OWNER),
    "queued_images_per_project": _count(tables.images, _m.owner == _OWNER, _m.status != ImageStatus.ACTIVE.value),
    "unattached_ports_per_project": _count(tables.ports, _p.project_id == _OWNER, _p.device_id == ""),
    "unbound_arqs_per_project": _count(accelerator_requests, _a.project_id == _OWNER, _a.instance_uuid.is_(None)),
    "volumes_per_project": sa.select(
        _of_project(tables.volumes).scalar_subquery() + _PENDING_VOLUMES.scalar_subquery()
    ),
    "key_pairs_per_user": _count(tables.key_pairs, tables.key_pairs.c.user_id == _OWNER),
    "tokens_per_user": _count(auth_tokens, auth_tokens.c.user_name == _OWNER),
    "console_tickets_per_user": _count(tables.console_tickets, tables.console_tickets.c.user_id == _OWNER),
    "max_flavors": _count(tables.flavors),
    "max_aggregates": _count(aggregates),
    "max_networks": _count(tables.networks),
    "max_device_profiles": _count(device_profiles),
    "projects_per_flavor": _count(tables.flavor_projects, tables.flavor_projects.c.flavor_id == _FLAVOR),
}


def count(conn: Connection, kind: str, owner: str) -> int:
    return conn.execute(_QUERIES[kind], {"owner": owner}).scalar_one()
