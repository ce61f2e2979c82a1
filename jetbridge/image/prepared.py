"""Turns the snapshot of a preparation into a public image, in the embedded store or in Glance."""

from __future__ import annotations

from typing import Any

from jetbridge.errors import Conflict
from jetbridge.image.catalog import ImageCatalog
from jetbridge.model import firmware
from jetbridge.model.context import RequestContext
from jetbridge.model.guests.prepared_image import SERVER_KEY, Prepared, is_nvidia
from jetbridge.model.image import Image, ImageStatus, Visibility
from jetbridge.model.image_fit import prepared_among

_MAX_NAME = 255


def publish(
    catalog: ImageCatalog, context: RequestContext, image_id: str, contents: Prepared, *, drops_script: bool
) -> tuple[Image, list[Image]]:
    """Return the public image, and the earlier ones that it replaces. Raises ``Conflict``.

    The snapshot and the caller give ``contents`` its base and its consent.
    One change publishes it. If the earlier images then stay as they are, a launch still takes the newest.
    """
    snapshot = catalog.get(context, image_id)
    if snapshot.status is not ImageStatus.ACTIVE or not {SERVER_KEY, "base_image_ref"} <= snapshot.properties.keys():
        raise Conflict(f"Image {image_id} is not a finished snapshot of `jetbridge image prepare`. Run that command.")
    base = catalog.get(context, snapshot.properties["base_image_ref"])
    prepared = contents._replace(base=base.id, accepted_by=context.user if is_nvidia(contents.card) else "")
    name = snapshot.properties[SERVER_KEY]
    if not prepared.script and not drops_script:
        _refuse_to_drop_scripts(_earlier(catalog, context, image_id, name, prepared))
    # The snapshot has the firmware of a server without a GPU. New servers are to choose theirs as with the base.
    unwanted = {SERVER_KEY, "image_type", "instance_uuid"}
    if firmware.recorded(base.properties) is None:
        unwanted.add(firmware.PROPERTY)
    changes: list[dict[str, Any]] = [
        *({"op": "remove", "path": f"/{key}"} for key in sorted(unwanted & snapshot.properties.keys())),
        *({"op": "add", "path": f"/{key}", "value": value} for key, value in prepared.properties().items()),
        *_replacing(name=name, owner=base.owner, min_ram=base.min_ram, visibility=Visibility.PUBLIC.value),
    ]
    image = catalog.patch(context, image_id, changes)
    return image, [_retire(catalog, context, each) for each in _earlier(catalog, context, image_id, name, prepared)]


def _refuse_to_drop_scripts(earlier: list[Image]) -> None:
    """The command checks this before it begins, but another image can be published meanwhile."""
    for image in earlier:
        if (record := Prepared.of(image.properties)) and record.script:
            raise Conflict(
                f"The image {image.name} has the script {record.script}, which the new one lacks. Run `jetbridge image"
                " prepare` with --script, --research or --no-script."
            )


def _earlier(
    catalog: ImageCatalog, context: RequestContext, image_id: str, name: str, prepared: Prepared
) -> list[Image]:
    """Return the prepared images that have the new one's name, or its base and its kind of driver."""
    others = catalog.list(context, keep=lambda each: each.id != image_id and not each.os_hidden)
    records = prepared_among(others)
    return [
        each
        for each in others
        if (record := records.get(each.id)) and (each.name == name or record.has_purpose(prepared.base, prepared.card))
    ]


def _retire(catalog: ImageCatalog, context: RequestContext, image: Image) -> Image:
    """Servers may still use the image, so it is only hidden."""
    suffix = f"-{image.created_at:%Y%m%d-%H%M%S}"
    name = (image.name or "prepared")[: _MAX_NAME - len(suffix)] + suffix
    return catalog.patch(context, image.id, _replacing(name=name, os_hidden=True))


def _replacing(**fields: Any) -> list[dict[str, Any]]:
    return [{"op": "replace", "path": f"/{key}", "value": value} for key, value in fields.items()]
