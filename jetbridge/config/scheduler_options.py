"""Options for filters, weights and Placement."""

from __future__ import annotations

from dataclasses import dataclass

from jetbridge.config.service_options import ServiceConnection, connection, service_options
from jetbridge.config.setting import Unset, flag, integer, listed, number


def _multiplier(kind: str, resource: str) -> float:
    meaning = (
        f"Weight of a host's free {resource}. Positive values spread servers, and negative values pack them. "
        "An aggregate property of the same name overrides it. Unless one of these three multipliers is set, "
        "servers with devices prefer the host with the least free capacity."
    )
    return number(f"[filter_scheduler]{kind}_weight_multiplier", Unset(1.0), meaning, "a number, such as 1.0 or -1.0")


_PLACEMENT = service_options(
    "placement",
    endpoint=(
        "URL of the Placement to use, such as http://controller:8778. If neither this nor auth_url is set,"
        " `jetbridge up` runs its own. Separate services must set it; `jetbridge placement` serves one. Beyond"
        " loopback, that needs an https:// URL here, or insecure = true to take passwords in clear. The whole"
        " section is read only from files named jetbridge*.conf."
    ),
    example="http://controller:8778",
    project_name="For auth_type password: the service project, in which the user has the role admin or service.",
)


@dataclass(frozen=True)
class SchedulerOptions:
    enabled_filters: tuple[str, ...] = listed(
        "[filter_scheduler]enabled_filters",
        (
            "ComputeFilter",
            "AggregateMultiTenancyIsolation",
            "AggregateTypeAffinityFilter",
            "PciPassthroughFilter",
            "NUMATopologyFilter",
        ),
        "The scheduler's filters, in order. Without PciPassthroughFilter and NUMATopologyFilter, devices are first"
        " checked by the claim on the host, so builds are sent to hosts that cannot take them.",
        "names separated by commas, such as ComputeFilter,PciPassthroughFilter,NUMATopologyFilter",
    )
    pci_in_placement: bool = flag(
        "[filter_scheduler]pci_in_placement",
        False,
        "Schedule devices by their providers in Placement. First enable [pci]report_in_placement on every host.",
    )
    pci_weight_multiplier: float = number(
        "[filter_scheduler]pci_weight_multiplier",
        1.0,
        "Weight of packing servers onto hosts with few matching free devices, and of keeping servers without devices "
        "off hosts that have some. 0 disables it.",
        "a number of at least 0",
        min=0.0,
    )
    host_subset_size: int = integer(
        "[filter_scheduler]host_subset_size",
        1,
        "Choose at random among this many best hosts. Above 1, concurrent schedulers collide less often.",
    )
    shuffle_best_same_weighed_hosts: bool = flag(
        "[filter_scheduler]shuffle_best_same_weighed_hosts",
        False,
        "Choose at random among hosts of the same best weight, instead of always the first.",
    )
    max_instances_per_host: int = integer(
        "[filter_scheduler]max_instances_per_host", 50, "NumInstancesFilter refuses a host with this many servers."
    )
    max_io_ops_per_host: int = integer(
        "[filter_scheduler]max_io_ops_per_host",
        8,
        "IoOpsFilter refuses a host with this many running builds, snapshots and moves.",
        minimum=0,
    )
    ram_weight_multiplier: float = _multiplier("ram", "memory")
    cpu_weight_multiplier: float = _multiplier("cpu", "vCPUs")
    disk_weight_multiplier: float = _multiplier("disk", "disk space")
    ignored_filters: tuple[str, ...] = listed(
        "[jetbridge]ignored_filters",
        (),
        "Filters in [filter_scheduler]enabled_filters that Jetbridge does not support and may run without. Otherwise "
        "an unsupported filter that restricts placement stops the start.",
        "names separated by commas, such as MetricsFilter",
    )
    max_attempts: int = integer(
        "[scheduler]max_attempts",
        3,
        "The number of hosts on which a build, a start or a move may fail. A claim lost to a faster request does not"
        " count.",
    )
    limit_tenants_to_placement_aggregate: bool = flag(
        "[scheduler]limit_tenants_to_placement_aggregate",
        False,
        "Confine a project to the aggregates that have its id in a filter_tenant_id property, if there are any.",
    )
    placement_aggregate_required_for_tenants: bool = flag(
        "[scheduler]placement_aggregate_required_for_tenants",
        False,
        "With limit_tenants_to_placement_aggregate, give no host to a project that has no aggregate.",
    )
    enable_isolated_aggregate_filtering: bool = flag(
        "[scheduler]enable_isolated_aggregate_filtering",
        False,
        "Reserve aggregates with a trait:NAME=required property for flavors and images that require the trait.",
    )
    placement: ServiceConnection = connection("placement", _PLACEMENT.values())  # noqa: RUF009
