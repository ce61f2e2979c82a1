"""Builds a config drive's network_data.json."""

from __future__ import annotations

from collections.abc import Iterator, Mapping, Sequence
from ipaddress import ip_network
from typing import Any

from jetbridge.model.networks.network import Network, Subnet
from jetbridge.model.server import NetworkRequest


def network_data(nics: Sequence[NetworkRequest], known: Mapping[str, Network]) -> dict[str, Any]:
    """``known`` has Neutron's networks by id. A NIC on any other network uses DHCP."""
    links: list[dict[str, Any]] = []
    networks: list[dict[str, Any]] = []
    for number, nic in enumerate(nics):
        link, network = f"nic{number}", known.get(nic.network_id)
        links.append({"id": link, "type": "phy", "ethernet_mac_address": nic.mac, "vif_id": nic.network})
        if network is not None:
            links[-1] |= {"vif_id": nic.port_id, "mtu": network.mtu}
        for entry in _addresses(nic, network) if network else [{"type": "ipv4_dhcp", "network_id": nic.network}]:
            networks.append({"id": f"network{len(networks)}", "link": link, **entry})
    services = {service["address"]: service for entry in networks for service in entry.get("services", ())}
    return {"links": links, "networks": networks, "services": list(services.values())}


def _addresses(nic: NetworkRequest, network: Network) -> Iterator[dict[str, Any]]:
    for address in nic.fixed_ips:
        if subnet := network.subnet_of(address):
            yield {"network_id": network.id, **_configuration(address, subnet)}


def _configuration(address: str, subnet: Subnet) -> dict[str, Any]:
    prefix = ip_network(subnet.cidr)
    if subnet.dhcp and not subnet.ipv6_mode:
        return {"type": f"ipv{prefix.version}_dhcp"}
    default = [(prefix.supernet(new_prefix=0), subnet.gateway)] if subnet.gateway else []
    routes = [*default, *((ip_network(destination), hop) for destination, hop in subnet.routes)]
    return {
        "type": f"ipv6_{subnet.ipv6_mode}" if subnet.ipv6_mode else f"ipv{prefix.version}",
        "ip_address": address,
        "netmask": str(prefix.netmask),
        "routes": [
            {"network": str(to.network_address), "netmask": str(to.netmask), "gateway": hop} for to, hop in routes
        ],
        "services": [{"type": "dns", "address": server} for server in subnet.dns],
    }
