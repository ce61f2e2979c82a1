"""Count a project's use from its rows. No counter is stored, so a crash cannot leave one wrong."""

from __future__ import annotations

from collections import Counter, defaultdict
from collections.abc import Mapping
from dataclasses import dataclass

from jetbridge.db import quota_usage as rows
from jetbridge.db.connection import Connection
from jetbridge.quota import demand
from jetbridge.quota.resources import CORES, INSTANCES, RAM, devices_of


@dataclass(frozen=True)
class ProjectUsage:
    """Both mappings are by server UUID."""

    servers: Mapping[str, Counter[str]]
    users: Mapping[str, str]

    def total(self, user_id: str | None = None) -> Counter[str]:
        total: Counter[str] = Counter()
        for server, user in self.users.items():
            if user_id in (None, user):
                total.update(self.servers[server])
        return total


def project_usage(conn: Connection, project_id: str, kinds: demand.Kinds | None) -> ProjectUsage:
    """Count each server with the largest of its claims and pending requests. Without ``kinds``, skip PCI devices.

    Until a move is confirmed, the server counts with the larger of its two sizes and with its devices on both hosts.
    A revert therefore needs no check.
    """
    # A claim can commit between these queries. Read the pending amounts first, so that it is counted as pending or
    # as claimed. Below, ``|=`` on a Counter keeps the larger amount of each resource, and ``update`` adds.
    amounts = rows.reservations(conn, project_id)
    by_claim: dict[tuple[str, str], Counter[str]] = defaultdict(Counter)
    by_host: dict[tuple[str, int], Counter[str]] = defaultdict(Counter)
    if kinds is not None:
        for pending_spec, node_id in rows.in_flight_requests(conn, project_id):
            amounts.append((pending_spec.instance_uuid, requested := demand.of_server(pending_spec, kinds)))
            if node_id is not None:
                by_host[pending_spec.instance_uuid, node_id] |= requested
        for server, claim, *kind in rows.held_pci_devices(conn, project_id):
            by_claim[server, claim].update(demand.device_classes(*kind))
    for server, claim, node_id, vcpus, memory_mb, spec in rows.claimed(conn, project_id):
        by_claim[server, claim].update({CORES: vcpus, RAM: memory_mb, **(demand.of_groups(spec) if spec else {})})
        by_host[server, node_id] |= by_claim[server, claim]
    devices_on_all_hosts: dict[str, Counter[str]] = defaultdict(Counter)
    for (server, _), amount in by_host.items():
        devices_on_all_hosts[server].update(devices_of(amount))
    amounts += [*devices_on_all_hosts.items(), *((server, of_claim) for (server, _), of_claim in by_claim.items())]
    servers, users = {}, {}
    for server, user, vcpus, memory_mb in rows.sizes(conn, project_id):
        servers[server], users[server] = Counter({INSTANCES: 1, CORES: vcpus, RAM: memory_mb}), user
    for server, amount in amounts:
        if server in servers:
            servers[server] |= amount
    return ProjectUsage(servers, users)
