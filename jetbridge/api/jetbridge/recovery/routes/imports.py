"""/jetbridge/v1/imports: creates a server from an export.

The server is created only after the whole file has been verified.
"""

from __future__ import annotations

from collections.abc import Iterable
from contextlib import ExitStack
from dataclasses import replace
from functools import partial
from typing import Annotated

from fastapi import APIRouter, Query, Request

from jetbridge import limits
from jetbridge.api.agents import send_operations
from jetbridge.api.call import Call, ComputeCall, takes_place_in
from jetbridge.api.compute import server_create
from jetbridge.api.fields import Name, Uuid
from jetbridge.api.jetbridge.access import PREFIX
from jetbridge.api.jetbridge.diagnosis import try_schedule
from jetbridge.api.jetbridge.names import Names, NamesOf
from jetbridge.api.jetbridge.recovery.from_archive import import_plan, server_copy, single_volume
from jetbridge.api.jetbridge.recovery.from_archive.import_plan import ImportOptions, ImportPlan
from jetbridge.api.jetbridge.recovery.from_archive.upload import ImageUpload, in_thread
from jetbridge.api.jetbridge.recovery.rules import import_checks
from jetbridge.api.microversions import MAXIMUM
from jetbridge.api.policy import needs
from jetbridge.api.results import returns
from jetbridge.config.volume_options import uses_cinder
from jetbridge.db import shelved_firmware
from jetbridge.db.connection import Connection
from jetbridge.errors import Invalid
from jetbridge.formats import archive
from jetbridge.model.context import RequestContext
from jetbridge.model.server import Server
from jetbridge.model.waiting import wait_seconds
from jetbridge.quota import volumes as volume_quotas
from jetbridge.steps import gate, notice_events
from jetbridge.views.archives import ImportedServer, ImportedVolume, ImportResult
from jetbridge.volume import hosts as volume_hosts

OTHER_PROJECT = "jetbridge:servers:import:other_project"

router = APIRouter(prefix=PREFIX)


@router.post(
    "/imports",
    dependencies=[needs("jetbridge:servers:import"), takes_place_in(lambda services: services.imports)],
    **returns(ImportResult),
)
async def create(
    request: Request,
    call: ComputeCall,
    names: NamesOf,
    name: str | None = None,
    flavor: str | None = None,
    network: Annotated[list[str], Query(max_length=limits.NICS.maximum)] = [],  # noqa: B006
    security_group: Annotated[list[str], Query(max_length=limits.PORT_GROUPS.maximum)] = [],  # noqa: B006
    key_name: str | None = None,
    check: bool = False,
    project: Name | None = None,
    user: Name | None = None,
    share: Annotated[list[str], Query(max_length=limits.SHARES.maximum)] = [],  # noqa: B006
    restore: bool = False,
    origin: Uuid | None = None,
) -> ImportResult:
    """Import a server. With ``check``, only validate: the body then needs just the start of the file.

    With ``restore``, which is for admins, the disks go straight to a host, and the limits of images do not apply.
    The server needs only disk space. It is then started within its project's quota, or joins the queue as any start does.
    If it does neither, it stays stopped, and ``cannot_start`` says why. ``origin`` is the ID of the saved server.
    The new server gets its image, or else one of the root disk. If ``origin`` is one of the saved server's volumes, only
    that is restored.
    """
    if origin and not restore:
        raise Invalid("origin is only for a restore. Leave it out, or add restore=true.")
    if restore:
        call.require("jetbridge:backups:restore")
    options = ImportOptions(name, flavor, network, key_name, share, security_group, to_host=restore, origin=origin)
    caller, call = call.context, replace(_for_project(call, names, project, user), version=MAXIMUM)
    return {"import": await in_thread(call, request, partial(_import, call, caller, options, check))}


