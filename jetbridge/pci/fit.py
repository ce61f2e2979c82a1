"""Fits PCI requests to pools and selects devices. Filters, dry runs and the claim all use it.

Requests are served in order, each through the same steps: properties, device types that must be named explicitly,
devices left by earlier requests, Placement's providers, PF-VF exclusion, and NUMA affinity. NUMA comes last, so that it
considers only devices that could really be taken.
"""

from __future__ import annotations

from collections.abc import Callable, Collection, Hashable, Iterable, Sequence
from dataclasses import dataclass, replace
from functools import partial
from itertools import chain, islice, permutations

from jetbridge.errors import PciDeviceRequestFailed
from jetbridge.pci import eligible, explain
from jetbridge.pci.choice import Choice, PoolPick, Refusal
from jetbridge.pci.choose import broken, choose, described, distance
from jetbridge.pci.constraints import constrained
from jetbridge.pci.device import VIRTUAL, DeviceType, PciDevice
from jetbridge.pci.eligible import AffinityCells, Candidate, Candidates, FitContext, total
from jetbridge.pci.matcher import PoolMatcher
from jetbridge.pci.pairing import paired, unpaired
from jetbridge.pci.pool import Level, Pool, is_free, pool_key, tag_count
from jetbridge.pci.request import PciRequest, ProviderChoice
from jetbridge.pci.supply import Supply
from jetbridge.reasons import Reason

__all__ = [
    "AffinityCells",
    "Choice",
    "PoolPick",
    "Refusal",
    "effect",
    "explained",
    "fit",
    "pick_devices",
    "refusal",
]


MAX_ORDERS = 24
"""The maximum number of request orders to try. It covers every permutation of up to four requests."""


def fit(
    pools: Sequence[Pool],
    requests: Sequence[PciRequest],
    cells: AffinityCells | None = None,
    providers: ProviderChoice | None = None,
) -> Choice | Refusal:
    """Fit all requests to one host's pools together, without modifying the arguments.

    ``pools`` must be in ``pool_order``. ``cells`` is None if the guest has no NUMA topology; no NUMA policy then
    applies. Each provider chosen for a request must supply as many devices as it is listed times.

    ``pci/choose.py`` selects among the eligible devices. If a later request is left with too few, it is moved to the
    front, and then other orders are tried. ``pci/pairing.py`` and ``pci/constraints.py`` refine the choice.
    """
    fit_together = partial(_fit_all, requests=requests, cells=cells, providers=providers)
    cost = partial(_cost, cells=cells)

    def fit_with_pairing(among: Sequence[Pool]) -> Choice | Refusal:
        result = fit_together(among)
        if len(requests) < 2 or isinstance(result, Refusal) or not unpaired(result):
            return result
        matcher = PoolMatcher(requests, providers)
        return paired(result, [pool for pool in among if matcher.users(pool)], fit_together, cost)

    return constrained(pools, fit_with_pairing, cost) if any(pool.wiring for pool in pools) else fit_with_pairing(pools)


def _cost(choice: Choice, cells: AffinityCells | None) -> tuple[int, ...]:
    """Return a sort key for a choice. The guest's NUMA nodes count most, then NVLink, then shared PCIe switches."""
    taken = [take for takes in choice.takes.values() for take in takes]
    far = 0 if cells is None else sum(take.count for take in taken if take.pool.numa_node not in cells.chosen)
    fabrics = [fabric for take in taken if (fabric := take.pool.places.get(Level.FABRIC))]
    return far, len(set(fabrics)) - len(fabrics), unpaired(choice)


def _fit_all(
    pools: Sequence[Pool],
    requests: Sequence[PciRequest],
    cells: AffinityCells | None = None,
    providers: ProviderChoice | None = None,
) -> Choice | Refusal:
    request_groups = _identical_groups(requests, providers)
    if len(request_groups) == len(requests):
        return _fit_in_any_order(pools, requests, cells, providers)
    result = _fit_in_any_order(
        pools,
        [replace(group[0], count=sum(each.count for each in group)) for group in request_groups],
        cells,
        providers,
    )
    if isinstance(result, Choice):
        return _distributed(result, request_groups)
    ungrouped = _attempt(pools, requests, cells, providers)  # names the one request that got too few
    return ungrouped if isinstance(ungrouped, Choice) else ungrouped.refusal


