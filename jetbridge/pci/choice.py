"""The results of fitting PCI requests to pools."""

from __future__ import annotations

from collections.abc import Callable, Mapping, Sequence
from dataclasses import dataclass, field
from typing import TypeVar

from jetbridge.pci.pool import Pool
from jetbridge.reasons import Reason

T = TypeVar("T")


@dataclass(frozen=True)
class PoolPick:
    """``count`` devices of a pool. The pool is as it was passed to ``fit``."""

    pool: Pool
    count: int


@dataclass(frozen=True)
class Choice:
    """The devices of each request id. ``extras`` come with them unrequested: companion functions and NVSwitches."""

    takes: Mapping[str, tuple[PoolPick, ...]] = field(default_factory=dict)
    extras: Mapping[str, tuple[PoolPick, ...]] = field(default_factory=dict)

    @property
    def taken(self) -> list[PoolPick]:
        return [take for takes in (*self.takes.values(), *self.extras.values()) for take in takes]


@dataclass(frozen=True)
class Refusal:
    """The first reason is the deciding one. The others name the earlier rules that removed devices."""

    reasons: tuple[Reason, ...]


Fitter = Callable[[Sequence[Pool]], Choice | Refusal]
"""Fits one server's requests to a subset of a host's pools."""


def suspects_last(pools: Sequence[Pool], fit: Callable[[Sequence[Pool]], T | Refusal]) -> T | Refusal:
    """Fit without each suspect pool that the requests can do without."""
    result = fit(pools)
    if not isinstance(result, Refusal):
        for suspect in [pool for pool in pools if pool.suspect]:
            others = [pool for pool in pools if pool is not suspect]
            if not isinstance(without := fit(others), Refusal):
                pools, result = others, without
    return result
