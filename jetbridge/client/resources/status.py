"""The service's version, health and audit."""

from __future__ import annotations

from typing import TYPE_CHECKING

from jetbridge.client.resources import V1, Resource

if TYPE_CHECKING:
    from jetbridge.views.audit import AuditReport
    from jetbridge.views.status import StatusView, VersionView


class Status(Resource):
    def version(self) -> VersionView:
        result: VersionView = self._session.get(V1)
        return result

    def show(self) -> StatusView:
        result: StatusView = self._session.get(f"{V1}/status")
        return result

    def audit(self, host: str | None = None, *, limit: int, marker: str | None = None) -> AuditReport:
        """Audit up to ``limit`` hosts. ``marker`` is the previous page's ``next_marker``."""
        result: AuditReport = self._session.get(f"{V1}/audit", host=host, marker=marker, limit=str(limit))
        return result