def _identical_groups(requests: Sequence[PciRequest], providers: ProviderChoice | None) -> list[list[PciRequest]]:
    """Group identical single-device requests, such as a server's ports on one network. Other requests stay alone.

    Fitted as one request, a group gets devices that are close together, and its internal order does not matter.
    """
    chosen_providers = {} if providers is None else providers.by_request
    request_groups: dict[Hashable, list[PciRequest]] = {}
    for index, request in enumerate(requests):
        ungrouped = request.count != 1 or request.request_id in chosen_providers
        request_groups.setdefault(index if ungrouped else _request_key(request, providers), []).append(request)
    return list(request_groups.values())


def _request_key(request: PciRequest, providers: ProviderChoice | None) -> Hashable:
    """Return a key that is equal for interchangeable requests."""
    choice = providers or ProviderChoice()
    return (
        request.count,
        request.policy,
        request.from_port,
        tuple(frozenset(properties.items()) for properties in request.spec),
        choice.by_request.get(request.request_id),
        choice.allowed.get(request.request_id),
    )


def _distributed(choice: Choice, request_groups: Sequence[Sequence[PciRequest]]) -> Choice:
    """Distribute the devices of each group of requests among its members."""
    takes: dict[str, tuple[PoolPick, ...]] = {}
    for team in request_groups:
        together = choice.takes[team[0].request_id]
        if len(team) == 1:
            takes[team[0].request_id] = together
        else:
            devices = [PoolPick(take.pool, 1) for take in together for _ in range(take.count)]
            takes |= {request.request_id: (device,) for request, device in zip(team, devices, strict=True)}
    return Choice(takes)


def _fit_in_any_order(
    pools: Sequence[Pool],
    requests: Sequence[PciRequest],
    cells: AffinityCells | None,
    providers: ProviderChoice | None,
) -> Choice | Refusal:
    first_attempt = _attempt(pools, requests, cells, providers)
    if isinstance(first_attempt, Choice):
        return first_attempt
    if not first_attempt.served:  # a request that fails when it is served first fails in every order
        return first_attempt.refusal
    last, order = first_attempt, tuple(range(len(requests)))
    supply = Supply(pools, requests, cells, providers or ProviderChoice())
    if supply.is_short_of(order):
        return first_attempt.refusal
    orders = islice(permutations(order), MAX_ORDERS)
    request_keys = [_request_key(request, providers) for request in requests]
    tried = {tuple(request_keys)}
    while last.served and len(tried) < MAX_ORDERS:
        if supply.is_short_of(order[: last.served + 1]):
            break
        failed_first = (order[last.served], *order[: last.served], *order[last.served + 1 :])
        next_order = next(
            (one for one in chain([failed_first], orders) if tuple(request_keys[index] for index in one) not in tried),
            None,
        )
        if next_order is None:
            break
        order = next_order
        tried.add(tuple(request_keys[index] for index in order))
        result = _attempt(pools, [requests[index] for index in order], cells, providers)
        if isinstance(result, Choice):
            return Choice({request.request_id: result.takes[request.request_id] for request in requests})
        last = result
    return first_attempt.refusal


def refusal(pools: Sequence[Pool], requests: Sequence[PciRequest]) -> Refusal | None:
    """Return why ``fit`` would refuse the requests, or None. For a single request, skip device selection if possible."""
    if len(requests) == 1 and _clearly_fits(pools, requests[0]):
        return None
    result: Choice | Candidates | Refusal
    if any(pool.wiring for pool in pools):
        result = fit(pools, requests)
    else:
        result = _candidates_for(pools, requests[0]) if len(requests) == 1 else _fit_all(pools, requests)
    return result if isinstance(result, Refusal) else None


def _clearly_fits(pools: Sequence[Pool], request: PciRequest) -> bool:
    """Check quickly that the request clearly fits, as on most hosts. VFs are ignored: they and their PF conflict."""
    usable = sum(
        [
            pool.count
            for pool in pools
            if pool.dev_type not in VIRTUAL and not pool.wiring and eligible.could_serve(pool, request)
        ]
    )
    return usable >= request.count > 0


def _candidates_for(
    pools: Sequence[Pool], request: PciRequest, cells: AffinityCells | None = None
) -> Candidates | Refusal:
    stock = _RemainingDevices(pools)
    return _eligible_candidates(FitContext(request, cells, (), stock.left, stock.takers, stock.blockers), stock.all)


def explained(requests: Sequence[PciRequest], choice: Choice) -> str:
    """Describe the devices that each request gets, and the groups that they share."""
    names = {request.request_id: explain.label(request) for request in requests}
    return "; ".join(
        f"{names[request_id]} gets {described([(take.pool, take.count) for take in takes])}"
        for request_id, takes in choice.takes.items()
    )


