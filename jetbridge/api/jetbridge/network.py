"""/jetbridge/v1/network: the routed network, its offers of floating IPs, and what guests may reach."""

from __future__ import annotations

from dataclasses import replace
from ipaddress import IPv4Network
from typing import Annotated, Literal

from fastapi import APIRouter, Depends
from pydantic import Field

from jetbridge import limits
from jetbridge.api.call import Call, ComputeCall
from jetbridge.api.fields import Body, Description, HostName, Line, Name, Positive
from jetbridge.api.jetbridge.access import PREFIX
from jetbridge.api.jetbridge.names import Names, NamesOf
from jetbridge.api.network.requests import Ipv4Address, write
from jetbridge.api.network.subnets import Prefix
from jetbridge.api.policy import needs
from jetbridge.api.results import returns, returns_nothing
from jetbridge.db import (
    destinations,
    floating_ips,
    host_addresses,
    host_allowances,
    provider_networks,
    routed,
)
from jetbridge.db.connection import Connection
from jetbridge.errors import Conflict, HostNotFound, Invalid, NotFound, NotSupported
from jetbridge.model.networks import floating_ranges, outbound_access
from jetbridge.model.networks.network import Network, Subnet
from jetbridge.model.networks.outbound_access import Destination
from jetbridge.model.networks.routed import HostAllowance, RoutedNetwork
from jetbridge.model.networks.security_group import MAX_PORT
from jetbridge.network import floating
from jetbridge.network.embedded import store_network
from jetbridge.views.network import (
    DestinationResult,
    DestinationView,
    FloatingOffer,
    FloatingOfferResult,
    HostAllowanceResult,
    HostAllowanceView,
    NetworkView,
    RoutedNetworkView,
)

SHOW, UPDATE = "jetbridge:network:show", "jetbridge:network:update"

Port = Annotated[Positive, Field(le=MAX_PORT)]


class NewOffer(Body):
    """``subnet`` is the LAN's prefix. By default it is taken from the hosts' addresses."""

    first: Ipv4Address
    last: Ipv4Address
    network: Name = "lan"
    subnet: Prefix | None = None


class NewAllowance(Body):
    protocol: Literal["tcp", "udp"]
    port_min: Port
    port_max: Port
    host: HostName | None = None
    project: Line | None = None
    description: Description = ""
    privileged_ports: bool = False


class NewDestination(Body):
    """``target`` is an IPv4 address or prefix, ``internet``, ``lan`` or ``everything``."""

    target: Line
    project: Line | None = None
    privileged_ports: bool = False
    description: Description = ""


async def _require_embedded(call: ComputeCall) -> None:
    if call.services.neutron is not None:
        raise NotSupported(reason="the networks are managed by the Network service in [neutron]. Use `openstack`")


EMBEDDED = Depends(_require_embedded)
router = APIRouter(prefix=PREFIX)


@router.get("/network", dependencies=[needs(SHOW)], **returns(NetworkView))
def show(call: ComputeCall, names: NamesOf) -> NetworkView:
    """Show the routed ``network``, or null if there is none, with its ``offers`` of floating IPs.

    Guests may reach the host services in ``allowances``, and the ``destinations``. Members see those that apply to
    them, without hosts. ``is_admin`` says whether the caller may change these, and list what was refused.
    ``outdated_hosts`` is always empty.
    """
    with call.services.database.read() as conn:
        network = routed.get(conn) if call.services.neutron is None else None
        allowances = [
            each for each in host_allowances.listing(conn) if call.context.sees(each.project_id or call.context.project)
        ]
        return {
            "network": None if network is None else _network_view(network),
            "neutron": call.services.neutron is not None,
            "offers": _offer_views(conn),
            "allowances": [_allowance_view(call, names, each) for each in allowances],
            "destinations": [
                _destination_view(names, each)
                for each in destinations.listing(conn)
                if call.context.sees(each.project_id or call.context.project)
            ],
            "outdated_hosts": [],  # the previous release's client requires it; remove it in the next release
            "is_admin": call.allowed(UPDATE),
        }


@router.post("/network/offers", dependencies=[needs(UPDATE), EMBEDDED], **returns(FloatingOfferResult, 201))
def offer(body: NewOffer, call: ComputeCall) -> FloatingOfferResult:
    """Add a subnet to an external network, which is created if it does not exist."""
    subnet_id = call.services.new_id()

    def store(conn: Connection) -> FloatingOffer:
        floating.require_routed(conn, "floating IPs")
        cidr = body.subnet or floating_ranges.lan_of(body.first, host_addresses.known(conn))
        if cidr is None:
            raise Invalid(f"No host reports a LAN with the address {body.first}. Correct it, or give its --subnet.")
        known = (each for each in provider_networks.listing(conn) if each.external and each.name == body.network)
        network = next(known, None) or store_network(
            conn, call.services.settings, Network("", body.network, call.context.project, shared=False, external=True)
        )
        floating.offer(conn, network, Subnet(subnet_id, cidr, dhcp=False, pools=((body.first, body.last),)))
        return next(view for view in _offer_views(conn) if view["id"] == subnet_id)

    return {"offer": write(call.services, store)}


@router.delete("/network/offers/{subnet_id}", dependencies=[needs(UPDATE), EMBEDDED], **returns_nothing())
def withdraw(subnet_id: str, call: ComputeCall) -> None:
    """Delete a subnet, and with its last one the network. Otherwise clients would still ask it for floating IPs."""

    def store(conn: Connection) -> None:
        for network_id, subnets in floating_ips.subnets(conn).items():
            if any(each.id == subnet_id for each in subnets):
                floating.withdraw(conn, subnet_id)
                if len(subnets) == 1:
                    provider_networks.delete(conn, network_id)
                return
        raise NotFound(noun="Offer", key=subnet_id)

    write(call.services, store)


