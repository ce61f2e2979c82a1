"""Host aggregates. A change increments the generation of each affected host, so schedulers reload it."""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Collection, Mapping
from functools import lru_cache
from typing import Any

import sqlalchemy as sa
from sqlalchemy.engine import Connection

from jetbridge.db import locks
from jetbridge.db.batches import FilterableQuery, LookupQuery, batches
from jetbridge.db.clock import utcnow
from jetbridge.db.tables import aggregate_hosts, aggregate_metadata, aggregates, compute_nodes, instances
from jetbridge.errors import Conflict, NotFound
from jetbridge.model.aggregate import TENANT_KEY, ZONE_KEY, Aggregate, Membership

_a, _h, _m, _n = aggregates.c, aggregate_hosts.c, aggregate_metadata.c, compute_nodes.c

_WITH_METADATA = aggregate_hosts.join(aggregate_metadata, _m.aggregate_id == _h.aggregate_id)
_MEMBERSHIPS = FilterableQuery(
    sa.select(_n.id, _m.key, _m.value).select_from(_WITH_METADATA.join(compute_nodes, _n.host == _h.host)), _n.id
)
_ZONES = sa.select(_h.host, _m.value, _h.aggregate_id).select_from(_WITH_METADATA).where(_m.key == ZONE_KEY)
_ZONES_OF = LookupQuery(_ZONES, _h.host)
_KEYS_WITH_VALUE = sa.select(_m.key).where(_m.value == sa.bindparam("value"))

_cached_membership = lru_cache(maxsize=4096)(Membership)


def lock(conn: Connection) -> None:
    """Serialise changes to aggregates. The rules on names and zones span all of them."""
    locks.acquire(conn, "aggregates")


def create(conn: Connection, uuid: str, name: str) -> Aggregate:
    """Raises ``Conflict`` if the name is in use."""
    _require_unused(conn, name)
    conn.execute(aggregates.insert().values(uuid=uuid, name=name, created_at=utcnow()))
    return _load(conn, _a.uuid == uuid)[0]


def get(conn: Connection, aggregate_id: int) -> Aggregate:
    """Raises ``NotFound``."""
    found = _load(conn, _a.id == aggregate_id)
    if not found:
        raise NotFound(noun="Aggregate", key=aggregate_id)
    return found[0]


def find(conn: Connection, uuid: str, name: str) -> Aggregate | None:
    """Return the aggregate with this UUID, or else the one with this name."""
    return next(iter(_load(conn, _a.uuid == uuid) or _load(conn, _a.name == name)), None)


def listing(conn: Connection) -> list[Aggregate]:
    return _load(conn)


def uuids(conn: Connection) -> list[str]:
    return list(conn.execute(sa.select(_a.uuid).order_by(_a.id)).scalars())


def uuids_of_host(conn: Connection, host: str) -> list[str]:
    return list(conn.scalars(sa.select(_a.uuid).where(_a.id == _h.aggregate_id, _h.host == host).order_by(_a.id)))


def save(conn: Connection, before: Aggregate, after: Aggregate) -> None:
    """Store changes to the name, hosts and metadata. Raises ``Conflict`` if the new name is in use."""
    if after.name != before.name:
        _require_unused(conn, after.name)
    conn.execute(aggregates.update().where(_a.id == after.id).values(name=after.name, updated_at=after.updated_at))
    affected = set(before.hosts) ^ set(after.hosts)
    for host in affected:
        if host in after.hosts:
            conn.execute(aggregate_hosts.insert().values(aggregate_id=after.id, host=host))
        else:
            conn.execute(aggregate_hosts.delete().where(_h.aggregate_id == after.id, _h.host == host))
    if after.metadata != before.metadata:
        affected.update(after.hosts)
        conn.execute(aggregate_metadata.delete().where(_m.aggregate_id == after.id))
        for key, value in after.metadata.items():
            conn.execute(aggregate_metadata.insert().values(aggregate_id=after.id, key=key, value=value))
    for hosts in batches(sorted(affected)):
        conn.execute(
            compute_nodes.update().where(_n.host.in_(hosts), _n.deleted == 0).values(generation=_n.generation + 1)
        )


def delete(conn: Connection, aggregate_id: int) -> None:
    """Delete an aggregate that has no hosts."""
    conn.execute(aggregate_metadata.delete().where(_m.aggregate_id == aggregate_id))
    conn.execute(aggregates.delete().where(_a.id == aggregate_id))


def forget_host(conn: Connection, host: str) -> None:
    conn.execute(aggregate_hosts.delete().where(_h.host == host))


