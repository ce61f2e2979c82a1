"""The device-hours of a period."""

from __future__ import annotations

from typing import TYPE_CHECKING

from jetbridge.client.resources import V1, Resource

if TYPE_CHECKING:
    from jetbridge.views.usage import UsageReport


class Usage(Resource):
    def report(
        self,
        *,
        start: str | None = None,
        end: str | None = None,
        by: str | None = None,
        project: str | None = None,
        category: str | None = None,
    ) -> UsageReport:
        """Return the GPU-hours of a period, by default this month. ``by`` has the groupings, separated by commas.

        ``category`` chooses other devices: drive, port or other.
        """
        result: UsageReport = self._session.get(
            f"{V1}/usage", start=start, end=end, by=by, project=project, category=category
        )
        return result
