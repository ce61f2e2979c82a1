"""The actions ``addFloatingIp`` and ``removeFloatingIp``, which clients send before microversion 2.44."""

from __future__ import annotations

from typing import Any

from fastapi import Response

from jetbridge.api.call import Call
from jetbridge.api.compute.action_arguments import parse_argument
from jetbridge.api.compute.servers import find
from jetbridge.api.fields import Body
from jetbridge.api.microversions import check_route
from jetbridge.api.network.requests import Ipv4Address, write
from jetbridge.db import floating_ips, ports
from jetbridge.db.connection import Connection
from jetbridge.errors import Conflict, Invalid, NotFound
from jetbridge.model.networks.routed import NETWORK_ID, FloatingIp
from jetbridge.model.server import Server
from jetbridge.network import floating


class Remove(Body):
    address: Ipv4Address


class Add(Remove):
    fixed_address: Ipv4Address | None = None


def add(call: Call, server_id: str, argument: Any) -> Response:
    server, wanted = _server(call, server_id), parse_argument(Add, "addFloatingIp", argument)

    def store(conn: Connection) -> None:
        found = _held(conn, server, wanted.address)
        own = {port.id: port for port in ports.listing(conn, device_id=server.uuid)}
        for port in (own[nic.port_id] for nic in server.networks if nic.port_id in own):
            if port.network_id == NETWORK_ID and wanted.fixed_address in (None, *port.fixed_ips):
                floating.associate(conn, found, port.id)
                return
        missing = f"fixed_address {wanted.fixed_address}" if wanted.fixed_address else "address"
        raise Invalid(f"Server {server.uuid} has no {missing} on the network default: see `openstack server show`.")

    write(call.services, store)
    return Response(status_code=202)


def remove(call: Call, server_id: str, argument: Any) -> Response:
    server, wanted = _server(call, server_id), parse_argument(Remove, "removeFloatingIp", argument)

    def store(conn: Connection) -> None:
        found = _held(conn, server, wanted.address)
        if found.port_id not in {port.id for port in ports.listing(conn, device_id=server.uuid)}:
            raise Conflict(f"Floating IP {found.address} is not associated with server {server.uuid}.")
        floating.associate(conn, found, None)

    write(call.services, store)
    return Response(status_code=202)


def _server(call: Call, server_id: str) -> Server:
    server = find(call, server_id)
    check_route("floating-ip-actions", call.version)
    if call.services.neutron is not None:
        raise Invalid("Floating IPs are managed by Neutron: send the request there.")
    call.require("update_floatingip")  # the Network API's rule for the same change
    return server


def _held(conn: Connection, server: Server, address: str) -> FloatingIp:
    for each in floating_ips.listing(conn, server.project_id):
        if each.address == address:
            return each
    raise NotFound(f"The server's project has no floating IP {address}. Give one from `openstack floating ip list`.")
