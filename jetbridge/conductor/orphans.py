"""Removes orphaned resources from other services: allocations, accelerator requests, images and ports."""

from __future__ import annotations

import logging
from contextlib import suppress
from datetime import datetime, timedelta
from functools import partial

from jetbridge.accelerator.bindings import ServerBindings
from jetbridge.db import consumers, imported_images, interfaces, operations, server_arqs, servers, shelved_firmware
from jetbridge.db.clock import utcnow
from jetbridge.db.engine import Database
from jetbridge.errors import JetbridgeError, ServerNotFound
from jetbridge.image.snapshots import Snapshots
from jetbridge.model.context import RequestContext
from jetbridge.model.workflow import WORKFLOWS
from jetbridge.network.ports import Ports
from jetbridge.placement.client import PlacementClient

logger = logging.getLogger(__name__)

SOURCE = "conductor"
IMPORT_TIMEOUT = timedelta(minutes=15)
SNAPSHOT_TIMEOUT = timedelta(minutes=15)
"""The API creates a snapshot's image before its operation. An older image without an operation never gets data."""


def delete_allocation(
    database: Database,
    placement: PlacementClient,
    context: RequestContext | None,
    consumer: str,
    *,
    from_own_build: bool = False,
) -> bool:
    """Delete a recorded consumer's allocation. Return False if Placement fails; a later pass retries.

    The record is kept during a build, even of a deleted server: the scheduler may still write an allocation. With
    ``from_own_build``, the caller is that build and will allocate nothing more.
    """
    try:
        placement.by(SOURCE, context, consumer).delete_allocations(consumer)
    except JetbridgeError as error:
        fields = {"request_id": context.request_id if context else None, "server": consumer}
        logger.warning("Could not delete the allocation of server %s; will retry: %s", consumer, error, extra=fields)
        return False
    forget = consumers.forget if from_own_build else consumers.forget_unless_building
    database.write(lambda conn: forget(conn, consumer))
    return True


def delete_allocations(database: Database, placement: PlacementClient) -> int:
    """Delete all orphaned allocations and return their number. Stop at the first Placement failure."""
    with database.read() as conn:
        in_use = {
            uuid
            for each in operations.unfinished(conn)
            if WORKFLOWS[each.kind].owns_allocations
            for uuid in (each.instance_uuid, each.fields.uuid, each.fields.source, each.fields.target)
        }
        abandoned = [uuid for uuid in consumers.abandoned(conn) if uuid not in in_use]
    for number, consumer in enumerate(abandoned):
        if not delete_allocation(database, placement, None, consumer):
            return number
    return len(abandoned)


def delete_arqs(database: Database, bindings: ServerBindings) -> int:
    """Delete the ARQs of servers that have no operation and no host. Return the number of such servers.

    ARQs bound to a host that still exists are left to that host, because its guest may already use them.
    """
    with database.read() as conn:
        orphans = server_arqs.of_unplaced_servers(conn) - operations.busy_servers(conn)
    for server_uuid in sorted(orphans):
        logger.warning("Deleting the orphaned accelerator requests of server %s", server_uuid)
        bindings.guest_gone(server_uuid)
        bindings.drop(server_uuid)
    return len(orphans)


def delete_images(database: Database, snapshots: Snapshots, running_since: datetime | None = None) -> None:
    """Delete the shelve images and imported images that no server needs.

    An import without a heartbeat counts as abandoned only if the conductor ran for the whole timeout. After a restore of the database, its
    image may back a guest that the hosts have yet to report.
    """
    heartbeat_cutoff = utcnow() - IMPORT_TIMEOUT
    with database.read() as conn:
        ran_whole_timeout = running_since is not None and running_since < heartbeat_cutoff
        images = [
            *servers.unneeded_shelved_images(conn),
            *imported_images.unneeded(conn, heartbeat_cutoff if ran_whole_timeout else None),
        ]
        firmware_keys = shelved_firmware.unneeded(conn)
    for image_id in firmware_keys:
        database.write(partial(shelved_firmware.delete, image_id=image_id))
    for image_id in images:
        delete_image(database, snapshots, None, image_id)


def delete_empty_snapshots(database: Database, snapshots: Snapshots) -> None:
    """Delete the images of snapshots that will never get data.

    They remain if the API dies before it queues the operation, or if a failed operation cannot reach the Image service.
    """
    try:
        for image_id, server_uuid in snapshots.queued(utcnow() - SNAPSHOT_TIMEOUT).items():
            if _is_own_idle_server(database, server_uuid) and not snapshots.has_data(None, image_id):
                logger.warning("Deleting image %s: the snapshot of server %s never finished", image_id, server_uuid)
                delete_image(database, snapshots, None, image_id)
    except JetbridgeError as error:
        logger.warning("Could not look for the images of unfinished snapshots; will retry: %s", error)


def _is_own_idle_server(database: Database, uuid: str) -> bool:
    with database.read() as conn:
        try:
            servers.get(conn, uuid, deleted_too=True)
        except ServerNotFound:  # it may belong to a Nova that uses the same Glance
            return False
        return uuid not in operations.busy_servers(conn)


def delete_image(database: Database, snapshots: Snapshots, context: RequestContext | None, image_id: str) -> None:
    try:
        snapshots.delete(context, image_id)
        database.write(partial(shelved_firmware.delete, image_id=image_id))
        database.write(partial(imported_images.forget, image_id=image_id))
        database.write(lambda conn: servers.forget_shelved_image(conn, image_id))
    except JetbridgeError as error:
        logger.warning("Could not delete the unneeded snapshot %s: %s", image_id, error)


def release_ports(database: Database, ports: Ports) -> None:
    """Release the unbound ports of deleted servers."""
    with database.read() as conn:
        unbound = interfaces.of_host(conn, interfaces.UNBOUND)
        deleted = unbound.keys() - servers.get_many(conn, unbound).keys()
    for uuid in deleted:
        hostname = None
        with suppress(ServerNotFound), database.read() as conn:
            hostname = servers.get(conn, uuid, deleted_too=True).hostname
        for nic in unbound[uuid]:
            try:
                if nic.port_id is not None:
                    ports.release(nic.port_id, uuid, delete=nic.made, hostname=hostname)
                database.write(partial(interfaces.delete, nic_id=nic.id))
            except JetbridgeError as error:
                logger.warning("Could not free port %s of deleted server %s; will retry: %s", nic.port_id, uuid, error)
