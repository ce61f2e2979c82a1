"""The rules that narrow a request's candidate devices."""

from __future__ import annotations

from collections import Counter
from collections.abc import Iterable, Mapping, Sequence
from dataclasses import dataclass, field, replace

from jetbridge.pci.device import VIRTUAL, DeviceType
from jetbridge.pci.parsing import lenient_bool
from jetbridge.pci.pool import Pool
from jetbridge.pci.request import NumaPolicy, PciRequest, Properties

NOT_COMPARED = frozenset({"resource_class", "traits", "rp_uuid", "rp_uuids"})
"""Properties that only Placement evaluates. They are not matched against pools."""

EXPLICIT_TYPES = frozenset({DeviceType.PF, DeviceType.VDPA})
"""Types that a request must name explicitly: a PF blocks all its VFs, and a vDPA device is not a plain PCI device."""

POOL_ATTRIBUTES = frozenset({"vendor_id", "product_id", "numa_node", "dev_type", "address", "parent_ifname"})


@dataclass(frozen=True)
class AffinityCells:
    """The host NUMA nodes chosen for a guest, and the socket of every host node (None if unknown)."""

    chosen: frozenset[int]
    sockets: Mapping[int, int | None] = field(default_factory=dict)


@dataclass(frozen=True, slots=True)
class Candidate:
    """``count`` devices of a pool that are still eligible. ``index`` is the pool's position in the input of ``fit``."""

    index: int
    pool: Pool
    count: int


Candidates = Sequence[Candidate]


@dataclass(frozen=True)
class FitContext:
    """A request and the context in which it is fitted.

    ``cells`` are the guest's NUMA nodes. ``providers`` are those chosen for the request (empty: unrestricted), and
    ``allowed`` those that it may choose from (None: any). With ``apart``, each provider supplies at most one device.

    By pool index, ``left`` counts the remaining devices, ``takers`` names the server's earlier requests that took from
    the pool, and ``blockers`` those that blocked it by taking a relative.
    """

    request: PciRequest
    cells: AffinityCells | None
    providers: Sequence[str]
    left: Sequence[int]
    takers: Mapping[int, frozenset[str]]
    blockers: Mapping[int, frozenset[str]]
    allowed: frozenset[str] | None = None
    apart: bool = False


def total(candidates: Candidates) -> int:
    return sum([candidate.count for candidate in candidates])


def mismatches(pool: Pool, properties: Properties, *, from_port: bool) -> list[str]:
    """Return the names of the properties that the pool does not match, ignoring case.

    A port on a network without a physical network requests None, which matches only pools that carry the key. Otherwise
    it would take any untagged VF, even that of a GPU.
    """
    wrong = []
    for name, wanted in properties.items():
        if name in NOT_COMPARED:
            continue
        missing = from_port and name == "physical_network" and name not in pool.tags
        value = pool_value(pool, name)
        if missing or (wanted != value and _lowercase(wanted) != _lowercase(value)):
            wrong.append(name)
    return wrong


def pool_value(pool: Pool, name: str) -> str | None:
    """Return the pool's value of a property, or None if it has none."""
    value = getattr(pool, name) if name in POOL_ATTRIBUTES else pool.tags.get(name)
    return None if value is None else str(value)


def with_properties(situation: FitContext, candidates: Candidates) -> Candidates:
    return [candidate for candidate in candidates if has_properties(candidate.pool, situation.request)]


def has_properties(pool: Pool, request: PciRequest) -> bool:
    """Return whether the pool matches any alternative of the request."""
    return any(not mismatches(pool, properties, from_port=request.from_port) for properties in request.spec)


def could_serve(pool: Pool, request: PciRequest) -> bool:
    """Return whether the pool suits the request, ignoring other requests and NUMA affinity."""
    return (
        (pool.dev_type not in EXPLICIT_TYPES or _names_type(request, pool.dev_type))
        and (not lenient_bool(pool.tags.get("remote_managed")) or _names_remote_managed(request))
        and pool.kept_for in (None, request.project_id)
        and has_properties(pool, request)
    )


def without_others_drives(situation: FitContext, candidates: Candidates) -> Candidates:
    return [candidate for candidate in candidates if candidate.pool.kept_for in (None, situation.request.project_id)]


def without_unasked_pfs(situation: FitContext, candidates: Candidates) -> Candidates:
    return _without_type(DeviceType.PF, situation, candidates)


def without_unasked_vdpa(situation: FitContext, candidates: Candidates) -> Candidates:
    return _without_type(DeviceType.VDPA, situation, candidates)


def without_unasked_remote_managed(situation: FitContext, candidates: Candidates) -> Candidates:
    if _names_remote_managed(situation.request):
        return candidates
    return [candidate for candidate in candidates if not lenient_bool(candidate.pool.tags.get("remote_managed"))]


def left_over(situation: FitContext, candidates: Candidates) -> Candidates:
    """Keep the devices that the server's earlier requests neither took nor blocked."""
    kept = []
    for candidate in candidates:
        left = situation.left[candidate.index]
        if left > 0:
            kept.append(candidate if left == candidate.count else replace(candidate, count=left))
    return kept


