"""/jetbridge/v1/images: sets the firmware of an image that a browser has uploaded, and publishes a prepared image."""

from __future__ import annotations

from dataclasses import replace
from typing import Annotated, Literal

from fastapi import APIRouter
from pydantic import StringConstraints

from jetbridge.api.call import ContextOf, ServicesOf
from jetbridge.api.fields import Body
from jetbridge.api.jetbridge.access import PREFIX
from jetbridge.api.policy import needs
from jetbridge.api.results import returns
from jetbridge.errors import Conflict, Invalid
from jetbridge.formats.qcow2 import is_truncated
from jetbridge.image import prepared
from jetbridge.image.access import require_change
from jetbridge.image.firmware import firmware_of
from jetbridge.model.firmware import PROPERTY
from jetbridge.model.guests.prepared_image import CARD, Prepared
from jetbridge.model.image import Image, ImageStatus
from jetbridge.views.images import DetectedFirmware, ImagePublication

router = APIRouter(prefix=PREFIX)


class PreparedScript(Body):
    name: Annotated[str, StringConstraints(pattern=r"^[^\x00-\x1f]{1,255}$")]
    sha256: Annotated[str, StringConstraints(pattern="^[0-9a-f]{64}$")]


class PreparedImage(Body):
    card: Annotated[str, StringConstraints(pattern=f"^{CARD.pattern}$")]
    driver: Annotated[str, StringConstraints(pattern=r"^[A-Za-z0-9._-]{0,32}$")] = ""
    modules: Literal["open", "proprietary", ""] = ""
    script: PreparedScript | None = None
    drop_script: bool = False


@router.post(
    "/images/{image_id}/publish-prepared", dependencies=[needs("publicize_image")], **returns(ImagePublication)
)
def publish_prepared(services: ServicesOf, image_id: str, body: PreparedImage, context: ContextOf) -> ImagePublication:
    """Make the snapshot of `jetbridge image prepare` a public image, which a launch prefers for GPUs like ``card``.

    ``card`` is VENDOR:PRODUCT. ``driver`` and ``modules`` describe NVIDIA's driver, whose licence the caller accepts.
    ``script`` records the script that has run. Without one, replacing an image that has one needs ``drop_script``.
    The reply has the ``image``, and the earlier ones that it has ``replaced``. Those are renamed and hidden.
    """
    contents = Prepared("", body.card, body.driver, body.modules)
    if body.script:
        contents = contents._replace(script=body.script.name, script_sha256=body.script.sha256)
    catalog = services.image_catalog
    image, replaced = prepared.publish(catalog, context, image_id, contents, drops_script=body.drop_script)
    return {
        "image": {
            "id": image.id,
            "name": image.name,
            "card": body.card,
            "driver": body.driver,
            "modules": body.modules,
            "script": contents.view()["script"],
        },
        "replaced": [{"id": each.id, "name": each.name} for each in replaced],
    }


@router.post("/images/{image_id}/detect-firmware", dependencies=[needs("modify_image")], **returns(DetectedFirmware))
def detect_firmware(services: ServicesOf, image_id: str, context: ContextOf) -> DetectedFirmware:
    """Set hw_firmware_type for an image that boots only with UEFI. A value that is already set stays.

    An incomplete qcow2 file is refused.
    """
    if services.glance is not None:
        raise Conflict(f"Images are in Glance. Set {PROPERTY} there.")
    image = services.images.get(image_id)
    require_change(context, image)
    if image.status is not ImageStatus.ACTIVE:
        raise Conflict(f"Image {image_id} is {image.status}. Upload its data first.")
    if image.disk_format == "qcow2" and is_truncated(services.images.path(image_id)):
        raise Invalid("The qcow2 file is incomplete: it ends before its data does. Download it again.")
    firmware = firmware_of(services.images.path(image_id), image.disk_format or "raw")
    if firmware == "uefi":
        services.images.update(image_id, _with_uefi, project=context.project_scope)
    return {"firmware": firmware}


def _with_uefi(image: Image) -> Image:
    return replace(image, properties={PROPERTY: "uefi", **image.properties})
