"""Leases that keep a stopped server's guest running, so that a tunnel reaches its files."""

from __future__ import annotations

from typing import TYPE_CHECKING

from jetbridge.client.resources import V1, Resource
from jetbridge.client.session import segment

if TYPE_CHECKING:
    from jetbridge.views.visits import VisitResult, VisitView


class Visits(Resource):
    def begin(self, server: str) -> VisitView:
        """Boot the guest of a server that is stopped or waits. Renew the lease within its ``lease_seconds``."""
        result: VisitResult = self._session.post(_path(server), None)
        return result["visit"]

    def renew(self, server: str, lease_id: str) -> VisitView:
        result: VisitResult = self._session.send("PUT", f"{_path(server)}/{segment(lease_id)}", {})
        return result["visit"]

    def end(self, server: str, lease_id: str) -> VisitView:
        result: VisitResult = self._session.send("DELETE", f"{_path(server)}/{segment(lease_id)}", {})
        return result["visit"]


def _path(server: str) -> str:
    return f"{V1}/servers/{segment(server)}/visits"
