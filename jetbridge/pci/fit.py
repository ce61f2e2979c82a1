"""Fits PCI requests to pools and selects devices. Filters, dry runs and the claim all use it.

``pci/search.py`` decides whether the requests fit. If they do, ``pci/in_order.py`` gives each its best devices, and
``pci/pairing.py`` and ``pci/constraints.py`` refine that choice. If that leaves a request with too few, the server gets
the devices that the search found, improved request by request.
"""

from __future__ import annotations

from collections.abc import Collection, Hashable, Iterable, Sequence
from dataclasses import replace
from functools import cached_property, partial

from jetbridge.errors import PciDeviceRequestFailed
from jetbridge.pci import eligible, explain
from jetbridge.pci.choice import Choice, Fitter, PoolPick, Refusal
from jetbridge.pci.constraints import completed, constrained
from jetbridge.pci.device import VIRTUAL, PciDevice
from jetbridge.pci.eligible import AffinityCells
from jetbridge.pci.in_order import candidates_for, serve_in_order
from jetbridge.pci.matcher import PoolMatcher
from jetbridge.pci.pairing import paired, unpaired
from jetbridge.pci.pool import Level, Pool, is_free, pool_key
from jetbridge.pci.proximity import broken, described, distance
from jetbridge.pci.request import PciRequest, ProviderChoice
from jetbridge.pci.search import MAX_STEPS, GaveUp, Search

__all__ = [
    "GAVE_UP",
    "AffinityCells",
    "Choice",
    "DeviceFit",
    "PoolPick",
    "Refusal",
    "effect",
    "explained",
    "fit",
    "pick_devices",
    "refusal",
]

GAVE_UP = Refusal((explain.gave_up(MAX_STEPS),))


def fit(
    pools: Sequence[Pool],
    requests: Sequence[PciRequest],
    cells: AffinityCells | None = None,
    providers: ProviderChoice | None = None,
) -> Choice | Refusal:
    """Fit all requests to one host's pools together, without modifying the arguments.

    ``pools`` must be in ``pool_order``. ``cells`` is None if the guest has no NUMA topology; no NUMA policy then
    applies. Each provider chosen for a request must supply as many devices as it is listed times.

    It refuses only if no valid assignment exists, or with ``GAVE_UP``.
    """
    return DeviceFit(pools, requests, providers).fit(cells)


def refusal(pools: Sequence[Pool], requests: Sequence[PciRequest]) -> Refusal | None:
    """Return why ``fit`` would refuse the requests, or None. It is faster, because it selects no devices."""
    if len(requests) == 1 and _clearly_fits(pools, requests[0]):
        return None
    if len(requests) > 1 or any(pool.wiring for pool in pools):
        return DeviceFit(pools, requests, None).refusal(None)
    candidates = candidates_for(pools, requests[0]) if requests else ()
    return candidates if isinstance(candidates, Refusal) else None


