"""Fits a claim to a locked host, with the functions that the scheduler used."""

from __future__ import annotations

from jetbridge.compute.devices.base import Fit
from jetbridge.compute.host import AgentHost
from jetbridge.db import compute_nodes
from jetbridge.db.compute_nodes import ComputeNode
from jetbridge.db.connection import Connection
from jetbridge.db.host_states import host_state, resources_without_claim
from jetbridge.errors import ClaimLost, ComputeResourcesUnavailable
from jetbridge.model.claim import Claim
from jetbridge.model.fitting import fit_on_host
from jetbridge.model.request_spec import RequestSpec
from jetbridge.model.verdict import Selection
from jetbridge.pci.fit import Refusal
from jetbridge.pci.keep import owned_by
from jetbridge.pci.pool import pools_of
from jetbridge.placement.groups import provider_choice


def fit_claim(
    host: AgentHost, conn: Connection, spec: RequestSpec, selection: Selection, predecessor: Claim | None = None
) -> Fit:
    """Choose the claim's NUMA placement and devices.

    If the claim does not fit, raises ``ClaimLost`` when the host changed since it was selected, and
    ``ComputeResourcesUnavailable`` otherwise.
    """
    node = compute_nodes.get(conn, selection.compute_node_id)
    if spec.pci_requests:
        require_discovered(node)
    usage, guests, devices = resources_without_claim(conn, node.id, predecessor, spec)
    state = host_state(node, usage, guests, frozenset(), pools_of(devices))
    fitted = fit_on_host(
        state,
        spec,
        packing=host.settings.packing_host_numa_cells_allocation_strategy,
        providers=provider_choice(spec.pci_requests, spec.groups, selection.providers),
        owned=owned_by(devices, predecessor.uuid) if predecessor else {},
    )
    if not isinstance(fitted, Refusal):
        return Fit(node, fitted.guest, devices, fitted.choice, predecessor)
    text = f"on host {node.host}: " + "; ".join(reason.text for reason in fitted.reasons)
    if node.generation - 1 != selection.generation:  # taking the lock incremented the generation
        raise ClaimLost(reason=text)
    raise ComputeResourcesUnavailable(reason=text)


def require_discovered(node: ComputeNode) -> None:
    if node.probe_error is not None:
        raise ComputeResourcesUnavailable(
            reason=f"the devices of host {node.host} are unknown, discovery failed: {node.probe_error}"
        )
