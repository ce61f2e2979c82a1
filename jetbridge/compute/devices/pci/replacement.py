"""Exchanges the unhealthy PCI devices of a stopped server for equivalent ones of the same host."""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import replace
from functools import partial
from itertools import zip_longest

from jetbridge.compute import store
from jetbridge.compute.devices.base import FollowUp, HostTransaction
from jetbridge.compute.devices.pci import assignment
from jetbridge.compute.devices.pci.one_time_use import needs_cleaning
from jetbridge.compute.host import AgentHost
from jetbridge.db import pci_devices
from jetbridge.errors import Conflict
from jetbridge.model import states
from jetbridge.model.claim import Claim
from jetbridge.model.context import RequestContext
from jetbridge.pci.choice import suspects_last
from jetbridge.pci.device import Condition, PciDevice, Status
from jetbridge.pci.eligible import could_serve
from jetbridge.pci.fit import Refusal, fit
from jetbridge.pci.pool import Pool, pools_of
from jetbridge.pci.report import identity_mismatch
from jetbridge.pci.request import PciRequest, ProviderChoice
from jetbridge.placement.groups import groups_of
from jetbridge.steps import notice_events

Exchange = list[tuple[str | None, str | None]]


def replace_devices(host: AgentHost, context: RequestContext, claim: Claim) -> Exchange:
    node, server_uuid = store.node(host), claim.server.uuid
    providers = eligible_providers(host, context, claim, node.uuid)

    def write(tx: HostTransaction) -> Exchange:
        owned = pci_devices.of_claim(tx.conn, claim)
        old = with_inseparable(owned, [device for device in owned if _is_unhealthy(device)])
        if not old:
            return []
        addresses = [each.address for each in old]
        assignment.free(host, tx, node.id, server_uuid, lambda device: device.address in addresses)
        present = pci_devices.of_host(tx.conn, node.id)
        requests, cells = requests_for(claim, old), assignment.affinity_cells(node, claim)
        choice = suspects_last(
            equivalent_pools(present, old), partial(fit, requests=requests, cells=cells, providers=providers)
        )
        if isinstance(choice, Refusal):
            raise Conflict(
                f"Host {host.name} has no healthy equivalent for {', '.join(addresses)}: {choice.reasons[0].text}."
                " Free one, or migrate the server."
            )
        new = assignment.claim_devices(host, tx, claim, present, choice, {})
        # An owned device without a provider makes the next report move its allocation, even after a crash.
        pci_devices.save(tx.conn, map(_without_provider, new), now=host.now())
        assignment.allocate(host, tx, claim)
        notice_events.server_changed(tx.conn, context, claim.server, states.REPLACE_DEVICES.name)
        tx.follow_ups.add(FollowUp.INVENTORY)
        return list(zip_longest(addresses, (device.address for device in new)))

    return store.taking_devices(host, context, None, claim, write)


def eligible_providers(host: AgentHost, context: RequestContext, claim: Claim, root: str) -> ProviderChoice:
    """Ask Placement which providers may serve each request.

    Only Placement has the operators' traits and reservations.
    """
    allowed = {}
    for request in claim.spec.pci_requests:
        if host.placement is not None and (groups := groups_of(request, claim.spec.groups)):
            group = replace(groups[0], member_of=frozenset(), outside_of=frozenset())
            client = host.placement.by(host.source, context, claim.server.uuid)
            allowed[request.request_id] = frozenset(client.eligible(group, root))
    return ProviderChoice(allowed=allowed)


def equivalent_pools(present: Sequence[PciDevice], old: Sequence[PciDevice]) -> tuple[Pool, ...]:
    """Return the pools of the clean devices that are of the same model as one of ``old``, and of companion functions."""
    models = {(each.vendor_id, each.product_id) for each in old}
    return pools_of(
        each
        for each in present
        if not needs_cleaning(each)
        and ((each.vendor_id, each.product_id) in models or (each.wiring and each.wiring.primary))
    )


def with_inseparable(owned: Sequence[PciDevice], unhealthy: Sequence[PciDevice]) -> list[PciDevice]:
    """Return the unhealthy devices, with the rest of their card, IOMMU group and NVLink partition."""
    units = {device.unit for device in unhealthy} - {None}
    partition_request_ids = {device.request_id for device in owned if device.wiring and device.wiring.partitions}
    if partition_request_ids.isdisjoint(device.request_id for device in unhealthy):
        partition_request_ids = set()
    return [
        device
        for device in owned
        if device in unhealthy or device.unit in units or device.request_id in partition_request_ids
    ]


def _is_unhealthy(device: PciDevice) -> bool:
    another_card = device.stale_update is not None and identity_mismatch(device, device.stale_update) is not None
    return another_card or device.problem is not None or device.condition in (Condition.LOST, Condition.HELD)


def requests_for(claim: Claim, old: Sequence[PciDevice]) -> list[PciRequest]:
    """Return the requests for the replacements. Companion functions are not counted: they come with their device."""
    healthy = [replace(each, status=Status.AVAILABLE, condition=Condition.OK, problem=None) for each in old]
    requests = []
    for request in claim.spec.pci_requests:
        pools = pools_of(each for each in healthy if each.request_id == request.request_id)
        matching = [pool for pool in pools if could_serve(pool, request)]
        matching = [pool for pool in matching if not (pool.wiring and pool.wiring.primary)] or matching
        if matching:
            requests.append(replace(request, count=min(request.count, sum(pool.count for pool in matching))))
    return requests


def _without_provider(device: PciDevice) -> PciDevice:
    return replace(device, extra_info={key: value for key, value in device.extra_info.items() if key != "rp_uuid"})
