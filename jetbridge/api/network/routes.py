"""Network routes of the embedded Network API at /network/v2.0."""

from __future__ import annotations

from typing import Annotated, Any, Literal

from fastapi import APIRouter, Request, Response
from fastapi.responses import JSONResponse
from pydantic import Field

from jetbridge.api import policy
from jetbridge.api.call import ContextOf, ServicesOf
from jetbridge.api.fields import Body, Description, Name, Whole
from jetbridge.api.network import ports
from jetbridge.api.network.ports import EmbeddedOf
from jetbridge.api.network.views import filtered, network_view
from jetbridge.api.policy import needs
from jetbridge.db.provider_networks import Changes
from jetbridge.errors import Invalid, NotFound, NotSupported
from jetbridge.model.network import Network
from jetbridge.network.ports import visible_network, visible_networks
from jetbridge.quota.resources import UNLIMITED

COLLECTIONS = ("subnets", "security-groups", "floatingips", "routers", "subnetpools", "trunks", "address-groups")
"""Neutron collections that are always empty here."""

EXTENSIONS = {
    "provider": "Provider Network",
    "binding": "Port Binding",
    "port-numa-affinity-policy": "Port NUMA affinity policy",
    "port-device-profile": "Port device profile",
    "port-security": "Port Security",
}
"""The supported API extensions: names by alias."""

MAX_VLAN_ID = 4094
MAX_TUNNEL_ID = 2**24 - 1


class NetworkBody(Body):
    name: Name
    description: Description = ""
    shared: bool = False
    admin_state_up: Literal[True] = True
    port_security_enabled: Literal[False] = False
    network_type: Annotated[
        Literal["flat", "vlan", "vxlan", "geneve", "gre", "local"] | None, Field(alias="provider:network_type")
    ] = None
    physical_network: Annotated[Name | None, Field(alias="provider:physical_network", max_length=64)] = None
    segmentation_id: Annotated[Whole | None, Field(alias="provider:segmentation_id")] = None


class NewNetwork(Body):
    network: NetworkBody


class NetworkChange(Body):
    name: Name | None = None
    description: Description | None = None
    shared: bool | None = None
    admin_state_up: Literal[True] = True


class UpdateNetwork(Body):
    network: NetworkChange


router = APIRouter(prefix="/network", include_in_schema=False)
external_router = APIRouter(prefix="/network", include_in_schema=False)
"""Replaces ``router`` with an external Neutron."""
router.include_router(ports.router)


@external_router.get("")
@external_router.get("/{rest:path}")
def elsewhere(services: ServicesOf, rest: str = "") -> Any:
    url = services.settings.neutron_endpoint_override or services.settings.neutron_auth_url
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


@router.get("/v2.0/networks", dependencies=[needs("get_network")])
def index(embedded: EmbeddedOf, request: Request, context: ContextOf) -> Any:
    views = [network_view(network, context) for network in visible_networks(embedded, context)]
    return {"networks": filtered(views, request)}


@router.get("/v2.0/networks/{key}", dependencies=[needs("get_network")])
def show(embedded: EmbeddedOf, key: str, context: ContextOf) -> Any:
    return {"network": network_view(visible_network(embedded, context, key), context)}


@router.post("/v2.0/networks", dependencies=[needs("create_network")])
def create(embedded: EmbeddedOf, body: NewNetwork, context: ContextOf) -> Any:
    created = embedded.create_network(_network(body.network, context.project))
    return JSONResponse({"network": network_view(created, context)}, status_code=201)


@router.put("/v2.0/networks/{key}", dependencies=[needs("update_network")])
def update(embedded: EmbeddedOf, key: str, body: UpdateNetwork, context: ContextOf) -> Any:
    change = body.network
    network = visible_network(embedded, context, key)
    if change.name not in (None, network.name):
        raise Invalid(
            "Invalid input for field/attribute name. Embedded networks cannot be renamed. Create another network."
        )
    changes: Changes = {}
    if change.description is not None:
        changes["description"] = change.description
    if change.shared is not None:
        changes["shared"] = change.shared
    return {"network": network_view(embedded.update_network(network.id, changes), context)}


@router.delete("/v2.0/networks/{key}", dependencies=[needs("delete_network")])
def delete(embedded: EmbeddedOf, key: str, context: ContextOf) -> Response:
    embedded.delete_network(visible_network(embedded, context, key).id)
    return Response(status_code=204)


@router.get("/v2.0/quotas/{project}")
@router.get("/v2.0/quotas/{project}/default")
def quota(project: str) -> Any:
    return {"quota": {"network": UNLIMITED, "port": UNLIMITED}}


@router.get("/v2.0/quotas/{project}/details")
def details(embedded: EmbeddedOf, project: str, context: ContextOf) -> Any:
    policy.require_own_project(context, project, "Quota", project)
    networks = sum(each.project_id == project for each in embedded.networks())
    used = {"network": networks, "port": len(embedded.ports(project_id=project))}
    return {"quota": {name: {"limit": UNLIMITED, "used": count, "reserved": 0} for name, count in used.items()}}


def _network(body: NetworkBody, project: str) -> Network:
    """Raises ``Invalid`` for provider attributes that contradict each other."""
    kind = None if body.network_type == "local" else body.network_type
    physnet, segmentation_id = body.physical_network, body.segmentation_id

    def invalid(field: str, value: object, fix: str) -> Invalid:
        return Invalid(
            f"Invalid input for field/attribute provider:{field}. Value: {value}. With"
            f" provider:network_type={body.network_type or 'local'}: {fix}."
        )

    if kind in ("flat", "vlan") and physnet is None:
        raise invalid("physical_network", physnet, "name the physical network")
    if kind not in ("flat", "vlan") and physnet is not None:
        raise invalid("physical_network", physnet, "leave it out, or make the network flat or vlan")
    if kind == "vlan" and (segmentation_id is None or not 1 <= segmentation_id <= MAX_VLAN_ID):
        raise invalid("segmentation_id", segmentation_id, f"give the VLAN, 1 to {MAX_VLAN_ID}")
    if kind in ("vxlan", "geneve", "gre") and segmentation_id is not None and not 1 <= segmentation_id <= MAX_TUNNEL_ID:
        raise invalid("segmentation_id", segmentation_id, f"use 1 to {MAX_TUNNEL_ID}, or leave it out")
    if kind in ("flat", None) and segmentation_id is not None:
        raise invalid("segmentation_id", segmentation_id, "leave it out")
    return Network(
        id="",
        name=body.name,
        project_id=project,
        shared=body.shared,
        network_type=kind,
        physical_network=physnet,
        segmentation_id=segmentation_id,
        description=body.description,
    )


UNSUPPORTED_REASON = "the embedded Network service has only networks and ports; for other resources, set [neutron]endpoint_override to a Neutron"
_ALTERNATIVES = {
    "subnets": "the embedded Network service needs no subnets: boot with --network NETWORK; to manage subnets, set [neutron]endpoint_override to a Neutron"
}


def _add_empty_collection(collection: str) -> None:
    def index() -> Any:
        return {collection.replace("-", "_"): []}

    def show(key: str) -> Any:
        raise NotFound(noun=collection, key=key)

    def create() -> Any:
        raise NotSupported(
            reason=f"there are no {collection} to make: {_ALTERNATIVES.get(collection, UNSUPPORTED_REASON)}"
        )

    router.add_api_route(f"/v2.0/{collection}", index)
    router.add_api_route(f"/v2.0/{collection}", create, methods=["POST"])
    router.add_api_route(f"/v2.0/{collection}/{{key}}", show)


for _collection in COLLECTIONS:
    _add_empty_collection(_collection)
