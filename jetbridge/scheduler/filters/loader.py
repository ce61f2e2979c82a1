"""Loads the enabled filters by name."""

from __future__ import annotations

import logging
import sys
from collections.abc import Collection, Mapping
from functools import cache
from importlib.metadata import EntryPoints, entry_points

from jetbridge.config.settings import Settings
from jetbridge.errors import InvalidConfiguration
from jetbridge.model.aggregate import TENANT_KEY
from jetbridge.pci.parsing import nearest
from jetbridge.scheduler.filters import affinity, aggregate, counts, home, hypervisor
from jetbridge.scheduler.filters.base import FilterFactory, HostFilter
from jetbridge.scheduler.filters.devices import DeviceFilter, PciPassthroughFilter
from jetbridge.scheduler.filters.free_gpus import FreeGpuFilter
from jetbridge.scheduler.filters.guest import GuestFirmwareFilter
from jetbridge.scheduler.filters.host import AvailabilityZoneFilter, ComputeFilter, ResourceFilter
from jetbridge.scheduler.filters.numa import NUMATopologyFilter

logger = logging.getLogger(__name__)

ENTRY_POINTS = "jetbridge.filters"

IMPLEMENTED: Mapping[str, FilterFactory] = {
    "ComputeFilter": lambda settings: ComputeFilter(),
    "PciPassthroughFilter": lambda settings: PciPassthroughFilter(),
    "NUMATopologyFilter": lambda settings: NUMATopologyFilter(settings.packing_host_numa_cells_allocation_strategy),
    "AvailabilityZoneFilter": lambda settings: AvailabilityZoneFilter(),
    "ComputeCapabilitiesFilter": lambda settings: hypervisor.ComputeCapabilitiesFilter(),
    "ImagePropertiesFilter": lambda settings: hypervisor.ImagePropertiesFilter(),
    "ServerGroupAffinityFilter": lambda settings: affinity.ServerGroupAffinityFilter(),
    "ServerGroupAntiAffinityFilter": lambda settings: affinity.ServerGroupAntiAffinityFilter(),
    "SameHostFilter": lambda settings: affinity.SameHostFilter(),
    "DifferentHostFilter": lambda settings: affinity.DifferentHostFilter(),
    "AggregateInstanceExtraSpecsFilter": lambda settings: aggregate.AggregateInstanceExtraSpecsFilter(),
    "AggregateImagePropertiesIsolation": lambda settings: aggregate.AggregateImagePropertiesIsolation(),
    "AggregateMultiTenancyIsolation": lambda settings: aggregate.AggregateMultiTenancyIsolation(),
    "AggregateTypeAffinityFilter": lambda settings: aggregate.AggregateTypeAffinityFilter(),
    "NumInstancesFilter": counts.num_instances_filter,
    "AggregateNumInstancesFilter": lambda settings: counts.num_instances_filter(settings).per_aggregate(),
    "IoOpsFilter": counts.io_ops_filter,
    "AggregateIoOpsFilter": lambda settings: counts.io_ops_filter(settings).per_aggregate(),
}

NEED_POOLS = frozenset({"PciPassthroughFilter", "NUMATopologyFilter"})
"""Device pools are read when one of these is enabled, or devices are scheduled by Placement."""

# Nova filters that Jetbridge does not implement. ``require_filters`` decides which of them prevent a start.
NOT_IMPLEMENTED = frozenset({"IsolatedHostsFilter", "JsonFilter", "MetricsFilter", "SimpleCIDRAffinityFilter"})

ALWAYS_APPLIED = frozenset(
    {ResourceFilter.name, DeviceFilter.name, GuestFirmwareFilter.name, "RetryFilter", "AllHostsFilter"}
)
"""Names that change nothing when listed: the scheduler always behaves this way."""

REBUILD_FILTERS = frozenset({"ImagePropertiesFilter", "AggregateImagePropertiesIsolation"})
"""The filters that must also accept the new image of a server that stays on its host."""

_FILTERS_BY_PROPERTY = {
    TENANT_KEY: ("AggregateMultiTenancyIsolation", "TenantAggregatePrefilter"),
    "instance_type": ("AggregateTypeAffinityFilter",),
    "max_instances_per_host": ("AggregateNumInstancesFilter",),
    "max_io_ops_per_host": ("AggregateIoOpsFilter",),
    "trait:": ("[scheduler]enable_isolated_aggregate_filtering", "IsolatedAggregatePrefilter"),
}
"""By prefix of an aggregate property: the filters that read it. The first entry is the one to recommend."""


def installed_filters() -> dict[str, FilterFactory]:
    """Return the filters that installed packages provide. Raises ``InvalidConfiguration`` if one cannot be imported."""
    found = {}
    for entry in _entry_points(tuple(sys.path)):
        try:
            found[entry.name] = entry.load()
        except Exception as error:
            raise InvalidConfiguration(
                reason=f"the filter {entry.name} ({entry.value}) can't be loaded: {error}; repair or remove its package"
            ) from error
    return found