def memberships(conn: Connection, compute_node_ids: Collection[int] | None = None) -> dict[int, Membership]:
    """Return the aggregate metadata by compute node id. Hosts without any are omitted."""
    pairs = defaultdict(list)
    for node, key, value in _MEMBERSHIPS.rows(conn, compute_node_ids):
        pairs[node].append((key, value))
    return {node: _cached_membership(frozenset(found)) for node, found in pairs.items()}


def zones(conn: Connection, hosts: Collection[str] | None = None, *, without: int | None = None) -> dict[str, str]:
    """Return the zone of each host that has one from an aggregate, ignoring the aggregate with the id ``without``."""
    rows = conn.execute(_ZONES) if hosts is None else _ZONES_OF.among(conn, sorted(hosts))
    return {row.host: row.value for row in rows if row.aggregate_id != without}


def zone_names(conn: Connection) -> frozenset[str]:
    """Return the zones of the aggregates that have hosts. An imported member counts once it has joined."""
    has_hosts = sa.exists().where(_h.aggregate_id == _m.aggregate_id, _n.host == _h.host, _n.deleted == 0)
    return frozenset(conn.execute(sa.select(_m.value).where(_m.key == ZONE_KEY, has_hosts)).scalars())


def zone_of(host: sa.ColumnElement[Any]) -> sa.ColumnElement[Any]:
    """Return an SQL expression for the zone that the host in a column has from its aggregates."""
    query = sa.select(sa.func.min(_m.value)).select_from(_WITH_METADATA)
    return query.where(_m.key == ZONE_KEY, _h.host == host).scalar_subquery()


def servers_outside_zone(conn: Connection, zone_by_host: Mapping[str, str]) -> list[str]:
    """Return the servers on these hosts that were requested in another zone than the host's."""
    server = instances.c
    pinned = sa.select(server.uuid, server.host, server.availability_zone).where(
        server.deleted == 0, server.availability_zone.is_not(None)
    )
    rows = LookupQuery(pinned, server.host).among(conn, sorted(zone_by_host))
    return [row.uuid for row in rows if row.availability_zone != zone_by_host[row.host]]


def has_tenant_filter_for(conn: Connection, project_id: str) -> bool:
    """Return whether any aggregate has a ``filter_tenant_id`` key whose whole value is this project."""
    return any(key.startswith(TENANT_KEY) for (key,) in conn.execute(_KEYS_WITH_VALUE, {"value": project_id}).all())


def metadata_keys(conn: Connection) -> frozenset[str]:
    return frozenset(conn.execute(sa.select(_m.key).distinct()).scalars())


def providers(conn: Connection, aggregate_uuid: str) -> frozenset[str]:
    """Return the root provider UUIDs of the aggregate's hosts."""
    joined = aggregates.join(aggregate_hosts, _h.aggregate_id == _a.id).join(compute_nodes, _n.host == _h.host)
    query = sa.select(_n.uuid).select_from(joined).where(_a.uuid == aggregate_uuid, _n.deleted == 0)
    return frozenset(conn.execute(query).scalars())


def host_root_providers(conn: Connection, provider_uuids: Collection[str]) -> frozenset[str]:
    """Return those of the providers that are the roots of our hosts."""
    return frozenset(row.uuid for row in LookupQuery(sa.select(_n.uuid), _n.uuid).among(conn, sorted(provider_uuids)))


def _require_unused(conn: Connection, name: str) -> None:
    if conn.execute(sa.select(_a.id).where(_a.name == name)).first():
        raise Conflict(f"Aggregate {name} already exists. Choose another name.")


def _load(conn: Connection, *conditions: sa.ColumnElement[bool]) -> list[Aggregate]:
    ids = sa.select(_a.id).where(*conditions)
    hosts = defaultdict(list)
    metadata: dict[int, dict[str, str]] = defaultdict(dict)
    for row in conn.execute(sa.select(aggregate_hosts).where(_h.aggregate_id.in_(ids)).order_by(_h.host)):
        hosts[row.aggregate_id].append(row.host)
    for row in conn.execute(sa.select(aggregate_metadata).where(_m.aggregate_id.in_(ids))):
        metadata[row.aggregate_id][row.key] = row.value
    return [
        Aggregate(row.id, row.uuid, row.name, row.created_at, row.updated_at, tuple(hosts[row.id]), metadata[row.id])
        for row in conn.execute(sa.select(aggregates).where(*conditions).order_by(_a.id))
    ]
