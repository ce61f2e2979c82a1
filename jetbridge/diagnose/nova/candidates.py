"""Ask a Nova cloud's Placement which hosts can serve a request, and explain the others.

Device groups are queried one kind at a time: their combinations can be too many for Placement to list.
"""

from __future__ import annotations

from collections.abc import Collection, Sequence
from dataclasses import replace

from jetbridge.diagnose.nova.groups import DISABLED
from jetbridge.errors import PlacementUnknownName
from jetbridge.model.host_state import HostState
from jetbridge.model.request_group import RequestGroup
from jetbridge.model.request_spec import RequestSpec
from jetbridge.placement.client import PlacementClient
from jetbridge.placement.groups import SIZES, groups_of, isolated
from jetbridge.placement.pci_tree import MANAGED
from jetbridge.placement.records import ProviderSummary
from jetbridge.placement.snapshot import ProviderTrees
from jetbridge.placement.transport import detail_of
from jetbridge.reasons import Reason, counted, some
from jetbridge.scheduler.assign import match_providers, pack_providers
from jetbridge.scheduler.placement_reasons import describe_group
from jetbridge.scheduler.select import PLACEMENT


class Candidates:
    """A host filter that applies Placement's allocation candidates for one request. Raises ``PlacementUnavailable``.

    ``unsuffixed`` are alternative request groups for CPUs, memory and disk, of which a host must satisfy one. ``zone``
    has the UUIDs of the availability zone's aggregates.
    """

    name = PLACEMENT

    def __init__(
        self, client: PlacementClient, spec: RequestSpec, unsuffixed: Sequence[RequestGroup], zone: Collection[str]
    ) -> None:
        self._client = client
        self._trees = ProviderTrees(client.summaries())
        self._rejection: str | None = None
        self._roots = {root for group in unsuffixed for root in self._candidate_roots(group, zone)}
        self._in_zone = self._candidate_roots(RequestGroup("", {"MEMORY_MB": 1}), zone) if zone else None
        self._suffixed = [group for group in spec.groups if group.suffixed]
        kinds = {describe_group(group): group for group in self._suffixed}
        self._eligible = {kind: self._providers(group) for kind, group in kinds.items()}

    def check(self, state: HostState, spec: RequestSpec) -> Reason | None:
        tree = self._trees.by_root.get(state.uuid)
        if self._rejection:
            hint = "correct the name in the flavor, image or alias, or configure a host to report it"
            return Reason("placement.unknown", self._rejection, hint=hint)
        if not tree:
            hint = "check `openstack resource provider list`, and update_provider_tree in the log of nova-compute"
            return Reason("placement.unreported", "Placement has no provider with free memory for the host", hint=hint)
        if self._in_zone is not None and state.uuid not in self._in_zone:
            text = f"the host is not in the Placement aggregate of zone {spec.availability_zone}"
            return Reason("placement.aggregates", text, hint="run `nova-manage placement sync_aggregates`")
        if state.uuid not in self._roots:
            return _unsuffixed_refusal(spec.groups[0], self._trees.by_uuid[state.uuid], tree)
        return self._suffixed_refusal(spec, tree)

    def pci_classes(self) -> set[str]:
        """Return the resource classes that only PCI devices offer."""
        providers = self._trees.by_uuid.values()
        non_pci_classes = {name for each in providers if MANAGED not in each.traits for name in each.capacity}
        return {name for each in providers for name in each.capacity} - non_pci_classes

    def narrowed(self, state: HostState, spec: RequestSpec) -> HostState:
        """Keep only the pools of the providers that Placement offers for the aliases, and those of ports."""
        groups = [group for request in spec.pci_requests for group in groups_of(request, spec.groups)]
        if not groups:
            return state
        offered = [self._eligible[describe_group(group)] for group in groups]
        pools = (
            pool
            for pool in state.pools or ()
            if "physical_network" in pool.tags or any(pool.rp_uuid in providers for providers in offered)
        )
        return replace(state, pools=tuple(pools))

    def _candidate_roots(self, group: RequestGroup, zone: Collection[str]) -> set[str]:
        query = {
            "resources": ",".join(f"{name}:{amount}" for name, amount in group.resources.items()),
            "required": ",".join([*group.required, *(f"!{name}" for name in group.forbidden)]),
            "member_of": f"in:{','.join(zone)}" if zone else "",
        }
        query = {name: value for name, value in query.items() if value}
        response = self._client.transport.request(self._client.caller, "GET", "/allocation_candidates", query=query)
        if response.status_code == 400:
            self._rejection = f"Placement rejects the query: {detail_of(response).rpartition('incorrect. ')[2]}"
            return set()
        return response.read(lambda body: {each["root_provider_uuid"] for each in body["provider_summaries"].values()})

    def _providers(self, group: RequestGroup) -> frozenset[str]:
        try:
            return frozenset(provider.uuid for provider in self._client.eligible_providers(group, None))
        except PlacementUnknownName as error:
            self._rejection = error.message
            return frozenset()

    def _suffixed_refusal(self, spec: RequestSpec, tree: Sequence[ProviderSummary]) -> Reason | None:
        groups = self._suffixed
        choices = [
            [each.uuid for each in tree if each.uuid in self._eligible[describe_group(group)]] for group in groups
        ]
        for group, choice in zip(groups, choices, strict=True):
            if not choice:
                hint = "compare the traits with `openstack resource provider trait list UUID`"
                text = f"no provider has a free {describe_group(group)}"
                return _shortage(group, tree) or Reason("placement.traits", text, hint=hint)
        described_groups = some({describe_group(group) for group in groups})
        providers = {uuid: 1 for choice in choices for uuid in choice}
        text = f"{len(groups)} groups of {described_groups} wanted, too many for the {counted(len(providers), 'free provider')}"
        if (
            pack_providers([group.resources for group in groups], choices, {each.uuid: each.free for each in tree})
            is None
        ):
            return Reason("placement.eligible", text, hint="request fewer devices, or free some")
        if isolated(spec.flavor.extra_specs) and match_providers(choices, providers) is None:
            return Reason("placement.eligible", text, hint="set group_policy=none in the flavor")
        return None


