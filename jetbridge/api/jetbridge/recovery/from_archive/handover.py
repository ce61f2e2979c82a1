"""Gives a restored server its uploaded disks, which needs only disk space, and says whether it can start then."""

from __future__ import annotations

from dataclasses import replace
from functools import partial

from jetbridge.api.agents import SOURCE
from jetbridge.api.call import Call
from jetbridge.api.compute.server_turns import check_start
from jetbridge.api.jetbridge.recovery.from_archive import server_draft
from jetbridge.api.jetbridge.recovery.from_archive.server_draft import Draft
from jetbridge.api.jetbridge.recovery.from_archive.upload import Upload
from jetbridge.db import guest_warnings, operations, request_specs, servers, shelved_firmware
from jetbridge.db.connection import Connection
from jetbridge.errors import Conflict, Forbidden, Invalid
from jetbridge.model.guests.guest_warning import UNDEFINED
from jetbridge.model.operation import UNFINISHED, Operation
from jetbridge.model.workflow import Update, storing
from jetbridge.steps import admission, workflows


def recover(call: Call, draft: Draft, source: Update, upload: Upload) -> None:
    """Recover a stored server from the disks that ``source`` names. It comes back released."""
    database, down_time = call.services.database, call.services.settings.service_down_time
    uuid = draft.server.uuid
    with database.read() as conn:
        server = servers.get(conn, uuid)
    spec, firmware_key = server_draft.fitting(call, replace(draft, server=server)), source.fields.image_id or uuid

    def write(conn: Connection) -> Operation:
        present = servers.get(conn, uuid)
        if not draft.is_new and [nic.id for nic in present.networks] != [nic.id for nic in draft.server.networks]:
            raise Conflict(f"Server {uuid} was changed during its restore. Repeat the restore.")
        admission.require(conn, admission.delegate_of(call.context), present, "recovery", down_time)
        shelved_firmware.save(conn, firmware_key, uuid, upload.firmware)
        upload.hand_over(conn)
        update = storing(
            spec=request_specs.to_json(spec),
            start_guest=False,
            disk_left_behind=server.host is not None,  # until its host reports that there is no such disk
        )
        return workflows.begin(conn, call.context, present, "recovery", update | source)

    try:
        run(call, upload, database.write(write))
    finally:
        if not server.flavor.volume_backed:
            database.write(partial(shelved_firmware.delete, image_id=firmware_key))


def run(call: Call, upload: Upload, operation: Operation, *, may_fail: bool = False) -> None:
    """Send a queued operation, and wait for its end. Raises ``Conflict`` with its error."""

    def stored() -> Operation:
        with call.services.database.read() as conn:
            return operations.get(conn, operation.id)

    workflows.announce(call.services.bus, call.context, operation, SOURCE)
    upload.wait(lambda: stored().state not in UNFINISHED)
    if (reason := stored().reason) and not may_fail:
        raise Conflict(reason)


def start_refusal(call: Call, uuid: str) -> str | None:
    """Return why a restored server would not start now, or None if it would start or wait."""
    try:
        check_start(call, uuid, "start")
    except (Conflict, Forbidden, Invalid) as error:
        return error.message
    with call.services.database.read() as conn:
        warnings = guest_warnings.of_servers(conn, [uuid]).get(uuid, ())
    return next((each.message for each in warnings if each.code == UNDEFINED), None)
