"""The security groups of the embedded Network service. Every writer holds ``routed.lock``."""

from __future__ import annotations

from collections.abc import Sequence
from contextlib import suppress
from dataclasses import replace

from jetbridge import limits
from jetbridge.config.settings import Settings
from jetbridge.db import interfaces, needed, ports, routed
from jetbridge.db import security_groups as rows
from jetbridge.db.connection import Connection
from jetbridge.errors import Conflict, Invalid, NotFound
from jetbridge.model.context import RequestContext
from jetbridge.model.networks.network import Port
from jetbridge.model.networks.routed import NETWORK_ID
from jetbridge.model.networks.security_group import (
    DEFAULT_GROUP,
    NO_GROUP,
    Rule,
    SecurityGroup,
    checked,
    default_group,
    default_group_id,
    effect,
    initial_rules,
)
from jetbridge.model.server import NetworkRequest, Server
from jetbridge.quota import networks as quota
from jetbridge.quota import objects
from jetbridge.quota.resources import SECURITY_GROUP, SECURITY_GROUP_RULE
from jetbridge.reasons import some


def ensure_default(conn: Connection, project: str) -> None:
    """Create the project's default group if it has none. No quota refuses that."""
    group = default_group(project)
    if not rows.find(conn, [group.id]):
        routed.lock(conn)
        if not rows.find(conn, [group.id]):
            rows.create(conn, group, initial_rules(group))


def visible(conn: Connection, context: RequestContext, group_id: str) -> SecurityGroup:
    """Raises ``NotFound``, also for a group of another project."""
    group = rows.find(conn, [group_id]).get(group_id)
    if group is None or not context.sees(group.project_id):
        raise NotFound(noun="Security group", key=group_id)
    return group


def create(conn: Connection, settings: Settings, group: SecurityGroup) -> None:
    """Raises ``Conflict`` for the name ``default``, ``OverQuota`` and ``LimitReached``."""
    _refuse_default_name(group.name)
    ensure_default(conn, group.project_id)
    rules = initial_rules(group)
    objects.SECURITY_GROUPS.require_room(conn, settings, group.project_id, 1)
    objects.SECURITY_GROUP_RULES.require_room(conn, settings, group.project_id, len(rules))
    quota.require_room(conn, group.project_id, {SECURITY_GROUP: 1, SECURITY_GROUP_RULE: len(rules)})
    rows.create(conn, group, rules)


def update(conn: Connection, group: SecurityGroup, name: str | None, description: str | None) -> None:
    if name not in (None, group.name):
        if group.is_default:
            raise Conflict("The default security group cannot be renamed. Create another group.")
        _refuse_default_name(str(name))
        group = replace(group, name=str(name))
    rows.save(conn, group if description is None else replace(group, description=description))


def delete(conn: Connection, context: RequestContext, group: SecurityGroup) -> None:
    """Raises ``Conflict`` for a group that is in use. Only an admin deletes a default group, which then starts afresh."""
    if group.is_default and not context.is_admin:
        raise Conflict("The default security group cannot be deleted. Delete its rules instead.")
    if members := rows.ports_in(conn, group.id):
        raise Conflict(f"Security group {group.name} ({group.id}) is in use. Remove it from the ports {some(members)}.")
    if waiting := needed.security_group(conn, group.id):
        raise Conflict(f"Security group {group.name} is in use by servers that are not built yet: {some(waiting)}.")
    rows.delete(conn, group.id)


def add_rules(conn: Connection, settings: Settings, group: SecurityGroup, rules: Sequence[Rule]) -> None:
    """Add all rules or none. Raises ``Invalid``, ``NotFound``, ``Conflict`` for a duplicate, and as ``create``."""
    rules = [checked(rule) for rule in rules]
    _require_in_project(conn, group.project_id, [rule.remote_group_id for rule in rules if rule.remote_group_id])
    stored = {effect(rule): rule.id for rule in rows.rules_by_group(conn, [group.id]).get(group.id, ())}
    added = [effect(rule) for rule in rules]
    if existing := next((stored[each] for each in added if each in stored), None):
        raise Conflict(f"Security group rule already exists. Rule id is {existing}.")  # clients parse this text
    if len(set(added)) < len(added):
        raise Conflict("The request has the same security group rule twice. Give each rule once.")
    objects.SECURITY_GROUP_RULES.require_room(conn, settings, group.project_id, len(rules))
    quota.require_room(conn, group.project_id, {SECURITY_GROUP_RULE: len(rules)})
    rows.add_rules(conn, rules)


