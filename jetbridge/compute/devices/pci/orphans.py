"""Finds and frees PCI devices whose claim is gone."""

from __future__ import annotations

import logging
from collections.abc import Iterator, Mapping

from jetbridge.compute import claims, store
from jetbridge.compute.devices.base import AuditFinding, HostView
from jetbridge.compute.devices.pci import assignment
from jetbridge.compute.holders import describe_use, holders_of
from jetbridge.compute.host import AgentHost, log_fields
from jetbridge.db import pci_devices
from jetbridge.model.claim import Claim, Role
from jetbridge.pci.device import Condition, PciDevice, Status
from jetbridge.virt.holders import Holders

logger = logging.getLogger(__name__)


def free_orphans(host: AgentHost, view: HostView) -> None:
    with host.database.read() as conn:
        devices = pci_devices.of_host(conn, view.node.id)
    suspects = [each for each in devices if each.instance_uuid not in view.busy and _is_orphan(each, view.live)]
    if not suspects:
        return
    holders = holders_of(host, view.domains.values())
    for uuid in sorted({str(device.instance_uuid) for device in suspects}):
        with host.locks.try_hold(uuid) as free:
            if free and not store.is_busy(host, uuid):
                _free(host, view.node.id, uuid, holders)


def _is_orphan(device: PciDevice, live: Mapping[str | None, Claim]) -> bool:
    """Return whether the device is orphaned, given that its server has no operation in progress.

    That includes a device of the current claim that is still CLAIMED, because no operation is left to allocate it.
    """
    claim = live.get(device.claim_uuid)
    if claim is None:
        return device.owned
    return claim.role is Role.CURRENT and device.status is Status.CLAIMED and not claim.server.stale_definition


def _free(host: AgentHost, node_id: int, uuid: str, holders: Holders) -> None:
    live: dict[str | None, Claim] = {claim.uuid: claim for claim in store.local_claims(host, uuid) if claim.live}
    with host.database.read() as conn:
        orphans = [
            each
            for each in pci_devices.of_instance(conn, uuid)
            if each.compute_node_id == node_id and _is_orphan(each, live)
        ]
    in_use = [device for device in orphans if device.address in holders]
    for device in in_use:
        logger.error(
            "Device %s of host %s is orphaned, but domain %s runs with it: it is not freed",
            device.identity,
            host.name,
            holders[device.address].name,
            extra=log_fields(None, uuid),
        )
    unused = [device for device in orphans if device not in in_use]
    if not unused:
        return
    store.locked(host, None, node_id, lambda tx: assignment.free(host, tx, node_id, uuid, lambda each: each in unused))
    for claim in live.values():
        if claim.server.launched_at is None and not in_use:
            claims.release(host, None, claim)


def findings(host: AgentHost, view: HostView) -> Iterator[AuditFinding]:
    with host.database.read() as conn:
        devices = pci_devices.of_host(conn, view.node.id)
    holders = holders_of(host, view.domains.values())
    for device in devices:
        owner, holder = device.instance_uuid, holders.get(device.address)
        if owner in view.busy:
            continue
        if device.owned and view.owner(device.claim_uuid, owner) is None:
            yield AuditFinding(
                "devices", device.address, f"is {device.status} by server {owner}, which is not on this host"
            )
        elif _is_orphan(device, view.live):
            yield AuditFinding(
                "devices", device.address, f"is claimed by server {owner}, which has no build in progress"
            )
        # A function that moved to [pci]device_spec is held back while a guest still has it as an accelerator.
        used_as_accelerator = device.condition is Condition.ACCELERATOR and not device.owned
        if holder is not None and holder.uuid != owner and holder.uuid not in view.busy and not used_as_accelerator:
            recorded = f"server {owner}" if device.owned else "no server"
            yield AuditFinding("domains", device.address, f"is owned by {recorded}, and {describe_use(holder)}")
