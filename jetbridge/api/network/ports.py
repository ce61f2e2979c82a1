"""Ports of the embedded Network API."""

from __future__ import annotations

import json
import re
from collections.abc import Iterator, Sequence
from dataclasses import replace
from itertools import islice
from typing import Annotated, Any

from fastapi import APIRouter, Request, Response
from pydantic import AfterValidator, BeforeValidator, Field

from jetbridge import limits
from jetbridge.api.call import ContextOf, ServicesOf
from jetbridge.api.fields import Body, Description, IpAddress, Json, Line, Text
from jetbridge.api.network.listing import ListQueryOf, reduced
from jetbridge.api.network.requests import Bulk, EmbeddedOf, NullIsEmpty, Owned, Tags, created, one_or_many, unsupported
from jetbridge.api.network.views import View, port_views, supports_port_security
from jetbridge.api.policy import needs
from jetbridge.api.services import ApiServices
from jetbridge.db import ports as rows
from jetbridge.db.batches import MAX_IDS
from jetbridge.db.paging import EVERYTHING, Page
from jetbridge.db.ports import LIST_COLUMNS
from jetbridge.errors import Invalid
from jetbridge.model.context import RequestContext
from jetbridge.model.networks.network import Network, Port
from jetbridge.model.networks.routed import NETWORK_ID, SUBNET_ID
from jetbridge.model.networks.security_group import DEFAULT_GROUP, default_group_id
from jetbridge.network.embedded import EmbeddedPorts, RequestedPort
from jetbridge.network.nics import refuse_external
from jetbridge.network.ports import visible_network, visible_port
from jetbridge.pci.port import UNBOUND_KEYS, VnicType
from jetbridge.pci.request import NumaPolicy
from jetbridge.policy import engine as policy_engine

ATTRIBUTES = frozenset(
    {
        *LIST_COLUMNS,
        *("status", "admin_state_up", "fixed_ips", "ip_allocation", "security_groups", "port_security_enabled"),
        *("binding:host_id", "binding:vif_type", "binding:vnic_type", "numa_affinity_policy", "device_profile"),
        *("qos_policy_id", "dns_name", "dns_domain", "mac_learning_enabled", "pvlan_type", "pvlan_community"),
    }
)
"""What Neutron filters ports by."""

MAX_PROFILE_LENGTH = 4095
"""The maximum length of a binding profile as JSON, as in Neutron."""


def _mac(text: str) -> str:
    text = text.replace("-", ":")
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
    ip_address: IpAddress | None = None
    subnet_id: Line | None = None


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
    security_groups: Annotated[tuple[Line, ...], NullIsEmpty, BeforeValidator(limits.PORT_GROUPS.check)] = ()
    device_owner: Line = ""
    # Only a server's host sets these, so a client can only repeat them.
    device_id: Line | None = None
    host: Annotated[Line | None, Field(alias="binding:host_id")] = None
    allowed_address_pairs: Annotated[Any, unsupported("address pairs", [])] = None
    extra_dhcp_opts: Annotated[Any, unsupported("DHCP options", [])] = None
    qos_policy_id: Annotated[Any, unsupported("QoS policies", "")] = None
    dns_name: Annotated[Any, unsupported("DNS integration", "")] = None
    dns_domain: Annotated[Any, unsupported("DNS integration", "")] = None

    def groups(self, project: str) -> list[str] | None:
        """Return the ids of the requested groups, or None if the request has none."""
        if "security_groups" not in self.model_fields_set:
            return None
        return [default_group_id(project) if each == DEFAULT_GROUP else each for each in self.security_groups]


class PortBody(PortFields, Owned):
    network_id: Line
    tags: Tags = ()


class NewPorts(Body):
    port: PortBody | None = None
    ports: Annotated[tuple[PortBody, ...] | None, Bulk] = None


class UpdatePort(Body):
    port: PortFields


router = APIRouter()


def networks(embedded: EmbeddedPorts) -> dict[str, Network]:
    return {network.id: network for network in embedded.networks()}


@router.get("/v2.0/ports", dependencies=[needs("get_port")])
def index(services: ServicesOf, embedded: EmbeddedOf, query: ListQueryOf, context: ContextOf) -> Any:
    """There can be many ports, so the database filters, sorts and pages them where it can."""
    known, order = networks(embedded), query.order()
    equal = {name: value for name in LIST_COLUMNS if name != "mac_address" and (value := query.only(name)) is not None}
    if context.project_scope is not None:
        equal["project_id"] = context.project_scope
    in_database = not query.page_reverse and all(key in LIST_COLUMNS for key, _ in order)
    page = Page((query.limit and query.limit + 1) or None, query.marker, tuple(dict(order).items()))  # type: ignore[arg-type]
    with services.database.read() as conn:

        def views() -> Iterator[View]:
            found = rows.matching(conn, page if in_database else EVERYTHING, **equal)
            while batch := list(islice(found, min(page.limit or MAX_IDS, MAX_IDS))):
                yield from port_views(conn, context, batch, known)

        return (query.page if in_database else query.respond)("ports", views(), ATTRIBUTES)


@router.get("/v2.0/ports/{port_id}", dependencies=[needs("get_port")])
def show(services: ServicesOf, embedded: EmbeddedOf, port_id: str, request: Request, context: ContextOf) -> Any:
    return {"port": reduced(_views(services, context, [visible_port(embedded, context, port_id)])[0], request)}


