"""Dataset shares."""

from __future__ import annotations

from typing import TYPE_CHECKING

from jetbridge.client.resources import V1, Resource
from jetbridge.client.session import segment

if TYPE_CHECKING:
    from jetbridge.views.shares import ShareList, ShareView


class Shares(Resource):
    def list(self, server_id: str | None = None) -> list[ShareView]:
        """Return a server's shares, or else those that the caller's project may mount."""
        result: ShareList = self._session.get(_of_server(server_id) if server_id else f"{V1}/shares")
        return result["shares"]

    def add(self, server_id: str, name: str) -> None:
        self._session.send("PUT", f"{_of_server(server_id)}/{segment(name)}", {})

    def remove(self, server_id: str, name: str) -> None:
        self._session.send("DELETE", f"{_of_server(server_id)}/{segment(name)}", {})


def _of_server(server_id: str) -> str:
    return f"{V1}/servers/{segment(server_id)}/shares"
