"""Corrects the verdicts on hosts that would have the requested devices, had they not lost a card. Pure.

The filters name the first thing that ran out. That is often the memory of the server that still holds the lost card.
"""

from __future__ import annotations

from collections.abc import Collection, Iterable, Iterator
from dataclasses import replace

from jetbridge.model.host_state import LOST, HostState
from jetbridge.model.request_spec import RequestSpec
from jetbridge.model.verdict import VerdictGroup
from jetbridge.reasons import LOST_CARD, Reason
from jetbridge.scheduler.devices import DeviceMatcher
from jetbridge.scheduler.filters.devices import DeviceFilter, PciPassthroughFilter
from jetbridge.scheduler.filters.host import ResourceFilter
from jetbridge.sentences.message import for_admins, own

_REASON = Reason(
    LOST_CARD,
    own("a card that the server needs is missing or does not respond"),
    hint=for_admins("an admin finds it with `jetbridge devices health`"),
)
_COUNTING_FILTERS = (ResourceFilter.name, PciPassthroughFilter.name, DeviceFilter.name)


def lacks_lost_card(state: HostState, spec: RequestSpec, lost: Collection[tuple[int, str]]) -> bool:
    """Return whether the host has enough devices for the request, free or not, only with its ``lost`` cards."""
    remaining = replace(
        state,
        pools=(),
        installed=tuple(pool for pool in state.installed if (state.compute_node_id, pool.address) not in lost),
        inventories=tuple(each for each in state.inventories if each.withheld != LOST),
    )
    matcher = DeviceMatcher(spec)
    return matcher.matching(remaining).total < matcher.requested <= matcher.matching(state).total


def corrected(groups: Iterable[VerdictGroup], hosts: Collection[str], spec: RequestSpec) -> Iterator[VerdictGroup]:
    """Move the ``hosts`` that lack a lost card into a group of their own."""
    moved: list[str] = []
    for group in groups:
        named = [name for name in group.hosts if name in hosts and group.filter in _COUNTING_FILTERS]
        moved += named
        if rest := group.host_count - len(named):
            yield replace(group, host_count=rest, hosts=tuple(name for name in group.hosts if name not in named))
    if moved:
        name = PciPassthroughFilter.name if spec.pci_requests else DeviceFilter.name
        yield VerdictGroup(name, _REASON, len(moved), tuple(moved))
