"""Images as the Compute API showed them before microversion 2.36, for older clients."""

from __future__ import annotations

from collections.abc import Callable, Iterable, Mapping
from typing import Annotated, Any

from fastapi import APIRouter, Query, Request
from pydantic import Field

from jetbridge.api.call import Call, ComputeCall, at_version
from jetbridge.api.compute.flavor_views import links
from jetbridge.api.compute.server_details import MetadataBody, MetadataItem
from jetbridge.api.compute.server_views import timestamp
from jetbridge.api.paging import Listing, next_link, page_of, split_page
from jetbridge.api.times import parse_time
from jetbridge.errors import Invalid, NotFound
from jetbridge.image.catalog import is_property
from jetbridge.model.image import Image, ImageStatus

router = APIRouter(tags=["images"])

IMAGES = [at_version("images")]
METADATA = [at_version("image-metadata")]
PROGRESS = {ImageStatus.QUEUED: 25, ImageStatus.SAVING: 50, ImageStatus.ACTIVE: 100}


class ImageListing(Listing):
    name: str | None = None
    status: str | None = None
    server: str | None = None
    type: str | None = None
    minRam: int = 0
    minDisk: int = 0
    changes_since: str | None = Field(None, alias="changes-since")

    def matches(self, image: Image) -> bool:
        since = parse_time("changes-since", self.changes_since)
        return (
            not image.os_hidden
            and self.name in (None, image.name)
            and self.type in (None, image.properties.get("image_type"))
            and (self.status is None or self.status.upper() == _status(image))
            and (self.server is None or self.server.rpartition("/")[2] == image.properties.get("instance_uuid"))
            and (since is None or (image.updated_at or image.created_at) >= since)
            and image.min_ram >= self.minRam
            and image.min_disk >= self.minDisk
        )


@router.get("/images", dependencies=IMAGES)
def index(listing: Annotated[ImageListing, Query()], request: Request, call: ComputeCall) -> dict[str, Any]:
    return _list(listing, request, call, "/images", _brief)


@router.get("/images/detail", dependencies=IMAGES)
def detail(listing: Annotated[ImageListing, Query()], request: Request, call: ComputeCall) -> dict[str, Any]:
    return _list(listing, request, call, "/images/detail", _detailed)


def _list(
    listing: ImageListing, request: Request, call: Call, path: str, view: Callable[[Call, Image], object]
) -> dict[str, Any]:
    page = page_of(listing, {})
    items, more = split_page(call.services.image_catalog.list(call.context, page, listing.matches), page)
    following = {"images_links": next_link(request, call, path, items[-1].id)} if more else {}
    return {"images": [view(call, image) for image in items], **following}


@router.get("/images/{image_id}", dependencies=IMAGES)
def show(image_id: str, call: ComputeCall) -> dict[str, Any]:
    return {"image": _detailed(call, call.services.image_catalog.get(call.context, image_id))}


@router.delete("/images/{image_id}", status_code=204, dependencies=IMAGES)
def delete(image_id: str, call: ComputeCall) -> None:
    call.services.image_catalog.delete(call.context, image_id)


@router.get("/images/{image_id}/metadata", dependencies=METADATA)
def metadata(image_id: str, call: ComputeCall) -> dict[str, Any]:
    return {"metadata": call.services.image_catalog.get(call.context, image_id).properties}


@router.post("/images/{image_id}/metadata", dependencies=METADATA)
def add_metadata(image_id: str, body: MetadataBody, call: ComputeCall) -> dict[str, Any]:
    return {"metadata": _change(call, image_id, body.metadata)}


@router.put("/images/{image_id}/metadata", dependencies=METADATA)
def replace_metadata(image_id: str, body: MetadataBody, call: ComputeCall) -> dict[str, Any]:
    return {
        "metadata": _change(
            call, image_id, body.metadata, metadata(image_id, call)["metadata"].keys() - body.metadata.keys()
        )
    }


@router.get("/images/{image_id}/metadata/{key}", dependencies=METADATA)
def metadata_item(image_id: str, key: str, call: ComputeCall) -> dict[str, Any]:
    values = metadata(image_id, call)["metadata"]
    if key not in values:
        raise NotFound(f"Metadata item {key!r} was not found on image {image_id}.")
    return {"meta": {key: values[key]}}


@router.put("/images/{image_id}/metadata/{key}", dependencies=METADATA)
def set_metadata_item(image_id: str, key: str, body: MetadataItem, call: ComputeCall) -> dict[str, Any]:
    _change(call, image_id, body.of(key))
    return {"meta": body.meta}


@router.delete("/images/{image_id}/metadata/{key}", status_code=204, dependencies=METADATA)
def delete_metadata_item(image_id: str, key: str, call: ComputeCall) -> None:
    _change(call, image_id, {}, metadata_item(image_id, key, call)["meta"])


def _change(call: Call, image_id: str, values: Mapping[str, str], removed: Iterable[str] = ()) -> Mapping[str, str]:
    for key in values:
        if not is_property(key):
            raise Invalid(f"{key!r} is an attribute of the image, not metadata. Change it through the Image API.")
    operations = [{"op": "remove", "path": "/" + key.replace("~", "~0").replace("/", "~1")} for key in removed]
    operations += [{"op": "add", "path": f"/{key}", "value": value} for key, value in values.items()]
    return call.services.image_catalog.patch(call.context, image_id, operations).properties


def _status(image: Image) -> str:
    return "ACTIVE" if image.status is ImageStatus.ACTIVE else "SAVING"


def _brief(call: Call, image: Image) -> dict[str, Any]:
    return {"id": image.id, "name": image.name, "links": links(call, f"/images/{image.id}")}


def _detailed(call: Call, image: Image) -> dict[str, Any]:
    server = image.properties.get("instance_uuid")
    return {
        **_brief(call, image),
        "status": _status(image),
        "progress": PROGRESS[image.status],
        "created": timestamp(image.created_at),
        "updated": timestamp(image.updated_at or image.created_at),
        "minDisk": image.min_disk,
        "minRam": image.min_ram,
        "metadata": image.properties,
        "OS-EXT-IMG-SIZE:size": image.size or 0,
        **({"server": {"id": server, "links": links(call, f"/servers/{server}")}} if server else {}),
    }
