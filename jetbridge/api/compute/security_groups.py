"""A server's security groups, in the embedded Network service or in Neutron."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from contextlib import suppress
from dataclasses import replace
from typing import Any

from jetbridge import limits
from jetbridge.api.call import Call
from jetbridge.api.network.requests import write
from jetbridge.api.network.views import group_views
from jetbridge.db import security_groups
from jetbridge.db.connection import Connection
from jetbridge.errors import Invalid, NetworkServiceFailed, NotFound
from jetbridge.model.networks.routed import NETWORK_ID
from jetbridge.model.networks.security_group import DEFAULT_GROUP, SecurityGroup, default_group_id
from jetbridge.model.server import Server
from jetbridge.network import groups
from jetbridge.network.nics import ResolvedNic
from jetbridge.reasons import some


def with_groups(call: Call, nics: tuple[ResolvedNic, ...], keys: Sequence[str]) -> tuple[ResolvedNic, ...]:
    """Apply the groups to the ports that will be created. An existing port keeps its own. Raises ``Invalid``."""
    if call.services.neutron is None:
        return _with_embedded_groups(call, nics, keys)
    if set(keys) <= {DEFAULT_GROUP}:  # clients send it by default; Neutron applies it by itself where it can
        return nics
    ids = _resolve(call, call.context.project, keys)
    _require_network(nics, keys)
    for nic in nics:
        if nic.port is None and not nic.network.port_security:
            raise Invalid(
                f"Network {nic.network.name} has no port security, so it cannot enforce security groups. Omit them."
            )
    return tuple(nic if nic.port else replace(nic, security_groups=ids) for nic in nics)


def _with_embedded_groups(call: Call, nics: tuple[ResolvedNic, ...], keys: Sequence[str]) -> tuple[ResolvedNic, ...]:
    project = call.context.project
    ids = _resolve(call, project, limits.PORT_GROUPS.check(keys)) if keys else ()
    named = {*ids} - {default_group_id(project)}
    if named:
        _require_network(nics, keys)
    if ids:
        with call.services.database.read() as conn:
            for nic in nics:
                groups.require_enforced(conn, f"Network {nic.network.name}", nic.network.id, project, ids)
            if nics and all(nic.port for nic in nics):
                _require_on_ports(conn, [nic.port.id for nic in nics if nic.port], named)

    def of(nic: ResolvedNic) -> tuple[str, ...]:
        return ids or ((default_group_id(project),) if nic.network.id == NETWORK_ID else ())

    return tuple(nic if nic.port else replace(nic, security_groups=of(nic)) for nic in nics)


def _require_network(nics: Sequence[ResolvedNic], keys: Sequence[str]) -> None:
    if not nics:
        raise Invalid(
            f"The server has no network, so security_groups {some(keys)} would have no effect. Give it a network, or"
            " omit the groups."
        )


def _require_on_ports(conn: Connection, port_ids: Sequence[str], group_ids: set[str]) -> None:
    """Refuse groups that would apply to no port."""
    if missing := group_ids.difference(*security_groups.of_ports(conn, port_ids).values()):
        raise Invalid(
            f"An existing port keeps its own groups, so security_groups {some(missing)} would have no effect. Omit it,"
            f" and run `openstack port set --security-group GROUP {port_ids[0]}`."
        )


def change_group(call: Call, server: Server, key: str, *, member: bool) -> None:
    """Add the group to all of the server's ports, or remove it from them."""
    (group,) = _resolve(call, server.project_id, [key])
    if call.services.neutron is not None:
        changed = call.services.neutron.set_security_group(server.uuid, group, member=member)
    else:
        changed = write(call.services, lambda conn: groups.set_for_server(conn, server, group, member=member))
    if not changed:
        raise NotFound(f"Server {server.uuid} has no port{'' if member else f' in security group {key}'}.")


def views_of(call: Call, server: Server) -> list[dict[str, Any]]:
    """Return the server's groups with their rules. Raises ``NetworkServiceFailed``."""
    if (neutron := call.services.neutron) is not None:
        found = neutron.groups_of([server.uuid] if server.networks else [])
        return [_view(group, {}) for group in found.get(server.uuid, ())]
    with call.services.database.read() as conn:
        return embedded_views(conn, groups.of_servers(conn, [server]).get(server.uuid, ()))


def names_of(call: Call, conn: Connection, servers: Sequence[Server]) -> Mapping[str, object]:
    """Return the ``security_groups`` field by server. Servers are still listed, without it, while Neutron is down."""
    if (neutron := call.services.neutron) is None:
        own = groups.of_servers(conn, servers)
        return {uuid: [{"name": group.name} for group in found] for uuid, found in own.items()}
    with suppress(NetworkServiceFailed):
        by_server = neutron.groups_of([server.uuid for server in servers if server.networks])
        return {uuid: [{"name": group["name"]} for group in found] for uuid, found in by_server.items()}
    return {}


def embedded_views(conn: Connection, found: Sequence[SecurityGroup]) -> list[dict[str, Any]]:
    views = group_views(conn, found)
    remote_ids = {rule["remote_group_id"] for view in views for rule in view["security_group_rules"]} - {None}
    names = {group.id: group.name for group in security_groups.find(conn, list(remote_ids)).values()}
    return [_view(view, names) for view in views]


def _view(group: Mapping[str, Any], names: Mapping[str, str]) -> dict[str, Any]:
    """Return the Compute API's form of a group, which has only its ingress rules. ``names`` is by group id."""
    rules = [
        {
            "id": rule["id"],
            "parent_group_id": group["id"],
            "ip_protocol": rule["protocol"],
            "from_port": rule["port_range_min"],
            "to_port": rule["port_range_max"],
            "ip_range": {"cidr": rule["remote_ip_prefix"]} if rule["remote_ip_prefix"] else {},
            "group": {"name": names.get(remote, remote), "tenant_id": group["project_id"]}
            if (remote := rule["remote_group_id"])
            else {},
        }
        for rule in group["security_group_rules"]
        if rule["direction"] == "ingress"
    ]
    return {
        **{key: group[key] for key in ("id", "name", "description")},
        "tenant_id": group["project_id"],
        "rules": rules,
    }


def _resolve(call: Call, project: str, keys: Sequence[str]) -> tuple[str, ...]:
    if call.services.neutron is not None:
        names = call.services.neutron.security_groups(call.context, project)
    else:
        with call.services.database.read() as conn:
            names = groups.names(conn, project)
    ids = []
    for key in keys:
        matches = [key] if key in names else [group for group, name in names.items() if name == key]
        if len(matches) != 1:
            problem = "is ambiguous" if matches else "could not be found"
            raise Invalid(f"Security group {key!r} {problem}. Give an id from `openstack security group list`.")
        ids += matches
    return tuple(dict.fromkeys(ids))
