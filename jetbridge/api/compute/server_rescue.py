"""The rescue and unrescue actions."""

from __future__ import annotations

import math
from dataclasses import asdict
from typing import Any

from fastapi import Response
from fastapi.responses import JSONResponse

from jetbridge import limits
from jetbridge.api import fields
from jetbridge.api.agents import SOURCE
from jetbridge.api.call import Call
from jetbridge.api.compute.action_arguments import no_argument, parse_argument
from jetbridge.api.compute.fit_check import require_fit
from jetbridge.api.compute.server_firmware import loaders_of
from jetbridge.api.compute.server_images import active_image, boot_image, check_small_size
from jetbridge.api.compute.server_logins import ChosenKey
from jetbridge.api.compute.server_workflows import load_for_workflow, require_unchanged
from jetbridge.api.compute.servers import admit
from jetbridge.db import request_specs, servers
from jetbridge.db.connection import Connection
from jetbridge.errors import Invalid, NotFound
from jetbridge.identity.users import hash_password
from jetbridge.jsonform import to_json
from jetbridge.model import firmware
from jetbridge.model.admission import resolve
from jetbridge.model.host_search import HostSearch
from jetbridge.model.image import Image
from jetbridge.model.image_use import BOOT_FILES
from jetbridge.model.operation import Operation
from jetbridge.model.request_spec import RequestSpec
from jetbridge.model.rescue import RescueRequest
from jetbridge.model.server import Server, VmState
from jetbridge.model.space import GIB
from jetbridge.model.workflow import storing
from jetbridge.sentences.prose import closed
from jetbridge.steps import admission, turns, workflows

SPARE_GB = 2
"""The space that a rescue system has beyond its image, for installing tools."""


class Rescue(ChosenKey):
    rescue_image_ref: fields.Uuid | None = None
    adminPass: fields.Text | None = None


def rescue(call: Call, server_id: str, argument: Any) -> Response:
    body: Rescue = parse_argument(Rescue, "rescue", argument)
    loaded, spec = load_for_workflow(call, server_id, "rescue")
    if body.adminPass is not None:
        hash_password(body.adminPass)  # refuses one that the host could not hash
    image = _image(call, loaded, body.rescue_image_ref)
    request = _request(call, loaded, spec, body, image)
    check_rescue(call, loaded, image.min_ram)

    def write(conn: Connection) -> Operation:
        server, action, _ = admit(call, conn, loaded.uuid, "rescue")
        require_unchanged(server, loaded)
        update = storing(rescue=asdict(request), start_guest=server.vm_state is VmState.ACTIVE)
        if action.claims:
            update |= storing(
                spec=request_specs.to_json(_claim(call, conn, server, image.min_ram)),
                without_gpus=True,
                search=to_json(HostSearch(str(action.kind), min_memory_mb=image.min_ram)),
            )
        servers.update(conn, server.uuid, admin_password=body.adminPass)
        return workflows.begin(conn, call.context, server, str(action.kind), update)

    workflows.announce(call.services.bus, call.context, call.services.database.write(write), SOURCE)
    shown = body.adminPass if call.services.settings.api_enable_instance_password else None
    return JSONResponse({"adminPass": shown} if shown else {})


def unrescue(call: Call, server_id: str, argument: Any) -> Response:
    no_argument("unrescue", argument)

    def write(conn: Connection) -> Operation:
        server, action, _ = admit(call, conn, server_id, "unrescue")
        return workflows.begin(conn, call.context, server, str(action.kind), storing(start_guest=True))

    workflows.announce(call.services.bus, call.context, call.services.database.write(write), SOURCE)
    return Response(status_code=202)


def check_rescue(call: Call, server: Server, min_memory_mb: int = 0) -> None:
    """Raise if the quota or the hosts have no room for the CPUs and memory of a released server."""
    if (action := resolve("rescue", server)).claims:
        with call.services.database.read() as conn:
            spec = _claim(call, conn, server, min_memory_mb)
        require_fit(call, server, action, spec)


def _claim(call: Call, conn: Connection, server: Server, min_memory_mb: int) -> RequestSpec:
    spec = turns.start_spec(conn, server, call.services.settings, without_gpus=True, min_memory_mb=min_memory_mb)
    need = resolve("rescue", server).needs.quota
    return admission.reserve_quota(conn, call.services.quotas, call.context, server, need, spec)


def _request(call: Call, server: Server, spec: RequestSpec, body: Rescue, image: Image) -> RescueRequest:
    check_small_size(server, spec, image)
    if server.flavor.memory_mb < image.min_ram:
        raise Invalid(
            f"Image {image.id} needs min_ram={image.min_ram}, and the server has {server.flavor.memory_mb} MiB."
            " Choose another image."
        )
    properties = dict(image.properties)
    if image.disk_format == "iso":  # it boots with either firmware, and a boot loader is repaired under the server's
        own_boot = (*BOOT_FILES, "os_command_line")
        properties = {name: value for name, value in spec.image_properties.items() if name not in own_boot} | properties
    elif body.rescue_image_ref is None:  # its properties may have been changed since they booted the server
        properties = dict(spec.image_properties)
    if chosen := _firmware(call, spec, image, is_own=body.rescue_image_ref is None):
        properties[firmware.PROPERTY] = chosen
    with call.services.database.read() as conn:
        offer = server.login_offer
        key = (
            body.key(call) or (offer.key if offer and offer.is_pending else None) or servers.keypair(conn, server.uuid)
        )
    return RescueRequest(image.id, properties, _size_gb(server, image), dict(key) if key else None)


def _firmware(call: Call, spec: RequestSpec, image: Image, *, is_own: bool) -> firmware.Firmware | None:
    """Return the server's firmware if the rescue image can boot with it, or else the one that the image needs."""
    own = firmware.recorded(spec.image_properties)
    is_open = firmware.is_open(image.properties) and not firmware.is_copy_of_a_disk(image.properties)
    if own is None or not (is_open or is_own):
        return None
    return firmware.for_rescue(loaders_of(call.services, image), own)


def _image(call: Call, server: Server, image_id: str | None) -> Image:
    if image_id is not None:
        active_image(call, image_id, "rescue_image_ref")
        return boot_image(call, image_id, server.flavor)
    try:
        if own := server.image_ref or _volume_image(call, server):
            return boot_image(call, own, server.flavor)
        reason = "It was not made from an image."
    except (Invalid, NotFound) as error:
        reason = closed(error.cause)
    raise Invalid(
        f"Instance {server.uuid} cannot be rescued from its own image. {reason} Name an image or ISO with --image"
        " (rescue_image_ref)."
    )


def _volume_image(call: Call, server: Server) -> str | None:
    found = (call.services.volumes.get(call.context, str(each.volume_id)) for each in server.volumes if each.boots)
    return next((volume.image_metadata.get("image_id") for volume in found), None)


def _size_gb(server: Server, image: Image) -> int:
    """Return the size of the rescue disk. It is bounded, because the server's claim does not count it."""
    allowed = max(limits.RESCUE_IMAGE_GB.maximum, server.flavor.root_disk_gb)
    is_known = image.virtual_size or image.disk_format != "qcow2"
    size = math.ceil(max(image.size or 0, image.virtual_size or 0) / GIB) if is_known else allowed
    if size > allowed and image.disk_format != "iso":
        raise Invalid(f"Image {image.id} has {size} GiB. Rescue this server with one of at most {allowed} GiB.")
    return size + SPARE_GB
