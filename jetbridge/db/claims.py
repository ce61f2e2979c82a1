"""Stores claims: the resources that a server holds on one host.

Lock the host (``compute_nodes.lock``) before changing its usage.
The current claim has no request spec or folder of its own: it uses the server's.
"""

from __future__ import annotations

from collections.abc import Collection, Sequence
from dataclasses import replace
from datetime import datetime
from typing import Any

import sqlalchemy as sa

from jetbridge.db import request_specs, servers, tables
from jetbridge.db.batches import LookupQuery
from jetbridge.db.codec import canonical, decoded, guest_topology_from_text, topology_to_text
from jetbridge.db.connection import Connection
from jetbridge.db.server_filter import ServerFilter
from jetbridge.db.tables import claims
from jetbridge.model.capacity import disk_gb
from jetbridge.model.claim import Claim, Role
from jetbridge.model.server import Server

_t = claims.c
_specs = tables.request_specs.c
_ALL = (
    sa.select(claims, sa.func.coalesce(_t.request_spec, _specs.spec).label("spec"))
    .join(tables.request_specs, _specs.instance_uuid == _t.instance_uuid)
    .order_by(_t.id)
)
_OF_SERVER = _ALL.where(_t.instance_uuid == sa.bindparam("server"))
_IS_NO_KEPT_DISK = sa.or_(_t.role != Role.RETAINED.value, _t.kept_until.is_(None))
_OF_NODE = _ALL.where(_t.compute_node_id == sa.bindparam("node"), _IS_NO_KEPT_DISK)
_i = tables.instances.c
_OF_DELETED = (
    _ALL.join(tables.instances, _i.uuid == _t.instance_uuid)
    .join(tables.compute_nodes, tables.compute_nodes.c.id == _t.compute_node_id)
    .where(tables.compute_nodes.c.host == sa.bindparam("host"), _t.role == Role.RETAINED.value, _i.deleted != 0)
)
_FOLDERS = LookupQuery(
    sa.select(_i.id, _i.uuid, _i.instance_name, _i.folder, _t.folder.label("claim_folder")).join_from(
        claims, tables.instances, _i.uuid == _t.instance_uuid
    ),
    _t.instance_uuid,
)
_INSERT = claims.insert()
_UPDATE = claims.update().where(_t.uuid == sa.bindparam("claim"))
_DELETE = claims.delete().where(_t.uuid == sa.bindparam("claim"))


def create(conn: Connection, claim: Claim, *, now: datetime, current: Claim | None = None) -> None:
    conn.execute(_INSERT, {"uuid": claim.uuid, "created_at": now, **_columns(claim, current)})


def save(conn: Connection, claim: Claim, *, current: Claim | None = None) -> None:
    conn.execute(_UPDATE, {"claim": claim.uuid, **_columns(claim, current)})


def delete(conn: Connection, uuid: str) -> bool:
    """Return whether the claim existed."""
    return conn.execute(_DELETE, {"claim": uuid}).rowcount == 1


def delete_retained(conn: Connection, uuid: str) -> None:
    """Like ``delete``, unless an undelete has made the claim current."""
    conn.execute(_DELETE.where(_t.role == Role.RETAINED.value), {"claim": uuid})


def switch(conn: Connection, leaving: Claim | None, entering: Claim | None) -> None:
    """Make ``entering`` the current claim, and copy its host, flavor and folder to the server. None means no host."""
    if leaving is not None:
        save(conn, replace(leaving, role=Role.OUTGOING), current=entering)
        servers.unplace(conn, leaving.server.uuid)
    if entering is None:
        return
    uuid, spec = entering.server.uuid, entering.spec
    save(conn, replace(entering, role=Role.CURRENT, keep_disk=False))
    servers.place(conn, uuid, entering.host, entering.host, entering.compute_node_id)
    servers.update(
        conn,
        uuid,
        folder=entering.server.folder,
        image_ref=spec.image_ref,
        availability_zone=spec.availability_zone,
    )
    servers.set_flavor(conn, uuid, spec.full_flavor)
    _copy_to_server(conn, entering)


def resize(conn: Connection, claim: Claim) -> None:
    """Store the current claim with another spec. Its domain must be defined again before it starts."""
    save(conn, claim)
    _copy_to_server(conn, claim)


def _copy_to_server(conn: Connection, claim: Claim) -> None:
    uuid = claim.server.uuid
    servers.update(conn, uuid, footprint=claim.spec.footprint, stale_definition=True)
    servers.set_pci_requests(conn, uuid, claim.spec.pci_requests)
    servers.set_numa_topology(conn, uuid, claim.topology)
    request_specs.save(conn, claim.spec)


