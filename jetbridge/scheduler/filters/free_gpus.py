"""The filter that keeps a server without its GPUs from taking the memory or the vCPUs that a free GPU needs."""

from __future__ import annotations

from jetbridge.model.host_state import HostState
from jetbridge.model.request_spec import RequestSpec
from jetbridge.model.small_size import Size, locks_device, size_of
from jetbridge.reasons import Reason
from jetbridge.scheduler.devices import all_devices
from jetbridge.scheduler.filters.subset import Refusals, SubsetFilter
from jetbridge.scheduler.fleet import Fleet

LOCKS_GPU = Reason(
    "ram.free_gpu",
    "the server would leave a free GPU without its memory or vCPUs",
    hint="start it with its GPUs, or stop another server that runs without them",
)


class FreeGpuFilter(SubsetFilter):
    """Applies only to a start or a rescue without GPUs, which alone has ``constraints.device_needs``."""

    def check(self, state: HostState, spec: RequestSpec) -> Reason | None:
        if not (needs := spec.constraints.device_needs):
            return None
        # A guest with devices pins its memory, so that is never overcommitted.
        memory_mb = int((state.memory_mb - state.reserved_memory_mb) * min(state.ram_allocation_ratio, 1))
        vcpus = int(state.vcpus * state.cpu_allocation_ratio)
        free = Size(vcpus - state.vcpus_used, memory_mb - state.memory_mb_used)
        devices = sum(card.free for card in all_devices(state).cards if not card.auxiliary)
        return LOCKS_GPU if locks_device(size_of(spec.flavor), free, devices, map(Size._make, needs)) else None

    def refusals(self, fleet: Fleet, spec: RequestSpec) -> Refusals:
        if not spec.constraints.device_needs:
            return {}
        return self.check_groups(fleet, spec, (1 << position for position in range(len(fleet))))
