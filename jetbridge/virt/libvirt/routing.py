"""Defines the routed network in libvirt, and has the helper enforce its state."""

from __future__ import annotations

import json
import os
from collections.abc import Sequence
from contextlib import suppress
from functools import cache, partial
from ipaddress import IPv4Network
from typing import Any

from jetbridge.errors import HypervisorError
from jetbridge.jsonform import from_json, to_json
from jetbridge.model.host_network import BRIDGE, HostFacts, LocalNetwork, NetworkProblem, NetworkUpdate
from jetbridge.model.routed import HOST_NETWORK
from jetbridge.virt.helper import Helper
from jetbridge.virt.libvirt.session import Session
from jetbridge.virt.routed.keeper import Keeper
from jetbridge.virt.routed.lan import Lan
from jetbridge.virt.xml import parse_xml

GATEWAY_MAC = "52:54:00:4a:42:01"
"""The same on all hosts, like the gateway's address."""
_UUID = "5b1e0c3a-7d52-4f0e-9c41-8a6d2e9f3b17"

# With mode='route', libvirt lets the bridge's traffic through the FORWARD policy of Docker and ufw.
# DHCP serves only reservations. The gateway's own keeps dnsmasq listening while there is no other.
# Guests' names stay out of DNS, where another project could read or take them.
_XML = """\
<network xmlns:dnsmasq='http://libvirt.org/schemas/network/dnsmasq/1.0'>
  <name>{name}</name><uuid>{uuid}</uuid>
  <forward mode='route'/>
  <bridge name='{bridge}' stp='off' delay='0'/>
  <mtu size='{mtu}'/>
  <mac address='{mac}'/>
  <port isolated='yes'/>
  <ip address='{gateway}' prefix='{prefix}'><dhcp><host mac='{mac}' ip='{gateway}'/></dhcp></ip>
  <dnsmasq:options><dnsmasq:option value='dhcp-ignore-names'/></dnsmasq:options>
</network>"""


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
        prefix, network = IPv4Network(local.cidr).prefixlen, self._find(virt)
        if network is not None:
            root = parse_xml(network.XMLDesc(0))
            if root.find(f"ip[@address='{local.gateway}'][@prefix='{prefix}']") is None:
                if root.get("connections", "0") != "0":
                    raise HypervisorError(
                        f"Guests of an earlier installation use the libvirt network {HOST_NETWORK}, whose subnet is not"
                        f" {local.cidr}. Stop them"
                    )
                if network.isActive():
                    network.destroy()
                network = None
        if network is None:
            names = {"name": HOST_NETWORK, "uuid": _UUID, "bridge": BRIDGE, "mac": GATEWAY_MAC}
            network = virt.networkDefineXML(_XML.format(**names, gateway=local.gateway, prefix=prefix, mtu=local.mtu))
        if not network.autostart():
            network.setAutostart(1)
        if network.isActive():
            return False
        network.create()
        return True
