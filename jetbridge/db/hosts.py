"""Queries that span a host's tables, and its removal from all of them."""

from __future__ import annotations

from datetime import datetime

import sqlalchemy as sa

from jetbridge.db import (
    aggregates,
    claims,
    compute_nodes,
    device_health,
    host_addresses,
    host_credentials,
    servers,
    services,
    tables,
    volume_copies,
    volume_space,
    volumes,
    wireguard_peers,
)
from jetbridge.db.compute_nodes import ComputeNode
from jetbridge.db.connection import Connection
from jetbridge.db.kinds import KINDS
from jetbridge.db.services import COMPUTE
from jetbridge.errors import HostInUse, HostNotFound, NotFound
from jetbridge.reasons import some

MAX_NAMED = 5
"""The most servers that a refusal lists by name."""

_n, _i, _b = tables.compute_nodes.c, tables.instances.c, tables.operations.c
_IN_USE = sa.select(_n.id).where(
    _n.id == sa.bindparam("node"),
    sa.or_(
        sa.exists().where(_i.compute_node_id == _n.id, _i.deleted == 0),
        sa.exists().where(tables.claims.c.compute_node_id == _n.id),
        sa.exists().where(_b.state == "running", _b.host == _n.host),
        sa.exists().where(tables.volumes.c.host == _n.host),
        *(kind.in_use for kind in KINDS),
    ),
)


def holds_nothing(conn: Connection, node: ComputeNode) -> bool:
    """Return whether the host has no server, volume, operation or device in use."""
    return conn.execute(_IN_USE, {"node": node.id}).first() is None


def all_in_one(conn: Connection) -> list[str]:
    """Return the all-in-one hosts: those that have also run a conductor. If any are in use, return only those."""
    names = services.hosts_of(conn, "nova-conductor")
    nodes = [node for node in compute_nodes.listing(conn) if node.host in names]
    return [node.host for node in [node for node in nodes if not holds_nothing(conn, node)] or nodes]


def forget(conn: Connection, host: str, *, now: datetime) -> None:
    """Remove a host with its compute service and devices. An unknown host is ignored.

    Everything happens in the caller's transaction, so a crash cannot leave half a host. The host's providers become
    orphans (``providers.orphans``).

    An operation that has yet to claim does not block the removal: its claim fails, and it is scheduled again.

    Raises ``HostInUse``, and changes nothing, while servers or volumes are on the host.
    """
    try:
        node = compute_nodes.of_host(conn, host)
        compute_nodes.lock(conn, node.id)  # a later claim finds no host, and an earlier one is seen below
    except HostNotFound:
        node = None
    server_uuids = {server.uuid for server in servers.of_host(conn, host)}
    if node is not None:
        server_uuids |= {claim.server.uuid for claim in claims.of_node(conn, node.id) if claim.live}
    if server_uuids:
        raise HostInUse(host=host, servers=some(server_uuids, MAX_NAMED))
    if volume_ids := [each.id for each in volumes.listing(conn, host=host)]:
        raise HostInUse(
            f"Host {host} has volumes or snapshots ({some(volume_ids, MAX_NAMED)}). Move them with"
            f" `jetbridge hosts drain {host}`. If the host is gone for good, use `openstack volume delete --force`."
        )
    volume_copies.forget(conn, host=host)
    volume_space.save_folder(conn, host, volume_space.VolumeFolder())
    host_credentials.revoke(conn, host)
    wireguard_peers.forget(conn, host)
    host_addresses.replace(conn, host, ())
    if node is not None:
        claims.forget_node(conn, node.id)
        for kind in KINDS:
            kind.forget(conn, node.id, now)
        device_health.replace(conn, node.id, {})
        aggregates.forget_host(conn, host)
        compute_nodes.delete(conn, node.id, now=now)
    try:
        services.delete(conn, services.find(conn, host, COMPUTE).id, now=now)
    except NotFound:
        return
