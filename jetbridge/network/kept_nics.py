"""Notes a server's NICs before its delete releases their ports, and gives them back in an undelete.

A NIC keeps its MAC address, by which the guest knows it. The server must not become more open than it was.
"""

from __future__ import annotations

from collections.abc import Collection, Mapping, Sequence
from contextlib import suppress
from dataclasses import replace

from jetbridge.db import interfaces, needed, routed, security_groups
from jetbridge.db.connection import Connection
from jetbridge.errors import Conflict, Invalid, NotFound
from jetbridge.model.networks.routed import NETWORK_ID
from jetbridge.model.networks.security_group import NO_GROUP
from jetbridge.model.server import NetworkRequest, Server
from jetbridge.network import addresses
from jetbridge.network.ports import Ports

GroupsByPort = Mapping[str, Sequence[str] | None]
"""None for a port to which no security groups apply."""


def noted(server: Server, groups_by_port: GroupsByPort) -> tuple[NetworkRequest, ...]:
    """Return the NICs as they are before any host binds them. A port whose groups are unknown gets none."""

    def unbound(nic: NetworkRequest) -> NetworkRequest:
        nic = replace(nic, id=0, host=None, claim_uuid=None, plug=None)
        if not nic.made or nic.port_id is None:
            return nic
        groups = groups_by_port.get(nic.port_id, ())
        return replace(nic, port_id=None, security_groups=() if groups is None else tuple(groups) or (NO_GROUP,))

    return tuple(unbound(nic) for nic in server.networks if nic.task is None)


def embedded_groups(conn: Connection, server: Server) -> GroupsByPort:
    is_filtered = {nic.port_id: nic.network_id == NETWORK_ID for nic in server.networks if nic.port_id}
    stored = security_groups.of_ports(conn, list(is_filtered)) if is_filtered else {}
    return {port: groups if groups or is_filtered[port] else None for port, groups in stored.items()}


def available(
    ports: Ports, nics: Sequence[NetworkRequest], group_ids: Collection[str]
) -> tuple[list[NetworkRequest], list[str]]:
    """Return the NICs whose network and port can be used again, with those groups that still exist, and warnings."""
    usable, warnings = [], []
    for nic in nics:
        if loss := _loss(ports, nic):
            warnings.append(f"it has lost its NIC on network {nic.network}, because {loss}")
            continue
        wanted = [group for group in nic.security_groups if group != NO_GROUP]
        if nic.made and not set(wanted) <= set(group_ids):
            warnings.append("one of its security groups has been deleted, so it may accept fewer connections")
            nic = replace(nic, security_groups=tuple(group for group in wanted if group in group_ids) or (NO_GROUP,))
        usable.append(nic)
    return usable, list(dict.fromkeys(warnings))


def _loss(ports: Ports, nic: NetworkRequest) -> str | None:
    try:
        ports.network(nic.network_id or nic.network)
    except NotFound:
        return "the network has been deleted"
    if nic.port_id is None:
        return None
    try:
        port = ports.port(nic.port_id)
    except NotFound:
        return f"port {nic.port_id} has been deleted"
    if port.device_id:
        return f"another server has port {nic.port_id}"
    return f"port {nic.port_id} has another type now" if port.vnic_type is not nic.vnic_type else None


def restore(conn: Connection, server: Server, nics: Sequence[NetworkRequest]) -> tuple[list[NetworkRequest], list[str]]:
    """Store the NICs whose ports no waiting server has taken, and return them with warnings."""
    if any(nic.network_id == NETWORK_ID for nic in nics):
        routed.lock(conn)
    restored, warnings = [], []
    for nic in nics:
        if nic.port_id is not None and interfaces.holder(conn, nic.port_id) is not None:
            warnings.append(f"it has lost its NIC on network {nic.network}, because another server has its port")
            continue
        if nic.made and nic.network_id != NETWORK_ID:
            nic = replace(nic, fixed_ips=nic.requested_ips)
        elif nic.made and nic.fixed_ips and not _is_free(conn, server.project_id, nic):
            warnings.append(f"it gets a new address, because {nic.fixed_ips[0]} is taken")
            nic = replace(nic, fixed_ips=())
        restored.append(nic)
    interfaces.add(conn, server.uuid, restored)
    return restored, warnings


def _is_free(conn: Connection, project: str, nic: NetworkRequest) -> bool:
    with suppress(Conflict, Invalid):
        if network := routed.get(conn):
            address = addresses.require_free(conn, network, project, nic.fixed_ips, nic.mac)
            return address not in needed.fixed_ips(conn, NETWORK_ID)
    return False
