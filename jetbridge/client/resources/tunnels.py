"""Tunnels to guests' ports. ``jetbridge.client.tunnel`` carries their data."""

from __future__ import annotations

from typing import TYPE_CHECKING

from jetbridge.client.resources import V1, Resource
from jetbridge.client.session import segment

if TYPE_CHECKING:
    from jetbridge.views.tunnels import TunnelResult, TunnelView


class Tunnels(Resource):
    def create(self, server: str, port: int) -> TunnelView:
        result: TunnelResult = self._session.post(f"{V1}/servers/{segment(server)}/tunnels", {"port": port})
        return result["tunnel"]
