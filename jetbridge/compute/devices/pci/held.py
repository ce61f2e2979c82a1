"""Marks the PCI devices that are used by a guest that does not own them."""

from __future__ import annotations

import logging
from collections.abc import Iterable, Sequence

from jetbridge.compute import guest_warnings, store
from jetbridge.compute.devices.pci.used import device_use
from jetbridge.compute.holders import holders_of
from jetbridge.compute.host import AgentHost, log_fields
from jetbridge.db import claims, compute_nodes, interfaces, pci_devices, used_devices
from jetbridge.db.connection import Connection
from jetbridge.model.claim import Role
from jetbridge.model.guests.guest_warning import GuestWarning
from jetbridge.pci.device import Condition, PciDevice, Status
from jetbridge.pci.port import VnicType
from jetbridge.sentences.message import own
from jetbridge.virt.connection import DomainInfo
from jetbridge.virt.holders import RUNNING, Holders, changed_conditions, is_used_by_other_guest

logger = logging.getLogger(__name__)


def mark_held_devices(host: AgentHost, node_id: int, *, starting: bool = False) -> None:
    """Mark devices that another guest uses as ``held``, so that they are not offered.

    With ``starting``, log known ones again.
    """
    with host.database.read() as conn:
        generation = compute_nodes.get(conn, node_id).generation
        devices = pci_devices.of_host(conn, node_id)
        recorded_uses = used_devices.of_node(conn, node_id) if devices else {}
    if not devices:
        return
    domains = host.connection.domains()
    holders = holders_of(host, domains)
    # A device that an unknown guest releases is cleaned like one that a server releases.
    unrecorded = [
        each for each in devices if is_used_by_other_guest(each, holders) and each.address not in recorded_uses
    ]
    marked, uses = changed_conditions(devices, holders), [use for each in unrecorded if (use := device_use(host, each))]

    def write(conn: Connection) -> bool:
        # Write only if the generation is unchanged: no device was claimed or freed since the rows were read.
        if compute_nodes.next_generation(conn, node_id) != generation + 1:
            return False
        pci_devices.save(conn, marked, now=host.now())
        used_devices.change(conn, node_id, save=uses)
        used_devices.withhold(conn, node_id)
        return True

    if (marked or uses) and not host.database.write(write):
        return  # the next pass retries
    changed = {device.address: device for device in marked}
    for device in devices:
        current = changed.get(device.address, device)
        if current.condition is Condition.HELD and (device.address in changed or starting):
            _log_held(host, current, holders)
        elif device.address in changed:
            logger.info("Device %s of host %s is no longer held by another guest", device.identity, host.name)
    if not marked and any(device.owned for device in devices):
        missing = _missing(host, node_id, devices, holders, domains)
        if not missing or store.node(host).generation == generation:  # else a release may have ended meanwhile
            _warn_of_missing(host, missing)


def _log_held(host: AgentHost, device: PciDevice, holders: Holders) -> None:
    holder = holders.get(device.address)
    owner = f"owned by server {device.instance_uuid}" if device.owned else "not assigned to a server"
    use = "its PF, one of its VFs or part of its IOMMU group is assigned to an unknown guest"
    if holder is not None:
        use = (
            f"{'runs in' if holder.state in RUNNING else 'is assigned to stopped'} domain {holder.name} ({holder.uuid})"
        )
    logger.error(
        "Device %s of host %s is %s in the database, but %s. It is not offered. If `jetbridge disks` lists that"
        " guest, recover its disk. Otherwise remove the device from the guest's definition, or from [pci]device_spec",
        device.identity,
        host.name,
        owner,
        use,
        extra=log_fields(None, device.instance_uuid),
    )


def _missing(
    host: AgentHost, node_id: int, devices: Sequence[PciDevice], holders: Holders, domains: Iterable[DomainInfo]
) -> list[tuple[PciDevice, DomainInfo]]:
    """Return the devices that their running guests lack.

    A VF behind a virtio forwarder is never in the guest, nor is a device that a resize keeps for its revert.
    An operation may have stopped its guest since ``domains`` were listed.
    """
    running = {info.uuid: info for info in domains if info.state in RUNNING}
    missing = [
        device
        for device in devices
        if device.status is Status.ALLOCATED and device.instance_uuid in running and device.address not in holders
    ]
    if not missing:
        return []
    with host.database.read() as conn:
        nics = [nic for of_server in interfaces.of_host(conn, host.name).values() for nic in of_server]
        idle = (claim for claim in claims.of_node(conn, node_id) if claim.server.task_state is None)
        current = {claim.uuid for claim in idle if claim.role is Role.CURRENT}
    forwarded = {nic.request_id for nic in nics if nic.vnic_type is VnicType.VIRTIO_FORWARDER}
    return [
        (device, running[str(device.instance_uuid)])
        for device in missing
        if device.request_id not in forwarded and device.claim_uuid in current
    ]


def _warn_of_missing(host: AgentHost, missing: Iterable[tuple[PciDevice, DomainInfo]]) -> None:
    found: dict[str, list[GuestWarning]] = {}
    for device, domain in missing:
        logger.error(
            "Device %s of host %s is owned by server %s, whose domain %s runs without it: the server keeps it; a"
            " hard reboot attaches it again",
            device.identity,
            host.name,
            domain.uuid,
            domain.name,
            extra=log_fields(None, domain.uuid),
        )
        text = own(
            f"The guest lacks its device {device.address}. A hard reboot attaches it again, and loses unsaved data."
        )
        found.setdefault(domain.uuid, []).append(GuestWarning("device-not-attached", text, while_held=True))
    guest_warnings.record_for_host(host, "attached-devices", found)
