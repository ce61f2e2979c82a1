"""Finds an image for a server that is restored as a new one. A rescue or rebuild uses it unless it names another."""

from __future__ import annotations

from collections.abc import Sequence
from contextlib import suppress

from jetbridge import limits
from jetbridge.api.call import Call
from jetbridge.api.compute.server_images import boot_image, check_size
from jetbridge.api.jetbridge.recovery.from_archive.import_plan import ImportPlan
from jetbridge.db import actions, imported_images, servers
from jetbridge.errors import Invalid, JetbridgeError, NotFound
from jetbridge.formats.archive import Member
from jetbridge.model.image_use import BOOT_FILES
from jetbridge.quota.images import admit_image, image_allowance, require_space


def of_origin(call: Call, plan: ImportPlan, server_id: str) -> str | None:
    """Return the ID of the image that the saved server had, if the new server can boot it."""
    with suppress(Invalid, NotFound):
        with call.services.database.read() as conn:
            image_id = servers.get(conn, server_id, deleted_too=True).image_ref
            if image_id is None or imported_images.recorded(conn, [image_id]):  # that is deleted with its server
                return None
            rebuilds = [each.start_time for each in actions.of_server(conn, server_id) if each.action == "rebuild"]
        if any(f"{each:%Y-%m-%dT%H:%M:%SZ}" >= plan.manifest.created_at for each in rebuilds):
            return None
        image = boot_image(call, image_id, plan.flavor)
        check_size(plan.flavor, image)
        if image.disk_format != "iso" and not any(name in image.properties for name in BOOT_FILES):
            return image_id
    return None


def why_not_stored(call: Call, plan: ImportPlan, disks: Sequence[Member]) -> str | None:
    """Return why these disks cannot become images now, or None if they can."""
    if any(max(each.size, each.virtual_size) > limits.IMAGE_BYTES.maximum for each in disks):
        return "Its disk is larger than an image can be."
    size, project = sum(each.size for each in disks), call.context.project
    if call.services.glance is None and (refusal := call.services.images.refusal(size)):
        return f"Its disk does not fit into the image store: {refusal}."
    try:
        with call.services.database.read() as conn:
            require_space(image_allowance(conn, project), size)
            admit_image(conn, call.services.settings, project, plan.images[disks[0].name].id)
    except JetbridgeError as error:
        return error.message
    return None
