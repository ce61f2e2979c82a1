"""The server that gets an unused disk, and the flavor and system of its request.

``noted`` is the request in the disk's note, which describes the server as it was with this disk.
"""

from __future__ import annotations

from dataclasses import replace

from jetbridge.api.jetbridge.recovery.rules.after_recovery import trusted_cds
from jetbridge.errors import Conflict
from jetbridge.model import firmware
from jetbridge.model.disk import ServerNote, UnusedDisk
from jetbridge.model.flavor import Flavor
from jetbridge.model.image import Image
from jetbridge.model.request_spec import RequestSpec
from jetbridge.model.server import Server


def require_same_project(disk: UnusedDisk, named: Server) -> None:
    if disk.note is not None and disk.note.project_id != named.project_id:
        raise Conflict(
            f"Disk {disk.id} belongs to project {disk.note.project_id}. Give a server of that project with --server."
        )


def own_server(disk: UnusedDisk, recorded: Server | None) -> Server | ServerNote:
    """Return the record of the disk's server, or else the note from which to record it. Raises ``Conflict``."""
    advice = "Create a server with a large enough disk, and name it with --server."
    if recorded is not None:
        if recorded.deleted:
            raise Conflict(f"Disk {disk.id} belongs to a deleted server. {advice}")
        return recorded
    if disk.note is None or disk.note.uuid != disk.server:
        raise Conflict(f"Disk {disk.id} does not say which server it belongs to. {advice}")
    return disk.note


def usual_flavor(disk: UnusedDisk, noted: RequestSpec | None, server: Server) -> Flavor:
    """The disk's own server gets the flavor that it had with this disk. Another server keeps its own."""
    if noted is not None and disk.server == server.uuid:
        return noted.flavor
    return server.flavor


def with_grown_disk(flavor: Flavor, noted: RequestSpec | None) -> Flavor:
    """A grown disk keeps its size with any flavor."""
    if noted is not None and noted.flavor.grown_gb:
        return flavor.grown_to(noted.flavor.root_gb)
    return flavor


def gets_noted_shares(disk: UnusedDisk, server: Server, *, is_new: bool) -> bool:
    """A recorded server keeps its shares, unless the controller wrote the note for that same server."""
    return is_new or (disk.verified and disk.server == server.uuid)


def other_base(disk: UnusedDisk, noted: RequestSpec | None, spec: RequestSpec) -> str | None:
    """Return the image under the root disk, unless the note, or else the request, names that one already."""
    if disk.base == (noted or spec).image_ref:
        return None
    return disk.base


def with_system_of(disk: UnusedDisk, noted: RequestSpec | None, spec: RequestSpec, base: Image | None) -> RequestSpec:
    """Give the request the image, the CDs and the firmware that the system on the disk ran with.

    ``base`` is the record of the ``other_base``, if there is one.
    """
    ran_with = None
    if noted is not None:
        spec = replace(spec, image_ref=noted.image_ref, image_properties=noted.image_properties)
        spec = replace(spec, cds=trusted_cds(disk, noted))
        ran_with = firmware.recorded(noted.image_properties)
    if disk.base is not None:  # the root disk can be read only over it, whatever the note or the database says
        spec = replace(spec, image_ref=disk.base)
    if base is not None:
        spec = replace(spec, image_properties=base.properties)
    if ran_with:  # last, because the base's properties may have replaced it
        spec = firmware.with_firmware(spec, ran_with)
    return replace(spec, prefers_uefi=False)  # the firmware of an installed system is not chosen again
