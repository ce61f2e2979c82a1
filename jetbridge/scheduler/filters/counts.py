"""Filters that limit the servers, or the disk-heavy operations, on a host."""

from __future__ import annotations

from collections.abc import Callable
from dataclasses import dataclass, replace

from jetbridge.config.settings import Settings
from jetbridge.model.host_state import HostState
from jetbridge.model.request_spec import RequestSpec
from jetbridge.reasons import Reason, counted


@dataclass(frozen=True)
class CountFilter:
    """Refuses a host whose ``count`` has reached the limit in ``option``. ``noun`` names the counted unit."""

    name: str
    option: str
    limit: int
    noun: str
    count: Callable[[HostState], int]
    by_aggregate: bool = False

    def per_aggregate(self) -> CountFilter:
        """Return the variant in which aggregate metadata overrides the option."""
        return replace(self, name=f"Aggregate{self.name}", by_aggregate=True)

    def sees(self, state: HostState) -> None:
        return None

    def check(self, state: HostState, spec: RequestSpec) -> Reason | None:
        override = dict(state.aggregates.overrides).get(self.option) if self.by_aggregate else None
        limit = self.limit if override is None else int(override)
        if self.count(state) < limit:
            return None
        source = "[filter_scheduler]" if override is None else "the aggregate property "
        text = f"the host is at its limit of {counted(limit, self.noun)}"
        return Reason(self.option, text, hint=f"{source}{self.option} sets the limit")


def num_instances_filter(settings: Settings) -> CountFilter:
    limit = settings.max_instances_per_host
    return CountFilter(
        "NumInstancesFilter", "max_instances_per_host", limit, "server", lambda host: host.running_servers
    )


def io_ops_filter(settings: Settings) -> CountFilter:
    limit = settings.max_io_ops_per_host
    return CountFilter("IoOpsFilter", "max_io_ops_per_host", limit, "disk operation", lambda host: host.io_ops or 0)
