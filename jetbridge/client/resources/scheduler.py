"""Queries of the scheduler that change nothing."""

from __future__ import annotations

from typing import TYPE_CHECKING

from jetbridge.client.resources import V1, Resource

if TYPE_CHECKING:
    from jetbridge.views.dry_run import DryRunResult, DryRunView


class Scheduler(Resource):
    def dry_run(
        self, flavor: str, *, image: str | None = None, count: int = 1, availability_zone: str | None = None
    ) -> DryRunView:
        result: DryRunResult = self._session.get(
            f"{V1}/dry-run", flavor=flavor, image=image, count=str(count), availability_zone=availability_zone
        )
        return result["dry_run"]
