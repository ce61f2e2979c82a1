"""The conductor's step when a server has a new owner."""

from __future__ import annotations

from jetbridge.conductor.orphans import SOURCE
from jetbridge.placement.client import PlacementClient
from jetbridge.steps.runner import StepRun


def report_owner(placement: PlacementClient, run: StepRun) -> None:
    """Name the owner and the project in the server's allocation, because Placement reports usage by them."""
    server = run.server
    client = placement.by(SOURCE, run.context, server.uuid)
    held = client.allocations(server.uuid)
    if held.by_provider and (held.user, held.project) != (server.user_id, server.project_id):
        client.put_allocations(server.uuid, held.by_provider, server.project_id, server.user_id, held.generation)
