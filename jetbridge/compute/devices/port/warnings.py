"""Records the warnings about a guest's ports, and ends them when Neutron no longer shows their cause."""

from __future__ import annotations

import logging
from collections.abc import Sequence

from jetbridge.compute import guest_warnings
from jetbridge.compute.host import AgentHost
from jetbridge.db import interfaces
from jetbridge.errors import NetworkServiceFailed
from jetbridge.model.guests.guest_warning import GuestWarning
from jetbridge.model.networks.network import Port
from jetbridge.model.server import NetworkRequest
from jetbridge.sentences.message import own

logger = logging.getLogger(__name__)

_CHANGED_TYPE, _INACTIVE = "port-type-changed", "port-inactive"


def check_types(host: AgentHost) -> None:
    """Warn of the ports whose VNIC type changed while they were bound.

    This is only a warning: if the agent refused to start, one port's owner could take the host down.
    """
    try:
        if found := _changed_types(host):
            guest_warnings.record_for_host(host, _CHANGED_TYPE, found)
    except NetworkServiceFailed as error:
        logger.warning("Could not check the ports of host %s for changes: %s", host.name, error)


def inactive_ports(host: AgentHost, server_uuid: str) -> list[Port]:
    return [port for port in host.ports.ports_of(server_uuid) if port.admin_state_up and port.status != "ACTIVE"]


def record_inactive(host: AgentHost, server_uuid: str, ports: Sequence[Port]) -> None:
    text = "Neutron reports port {0.id} {0.status}, so it may carry no traffic. An administrator can check Neutron's agent."
    found = [GuestWarning(_INACTIVE, own(text.format(port))) for port in ports]
    guest_warnings.record_for_server(host, server_uuid, _INACTIVE, found)


def review(host: AgentHost) -> None:
    """Repeat the checks that have found something. Raises ``NetworkServiceFailed``."""
    if guest_warnings.on_host(host, _CHANGED_TYPE):
        guest_warnings.record_for_host(host, _CHANGED_TYPE, _changed_types(host))
    if host.neutron:
        for uuid in guest_warnings.on_host(host, _INACTIVE):
            record_inactive(host, uuid, inactive_ports(host, uuid))


def record_mac(host: AgentHost, server_uuid: str, nic: NetworkRequest, *, is_unknown: bool) -> None:
    """Record whether the port of a whole network card could not adopt the card's MAC address."""
    text = own(
        f"The host cannot read the MAC address of the card of port {nic.port_id}, so the port keeps {nic.mac}."
        " If the guest gets no address, set that MAC address in the guest."
    )
    found = [GuestWarning("port-mac-unknown", text)] if is_unknown else []
    if nic.claim_uuid is not None:
        guest_warnings.replace(host, None, server_uuid, nic.claim_uuid, f"port-mac-{nic.id}", found)


def _changed_types(host: AgentHost) -> dict[str, list[GuestWarning]]:
    with host.database.read() as conn:
        bound = interfaces.of_host(conn, host.name)
    current = host.ports.vnic_types(host.name) if bound else {}
    found: dict[str, list[GuestWarning]] = {}
    for uuid, nics in bound.items():
        for nic in nics:
            vnic_type = current.get(nic.port_id or "", nic.vnic_type)
            if vnic_type != nic.vnic_type:
                text = own(
                    f"Port {nic.port_id} was of VNIC type {nic.vnic_type} when the server got it, and is {vnic_type}"
                    " now: the server keeps its present device. Restore the VNIC type, or detach the port."
                )
                found.setdefault(uuid, []).append(GuestWarning(_CHANGED_TYPE, text))
    return found
