"""Request and response bodies of networks and ports."""

from __future__ import annotations

from collections.abc import Iterable, Iterator
from typing import Any

from fastapi import Request

from jetbridge.api import policy
from jetbridge.model.context import RequestContext
from jetbridge.model.network import Network, Port
from jetbridge.pci.port import VnicType

_PAGING = frozenset({"limit", "marker", "page_reverse", "sort_key", "sort_dir", "fields"})
_KIND_DESCRIPTIONS = {"network": "libvirt network", "bridge": "host bridge"}


def network_view(network: Network, context: RequestContext) -> dict[str, Any]:
    """Return the view of a network. Only administrators see its provider attributes, as in Neutron."""
    described = network.description or " and ".join(_KIND_DESCRIPTIONS.get(kind, kind) for kind in network.kinds)
    provider = {
        "provider:network_type": network.network_type or "local",
        "provider:physical_network": network.physical_network,
        "provider:segmentation_id": network.segmentation_id,
    }
    return {
        "id": network.id,
        "name": network.name,
        "description": described,
        "status": "ACTIVE",
        "admin_state_up": True,
        "shared": network.shared,
        "router:external": False,
        "mtu": 1500,
        "subnets": [],
        "tags": [],
        "availability_zones": ["nova"],
        "availability_zone_hints": [],
        "port_security_enabled": network.is_filtered,
        "project_id": network.project_id,
        "tenant_id": network.project_id,
        "revision_number": 1,
        **(provider if policy.allowed(context, "get_network:provider:network_type") else {}),
    }


def supports_port_security(port: Port, network: Network | None) -> bool:
    return port.vnic_type is VnicType.NORMAL and network is not None and network.is_filtered


def port_view(port: Port, context: RequestContext, network: Network | None = None) -> dict[str, Any]:
    binding = {
        "binding:host_id": port.host or "",
        "binding:profile": dict(port.profile),
        "binding:vif_type": port.vif_type,
        "binding:vif_details": dict(port.vif_details),
    }
    return {
        "id": port.id,
        "name": port.name,
        "description": port.description,
        "network_id": port.network_id,
        "mac_address": port.mac,
        "fixed_ips": [{"ip_address": address} for address in port.fixed_ips],
        "device_id": port.device_id,
        "device_owner": port.device_owner,
        "status": port.status,
        "admin_state_up": port.admin_state_up,
        "security_groups": [],
        "port_security_enabled": bool(port.port_security) and supports_port_security(port, network),
        "allowed_address_pairs": [],
        "extra_dhcp_opts": [],
        "binding:vnic_type": port.vnic_type.value,
        "numa_affinity_policy": port.numa_policy.value if port.numa_policy else None,
        "device_profile": port.device_profile,
        "project_id": port.project_id,
        "tenant_id": port.project_id,
        "tags": [],
        "revision_number": 1,
        **(binding if policy.allowed(context, "get_port:binding:host_id") else {}),
    }


def filtered(views: Iterable[dict[str, Any]], request: Request) -> list[dict[str, Any]]:
    """Return the views that pass the query's filters, reduced to the requested ``fields``."""
    return [reduced(view, request) for view in matching(views, request)]


def matching(views: Iterable[dict[str, Any]], request: Request) -> Iterator[dict[str, Any]]:
    """Yield the views that match one value of each filter in the query."""
    query = request.query_params
    filters = {name: set(map(_text, query.getlist(name))) for name in query if name not in _PAGING}
    for view in views:
        if all(name not in view or _text(view[name]) in values for name, values in filters.items()):
            yield view


def reduced(view: dict[str, Any], request: Request) -> dict[str, Any]:
    fields = request.query_params.getlist("fields")
    return {key: value for key, value in view.items() if key in fields} if fields else view


def _text(value: Any) -> str:
    text = str(value)
    return text.lower() if text.lower() in ("true", "false") else text
