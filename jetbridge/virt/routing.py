"""A host's part of the routed network: its libvirt network, firewall, routes and WireGuard device."""

from __future__ import annotations

from collections.abc import Sequence
from typing import Protocol

from jetbridge.model.networks.host_network import HostFacts, NetworkProblem, NetworkUpdate
from jetbridge.model.networks.network_problems import ProbeStep
from jetbridge.model.networks.refused_destinations import Refusal


class Routing(Protocol):
    """All methods raise ``HypervisorError``."""

    def facts(self) -> HostFacts:
        """Describe the host's own networks. Change nothing."""

    def obstacles(self) -> Sequence[str]:
        """Say why the host could not serve the routed network, with the fix for each. Change nothing."""

    def apply(self, update: NetworkUpdate) -> bool:
        """Store the update and enforce it, also after a reboot. With ``local``, then start the libvirt network.

        Return False, and change nothing, if the update is based on a state that the host does not have.
        """

    def problems(self) -> Sequence[NetworkProblem]:
        """Compare the host with its stored state. Change nothing."""

    def refusals(self) -> Sequence[Refusal]:
        """Return each project's newest destinations that the host has refused, and would still refuse."""

    def probe(self) -> Sequence[ProbeStep]:
        """Send packets as a guest would, to the gateway and to the other hosts."""
