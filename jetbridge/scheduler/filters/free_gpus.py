"""The filter that keeps a server without its GPUs from taking the memory or the vCPUs that a free GPU needs."""

from __future__ import annotations

from collections.abc import Iterable
from contextlib import suppress

from jetbridge.config.settings import Settings
from jetbridge.errors import PciInvalidAlias
from jetbridge.model.constraints import DeviceNeed
from jetbridge.model.host_state import ACCELERATOR, HostState
from jetbridge.model.request_spec import RequestSpec
from jetbridge.model.small_size import Size, can_shrink, locks_device, size_of
from jetbridge.pci.alias import find_alias, parse_aliases
from jetbridge.pci.eligible import could_serve
from jetbridge.pci.pool import Pool
from jetbridge.pci.request import AliasTable, PciRequest
from jetbridge.reasons import Reason
from jetbridge.scheduler.devices import is_auxiliary
from jetbridge.scheduler.filters.subset import Refusals, SubsetFilter
from jetbridge.scheduler.fleet import Fleet

LOCKS_GPU = Reason(
    "ram.free_gpu",
    "the server would leave a free GPU without its memory or vCPUs",
    hint="start it with its GPUs, or stop another server that runs without them",
)


class FreeGpuFilter(SubsetFilter):
    """Applies only to a start or a rescue without GPUs, which alone has ``constraints.device_needs``."""

    def __init__(self, settings: Settings) -> None:
        self._aliases: AliasTable = {}
        with suppress(PciInvalidAlias):  # the API refuses to start with these
            self._aliases = parse_aliases(settings.pci_alias, pci_in_placement=settings.pci_in_placement)

    def check(self, state: HostState, spec: RequestSpec) -> Reason | None:
        if not spec.constraints.device_needs:
            return None
        # A guest with devices pins its memory, so that is never overcommitted.
        memory_mb = int((state.memory_mb - state.reserved_memory_mb) * min(state.ram_allocation_ratio, 1))
        whole = Size(int(state.vcpus * state.cpu_allocation_ratio), memory_mb)
        free = Size(whole.vcpus - state.vcpus_used, whole.memory_mb - state.memory_mb_used)
        guest, has_smaller_size = size_of(spec.flavor), can_shrink(spec)
        for need in spec.constraints.device_needs:
            free_devices, all_devices = self._count(state, need)
            if locks_device(guest, free, free_devices, need):
                return LOCKS_GPU
            # The guest has no time limit, so it may outlast the servers that have the GPUs now.
            if has_smaller_size and locks_device(guest, whole, all_devices, need):
                return LOCKS_GPU
        return None

    def _count(self, state: HostState, need: DeviceNeed) -> tuple[int, int]:
        """Count the host's free devices that a flavor could use, and all of them. An unknown alias matches any card."""
        if need.alias is None:
            if need.resource_class is None:
                cards = [each for each in state.inventories if each.kind == ACCELERATOR]
            else:
                cards = [each for each in state.inventories if each.resource_class == need.resource_class]
            return sum(each.free for each in cards), sum(each.total for each in cards)
        alias = find_alias(need.alias, self._aliases)
        request = PciRequest("", 1, alias.properties, alias.name) if alias else None

        def count(pools: Iterable[Pool]) -> int:
            cards = (pool for pool in pools if not is_auxiliary(pool))
            return sum(pool.count for pool in cards if request is None or could_serve(pool, request))

        return count(state.pools or ()), count(state.installed)

    def refusals(self, fleet: Fleet, spec: RequestSpec) -> Refusals:
        if not spec.constraints.device_needs:
            return {}
        return self.check_groups(fleet, spec, (1 << position for position in range(len(fleet))))
