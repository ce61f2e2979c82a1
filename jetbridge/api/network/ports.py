"""Ports of the embedded Network API."""

from __future__ import annotations

import json
import re
from dataclasses import replace
from itertools import islice, zip_longest
from typing import Annotated, Any

from fastapi import APIRouter, Depends, Query, Request, Response
from fastapi.responses import JSONResponse
from pydantic import AfterValidator, BeforeValidator, Field

from jetbridge import limits
from jetbridge.api import policy
from jetbridge.api.call import ContextOf, ServicesOf
from jetbridge.api.fields import Body, Description, IpAddress, Json, Line, Text
from jetbridge.api.network.views import matching, port_view, reduced, supports_port_security
from jetbridge.api.paging import Limit
from jetbridge.api.policy import needs
from jetbridge.db import ports as rows
from jetbridge.db.paging import Page
from jetbridge.db.ports import LIST_COLUMNS
from jetbridge.errors import Invalid
from jetbridge.model.context import RequestContext
from jetbridge.model.network import Network, Port
from jetbridge.network.embedded import EmbeddedPorts
from jetbridge.network.ports import visible_network, visible_port
from jetbridge.pci.port import UNBOUND_KEYS, VnicType
from jetbridge.pci.request import NumaPolicy

MAX_PROFILE_LENGTH = 4095
"""The maximum length of a binding profile as JSON, as in Neutron."""


def _mac(text: str) -> str:
    if not re.fullmatch(r"[0-9a-fA-F]{2}(:[0-9a-fA-F]{2}){5}", text):
        raise ValueError("This is not a MAC address: write six pairs of hexadecimal digits, such as fa:16:3e:00:00:01")
    if int(text[:2], 16) & 1 or text == "00:00:00:00:00:00":
        raise ValueError(
            "This is not a unicast MAC address: its first octet must be even, and it must not be all zeros"
        )
    return text.lower()


def _profile(value: dict[str, Any]) -> dict[str, Any]:
    if len(json.dumps(value)) > MAX_PROFILE_LENGTH:
        raise ValueError(f"A binding profile has at most {MAX_PROFILE_LENGTH} characters")
    for name in UNBOUND_KEYS:
        if name in value:
            raise ValueError(f"The key {name!r} is set by the host that binds the port: leave it out")
    return value


class FixedIp(Body):
    ip_address: IpAddress


Mac = Annotated[str, AfterValidator(_mac)]
Profile = Annotated[dict[Text, Json], AfterValidator(_profile)]
Vnic = Annotated[VnicType, Field(alias="binding:vnic_type")]


class PortFields(Body):
    """The fields of a port that a client can set. Null resets a field that accepts it."""

    name: Line = ""
    description: Description = ""
    admin_state_up: bool = True
    mac_address: Mac | None = None
    fixed_ips: Annotated[tuple[FixedIp, ...], BeforeValidator(limits.FIXED_IPS.check)] = ()
    vnic_type: Vnic = VnicType.NORMAL
    profile: Annotated[Profile | None, Field(alias="binding:profile")] = None
    numa_affinity_policy: NumaPolicy | None = None
    device_profile: Line | None = None
    port_security_enabled: bool = True
    # The embedded networks lack these features, so only the values that disable them are accepted.
    security_groups: Annotated[tuple[Text, ...], Field(max_length=0)] = ()
    allowed_address_pairs: Annotated[tuple[Text, ...], Field(max_length=0)] = ()


class PortBody(PortFields):
    network_id: Line
    project_id: Line | None = None
    tenant_id: Line | None = None


class NewPort(Body):
    port: PortBody


class UpdatePort(Body):
    port: PortFields


async def _embedded_of(services: ServicesOf) -> EmbeddedPorts:
    return EmbeddedPorts(services.database, services.settings)


EmbeddedOf = Annotated[EmbeddedPorts, Depends(_embedded_of)]
router = APIRouter()


def networks(embedded: EmbeddedPorts) -> dict[str, Network]:
    return {network.id: network for network in embedded.networks()}


