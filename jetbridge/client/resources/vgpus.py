"""vGPUs, and the types that cards support."""

from __future__ import annotations

from typing import TYPE_CHECKING

from jetbridge.client.resources import V1, Resource

if TYPE_CHECKING:
    from jetbridge.views.vgpus import VgpuList, VgpuTypeList, VgpuTypeView, VgpuView


class Vgpus(Resource):
    def types(self, host: str | None = None) -> list[VgpuTypeView]:
        result: VgpuTypeList = self._session.get(f"{V1}/vgpus/types", host=host)
        return result["types"]

    def list(self, host: str | None = None) -> list[VgpuView]:
        result: VgpuList = self._session.get(f"{V1}/vgpus", host=host)
        return result["vgpus"]
