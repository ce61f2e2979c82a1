"""Prefers devices of different kinds, such as a GPU and a NIC, that share a PCIe switch."""

from __future__ import annotations

from collections import Counter
from collections.abc import Callable, Iterable, Iterator, Mapping, Sequence
from dataclasses import replace
from math import ceil

from jetbridge.pci.choice import Choice, Fitter, PoolPick
from jetbridge.pci.pool import Kind, Level, Pool, pool_key

_CountsBySwitch = dict[Kind, Counter[str | None]]
"""Device counts by kind and switch."""


def unpaired(choice: Choice) -> int:
    """Count the devices below a switch from which the server gets no device of another kind."""
    by_kind = _chosen_by_switch(choice)
    kinds_per_switch = Counter(switch for counts in by_kind.values() for switch in counts)
    unpaired_counts = (
        count
        for counts in by_kind.values()
        for switch, count in counts.items()
        if switch and kinds_per_switch[switch] == 1
    )
    return sum(unpaired_counts) if len(by_kind) > 1 else 0


def paired(choice: Choice, usable: Sequence[Pool], fit: Fitter, cost: Callable[[Choice], tuple[int, ...]]) -> Choice:
    """Return the cheapest of ``choice`` and its better paired variants. ``usable``: the pools that the requests match."""
    return min((choice, *_variants(choice, usable, fit)), key=cost)


def _variants(choice: Choice, pools: Sequence[Pool], fit: Fitter) -> Iterator[Choice]:
    """Yield alternative choices, taking each device kind in turn as the leader and the other kinds as its partners.

    The leader's devices either stay as chosen, or are refitted on the switches that have partner devices. The partners
    are then refitted on the leader's switches, in the requested proportion.
    """
    count_by_kind = {kind: counts.total() for kind, counts in _chosen_by_switch(choice).items()}
    supply = _count_by_switch(PoolPick(pool, pool.count) for pool in pools)
    for leader, count in count_by_kind.items():
        partners = [
            kind for kind in count_by_kind if kind != leader and any(supply[kind].keys() & supply[leader].keys())
        ]
        if not partners:
            continue
        leader_limits: Counter[str | None] = Counter(
            {
                switch: min(ceil(supply[kind][switch] * count / count_by_kind[kind]) for kind in partners)
                for switch in filter(None, supply[leader])
            }
        )
        for start in filter(None, (choice, _fit_with_limits(pools, {leader: leader_limits}, fit))):
            yield start
            leader_counts = _chosen_by_switch(start).get(leader, Counter())
            limits = {
                kind: Counter(
                    {switch: ceil(number * count_by_kind[kind] / count) for switch, number in leader_counts.items()}
                )
                for kind in partners
            }
            if (variant := _fit_with_limits(pools, {leader: leader_counts, **limits}, fit)) is not None:
                yield variant


def _fit_with_limits(pools: Sequence[Pool], limits: Mapping[Kind, Counter[str | None]], fit: Fitter) -> Choice | None:
    """Fit with a limit on the devices of a kind below each switch. Devices with other tags serve other requests."""
    offered: Counter[object] = Counter()
    kept = []
    for pool in pools:
        switch, count = pool.places.get(Level.SWITCH), pool.count
        if pool.kind in limits:
            key = pool.kind, switch, frozenset(pool.tags.items())
            count = min(count, limits[pool.kind][switch] - offered[key])
            offered[key] += count
        if count:
            kept.append(replace(pool, count=count))
    result = fit(kept)
    if not isinstance(result, Choice):
        return None
    originals = {pool_key(pool): pool for pool in pools}
    return Choice(
        {
            request_id: tuple(PoolPick(originals[pool_key(take.pool)], take.count) for take in takes)
            for request_id, takes in result.takes.items()
        }
    )


def _chosen_by_switch(choice: Choice) -> _CountsBySwitch:
    return _count_by_switch(take for takes in choice.takes.values() for take in takes)


def _count_by_switch(takes: Iterable[PoolPick]) -> _CountsBySwitch:
    spread: _CountsBySwitch = {}
    for take in takes:
        if not (take.pool.wiring and take.pool.wiring.primary):  # a companion is part of its GPU
            spread.setdefault(take.pool.kind, Counter())[take.pool.places.get(Level.SWITCH)] += take.count
    return spread
