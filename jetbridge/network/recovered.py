"""Gives a server whose ports the database lacks its address and its security groups again, from its disk's note.

The server must not become more open than the note says. Where that is in doubt, it goes without the group.
"""

from __future__ import annotations

import uuid
from collections.abc import Sequence
from contextlib import suppress
from dataclasses import replace

from jetbridge.db import interfaces, ports, routed, security_groups
from jetbridge.db.connection import Connection, is_writer
from jetbridge.db.paging import EVERYTHING
from jetbridge.errors import Conflict, Invalid
from jetbridge.model.disk import GroupNote, NicNote, ServerNote
from jetbridge.model.networks.network import Port
from jetbridge.model.networks.routed import NETWORK_ID
from jetbridge.model.networks.security_group import NO_GROUP, SecurityGroup, effect
from jetbridge.model.server import NetworkRequest
from jetbridge.network import addresses


def restore(
    conn: Connection, note: ServerNote, nics: Sequence[NetworkRequest]
) -> tuple[tuple[NetworkRequest, ...], list[str]]:
    """Return the NICs with their addresses and groups, and warnings about what they lose. Raises ``Conflict``.

    In a write transaction, create the groups that the database lacks.
    """
    noted = {nic.mac: nic for nic in note.nics if nic.network_id == NETWORK_ID}
    if noted and routed.get(conn) is None:
        raise Conflict(
            f"Server {note.name} was on the routed network. Create that first with `jetbridge network adopt`."
        )
    lost = [nic for nic in nics if nic.network_id == NETWORK_ID and nic.port_id is None and nic.mac in noted]
    if not lost:
        return tuple(nics), []
    if is_writer(conn):
        routed.lock(conn)
    warnings: list[str] = []
    usable = _restore_groups(conn, note)

    def restored(nic: NetworkRequest) -> NetworkRequest:
        if port := _own_port(conn, note.project_id, nic.mac):
            return replace(nic, port_id=port.id, made=False, fixed_ips=port.fixed_ips)
        before = noted[nic.mac]
        kept = [each for each in before.groups or () if each in usable]
        if before.groups is None or len(kept) < len(before.groups):
            warnings.append(
                f"server {note.name} does not get all its security groups back: their earlier rules are unknown, or"
                f" they now allow more. Check them, and run `openstack server add security group {note.uuid} GROUP`"
            )
        address = _free_address(conn, note.project_id, before)
        if before.address and not address:
            warnings.append(f"server {note.name} gets a new address, because {before.address} is not available")
        return replace(nic, fixed_ips=address, security_groups=tuple(kept) or (NO_GROUP,))

    return tuple(restored(nic) if nic in lost else nic for nic in nics), list(dict.fromkeys(warnings))


def update_pending(conn: Connection, note: ServerNote) -> None:
    """Like ``restore``, for a stored server that was not built yet at the backup, and so has no ports."""
    nics = interfaces.of_server(conn, note.uuid)
    for before, after in zip(nics, restore(conn, note, nics)[0], strict=True):
        if after != before:
            interfaces.set_groups(conn, after.id, after.security_groups)
            interfaces.request_ips(conn, after.id, after.fixed_ips)


def _own_port(conn: Connection, project: str, mac: str) -> Port | None:
    """Return the port that the project had created for the server before the backup."""
    found = ports.matching(conn, EVERYTHING, network_id=NETWORK_ID, mac_address=mac, project_id=project, device_id="")
    return next((port for port in found if interfaces.holder(conn, port.id) is None), None)


def _free_address(conn: Connection, project: str, nic: NicNote) -> tuple[str, ...]:
    with suppress(Conflict, Invalid):
        if nic.address and (network := routed.get(conn)):
            return (addresses.require_free(conn, network, project, [nic.address], nic.mac),)
    return ()


def _restore_groups(conn: Connection, note: ServerNote) -> set[str]:
    """Return the ids of the noted groups that allow no more than they did."""
    stored = security_groups.find(conn, [group.id for group in note.groups])
    rules = security_groups.rules_by_group(conn, stored)
    own = {
        group.id for group in note.groups if group.id not in stored or stored[group.id].project_id == note.project_id
    }
    for group in note.groups:
        if group.id not in stored and is_writer(conn):
            _create(conn, note.project_id, group, own)
    return {
        group.id
        for group in note.groups
        if group.id in own and set(map(effect, rules.get(group.id, ()))) <= set(map(effect, group.rules))
    }


def _create(conn: Connection, project: str, group: GroupNote, own: set[str]) -> None:
    """Keep the ids, which tools such as Terraform have stored. A derived id may be that of another project's rule."""
    rules = []
    for rule in (each for each in group.rules if each.remote_group_id in (None, *own)):
        is_free = uuid.UUID(rule.id).version == 4 and security_groups.find_rule(conn, rule.id) is None
        rules.append(replace(rule, id=rule.id if is_free else str(uuid.uuid4()), group_id=group.id, project_id=project))
    security_groups.create(conn, SecurityGroup(group.id, project, group.name, group.description), rules)
