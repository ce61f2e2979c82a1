"""The rule for images: an image that a server needs cannot be deleted, overwritten or changed."""

from __future__ import annotations

import enum
from collections.abc import Mapping, Sequence
from dataclasses import dataclass

from jetbridge.errors import Conflict
from jetbridge.model.image import Image

BOOT_FILES = ("kernel_id", "ramdisk_id")
"""Image properties that name other images."""

_MAX_NAMED = 5


class Use(enum.Enum):
    """How a server uses an image. The value completes the message "Image X ...", and includes the fix."""

    DISK = "holds the only disk of {}. Run `jetbridge start` or `jetbridge delete` for the server; that also deletes the image"
    SNAPSHOT = "is being written by a snapshot of {}. Wait for it, or delete the image to cancel it"
    BASE = "is in use by {}, as the base of a disk or as a boot file. Rebuild or delete them first"
    CD = "is in a CD drive of {}. Eject it first, with `jetbridge cd eject`"
    RESCUE = "is the rescue system of {}. End the rescue first"
    SOURCE = "is to be copied into a disk or volume of {}. Wait until the server is built, or delete it"
    LOST_DISK = "may hold the newest disk of {}. An administrator can recover or discard it with `jetbridge disks`"
    LOST_BASE = (
        "is the base of a disk of {} that the database has lost track of."
        " An administrator can recover or discard it with `jetbridge disks`"
    )


@dataclass(frozen=True)
class ImageUser:
    """A server that depends on an image. ``claim`` is set while an operation copies that claim's disk into the image."""

    server: str
    name: str
    project_id: str
    use: Use
    claim: str | None = None


def images_of(image_id: str | None, properties: Mapping[str, str]) -> tuple[str, ...]:
    """Return the images that a guest reads: its own, its kernel and its ramdisk."""
    return tuple(filter(None, (image_id, *(properties.get(name) for name in BOOT_FILES))))


def check_delete(image_id: str, users: Sequence[ImageUser], project: str | None) -> None:
    """Raise ``Conflict`` if a server needs the image. Only servers of ``project`` are named; with None, all are.

    As in Nova, deleting the image of a running snapshot cancels the snapshot.
    """
    _refuse(image_id, "deleted", [user for user in users if user.use is not Use.SNAPSHOT], project)


def check_upload(image_id: str, owners: Sequence[ImageUser], project: str | None, claim: str | None) -> None:
    """Raise ``Conflict`` if the image is reserved for a server's disk, unless the data comes from that server's claim."""
    if claim is None or claim not in (owner.claim for owner in owners):
        _refuse(image_id, "uploaded to", owners, project)


def check_change(before: Image, after: Image, owners: Sequence[ImageUser], project: str | None) -> None:
    """Raise ``Conflict`` if a change would take a shelved disk's protection or owner. Names, tags and properties may change."""
    unprotects = before.protected and not after.protected
    if unprotects or before.owner != after.owner:
        _refuse(before.id, "changed", [owner for owner in owners if owner.use in (Use.DISK, Use.LOST_DISK)], project)


def _refuse(image_id: str, verb: str, users: Sequence[ImageUser], project: str | None) -> None:
    reasons = [
        use.value.format(_servers(found, project))
        for use in Use
        if (found := list({user.server: user for user in users if user.use is use}.values()))
    ]
    if reasons:
        raise Conflict(f"Image {image_id} cannot be {verb}. It {'. It also '.join(reasons)}.")


def _servers(users: Sequence[ImageUser], project: str | None) -> str:
    own = [user for user in users if project in (None, user.project_id)]
    parts = [f"server {user.name} ({user.server})" for user in own[:_MAX_NAMED]]
    if len(own) > _MAX_NAMED:
        parts.append(f"{len(own) - _MAX_NAMED} more")
    if others := len(users) - len(own):
        parts.append("1 server of another project" if others == 1 else f"{others} servers of other projects")
    return ", ".join(parts)