def names(conn: Connection, project: str) -> dict[str, str]:
    """Return the names of the project's groups by id, with a default group that is still to be created."""
    return {default_group_id(project): DEFAULT_GROUP} | {group.id: group.name for group in rows.listing(conn, project)}


def require_enforced(conn: Connection, subject: str, network_id: str, project: str, group_ids: Sequence[str]) -> None:
    """Raise ``Invalid`` if a port on this network would not enforce the groups. ``subject`` names the port or network.

    Clients name the default group by habit, so any port accepts that one.
    """
    if network_id == NETWORK_ID or set(group_ids) <= {default_group_id(project)}:
        return
    fix = (
        "Use the network default" if routed.get(conn) else "An admin can get one that is with `jetbridge network adopt`"
    )
    raise Invalid(f"{subject} is not filtered, so it cannot enforce security_groups. {fix}, or omit the groups.")


def bind_new_port(conn: Connection, port: Port, group_ids: Sequence[str]) -> None:
    """Give a new port those of the groups that its project has. Without ids, a filtered port gets the default group."""
    default = default_group_id(port.project_id)
    wanted = group_ids or ((default,) if port.network_id == NETWORK_ID else ())
    if default in wanted:
        ensure_default(conn, port.project_id)
    if found := [group.id for group in rows.find(conn, wanted).values() if group.project_id == port.project_id]:
        rows.set_for_port(conn, port.id, found)


def set_for_port(conn: Connection, port: Port, group_ids: Sequence[str]) -> None:
    """Replace a port's groups. Raises ``NotFound`` for a group of another project, and ``Invalid``."""
    limits.PORT_GROUPS.check(set(group_ids))
    ensure_default(conn, port.project_id)
    _require_in_project(conn, port.project_id, group_ids)
    require_enforced(conn, f"Port {port.id}", port.network_id, port.project_id, group_ids)
    rows.set_for_port(conn, port.id, group_ids)


def set_for_server(conn: Connection, server: Server, group_id: str, *, member: bool) -> bool:
    """Add the group to all of a server's ports, also to those still to be created, or remove it from them.

    Return whether there was a port to change.
    """
    own = {(port.network_id, port.mac): port.id for port in ports.listing(conn, device_id=server.uuid)}
    found = False
    for nic in interfaces.of_server(conn, server.uuid):
        port = _locked_port(conn, nic.port_id or own.get((nic.network_id, nic.mac)))
        before = rows.of_ports(conn, [port.id])[port.id] if port else pending_groups(server.project_id, nic)
        if not member and group_id not in before:
            continue
        found, after = True, [each for each in before if each != group_id] + [group_id] * member
        if port is not None:
            set_for_port(conn, port, after)
        else:
            limits.PORT_GROUPS.check(after)
            ensure_default(conn, server.project_id)
            require_enforced(conn, f"Network {nic.network}", nic.network_id, server.project_id, after)
            interfaces.set_groups(conn, nic.id, after or (NO_GROUP,))
    return found


def pending_groups(project: str, nic: NetworkRequest) -> list[str]:
    """Return the groups that a NIC's port will get when it is created."""
    if not nic.security_groups and nic.network_id == NETWORK_ID:
        return [default_group_id(project)]
    return [each for each in nic.security_groups if each != NO_GROUP]


def of_servers(conn: Connection, servers: Sequence[Server]) -> dict[str, list[SecurityGroup]]:
    """Return the groups of each server's ports, by name. A server without any is left out."""
    of_ports = rows.of_ports(conn, [nic.port_id for server in servers for nic in server.networks if nic.port_id])
    wanted = {
        server.uuid: {
            group_id
            for nic in server.networks
            for group_id in (of_ports[nic.port_id] if nic.port_id else pending_groups(server.project_id, nic))
        }
        for server in servers
    }
    groups = rows.find(conn, list(set().union(*wanted.values())))
    return {
        uuid: sorted((groups[each] for each in ids if each in groups), key=lambda group: (group.name, group.id))
        for uuid, ids in wanted.items()
        if ids
    }


def _locked_port(conn: Connection, port_id: str | None) -> Port | None:
    with suppress(NotFound):
        return ports.get(conn, port_id) if port_id else None
    return None


def _require_in_project(conn: Connection, project: str, group_ids: Sequence[str]) -> None:
    found = rows.find(conn, group_ids)
    for group_id in group_ids:
        if group_id not in found or found[group_id].project_id != project:
            raise NotFound(
                f"Security group {group_id} could not be found in project {project}. Give the id of one of its groups."
            )


def _refuse_default_name(name: str) -> None:
    if name.lower() == DEFAULT_GROUP:
        raise Conflict("Default security group already exists. Choose another name.")
