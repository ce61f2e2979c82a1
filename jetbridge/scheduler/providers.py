"""Chooses the providers of one host that serve a server.

It sends one query per distinct request group, to Placement or to a copy of it, and combines the providers itself, taking
their NUMA nodes into account. The claim on the host makes the final decision.
"""

from __future__ import annotations

from collections import Counter
from collections.abc import Hashable, Iterable, Mapping, Sequence
from contextlib import suppress
from dataclasses import dataclass, field, replace
from functools import cached_property, partial

from jetbridge.errors import PlacementRefused, PlacementUnknownName
from jetbridge.mdev.config import DEFAULT_CLASS
from jetbridge.model.capacity import numa_limits
from jetbridge.model.host_state import VGPU, HostState
from jetbridge.model.request_group import RequestGroup
from jetbridge.model.request_spec import RequestSpec
from jetbridge.model.workflow import surplus
from jetbridge.numa.fit import fit_server
from jetbridge.pci.eligible import has_properties
from jetbridge.pci.explain import left_to_ports
from jetbridge.pci.fit import Refusal
from jetbridge.pci.keep import fit_keeping
from jetbridge.pci.request import ProviderChoice
from jetbridge.pci.resource_class import resource_class_name
from jetbridge.placement.client import PlacementClient
from jetbridge.placement.groups import OWNERS, groups_of, isolated, without_accelerators
from jetbridge.placement.host_tree import server_resources
from jetbridge.placement.records import Resources
from jetbridge.reasons import Reason
from jetbridge.scheduler import placement_reasons as reasons
from jetbridge.scheduler.assign import match_providers, pack_providers, reuse_held_providers, split_amount
from jetbridge.scheduler.devices import amounts_of, cards_of, is_device_profile
from jetbridge.scheduler.filters.base import merged
from jetbridge.scheduler.moves import Move
from jetbridge.scheduler.placement_reasons import MAX_CARDS_SHOWN, CardUsage


class Refused(Exception):
    """The host's providers cannot serve the server."""

    def __init__(self, reason: Reason) -> None:
        super().__init__(reason.text)
        self.reason = reason


@dataclass
class Plan:
    """An allocation under construction: the amounts by provider, and the providers by the requester ID of their group."""

    amounts: dict[str, Counter[str]] = field(default_factory=dict)
    providers: dict[str, tuple[str, ...]] = field(default_factory=dict)

    def copy(self) -> Plan:
        return Plan({provider: Counter(taken) for provider, taken in self.amounts.items()}, dict(self.providers))

    def take(self, group: RequestGroup, provider: str, resources: Resources) -> None:
        self.amounts.setdefault(provider, Counter()).update(resources)
        self.providers[group.requester_id] = (*self.providers.get(group.requester_id, ()), provider)


class Demand:
    """A server's request groups, sorted by how they are served."""

    def __init__(self, spec: RequestSpec, packing: bool, move: Move | None) -> None:
        self.spec, self.packing, self.move = spec, packing, move
        self.isolate = isolated(spec.flavor.extra_specs)
        self.sizes = RequestGroup("", server_resources(spec.flavor, spec.numa_topology))
        self.pci = [(request, groups) for request in spec.pci_requests if (groups := groups_of(request, spec.groups))]
        self.pci_request = {group.requester_id: request for request, groups in self.pci for group in groups}
        self.suffixed = [without_accelerators(group) for group in spec.groups if group.suffixed]
        self.not_pci = [group for group in self.suffixed if group.requester_id not in self.pci_request]
        self.unsuffixed = next((without_accelerators(group) for group in spec.groups if not group.suffixed), None)

    def alias_of(self, group: RequestGroup) -> str | None:
        request = self.pci_request.get(group.requester_id)
        return request.alias_name if request else None

    def left_to_ports(self, group: RequestGroup, state: HostState) -> str:
        """Describe the devices of an alias's group that only ports can use. They are never in Placement."""
        request = self.pci_request.get(group.requester_id)
        return left_to_ports(request, state.pools or ()) if request else ""


