"""Options for sharing hosts between projects: per-host limits, weights, prefilters and default quotas."""

from __future__ import annotations

from oslo_config import cfg

from jetbridge.config.setting import Setting


def _limit(name: str, minimum: int, text: str) -> Setting:
    option = cfg.IntOpt(name, min=minimum, help=text)
    return Setting("filter_scheduler", name, option, f"a whole number of at least {minimum}")


def _multiplier(kind: str, resource: str) -> Setting:
    name = f"{kind}_weight_multiplier"
    text = (
        f"Weight of a host's free {resource}. Positive values spread servers, and negative values pack them. "
        "An aggregate property of the same name overrides it."
    )
    return Setting("filter_scheduler", name, cfg.FloatOpt(name, help=text), "a number, such as 1.0 or -1.0")


def _prefilter(name: str, text: str) -> Setting:
    return Setting("scheduler", name, cfg.BoolOpt(name, help=text), "true or false")


SETTINGS = (
    _limit("max_instances_per_host", 1, "NumInstancesFilter refuses a host with this many servers."),
    _limit("max_io_ops_per_host", 0, "IoOpsFilter refuses a host with this many running builds, snapshots and moves."),
    _multiplier("ram", "memory"),
    _multiplier("cpu", "vCPUs"),
    _multiplier("disk", "disk space"),
    _prefilter(
        "limit_tenants_to_placement_aggregate",
        "Confine a project to the aggregates that have its id in a filter_tenant_id property, if there are any.",
    ),
    _prefilter(
        "placement_aggregate_required_for_tenants",
        "With limit_tenants_to_placement_aggregate, give no host to a project that has no aggregate.",
    ),
    _prefilter(
        "enable_isolated_aggregate_filtering",
        "Reserve aggregates with a trait:NAME=required property for flavors and images that require the trait.",
    ),
)
