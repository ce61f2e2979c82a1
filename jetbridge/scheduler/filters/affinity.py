"""Filters that place a server relative to other servers, and to its volumes."""

from __future__ import annotations

from jetbridge.model.capacity import disk_gb
from jetbridge.model.host_state import HostState
from jetbridge.model.request_spec import RequestSpec
from jetbridge.model.server_group import DIFFERENT_HOST_HINT, SAME_HOST_HINT, GroupPolicy
from jetbridge.model.volume_copy import VolumeRoom
from jetbridge.reasons import Reason
from jetbridge.scheduler.filters.subset import Refusals, SubsetFilter
from jetbridge.scheduler.fleet import Fleet
from jetbridge.sentences.message import worded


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
    """Requires that the server's local volumes can move to the host, and fit there beside its disks."""

    def check(self, state: HostState, spec: RequestSpec) -> Reason | None:
        constraints = spec.constraints
        if not (needed := constraints.volumes_gb_for(state.host)):
            return None
        moving = [each for each in constraints.volumes if each.host not in (None, state.host)]
        room = constraints.volume_rooms.get(state.host, VolumeRoom())
        if obstacle := next((each.obstacle for each in moving if each.obstacle), None):
            why = worded("the server's {obstacle}", obstacle=obstacle)
            return Reason("volume.host", why, hint="only the volume's own host can be used")
        if not room.is_usable:
            return Reason("volume.folder", "the host cannot use its volume folder", hint="`jetbridge audit` says why")
        free = room.free_gb
        if free is None:
            capacity = (state.disk_gb - state.reserved_disk_gb) * state.disk_allocation_ratio
            free = int(capacity) - state.disk_gb_used - disk_gb(spec.flavor)
        if needed > free:
            text = f"the host lacks the space for {needed} GiB of the server's local volumes"
            return Reason("volume.space", text, hint="delete unused volumes, snapshots or servers")
        return None

    def refusals(self, fleet: Fleet, spec: RequestSpec) -> Refusals:
        if not spec.constraints.volumes:
            return {}
        return self.check_groups(fleet, spec, (1 << position for position in range(len(fleet))))
