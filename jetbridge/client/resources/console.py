"""The routes of the web console that commands also use."""

from __future__ import annotations

from typing import TYPE_CHECKING

from jetbridge.client.resources import V1, Resource

if TYPE_CHECKING:
    from jetbridge.views.session import ClientDownload, SessionView


class Console(Resource):
    def session(self) -> SessionView:
        result: SessionView = self._session.get(f"{V1}/console/session")
        return result

    def client(self) -> ClientDownload:
        result: ClientDownload = self._session.get(f"{V1}/console/client")
        return result
