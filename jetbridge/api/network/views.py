"""The Network API's resources as it shows them."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from datetime import datetime
from typing import Any

from jetbridge.db import network_tags, ports, security_groups
from jetbridge.db.connection import Connection
from jetbridge.model.context import RequestContext
from jetbridge.model.networks.network import Network, Port, Subnet
from jetbridge.model.networks.routed import NETWORK_ID, SUBNET_ID, FloatingIp
from jetbridge.model.networks.security_group import Rule, SecurityGroup, normalised
from jetbridge.pci.port import VnicType
from jetbridge.policy import engine as policy_engine

View = dict[str, Any]

ETHERNET_MTU = 1500
_KIND_DESCRIPTIONS = {"network": "libvirt network", "bridge": "host bridge"}


def with_tags(conn: Connection, views: Sequence[View]) -> list[View]:
    tags = network_tags.of(conn, [view["id"] for view in views])
    return [view | {"tags": tags[view["id"]]} for view in views]


def network_view(network: Network, context: RequestContext) -> View:
    """Return the view of a network, without tags. Only administrators see its provider attributes, as in Neutron."""
    kinds = " and ".join(_KIND_DESCRIPTIONS.get(kind, kind) for kind in network.kinds)
    provider = {
        "provider:network_type": network.network_type or "local",
        "provider:physical_network": network.physical_network,
        "provider:segmentation_id": network.segmentation_id,
    }
    return {
        **_standard(network.id, network.project_id),
        "name": network.name,
        "description": network.description or ("routed network" if network.id == NETWORK_ID else kinds),
        "status": "ACTIVE",
        "admin_state_up": True,
        "shared": network.shared,
        "router:external": network.external,
        "is_default": False,
        "vlan_transparent": False,
        "mtu": network.mtu or ETHERNET_MTU,
        "subnets": [subnet.id for subnet in network.subnets],
        "availability_zones": ["nova"],
        "availability_zone_hints": list(network.zone_hints),
        "port_security_enabled": network.is_filtered,
        **(provider if policy_engine.allowed(context, "get_network:provider:network_type") else {}),
    }


def subnet_view(subnet: Subnet, network: Network) -> View:
    """Return the view of a subnet, without tags."""
    return {
        **_standard(subnet.id, network.project_id),
        "name": subnet.name,
        "description": subnet.description,
        "network_id": network.id,
        "ip_version": 4,
        "cidr": subnet.cidr,
        "gateway_ip": subnet.gateway,
        "allocation_pools": [{"start": first, "end": last} for first, last in subnet.pools],
        "enable_dhcp": subnet.dhcp,
        "dns_nameservers": [],
        "host_routes": [],
        "service_types": [],
        "ipv6_ra_mode": None,
        "ipv6_address_mode": None,
        "subnetpool_id": None,
        "shared": network.shared,
        "router:external": network.external,
    }


def supports_port_security(port: Port, network: Network | None) -> bool:
    return port.vnic_type is VnicType.NORMAL and network is not None and network.is_filtered


def fixed_ips(network_id: str, addresses: Sequence[str]) -> list[dict[str, str]]:
    subnet = {"subnet_id": SUBNET_ID} if network_id == NETWORK_ID else {}
    return [{**subnet, "ip_address": address} for address in addresses]


def port_views(
    conn: Connection, context: RequestContext, found: Sequence[Port], networks: Mapping[str, Network]
) -> list[View]:
    groups = security_groups.of_ports(conn, [port.id for port in found])
    shows_binding = policy_engine.allowed(context, "get_port:binding:host_id")
    return with_tags(
        conn, [_port_view(port, networks.get(port.network_id), groups[port.id], shows_binding) for port in found]
    )


def _port_view(port: Port, network: Network | None, groups: list[str], shows_binding: bool) -> View:
    is_routed = port.network_id == NETWORK_ID
    port_filter = {"port_filter": is_routed}  # everybody sees whether security groups are enforced
    binding = {
        "binding:host_id": port.host or "",
        "binding:profile": dict(port.profile),
        "binding:vif_type": port.vif_type,
        "binding:vif_details": {**port.vif_details, **port_filter},
    }
    return {
        **_standard(port.id, port.project_id),
        **_times(port.created_at, port.updated_at),
        "name": port.name,
        "description": port.description,
        "network_id": port.network_id,
        "mac_address": port.mac,
        "fixed_ips": fixed_ips(port.network_id, port.fixed_ips),
        "ip_allocation": "immediate" if is_routed else "deferred",
        "device_id": port.device_id,
        "device_owner": port.device_owner,
        "status": port.status,
        "admin_state_up": port.admin_state_up,
        "security_groups": groups,
        "port_security_enabled": bool(port.port_security) and supports_port_security(port, network),
        "allowed_address_pairs": [],
        "extra_dhcp_opts": [],
        "binding:vnic_type": port.vnic_type.value,
        "numa_affinity_policy": port.numa_policy.value if port.numa_policy else None,
        "device_profile": port.device_profile,
        **(binding if shows_binding else {"binding:vif_details": port_filter}),
    }


def group_views(conn: Connection, groups: Sequence[SecurityGroup]) -> list[View]:
    rules = security_groups.rules_by_group(conn, [group.id for group in groups])
    views = [
        {
            **_standard(group.id, group.project_id),
            **_times(group.created_at, group.updated_at),
            "name": group.name,
            "description": group.description,
            "stateful": True,
            "shared": False,
            "security_group_rules": [rule_view(rule, group) for rule in rules.get(group.id, ())],
        }
        for group in groups
    ]
    return with_tags(conn, views)


def rule_view(rule: Rule, group: SecurityGroup) -> View:
    return {
        **_standard(rule.id, rule.project_id),
        **_times(rule.created_at, None),
        "security_group_id": rule.group_id,
        "direction": rule.direction,
        "ethertype": rule.ethertype,
        "protocol": rule.protocol,
        "port_range_min": rule.port_min,
        "port_range_max": rule.port_max,
        "remote_ip_prefix": rule.remote_prefix,
        "normalized_cidr": normalised(rule).remote_prefix,
        "remote_group_id": rule.remote_group_id,
        "remote_address_group_id": None,
        "belongs_to_default_sg": group.is_default,
        "description": rule.description,
        "tags": [],
    }


def floating_views(conn: Connection, found: Sequence[FloatingIp]) -> list[View]:
    known = ports.find(conn, [each.port_id for each in found if each.port_id])
    return with_tags(conn, [_floating_view(each, known.get(each.port_id or "")) for each in found])


def _floating_view(floating: FloatingIp, port: Port | None) -> View:
    details = port and {
        "name": port.name,
        "network_id": port.network_id,
        "mac_address": port.mac,
        "admin_state_up": port.admin_state_up,
        "status": port.status,
        "device_id": port.device_id,
        "device_owner": port.device_owner,
    }
    return {
        **_standard(floating.id, floating.project_id),
        **_times(floating.created_at, floating.updated_at),
        "floating_network_id": floating.network_id,
        "floating_ip_address": floating.address,
        "port_id": floating.port_id,
        "fixed_ip_address": port.fixed_ips[0] if port else None,
        "port_details": details,
        "router_id": None,
        # As in Neutron, it is active once it is associated. Clients wait for that, also with a port that has no server.
        "status": "ACTIVE" if port else "DOWN",
        "description": floating.description,
    }


def _standard(resource_id: str, project: str) -> View:
    return {"id": resource_id, "project_id": project, "tenant_id": project, "revision_number": 1}


def _times(created_at: datetime | None, updated_at: datetime | None) -> View:
    times = {"created_at": created_at, "updated_at": updated_at or created_at}
    return {name: when and f"{when:%Y-%m-%dT%H:%M:%SZ}" for name, when in times.items()}
