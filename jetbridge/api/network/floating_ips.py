"""Floating IPs of the embedded Network API."""

from __future__ import annotations

from dataclasses import replace
from typing import Annotated, Any

from fastapi import APIRouter, Request, Response

from jetbridge.api.call import ContextOf, ServicesOf
from jetbridge.api.fields import Body, Description, Line
from jetbridge.api.network.listing import ListQueryOf, reduced
from jetbridge.api.network.requests import EmbeddedOf, Ipv4Address, Owned, created, unsupported, write
from jetbridge.api.network.views import View, floating_views
from jetbridge.api.policy import needs
from jetbridge.db import floating_ips as rows
from jetbridge.db.connection import Connection
from jetbridge.model.context import RequestContext
from jetbridge.model.networks.routed import FloatingIp
from jetbridge.network import floating
from jetbridge.network.ports import visible_network
from jetbridge.policy import engine as policy_engine

ATTRIBUTES = frozenset(
    {
        *("floating_network_id", "floating_ip_address", "port_id", "fixed_ip_address", "router_id", "status"),
        *("qos_policy_id", "dns_name", "dns_domain"),
    }
)
"""What Neutron filters floating IPs by."""


class FloatingFields(Body):
    port_id: Line | None = None
    fixed_ip_address: Ipv4Address | None = None
    description: Description = ""
    qos_policy_id: Annotated[Any, unsupported("QoS policies", "")] = None


class FloatingBody(FloatingFields, Owned):
    floating_network_id: Line
    subnet_id: Line | None = None
    floating_ip_address: Ipv4Address | None = None
    dns_name: Annotated[Any, unsupported("DNS integration", "")] = None
    dns_domain: Annotated[Any, unsupported("DNS integration", "")] = None


class NewFloatingIp(Body):
    floatingip: FloatingBody


class UpdateFloatingIp(Body):
    floatingip: FloatingFields


router = APIRouter()


@router.get("/v2.0/floatingips", dependencies=[needs("get_floatingip")])
def index(services: ServicesOf, query: ListQueryOf, context: ContextOf) -> Any:
    with services.database.read() as conn:
        return query.respond("floatingips", floating_views(conn, rows.listing(conn, context.project_scope)), ATTRIBUTES)


@router.get("/v2.0/floatingips/{floating_id}", dependencies=[needs("get_floatingip")])
def show(services: ServicesOf, floating_id: str, request: Request, context: ContextOf) -> Any:
    with services.database.read() as conn:
        return {"floatingip": reduced(_view(conn, context, floating_id), request)}


@router.post("/v2.0/floatingips", dependencies=[needs("create_floatingip")])
def create(services: ServicesOf, embedded: EmbeddedOf, body: NewFloatingIp, context: ContextOf) -> Any:
    fields = body.floatingip
    project = fields.project(context, "create_floatingip:tenant_id")
    if fields.floating_ip_address:
        policy_engine.require(context, "create_floatingip:floating_ip_address")
    network = visible_network(embedded, context, fields.floating_network_id)
    wanted = FloatingIp(
        id=services.new_id(),
        project_id=project,
        network_id=network.id,
        subnet_id=fields.subnet_id or "",
        address=fields.floating_ip_address or "",
        description=fields.description,
    )

    def store(conn: Connection) -> list[View]:
        allocated = floating.allocate(conn, network, wanted)
        floating.associate(conn, allocated, fields.port_id or None, fields.fixed_ip_address)
        return floating_views(conn, [each for each in [rows.find(conn, allocated.id)] if each])

    return created("floatingip", write(services, store))


@router.put("/v2.0/floatingips/{floating_id}", dependencies=[needs("update_floatingip")])
def update(services: ServicesOf, floating_id: str, body: UpdateFloatingIp, context: ContextOf) -> Any:
    fields = body.floatingip

    def store(conn: Connection) -> View:
        found = floating.visible(conn, context, floating_id)
        # As in Neutron, an empty request disassociates.
        keeps_port = bool(fields.model_fields_set) and "port_id" not in fields.model_fields_set
        if "description" in fields.model_fields_set:
            found = replace(found, description=fields.description)
        floating.associate(
            conn, found, found.port_id if keeps_port else fields.port_id or None, fields.fixed_ip_address
        )
        return _view(conn, context, floating_id)

    return {"floatingip": write(services, store)}


@router.delete("/v2.0/floatingips/{floating_id}", dependencies=[needs("delete_floatingip")])
def delete(services: ServicesOf, floating_id: str, context: ContextOf) -> Response:
    write(services, lambda conn: rows.delete(conn, floating.visible(conn, context, floating_id)))
    return Response(status_code=204)


def _view(conn: Connection, context: RequestContext, floating_id: str) -> View:
    return floating_views(conn, [floating.visible(conn, context, floating_id)])[0]