Effect = tuple[int, int, int, int]


def effect(
    pools: Sequence[Pool], requests: Sequence[PciRequest], choice: Choice, cells: Collection[int | None] | None
) -> Effect:
    """Measure the quality of a choice. Lower values are better.

    The values are: the devices not known to be on the guest's NUMA nodes ``cells`` (None if it has no topology); the
    sum of the distances within each alias, plus the unpaired devices; the whole groups of physical devices that become
    partly used; and the same for groups of VFs. Repeated single-device terms of an alias count as one request.
    """
    takes_by_request: dict[Hashable, list[tuple[Pool, int]]] = {}
    for request in requests:
        key = (request.alias_name, _request_key(request, None)) if request.count == 1 else request.request_id
        takes_by_request.setdefault(key, []).extend(
            (take.pool, take.count) for take in choice.takes[request.request_id]
        )
    multi_device_pools = [
        [pool for pool, _ in each] for each in takes_by_request.values() if sum(count for _, count in each) > 1
    ]
    taken = [take for each in takes_by_request.values() for take in each]
    far = 0 if cells is None else sum(count for pool, count in taken if pool.numa_node not in cells)
    unpaired_count = unpaired(choice) if len(requests) > 1 else 0
    return far, sum(distance(each) for each in multi_device_pools) + unpaired_count, *broken(pools, taken)


def pick_devices(
    devices: Iterable[PciDevice], choice: Choice, prefer: Collection[str] = ()
) -> dict[str, tuple[PciDevice, ...]]:
    """Return the devices for a choice, by request id. Within a pool, take ``prefer`` first, then the highest addresses.

    ``choice`` must have been made from ``pools_of`` the same devices; ``PciDeviceRequestFailed`` when a pool has too
    few.
    """
    members: dict[Hashable, list[PciDevice]] = {}
    for device in sorted(devices, key=lambda device: (device.address in prefer, device.address)):
        if is_free(device):
            members.setdefault(pool_key(device), []).append(device)
    picked: dict[str, tuple[PciDevice, ...]] = {}
    for request_id, takes in choice.takes.items():
        taken: list[PciDevice] = []
        for take in (*takes, *choice.extras.get(request_id, ())):
            group = members.get(pool_key(take.pool), [])
            if len(group) < take.count:
                raise PciDeviceRequestFailed(requests=request_id)
            taken += [group.pop() for _ in range(take.count)]
        picked[request_id] = tuple(taken)
    return picked


@dataclass(frozen=True)
class _FailedAttempt:
    """A failed attempt: the first ``served`` requests fitted, and the next one did not."""

    served: int
    refusal: Refusal


def _attempt(
    pools: Sequence[Pool],
    requests: Sequence[PciRequest],
    cells: AffinityCells | None,
    providers: ProviderChoice | None,
) -> Choice | _FailedAttempt:
    stock = _RemainingDevices(pools)
    takes: dict[str, tuple[PoolPick, ...]] = {}
    for number, request in enumerate(requests, start=1):
        situation = FitContext(
            request=request,
            cells=cells,
            providers=_providers_of(request, providers),
            left=stock.left,
            takers=stock.takers,
            blockers=stock.blockers,
            allowed=None if providers is None else providers.allowed.get(request.request_id),
            apart=providers is not None and providers.apart,
        )
        tiers = _tiers(situation, stock, requests[number:], providers or ProviderChoice())
        outcome = _serve(situation, stock, tiers)
        if isinstance(outcome, Refusal):
            return _FailedAttempt(number - 1, outcome)
        stock.take(outcome, explain.label(request), apart=situation.apart)
        taken = tuple(PoolPick(pool=candidate.pool, count=candidate.count) for candidate in outcome)
        takes[request.request_id] = takes.get(request.request_id, ()) + taken
    return Choice(takes=takes)


_NO_REQUESTS: frozenset[str] = frozenset()