def of_server(conn: Connection, server: Server) -> tuple[Claim, ...]:
    """Return the server's claims on all hosts, oldest first."""
    return tuple(_claim(row, server) for row in conn.execute(_OF_SERVER, {"server": server.uuid}))


def current(conn: Connection, server: Server) -> Claim | None:
    return next((claim for claim in of_server(conn, server) if claim.role is Role.CURRENT), None)


def of_node(conn: Connection, compute_node_id: int) -> tuple[Claim, ...]:
    """Return the host's claims, also of deleted servers. Their kept disks are left out, because they can be many."""
    return _with_servers(conn, conn.execute(_OF_NODE, {"node": compute_node_id}).all())


def of_deleted_servers(conn: Connection, host: str, due_at: datetime | None = None) -> tuple[Claim, ...]:
    """Return the claims that have only the disk of a deleted server on this host.

    With ``due_at``, return only those that are no longer kept then, or whose record is from a restored backup.
    """
    query = _OF_DELETED
    if due_at is not None:
        is_from_backup = sa.exists().where(tables.restored_servers.c.instance_uuid == _t.instance_uuid)
        query = query.where(sa.or_(_t.kept_until.is_(None), _t.kept_until <= due_at, is_from_backup))
    return _with_servers(conn, conn.execute(query, {"host": host}).all())


def _with_servers(conn: Connection, rows: Sequence[sa.Row[Any]]) -> tuple[Claim, ...]:
    if not rows:
        return ()
    wanted = ServerFilter(uuids=frozenset(row.instance_uuid for row in rows), deleted=None)
    owners = {server.uuid: server for server in servers.find(conn, wanted)}
    return tuple(_claim(row, owners[row.instance_uuid]) for row in rows if row.instance_uuid in owners)


def folders(conn: Connection, server_uuids: Collection[str]) -> set[tuple[str, str]]:
    """Return the server UUID and guest folder of each claim of these servers, on any host."""
    return {
        (row.uuid, row.claim_folder or row.folder or row.instance_name or f"instance-{row.id:08x}")
        for row in _FOLDERS.among(conn, sorted(server_uuids))
    }


def retained(conn: Connection) -> list[Claim]:
    """Return the claims that only keep a disk of a server that is not deleted."""
    query = sa.select(_t.instance_uuid).where(_t.role == Role.RETAINED.value).distinct()
    owners = servers.get_many(conn, list(conn.execute(query).scalars())).values()
    return [claim for server in owners for claim in of_server(conn, server) if claim.role is Role.RETAINED]


def consumers_of_node(conn: Connection, compute_node_id: int) -> dict[str | None, str]:
    """Return the Placement consumer of each claim on the host, by claim UUID."""
    query = sa.select(_t.uuid, _t.instance_uuid, _t.role).where(_t.compute_node_id == compute_node_id)
    return {row.uuid: row.instance_uuid if row.role == Role.CURRENT else row.uuid for row in conn.execute(query)}


def forget_node(conn: Connection, compute_node_id: int) -> None:
    conn.execute(claims.delete().where(_t.compute_node_id == compute_node_id))


def _sizes(claim: Claim) -> dict[str, int]:
    """Return the vCPUs, memory and disk of the claim's flavor, by column name."""
    flavor = claim.spec.flavor
    return {"vcpus": flavor.vcpus, "memory_mb": flavor.memory_mb, "disk_gb": disk_gb(flavor)}


def _columns(claim: Claim, current: Claim | None) -> dict[str, Any]:
    """Return the claim's row. If the server's ``current`` claim is on the same host, store only the sizes beyond it."""
    sizes, is_current = _sizes(claim), claim.role is Role.CURRENT
    if current is not None and current.compute_node_id == claim.compute_node_id:
        sizes = {name: max(0, sizes[name] - current_size) for name, current_size in _sizes(current).items()}
    return {
        "instance_uuid": claim.server.uuid,
        "role": claim.role.value,
        "host": claim.host,
        "compute_node_id": claim.compute_node_id,
        **sizes,
        "numa_topology": topology_to_text(claim.topology),
        "request_spec": None if is_current else canonical(request_specs.to_json(claim.spec)),
        "folder": None if is_current else claim.server.folder,
        "keep_disk": claim.keep_disk,
    }


def _claim(row: sa.Row[Any], server: Server) -> Claim:
    spec = request_specs.from_json(decoded(row.spec))
    if row.request_spec is not None:
        server = replace(server, flavor=spec.full_flavor, image_ref=spec.image_ref, folder_name=row.folder)
    topology = guest_topology_from_text(row.numa_topology)
    return Claim(
        row.uuid,
        server,
        Role(row.role),
        row.host,
        row.compute_node_id,
        spec,
        topology,
        row.keep_disk and (row.kept_until is not None or not server.deleted),
        row.kept_until,
    )
