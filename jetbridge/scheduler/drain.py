"""Plans the destinations of a host's servers on copies of the fleet and of Placement. Nothing is reserved."""

from __future__ import annotations

from collections.abc import Callable, Iterator, Sequence
from functools import partial
from typing import NamedTuple

from jetbridge.model.context import RequestContext
from jetbridge.model.request_spec import RequestSpec
from jetbridge.placement.client import PlacementClient
from jetbridge.placement.snapshot import PlacementSnapshot, ProviderTrees
from jetbridge.scheduler.consume import consumed
from jetbridge.scheduler.fleet import Fleet
from jetbridge.scheduler.memo import Memo
from jetbridge.scheduler.moves import reworded
from jetbridge.scheduler.placement import Placing
from jetbridge.scheduler.select import Choosing, Outcome, Place, select_destinations


class Move(NamedTuple):
    """A planned move. It has either a destination or the reason why there is none."""

    server: str
    destination: str | None
    reason: str | None


def plan_drain(
    context: RequestContext,
    fleet: Fleet,
    host: str,
    specs: Sequence[RequestSpec],
    choosing: Choosing,
    placement: PlacementClient | None,
    explain: Callable[[Outcome, Sequence[RequestSpec]], str],
) -> Iterator[Move]:
    """Yield a move for each server.

    The largest go first, so that small ones do not fragment the only host that fits them.
    """
    memo, placer = Memo(choosing.filters, packing=choosing.packing), None
    groups = [group for spec in specs for group in spec.groups]
    if placement is not None and groups:
        copy = PlacementSnapshot.of(placement, ProviderTrees(placement.summaries()), groups)
        placer = partial(_place, copy, context, choosing.packing)
    for spec in sorted(specs, key=_size, reverse=True):
        outcome = select_destinations(None, fleet, [spec], choosing, {host}, memo, placer)
        if outcome.selections is None:
            yield Move(spec.instance_uuid, None, explain(reworded(outcome), [spec]))
            continue
        chosen = outcome.selections[0][0]
        (place,) = fleet.named([chosen.host])
        fleet = fleet.changed({place: consumed(fleet[place], spec, choosing.packing, chosen.providers)})
        yield Move(spec.instance_uuid, chosen.host, None)


def _place(placement: PlacementClient, context: RequestContext, packing: bool, spec: RequestSpec) -> Place:
    return Placing(placement, context, spec, packing).place


def _size(spec: RequestSpec) -> tuple[int, int, int]:
    devices = max(
        sum(request.count for request in spec.pci_requests), sum(sum(group.resources.values()) for group in spec.groups)
    )
    return devices, spec.flavor.memory_mb, spec.flavor.vcpus
