"""Registers the routes of the embedded Network API at /network/v2.0, and serves its discovery."""

from __future__ import annotations

from typing import Any

from fastapi import APIRouter, Request

from jetbridge.api.call import ServicesOf
from jetbridge.api.network import floating_ips, networks, ports, quotas, security_groups, subnets, tags
from jetbridge.errors import NotFound, NotSupported

COLLECTIONS = ("routers", "subnetpools", "trunks", "address-groups")
"""Neutron collections that are always empty here."""

EXTENSIONS = {
    "provider": "Provider Network",
    "binding": "Port Binding",
    "port-numa-affinity-policy": "Port NUMA affinity policy",
    "port-device-profile": "Port device profile",
    "port-security": "Port Security",
    "security-group": "security-group",
    "port-security-groups-filtering": "Port filtering on security groups",
    "external-net": "Neutron external network",
    "fip-port-details": "Floating IP Port Details Extension",
    "standard-attr-tag": "Tag support for resources with standard attribute",
    "standard-attr-description": "standard-attr-description",
    "quotas": "Quota management support",
    "quota_details": "Quota details management support",
    "filter-validation": "Filter parameters validation",
    "ip-substring-filtering": "IP address substring filtering",
    "pagination": "Pagination support",
    "sorting": "Sorting support",
}
"""The supported API extensions: names by alias."""

router = APIRouter(prefix="/network", include_in_schema=False)
external_router = APIRouter(prefix="/network", include_in_schema=False)
"""Replaces ``router`` with an external Neutron."""
for _module in (ports, networks, subnets, security_groups, floating_ips, quotas, tags):
    router.include_router(_module.router)


@external_router.get("")
@external_router.get("/{rest:path}")
def elsewhere(services: ServicesOf, rest: str = "") -> Any:
    url = services.settings.neutron.endpoint_override or services.settings.neutron.auth_url
    raise NotFound(
        f"Networks and ports are managed by the Network service in [neutron] ({url}): send the request there."
    )


@router.get("")
def versions(request: Request) -> Any:
    href = f"{str(request.base_url).rstrip('/')}/network/v2.0/"
    return {"versions": [{"id": "v2.0", "status": "CURRENT", "links": [{"rel": "self", "href": href}]}]}


@router.get("/v2.0")
def resources(request: Request) -> Any:
    base = f"{str(request.base_url).rstrip('/')}/network/v2.0"
    names = ("network", "subnet", "port")
    return {
        "resources": [
            {"name": name, "collection": f"{name}s", "links": [{"rel": "self", "href": f"{base}/{name}s"}]}
            for name in names
        ]
    }


def described(alias: str) -> dict[str, Any]:
    name = EXTENSIONS[alias]
    return {"alias": alias, "name": name, "description": name, "links": [], "updated": "2026-01-01T00:00:00-00:00"}


@router.get("/v2.0/extensions")
def extensions() -> Any:
    return {"extensions": [described(alias) for alias in EXTENSIONS]}


@router.get("/v2.0/extensions/{alias}")
def extension(alias: str) -> Any:
    if alias not in EXTENSIONS:
        raise NotFound(noun="Extension", key=alias)
    return {"extension": described(alias)}


UNSUPPORTED_REASON = (
    "the embedded Network service routes and translates addresses by itself; for other resources, set"
    " [neutron]endpoint_override to a Neutron"
)


def _add_empty_collection(collection: str) -> None:
    def index() -> Any:
        return {collection.replace("-", "_"): []}

    def show(key: str) -> Any:
        raise NotFound(noun=collection, key=key)

    def create() -> Any:
        raise NotSupported(reason=f"there are no {collection} to make: {UNSUPPORTED_REASON}")

    router.add_api_route(f"/v2.0/{collection}", index)
    router.add_api_route(f"/v2.0/{collection}", create, methods=["POST"])
    router.add_api_route(f"/v2.0/{collection}/{{key}}", show)


for _collection in COLLECTIONS:
    _add_empty_collection(_collection)