@router.get("/v2.0/ports", dependencies=[needs("get_port")])
def index(
    services: ServicesOf,
    embedded: EmbeddedOf,
    request: Request,
    context: ContextOf,
    limit: Annotated[Limit, Query()] = 0,
    page_reverse: bool = False,
) -> Any:
    """Without a limit, return all ports, as Neutron does by default. Backward paging returns all of them too."""
    query, known, size = request.query_params, networks(embedded), None if page_reverse else limit or None
    directions = zip_longest(query.getlist("sort_key"), query.getlist("sort_dir"))
    order = {key: "desc" if direction == "desc" else "asc" for key, direction in directions if key in LIST_COLUMNS}
    page = Page(size and size + 1, query.get("marker") if size else None, tuple(order.items()))  # type: ignore[arg-type]
    equal = {name: query[name] for name in LIST_COLUMNS if len(query.getlist(name)) == 1}
    if context.project_scope is not None:
        equal["project_id"] = context.project_scope
    with services.database.read() as conn:
        views = (port_view(port, context, known.get(port.network_id)) for port in rows.matching(conn, page, **equal))
        found = list(islice(matching(views, request), page.limit))
    body: dict[str, Any] = {"ports": [reduced(view, request) for view in found[:size]]}
    if size and len(found) > size:
        following = request.url.include_query_params(marker=found[size - 1]["id"])
        body["ports_links"] = [{"rel": "next", "href": str(following)}]
    return body


@router.get("/v2.0/ports/{port_id}", dependencies=[needs("get_port")])
def show(embedded: EmbeddedOf, port_id: str, context: ContextOf) -> Any:
    port = visible_port(embedded, context, port_id)
    return {"port": port_view(port, context, networks(embedded).get(port.network_id))}


@router.post("/v2.0/ports", dependencies=[needs("create_port")])
def create(services: ServicesOf, embedded: EmbeddedOf, body: NewPort, context: ContextOf) -> Any:
    fields = body.port
    _check_rights(context, fields)
    project = fields.project_id or fields.tenant_id or context.project
    if project != context.project:
        policy.require(context, "create_port:tenant_id")
    network = visible_network(embedded, context, fields.network_id)
    port = Port(id=services.new_id(), network_id=network.id, project_id=project, **_values(fields, complete=True))
    created = embedded.create_port(replace(port, **_port_security(context, fields, port, network)))
    return JSONResponse({"port": port_view(created, context, network)}, status_code=201)


@router.put("/v2.0/ports/{port_id}", dependencies=[needs("update_port")])
def update(embedded: EmbeddedOf, port_id: str, body: UpdatePort, context: ContextOf) -> Any:
    fields = body.port
    _check_rights(context, fields)
    port = visible_port(embedded, context, port_id)
    changes = _values(fields, complete=False)
    if "profile" in changes:
        # Keep the keys that the host's binding wrote.
        changes["profile"] |= {name: value for name, value in port.profile.items() if name in UNBOUND_KEYS}
    network = networks(embedded).get(port.network_id)
    changes |= _port_security(context, fields, replace(port, **changes), network)
    return {"port": port_view(embedded.update_port(port.id, **changes), context, network)}


@router.delete("/v2.0/ports/{port_id}", dependencies=[needs("delete_port")])
def delete(embedded: EmbeddedOf, port_id: str, context: ContextOf) -> Response:
    embedded.delete_port(visible_port(embedded, context, port_id).id)
    return Response(status_code=204)


def _check_rights(context: RequestContext, fields: PortFields) -> None:
    if fields.profile:
        policy.require(context, "create_port:binding:profile")


def _port_security(context: RequestContext, fields: PortFields, port: Port, network: Network | None) -> dict[str, Any]:
    """Return the change of ``port_security``, if any. Only an admin may exempt a port from the anti-spoofing filter."""
    enabled, supported = fields.port_security_enabled, supports_port_security(port, network)
    if "port_security_enabled" not in fields.model_fields_set or enabled == (supported and bool(port.port_security)):
        return {}
    if not supported:
        raise Invalid(
            "Invalid input for field/attribute port_security_enabled. Value: True. Only normal ports on libvirt"
            " networks have it: leave it out."
        )
    if not enabled:
        policy.require(context, "update_port:port_security_enabled")
    return {"port_security": enabled}


def _values(fields: PortFields, *, complete: bool) -> dict[str, Any]:
    """Return the values for ``Port``: all of them if ``complete``, otherwise only those in the request."""
    values = {
        "name": fields.name,
        "description": fields.description,
        "admin_state_up": fields.admin_state_up,
        "mac_address": fields.mac_address or "",
        "fixed_ips": tuple(fixed.ip_address for fixed in fields.fixed_ips),
        "vnic_type": fields.vnic_type,
        "profile": dict(fields.profile or {}),
        "numa_affinity_policy": fields.numa_affinity_policy,
        "device_profile": fields.device_profile,
    }
    if "mac_address" in fields.model_fields_set and fields.mac_address is None and not complete:
        raise Invalid("Invalid input for field/attribute mac_address. Value: None. Write a MAC address.")
    names = {"mac_address": "mac", "numa_affinity_policy": "numa_policy"}
    return {
        names.get(name, name): value for name, value in values.items() if complete or name in fields.model_fields_set
    }