def among_allowed(situation: FitContext, candidates: Candidates) -> Candidates:
    """Keep the devices that Placement could allocate.

    A provider with two pools is dropped: the claim receives only the provider, and could not identify the pool.
    """
    allowed = situation.allowed
    if allowed is None:
        return candidates
    usable_providers = allowed - ambiguous_providers([candidate.pool for candidate in candidates])
    usable = [candidate for candidate in candidates if candidate.pool.rp_uuid in usable_providers]
    return _at_most(usable, Counter(allowed)) if situation.apart else usable


def ambiguous_providers(pools: Iterable[Pool]) -> set[str | None]:
    """Return the providers with several of these pools. A project's used drives are as good as the card's clean ones."""
    kinds = Counter((pool.rp_uuid, pool.kept_for is None) for pool in pools)
    return {provider for (provider, _), count in kinds.items() if count > 1}


def _at_most(candidates: Candidates, limits: Mapping[str, int]) -> Candidates:
    """Keep the first devices of each provider, up to its limit."""
    left, kept = Counter(limits), []
    for candidate in candidates:
        provider = str(candidate.pool.rp_uuid)
        if count := min(candidate.count, left[provider]):
            left[provider] -= count
            kept.append(replace(candidate, count=count))
    return kept


def of_providers(situation: FitContext, candidates: Candidates) -> Candidates:
    """Keep exactly the devices that Placement allocated.

    Each provider must supply as many devices as it is listed times, or it is dropped. Nothing is kept if the list's
    length differs from the request's count, or if a provider has two pools.
    """
    if not situation.providers:
        return candidates
    wanted = Counter(situation.providers)
    listed = [candidate for candidate in candidates if candidate.pool.rp_uuid in wanted]
    if wanted.total() != situation.request.count or ambiguous_providers(each.pool for each in listed):
        return []
    free = Counter[str]()
    for candidate in listed:
        free[str(candidate.pool.rp_uuid)] += candidate.count
    return _at_most(listed, {provider: count for provider, count in wanted.items() if free[provider] >= count})


def without_conflicting_pfs(situation: FitContext, candidates: Candidates) -> Candidates:
    """Drop each PF whose VFs are candidates too. They exclude each other, and the VFs are at least as many."""
    with_vfs = {candidate.pool.address for candidate in candidates if candidate.pool.dev_type in VIRTUAL}
    return [
        candidate
        for candidate in candidates
        if candidate.pool.dev_type is not DeviceType.PF or candidate.pool.address not in with_vfs
    ]


def by_numa_policy(situation: FitContext, candidates: Candidates) -> Candidates:
    if situation.cells is None:
        return candidates
    return allowed_by(situation.request.policy, candidates, situation.cells, situation.request.count)


def allowed_by(policy: NumaPolicy, candidates: Candidates, cells: AffinityCells, wanted: int) -> Candidates:
    """Return the candidates that a NUMA policy allows, in order of preference."""
    affine = [candidate for candidate in candidates if candidate.pool.numa_node in cells.chosen]
    if policy is NumaPolicy.REQUIRED or total(affine) >= wanted:
        return affine
    if policy is NumaPolicy.SOCKET:
        nodes = socket_nodes(cells)
        return [candidate for candidate in candidates if candidate.pool.numa_node in nodes]
    allowed = cells.chosen | {None}
    acceptable = [candidate for candidate in candidates if candidate.pool.numa_node in allowed]
    if policy is NumaPolicy.LEGACY or total(acceptable) >= wanted:
        return acceptable
    return acceptable + [candidate for candidate in candidates if candidate.pool.numa_node not in allowed]


def nodes_for(policy: NumaPolicy, cells: AffinityCells) -> frozenset[int | None] | None:
    """Return the NUMA nodes whose devices the policy can allow, or None for any node."""
    if policy is NumaPolicy.PREFERRED:
        return None
    more: frozenset[int | None] = frozenset()
    if policy is NumaPolicy.SOCKET:
        more = frozenset(socket_nodes(cells))
    elif policy is NumaPolicy.LEGACY:
        more = frozenset({None})
    return cells.chosen | more


def is_far(situation: FitContext, candidate: Candidate) -> bool:
    """Return whether the device is known to be outside the guest's NUMA nodes.

    The ``preferred`` and ``socket`` policies allow such devices if there are too few local ones.
    """
    return situation.cells is not None and candidate.pool.numa_node not in situation.cells.chosen | {None}


def socket_nodes(cells: AffinityCells) -> frozenset[int]:
    """Return all host NUMA nodes on the guest's sockets, or none if the socket of any node is unknown."""
    if None in cells.sockets.values():
        return frozenset()
    sockets = {cells.sockets[cell] for cell in cells.chosen if cell in cells.sockets}
    return frozenset(node for node, socket in cells.sockets.items() if socket in sockets)


def _without_type(dev_type: DeviceType, situation: FitContext, candidates: Candidates) -> Candidates:
    if _names_type(situation.request, dev_type):
        return candidates
    return [candidate for candidate in candidates if candidate.pool.dev_type is not dev_type]


def _names_type(request: PciRequest, dev_type: DeviceType) -> bool:
    return any(properties.get("dev_type") == dev_type for properties in request.spec)


def _names_remote_managed(request: PciRequest) -> bool:
    return any(lenient_bool(properties.get("remote_managed")) for properties in request.spec)


def _lowercase(value: str | None) -> str | None:
    return None if value is None else value.lower()