class _RemainingDevices:
    """The remaining devices of each pool while requests are served in turn."""

    def __init__(self, pools: Sequence[Pool]) -> None:
        self.all = [Candidate(index, pool, pool.count) for index, pool in enumerate(pools)]
        self.left = [pool.count for pool in pools]
        self.takers: dict[int, frozenset[str]] = {}
        self.blockers: dict[int, frozenset[str]] = {}
        self._pfs: dict[str, list[int]] = {}
        self._vfs: dict[str, list[int]] = {}
        for index, pool in enumerate(pools):
            if pool.dev_type is DeviceType.PF:
                self._pfs.setdefault(pool.address, []).append(index)
            elif pool.dev_type in VIRTUAL:
                self._vfs.setdefault(pool.address, []).append(index)

    def take(self, taken: Candidates, label: str, *, apart: bool) -> None:
        for candidate in taken:
            self.left[candidate.index] -= candidate.count
            if apart and candidate.pool.rp_uuid is not None:
                self.left[candidate.index] = 0
            self.takers[candidate.index] = self.takers.get(candidate.index, _NO_REQUESTS) | {label}
            for relative in self.relatives(candidate.pool):
                self.left[relative] = 0
                self.blockers[relative] = self.blockers.get(relative, _NO_REQUESTS) | {label}

    def relatives(self, pool: Pool) -> list[int]:
        """Return the indexes of the pools that are blocked once a device of this pool is taken."""
        if pool.dev_type is DeviceType.PF:
            return self._vfs.get(pool.address, [])
        return self._pfs.get(pool.address, []) if pool.dev_type in VIRTUAL else []


_Keep = Callable[[FitContext, Candidates], Candidates]
_Explain = Callable[[FitContext, Candidates, Candidates], Reason]

STEPS: tuple[tuple[_Keep, _Explain], ...] = (
    (eligible.with_properties, explain.properties),
    (eligible.without_unasked_pfs, explain.pfs),
    (eligible.without_unasked_vdpa, explain.vdpa),
    (eligible.without_unasked_remote_managed, explain.remote_managed),
    (eligible.without_others_drives, explain.others_drives),
    (eligible.left_over, explain.taken),
    (eligible.among_allowed, explain.allowed),
    (eligible.of_providers, explain.providers),
    (eligible.without_conflicting_pfs, explain.dependency),
    (eligible.by_numa_policy, explain.numa),
)


_Tier = Callable[[Candidate], tuple[int, ...]]


def _tiers(
    situation: FitContext, stock: _RemainingDevices, later: Sequence[PciRequest], providers: ProviderChoice
) -> _Tier:
    """Return the sort key that outranks the closeness of devices to each other.

    It prefers devices on the guest's NUMA nodes, then those that no later request needs, then those that block the
    fewest relatives needed later, then those with the fewest tags.
    """

    def rivals(pool: Pool) -> int:
        """Count the later requests that could use the pool."""
        return sum(eligible.could_serve(pool, request) and providers.allows(request, pool.rp_uuid) for request in later)

    def tier(candidate: Candidate) -> tuple[int, ...]:
        blocked_for_later = (
            sum(rivals(stock.all[at].pool) * stock.left[at] for at in stock.relatives(candidate.pool)) if later else 0
        )
        return (
            eligible.is_far(situation, candidate),
            rivals(candidate.pool),
            blocked_for_later,
            tag_count(candidate.pool),
        )

    return tier


def _serve(situation: FitContext, stock: _RemainingDevices, tier: _Tier) -> list[Candidate] | Refusal:
    """Select the devices of one request, as candidates with the number to take."""
    kept = _eligible_candidates(situation, stock.all)
    if isinstance(kept, Refusal):
        return kept
    left = ((candidate.pool, stock.left[candidate.index]) for candidate in stock.all)
    return choose(kept, situation.request.count, tier, left)


def _eligible_candidates(situation: FitContext, candidates: Candidates) -> Candidates | Refusal:
    """Return the eligible devices, or a refusal if there are fewer than requested."""
    count = situation.request.count
    if count < 1:
        return Refusal(reasons=(explain.bad_count(situation.request),))
    earlier: list[Reason] = []
    before = total(candidates)
    for keep, why in STEPS:
        kept = keep(situation, candidates)
        if kept is candidates:
            continue
        after = total(kept)
        if after < count:
            return Refusal(reasons=(why(situation, candidates, kept), *earlier))
        # Do not report devices of other kinds: every host has some, and they would hide the real reason.
        if after < before and keep is not eligible.with_properties:
            earlier.append(why(situation, candidates, kept))
        candidates, before = kept, after
    return candidates


def _providers_of(request: PciRequest, providers: ProviderChoice | None) -> tuple[str, ...]:
    """Return the providers chosen for the request. Ports are not tracked in Placement, so they have none."""
    chosen = ProviderChoice() if providers is None or request.from_port else providers
    return chosen.by_request.get(request.request_id, ())
