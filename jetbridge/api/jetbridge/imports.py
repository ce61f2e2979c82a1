"""/jetbridge/v1/imports: creates a server from an export.

Each disk is uploaded as a private image, so the image service inspects it and counts it in the quota. The server is
created only after the whole file has been verified. The images are recorded first, so that the conductor deletes them
if this process dies.
"""

from __future__ import annotations

import logging
import time
from collections.abc import AsyncIterator, Iterable, Iterator
from contextlib import suppress
from dataclasses import replace
from functools import partial
from typing import Annotated, Any

import anyio
from fastapi import APIRouter, Query, Request
from starlette.requests import ClientDisconnect

from jetbridge import archive, limits
from jetbridge.api.agents import send_operations
from jetbridge.api.call import Call, ComputeCall, takes_place_in
from jetbridge.api.compute import server_create
from jetbridge.api.image.routes import merged_chunks
from jetbridge.api.jetbridge import import_plan
from jetbridge.api.jetbridge.access import PREFIX
from jetbridge.api.jetbridge.diagnosis import try_schedule
from jetbridge.api.jetbridge.import_plan import ImportOptions, ImportPlan
from jetbridge.api.microversions import MAXIMUM
from jetbridge.api.policy import needs
from jetbridge.config.volume_options import uses_cinder
from jetbridge.db import imported_images, servers, shelved_firmware, volume_lists
from jetbridge.db.connection import Connection
from jetbridge.db.volume_lists import VolumeFilter
from jetbridge.errors import Conflict, Invalid, JetbridgeError, ServiceUnavailable
from jetbridge.findings import ERROR
from jetbridge.image.snapshots import Snapshots
from jetbridge.model.server import Server
from jetbridge.model.waiting import wait_seconds
from jetbridge.quota import objects
from jetbridge.quota import volumes as volume_quotas
from jetbridge.quota.images import image_allowance, require_space
from jetbridge.quota.resources import GIGABYTES, VOLUMES
from jetbridge.volume import hosts as volume_hosts

logger = logging.getLogger(__name__)

IDLE_SECONDS = 120.0
"""An upload fails if no piece of it arrives for this long."""
_HEARTBEAT_SECONDS = 30.0


router = APIRouter(prefix=PREFIX, include_in_schema=False)


@router.post(
    "/imports", dependencies=[needs("jetbridge:servers:import"), takes_place_in(lambda services: services.imports)]
)
async def create(
    request: Request,
    call: ComputeCall,
    name: str | None = None,
    flavor: str | None = None,
    network: Annotated[list[str], Query(max_length=limits.NICS.maximum)] = [],  # noqa: B006
    security_group: Annotated[list[str], Query(max_length=limits.PORT_GROUPS.maximum)] = [],  # noqa: B006
    key_name: str | None = None,
    check: bool = False,
    share: Annotated[list[str], Query(max_length=limits.SHARES.maximum)] = [],  # noqa: B006
) -> Any:
    """Import a server. With ``check``, only validate: the body then needs just the start of the file."""
    threads = call.services.import_threads
    if not threads.available_tokens:
        raise ServiceUnavailable(reason=f"{limits.IMPORTS.maximum} imports are running. Retry when one has ended")
    options = ImportOptions(name, flavor, network, key_name, share, security_group)
    work = partial(
        _import, replace(call, version=MAXIMUM), _read_from_thread(merged_chunks(request.stream())), options, check
    )
    return {"import": await anyio.to_thread.run_sync(work, limiter=threads)}


def _read_from_thread(stream: AsyncIterator[bytes]) -> Iterator[bytes]:
    """Read a request's body from a worker thread. A lost client ends it early."""

    async def receive() -> bytes:
        with anyio.move_on_after(IDLE_SECONDS), suppress(ClientDisconnect):
            return await anext(stream, b"")
        return b""

    while piece := anyio.from_thread.run(receive):
        yield piece


def _import(call: Call, body: Iterable[bytes], options: ImportOptions, only_check: bool) -> dict[str, Any]:
    call.require("os_compute_api:servers:create")
    if call.services.glance is None:
        call.require("add_image")
        call.require("upload_image")
    reader = archive.Reader(body)
    plan = import_plan.plan(call, reader.manifest, options)
    _require_capacity(call, plan)
    warnings = _name_clashes(call, plan)
    server = None if only_check else _receive(call, plan, reader)
    return {
        "id": server and server.uuid,
        "name": plan.body.server.name,
        "flavor": plan.flavor.name,
        "may_wait": wait_seconds(plan.flavor) > 0,
        "networks": plan.networks,
        "volumes": [each.volume.name for each in plan.manifest.files if each.volume],
        "exported_at": plan.manifest.created_at,
        "left_out": plan.manifest.left_out,
        "warnings": warnings,
    }


