"""Networks of the embedded Network API."""

from __future__ import annotations

from collections.abc import Sequence
from functools import partial
from typing import Annotated, Any, Literal

from fastapi import APIRouter, Request, Response
from pydantic import BeforeValidator, Field

from jetbridge.api.call import ContextOf, ServicesOf
from jetbridge.api.fields import Body, Description, Name, Whole
from jetbridge.api.network.listing import ListQueryOf, reduced
from jetbridge.api.network.requests import EmbeddedOf, NullIsEmpty, Owned, created, unsupported
from jetbridge.api.network.views import ETHERNET_MTU, View, network_view, with_tags
from jetbridge.api.policy import needs
from jetbridge.api.services import ApiServices
from jetbridge.db.provider_networks import Changes
from jetbridge.errors import Invalid
from jetbridge.model.context import RequestContext
from jetbridge.model.networks.network import Network
from jetbridge.model.networks.routed import NETWORK_ID
from jetbridge.network import mtu
from jetbridge.network.ports import visible_network, visible_networks

MAX_VLAN_ID = 4094
MAX_TUNNEL_ID = 2**24 - 1

ATTRIBUTES = frozenset(
    {
        *("name", "status", "admin_state_up", "shared", "router:external", "is_default", "mtu", "vlan_transparent"),
        *("provider:network_type", "provider:physical_network", "provider:segmentation_id", "port_security_enabled"),
        *("availability_zones", "availability_zone_hints", "qos_policy_id", "dns_domain", "qinq", "pvlan"),
    }
)
"""What Neutron filters networks by."""

_EmptyIsUnset = BeforeValidator(lambda value: value or None)  # gophercloud sends "" and 0


class Segment(Body):
    network_type: Annotated[
        Literal["flat", "vlan", "vxlan", "geneve", "gre", "local"] | None,
        _EmptyIsUnset,
        Field(alias="provider:network_type"),
    ] = None
    physical_network: Annotated[
        Annotated[Name, Field(max_length=64)] | None, _EmptyIsUnset, Field(alias="provider:physical_network")
    ] = None
    segmentation_id: Annotated[Whole | None, _EmptyIsUnset, Field(alias="provider:segmentation_id")] = None


class NetworkFields(Segment):
    description: Description = ""
    shared: bool = False
    external: Annotated[bool, Field(alias="router:external")] = False
    admin_state_up: Literal[True] = True
    port_security_enabled: bool = False
    mtu: Whole | None = None
    is_default: Annotated[Any, unsupported("automatic topologies", False)] = None
    vlan_transparent: Annotated[Any, unsupported("VLAN transparency", False)] = None
    qos_policy_id: Annotated[Any, unsupported("QoS policies", "")] = None
    dns_domain: Annotated[Any, unsupported("DNS integration", "")] = None


class NetworkBody(NetworkFields, Owned):
    name: Name
    segments: Annotated[tuple[Segment, ...], NullIsEmpty, Field(max_length=1)] = ()
    availability_zone_hints: Annotated[tuple[Literal["nova"], ...], NullIsEmpty, Field(max_length=1)] = ()


class NewNetwork(Body):
    network: NetworkBody


class NetworkChange(NetworkFields):
    name: Name | None = None


class UpdateNetwork(Body):
    network: NetworkChange


router = APIRouter()


def views(services: ApiServices, context: RequestContext, networks: Sequence[Network]) -> list[View]:
    with services.database.read() as conn:
        return with_tags(conn, [network_view(network, context) for network in networks])


@router.get("/v2.0/networks", dependencies=[needs("get_network")])
def index(services: ServicesOf, embedded: EmbeddedOf, query: ListQueryOf, context: ContextOf) -> Any:
    return query.respond("networks", views(services, context, visible_networks(embedded, context)), ATTRIBUTES)


@router.get("/v2.0/networks/{key}", dependencies=[needs("get_network")])
def show(services: ServicesOf, embedded: EmbeddedOf, key: str, request: Request, context: ContextOf) -> Any:
    return {"network": reduced(views(services, context, [visible_network(embedded, context, key)])[0], request)}


@router.post("/v2.0/networks", dependencies=[needs("create_network")])
def create(services: ServicesOf, embedded: EmbeddedOf, body: NewNetwork, context: ContextOf) -> Any:
    fields = body.network
    if fields.mtu not in (None, 0, ETHERNET_MTU):
        raise Invalid(f"Invalid input for field/attribute mtu. Value: {fields.mtu}. Hosts set the MTU: leave it out.")
    if fields.port_security_enabled and not any(
        each.name == fields.name and each.is_filtered for each in embedded.networks()
    ):
        raise Invalid(
            "Invalid input for field/attribute port_security_enabled. Value: True. Only libvirt networks have it:"
            " leave it out."
        )
    network = embedded.create_network(_network(fields, fields.project(context, "create_network")))
    return created("network", views(services, context, [network]))


@router.put("/v2.0/networks/{key}", dependencies=[needs("update_network")])
def update(services: ServicesOf, embedded: EmbeddedOf, key: str, body: UpdateNetwork, context: ContextOf) -> Any:
    change = body.network
    network = visible_network(embedded, context, key)
    current = network_view(network, context)
    changeable = {"description", "shared", "mtu"} if network.id == NETWORK_ID else {"description", "shared"}
    for name, value in change.model_dump(by_alias=True, exclude_unset=True, exclude=changeable).items():
        if value is not None and value != current.get(name, value):
            problem = "be renamed" if name == "name" else "change it"
            raise Invalid(
                f"Invalid input for field/attribute {name}. Value: {value}. Embedded networks cannot {problem}."
                " Create another network."
            )
    if network.id == NETWORK_ID and change.mtu not in (None, network.mtu):
        services.database.write(partial(mtu.change, mtu=change.mtu))
    changes: Changes = {}
    if "description" in change.model_fields_set:
        changes["description"] = change.description
    if "shared" in change.model_fields_set:
        changes["shared"] = change.shared
    return {"network": views(services, context, [embedded.update_network(network.id, changes)])[0]}


@router.delete("/v2.0/networks/{key}", dependencies=[needs("delete_network")])
def delete(embedded: EmbeddedOf, key: str, context: ContextOf) -> Response:
    embedded.delete_network(visible_network(embedded, context, key).id)
    return Response(status_code=204)


def _network(body: NetworkBody, project: str) -> Network:
    """Raises ``Invalid`` for provider attributes that contradict each other."""
    if body.segments and (body.network_type or body.physical_network or body.segmentation_id):
        raise Invalid("Invalid input for field/attribute segments. Give either segments or the provider attributes.")
    segment = body.segments[0] if body.segments else body
    kind = None if segment.network_type == "local" else segment.network_type
    physnet, segmentation_id = segment.physical_network, segment.segmentation_id

    def invalid(field: str, value: object, fix: str) -> Invalid:
        return Invalid(
            f"Invalid input for field/attribute provider:{field}. Value: {value}. With"
            f" provider:network_type={segment.network_type or 'local'}: {fix}."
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
        external=body.external,
        zone_hints=body.availability_zone_hints,
    )
