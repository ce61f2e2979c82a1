"""Counts the objects that ``[limits]`` bounds. Each kind is named after its option."""

from __future__ import annotations

from typing import Any

import sqlalchemy as sa
from sqlalchemy.engine import Connection

from jetbridge.db import tables
from jetbridge.db.tables import accelerator_requests, aggregates, auth_tokens, device_profiles, server_groups
from jetbridge.model.image import ImageStatus

_OWNER: Any = sa.bindparam("owner")
_i, _m, _p, _a = tables.instances.c, tables.images.c, tables.ports.c, accelerator_requests.c
_FLAVOR = sa.select(tables.flavors.c.id).where(tables.flavors.c.flavorid == _OWNER).scalar_subquery()


def _count(table: sa.Table, *conditions: sa.ColumnElement[bool]) -> sa.Select[int]:
    return sa.select(sa.func.count()).select_from(table).where(*conditions)


_QUERIES = {
    "servers_per_project": _count(tables.instances, _i.project_id == _OWNER, _i.deleted == 0),
    "server_groups_per_project": _count(server_groups, server_groups.c.project_id == _OWNER),
    "images_per_project": _count(tables.images, _m.owner == _OWNER),
    "queued_images_per_project": _count(tables.images, _m.owner == _OWNER, _m.status != ImageStatus.ACTIVE.value),
    "unattached_ports_per_project": _count(tables.ports, _p.project_id == _OWNER, _p.device_id == ""),
    "unbound_arqs_per_project": _count(accelerator_requests, _a.project_id == _OWNER, _a.instance_uuid.is_(None)),
    "volumes_per_project": _count(tables.volumes, tables.volumes.c.project_id == _OWNER),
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
