"""ComputeFilter: refuses hosts that are disabled, down or in another availability zone."""

from __future__ import annotations

from jetbridge.model.host_state import HostState
from jetbridge.model.request_spec import RequestSpec
from jetbridge.reasons import Reason


class AvailabilityZoneFilter:
    """Requires the requested availability zone."""

    name = "AvailabilityZoneFilter"

    def sees(self, state: HostState) -> None:
        return None

    def check(self, state: HostState, spec: RequestSpec) -> Reason | None:
        if spec.availability_zone in (None, state.availability_zone):
            return None
        return Reason(
            "availability_zone",
            f"not in the availability zone {spec.availability_zone}",
            hint=f"the host is in the availability zone {state.availability_zone}",
        )


class ComputeFilter(AvailabilityZoneFilter):
    """Requires an enabled, live agent and the requested availability zone."""

    name = "ComputeFilter"

    def check(self, state: HostState, spec: RequestSpec) -> Reason | None:
        if (elsewhere := super().check(state, spec)) is not None:
            return elsewhere
        if not state.enabled:
            return Reason(
                "service.disabled",
                f"disabled: {state.disabled_reason}" if state.disabled_reason else "disabled",
                hint="openstack compute service set --enable HOST nova-compute",
            )
        if not state.alive:
            return Reason(
                "service.down",
                "the compute service is down",
                hint="start its agent and look at its log; openstack compute service set --up HOST nova-compute when it was forced down; "
                "openstack compute service delete ID when the host is gone for good",
            )
        return None
