"""Chooses the providers of a host that serve a server, and writes its allocation.

PCI devices are first chosen from the database (``offers.py``). Otherwise Placement is queried once per distinct request
group. The scheduler combines the providers itself, taking their NUMA nodes into account. The claim on the host makes
the final decision.
"""

from __future__ import annotations

import logging
from collections import Counter
from collections.abc import Callable, Hashable, Iterable, Mapping, Sequence
from contextlib import suppress
from dataclasses import dataclass, replace
from functools import cache, partial

from jetbridge.errors import PlacementConflict, PlacementRefused, PlacementUnknownName
from jetbridge.mdev.config import DEFAULT_CLASS
from jetbridge.model.context import RequestContext
from jetbridge.model.host_state import HostState
from jetbridge.model.request_group import RequestGroup
from jetbridge.model.request_spec import RequestSpec
from jetbridge.model.verdict import Selection
from jetbridge.model.workflow import Allocation, surplus
from jetbridge.numa.fit import fit_server
from jetbridge.pci.eligible import has_properties
from jetbridge.pci.explain import left_to_ports
from jetbridge.pci.fit import Refusal
from jetbridge.pci.keep import Owned, fit_keeping
from jetbridge.pci.pool import Pool
from jetbridge.pci.request import PciRequest, ProviderChoice
from jetbridge.pci.resource_class import resource_class_name
from jetbridge.placement.client import PlacementClient
from jetbridge.placement.groups import groups_of, isolated, without_accelerators
from jetbridge.placement.sizes import server_resources
from jetbridge.reasons import Reason
from jetbridge.scheduler import placement_reasons as reasons
from jetbridge.scheduler.assign import Shares, assigned, kept, packed, split
from jetbridge.scheduler.cards import MOST_ASKED_ABOUT, CardsOf, no_cards, rooms_of
from jetbridge.scheduler.filters.base import merged
from jetbridge.scheduler.filters.numa import numa_limits
from jetbridge.scheduler.offers import Offer

logger = logging.getLogger(__name__)

HOSTS_ASKED_ONE_BY_ONE = 3
"""After this many refused hosts, query Placement about all hosts at once."""

TRIES = 8
"""The number of allocation attempts on one host when concurrent requests take the chosen providers."""

SOURCE = "scheduler"


class Refused(Exception):
    """The host's providers cannot serve the server."""

    def __init__(self, reason: Reason) -> None:
        super().__init__(reason.text)
        self.reason = reason


@dataclass(frozen=True)
class _Need:
    """A request group, and the root providers (``roots``) of the hosts that can serve it.

    ``reason`` builds the refusal for any other host. It is cached, because most hosts get the same one.
    """

    group: RequestGroup
    reason: Callable[..., Reason]
    roots: frozenset[str]


