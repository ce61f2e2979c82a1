"""The action that gives a server another hardware version or firmware. Its host defines the guest again at the next start."""

from __future__ import annotations

from typing import Annotated, Any

from fastapi import Response
from pydantic import Field

from jetbridge.api import fields
from jetbridge.api.agents import run_and_wait
from jetbridge.api.call import Call
from jetbridge.api.compute.action_arguments import parse_argument
from jetbridge.api.compute.servers import admit, find
from jetbridge.db import compute_nodes, request_specs, servers
from jetbridge.db.connection import Connection
from jetbridge.errors import Conflict
from jetbridge.extra_specs.resolve import stored_settings
from jetbridge.model.firmware import NAMES, PROPERTY, Firmware, in_effect
from jetbridge.model.hardware_version import LATEST, ORIGINAL
from jetbridge.model.operation import Operation
from jetbridge.model.workflow import CHANGE_FIRMWARE, storing
from jetbridge.steps import notice_events, workflows


class UpgradeHardware(fields.Body):
    version: Annotated[int, Field(strict=True, ge=ORIGINAL, le=LATEST)] = LATEST
    firmware: Firmware | None = None


def upgrade_hardware(call: Call, server_id: str, argument: Any) -> Response:
    body = parse_argument(UpgradeHardware, "jetbridge:upgradeHardware", argument)
    if body.firmware is not None and _is_possible_change(call, server_id, body.firmware):
        _change_firmware(call, server_id, body)
    else:
        _set_version(call, server_id, body.version)
    return Response(status_code=202)


def _set_version(call: Call, server_id: str, version: int) -> None:
    context = call.context

    def write(conn: Connection) -> None:
        server, *_ = admit(call, conn, server_id, "upgrade-hardware")
        servers.update(conn, server.uuid, hardware_version=version)
        notice_events.record_action(conn, context, server, "upgradeHardware")

    call.services.database.write(write)


def _is_possible_change(call: Call, server_id: str, wanted: Firmware) -> bool:
    """Return whether the server has another firmware. Raises ``Conflict`` if its settings rule this one out."""
    with call.services.database.read() as conn:
        server = find(call, server_id, conn)
        properties = request_specs.get(conn, server.uuid).image_properties
        arch = compute_nodes.arch_on(conn, server.host)
    if in_effect(properties, arch) == wanted:
        return False
    refusal = f"Server {server.uuid} cannot change to {NAMES[wanted]}"
    if properties.get("kernel_id"):
        raise Conflict(f"{refusal}: it boots the kernel image of its kernel_id, and no boot loader on its disk.")
    if wanted == "bios" and arch != "x86_64":
        raise Conflict(f"{refusal}: its host is {arch}, and only x86 has a BIOS.")
    if wanted == "bios" and stored_settings(server.flavor, properties).text("os:secure_boot") == "required":
        raise Conflict(f"{refusal}: its flavor or image requires Secure Boot.")
    for device in (each for each in server.listed_volumes if each.boots and each not in server.local_volumes):
        if in_effect(call.services.volumes.get(call.context, str(device.volume_id)).image_metadata, arch) != wanted:
            raise Conflict(
                f"{refusal}: Jetbridge cannot check a volume in Cinder. If it has a boot loader for {NAMES[wanted]}, run"
                f" `openstack volume set --image-property {PROPERTY}={wanted} {device.volume_id}`, and try again."
            )
    return True


def _change_firmware(call: Call, server_id: str, body: UpgradeHardware) -> None:
    """Wait for the host, which checks the disk. If it refuses, the version stays too."""

    def write(conn: Connection) -> Operation:
        server, *_ = admit(call, conn, server_id, CHANGE_FIRMWARE)
        changes = {"firmware": body.firmware, "hardware_version": body.version}
        return workflows.begin(conn, call.context, server, CHANGE_FIRMWARE, storing(changes=changes))

    run_and_wait(call, call.services.database.write(write))