def _name_clashes(call: Call, plan: ImportPlan) -> list[str]:
    """Warn of the names that the project uses already. Clients refuse a name that two objects have."""
    project, name = call.context.project, plan.body.server.name
    names = dict.fromkeys(each.volume.name for each in plan.manifest.files if each.volume and each.volume.name)
    with call.services.database.read() as conn:
        clashes = [("server", name)] if servers.by_name(conn, name, project_id=project) else []
        taken = {
            each
            for each in names
            if volume_lists.count(conn, VolumeFilter(False, {"project_id": project, "name": each}))
        }
    clashes += [("volume", each) for each in names if each in taken]
    return [
        f"Another {noun} is also named {shared!r}, so commands need their IDs. Rename one with"
        f" `openstack {noun} set --name NAME ID`."
        for noun, shared in clashes
    ]


def _require_capacity(call: Call, plan: ImportPlan) -> None:
    """Refuse before the upload if the server or its images would not fit now."""
    settings, project = call.services.settings, call.context.project
    volumes = [each.volume.size_gb for each in plan.manifest.files if each.volume]
    with call.services.database.read() as conn:
        size = sum(each.size for each in plan.manifest.files if each.name in plan.images)
        require_space(image_allowance(conn, project), size)
        if volumes and not uses_cinder(settings):
            volume_quotas.admit(
                conn, project, {VOLUMES: len(volumes), GIGABYTES: sum(volumes)}, max(volumes, default=0)
            )
            objects.VOLUMES.require_room(conn, settings, project, len(volumes))
            own_disks_gb = plan.flavor.ephemeral_gb + (0 if plan.manifest.boot_volume else plan.flavor.root_gb)
            volume_hosts.require_one_with_room(conn, sum(volumes), own_disks_gb)
    for finding in try_schedule(call, plan.flavor, None, 1, None)["findings"]:
        if finding["severity"] == ERROR and (finding["code"] == "request.quota" or not wait_seconds(plan.flavor)):
            raise Conflict(
                f"A server of flavor {plan.flavor.name} does not fit now: {finding['cause']}. Retry later, or choose"
                " another flavor with --flavor and resize the server afterwards."
            )


def _receive(call: Call, plan: ImportPlan, reader: archive.Reader) -> Server:
    database, store = call.services.database, Snapshots(call.services.settings, call.services.images)
    image_ids: list[str] = []
    firmware: dict[str, bytes] = {}

    def with_heartbeat(data: Iterable[bytes]) -> Iterator[bytes]:
        renewed_at = time.monotonic()
        for piece in data:
            if time.monotonic() - renewed_at > _HEARTBEAT_SECONDS:
                renewed_at = time.monotonic()
                database.write(partial(imported_images.renew, image_ids=image_ids))
            yield piece

    def record(conn: Connection, server: Server) -> None:
        imported_images.renew(conn, image_ids, server.uuid)
        shelved_firmware.save(conn, server.uuid, server.uuid, firmware)

    try:
        for member, data in reader.members():
            if member.role in archive.FIRMWARE_FILES:
                firmware[archive.FIRMWARE_FILES[member.role]] = b"".join(data)
                continue
            image = plan.images[member.name]
            database.write(partial(imported_images.add, image_id=image.id))
            image_ids.append(image.id)
            if member.role == "root" and plan.manifest.file("base"):
                data = archive.with_backing(data, "")
            try:
                store.store(call.context, image, with_heartbeat(data), member.size)
            except archive.BadExport:
                raise
            except Invalid as error:
                raise Invalid(f"The file {member.name} of the export is damaged or unsafe: {error.message}") from None
        call.check_login()  # storing the last disk may have taken long
        (server,), builds = server_create.create(call, plan.for_create(call), record)
    except Exception:
        _discard(call, store, image_ids)
        raise
    send_operations(call, builds)
    return server


def _discard(call: Call, store: Snapshots, image_ids: Iterable[str]) -> None:
    for image_id in image_ids:
        try:
            store.delete(call.context, image_id)
            call.services.database.write(partial(imported_images.forget, image_id=image_id))
        except JetbridgeError as error:
            logger.warning("Could not delete image %s of a failed import; the conductor will: %s", image_id, error)
