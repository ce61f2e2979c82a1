"""The drains of hosts."""

from __future__ import annotations

from typing import TYPE_CHECKING

from jetbridge.client.resources import Resource
from jetbridge.client.resources.hosts import host_path

if TYPE_CHECKING:
    from jetbridge.views.drains import DrainPlan, DrainView, LatestDrain, StartedDrain


class Drains(Resource):
    def plan(self, host: str) -> DrainPlan:
        result: DrainPlan = self._session.get(f"{host_path(host)}/drain-plan")
        return result

    def latest(self, host: str) -> DrainView | None:
        result: LatestDrain = self._session.get(f"{host_path(host)}/drain")
        return result["drain"]

    def start(
        self,
        host: str,
        *,
        reason: str | None = None,
        moves: dict[str, str] | None = None,
        interrupt_jobs: list[str] | None = None,
    ) -> DrainView:
        """Disable the host and drain it. With ``moves``, which maps server IDs to hosts, other servers stay.

        With ``interrupt_jobs``, the drain waits for the end of each job whose ID is not listed.
        """
        body = {"reason": reason, "moves": moves, "interrupt_jobs": interrupt_jobs}
        result: StartedDrain = self._session.post(f"{host_path(host)}/drain", body)
        return result["drain"]

    def cancel(self, host: str) -> DrainView | None:
        result: LatestDrain = self._session.send("DELETE", f"{host_path(host)}/drain", {})
        return result["drain"]
