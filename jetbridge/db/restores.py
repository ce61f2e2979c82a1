"""Removes the rows of unfinished work from a restored database. No service is running, and no host is contacted."""

from __future__ import annotations

from collections.abc import Collection
from dataclasses import replace

import sqlalchemy as sa

from jetbridge.db import block_devices, claims, compute_nodes, pci_devices, tables, used_devices, vgpus, volumes
from jetbridge.db.codec import decoded
from jetbridge.db.connection import Connection
from jetbridge.db.operations import IS_BUILD
from jetbridge.model.block_device import BlockDevice
from jetbridge.model.claim import Claim, Role
from jetbridge.model.failure import RESTORED
from jetbridge.model.image import ImageStatus
from jetbridge.model.workflow import Details
from jetbridge.pci import device as device_states
from jetbridge.pci.used import suspected

CANCELLED = RESTORED

_b, _c, _i, _images = tables.operations.c, tables.claims.c, tables.instances.c, tables.images.c


def forget_claim(conn: Connection, claim: Claim) -> None:
    """Delete a claim and free its devices. The host then treats its guest and folder as newer than the database."""
    _free_devices(conn, claim)
    claims.delete(conn, claim.uuid)


def free_released_devices(conn: Connection) -> None:
    """Free the devices of discarded claims, which a newer guest may have by now. The host withholds those in use.

    The claims stay, because their hosts may still have to remove the old guests. Those that keep a deleted server's
    disk go: it may have been undeleted since.
    """
    query = sa.select(_c.compute_node_id).where(_c.role == Role.DISCARDED.value).distinct()
    for node_id in sorted(conn.execute(query).scalars()):
        for claim in claims.of_node(conn, node_id):
            if claim.role is Role.DISCARDED and claim.kept_until is not None:
                forget_claim(conn, claim)
            elif claim.role is Role.DISCARDED:
                _free_devices(conn, claim)


def _free_devices(conn: Connection, claim: Claim) -> None:
    node_id, uuid = claim.compute_node_id, claim.server.uuid
    compute_nodes.lock(conn, node_id)
    before = {device.address: device for device in pci_devices.of_host(conn, node_id)}
    devices, owned, uses = dict(before), pci_devices.of_claim(conn, claim), used_devices.of_node(conn, node_id)
    for device in owned:
        devices.update(device_states.free(devices, device.address, uuid))
    pci_devices.save(conn, [each for each in devices.values() if each != before[each.address]], before=before)
    freed = [suspected(uses[each.address], each.extra_info.get("class")) for each in owned if each.address in uses]
    used_devices.change(conn, node_id, save=freed)
    vgpus.release(conn, node_id, uuid, claim_uuid=claim.uuid)


def allocate_devices(conn: Connection, claim: Claim) -> None:
    """Give the server the devices that its cancelled operation had only claimed."""
    compute_nodes.lock(conn, claim.compute_node_id)
    before = {device.address: device for device in pci_devices.of_host(conn, claim.compute_node_id)}
    devices = dict(before)
    for device in pci_devices.of_claim(conn, claim):
        if device.status is device_states.Status.CLAIMED:
            devices.update(device_states.allocate(devices, device.address, claim.server.uuid))
    pci_devices.save(conn, [each for each in devices.values() if each != before[each.address]], before=before)


def forget_unwritten_image(conn: Connection, image_id: str) -> None:
    """Delete the row of an image without data, but record no deletion. A newer file is then listed as an unused disk."""
    conn.execute(tables.images.delete().where(_images.id == image_id, _images.status != ImageStatus.ACTIVE.value))


def forget_block_device(conn: Connection, server_uuid: str, device: BlockDevice) -> None:
    """Delete the row and its embedded attachments. Cinder's stay, because they may protect a volume that is in use."""
    block_devices.delete(conn, device.uuid)
    for attachment in volumes.attachments(conn, instance_uuid=server_uuid):
        if attachment.volume_id == device.volume_id:
            volumes.delete_attachment(conn, attachment.id)


def forget_volume(conn: Connection, volume_id: str) -> None:
    conn.execute(tables.block_devices.delete().where(tables.block_devices.c.volume_id == volume_id))
    volumes.delete(conn, volume_id)


def keep_volumes(conn: Connection, devices: Collection[BlockDevice], *, pending: bool) -> None:
    """Withdraw the decision to delete these volumes with their server."""
    for device in devices:
        kept = replace(device, delete_on_termination=False, pending=pending)
        block_devices.save(conn, kept, "delete_on_termination", "pending")


def keep_all_volumes(conn: Connection) -> None:
    """Withdraw every decision to delete a volume with its server. Its owner may have done so after the dump."""
    conn.execute(tables.block_devices.update().values(delete_on_termination=False))


def with_cancelled_build(conn: Connection, server_uuids: Collection[str]) -> frozenset[str]:
    """Return those of the servers, deleted or not, that may have been built after the backup and are not recovered yet."""
    query = (
        sa.select(_b.instance_uuid, _b.details)
        .join_from(tables.operations, tables.instances, _i.uuid == _b.instance_uuid)
        .where(_i.uuid.in_(list(server_uuids)), _i.launched_at.is_(None), IS_BUILD, _b.state == "failed")
    )
    rows = conn.execute(query) if server_uuids else ()
    return frozenset(
        row.instance_uuid for row in rows if Details.from_stored(decoded(row.details) or {}).error_code == CANCELLED
    )
