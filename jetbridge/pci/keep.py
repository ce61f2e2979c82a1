"""Makes a server that is resized on its host keep as many of its PCI devices as its new flavor can use."""

from __future__ import annotations

from collections import Counter
from collections.abc import Callable, Hashable, Iterable, Mapping, Sequence
from dataclasses import replace
from typing import Protocol, TypeVar

from jetbridge.pci.choice import Choice, Refusal
from jetbridge.pci.device import PciDevice
from jetbridge.pci.pool import Pool, pool_key
from jetbridge.pci.proximity import distance

Owned = Mapping[Hashable, int]
"""The number of the server's devices in each pool, by ``pool_key``."""


class HasChoice(Protocol):
    @property
    def choice(self) -> Choice: ...


F = TypeVar("F", bound=HasChoice)


def owned_by(devices: Iterable[PciDevice], claim_uuid: str) -> Owned:
    return Counter(pool_key(device) for device in devices if device.claim_uuid == claim_uuid)


def fit_keeping(pools: Sequence[Pool], owned: Owned, fit: Callable[[Sequence[Pool]], F | Refusal]) -> F | Refusal:
    """Return the fit with the most ``owned`` devices, which ``pools`` count as free. It refuses only if ``fit`` does.

    ``fit`` ignores ownership, so it is called repeatedly, each time with fewer of the devices that the server does not own.
    """
    if not owned:
        return fit(pools)
    own = Counter(owned)

    def fit_with(others: Counter[Hashable]) -> F | Refusal:
        counts = ((pool, min(pool.count, (own + others)[pool_key(pool)])) for pool in pools)
        return fit([replace(pool, count=count) for pool, count in counts if count])

    def fewest_others(result: F) -> F:
        others = _taken(result) - own
        smaller = (fit_with(others - Counter([key])) for key in others)
        better = next((each for each in smaller if not isinstance(each, Refusal)), None)
        return result if better is None else fewest_others(better)

    def rank(result: F) -> tuple[int, int]:
        return -(_taken(result) & own).total(), distance([take.pool for take in result.choice.taken])

    if not isinstance(result := fit_with(Counter()), Refusal):
        return result
    # The first fit may use an NVLink partition or NUMA node that holds none of the server's devices, so try the others
    # too.
    offered, options = Counter({pool_key(pool): pool.count for pool in pools}) - own, []
    while not isinstance(result := fit_with(offered), Refusal):
        options.append(fewest_others(result))
        for key in _taken(result) - own:
            del offered[key]
        if not offered or not _taken(result) - own:
            break
    return min(options, key=rank) if options else result


def _taken(result: HasChoice) -> Counter[Hashable]:
    return Counter(pool_key(take.pool) for take in result.choice.taken for _ in range(take.count))