@router.post("/v2.0/ports", dependencies=[needs("create_port")])
def create(services: ServicesOf, embedded: EmbeddedOf, body: NewPorts, context: ContextOf) -> Any:
    def requested(fields: PortBody) -> RequestedPort:
        _check_rights(context, fields)
        project = fields.project(context, "create_port:tenant_id")
        network = visible_network(embedded, context, fields.network_id)
        refuse_external(network)
        port = Port(id=services.new_id(), network_id=network.id, project_id=project, **_values(fields, complete=True))
        _check_fields(fields, port)
        port = replace(port, **_port_security(context, fields, port, network))
        return RequestedPort(port, fields.groups(project), fields.tags)

    ports = embedded.create_ports([requested(fields) for fields in one_or_many("port", body.port, body.ports)])
    return created("port", _views(services, context, ports), bulk=body.port is None)


@router.put("/v2.0/ports/{port_id}", dependencies=[needs("update_port")])
def update(services: ServicesOf, embedded: EmbeddedOf, port_id: str, body: UpdatePort, context: ContextOf) -> Any:
    fields = body.port
    _check_rights(context, fields)
    port = visible_port(embedded, context, port_id)
    changes = _values(fields, complete=False)
    if "profile" in changes:
        # Keep the keys that the host's binding wrote.
        changes["profile"] |= {name: value for name, value in port.profile.items() if name in UNBOUND_KEYS}
    _check_fields(fields, replace(port, **changes))
    if port.network_id == NETWORK_ID and changes.get("fixed_ips") == ():  # the request names only the subnet
        del changes["fixed_ips"]
    changes |= _port_security(context, fields, replace(port, **changes), networks(embedded).get(port.network_id))
    changed = embedded.update_port(port.id, fields.groups(port.project_id), **changes)
    return {"port": _views(services, context, [changed])[0]}


@router.delete("/v2.0/ports/{port_id}", dependencies=[needs("delete_port")])
def delete(embedded: EmbeddedOf, port_id: str, context: ContextOf) -> Response:
    embedded.delete_port(visible_port(embedded, context, port_id).id)
    return Response(status_code=204)


def _views(services: ApiServices, context: RequestContext, ports: Sequence[Port]) -> list[View]:
    known = networks(EmbeddedPorts(services.database))
    with services.database.read() as conn:
        return port_views(conn, context, ports, known)


def _check_fields(fields: PortFields, port: Port) -> None:
    """Raise ``Invalid`` for a value that this port cannot have."""

    def refuse(name: str, value: object, fix: str) -> None:
        raise Invalid(f"Invalid input for field/attribute {name}. Value: {value}. {fix}.")

    by_server = "Attach the port with `openstack server add port`, or detach it with `server remove port`"
    if fields.device_id not in (None, port.device_id):
        refuse("device_id", fields.device_id, by_server)
    if fields.host:  # also its present host, whose name a member must not be able to guess here
        refuse("binding:host_id", fields.host, by_server)
    is_routed = port.network_id == NETWORK_ID
    for fixed in fields.fixed_ips:
        if fixed.subnet_id and not (is_routed and fixed.subnet_id == SUBNET_ID):
            refuse("fixed_ips.subnet_id", fixed.subnet_id, "The port's network has no such subnet: leave it out")
        if not (fixed.subnet_id or fixed.ip_address):
            refuse("fixed_ips", "{}", "Give an ip_address")
    if not is_routed:
        return
    if "fixed_ips" in fields.model_fields_set and len(fields.fixed_ips) != 1:
        refuse("fixed_ips", f"{len(fields.fixed_ips)} items", "A port on the network default has exactly one address")
    if port.vnic_type is not VnicType.NORMAL:
        refuse("binding:vnic_type", port.vnic_type.value, "The network default has only normal ports: use another")
    if not fields.port_security_enabled:
        refuse("port_security_enabled", False, "The network default filters every port: open it with a security group")


def _check_rights(context: RequestContext, fields: PortFields) -> None:
    if fields.profile:
        policy_engine.require(context, "create_port:binding:profile")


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
        policy_engine.require(context, "update_port:port_security_enabled")
    return {"port_security": enabled}


def _values(fields: PortFields, *, complete: bool) -> dict[str, Any]:
    """Return the values for ``Port``: all of them if ``complete``, otherwise only those in the request."""
    values = {
        "name": fields.name,
        "description": fields.description,
        "admin_state_up": fields.admin_state_up,
        "mac_address": fields.mac_address or "",
        "fixed_ips": tuple(fixed.ip_address for fixed in fields.fixed_ips if fixed.ip_address),
        "vnic_type": fields.vnic_type,
        "profile": dict(fields.profile or {}),
        "numa_affinity_policy": fields.numa_affinity_policy,
        "device_profile": fields.device_profile,
        "device_owner": fields.device_owner,
    }
    if "mac_address" in fields.model_fields_set and fields.mac_address is None and not complete:
        raise Invalid("Invalid input for field/attribute mac_address. Value: None. Write a MAC address.")
    names = {"mac_address": "mac", "numa_affinity_policy": "numa_policy"}
    return {
        names.get(name, name): value for name, value in values.items() if complete or name in fields.model_fields_set
    }