def _for_project(call: Call, names: Names, project: str | None, user: str | None) -> Call:
    """Act as a member of another project, so that only its own flavors, networks, groups and shares are found."""
    context, services = call.context, call.services
    if project is None and user is None:
        return call
    if project is not None and names.projects.get(context.project) != project != context.project:
        call.require(OTHER_PROJECT)
    project_id = names.project_id(call, project or context.project)
    if (project_id, user or context.user) == (context.project, context.user):
        return call
    call.require(OTHER_PROJECT)
    if project_id == context.project:
        return replace(call, context=replace(context, user=user or context.user))
    if services.glance or services.neutron or uses_cinder(services.settings):
        raise Invalid(
            f"Glance, Neutron and Cinder would create the server's parts in your own project. Log in to project {project}."
        )
    member = replace(context, project=project_id, user=user or context.user, roles=frozenset({"member", "reader"}))
    return replace(call, context=member, caller=context)


def _import(
    call: Call, caller: RequestContext, options: ImportOptions, only_check: bool, body: Iterable[bytes]
) -> ImportedServer | ImportedVolume:
    call.require("os_compute_api:servers:create")
    if call.services.glance is None:
        call.require("add_image")
        call.require("upload_image")
    reader = archive.Reader(body)
    if uses_cinder(call.services.settings) and any(each.volume for each in reader.manifest.files):
        options = replace(options, to_host=False)  # Cinder takes data only from Glance
    if single_volume.wanted(reader.manifest, options):
        return single_volume.create(call, reader, options, only_check)
    plan = import_plan.plan(call, reader.manifest, options)
    _require_room_for_volumes(call, plan)
    copy = server_copy.prepare(call, plan, options.origin) if options.to_host else None
    if copy is not None:
        plan = copy.plan
    else:
        import_checks.require_capacity(plan.flavor, try_schedule(call, plan.flavor, None, 1, None)["findings"])
        plan.require_image_space(call)
    volume_names = [each.volume.name for each in plan.manifest.files if each.volume]
    warnings = [*plan.warnings, *import_plan.name_clashes(call, plan.body.server.name, volume_names)]
    result: ImportedServer = {
        "kind": "server",
        "id": None,
        "name": plan.body.server.name,
        "flavor": plan.flavor.name,
        "may_wait": wait_seconds(plan.flavor) > 0,
        "networks": list(plan.networks),
        "volumes": volume_names,
        "exported_at": plan.manifest.created_at,
        "left_out": list(plan.manifest.left_out),
        "warnings": warnings,
    }
    if only_check:
        return result
    if copy is None:
        uuid = _receive(call, plan, reader).uuid
    else:
        uuid = copy.receive(reader)
        result["cannot_start"] = copy.start(uuid)
    if caller.user != call.context.user:
        saved_at = plan.manifest.created_at
        call.services.database.write(lambda conn: notice_events.server_imported(conn, caller, uuid, saved_at))
    return {**result, "id": uuid}


def _require_room_for_volumes(call: Call, plan: ImportPlan) -> None:
    """Refuse before the upload if the server's volumes would not fit now."""
    settings, project = call.services.settings, call.context.project
    volumes = [each.volume.size_gb for each in plan.manifest.files if each.volume]
    with call.services.database.read() as conn:
        volume_quotas.admit_new(conn, settings, project, volumes)
    if volumes and not uses_cinder(settings):
        own_disks_gb = plan.flavor.ephemeral_gb + (0 if plan.manifest.boot_volume else plan.flavor.root_gb)
        check = partial(volume_hosts.require_one_with_room, volumes_gb=sum(volumes), own_disks_gb=own_disks_gb)
        gate.check(call.services.database, call.services.bus, call.context, "volume-create", check)


def _receive(call: Call, plan: ImportPlan, reader: archive.Reader) -> Server:
    upload = ImageUpload(call, plan.images)

    def record(conn: Connection, server: Server) -> None:
        upload.hand_over(conn, server.uuid)
        shelved_firmware.save(conn, server.uuid, server.uuid, upload.firmware)

    with ExitStack() as undo:
        undo.callback(upload.discard)
        upload.receive(reader)
        (server,), builds = server_create.create(call, plan.for_create(call), record)
        undo.pop_all()
    send_operations(call, builds)
    return server
