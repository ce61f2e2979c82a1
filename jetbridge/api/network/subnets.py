"""Subnets of the embedded Network API. The routed network has one. Those of an external network offer floating IPs."""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import replace
from ipaddress import IPv4Network
from typing import Annotated, Any, Literal

from fastapi import APIRouter, Request, Response
from pydantic import AfterValidator, Field

from jetbridge.api.call import ContextOf, ServicesOf
from jetbridge.api.fields import Body, Description, Line
from jetbridge.api.network.listing import ListQueryOf, reduced
from jetbridge.api.network.requests import EmbeddedOf, Ipv4Address, Owned, created, unsupported, write
from jetbridge.api.network.views import View, subnet_view, with_tags
from jetbridge.api.policy import needs
from jetbridge.api.services import ApiServices
from jetbridge.errors import Forbidden, Invalid, NotFound, NotSupported
from jetbridge.model.context import RequestContext
from jetbridge.model.networks.network import Network, Subnet
from jetbridge.network import floating
from jetbridge.network.embedded import EmbeddedPorts
from jetbridge.network.ports import visible_network, visible_networks

MAX_POOLS = 256

ATTRIBUTES = frozenset(
    {
        *("name", "network_id", "ip_version", "cidr", "gateway_ip", "enable_dhcp", "shared", "router:external"),
        *("subnetpool_id", "segment_id", "ipv6_ra_mode", "ipv6_address_mode", "service_types", "dns_publish_fixed_ip"),
    }
)
"""What Neutron filters subnets by."""

Prefix = Annotated[str, AfterValidator(lambda text: str(IPv4Network(text, strict=False)))]


class Pool(Body):
    start: Ipv4Address
    end: Ipv4Address


class SubnetFields(Body):
    name: Line = ""
    description: Description = ""
    gateway_ip: Ipv4Address | None = None
    allocation_pools: Annotated[tuple[Pool, ...], Field(max_length=MAX_POOLS)] = ()
    enable_dhcp: Annotated[Any, unsupported("DHCP on an external network, and needs false here", False)] = None
    dns_nameservers: Annotated[Any, unsupported("DNS servers on an external network", [])] = None
    host_routes: Annotated[Any, unsupported("host routes", [])] = None
    service_types: Annotated[Any, unsupported("service types", [])] = None
    dns_publish_fixed_ip: Annotated[Any, unsupported("DNS integration", False)] = None

    def applied_to(self, subnet: Subnet) -> Subnet:
        values: dict[str, tuple[str, Any]] = {
            "name": ("name", self.name),
            "description": ("description", self.description),
            "gateway_ip": ("gateway", self.gateway_ip),
            "allocation_pools": ("pools", tuple((pool.start, pool.end) for pool in self.allocation_pools)),
        }
        return replace(subnet, **dict(values[name] for name in self.model_fields_set & values.keys()))


class SubnetBody(SubnetFields, Owned):
    network_id: Line
    cidr: Prefix
    ip_version: Literal[4, "4"] = 4
    subnetpool_id: Annotated[Any, unsupported("subnet pools", "")] = None
    ipv6_ra_mode: Annotated[Any, unsupported("IPv6", "")] = None
    ipv6_address_mode: Annotated[Any, unsupported("IPv6", "")] = None


class NewSubnet(Body):
    subnet: SubnetBody


class UpdateSubnet(Body):
    subnet: SubnetFields


router = APIRouter()


def visible_subnet(embedded: EmbeddedPorts, context: RequestContext, subnet_id: str) -> tuple[Subnet, Network]:
    """Raises ``NotFound``, also if the caller cannot see its network."""
    for subnet, network in _visible(embedded, context):
        if subnet.id == subnet_id:
            return subnet, network
    raise NotFound(noun="Subnet", key=subnet_id)


@router.get("/v2.0/subnets", dependencies=[needs("get_subnet")])
def index(services: ServicesOf, embedded: EmbeddedOf, query: ListQueryOf, context: ContextOf) -> Any:
    return query.respond("subnets", _views(services, _visible(embedded, context)), ATTRIBUTES)


@router.get("/v2.0/subnets/{subnet_id}", dependencies=[needs("get_subnet")])
def show(services: ServicesOf, embedded: EmbeddedOf, subnet_id: str, request: Request, context: ContextOf) -> Any:
    return {"subnet": reduced(_views(services, [visible_subnet(embedded, context, subnet_id)])[0], request)}


@router.post("/v2.0/subnets", dependencies=[needs("create_subnet")])
def create(services: ServicesOf, embedded: EmbeddedOf, body: NewSubnet, context: ContextOf) -> Any:
    fields = body.subnet
    network = visible_network(embedded, context, fields.network_id)
    if not network.external:
        raise NotSupported(
            reason=f"network {network.name} needs no new subnet: boot with --network {network.name}. Only an external"
            " network takes subnets, for floating IPs. To manage others, set [neutron]endpoint_override to a Neutron"
        )
    if (project := fields.project_id or fields.tenant_id) and project != network.project_id:
        raise Invalid(f"Invalid input for field/attribute project_id. Value: {project}. A subnet has its network's.")
    prefix = IPv4Network(fields.cidr)
    gateway = str(prefix[1]) if prefix.num_addresses > 1 else None  # Neutron's default
    subnet = fields.applied_to(Subnet(services.new_id(), fields.cidr, gateway, dhcp=False))
    write(services, lambda conn: floating.offer(conn, network, subnet))
    return created("subnet", _views(services, [(subnet, network)]))


@router.put("/v2.0/subnets/{subnet_id}", dependencies=[needs("update_subnet")])
def update(services: ServicesOf, embedded: EmbeddedOf, subnet_id: str, body: UpdateSubnet, context: ContextOf) -> Any:
    before, network = _offer(embedded, context, subnet_id)
    subnet = body.subnet.applied_to(before)
    write(services, lambda conn: floating.offer(conn, network, subnet))
    return {"subnet": _views(services, [(subnet, network)])[0]}


@router.delete("/v2.0/subnets/{subnet_id}", dependencies=[needs("delete_subnet")])
def delete(services: ServicesOf, embedded: EmbeddedOf, subnet_id: str, context: ContextOf) -> Response:
    subnet, _ = _offer(embedded, context, subnet_id)
    write(services, lambda conn: floating.withdraw(conn, subnet.id))
    return Response(status_code=204)


def _visible(embedded: EmbeddedPorts, context: RequestContext) -> list[tuple[Subnet, Network]]:
    return [(subnet, network) for network in visible_networks(embedded, context) for subnet in network.subnets]


def _offer(embedded: EmbeddedPorts, context: RequestContext, subnet_id: str) -> tuple[Subnet, Network]:
    subnet, network = visible_subnet(embedded, context, subnet_id)
    if not network.external:
        raise Forbidden(f"The subnet of network {network.name} is configured on every host, and cannot be changed.")
    return subnet, network


def _views(services: ApiServices, subnets: Sequence[tuple[Subnet, Network]]) -> list[View]:
    with services.database.read() as conn:
        return with_tags(conn, [subnet_view(subnet, network) for subnet, network in subnets])
