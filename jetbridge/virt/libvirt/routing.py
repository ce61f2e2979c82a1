"""Defines the routed network in libvirt, and has the helper enforce its state."""

from __future__ import annotations

import json
import logging
import os
import socket
from collections.abc import Mapping, Sequence
from contextlib import suppress
from functools import cache, partial
from ipaddress import IPv4Network
from typing import Any
from xml.sax.saxutils import quoteattr

from jetbridge.errors import HypervisorError
from jetbridge.jsonform import from_json, to_json
from jetbridge.model.networks.guest_names import SEARCH_DOMAIN
from jetbridge.model.networks.host_network import (
    BRIDGE,
    GATEWAY_MAC,
    HostFacts,
    LocalNetwork,
    NetworkProblem,
    NetworkUpdate,
)
from jetbridge.model.networks.network_problems import ProbeStep
from jetbridge.model.networks.refused_destinations import Refusal
from jetbridge.model.networks.routed import HOST_NETWORK
from jetbridge.virt.helper import Helper
from jetbridge.virt.libvirt.session import Session
from jetbridge.virt.routed.keeper import Keeper
from jetbridge.virt.routed.lan import Lan
from jetbridge.virt.routed.problems import missing_requirements
from jetbridge.virt.xml import parse_xml

logger = logging.getLogger(__name__)

_UUID = "5b1e0c3a-7d52-4f0e-9c41-8a6d2e9f3b17"

# With mode='route', libvirt lets the bridge's traffic through the FORWARD policy of Docker and ufw.
# DHCP serves only reservations. The gateway's own keeps dnsmasq listening while there is no other.
_XML = """\
<network xmlns:dnsmasq='http://libvirt.org/schemas/network/dnsmasq/1.0'>
  <name>{name}</name><uuid>{uuid}</uuid>
  <forward mode='route'/>
  <bridge name='{bridge}' stp='off' delay='0'/>
  <mtu size='{mtu}'/>
  <mac address='{mac}'/>
  <port isolated='yes'/>
  <ip address='{gateway}' prefix='{prefix}'><dhcp>{reservations}</dhcp></ip>
  <dnsmasq:options>{options}</dnsmasq:options>
</network>"""
_DNSMASQ_OPTIONS = (
    "dhcp-ignore-names",  # dnsmasq would tell them to every project. The responder has the names
    f"dhcp-option=option:domain-name,{SEARCH_DOMAIN}",
    "dns-forward-max=2000",  # for the responder of an earlier release, which would add it again and restart the network
)


@cache
def _own_keeper() -> Keeper:
    return Keeper()


