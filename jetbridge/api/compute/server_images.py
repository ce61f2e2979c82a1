"""Resolves a server's image, kernel and ramdisk as the caller, and checks them against the flavor."""

from __future__ import annotations

import math
from collections.abc import Mapping
from dataclasses import replace

from jetbridge.api.call import Call
from jetbridge.db.clock import utcnow
from jetbridge.errors import Conflict, Invalid, NotFound
from jetbridge.extra_specs.image_properties import effective_properties
from jetbridge.image.formats import CONVERTED_FORMATS, DISK_FORMATS
from jetbridge.model.flavor import Flavor
from jetbridge.model.image import Image, ImageStatus
from jetbridge.model.image_use import BOOT_FILES
from jetbridge.model.request_spec import RequestSpec
from jetbridge.model.server import Server
from jetbridge.model.small_size import is_small

GIB = 1024**3
_VOLUME_FIELDS = (
    "image_id",
    "image_name",
    "checksum",
    "container_format",
    "disk_format",
    "min_disk",
    "min_ram",
    "size",
)


def boot_image(call: Call, image_id: str, flavor: Flavor) -> Image:
    """Return the image with its effective properties, if the caller may boot it and every image it refers to.

    Raises ``Invalid``.
    """
    return checked_image(call, active_image(call, image_id, "imageRef"), flavor)


def volume_image(call: Call, metadata: Mapping[str, str], flavor: Flavor) -> Image:
    """Like ``boot_image``, for the image metadata of a boot volume. The result has no ID and no data."""
    properties = {name: value for name, value in metadata.items() if name not in _VOLUME_FIELDS}
    min_ram = metadata.get("min_ram", "")
    image = Image("", call.context.project, ImageStatus.ACTIVE, utcnow(), properties=properties)
    return checked_image(call, replace(image, min_ram=int(min_ram) if min_ram.isdecimal() else 0), flavor)


def checked_image(call: Call, image: Image, flavor: Flavor) -> Image:
    image = replace(image, properties=effective_properties(flavor, image.properties))
    for name, value in image.properties.items():
        if name.startswith(("hw_", "os_", "img_")) and not value.isprintable():
            raise Invalid(f"Property {name}={value!a} of image {image.id} has a control character: remove it.")
    for name in BOOT_FILES:
        if other := image.properties.get(name):
            active_image(call, other, f"{name} of image {image.id}")
    return image


def active_image(call: Call, image_id: str, field: str) -> Image:
    try:
        image = call.services.image_catalog.get(call.context, image_id)
    except NotFound:
        embedded = call.context.token and not call.services.glance
        note = " Glance is not used, because the service has no [glance] section." if embedded else ""
        fix = f"give the id of an image as {field}.{note}"
        raise Invalid(f"Image {image_id} could not be found", fix=fix) from None
    if image.status is not ImageStatus.ACTIVE:
        raise Invalid(f"Image {image_id} is not active: its status is {image.status}", fix="upload its data first.")
    if image.disk_format not in (*DISK_FORMATS, *CONVERTED_FORMATS):
        raise Invalid(f"Image {image_id} has the unsupported disk_format {image.disk_format}. Convert it to qcow2.")
    return image


def cd_image(call: Call, image_id: str, field: str) -> Image:
    image = active_image(call, image_id, field)
    if image.disk_format != "iso":
        raise Invalid(
            f"Image {image_id} has the disk_format {image.disk_format}, but a CD needs iso", fix="choose another."
        )
    return image


def sized_for(flavor: Flavor, image: Image) -> Flavor:
    """Return the server's copy of the flavor, with the image's size counted for a disk of 0. Raises ``Invalid``."""
    check_size(flavor, image)
    if not flavor.root_gb and image.disk_format in ("qcow2", *CONVERTED_FORMATS) and image.virtual_size == 0:
        raise Invalid(
            f"Glance does not know the virtual size of image {image.id}", fix="use a flavor with a disk size."
        )
    return replace(flavor, image_gb=0 if flavor.root_gb else math.ceil(_size(image) / GIB))


def _size(image: Image) -> int:
    return max(image.size or 0, image.virtual_size or 0)


def check_small_size(server: Server, held: RequestSpec, image: Image) -> None:
    """Raise ``Conflict`` if the image fits the server's flavor, but not the small size that the server has now."""
    if is_small(held) and held.flavor.memory_mb < image.min_ram <= server.flavor.memory_mb:
        raise Conflict(
            f"Image {image.id} needs min_ram={image.min_ram}, and server {server.display_name} has a small size of"
            f" {held.flavor.memory_mb} MiB while it runs without its GPUs. Run `jetbridge stop {server.uuid}`, and"
            " repeat this request."
        )


def check_size(flavor: Flavor, image: Image) -> None:
    """Raises ``Invalid`` when the image needs more than the flavor has. A root disk of 0 is as large as the image."""
    if flavor.memory_mb < image.min_ram:
        raise Invalid(
            f"Flavor's memory is too small for requested image: flavor {flavor.name} has {flavor.memory_mb} MiB, image"
            f" {image.id} needs min_ram={image.min_ram}."
        )
    if flavor.root_gb == 0:
        return
    if flavor.root_gb < image.min_disk:
        raise Invalid(
            f"Flavor's disk is too small for requested image: flavor {flavor.name} has {flavor.root_gb} GiB, image"
            f" {image.id} needs min_disk={image.min_disk}."
        )
    size = _size(image)
    if flavor.root_gb * GIB < size:
        raise Invalid(
            f"Flavor's disk is too small for requested image: flavor {flavor.name} has {flavor.root_gb * GIB} bytes,"
            f" image {image.id} is {size} bytes."
        )
