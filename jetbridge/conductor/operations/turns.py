"""The conductor's last step when a stopped server releases its resources, and when it claims them again to start."""

from __future__ import annotations

from jetbridge.conductor.operations.allocations import set_or_delete_allocations
from jetbridge.conductor.orphans import SOURCE
from jetbridge.db import compute_nodes, pci_devices, request_specs
from jetbridge.model.capacity import disk_gb
from jetbridge.model.claim import Claim
from jetbridge.model.server import Footprint
from jetbridge.model.workflow import Allocation, Details, is_deleting
from jetbridge.placement.client import PlacementClient
from jetbridge.placement.host_tree import server_resources
from jetbridge.steps.runner import StepRun


def update_allocation(placement: PlacementClient, run: StepRun) -> None:
    """Make the server's allocation match its claim, and delete the one that the scheduler wrote for the start."""
    server, details, claim = run.server, run.details, run.current
    client = placement.by(SOURCE, run.context, server.uuid)
    by_consumer: dict[str, Allocation] = {details.target: {}} if details.target else {}
    if claim is not None and not is_deleting(server):
        scheduled = details.allocations.get(str(details.target))
        if scheduled and _has_claimed(details, claim):
            by_consumer[server.uuid] = scheduled
        elif claim.spec.footprint is not Footprint.FULL:
            by_consumer[server.uuid] = _remaining_allocation(run, claim, client.allocations(server.uuid).by_provider)
        elif details.root_gb and (before := client.allocations(server.uuid).by_provider):  # else its host restores it
            by_consumer[server.uuid] = _with_claimed_disk(run, claim, before)
    set_or_delete_allocations(client, server, by_consumer)


def _has_claimed(details: Details, claim: Claim) -> bool:
    """Return whether the claim holds what the scheduler has chosen."""
    chosen, held = request_specs.from_json(details.spec), claim.spec
    return (details.target_host, chosen.footprint, chosen.flavor) == (claim.host, held.footprint, held.flavor)


def _with_claimed_disk(run: StepRun, claim: Claim, before: Allocation) -> Allocation:
    with run.database.read() as conn:
        root = compute_nodes.get(conn, claim.compute_node_id).uuid
    return {**before, root: {**before.get(root, {}), "DISK_GB": disk_gb(claim.spec.flavor)}}


def _remaining_allocation(run: StepRun, claim: Claim, before: Allocation) -> Allocation:
    with run.database.read() as conn:
        root = compute_nodes.get(conn, claim.compute_node_id).uuid
        kept_providers = {device.extra_info.get("rp_uuid") for device in pci_devices.of_claim(conn, claim)}
    kept_providers.update(provider for group in claim.spec.groups for provider in group.providers)
    remaining = {uuid: amounts for uuid, amounts in before.items() if uuid in kept_providers}
    remaining[root] = server_resources(claim.spec.flavor, claim.topology)
    return {uuid: amounts for uuid, amounts in remaining.items() if amounts}
