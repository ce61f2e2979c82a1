"""Filters that place a server relative to other servers, and to its volumes."""

from __future__ import annotations

from jetbridge.model.host_state import HostState
from jetbridge.model.request_spec import RequestSpec
from jetbridge.model.server_group import DIFFERENT_HOST_HINT, SAME_HOST_HINT, GroupPolicy
from jetbridge.reasons import Reason
from jetbridge.scheduler.filters.subset import Refusals, SubsetFilter
from jetbridge.scheduler.fleet import Fleet


class _GroupFilter(SubsetFilter):
    policy: GroupPolicy

    def check(self, state: HostState, spec: RequestSpec) -> Reason | None:
        group = spec.constraints.group
        if group is None or group.policy is not self.policy:
            return None
        return group.refusal(state.host, spec.constraints.members_by_host)

    def refusals(self, fleet: Fleet, spec: RequestSpec) -> Refusals:
        return self.check_named(fleet, spec, spec.constraints.members_by_host)


class ServerGroupAffinityFilter(_GroupFilter):
    policy = GroupPolicy.AFFINITY


class ServerGroupAntiAffinityFilter(_GroupFilter):
    policy = GroupPolicy.ANTI_AFFINITY


class _HintFilter(SubsetFilter):
    hint: str
    together: bool
    reason: Reason

    def check(self, state: HostState, spec: RequestSpec) -> Reason | None:
        servers = spec.hints.get(self.hint)
        if not servers:
            return None
        return None if (state.host in spec.constraints.count_by_host(servers)) == self.together else self.reason

    def refusals(self, fleet: Fleet, spec: RequestSpec) -> Refusals:
        return self.check_named(fleet, spec, spec.constraints.count_by_host(spec.hints.get(self.hint, ())))


class SameHostFilter(_HintFilter):
    hint, together = SAME_HOST_HINT, True
    reason = Reason("hint.same_host", "the host has none of the servers in the same_host hint")


class DifferentHostFilter(_HintFilter):
    hint, together = DIFFERENT_HOST_HINT, False
    reason = Reason("hint.different_host", "the host has a server from the different_host hint")


class VolumeHostFilter(SubsetFilter):
    """Keeps a server on the host that holds its local volumes."""

    def check(self, state: HostState, spec: RequestSpec) -> Reason | None:
        for host, volume in spec.constraints.volume_hosts.items():
            if host != state.host and volume is None:
                return Reason("volume.host", "the snapshot for the server's new volume is on another host")
            if host != state.host:
                text = f"the server's local volume {volume} is on another host and cannot move"
                return Reason("volume.host", text, hint="detach the volume to let the server use another host")
        return None

    def refusals(self, fleet: Fleet, spec: RequestSpec) -> Refusals:
        hosts = spec.constraints.volume_hosts
        return self.check_named(fleet, spec, hosts) if hosts else {}