def free_amounts(client: PlacementClient, provider: str) -> dict[str, tuple[int, int]]:
    """Return a provider's free and total amounts by resource class."""
    _, inventories = client.inventories(provider)
    used = client.usages(provider)
    return {
        name: (
            max(0, int((entry["total"] - entry["reserved"]) * entry["allocation_ratio"]) - used.get(name, 0)),
            int(entry["total"] * entry["allocation_ratio"]),
        )
        for name, entry in inventories.items()
    }


class ProviderChooser:
    """One attempt on one host. ``limits`` caps the PCI providers that have fewer free devices than the state says."""

    def __init__(self, client: PlacementClient, demand: Demand, state: HostState, limits: Mapping[str, int]) -> None:
        self._client, self._demand, self._state, self._limits = client, demand, state, limits
        self._held = demand.move.held if demand.move else {}
        self._eligible: dict[Hashable, Sequence[str]] = {}  # of the suffixed groups, by ``RequestGroup.key``

    def choose(self) -> Plan:
        """Choose the providers for all of the server's groups. Raises ``Refused``."""
        demand = self._demand
        for group in demand.suffixed:
            if group.key not in self._eligible:
                self._eligible[group.key] = self._require_providers(self._without_host_aggregates(group))
        plan = self._add_pci(Plan({self._state.uuid: Counter(demand.sizes.resources)}))
        try:
            return self._add_unsuffixed(self._add_suffixed(plan))
        except Refused:
            if demand.not_pci and demand.unsuffixed:
                with suppress(Refused):  # a suffixed group may have taken the unsuffixed group's only provider
                    return self._add_suffixed(self._add_unsuffixed(plan))
            raise

    # --- queries ---

    def _query(self, group: RequestGroup) -> Sequence[str]:
        """Return the providers that can serve the group. The fullest card comes first, which leaves other cards unused.

        Suspect cards come last.
        """
        try:
            found = self._client.eligible(group, self._state.uuid)
        except PlacementUnknownName as error:
            raise Refused(reasons.unknown(error, self._demand.left_to_ports(group, self._state))) from error
        cards = cards_of(self._state, amounts_of(group))
        order = {card.provider: (card.suspect, card.kept_for is None, card.free, card.name) for card in cards}
        closed = {card.provider for card in cards if not card.is_open_to(self._demand.spec.project_id)}
        usable = [provider for provider in found if provider not in closed]
        return sorted(usable, key=lambda provider: (provider not in self._held, order.get(provider, ())))

    def _require_providers(self, group: RequestGroup) -> Sequence[str]:
        if found := self._query(group):
            return found
        raise self._none_free(group)

    @cached_property
    def _host_aggregates(self) -> frozenset[str]:
        return self._client.aggregates(self._state.uuid)

    def _without_host_aggregates(self, group: RequestGroup) -> RequestGroup:
        """Remove from ``member_of`` the host's aggregates, which apply to its whole tree. Refuse forbidden ones."""
        if not group.member_of and not group.outside_of:
            return group
        if forbidden := group.outside_of & self._host_aggregates:
            raise Refused(reasons.host_aggregates(forbidden=forbidden))
        return replace(group, member_of=group.member_of - self._host_aggregates)

    def _free_after_plan(self, providers: Iterable[str], plan: Plan) -> dict[str, dict[str, int]]:
        """Return each provider's free amounts after the plan."""
        return {
            provider: {
                name: free - plan.amounts.get(provider, Counter())[name]
                for name, (free, _) in free_amounts(self._client, provider).items()
            }
            for provider in dict.fromkeys(providers)
        }

    # --- the three kinds of group; each method returns a plan with its groups added ---

    def _add_pci(self, plan: Plan) -> Plan:
        """Choose PCI devices from the eligible providers, for all requests together and within their NUMA policies."""
        demand, state, spec = self._demand, self._state, self._demand.spec
        if not demand.pci:
            return plan
        allowed = {
            request.request_id: frozenset(self._eligible[without_accelerators(groups[0]).key])
            for request, groups in demand.pci
        }
        fit = partial(
            fit_server,
            state.numa,
            spec.numa_topology,
            requests=spec.pci_requests,
            providers=ProviderChoice(allowed=allowed, apart=demand.isolate),
            limits=numa_limits(state, spec),
            packing=demand.packing,
        )
        limits = ((pool, self._limits.get(pool.rp_uuid or "", pool.count)) for pool in state.pools or ())
        # A pool without free devices in Placement stays, so that a refusal can count it. It is not eligible.
        pools = [replace(pool, count=limit) if 0 < limit < pool.count else pool for pool, limit in limits]
        result = fit_keeping(pools, demand.move.owned if demand.move else {}, fit)
        if isinstance(result, Refusal):
            raise Refused(merged(result.reasons))
        plan = plan.copy()
        for request, groups in demand.pci:
            takes = result.choice.takes[request.request_id]
            for group, pool in zip(groups, (take.pool for take in takes for _ in range(take.count)), strict=True):
                plan.take(group, str(pool.rp_uuid), group.resources)
        for pool in (take.pool for takes in result.choice.extras.values() for take in takes):
            if pool.rp_uuid is not None:
                name = resource_class_name(pool.resource_class, pool.vendor_id, pool.product_id)
                plan.amounts.setdefault(pool.rp_uuid, Counter())[name] += 1
        return plan

    def _add_suffixed(self, plan: Plan) -> Plan:
        """Serve the suffixed groups that are not PCI requests, preferring what the server already holds."""
        groups = self._demand.not_pci
        wanted, eligible = [group.resources for group in groups], [self._eligible[group.key] for group in groups]
        if reused := reuse_held_providers(
            wanted, eligible, surplus(self._held, plan.amounts), apart=self._demand.isolate
        ):
            plan_with_reused = plan.copy()
            for index, provider in reused.items():
                plan_with_reused.take(groups[index], provider, wanted[index])
            with suppress(Refused):
                return self._assign(
                    [group for index, group in enumerate(groups) if index not in reused], plan_with_reused
                )
        return self._assign(groups, plan)

    def _assign(self, groups: Sequence[RequestGroup], plan: Plan) -> Plan:
        """Give each group a provider of its own if there are enough, else let groups share one."""
        taken = {provider for providers in plan.providers.values() for provider in providers}
        eligible = [self._eligible[group.key] for group in groups]
        unused = {provider: 1 for providers in eligible for provider in providers if provider not in taken}
        found = match_providers(eligible, unused)
        if found is None and not self._demand.isolate:
            free = self._free_after_plan((provider for providers in eligible for provider in providers), plan)
            found = pack_providers([group.resources for group in groups], eligible, free)
        if found is None:
            raise Refused(reasons.too_few(groups, len(unused), self._card_usage(groups), isolate=self._demand.isolate))
        plan = plan.copy()
        for group, provider in zip(groups, found, strict=True):
            plan.take(group, provider, group.resources)
        return plan

    def _add_unsuffixed(self, plan: Plan) -> Plan:
        """Serve the unsuffixed group. Each class may come from one provider of the tree or from several.

        Its required traits may be on the root provider, or on the providers of any one class.
        """
        if self._demand.unsuffixed is None:
            return plan
        group = self._without_host_traits(self._without_host_aggregates(self._demand.unsuffixed))
        refusals = []
        for trait_class in sorted(group.resources) if group.required else [None]:
            attempt = plan.copy()
            try:
                for name, amount in sorted(group.resources.items()):
                    part = group if name == trait_class else replace(group, required=frozenset())
                    for provider, taken in self._keep_or_split(part, name, amount, attempt).items():
                        attempt.take(group, provider, {name: taken})
                return attempt
            except Refused as refused:
                refusals.append(refused)
        raise refusals[0]

    def _without_host_traits(self, group: RequestGroup) -> RequestGroup:
        """Check the unsuffixed group against the root provider, and return what its other providers must satisfy."""
        if group.member_of:
            raise Refused(reasons.host_aggregates(missing=group.member_of))
        if not group.required and not group.forbidden - OWNERS:
            return group
        _, traits = self._client.traits(self._state.uuid)
        if forbidden := group.forbidden & traits:
            raise Refused(reasons.host_traits(forbidden=forbidden))
        if group.required - traits and not group.resources:
            raise Refused(reasons.host_traits(missing=group.required - traits))
        return replace(group, required=group.required - traits)

    def _keep_or_split(self, group: RequestGroup, name: str, amount: int, plan: Plan) -> dict[str, int]:
        """Take the amount from what the server already holds, and the rest from the same provider if it has enough."""
        held = {
            provider: amounts[name]
            for provider, amounts in surplus(self._held, plan.amounts).items()
            if name in amounts
        }
        usable = self._query(replace(group, resources={name: 1})) if held else ()
        reusable = {provider: count for provider, count in held.items() if provider in usable}
        if not reusable:
            return self._split(group, name, amount, plan)
        if parts := split_amount(amount, reusable):
            return parts
        rest, plan = amount - sum(reusable.values()), plan.copy()
        for provider, count in reusable.items():
            plan.take(group, provider, {name: count})
        provider_for_rest = next(
            (provider for provider, left in self._free_after_plan(reusable, plan).items() if left[name] >= rest), None
        )
        return dict(
            Counter(reusable)
            + Counter({provider_for_rest: rest} if provider_for_rest else self._split(group, name, rest, plan))
        )

    def _split(self, group: RequestGroup, name: str, amount: int, plan: Plan) -> dict[str, int]:
        whole = replace(group, resources={name: amount})
        for provider in self._query(whole):
            if name not in plan.amounts.get(provider, ()):
                return {provider: amount}
        left = self._free_after_plan(self._require_providers(replace(group, resources={name: 1})), plan)
        if parts := split_amount(amount, {provider: classes.get(name, 0) for provider, classes in left.items()}):
            return parts
        raise self._none_free(whole)

    # --- details for a refusal ---

    def _none_free(self, group: RequestGroup) -> Refused:
        has_vgpus = any(each.kind == VGPU for each in self._state.inventories)
        if DEFAULT_CLASS in group.resources and not is_device_profile(group) and not has_vgpus:
            return Refused(reasons.no_vgpu_type(group))
        alias, ports = self._demand.alias_of(group), self._demand.left_to_ports(group, self._state)
        return Refused(reasons.none_free(group, self._card_usage([group]), alias, self._count_reserved(group), ports))

    def _count_reserved(self, group: RequestGroup) -> int:
        """Count the reserved inventory of the first few providers that have free devices for an alias in the database."""
        request = self._demand.pci_request.get(group.requester_id)
        pools = [pool for pool in self._state.pools or () if request and pool.rp_uuid and has_properties(pool, request)]
        count = 0
        for provider in list(dict.fromkeys(str(pool.rp_uuid) for pool in pools))[:MAX_CARDS_SHOWN]:
            with suppress(PlacementRefused):  # the provider was deleted meanwhile
                _, inventories = self._client.inventories(provider)
                count += sum(inventories[name]["reserved"] for name in group.resources if name in inventories)
        return count

    def _card_usage(self, groups: Sequence[RequestGroup]) -> list[CardUsage]:
        """Read the usage and traits of the first few cards of the groups' classes. The rest are only named."""
        cards = {card.name: card for group in groups for card in cards_of(self._state, amounts_of(group))}
        wanted = {name for group in groups for name in group.resources}
        required = frozenset[str]().union(*(group.required for group in groups)) - OWNERS
        forbidden = frozenset[str]().union(*(group.forbidden for group in groups)) - OWNERS
        found: list[CardUsage] = []
        for card in cards.values():
            if card.withheld or card.provider is None or len(found) >= MAX_CARDS_SHOWN:
                found.append(CardUsage(card.name, withheld=card.withheld))
                continue
            with suppress(PlacementRefused):  # the provider was deleted meanwhile
                amounts = {
                    name: pair for name, pair in free_amounts(self._client, card.provider).items() if name in wanted
                }
                traits = self._client.traits(card.provider)[1] if required or forbidden else frozenset[str]()
                found.append(CardUsage(card.name, amounts, required - traits, forbidden & traits))
        return found
