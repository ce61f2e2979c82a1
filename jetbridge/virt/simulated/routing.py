"""The routed network of a simulated host. It checks and keeps its state like a real host, but carries no packets."""

from __future__ import annotations

import base64
import hashlib
from collections.abc import Sequence
from ipaddress import IPv4Network

from jetbridge.errors import NotSupported
from jetbridge.model.networks.host_network import HostFacts, NetworkProblem, NetworkUpdate, updated
from jetbridge.model.networks.network_problems import ProbeStep
from jetbridge.model.networks.refused_destinations import Refusal
from jetbridge.model.networks.routed import HOST_NETWORK
from jetbridge.virt.connection import HypervisorEvent
from jetbridge.virt.routed.outbound_problems import unrestricted
from jetbridge.virt.routed.validation import require_free, validate
from jetbridge.virt.simulated.machine import SimulatedMachine

LAN = IPv4Network("172.24.0.0/14")


class SimulatedRouting:
    def __init__(self, machine: SimulatedMachine) -> None:
        self._machine = machine

    def facts(self) -> HostFacts:
        digest = hashlib.sha256(self._machine.host.encode()).digest()
        address = LAN[2 + int.from_bytes(digest) % (LAN.num_addresses - 3)]
        key = base64.b64encode(digest).decode() if self._machine.state.routed_subnet else None
        return HostFacts((f"{address}/{LAN.prefixlen}",), (str(LAN[1]),), (str(LAN),), key)

    def obstacles(self) -> Sequence[str]:
        return ()

    def apply(self, update: NetworkUpdate) -> bool:
        machine = self._machine
        with machine.call("apply_network"), machine.lock:
            if (state := updated(machine.routed, update)) is None:
                return False
            validate(update, cidr := state.local.cidr)
            if is_new := machine.state.routed_subnet != cidr:
                require_free(cidr, [str(LAN)])
                with machine.changing() as stored:
                    stored.routed_subnet = cidr
            machine.routed = state
        if is_new:
            machine.emit(HypervisorEvent("network-changed", HOST_NETWORK))
        return True

    def problems(self) -> Sequence[NetworkProblem]:
        state = self._machine.routed
        return [unrestricted()] if state and state.local.way_out is None else []

    def refusals(self) -> Sequence[Refusal]:
        return tuple(self._machine.refusals)

    def probe(self) -> Sequence[ProbeStep]:
        raise NotSupported(reason=f"{self._machine.host} is a simulated host, which carries no packets")