@router.post("/network/allowances", dependencies=[needs(UPDATE), EMBEDDED], **returns(HostAllowanceResult, 201))
def allow(body: NewAllowance, call: ComputeCall, names: NamesOf) -> HostAllowanceResult:
    """Let guests reach ports of their hosts, for all projects or one."""
    if body.port_min > body.port_max:
        raise Invalid(f"The port range {body.port_min}-{body.port_max} is empty. Give the lower port first.")
    project = body.project and names.project_id(call, body.project)
    new = HostAllowance(
        call.services.new_id(),
        body.protocol,
        body.port_min,
        body.port_max,
        body.host,
        project or None,
        body.description,
        body.privileged_ports,
    )

    def store(conn: Connection) -> None:
        floating.require_routed(conn, "allowances")
        if new.host is not None and new.host not in host_addresses.known(conn):
            raise HostNotFound(host=new.host)
        stored = host_allowances.listing(conn)
        if any(replace(each, id=new.id, description=new.description) == new for each in stored):
            raise Conflict("Guests may reach this service already. `jetbridge network show` lists it.")
        limits.HOST_ALLOWANCES.check([*stored, new])
        host_allowances.create(conn, new)

    write(call.services, store)
    return {"allowance": _allowance_view(call, names, new)}


@router.delete("/network/allowances/{allowance_id}", dependencies=[needs(UPDATE), EMBEDDED], **returns_nothing())
def deny(allowance_id: Line, call: ComputeCall) -> None:
    """Remove an allowance."""
    if not write(call.services, lambda conn: host_allowances.delete(conn, allowance_id)):
        raise NotFound(noun="Allowance", key=allowance_id)


@router.post("/network/destinations", dependencies=[needs(UPDATE), EMBEDDED], **returns(DestinationResult, 201))
def allow_destination(body: NewDestination, call: ComputeCall, names: NamesOf) -> DestinationResult:
    """Let guests reach a destination outside the routed network, for all projects or one.

    With ``privileged_ports``, NAT keeps their source ports below 1024.
    """
    project = body.project and names.project_id(call, body.project)
    target = outbound_access.parse_target(body.target)
    new = Destination(call.services.new_id(), target, project or None, body.privileged_ports, body.description)

    def store(conn: Connection) -> None:
        network = floating.require_routed(conn, "destinations")
        if target not in outbound_access.NAMED_TARGETS:
            _require_outside(conn, IPv4Network(target), network.cidr)
        stored = destinations.listing(conn)
        if any(replace(each, id=new.id, description=new.description) == new for each in stored):
            raise Conflict(f"Guests may reach {target} already. `jetbridge network show` lists it.")
        limits.DESTINATIONS.check([*stored, new])
        destinations.create(conn, new)

    write(call.services, store)
    return {"destination": _destination_view(names, new)}


@router.delete("/network/destinations/{destination_id}", dependencies=[needs(UPDATE), EMBEDDED], **returns_nothing())
def deny_destination(destination_id: Line, call: ComputeCall) -> None:
    """Remove a destination. This also ends the open connections that only it allowed."""
    if not write(call.services, lambda conn: destinations.delete(conn, destination_id)):
        raise NotFound(noun="Destination", key=destination_id)


def _require_outside(conn: Connection, prefix: IPv4Network, cidr: str) -> None:
    if prefix.subnet_of(IPv4Network(cidr)):
        raise Invalid(f"The destination {prefix} is in the guests' own subnet. Security groups decide about that.")
    for host, addresses in host_addresses.known(conn).items():
        if any(not each.is_gateway and IPv4Network(each.address) == prefix for each in addresses):
            raise Invalid(
                f"The destination {prefix.network_address} is an address of host {host}. Allow one of its services,"
                f" as in `jetbridge network allow tcp/2049 --host {host}`."
            )


def _network_view(network: RoutedNetwork) -> RoutedNetworkView:
    return {"name": "default", "cidr": network.cidr, "gateway": network.gateway, "mtu": network.mtu}


def _destination_view(names: Names, destination: Destination) -> DestinationView:
    project = destination.project_id
    return {
        "id": destination.id,
        "target": destination.target,
        "project_id": project,
        "project": project and names.projects.get(project, project),
        "privileged_ports": destination.privileged_ports,
        "description": destination.description,
    }


def _offer_views(conn: Connection) -> list[FloatingOffer]:
    names = {network.id: network.name for network in provider_networks.listing(conn)}
    held = floating_ips.addresses(conn)
    return [
        {
            "id": subnet.id,
            "network": names.get(network_id),
            "network_id": network_id,
            "subnet": subnet.cidr,
            "ranges": [{"first": first, "last": last} for first, last in subnet.pools],
            "size": floating_ranges.size(subnet),
            "free": sum(address not in held for address in floating_ranges.addresses(subnet)),
        }
        for network_id, subnets in floating_ips.subnets(conn).items()
        for subnet in subnets
    ]


def _allowance_view(call: Call, names: Names, allowance: HostAllowance) -> HostAllowanceView:
    project = allowance.project_id
    return {
        "id": allowance.id,
        "protocol": allowance.protocol,
        "port_min": allowance.port_min,
        "port_max": allowance.port_max,
        "all_hosts": allowance.host is None,
        "host": allowance.host if call.allowed(UPDATE) else None,
        "project_id": project,
        "project": project and names.projects.get(project, project),
        "description": allowance.description,
        "privileged_ports": allowance.privileged_ports,
    }