@cache
def _entry_points(path: tuple[str, ...]) -> EntryPoints:
    """Search once for each import path, because a search reads the metadata of every installed package."""
    return entry_points(group=ENTRY_POINTS)


def unknown_filters(settings: Settings) -> list[str]:
    """Return the enabled filters that are neither Nova's nor in an installed package."""
    known = {*IMPLEMENTED, *NOT_IMPLEMENTED, *ALWAYS_APPLIED, *installed_filters()}
    return [name for name in settings.enabled_filters if name not in known]


def load_filters(settings: Settings, installed: Mapping[str, FilterFactory]) -> tuple[HostFilter, ...]:
    """Return ``ResourceFilter``, then the filters of ``[filter_scheduler]enabled_filters`` in order.

    An ``installed`` filter replaces a built-in one of the same name. Unknown names are skipped with a warning.
    """
    known = {**IMPLEMENTED, **installed}
    filters: list[HostFilter] = [ResourceFilter()]
    for name in dict.fromkeys(settings.enabled_filters):
        if name in known:
            filters.append(known[name](settings))
        elif name in NOT_IMPLEMENTED:
            logger.warning("[filter_scheduler]enabled_filters: %s does not exist in Jetbridge and is left out", name)
        elif name not in ALWAYS_APPLIED:
            near = nearest(name, sorted(known))
            logger.warning(
                "[filter_scheduler]enabled_filters: unknown filter %r is left out; %s",
                name,
                f"did you mean {near}?" if near else f"known are {', '.join(sorted(known))}",
            )
    return tuple(filters)


def needs_pools(settings: Settings) -> bool:
    return settings.pci_in_placement or not NEED_POOLS.isdisjoint(settings.enabled_filters)


def needs_io_ops(settings: Settings) -> bool:
    return not {"IoOpsFilter", "AggregateIoOpsFilter"}.isdisjoint(settings.enabled_filters)


def prefilters(settings: Settings) -> list[HostFilter]:
    """Return the filters that the ``[scheduler]`` options enable."""
    found: list[HostFilter] = []
    if settings.limit_tenants_to_placement_aggregate:
        found.append(aggregate.TenantAggregatePrefilter(required=settings.placement_aggregate_required_for_tenants))
    if settings.enable_isolated_aggregate_filtering:
        found.append(aggregate.IsolatedAggregatePrefilter())
    return found


def enabled_names(settings: Settings) -> list[str]:
    """Return the filters and the prefilters' options that the operator has enabled."""
    options = {
        "[scheduler]limit_tenants_to_placement_aggregate": settings.limit_tenants_to_placement_aggregate,
        "[scheduler]placement_aggregate_required_for_tenants": settings.placement_aggregate_required_for_tenants,
        "[scheduler]enable_isolated_aggregate_filtering": settings.enable_isolated_aggregate_filtering,
    }
    return [*filter(None, settings.enabled_filters), *(name for name, is_on in options.items() if is_on)]


def active_filters(settings: Settings, installed: Mapping[str, FilterFactory]) -> tuple[HostFilter, ...]:
    """Return the prefilters, the implied filters, the enabled filters, ``DeviceFilter`` and ``GuestFirmwareFilter``.

    An implied filter acts only on an explicit demand of a flavor, image, hint or volume. It runs even if it is not listed, so
    that the demand is never ignored.
    """
    implied: list[HostFilter] = [
        home.HomeHostFilter(),
        affinity.VolumeHostFilter(),
        aggregate.AggregateInstanceExtraSpecsFilter(unscoped=False),
        hypervisor.ComputeCapabilitiesFilter(unscoped=False),
        hypervisor.ImagePropertiesFilter(),
        affinity.ServerGroupAntiAffinityFilter(),
        affinity.ServerGroupAffinityFilter(),
        affinity.SameHostFilter(),
        affinity.DifferentHostFilter(),
    ]
    if ComputeFilter.name not in settings.enabled_filters:
        implied.append(AvailabilityZoneFilter())
    unlisted = (one for one in implied if one.name not in settings.enabled_filters)
    last = DeviceFilter(), GuestFirmwareFilter(settings.packing_host_numa_cells_allocation_strategy)
    return (*prefilters(settings), *unlisted, *load_filters(settings, installed), FreeGpuFilter(settings), *last)


def skipped_filters(settings: Settings, installed: Collection[str]) -> list[str]:
    """Return the enabled filters that do not exist."""
    return sorted(set(settings.enabled_filters) - {"", *IMPLEMENTED, *ALWAYS_APPLIED, *installed})


def ignored_properties(keys: Collection[str], active: Collection[str]) -> dict[str, str]:
    """Return the aggregate properties that no active filter reads, each with the filter or option to enable."""
    return {
        key: readers[0]
        for prefix, readers in _FILTERS_BY_PROPERTY.items()
        for key in sorted(keys)
        if key.startswith(prefix) and set(readers).isdisjoint(active)
    }
