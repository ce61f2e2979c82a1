"""Serves the API's request for a tunnel to a guest's TCP port. The request names no address: the host finds it."""

from __future__ import annotations

from jetbridge.compute import ownership, store
from jetbridge.compute.devices.port import addresses
from jetbridge.compute.host import AgentHost
from jetbridge.errors import Conflict
from jetbridge.model.context import RequestContext
from jetbridge.network.tunnels import tunnel_nics
from jetbridge.rpc import payloads, replies


def open_tunnel(host: AgentHost, context: RequestContext, payload: payloads.OpenTunnel) -> replies.ConsoleEndpoint:
    server, relay_address = (
        store.current_claim(host, payload["server_uuid"]).server,
        host.settings.console_relay_address,
    )
    domain = ownership.own_domain(host, server)
    for nic in tunnel_nics(server, neutron=host.neutron is not None):
        subnet = host.connection.dhcp.subnet(nic.network)
        if address := subnet.address_of(nic.mac) if subnet else addresses.on_bridge(host, domain, nic):
            port, secret = host.connection.tunnels.relay(domain, nic.mac, address, payload["port"], relay_address)
            return {"address": relay_address, "port": port, "secret": secret}
    raise Conflict(
        f"Server {server.display_name} has no known address. Wait until it has booted, or read its console log."
    )
