"""How many more servers of each flavor fit."""

from __future__ import annotations

from typing import TYPE_CHECKING

from jetbridge.client.resources import V1, Resource

if TYPE_CHECKING:
    from jetbridge.views.capacity import CapacityList, FlavorCapacity


class Capacity(Resource):
    def list(self) -> list[FlavorCapacity]:
        result: CapacityList = self._session.get(f"{V1}/capacity")
        return result["flavors"]