class Placing:
    """Allocates one server in Placement. The caller tries hosts in order, best first, until one succeeds.

    Without ``write``, nothing is allocated (a dry run). ``cards`` looks up the vGPU cards that refusals name. In a
    resize, the server keeps what it can of its allocation ``held`` and of its PCI devices ``owned``.
    """

    def __init__(
        self,
        client: PlacementClient,
        context: RequestContext,
        spec: RequestSpec,
        packing: bool,
        *,
        write: bool = True,
        cards: CardsOf = no_cards,
        held: Allocation | None = None,
        owned: Owned | None = None,
    ) -> None:
        self._held, self._owned = held or {}, owned or {}
        self._client = client.by(SOURCE, context, spec.instance_uuid)
        self._context = context
        self._spec = spec
        self._packing = packing
        self._write = write
        self._cards = cards
        self._apart = isolated(spec.flavor.extra_specs)
        self._devices = {request.request_id: groups_of(request, spec.groups) for request in spec.pci_requests}
        self._request_of = {
            group.requester_id: request for request in spec.pci_requests for group in self._devices[request.request_id]
        }
        self._suffixed = [without_accelerators(group) for group in spec.groups if group.suffixed]
        self._others = [group for group in self._suffixed if group.requester_id not in self._request_of]
        self._loose = next((group for group in spec.groups if not group.suffixed), None)
        self._sizes = RequestGroup("", server_resources(spec.flavor, spec.numa_topology))
        self._may_hold = write  # an earlier scheduling pass may have left an allocation
        self._refused = 0
        self._needs: tuple[_Need, ...] = ()  # set after the query about all hosts
        self._aggregates: dict[str, frozenset[str]] = {}  # by root provider UUID

    def place(self, state: HostState, offers: Sequence[Offer] = ()) -> Selection | Reason:
        """Allocate on the host and return the selection, or the reason for a refusal.

        Raises ``PlacementUnavailable``.
        """
        for need in self._needs:
            if state.uuid not in need.roots:
                return need.reason(wired=self._wired(need.group, state))
        try:
            try:
                return self._placed_from(offers, state) or self._placed(state)
            except Refused:
                if not self._gave_back():
                    raise
                return self._placed(state)
        except Refused as refused:
            self._refused += 1
            if self._refused == HOSTS_ASKED_ONE_BY_ONE:
                self._needs = self._needs_of_all_hosts()
            return refused.reason

    def _gave_back(self) -> bool:
        """Delete the server's allocation from an earlier pass, and return whether it had one.

        A rescheduled server would be blocked by its own allocation. Most servers have none, so this is checked only
        after the first refusal.
        """
        if not self._may_hold:
            return False
        self._may_hold = False
        holds = bool(self._client.allocations(self._spec.instance_uuid).by_provider)
        if holds:
            self._client.delete_allocations(self._spec.instance_uuid)
        return holds

    def expected(self, state: HostState, offers: Sequence[Offer]) -> Mapping[str, tuple[str, ...]]:
        """Return the device providers that ``place`` will try first, by requester. Sends no request."""
        shares = Shares()
        if offers:
            with suppress(Refused):
                self._share_devices(state, *self._offered(offers), shares)
        return shares.providers

    def _offered(self, offers: Sequence[Offer]) -> tuple[dict[str, list[str]], dict[str, int]]:
        """Return the eligible providers by requester, and the free devices by provider."""
        eligible = {
            group.requester_id: [offer.provider for offer in offers if offer.serves(group)] for group in self._suffixed
        }
        return eligible, {offer.provider: offer.free for offer in offers}

    def _placed_from(self, offers: Sequence[Offer], state: HostState) -> Selection | None:
        """Allocate devices without a query. Return None if only Placement can decide, or can explain a refusal."""
        if not offers or self._others:
            return None
        for _ in range(TRIES):
            try:
                shares = self._shared(state, *self._offered(offers), loose_first=False)
                self._record(shares)
            except Refused:
                break
            except PlacementConflict as conflict:
                remaining = [offer for offer in offers if offer.provider not in conflict.message]
                if len(remaining) == len(offers):
                    break
                offers = remaining
            else:
                return Selection(state.host, state.compute_node_id, state.generation, shares.providers)
        return None

    def _placed(self, state: HostState) -> Selection:
        free: dict[str, int] = {}
        for attempt in range(1, TRIES + 1):
            shares = self._shares(state, free)
            try:
                self._record(shares)
            except PlacementConflict as conflict:
                logger.info(
                    "[%s] [instance: %s] Host %s: %s",
                    self._context.request_id,
                    self._spec.instance_uuid,
                    state.host,
                    conflict,
                )
                # Give up if there is no other provider to try, the root provider is full, or the attempts are used up.
                if not self._spec.groups or state.uuid in conflict.message or attempt == TRIES:
                    cards = {card.provider: card.name for card in self._cards(state) if card.provider}
                    raise Refused(reasons.no_room(conflict, cards)) from conflict
                of_devices = self._free(provider for provider in shares.amounts if provider != state.uuid)
                free.update({provider: min(classes.values(), default=0) for provider, classes in of_devices.items()})
            else:
                return Selection(state.host, state.compute_node_id, state.generation, shares.providers)
        raise AssertionError("the last attempt returns or raises")

    def _record(self, shares: Shares) -> None:
        if self._write:
            self._client.replace_allocations(
                self._spec.instance_uuid,
                {provider: dict(amounts) for provider, amounts in shares.amounts.items()},
                self._spec.project_id,
                self._context.user,
            )

    def _shares(self, state: HostState, free: Mapping[str, int]) -> Shares:
        """Choose the providers.

        ``free`` caps the providers where Placement has fewer free devices than the database.
        """
        eligible = self._eligible(state)
        try:
            return self._shared(state, eligible, free, loose_first=False)
        except Refused:
            if not self._others or self._loose is None:
                raise
            # retry in the other order: a suffixed group may have taken the unsuffixed group's only provider
            with suppress(Refused):
                return self._shared(state, eligible, free, loose_first=True)
            raise

    def _shared(
        self, state: HostState, eligible: Mapping[str, Sequence[str]], free: Mapping[str, int], *, loose_first: bool
    ) -> Shares:
        shares = Shares()
        shares.amounts[state.uuid] = Counter(self._sizes.resources)
        self._share_devices(state, eligible, free, shares)
        if not loose_first:
            self._share_others(state, eligible, shares)
        if self._loose is not None:
            self._share_loose(self._loose, state, shares)
        if loose_first:
            self._share_others(state, eligible, shares)
        return shares

    # --- eligible providers ---

    def _eligible(self, state: HostState) -> dict[str, tuple[str, ...]]:
        """Return the host's eligible providers for each suffixed group, by requester ID.

        One request per distinct group.
        """
        found: dict[Hashable, tuple[str, ...]] = {}
        for group in self._suffixed:
            if _kind(group) not in found:
                found[_kind(group)] = self._ask(self._below(group, state.uuid), state)
        return {group.requester_id: found[_kind(group)] for group in self._suffixed}

    def _below(self, group: RequestGroup, root: str) -> RequestGroup:
        """Remove from ``member_of`` the aggregates that the host is in. Raises ``Refused`` if one of them is forbidden.

        A root provider's aggregates apply to its whole tree, as they do for allocation candidates.
        """
        if not group.member_of and not group.outside_of:
            return group
        if root not in self._aggregates:
            self._aggregates[root] = self._client.aggregates(root)
        unwanted = group.outside_of & self._aggregates[root]
        if unwanted:
            raise Refused(
                reasons.of_host(f"the host is in aggregate {', '.join(sorted(unwanted))}, which the flavor forbids")
            )
        return replace(group, member_of=group.member_of - self._aggregates[root])

    def _ask(self, group: RequestGroup, state: HostState) -> tuple[str, ...]:
        found = self._found(group, state)
        if not found:
            raise self._none_free(group, state)
        return found

    def _none_free(self, group: RequestGroup, state: HostState) -> Refused:
        cards = self._cards(state)
        of_profile = group.requester_id.startswith("device_profile")
        if DEFAULT_CLASS in group.resources and not (cards or of_profile or self._cards is no_cards):
            return Refused(reasons.no_vgpu_type(group))
        rooms = rooms_of(self._client, cards, [group])
        request = self._request_of.get(group.requester_id)
        if request is None:
            return Refused(reasons.none_free(group, rooms))
        reserved, wired = self._reserved(request, group, state), self._wired(group, state)
        return Refused(reasons.none_free(group, rooms, request.alias_name, reserved, wired))

    def _wired(self, group: RequestGroup, state: HostState) -> str:
        request = self._request_of.get(group.requester_id)
        return left_to_ports(request, state.pools or ()) if request else ""

    def _reserved(self, request: PciRequest, group: RequestGroup, state: HostState) -> int:
        """Count the reserved inventory of the first few providers that have matching free devices in the database."""
        pools = [pool for pool in state.pools or () if pool.rp_uuid and has_properties(pool, request)]
        count = 0
        for provider in list(dict.fromkeys(str(pool.rp_uuid) for pool in pools))[:MOST_ASKED_ABOUT]:
            try:
                _, inventories = self._client.inventories(provider)
            except PlacementRefused:
                continue  # the provider was deleted meanwhile
            count += sum(inventories[name]["reserved"] for name in group.resources if name in inventories)
        return count

    def _found(self, group: RequestGroup, state: HostState) -> tuple[str, ...]:
        try:
            return self._client.eligible(group, state.uuid)
        except PlacementUnknownName as error:
            raise Refused(reasons.unknown(error, self._wired(group, state))) from error

    def _needs_of_all_hosts(self) -> tuple[_Need, ...]:
        """Find the hosts that can serve each distinct group, and the server's CPU, memory and disk.

        One request each.
        """
        wanted = [self._sizes, *self._suffixed]
        if self._loose is not None:
            wanted += [
                replace(without_accelerators(self._loose), resources={name: 1}, required=frozenset())
                for name in self._loose.resources
            ]
        # Either the host or one of its providers may be in an aggregate, so aggregates are checked per host later.
        wanted = [replace(group, member_of=frozenset(), outside_of=frozenset()) for group in wanted]
        needs = []
        for group in {_kind(group): group for group in wanted}.values():
            try:
                found = self._client.eligible_providers(group, None)
            except PlacementUnknownName as error:
                needs.append(_Need(group, cache(partial(reasons.unknown, error)), frozenset()))
            else:
                request = self._request_of.get(group.requester_id)
                reason = cache(partial(reasons.none_free, group, alias=request.alias_name if request else None))
                needs.append(_Need(group, reason, frozenset(provider.root_uuid for provider in found)))
        return tuple(needs)

    def _free(self, providers: Iterable[str]) -> dict[str, dict[str, int]]:
        """Return each provider's free amounts, by resource class."""
        found = {}
        for provider in providers:
            _, inventories = self._client.inventories(provider)
            used = self._client.usages(provider)
            found[provider] = {
                name: max(0, int((entry["total"] - entry["reserved"]) * entry["allocation_ratio"]) - used.get(name, 0))
                for name, entry in inventories.items()
            }
        return found

    def _left(self, providers: Iterable[str], shares: Shares) -> dict[str, dict[str, int]]:
        """Return each provider's free amounts after ``shares`` are subtracted."""
        return {
            provider: {name: amount - shares.amounts.get(provider, Counter())[name] for name, amount in classes.items()}
            for provider, classes in self._free(providers).items()
        }

    # --- choice of providers ---

    def _share_devices(
        self, state: HostState, eligible: Mapping[str, Sequence[str]], free: Mapping[str, int], shares: Shares
    ) -> None:
        """Choose PCI devices from the eligible providers, for all requests together and within their NUMA policies."""
        bound = {request_id: groups for request_id, groups in self._devices.items() if groups}
        if not bound:
            return
        allowed = {request_id: frozenset(eligible[groups[0].requester_id]) for request_id, groups in bound.items()}
        fit = partial(
            fit_server,
            state.numa,
            self._spec.numa_topology,
            requests=self._spec.pci_requests,
            providers=ProviderChoice(allowed=allowed, apart=self._apart),
            limits=numa_limits(state, self._spec),
            packing=self._packing,
        )
        answer = fit_keeping(_capped(state.pools or (), free), self._owned, fit)
        if isinstance(answer, Refusal):
            raise Refused(merged(answer.reasons))
        for request_id, groups in bound.items():
            providers = [str(take.pool.rp_uuid) for take in answer.choice.takes[request_id] for _ in range(take.count)]
            for group, provider in zip(groups, providers, strict=True):
                shares.take(group.requester_id, provider, group.resources)
        for pool in (take.pool for takes in answer.choice.extras.values() for take in takes):
            if pool.rp_uuid is not None:
                name = resource_class_name(pool.resource_class, pool.vendor_id, pool.product_id)
                shares.amounts.setdefault(pool.rp_uuid, Counter())[name] += 1

    def _share_others(self, state: HostState, eligible: Mapping[str, Sequence[str]], shares: Shares) -> None:
        """Serve the suffixed groups that are not PCI requests, preferring what the server already holds."""
        groups = self._others
        choices = [eligible[group.requester_id] for group in groups]
        held = surplus(self._held, shares.amounts)
        if held and (stay := kept([group.resources for group in groups], choices, held, apart=self._apart)):
            attempt = shares.copy()
            for at, provider in stay.items():
                attempt.take(groups[at].requester_id, provider, groups[at].resources)
            with suppress(Refused):
                self._spread(state, [group for at, group in enumerate(groups) if at not in stay], eligible, attempt)
                shares.amounts, shares.providers = attempt.amounts, attempt.providers
                return
        self._spread(state, groups, eligible, shares)

    def _spread(
        self, state: HostState, groups: Sequence[RequestGroup], eligible: Mapping[str, Sequence[str]], shares: Shares
    ) -> None:
        """Give each group a provider of its own if there are enough, else let groups share one."""
        if not groups:
            return
        taken = {provider for providers in shares.providers.values() for provider in providers}
        choices = [eligible[group.requester_id] for group in groups]
        places = {provider: 1 for choice in choices for provider in choice if provider not in taken}
        found = assigned(choices, places)
        if found is None and not self._apart:
            free = self._left(dict.fromkeys(provider for choice in choices for provider in choice), shares)
            found = packed([group.resources for group in groups], choices, free)
        if found is None:
            rooms = rooms_of(self._client, self._cards(state), groups)
            raise Refused(reasons.too_few(groups, len(places), rooms, apart=self._apart))
        for group, provider in zip(groups, found, strict=True):
            shares.take(group.requester_id, provider, group.resources)

    def _share_loose(self, group: RequestGroup, state: HostState, shares: Shares) -> None:
        """Serve the unsuffixed group. Each class may come from one provider of the tree or from several.

        Its required traits may be on the root provider or on the providers that serve it.
        """
        outside = sorted(self._below(group, state.uuid).member_of)
        if outside:
            raise Refused(reasons.of_host(f"the host is not in aggregate {', '.join(outside)}"))
        group = replace(group, member_of=frozenset())
        if group.required or group.forbidden:
            _, traits = self._client.traits(state.uuid)
            unwanted = sorted(group.forbidden & traits)
            missing = group.required - traits
            if unwanted or (missing and not group.resources):
                text = f"the host has the trait {', '.join(unwanted)}, which the flavor forbids"
                if not unwanted:
                    text = f"the host lacks the trait {', '.join(sorted(missing))}"
                raise Refused(
                    Reason(
                        "placement.traits", text, hint=f"openstack resource provider trait list UUID{reasons.OF_HOST}"
                    )
                )
            group = replace(group, required=missing)
        self._share_classes(without_accelerators(group), state, shares)

    def _share_classes(self, group: RequestGroup, state: HostState, shares: Shares) -> None:
        """Serve each class of the unsuffixed group.

        Placement needs the required traits on only one of the group's providers, so try requiring them for each class
        in turn.
        """
        first: Refused | None = None
        for bearer in sorted(group.resources):
            attempt = shares.copy()
            try:
                for name, amount in sorted(group.resources.items()):
                    required = group.required if name == bearer else frozenset[str]()
                    parts = self._keep_or_split(replace(group, required=required), name, amount, state, attempt)
                    for provider, part in parts.items():
                        attempt.take(group.requester_id, provider, {name: part})
            except Refused as refused:
                first = first or refused
                if not group.required:
                    break
            else:
                shares.amounts, shares.providers = attempt.amounts, attempt.providers
                return
        if first is not None:
            raise first

    def _keep_or_split(
        self, group: RequestGroup, name: str, amount: int, state: HostState, shares: Shares
    ) -> dict[str, int]:
        """Take the amount from what the server already holds, and the rest from the same provider if it has enough."""
        held = {provider: has[name] for provider, has in surplus(self._held, shares.amounts).items() if name in has}
        usable = self._found(replace(group, resources={name: 1}), state) if held else ()
        own = {provider: count for provider, count in held.items() if provider in usable}
        if not own:
            return self._split(group, name, amount, state, shares)
        if parts := split(amount, own):
            return parts
        rest, attempt = amount - sum(own.values()), shares.copy()
        for provider, count in own.items():
            attempt.take(group.requester_id, provider, {name: count})
        beside = next((provider for provider, left in self._left(own, attempt).items() if left[name] >= rest), None)
        more = {beside: rest} if beside else self._split(group, name, rest, state, attempt)
        return dict(Counter(own) + Counter(more))

    def _split(self, group: RequestGroup, name: str, amount: int, state: HostState, shares: Shares) -> dict[str, int]:
        wanted = replace(group, resources={name: amount})
        whole = self._found(wanted, state)
        untouched = next((provider for provider in whole if name not in shares.amounts.get(provider, ())), None)
        if untouched is not None:
            return {untouched: amount}
        left = self._left(self._ask(replace(group, resources={name: 1}), state), shares)
        parts = split(amount, {provider: classes.get(name, 0) for provider, classes in left.items()})
        if parts is None:
            raise self._none_free(wanted, state)
        return parts


def _kind(group: RequestGroup) -> Hashable:
    """Return a key that is equal for groups with the same eligible providers."""
    return frozenset(group.resources.items()), group.required, group.forbidden, group.member_of, group.outside_of


def _capped(pools: Sequence[Pool], free: Mapping[str, int]) -> list[Pool]:
    capped = [
        replace(pool, count=min(pool.count, free[pool.rp_uuid])) if pool.rp_uuid and pool.rp_uuid in free else pool
        for pool in pools
    ]
    return [pool for pool in capped if pool.count > 0]
