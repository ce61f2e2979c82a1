"""Fits a claim to a locked host, with the functions that the scheduler used."""

from __future__ import annotations

from functools import partial

from jetbridge.compute.devices.base import Fit
from jetbridge.compute.host import AgentHost
from jetbridge.db import compute_nodes
from jetbridge.db.compute_nodes import ComputeNode
from jetbridge.db.connection import Connection
from jetbridge.db.host_states import host_state, resources_without_claim
from jetbridge.errors import ClaimLost, ComputeResourcesUnavailable
from jetbridge.model.capacity import capacity_refusals, numa_limits
from jetbridge.model.claim import Claim
from jetbridge.model.request_spec import RequestSpec
from jetbridge.model.verdict import Selection
from jetbridge.numa.fit import fit_server
from jetbridge.pci.fit import Refusal
from jetbridge.pci.keep import fit_keeping, owned_by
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
    fit = partial(
        fit_server,
        state.numa,
        spec.numa_topology,
        requests=spec.pci_requests,
        providers=provider_choice(spec.pci_requests, spec.groups, selection.providers),
        limits=numa_limits(state, spec),
        packing=host.settings.packing_host_numa_cells_allocation_strategy,
    )
    fitted = fit_keeping(state.pools or (), owned_by(devices, predecessor.uuid) if predecessor else {}, fit)
    # a fitted topology has concrete page sizes
    topology = spec.numa_topology if isinstance(fitted, Refusal) else fitted.guest
    reasons = capacity_refusals(state, spec.flavor, topology, pins_memory=spec.pins_memory)
    if isinstance(fitted, Refusal):
        reasons += fitted.reasons
    elif not reasons:
        return Fit(node, fitted.guest, devices, fitted.choice, predecessor)
    text = f"on host {node.host}: " + "; ".join(reason.text for reason in reasons)
    if node.generation - 1 != selection.generation:  # taking the lock incremented the generation
        raise ClaimLost(reason=text)
    raise ComputeResourcesUnavailable(reason=text)


def require_discovered(node: ComputeNode) -> None:
    if node.probe_error is not None:
        raise ComputeResourcesUnavailable(
            reason=f"the devices of host {node.host} are unknown, discovery failed: {node.probe_error}"
        )
