"""The filter for a start that would move a released server away from its home: the host that has its disks."""

from __future__ import annotations

from jetbridge.model.host_state import HostState
from jetbridge.model.request_spec import RequestSpec
from jetbridge.reasons import Reason
from jetbridge.scheduler.filters.subset import Refusals, SubsetFilter
from jetbridge.scheduler.fleet import Fleet

HOME_IS_DOWN = Reason("move.home_down", "the host that has the server's disks is down")


class HomeHostFilter(SubsetFilter):
    """Refuses all other hosts while the home is down."""

    def check(self, state: HostState, spec: RequestSpec) -> Reason | None:
        return HOME_IS_DOWN if spec.constraints.home_is_down and state.host != spec.home else None

    def refusals(self, fleet: Fleet, spec: RequestSpec) -> Refusals:
        return self.check_named(fleet, spec, {str(spec.home)}) if spec.constraints.home_is_down else {}
