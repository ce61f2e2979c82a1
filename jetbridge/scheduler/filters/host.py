"""The filters that every server needs: a host that is in Placement, has the capacity, and is in service.

A filter's ``sees`` method returns its cache key for a host, or None if the result is not worth caching.
"""

from __future__ import annotations

from jetbridge.model.capacity import capacity_refusals
from jetbridge.model.host_state import HostState
from jetbridge.model.networks.routed import HOST_NETWORK
from jetbridge.model.request_spec import RequestSpec
from jetbridge.model.share import usable
from jetbridge.reasons import Reason
from jetbridge.scheduler.filters.base import merged
from jetbridge.sentences.message import for_admins, worded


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


class ResourceFilter:
    """Checks the CPU, memory and disk that Nova leaves to Placement. Always runs before the configured filters."""

    name = "ResourceFilter"

    def sees(self, state: HostState) -> None:
        return None

    def check(self, state: HostState, spec: RequestSpec) -> Reason | None:
        reasons = [*capacity_refusals(state, spec.flavor, spec.numa_topology, pins_memory=spec.pins_memory)]
        missing = sorted(set(spec.networks) - state.networks)
        if HOST_NETWORK in missing:
            hint = "an admin finds the cause with `jetbridge doctor --host HOST`"
            reasons.append(Reason("network", "the host is not on the routed network default", hint=hint))
        elif missing:
            hint = "define the network or bridge on the host, or use one that it has"
            reasons.append(Reason("network", f"the host has no network {', '.join(missing)}", hint=hint))
        if spec.hints and (missing := sorted(spec.required_shares - usable(state.shares, spec.project_id).keys())):
            text = f"the host does not offer the share {', '.join(missing)} to the project"
            reasons.append(Reason("share", text, hint="an admin declares each share in the configuration of each host"))
        return merged(reasons) if reasons else None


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
                worded("disabled: {reason}", reason=state.disabled_reason) if state.disabled_reason else "disabled",
                hint=for_admins("openstack compute service set --enable HOST nova-compute"),
            )
        if not state.alive:
            return Reason(
                "service.down",
                "the compute service is down",
                hint=for_admins(
                    "start its agent and look at its log; openstack compute service set --up HOST nova-compute when it was forced down; "
                    "openstack compute service delete ID when the host is gone for good"
                ),
            )
        return None
