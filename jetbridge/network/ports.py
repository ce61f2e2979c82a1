"""The interface shared by the embedded Network service and the Neutron client."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from typing import Protocol

from jetbridge.errors import NotFound
from jetbridge.model.context import RequestContext
from jetbridge.model.network import Binding, Network, NewPort, Port


class Ports(Protocol):
    """All methods raise ``NetworkServiceFailed`` where the service doesn't answer. Who may see what is for the caller: see
    ``seen_network`` and ``seen_port``."""

    def networks(self, context: RequestContext | None = None) -> Sequence[Network]:
        """List the networks by name, without details. Neutron leaves out those that the caller cannot see."""
        ...

    def network(self, key: str, context: RequestContext | None = None) -> Network:
        """By id or name. Raises ``NotFound``."""
        ...

    def port(self, port_id: str) -> Port:
        """Raises ``NotFound``, and ``NotSupported`` for a VNIC type that no host of ours can serve."""
        ...

    def ports_of(self, server_uuid: str) -> Sequence[Port]:
        """Those that are bound to a server."""
        ...

    def vnic_types(self, host: str) -> Mapping[str, str]:
        """Of the ports that a host has bound, by id, in the service's own words: ones that no host of ours can serve too."""
        ...

    def make(self, new: NewPort, binding: Binding) -> Port:
        """A bound port for a server that asked for a network; again for the same server and MAC: the one there is. Raises
        ``PortBindingFailed``."""
        ...

    def bind(self, port_id: str, binding: Binding) -> Port:
        """Give the port to a server on a host; again: the same. Raises ``PortInUse`` where another server has it,
        ``NotFound``, ``PortBindingFailed``."""
        ...

    def release(self, port_id: str, server_uuid: str, *, delete: bool, keep: bool = False) -> None:
        """The server has the port no more: what the binding wrote goes, with ``delete`` the port itself. A port that is gone, or
        another server's by now: nothing happens. With ``keep``, only the host binding is removed."""
        ...


def may_see(context: RequestContext, network: Network) -> bool:
    return network.shared or context.sees(network.project_id)


def seen_networks(ports: Ports, context: RequestContext) -> Sequence[Network]:
    return [network for network in ports.networks(context) if may_see(context, network)]


def seen_network(ports: Ports, context: RequestContext, key: str) -> Network:
    """Raises ``NotFound``, also for a network that the caller may not see."""
    network = ports.network(key, context)
    if not may_see(context, network):
        raise NotFound(noun="Network", key=key)
    return network


def seen_port(ports: Ports, context: RequestContext, port_id: str) -> Port:
    """Raises ``NotFound``, also for another project's."""
    port = ports.port(port_id)
    if not context.sees(port.project_id):
        raise NotFound(noun="Port", key=port_id)
    return port
