"""Serves requests one after the other, each with the devices that are best for it.

Each goes through the same steps: properties, device types that must be named explicitly, devices left by earlier
requests, Placement's providers, PF-VF exclusion, and NUMA affinity. NUMA comes last, so that it considers only devices
that could really be taken. The step that leaves too few gives the reason of a refusal.
"""

from __future__ import annotations

from collections.abc import Callable, Iterable, Sequence

from jetbridge.pci import eligible, explain
from jetbridge.pci.choice import Choice, PoolPick, Refusal
from jetbridge.pci.device import VIRTUAL, DeviceType
from jetbridge.pci.eligible import AffinityCells, Candidate, Candidates, FitContext, total
from jetbridge.pci.matcher import PoolMatcher
from jetbridge.pci.pool import Pool, tag_count
from jetbridge.pci.proximity import choose, take_first
from jetbridge.pci.request import PciRequest, ProviderChoice
from jetbridge.reasons import Reason


def serve_in_order(
    pools: Sequence[Pool],
    requests: Sequence[PciRequest],
    cells: AffinityCells | None,
    providers: ProviderChoice,
    *,
    taken: Iterable[PoolPick] = (),
    by_proximity: bool = True,
) -> Choice | Refusal:
    """Serve the requests from the devices that are not ``taken``. IOMMU groups, cards and partitions are ignored.

    Without ``by_proximity``, a request takes the first of its best devices. That is faster, and enough to find a reason.
    """
    stock = _RemainingDevices(pools)
    for pick in taken:
        stock.take([Candidate(pools.index(pick.pool), pick.pool, pick.count)], "", apart=providers.apart)
    rivals = _Rivals(pools, requests, providers)
    takes: dict[str, tuple[PoolPick, ...]] = {}
    for number, request in enumerate(requests):
        situation = stock.situation(request, cells, providers)
        kept = _eligible_candidates(situation, stock.all)
        if isinstance(kept, Refusal):
            return kept
        tier = _tiers(situation, stock, rivals.after(number))
        if by_proximity:
            selected = choose(kept, request.count, tier, zip(pools, stock.left, strict=True))
        else:
            selected = take_first(sorted(kept, key=tier), request.count)
        stock.take(selected, explain.label(request), apart=providers.apart)
        picks = tuple(PoolPick(candidate.pool, candidate.count) for candidate in selected)
        takes[request.request_id] = takes.get(request.request_id, ()) + picks
    return Choice(takes)


def candidates_for(
    pools: Sequence[Pool], request: PciRequest, cells: AffinityCells | None = None
) -> Candidates | Refusal:
    """Return the devices that could serve the request on its own."""
    stock = _RemainingDevices(pools)
    return _eligible_candidates(stock.situation(request, cells, ProviderChoice()), stock.all)


class _Rivals:
    """Knows which requests could use each pool."""

    def __init__(self, pools: Sequence[Pool], requests: Sequence[PciRequest], providers: ProviderChoice) -> None:
        self._users = [0] * len(pools)
        if len(requests) > 1:
            matcher = PoolMatcher(requests, providers)
            self._users = [sum(1 << index for index in matcher.users(pool)) for pool in pools]

    def after(self, number: int) -> list[int]:
        """Count, for each pool, the requests after this one that could use it."""
        return [(users >> (number + 1)).bit_count() for users in self._users]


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

    def situation(self, request: PciRequest, cells: AffinityCells | None, providers: ProviderChoice) -> FitContext:
        return FitContext(
            request=request,
            cells=cells,
            providers=providers.chosen_for(request),
            left=self.left,
            takers=self.takers,
            blockers=self.blockers,
            allowed=providers.allowed.get(request.request_id),
            apart=providers.apart,
        )

    def take(self, taken: Candidates, label: str, *, apart: bool) -> None:
        for candidate in taken:
            self.left[candidate.index] -= candidate.count
            self.takers[candidate.index] = self.takers.get(candidate.index, _NO_REQUESTS) | {label}
            if apart and candidate.pool.rp_uuid is not None:
                self._close_provider(candidate.pool.rp_uuid, label)
            for relative in self.relatives(candidate.pool):
                self.left[relative] = 0
                self.blockers[relative] = self.blockers.get(relative, _NO_REQUESTS) | {label}

    def _close_provider(self, provider: str, label: str) -> None:
        for candidate in self.all:
            if candidate.pool.rp_uuid == provider:
                self.left[candidate.index] = 0
                self.takers[candidate.index] = self.takers.get(candidate.index, _NO_REQUESTS) | {label}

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


def _tiers(
    situation: FitContext, stock: _RemainingDevices, rivals: Sequence[int]
) -> Callable[[Candidate], tuple[int, ...]]:
    """Return the sort key that outranks the closeness of devices to each other.

    It prefers devices on the guest's NUMA nodes, then those that no later request needs, then those that block the
    fewest relatives needed later, then those with the fewest tags. ``rivals`` counts each pool's later requests.
    """

    def tier(candidate: Candidate) -> tuple[int, ...]:
        blocked_for_later = sum([rivals[index] * stock.left[index] for index in stock.relatives(candidate.pool)])
        is_far = eligible.is_far(situation, candidate)
        return is_far, rivals[candidate.index], blocked_for_later, tag_count(candidate.pool)

    return tier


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
