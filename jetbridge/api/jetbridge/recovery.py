"""Starts the recovery of an unused disk, and records its server again if the database has lost that too.

A disk's ``note`` is the description of its server that was saved with the disk.
"""

from __future__ import annotations

from contextlib import suppress
from dataclasses import dataclass, replace

from jetbridge.api.call import Call
from jetbridge.api.compute.server_create import requested_flavor
from jetbridge.api.compute.server_workflows import next_spec, require_up
from jetbridge.api.compute.servers import SOURCE, refuse_locked
from jetbridge.api.jetbridge.access import find_server
from jetbridge.db import compute_nodes, flavors, operations, request_specs, restores, servers
from jetbridge.db.clock import utcnow
from jetbridge.db.connection import Connection
from jetbridge.errors import Conflict, NotFound, ServerNotFound
from jetbridge.model.disk import DiskKind, ServerNote, UnusedDisk
from jetbridge.model.flavor import Flavor
from jetbridge.model.image import Image
from jetbridge.model.image_use import images_of
from jetbridge.model.operation import Operation
from jetbridge.model.request_spec import RequestSpec
from jetbridge.model.server import NetworkRequest, PowerState, Server, VmState
from jetbridge.network.nics import ResolvedNic, nic_of
from jetbridge.steps import workflows


@dataclass(frozen=True)
class Overrides:
    """The caller's choices that replace the disk's own server and flavor, and the scheduler's host."""

    server: str | None = None
    flavor: str | None = None
    to_host: str | None = None


def recover(call: Call, disk: UnusedDisk, overrides: Overrides) -> Server | None:
    """Return the server whose recovery has started, or None for a plain image, whose record is only restored."""
    if disk.kind is DiskKind.IMAGE and overrides.server is None:
        _adopt(call, disk.id, call.context.project)
        return None
    server, is_new = _server_for(call, disk, overrides.server)
    spec = _spec_for(call, disk, server, overrides, is_new)
    for image_id in (*images_of(spec.image_ref, spec.image_properties), *(() if disk.host else (disk.id,))):
        _adopt(call, image_id, server.project_id)
    was_running = server.vm_state in (VmState.ACTIVE, VmState.PAUSED) or disk.guest in ("running", "paused")

    def write(conn: Connection) -> Operation:
        if is_new:
            servers.create(conn, server, pci_requests=spec.pci_requests, numa_topology=spec.numa_topology)
            request_specs.create(conn, spec)
        if restores.with_cancelled_build(conn, [server.uuid]):  # the disk shows that the build has ended since
            servers.update(conn, server.uuid, launched_at=utcnow())
        stored = servers.get(conn, server.uuid)
        refuse_locked(call, stored)
        require_idle(conn, disk)
        if disk.host is not None:
            require_up(call, conn, stored, disk.host)
        operation = workflows.begin(
            conn,
            call.context,
            stored,
            "recovery",
            spec=request_specs.to_json(spec),
            start_guest=was_running or (disk.guest is None and stored.host is None),
            disk_host=disk.host,
            disk_folder=disk.id if disk.host else None,
            disk_owner=disk.server,
            image_id=None if disk.host else disk.id,
            keep_image=disk.kind is DiskKind.IMAGE,
            disk_left_behind=stored.host is not None,  # until its host reports that there is no such disk
        )
        call.services.quotas.reserve(conn, stored, spec, call.context.request_id)
        return operation

    workflows.announce(call.services.bus, call.context, call.services.database.write(write), SOURCE)
    return server


def require_idle(conn: Connection, disk: UnusedDisk) -> None:
    for each in operations.unfinished(conn):
        if disk.id in (each.details.get("disk_folder"), each.details.get("image_id")):
            raise Conflict(f"Disk {disk.id} is being recovered into server {each.instance_uuid}. Wait for that.")


def _adopt(call: Call, image_id: str, owner: str) -> None:
    images = call.services.images
    if call.services.glance is None and any(path.name == image_id for path in images.unrecorded_files()):
        images.adopt(image_id, owner)


def _server_for(call: Call, disk: UnusedDisk, named: str | None) -> tuple[Server, bool]:
    """Return the server that gets the disk, and whether it has yet to be stored."""
    if named is not None:
        server = find_server(call.services, call.context, named)
        if disk.note is not None and disk.note.project_id != server.project_id:
            raise Conflict(
                f"Disk {disk.id} belongs to project {disk.note.project_id}. Give a server of that project with"
                " --server."
            )
        return server, False
    problem = "does not say which server it belongs to"
    with suppress(ServerNotFound), call.services.database.read() as conn:
        server = servers.get(conn, str(disk.server), deleted_too=True)
        if not server.deleted:
            return server, False
        disk, problem = replace(disk, note=None), "belongs to a deleted server"
    if disk.note is None or disk.note.uuid != disk.server:
        raise Conflict(
            f"Disk {disk.id} {problem}. Create a server with a large enough disk, and name it with --server."
        )
    return _from_note(call, disk.note), True


def _from_note(call: Call, note: ServerNote) -> Server:
    """Return the server as shelved, with those of its NICs whose network still exists."""
    spec, now = request_specs.from_json(note.spec), utcnow()
    nics: list[NetworkRequest] = []
    for nic in note.nics:
        with suppress(NotFound):
            nics.append(nic_of(ResolvedNic(call.services.ports.network(nic.network_id)), nic.mac, None))
    return Server(
        id=0,
        uuid=note.uuid,
        display_name=note.name,
        hostname=note.hostname,
        project_id=note.project_id,
        user_id=note.user_id,
        vm_state=VmState.SHELVED_OFFLOADED,
        task_state=None,
        power_state=PowerState.SHUTDOWN,
        flavor=spec.flavor,
        image_ref=spec.image_ref,
        created_at=now,
        launched_at=now,
        config_drive=True,
        reservation_id=f"r-{note.uuid[:8]}",
        networks=tuple(nics),
        request_id=call.context.request_id,
    )


def _spec_for(call: Call, disk: UnusedDisk, server: Server, overrides: Overrides, is_new: bool) -> RequestSpec:
    """Return the request for the server as it was with this disk: it may have been resized or rebuilt since."""
    disk_spec = request_specs.from_json(disk.note.spec) if disk.note else None
    flavor = disk_spec.flavor if disk_spec and disk.server == server.uuid else server.flavor
    with call.services.database.read() as conn:
        spec = (
            RequestSpec(server.uuid, server.project_id, flavor, None)
            if is_new
            else request_specs.get(conn, server.uuid)
        )
        if overrides.flavor is not None:
            flavor = _flavor(call, conn, overrides.flavor)
            flavor = replace(flavor, image_gb=0 if flavor.root_gb else (disk_spec or spec).flavor.root_disk_gb)
        host = compute_nodes.of_host(conn, overrides.to_host).host if overrides.to_host else None
    if disk_spec is not None:
        spec = replace(spec, image_ref=disk_spec.image_ref, image_properties=disk_spec.image_properties)
    if disk.base not in (None, spec.image_ref):
        base = _image(call, str(disk.base))
        spec = replace(spec, image_ref=disk.base, image_properties=base.properties if base else spec.image_properties)
    return next_spec(call, server, spec, flavor=flavor, host=host)


def _flavor(call: Call, conn: Connection, key: str) -> Flavor:
    named = [
        each for each in flavors.find(conn, is_public=None, project_id=None, include_disabled=False) if each.name == key
    ]
    return requested_flavor(call, conn, named[0].flavorid if named else key)


def _image(call: Call, image_id: str) -> Image | None:
    with suppress(NotFound):
        return call.services.image_catalog.get(call.context, image_id)
    return None
