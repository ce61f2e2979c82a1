"""Judges images for a flavor's GPUs: which prepared images a launch may prefer, and which images cannot work. Pure."""

from __future__ import annotations

from collections.abc import Sequence

from jetbridge.model.firmware import is_copy_of_a_disk
from jetbridge.model.guests import login_name
from jetbridge.model.guests.cuda import Generation
from jetbridge.model.guests.prepared_image import Prepared, family_of, generation, is_nvidia
from jetbridge.model.image import Image, Visibility
from jetbridge.views.capacity import FlavorCapacity

_GIB = 1 << 30


def prepared_among(images: Sequence[Image]) -> dict[str, Prepared]:
    """Return the records that can be trusted, by image ID.

    An owner can give an image any properties, also after an admin has made it public. So only the owner of an image can
    offer a public one in its place.
    """
    owners = {each.id: each.owner for each in images}
    return {
        image.id: prepared
        for image in images
        if image.visibility is Visibility.PUBLIC
        and not is_copy_of_a_disk(image.properties)
        and (prepared := Prepared.of(image.properties))
        and owners.get(prepared.base, image.owner) == image.owner
    }


def suits(prepared: Prepared, image: Image, flavor: FlavorCapacity) -> bool:
    """Return whether the image fits a flavor of ``/capacity``, and has the driver for each GPU that it may get."""
    needed_bytes = max(image.min_disk * _GIB, image.virtual_size or 0)
    has_space = not flavor["disk_gb"] or flavor["disk_gb"] * _GIB >= needed_bytes
    are_known = bool(flavor["gpu_vendors"])
    return has_space and are_known and all(map(prepared.suits, flavor["gpu_ids"]))


def obstacle(cards: Sequence[str], image: Image, prepared: Prepared | None, *, has_repository: bool) -> str | None:
    """Say why a server from this image cannot use one of these cards, if that is known.

    ``has_repository`` says whether the recipe may use NVIDIA's repository.
    """
    for card in cards:
        if cause := _cause(card, image, prepared, has_repository):
            return f"The GPU will not work with the image {image.name or image.id}: {cause}."
    return None


def _cause(card: str, image: Image, prepared: Prepared | None, has_repository: bool) -> str | None:
    if prepared and (need := prepared.obstacle(card)):
        return f"it {need}, and the image has the {prepared.modules} modules {prepared.driver}"
    if is_copy_of_a_disk(image.properties):  # its owner may have installed any driver or kernel
        return None
    if not is_nvidia(card):
        has_cloud_kernel = family_of(card) and "genericcloud" in (image.name or "").lower()
        return (
            "Debian's cloud kernel has no AMD or Intel driver. An admin can add `generic`" if has_cloud_kernel else None
        )
    if generation(card) is Generation.LEGACY:
        return "no recipe has a driver for so old a GPU, so the image must bring its own"
    is_debian = login_name.of_name(image.properties.get("os_distro") or image.name) == "debian"
    has_driver = prepared is not None and is_nvidia(prepared.card)
    if generation(card) is Generation.BLACKWELL and is_debian and not (has_repository or has_driver):
        return "Debian has no driver for it, and an admin has turned NVIDIA's repository off. Ubuntu has one"
    return None
