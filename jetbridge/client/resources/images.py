"""Images. The Image API has only the service's own, and the Compute API also has those of Glance."""

from __future__ import annotations

from collections.abc import Iterable, Mapping
from typing import TYPE_CHECKING, Any

from jetbridge.client.errors import NOT_FOUND, USAGE, ClientError
from jetbridge.client.resources import COMPUTE, V1, Resource
from jetbridge.client.session import segment

if TYPE_CHECKING:
    from jetbridge.views.images import ImagePublication
    from jetbridge.views.launch import ImageScript

_IMAGES = "/image/v2/images"


class Images(Resource):
    def named(self, name: str) -> list[dict[str, Any]]:
        return list(self._session.get(_IMAGES, name=name)["images"])

    def show(self, image_id: str) -> dict[str, Any]:
        return dict(self._session.get(f"{_IMAGES}/{segment(image_id)}"))

    def create(self, image: Mapping[str, Any]) -> dict[str, Any]:
        """Create the record of an image, which then takes an ``upload``."""
        return dict(self._session.post(_IMAGES, image))

    def update(self, image_id: str, fields: Mapping[str, str]) -> None:
        patch = [{"op": "add", "path": f"/{key}", "value": value} for key, value in fields.items()]
        headers = {"Content-Type": "application/openstack-images-v2.1-json-patch"}
        self._session.send("PATCH", f"{_IMAGES}/{segment(image_id)}", {}, patch, headers)

    def upload(self, image_id: str, size: int, data: Iterable[bytes]) -> None:
        headers = {"Content-Type": "application/octet-stream", "Content-Length": str(size)}
        self._session.send("PUT", f"{_IMAGES}/{segment(image_id)}/file", {}, headers=headers, content=data)

    def delete(self, image_id: str) -> None:
        self._session.send("DELETE", f"{_IMAGES}/{segment(image_id)}", {})

    # --- also with Glance ---

    def id_of(self, key: str) -> str:
        """Return the ID of an image, given its name or ID."""
        from jetbridge.model.disk import is_uuid

        if is_uuid(key):
            return key
        listed = self._session.get(f"{COMPUTE}/images", name=key)["images"]
        found = [each["id"] for each in listed if each["name"] == key]
        if len(found) > 1:
            raise ClientError(f"{len(found)} images are named {key}. Give the id: {', '.join(found)}", USAGE)
        if not found:
            raise ClientError(
                f"there is no image {key}. See `openstack image list`, or Images in the web console", NOT_FOUND
            )
        return str(found[0])

    def snapshots(self) -> list[dict[str, Any]]:
        return list(self._session.get(f"{COMPUTE}/images/detail", type="snapshot")["images"])

    def snapshot_or_none(self, image_id: str) -> dict[str, Any] | None:
        image: dict[str, Any] | None = self._session.get_or_none(f"{COMPUTE}/images/{segment(image_id)}", "image")
        return image

    def delete_snapshot(self, image_id: str) -> None:
        self._session.send("DELETE", f"{COMPUTE}/images/{segment(image_id)}", {})

    def publish_prepared(
        self,
        image_id: str,
        *,
        card: str,
        driver: str,
        modules: str,
        script: ImageScript | None = None,
        drop_script: bool = False,
    ) -> ImagePublication:
        body = {"card": card, "driver": driver, "modules": modules, "script": script, "drop_script": drop_script}
        result: ImagePublication = self._session.post(f"{V1}/images/{segment(image_id)}/publish-prepared", body)
        return result
