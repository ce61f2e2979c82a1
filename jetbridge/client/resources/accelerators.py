"""Cyborg's API, as the service's own accelerator service offers it."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from typing import Any

from jetbridge.client.resources import Resource

_API = "/accelerator/v2"


class Accelerators(Resource):
    def devices(self) -> list[dict[str, Any]]:
        return list(self._session.get(f"{_API}/devices")["devices"])

    def deployables(self) -> list[dict[str, Any]]:
        return list(self._session.get(f"{_API}/deployables")["deployables"])

    def requests(self, server: str | None = None) -> list[dict[str, Any]]:
        return list(self._session.get(f"{_API}/accelerator_requests", instance=server)["arqs"])

    def create_profile(self, name: str, groups: Sequence[Mapping[str, str]]) -> dict[str, Any]:
        return dict(self._session.post(f"{_API}/device_profiles", [{"name": name, "groups": groups}]))
