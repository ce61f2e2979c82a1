"""Queries of the scheduler that change nothing."""

from __future__ import annotations

from collections.abc import Sequence
from typing import TYPE_CHECKING

from jetbridge.client.resources import V1, Resource

if TYPE_CHECKING:
    from jetbridge.views.dry_run import DryRunResult, DryRunView


class Scheduler(Resource):
    def dry_run(
        self,
        flavor: str,
        *,
        image: str | None = None,
        count: int = 1,
        availability_zone: str | None = None,
        duration: str | None = None,
        disk_gb: int | None = None,
        shares: Sequence[str] = (),
    ) -> DryRunView:
        optional = {"image": image, "availability_zone": availability_zone, "duration": duration, "disk_gb": disk_gb}
        given = {key: str(value) for key, value in optional.items() if value is not None}
        parameters: dict[str, str | list[str]] = {"flavor": flavor, "count": str(count), "share": list(shares), **given}
        result: DryRunResult = self._session.send("GET", f"{V1}/dry-run", parameters)
        return result["dry_run"]