class LibvirtRouting:
    """Without a helper, a process that runs as root acts by itself."""

    def __init__(self, session: Session, helper: Helper | None) -> None:
        self._session, self._helper = session, helper

    def facts(self) -> HostFacts:
        key = None
        with suppress(HypervisorError):  # the addresses matter without it, and ``apply`` raises the same error
            if self._helper is not None:
                key = self._helper.call("network_key")
            elif os.geteuid() == 0:
                key = _own_keeper().public_key()
        return Lan.read().facts(key)

    def obstacles(self) -> Sequence[str]:
        if self._helper is not None:
            self._helper.call("network_key")  # raises unless the helper responds, and knows the routed network
        elif os.geteuid():
            return ["its agent is not root, and has no helper. Run the unit jetbridge-helper, and name its socket"]
        return list(missing_requirements())

    def apply(self, update: NetworkUpdate) -> bool:
        if not self._enforce(update):
            return False
        local = update.local
        if local and self._session.call("starting network", partial(self._start, local), subject=HOST_NETWORK):
            self._enforce(NetworkUpdate(update.version, update.version, None))  # configures the new bridge
        return True

    def problems(self) -> Sequence[NetworkProblem]:
        if self._helper is not None:
            return [from_json(NetworkProblem, each) for each in self._helper.call("network_problems")]
        return () if os.geteuid() else _own_keeper().problems()

    def refusals(self) -> Sequence[Refusal]:
        if self._helper is not None:
            return [from_json(Refusal, each) for each in self._helper.call("network_refusals")]
        return () if os.geteuid() else _own_keeper().refusals()

    def probe(self) -> Sequence[ProbeStep]:
        if self._helper is not None:
            return [from_json(ProbeStep, each) for each in self._helper.call("probe_network")]
        if os.geteuid():
            raise HypervisorError("The probe needs root. Run the unit jetbridge-helper, and name its socket")
        return _own_keeper().probe()

    def remove(self) -> None:
        """Remove the network from this machine. Needs root, and that no guest uses it."""

        def undefine(virt: Any) -> None:
            if (network := self._find(virt)) is not None:
                if network.isActive():
                    network.destroy()
                network.undefine()

        _own_keeper().remove()
        self._session.call("removing network", undefine, subject=HOST_NETWORK)

    def _enforce(self, update: NetworkUpdate) -> bool:
        if self._helper is not None:
            return bool(self._helper.call("apply_network", update=json.dumps(to_json(update))))
        if os.geteuid():
            raise HypervisorError("The routed network needs root. Run the unit jetbridge-helper, and name its socket")
        _own_keeper().start_watching()
        return _own_keeper().apply(update)

    def _find(self, virt: Any) -> Any:
        return next((each for each in self._session.networks(virt) if each.UUIDString() == _UUID), None)

    def _start(self, local: LocalNetwork, virt: Any) -> bool:
        """Return whether the network had to be started."""
        network = self._find(virt)
        if network is None:
            network = virt.networkDefineXML(_definition(local, {}))
        elif (wanted := _new_definition(local, parse_xml(network.XMLDesc(0)))) is not None:
            # libvirt cannot change a running network. The keeper puts running guests on the new bridge.
            network = virt.networkDefineXML(wanted)
            if network.isActive():
                logger.warning("Restarting the libvirt network %s, whose definition has changed", HOST_NETWORK)
                network.destroy()
        elif network.isActive() and BRIDGE not in dict(socket.if_nameindex()).values():
            logger.warning("Restarting the libvirt network %s, whose bridge was deleted", HOST_NETWORK)
            network.destroy()
        if not network.autostart():
            network.setAutostart(1)
        if network.isActive():
            return False
        network.create()
        return True


def _new_definition(local: LocalNetwork, present: Any) -> str | None:
    """Return None if the present definition is current."""
    ip = present.find(f"ip[@address='{local.gateway}'][@prefix='{IPv4Network(local.cidr).prefixlen}']")
    if ip is None:
        if present.get("connections", "0") != "0":
            raise HypervisorError(
                f"Guests of an earlier installation use the libvirt network {HOST_NETWORK}, whose subnet is not"
                f" {local.cidr}. Stop them"
            )
        return _definition(local, {})
    options = {each.get("value") for each in present.findall("{*}options/{*}option")}
    if options.issuperset(_DNSMASQ_OPTIONS) and present.find(f"mtu[@size='{local.mtu}']") is not None:
        return None
    return _definition(local, {each.get("mac"): each.get("ip") for each in ip.findall("dhcp/host[@mac][@ip]")})


def _definition(local: LocalNetwork, reservations: Mapping[str, str]) -> str:
    """``reservations`` has the address of each MAC address."""
    hosts = {GATEWAY_MAC: local.gateway, **reservations}
    return _XML.format(
        name=HOST_NETWORK,
        uuid=_UUID,
        bridge=BRIDGE,
        mac=GATEWAY_MAC,
        mtu=local.mtu,
        gateway=local.gateway,
        prefix=IPv4Network(local.cidr).prefixlen,
        reservations="".join(f"<host mac={quoteattr(mac)} ip={quoteattr(ip)}/>" for mac, ip in hosts.items()),
        options="".join(f"<dnsmasq:option value={quoteattr(each)}/>" for each in _DNSMASQ_OPTIONS),
    )
