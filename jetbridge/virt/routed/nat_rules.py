"""Renders the translation of floating IPs, and of the connections that leave the routed network. Pure."""

from __future__ import annotations

from collections.abc import Mapping, Sequence

from jetbridge.model.networks.guest_names import responder_address
from jetbridge.model.networks.host_network import BRIDGE, LocalNetwork, LocalPort, NetworkState
from jetbridge.virt.routed.syntax import OURS, Chains, set_of

REMOTE_FLOATING = "remote_floating"
"""The map from the floating IPs of other hosts' guests to their fixed addresses."""
_HAS_PORTS = "meta l4proto { tcp, udp, dccp, sctp, udplite }"
_HIGH_PORTS = ":1024-65535"


def remote_floating(state: NetworkState) -> frozenset[str]:
    """Return the elements of the map."""
    host = state.local.host
    fixed = {
        member.floating_ip: address
        for address, member in state.directory.items()
        if member.floating_ip and member.host != host
    }
    return frozenset(f"{floating} : {address}" for floating, address in fixed.items())


def chains(
    local: LocalNetwork,
    floating: Sequence[LocalPort],
    lans: Mapping[str, str],
    privileged: Sequence[str],
    has_responder: bool,
) -> Chains:
    """``lans`` has the device of each floating IP. ``privileged`` matches the connections that keep a low source port."""
    dns = f"ip daddr {local.gateway} meta l4proto {{ tcp, udp }} th dport 53"
    # The port stays 53, the only one for DNS that libvirt opens in the host's firewall.
    to_responder = [f'iifname "{BRIDGE}" {dns} dnat ip to {responder_address(local.cidr)}'] if has_responder else []
    inbound = [f"ip daddr {port.floating_ip} dnat ip to {port.address}" for port in floating]
    outbound = [
        f'ip saddr {port.address} oifname "{lans[str(port.floating_ip)]}" snat ip to {port.floating_ip}'
        for port in floating
    ]
    return {
        "nat_prerouting": [
            "type nat hook prerouting priority -101;",
            *to_responder,
            *inbound,
            # On the sender's host, so that the packet keeps its source and stays in WireGuard.
            f'iifname "{BRIDGE}" ip daddr != @machines dnat ip to ip daddr map @{REMOTE_FLOATING}',
        ],
        "nat_output": ["type nat hook output priority -101;", *inbound],
        "nat_postrouting": [
            "type nat hook postrouting priority 99;",
            *(f"ip saddr {port.address} ip daddr {port.address} snat ip to {port.floating_ip}" for port in floating),
            f"ip saddr @ports oifname != {OURS} goto source_nat",
        ],
        "source_nat": [
            *(f"{match} goto same_port" for match in privileged),
            *(f"{_HAS_PORTS} {rule}{_HIGH_PORTS}" for rule in outbound),
            f"{_HAS_PORTS} masquerade to {_HIGH_PORTS}",
            "goto same_port",
        ],
        "same_port": [*outbound, "masquerade"],
        **_past_bridge_netfilter(floating),
    }


def _past_bridge_netfilter(floating: Sequence[LocalPort]) -> Chains:
    """Keep a guest's packet for a floating IP of its own host on the routed path.

    Docker and Kubernetes load br_netfilter. It bridges a packet whose destination the prerouting hook has changed to an
    address on the same bridge, and our bridge forwards nothing. So the packet gets the floating IP back until it is routed.
    """
    if not floating:
        return {}
    addresses = set_of(port.floating_ip for port in floating)
    tracked = f'iifname "{BRIDGE}" ct original ip daddr {addresses}'
    routed = f'iifname "{BRIDGE}" ip daddr {addresses}'
    return {
        "before_routing": [
            "type filter hook prerouting priority -90;",
            f"{tracked} ct direction original ip daddr set ct original ip daddr",
            f"{tracked} ct direction reply ip daddr set ct reply ip daddr",  # a guest that connects to itself
        ],
        "after_routing": [
            "type filter hook forward priority -300;",
            f"{routed} ct direction original ip daddr set ct reply ip saddr",
            f"{routed} ct direction reply ip daddr set ct original ip saddr",
        ],
    }
