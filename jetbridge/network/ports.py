"""The interface shared by the embedded Network service and the Neutron client."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from typing import Protocol

from jetbridge.errors import NotFound
from jetbridge.model.context import RequestContext
from jetbridge.model.networks.network import Binding, Network, NewPort, Port


class Ports(Protocol):
    """All methods raise ``NetworkServiceFailed`` if the service is unreachable.

    Callers must check visibility, with ``visible_network`` and ``visible_port``.
    """

    def networks(self, context: RequestContext | None = None) -> Sequence[Network]:
        """List the networks by name, without details. Neutron leaves out those that the caller cannot see."""
        ...

    def network(self, key: str, context: RequestContext | None = None) -> Network:
        """Return a network by id or name. Raises ``NotFound``."""
        ...

    def guarantees_bandwidth(self, network: Network) -> bool:
        """Return whether the network's QoS policy promises a new port a minimum bandwidth or packet rate."""
        ...

    def set_dns_name(self, context: RequestContext | None, port: Port, hostname: str) -> None:
        """Give the port its server's hostname as its DNS name, unless it has one or the service has no such names."""
        ...

    def port(self, port_id: str) -> Port:
        """Return a port. Raises ``NotFound``, and ``NotSupported`` for an unsupported VNIC type."""
        ...

    def ports_of(self, server_uuid: str) -> Sequence[Port]:
        """Return the ports of a server."""
        ...

    def vnic_types(self, host: str) -> Mapping[str, str]:
        """Return the VNIC type of each port bound to the host, by port id. Unsupported types are included."""
        ...

    def make(self, new: NewPort, binding: Binding) -> Port:
        """Create and bind a port, or return the server's port with the same MAC. Raises ``PortBindingFailed``."""
        ...

    def bind(self, port_id: str, binding: Binding) -> Port:
        """Bind a port to a server on a host. It is idempotent.

        Raises ``PortInUse`` if another server has the port, ``NotFound`` and ``PortBindingFailed``.
        """
        ...

    def release(
        self, port_id: str, server_uuid: str, *, delete: bool, keep: bool = False, hostname: str | None = None
    ) -> None:
        """Unbind a server's port, or delete it with ``delete``. With ``keep``, remove only the host binding.

        A port that leaves its server loses a DNS name that equals ``hostname``.
        Do nothing if the port is gone or belongs to another server.
        """
        ...


def may_see(context: RequestContext, network: Network) -> bool:
    return network.shared or network.external or context.sees(network.project_id)


def visible_networks(ports: Ports, context: RequestContext) -> Sequence[Network]:
    return [network for network in ports.networks(context) if may_see(context, network)]


def visible_network(ports: Ports, context: RequestContext, key: str) -> Network:
    """Raises ``NotFound``, also for a network that the caller may not see."""
    network = ports.network(key, context)
    if not may_see(context, network):
        raise NotFound(noun="Network", key=key)
    return network


def visible_port(ports: Ports, context: RequestContext, port_id: str) -> Port:
    """Raises ``NotFound``, also for a port of another project."""
    port = ports.port(port_id)
    if not context.sees(port.project_id):
        raise NotFound(noun="Port", key=port_id)
    return port
