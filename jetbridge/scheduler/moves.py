"""Selects the destination of a move.

The allocation goes to the new claim, so the server's own stays untouched. A resize prefers the server's host, where it can
reuse the server's resources: going from one GPU to four needs three free ones.
"""

from __future__ import annotations

from dataclasses import dataclass, field, replace

from jetbridge.db import compute_nodes
from jetbridge.db.connection import Connection
from jetbridge.db.host_states import holdings_without, host_state
from jetbridge.model.claim import Claim
from jetbridge.model.request_group import RequestGroup
from jetbridge.model.workflow import Allocation, surplus
from jetbridge.pci.pool import pools_of
from jetbridge.placement.client import PlacementClient
from jetbridge.placement.records import ConsumerAllocations, ProviderRecord, Resources
from jetbridge.reasons import Reason
from jetbridge.scheduler.fleet import Fleet
from jetbridge.scheduler.select import TRIED, Outcome


@dataclass(frozen=True)
class ClaimClient(PlacementClient):
    """A Placement client for a new claim: ``held`` counts as free, and only the surplus over it is allocated."""

    claim: str = ""
    held: Allocation = field(default_factory=dict)
    chosen: dict[str, Resources] = field(default_factory=dict)
    """Receives the claim's full allocation."""

    def allocations(self, consumer: str) -> ConsumerAllocations:
        return super().allocations(self.claim)

    def delete_allocations(self, consumer: str) -> None:
        super().delete_allocations(self.claim)

    def replace_allocations(self, consumer: str, by_provider: Allocation, project: str, user: str) -> None:
        if extra := surplus(by_provider, self.held):
            super().replace_allocations(self.claim, extra, project, user)
        self.chosen.update(by_provider)

    def usages(self, uuid: str) -> Resources:
        return {name: used - self.held.get(uuid, {}).get(name, 0) for name, used in super().usages(uuid).items()}

    def eligible_providers(self, group: RequestGroup, root_uuid: str | None) -> tuple[ProviderRecord, ...]:
        """List the server's own providers first."""
        found: list[ProviderRecord] = []
        for uuid, amounts in self.held.items():
            if amounts.keys() & group.resources.keys():
                rest = replace(group, resources=surplus({uuid: group.resources}, self.held).get(uuid, {}))
                found += [each for each in super().eligible_providers(rest, root_uuid) if each.uuid == uuid]
        found += super().eligible_providers(group, root_uuid)
        return tuple({each.uuid: each for each in found}.values())


def without_claim(conn: Connection, fleet: Fleet, claim: Claim) -> Fleet:
    """Return the fleet as if the claim were released."""
    place = fleet.place_of(claim.compute_node_id)
    if place is None:
        return fleet
    usage, guests, devices = holdings_without(conn, claim.compute_node_id, claim)
    state = fleet[place]
    agent = (state.enabled, state.alive, state.disabled_reason)
    node = compute_nodes.get(conn, claim.compute_node_id)
    freed = host_state(node, usage, guests, state.networks, pools_of(devices), agent, state.aggregates)
    return fleet.changed(
        {place: replace(freed, io_ops=state.io_ops, installed=state.installed, inventories=state.inventories)}
    )


def reworded(outcome: Outcome) -> Outcome:
    """Say why a move, unlike a build, excludes hosts."""
    excluded = Reason("host.tried", "the server is leaving it, or the move already failed there")
    verdicts = {
        uuid: tuple(replace(group, reason=excluded) if group.filter == TRIED else group for group in groups)
        for uuid, groups in outcome.verdicts.items()
    }
    return replace(outcome, verdicts=verdicts)
