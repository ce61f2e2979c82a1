"""The filter for a start that would move a released server away from its home: the host that has its disks."""

from __future__ import annotations

from jetbridge.model.host_state import HostState
from jetbridge.model.request_spec import RequestSpec
from jetbridge.reasons import Reason
from jetbridge.scheduler.filters.subset import Refusals, SubsetFilter
from jetbridge.scheduler.fleet import Fleet

HOME_IS_DOWN = Reason("move.home_down", "the host that has the server's disks is down")


class HomeHostFilter(SubsetFilter):
    """Refuses the hosts to which a start cannot copy the disks."""

    def check(self, state: HostState, spec: RequestSpec) -> Reason | None:
        barriers = spec.constraints.barriers
        if barriers is None or state.host == spec.home:
            return None
        if barriers.home_is_down:
            return HOME_IS_DOWN
        if state.host not in barriers.unencrypted:
            return None
        old = spec.home if barriers.home_is_old else state.host
        text = f"the agent on host {old} is too old to encrypt the copy of the server's disks"
        return Reason("move.unencrypted", text, hint="an admin can upgrade Jetbridge there, or migrate the server")

    def refusals(self, fleet: Fleet, spec: RequestSpec) -> Refusals:
        barriers = spec.constraints.barriers
        return {} if barriers is None else self.check_named(fleet, spec, {str(spec.home), *barriers.unencrypted})
