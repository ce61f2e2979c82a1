"""A server's security groups. Neutron stores and enforces them; the embedded networks have none."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from contextlib import suppress
from dataclasses import replace
from typing import Any

from jetbridge.api.call import Call
from jetbridge.errors import Invalid, NetworkServiceFailed, NotFound, NotSupported
from jetbridge.model.server import Server
from jetbridge.network.neutron import NeutronPorts
from jetbridge.network.nics import ResolvedNic


def with_groups(call: Call, nics: tuple[ResolvedNic, ...], keys: Sequence[str]) -> tuple[ResolvedNic, ...]:
    """Apply the groups to the ports that will be created. An existing port keeps its own. Raises ``Invalid``."""
    if set(keys) <= {"default"}:  # clients send it by default; Neutron applies it by itself where it can
        return nics
    ids = _resolve(call, call.context.project, keys)
    for nic in nics:
        if nic.port is None and not nic.network.port_security:
            raise Invalid(
                f"Network {nic.network.name} has no port security, so it cannot enforce security groups. Omit them."
            )
    return tuple(nic if nic.port else replace(nic, security_groups=ids) for nic in nics)


def change_group(call: Call, server: Server, key: str, *, member: bool) -> None:
    """Add the group to all of the server's ports, or remove it from them."""
    (group,) = _resolve(call, server.project_id, [key])
    if not _neutron(call).set_security_group(server.uuid, group, member=member):
        raise NotFound(f"Server {server.uuid} has no port{'' if member else f' in security group {key}'}.")


def groups_of(call: Call, servers: Sequence[Server]) -> Mapping[str, Sequence[Mapping[str, Any]]]:
    """Return Neutron's groups by server. Raises ``NetworkServiceFailed``."""
    neutron = call.services.neutron
    return neutron.groups_of([server.uuid for server in servers if server.networks]) if neutron else {}


def names_of(call: Call, servers: Sequence[Server]) -> Mapping[str, object]:
    """Return the ``security_groups`` field by server. Servers are still listed, without it, while Neutron is down."""
    with suppress(NetworkServiceFailed):
        return {
            uuid: [{"name": group["name"]} for group in groups] for uuid, groups in groups_of(call, servers).items()
        }
    return {}


def group_view(group: Mapping[str, Any]) -> dict[str, Any]:
    """Return the Compute API's form of a group, which has only its ingress rules."""
    rules = [
        {
            "id": rule["id"],
            "parent_group_id": group["id"],
            "ip_protocol": rule["protocol"],
            "from_port": rule["port_range_min"],
            "to_port": rule["port_range_max"],
            "ip_range": {"cidr": rule["remote_ip_prefix"]} if rule["remote_ip_prefix"] else {},
            "group": {"name": rule["remote_group_id"], "tenant_id": group["project_id"]}
            if rule["remote_group_id"]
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
    names = _neutron(call).security_groups(call.context, project)
    ids = []
    for key in keys:
        matches = [key] if key in names else [group for group, name in names.items() if name == key]
        if len(matches) != 1:
            problem = "is ambiguous" if matches else "could not be found"
            raise Invalid(f"Security group {key!r} {problem}. Give an id from `openstack security group list`.")
        ids += matches
    return tuple(dict.fromkeys(ids))


def _neutron(call: Call) -> NeutronPorts:
    if call.services.neutron is None:
        raise NotSupported(
            reason="the embedded networks do not enforce security_groups. Omit them, or configure [neutron]"
        )
    return call.services.neutron
