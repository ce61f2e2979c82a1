"""Queries that span a host's tables, and its removal from all of them."""

from __future__ import annotations

from datetime import datetime
from typing import Any

import sqlalchemy as sa

from jetbridge.db import (
    accelerators,
    aggregates,
    claims,
    compute_nodes,
    device_health,
    nvlink,
    pci_devices,
    servers,
    services,
    vgpu_cards,
    vgpus,
)
from jetbridge.db.compute_nodes import ComputeNode
from jetbridge.db.connection import Connection
from jetbridge.db.services import COMPUTE
from jetbridge.db.tables import builds as _builds
from jetbridge.db.tables import claims as _claims
from jetbridge.db.tables import instances, server_arqs, virtual_interfaces
from jetbridge.db.tables import pci_devices as _devices
from jetbridge.db.tables import vgpus as _vgpus
from jetbridge.errors import HostInUse, HostNotFound, NotFound
from jetbridge.pci.device import OWNED, Condition
from jetbridge.reasons import some

MAX_NAMED = 5
"""How many servers a refusal names."""


_NODE: sa.BindParameter[int] = sa.bindparam("node")
_HOST: sa.BindParameter[str] = sa.bindparam("host")
_taken = _devices.c
_IN_USE = sa.select(
    sa.or_(
        *(
            sa.exists().where(*conditions)
            for conditions in (
                (instances.c.compute_node_id == _NODE, instances.c.deleted == 0),
                (_claims.c.compute_node_id == _NODE,),
                (
                    _taken.compute_node_id == _NODE,
                    _taken.deleted == 0,
                    sa.or_(
                        _taken.status.in_(sorted(status.value for status in OWNED)),
                        _taken.condition == Condition.HELD.value,
                    ),
                ),
                (_builds.c.state == "running", _builds.c.host == _HOST),
                (_vgpus.c.compute_node_id == _NODE,),
                (virtual_interfaces.c.host == _HOST,),
                (server_arqs.c.hostname == sa.bindparam("hostname"),),
            )
        )
    )
)


def holds_nothing(conn: Connection, node: ComputeNode) -> bool:
    """Return whether the host has no server, operation, NIC, accelerator request, vGPU, or owned or held device."""
    return not conn.execute(_IN_USE, _parameters(node)).scalar()


def _parameters(node: ComputeNode) -> dict[str, Any]:
    return {"node": node.id, "host": node.host, "hostname": node.hypervisor_hostname}


def all_in_one(conn: Connection) -> list[str]:
    """Return the hosts that have also run a conductor. If some of them hold anything, return only those."""
    names = services.hosts_of(conn, "nova-conductor")
    nodes = [node for node in compute_nodes.listing(conn) if node.host in names]
    return [node.host for node in [node for node in nodes if not holds_nothing(conn, node)] or nodes]


def forget(conn: Connection, host: str, *, now: datetime) -> None:
    """Remove a host with its compute service, devices, vGPUs and accelerators. An unknown host is ignored.

    Everything happens in the caller's transaction, so a crash cannot leave half a host. The host's providers become
    orphans (``providers.orphans``).

    An operation that has yet to claim does not block the removal: its claim fails, and it is scheduled again.

    Raises ``HostInUse``, and changes nothing, while servers are on the host.
    """
    try:
        node = compute_nodes.of_host(conn, host)
        compute_nodes.lock(conn, node.id)  # a later claim finds no host, and an earlier one is seen below
    except HostNotFound:
        node = None
    held = {server.uuid for server in servers.of_host(conn, host)}
    if node is not None:
        held |= {claim.server.uuid for claim in claims.of_node(conn, node.id) if claim.live}
    if held:
        raise HostInUse(host=host, servers=some(held, MAX_NAMED))
    if node is not None:
        claims.forget_node(conn, node.id)
        accelerators.remove_host(conn, node.id)
        vgpus.forget_node(conn, node.id)
        vgpu_cards.replace(conn, node.id, ())
        device_health.replace(conn, node.id, {})
        nvlink.forget(conn, node.id)
        pci_devices.forget_node(conn, node.id, now=now)
        aggregates.forget_host(conn, host)
        compute_nodes.delete(conn, node.id, now=now)
    try:
        services.delete(conn, services.find(conn, host, COMPUTE).id, now=now)
    except NotFound:
        return
