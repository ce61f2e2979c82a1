"""A server's CD drives. The host copies each inserted image into the guest folder, so that it moves with the guest."""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import dataclass, replace

from jetbridge.errors import Conflict, Invalid
from jetbridge.limits import CD_DRIVES


@dataclass(frozen=True)
class Cds:
    """``images`` has the image in each drive, or None for an empty one. A drive stays once it exists.

    With ``installer``, the server was created from an ISO image: its disk began blank, and does not depend on that image.
    Earlier releases recorded nothing for such a server. Its one drive is known by the file in its folder.
    """

    images: tuple[str | None, ...] = ()
    installer: bool = False

    @property
    def inserted(self) -> tuple[str, ...]:
        return tuple(filter(None, self.images))

    def with_image(self, image_id: str, drive: int | None) -> Cds:
        """Put the image into a drive, counted from 0, or else the first empty one. Raises ``Conflict``."""
        images = _padded(self.images)
        if image_id in images:
            if drive in (None, images.index(image_id)):
                return self
            raise Conflict(f"Image {image_id} is in drive {images.index(image_id) + 1}. Eject it first.")
        if drive is None and None not in images:
            raise Conflict(f"All {CD_DRIVES.maximum} CD drives are in use. Eject a CD, or name the drive to change.")
        drive = images.index(None) if drive is None else drive
        changed = (*images[:drive], image_id, *images[drive + 1 :])
        return replace(self, images=changed[: max(len(self.images), drive + 1)])

    def ejected(self, drive: int | None) -> Cds:
        """Empty a drive, or with None all of them. Raises ``Invalid``."""
        if drive is not None and drive >= len(self.images):
            raise Invalid(f"The server has no CD drive {drive + 1}. See `jetbridge cd list`.")
        return replace(self, images=tuple(None if drive in (None, n) else each for n, each in enumerate(self.images)))

    def after_rebuild(self, old_image: str | None, iso: str | None) -> Cds:
        """Return the drives of a rebuilt server. ``iso`` is its new image, if that is an ISO. Other CDs stay."""
        kept = tuple(None if each in (old_image, iso) else each for each in self.images)
        return for_installation((iso, *kept[1:])) if iso else Cds(kept if any(kept) else ())


NO_CDS = Cds()


def for_installation(images: Sequence[str | None]) -> Cds:
    """Return all drives, so that a running installer can get a driver CD. SATA has no hot plug."""
    return Cds(_padded(images), installer=True)


def _padded(images: Sequence[str | None]) -> tuple[str | None, ...]:
    return (*images, *[None] * (CD_DRIVES.maximum - len(images)))
