"""Keeps the copies of a server's CDs in its guest folder."""

from __future__ import annotations

import logging
import re

from jetbridge.compute import guest_warnings, space
from jetbridge.compute.host import AgentHost, log_fields
from jetbridge.errors import BuildAborted, Forbidden, Invalid, NotFound
from jetbridge.model.claim import Claim
from jetbridge.model.context import RequestContext
from jetbridge.model.guests.guest_warning import GuestWarning
from jetbridge.sentences.message import own
from jetbridge.virt.guest.cds import GuestCds, files_in, media_of
from jetbridge.virt.storage import CD_FILE, OWN_ISO

logger = logging.getLogger(__name__)

_EMPTY = "cd-empty"


def in_folder(host: AgentHost, claim: Claim) -> GuestCds:
    """Return the claim's drives. One whose file is missing is empty."""
    cds, folder = claim.spec.cds, claim.server.folder
    present = host.connection.disks.measure(folder) if cds.inserted else {}
    names = (image and _file_name(claim, image) for image in cds.images)
    paths = (host.connection.folders.path(folder) / name if name and name in present else None for name in names)
    return GuestCds(tuple(paths), cds.installer)


def copy(host: AgentHost, context: RequestContext, claim: Claim, image_id: str) -> None:
    """Copy an image into the guest folder, unless it is there."""
    server, name, disks = claim.server, _file_name(claim, image_id), host.connection.disks
    if name not in disks.measure(server.folder):
        image = host.image_files.fetch(context, image_id)
        with (
            space.copying(host, "copying the ISO image", image.size),
            host.hypervisor_span(context, "copy_cd", server.uuid, image=image_id),
        ):
            disks.insert_iso(server.folder, image.path, name)


def provide(host: AgentHost, context: RequestContext, claim: Claim) -> None:
    """Copy the CDs that a new folder lacks. A server that has run before can start without one whose image is gone."""
    if not claim.spec.cds.inserted:
        return
    warnings = []
    for image_id in claim.spec.cds.inserted:
        try:
            copy(host, context, claim, image_id)
        except (NotFound, Forbidden, Invalid) as error:
            if claim.server.launched_at is None:
                raise BuildAborted(server=claim.server.uuid, reason=error.message) from error
            logger.warning("Could not copy a CD: %s", error, extra=log_fields(context, claim.server.uuid))
            warnings.append(_empty_drive(image_id))
    guest_warnings.record(host, context, claim, _EMPTY, warnings)


def _empty_drive(image_id: str) -> GuestWarning:
    text = own(
        f"The CD drive for image {image_id} stays empty, because the image is gone or unusable. Eject or change the CD."
    )
    return GuestWarning(_EMPTY, text)


def end_warnings(host: AgentHost, context: RequestContext, claim: Claim) -> None:
    """End the warnings about the CDs that are no longer in a drive."""
    before, inserted = guest_warnings.stored(host, claim, _EMPTY), claim.spec.cds.inserted
    lasting = [warning for warning in map(_empty_drive, inserted) if warning in before]
    guest_warnings.record(host, context, claim, _EMPTY, lasting)


def differ(host: AgentHost, claim: Claim, definition: str) -> bool:
    """Return whether the definition lacks a drive, or has another CD in one."""
    if not claim.spec.cds.images:
        return False
    return media_of(definition) != dict(enumerate(in_folder(host, claim).paths))


def remove_unused(host: AgentHost, claim: Claim) -> None:
    """Delete the copies that neither the claim nor the guest has in a drive."""
    connection, server = host.connection, claim.server
    needed = {_file_name(claim, image) for image in claim.spec.cds.inserted}
    if (info := connection.domain_by_uuid(server.uuid)) is not None:
        for defined in (True, False):
            needed.update(file.name for file in files_in(connection.domain_xml(info.name, defined=defined)))
    for name in connection.disks.measure(server.folder).keys() - needed:
        if re.fullmatch(CD_FILE, name) or (name == OWN_ISO and claim.spec.cds.images):
            connection.disks.remove_iso(server.folder, name)


def _file_name(claim: Claim, image_id: str) -> str:
    return OWN_ISO if image_id == claim.spec.image_ref else f"cd-{image_id}.iso"
