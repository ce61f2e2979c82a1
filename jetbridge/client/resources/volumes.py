"""The volumes of the service's own Block Storage API."""

from __future__ import annotations

from typing import Any

from jetbridge.client.resources import Resource
from jetbridge.client.session import segment

_VOLUMES = "/volume/v3/volumes"


class Volumes(Resource):
    def show(self, volume_id: str) -> dict[str, Any]:
        return dict(self._session.get(f"{_VOLUMES}/{segment(volume_id)}")["volume"])

    def create(self, name: str, size_gb: int) -> dict[str, Any]:
        return dict(self._session.post(_VOLUMES, {"volume": {"name": name, "size": size_gb}})["volume"])