class DeviceFit:
    """One server's requests on one host, to be fitted for any choice of NUMA nodes. All share one bound."""

    def __init__(self, pools: Sequence[Pool], requests: Sequence[PciRequest], providers: ProviderChoice | None) -> None:
        self._pools = pools
        self._requests = requests
        self._providers = providers or ProviderChoice()
        self._groups = _identical_groups(requests, self._providers)
        self._merged = [_merged(group) for group in self._groups]
        self._is_wired = any(pool.wiring for pool in pools)
        # Nothing competes with a single request for independent devices, so serving it is exact.
        can_conflict = self._is_wired or len(self._merged) > 1
        self._needs_search = can_conflict and all(request.count > 0 for request in requests)

    @cached_property
    def search(self) -> Search:
        return Search(self._pools, self._merged, self._providers)

    def fit(self, cells: AffinityCells | None) -> Choice | Refusal:
        if not self._needs_search:
            return self._preferred(cells)
        try:
            return self.choose(cells) or self._any_in_order(cells)
        except GaveUp:
            return GAVE_UP

    def choose(self, cells: AffinityCells | None) -> Choice | None:
        """Return the devices, or None without working out a reason. Raises ``GaveUp``."""
        if not self._needs_search:
            return _choice_or_none(self._preferred(cells))
        try:
            valid = self.search.find(cells)
        except GaveUp:
            if (valid := self._valid_in_order(cells)) is None:
                raise
        if valid is None:
            return None
        self.search.renew_steps()
        return _choice_or_none(self._preferred(cells)) or self._improved(valid, cells)

    def refusal(self, cells: AffinityCells | None) -> Refusal | None:
        """Return why ``fit`` would refuse, or None, without choosing the best devices."""
        try:
            if self._needs_search and self.search.find(cells):
                return None
            result = self._any_in_order(cells)
        except GaveUp:
            result = self.fit(cells)
        return result if isinstance(result, Refusal) else None

    def _valid_in_order(self, cells: AffinityCells | None) -> Choice | None:
        """Serve the requests once in their own order. Return the devices as the search does, if they are valid."""
        result = serve_in_order(self._pools, self._merged, cells, self._providers)
        return result if isinstance(result, Choice) and isinstance(completed(result, self._pools), Choice) else None

    def _any_in_order(self, cells: AffinityCells | None) -> Choice | Refusal:
        """Serve the requests as quickly as possible, to see which rule stops them."""
        result = serve_in_order(self._pools, self._requests, cells, self._providers, by_proximity=False)
        return completed(result, self._pools) if isinstance(result, Choice) else result

    def _preferred(self, cells: AffinityCells | None) -> Choice | Refusal:
        """Serve the requests in their own order, each with its best devices."""
        in_order = partial(self._in_order, cells=cells)

        def with_pairing(pools: Sequence[Pool]) -> Choice | Refusal:
            result = in_order(pools)
            return self._paired(result, pools, in_order, cells) if isinstance(result, Choice) else result

        if self._is_wired:
            return constrained(self._pools, with_pairing, partial(_cost, cells=cells))
        return with_pairing(self._pools)

    def _in_order(self, pools: Sequence[Pool], cells: AffinityCells | None) -> Choice | Refusal:
        if len(self._merged) < len(self._requests):
            result = serve_in_order(pools, self._merged, cells, self._providers)
            if isinstance(result, Choice):
                return _distributed(result, self._groups)
        return serve_in_order(pools, self._requests, cells, self._providers)

    def _paired(self, choice: Choice, pools: Sequence[Pool], refit: Fitter, cells: AffinityCells | None) -> Choice:
        if len(self._requests) < 2 or not unpaired(choice):
            return choice
        matcher = PoolMatcher(self._requests, self._providers)
        return paired(choice, [pool for pool in pools if matcher.users(pool)], refit, partial(_cost, cells=cells))

    def _improved(self, valid: Choice, cells: AffinityCells | None) -> Choice:
        """Give each request the best devices that the others leave, if those are valid too. Then add the extras."""
        for request in self._merged:
            others = Choice({key: takes for key, takes in valid.takes.items() if key != request.request_id})
            best = serve_in_order(self._pools, [request], cells, self._providers, taken=others.taken)
            if isinstance(best, Choice):
                variant = Choice({**valid.takes, **best.takes})
                valid = variant if isinstance(completed(variant, self._pools), Choice) else valid
        paired_choice = self._paired(valid, self._pools, partial(self._search_among, cells=cells), cells)
        result = completed(_distributed(paired_choice, self._groups), self._pools)
        assert isinstance(result, Choice), result
        return result

    def _search_among(self, usable: Sequence[Pool], cells: AffinityCells | None) -> Choice | Refusal:
        """Search among some of the pools that the requests match. The others can still come as extras."""
        matcher = PoolMatcher(self._requests, self._providers)
        unusable = [pool for pool in self._pools if not matcher.users(pool)]
        try:
            return Search([*usable, *unusable], self._merged, self._providers).find(cells) or Refusal(())
        except GaveUp:
            return GAVE_UP


def _choice_or_none(result: Choice | Refusal) -> Choice | None:
    return result if isinstance(result, Choice) else None


def _cost(choice: Choice, cells: AffinityCells | None) -> tuple[int, ...]:
    """Return a sort key for a choice. The guest's NUMA nodes count most, then NVLink, then shared PCIe switches."""
    taken = [take for takes in choice.takes.values() for take in takes]
    far = 0 if cells is None else sum(take.count for take in taken if take.pool.numa_node not in cells.chosen)
    fabrics = [fabric for take in taken if (fabric := take.pool.places.get(Level.FABRIC))]
    return far, len(set(fabrics)) - len(fabrics), unpaired(choice)


def _identical_groups(requests: Sequence[PciRequest], providers: ProviderChoice) -> list[list[PciRequest]]:
    """Group identical single-device requests, such as a server's ports on one network. Other requests stay alone.

    Fitted as one request, a group gets devices that are close together, and its internal order does not matter.
    """
    request_groups: dict[Hashable, list[PciRequest]] = {}
    for index, request in enumerate(requests):
        ungrouped = request.count != 1 or request.request_id in providers.by_request
        request_groups.setdefault(index if ungrouped else _request_key(request, providers), []).append(request)
    return list(request_groups.values())


def _merged(group: Sequence[PciRequest]) -> PciRequest:
    return group[0] if len(group) == 1 else replace(group[0], count=len(group))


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
