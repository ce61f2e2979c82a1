"""The limits of projects. A limit of -1 is unlimited, and None reverts to the default."""

from __future__ import annotations

from collections.abc import Mapping
from typing import TYPE_CHECKING

from jetbridge.client.resources import V1, Resource
from jetbridge.client.session import segment

if TYPE_CHECKING:
    from jetbridge.views.quotas import ProjectQuotas, QuotaList


class Quotas(Resource):
    def show(self, project: str | None = None) -> ProjectQuotas:
        """Return the limits and usage of a project, by default the caller's."""
        result: ProjectQuotas = self._session.get(f"{V1}/quotas/{segment(project)}" if project else f"{V1}/quotas")
        return result

    def update(self, project: str, limits: Mapping[str, int | None]) -> ProjectQuotas:
        result: ProjectQuotas = self._session.send("PUT", f"{V1}/quotas/{segment(project)}", {}, {"limits": limits})
        return result

    def defaults(self) -> QuotaList:
        result: QuotaList = self._session.get(f"{V1}/default-quotas")
        return result

    def update_defaults(self, limits: Mapping[str, int | None]) -> QuotaList:
        result: QuotaList = self._session.send("PUT", f"{V1}/default-quotas", {}, {"limits": limits})
        return result