def _unsuffixed_refusal(group: RequestGroup, root: ProviderSummary, tree: Sequence[ProviderSummary]) -> Reason:
    if DISABLED in root.traits:
        hint = "openstack compute service set --enable HOST nova-compute"
        return Reason("service.disabled", f"the host has the trait {DISABLED}", hint=hint)
    traits = {trait for each in tree if each.capacity.keys() & group.resources.keys() for trait in each.traits}
    hint = "change the flavor or image, or the traits of the provider"
    if missing := group.required - traits:
        return Reason("placement.traits", f"the host lacks the trait {some(missing)}", hint=hint)
    if unwanted := group.forbidden & root.traits:
        return Reason("placement.traits", f"the host has the forbidden trait {some(unwanted)}", hint=hint)
    text = "enough is free, but an amount exceeds its max_unit, or the free providers have other traits"
    hint = "compare the flavor with `openstack resource provider inventory list UUID`"
    return _shortage(group, tree) or Reason("placement.eligible", text, hint=hint)


def _shortage(group: RequestGroup, tree: Sequence[ProviderSummary]) -> Reason | None:
    for name, amount in group.resources.items():
        free = [max(each.free[name], 0) for each in tree if name in each.free]
        if not free and name != "DISK_GB":  # disk can come from a sharing provider
            options = {
                "VGPU": "[devices]enabled_mdev_types",
                "PCPU": "[compute]cpu_dedicated_set",
                "VCPU": "[compute]cpu_shared_set",
            }
            hint = f"check {options.get(name, '[pci]device_spec and report_in_placement')} on the host"
            return Reason("placement.eligible", f"the host reports no {name}", hint=hint)
        if free and max(free) < amount:
            hint = "request less, or free some" + ("" if name in SIZES else "; `jetbridge nova audit` finds leaks")
            if sum(free) >= amount:
                hint = (
                    f"Nova, unlike Jetbridge, takes it all from one provider: use resources1:{name}, resources2:{name}"
                )
            return Reason("placement.eligible", f"{amount} {name} wanted, at most {max(free)} free", hint=hint)
    return None
