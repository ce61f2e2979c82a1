"""Floating IPs and security groups as the Compute API showed them before microversion 2.36, for older clients.

They are read-only, and exist only for the embedded Network service.
"""

from __future__ import annotations

from typing import Any

from fastapi import APIRouter, Depends

from jetbridge.api.call import Call, ComputeCall, at_version
from jetbridge.api.compute.security_groups import embedded_views
from jetbridge.api.network.security_groups import ensure_default
from jetbridge.api.network.views import floating_views
from jetbridge.api.policy import needs
from jetbridge.db import floating_ips, security_groups
from jetbridge.errors import NotFound
from jetbridge.model.networks.routed import FloatingIp
from jetbridge.network import floating, groups


async def _require_embedded(call: ComputeCall) -> None:
    if call.services.neutron is not None:
        raise NotFound("Floating IPs and security groups are managed by Neutron: send the request there.")


router = APIRouter(tags=["lists"], dependencies=[at_version("network-lists"), Depends(_require_embedded)])


@router.get("/os-floating-ips", dependencies=[needs("os_compute_api:os-floating-ips:list")])
def index_floating_ips(call: ComputeCall) -> dict[str, Any]:
    with call.services.database.read() as conn:
        found = floating_ips.listing(conn, call.context.project)
    return {"floating_ips": _floating_views(call, found)}


@router.get("/os-floating-ips/{floating_id}", dependencies=[needs("os_compute_api:os-floating-ips:show")])
def show_floating_ip(floating_id: str, call: ComputeCall) -> dict[str, Any]:
    with call.services.database.read() as conn:
        found = floating.visible(conn, call.context, floating_id)
    return {"floating_ip": _floating_views(call, [found])[0]}


@router.get("/os-floating-ip-pools", dependencies=[needs("os_compute_api:os-floating-ip-pools")])
def index_pools(call: ComputeCall) -> dict[str, Any]:
    return {"floating_ip_pools": [{"name": name} for name in _pools(call).values()]}


@router.get("/os-security-groups", dependencies=[needs("os_compute_api:os-security-groups:get")])
def index_groups(call: ComputeCall, all_tenants: str | None = None) -> dict[str, Any]:
    ensure_default(call.services, call.context.project)
    project = call.context.project if all_tenants is None else call.context.project_scope
    with call.services.database.read() as conn:
        return {"security_groups": embedded_views(conn, security_groups.listing(conn, project))}


@router.get("/os-security-groups/{group_id}", dependencies=[needs("os_compute_api:os-security-groups:show")])
def show_group(group_id: str, call: ComputeCall) -> dict[str, Any]:
    with call.services.database.read() as conn:
        return {"security_group": embedded_views(conn, [groups.visible(conn, call.context, group_id)])[0]}


def _pools(call: Call) -> dict[str, str]:
    return {each.id: each.name for each in call.services.ports.networks(call.context) if each.external}


def _floating_views(call: Call, found: list[FloatingIp]) -> list[dict[str, Any]]:
    pools = _pools(call) if found else {}
    with call.services.database.read() as conn:
        return [
            {
                "id": view["id"],
                "ip": view["floating_ip_address"],
                "pool": pools.get(view["floating_network_id"]),
                "fixed_ip": view["fixed_ip_address"],
                "instance_id": (view["port_details"] or {}).get("device_id") or None,
            }
            for view in floating_views(conn, found)
        ]
