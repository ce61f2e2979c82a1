"""PlacementFilter: refuses hosts that are not in Placement yet."""

from __future__ import annotations

from jetbridge.model.host_state import HostState
from jetbridge.model.request_spec import RequestSpec
from jetbridge.reasons import Reason


class PlacementFilter:
    """Requires that the host's agent has reported its resource providers. Always runs first when Placement is used."""

    name = "PlacementFilter"

    def sees(self, state: HostState) -> bool:
        return state.reported

    def check(self, state: HostState, spec: RequestSpec) -> Reason | None:
        if state.reported:
            return None
        return Reason(
            "placement.unreported",
            "the host is not in Placement yet",
            hint="the host's agent reports it after its start and tries again with each periodic pass; the agent's log says why it can't",
        )
