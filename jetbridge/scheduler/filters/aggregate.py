"""Filters and prefilters that compare a request with the metadata of a host's aggregates.

Members read the reasons, so a reason names no aggregate and no other project.
"""

from __future__ import annotations

from collections.abc import Hashable

from jetbridge.model.aggregate import TENANT_KEY
from jetbridge.model.host_state import HostState
from jetbridge.model.request_spec import RequestSpec
from jetbridge.reasons import Reason, some
from jetbridge.scheduler.filters.conditions import satisfies
from jetbridge.scheduler.filters.subset import ProfileFilter

SCOPE = "aggregate_instance_extra_specs:"
_NON_AGGREGATE_KEYS = frozenset({"group_policy", "hide_hypervisor_id"})
"""Unscoped extra specs that have their own meaning. Nova also demands them of aggregates, which refuses every host."""

_IMAGE_PREFIXES = ("hw_", "img_", "os_")
"""Only the standard image properties are compared."""


class AggregateInstanceExtraSpecsFilter(ProfileFilter):
    """Requires aggregate metadata that matches the flavor. With ``unscoped``, keys without a colon count too."""

    def __init__(self, *, unscoped: bool = True) -> None:
        super().__init__()
        self._unscoped = unscoped

    def request_inputs(self, spec: RequestSpec) -> tuple[tuple[str, str], ...]:
        return tuple(
            (key, condition)
            for key, condition in spec.flavor.extra_specs.items()
            if key.startswith(SCOPE) or (self._unscoped and ":" not in key and key not in _NON_AGGREGATE_KEYS)
        )

    def check(self, state: HostState, spec: RequestSpec) -> Reason | None:
        for key, condition in self.request_inputs(spec):
            name = key.removeprefix(SCOPE)
            if not any(satisfies(value, condition) for value in state.aggregates.metadata.get(name, ())):
                return Reason(
                    "aggregate.extra_specs",
                    f"no aggregate of the host matches the flavor's {key}={condition}",
                    hint=f"add hosts to an aggregate with a matching property {name}",
                )
        return None


class AggregateImagePropertiesIsolation(ProfileFilter):
    """Refuses an image whose property contradicts the aggregates. An image without the property passes."""

    def request_inputs(self, spec: RequestSpec) -> tuple[tuple[str, str], ...]:
        return tuple(pair for pair in spec.image_properties.items() if pair[0].startswith(_IMAGE_PREFIXES) and pair[1])

    def check(self, state: HostState, spec: RequestSpec) -> Reason | None:
        for key, value in self.request_inputs(spec):
            accepted = state.aggregates.metadata.get(key)
            if accepted is not None and value not in accepted:
                return Reason(
                    "aggregate.image",
                    f"the host's aggregates do not accept the image's {key}={value}",
                    hint=f"use an image whose {key} is one of {some(accepted)}",
                )
        return None


class AggregateMultiTenancyIsolation(ProfileFilter):
    """Reserves hosts for the projects in ``filter_tenant_id``. Those projects can still use unreserved hosts."""

    def request_inputs(self, spec: RequestSpec) -> Hashable:
        return spec.project_id

    def check(self, state: HostState, spec: RequestSpec) -> Reason | None:
        if state.aggregates.admits(spec.project_id):
            return None
        return Reason(
            "aggregate.tenant",
            "the host is reserved for other projects",
            hint=f"an admin can add project id {spec.project_id} to the aggregate's {TENANT_KEY}",
        )


class AggregateTypeAffinityFilter(ProfileFilter):
    """Reserves hosts for the flavors named in ``instance_type``."""

    def request_inputs(self, spec: RequestSpec) -> Hashable:
        return spec.flavor.name

    def check(self, state: HostState, spec: RequestSpec) -> Reason | None:
        flavors = state.aggregates.metadata.get("instance_type")
        if flavors is None or spec.flavor.name in flavors:
            return None
        return Reason(
            "aggregate.flavor",
            "the host is reserved for other flavors",
            hint=f"an admin can add {spec.flavor.name} to the aggregate's instance_type",
        )


class TenantAggregatePrefilter(ProfileFilter):
    """Confines a project to the aggregates that name it. With ``required``, a project without one gets no host."""

    def __init__(self, *, required: bool) -> None:
        super().__init__()
        self._required = required

    def request_inputs(self, spec: RequestSpec) -> Hashable:
        return spec.project_id, spec.constraints.project_has_aggregate

    def check(self, state: HostState, spec: RequestSpec) -> Reason | None:
        if not self._required and not spec.constraints.project_has_aggregate:
            return None
        if any(key.startswith(TENANT_KEY) and value == spec.project_id for key, value in state.aggregates.pairs):
            return None
        return Reason(
            "aggregate.confined",
            "the project can use only its own aggregates, and the host is in none of them",
            hint=f"an admin can add hosts to an aggregate with {TENANT_KEY}={spec.project_id}",
        )


class IsolatedAggregatePrefilter(ProfileFilter):
    """Reserves hosts whose aggregates have ``trait:NAME=required`` for requests that require those traits."""

    def request_inputs(self, spec: RequestSpec) -> frozenset[str]:
        pairs = (*spec.flavor.extra_specs.items(), *spec.image_properties.items())
        named = {key.partition(":")[2] for key, value in pairs if key.startswith("trait") and value == "required"}
        return frozenset(named.union(*(group.required for group in spec.groups)))

    def check(self, state: HostState, spec: RequestSpec) -> Reason | None:
        demanded = (key for key, value in state.aggregates.pairs if key.startswith("trait:") and value == "required")
        missing = {key.removeprefix("trait:") for key in demanded} - self.request_inputs(spec)
        if not missing:
            return None
        return Reason(
            "aggregate.isolated",
            f"the host is reserved for servers that require {some(missing)}",
            hint=f"use a flavor or image with trait:{min(missing)}=required",
        )
