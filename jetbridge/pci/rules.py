"""States which pools a server may take together, in the form that ``pci/search.py`` needs.

A set of pools is a mask, as in ``pci/matching.py``. "Taken" means for a request: companion functions and NVSwitches
that come unrequested have no bit. A unit is what rules tie together: an IOMMU group or a card, with its VFs.
"""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Collection, Hashable, Iterable, Iterator, Sequence
from typing import NamedTuple

from jetbridge.pci.device import VIRTUAL, DeviceType
from jetbridge.pci.pool import Pool
from jetbridge.pci.wiring import Wiring

_NO_WIRING = Wiring()


class Rule(NamedTuple):
    """A server that takes ``pool``, and one of ``beside`` unless that is empty, must take one of ``needs``.

    Without ``needs``, the rule forbids the combination. Without ``pool``, it applies to every server.
    """

    pool: int
    beside: int
    needs: int

    def is_broken(self, taken: int) -> bool:
        return not (self.pool & ~taken or self.needs & taken) and bool(not self.beside or self.beside & taken)


def consequences(rules: Sequence[Rule], banned: int, forced: int) -> tuple[int, int] | None:
    """Return ``banned`` and ``forced`` with the pools that the rules add to them, or None if they contradict a rule."""
    before = None
    while before != (banned, forced):
        before = banned, forced
        for pool, beside, needs in rules:
            if pool & banned or needs & forced:
                continue
            # Each term is one way in which the rule can still hold.
            without_pool = pool & ~forced
            without_beside = 0 if beside & forced else beside
            with_need = needs & ~banned
            match bool(without_pool), bool(without_beside), with_need.bit_count():
                case False, False, 0:
                    return None
                case True, False, 0:
                    banned |= pool
                case False, True, 0:
                    banned |= beside
                case False, False, 1:
                    forced |= with_need
    return banned, forced


class Layout:
    """Numbers the ``usable`` ones among a host's free pools, unit by unit. ``units`` has the numbers of each unit."""

    def __init__(self, free: Sequence[Pool], usable: Iterable[Pool], *, apart: bool) -> None:
        self.functions = {pool.address: pool for pool in free if pool.dev_type not in VIRTUAL}
        by_unit: dict[str, list[Pool]] = defaultdict(list)
        for pool in usable:
            by_unit[self._wiring(pool.address).unit or pool.address].append(pool)
        self.pools: list[Pool] = []
        self.units: list[range] = []
        for pools in by_unit.values():
            self.units.append(range(len(self.pools), len(self.pools) + len(pools)))
            self.pools += pools
        self._apart = apart
        self._function_at: dict[str, int] = defaultdict(int)
        self._vfs_at: dict[str, int] = defaultdict(int)
        self._of_provider: dict[str | None, int] = defaultdict(int)
        self._main_functions: dict[str, int] = defaultdict(int)
        for number, pool in enumerate(self.pools):
            self._of_provider[pool.rp_uuid] |= 1 << number
            if pool.dev_type in VIRTUAL:
                self._vfs_at[pool.address] |= 1 << number
                continue
            self._function_at[pool.address] |= 1 << number
            if not (pool.wiring and pool.wiring.primary):
                self._main_functions[pool.vendor_id] |= 1 << number

    def mask(self, addresses: Iterable[str | None]) -> int:
        """Return the usable pools of these functions."""
        return sum({self._function_at[address] for address in addresses if address})

    def vfs_of(self, pool: Pool) -> int:
        """Return the usable pools that a PF excludes."""
        return self._vfs_at[pool.address] if pool.dev_type is DeviceType.PF else 0

    def rules(self, switches: Collection[str]) -> list[Rule]:
        """Return all rules for a server that gets these NVSwitches."""
        rules = [rule for number in range(len(self.pools)) for rule in self._rules_of(number, switches)]
        for switch in switches:
            rules += self._group_rules(0, switch, switches)
        return rules

    def _rules_of(self, number: int, switches: Collection[str]) -> Iterator[Rule]:
        pool, bit = self.pools[number], 1 << number
        excluded = self.vfs_of(pool)
        if self._apart and pool.rp_uuid is not None:
            excluded |= self._of_provider[pool.rp_uuid] & ~bit
        if excluded:
            yield Rule(bit, excluded, 0)
        if pool.wiring is not None and pool.dev_type not in VIRTUAL:
            yield from self._wiring_rules(bit, pool, pool.wiring, switches)

    def _wiring_rules(self, bit: int, pool: Pool, wiring: Wiring, switches: Collection[str]) -> Iterator[Rule]:
        if not self.functions.keys() >= set(wiring.companions):
            yield Rule(bit, 0, 0)
        if wiring.primary and (other_cards := self._main_functions[pool.vendor_id]):
            yield Rule(bit, other_cards, self.mask([wiring.primary]))
        card = (pool.address, *wiring.companions)
        for address in card:
            yield from self._group_rules(bit, address, (*card, *switches))

    def _group_rules(self, bit: int, address: str, included: Collection[str]) -> Iterator[Rule]:
        """Require each member of the function's group that is on a host driver. A companion also comes with its GPU."""
        for member in self._wiring(address).needs:
            if member not in included:
                yield Rule(bit, 0, self.mask([member, self._wiring(member).primary]))

    def _wiring(self, address: str) -> Wiring:
        pool = self.functions.get(address)
        return pool.wiring if pool and pool.wiring else _NO_WIRING

    def shapes(self, rules: Sequence[Rule]) -> list[Hashable]:
        """Return a key for each unit. The rules treat units with equal keys alike."""
        shapes: list[Hashable] = []
        for unit in self.units:
            own = (1 << unit.stop) - (1 << unit.start)
            local_rules = tuple(
                (pool >> unit.start, bool(beside & ~own) or (beside >> unit.start,), needs >> unit.start)
                for pool, beside, needs in rules
                if (pool | needs) & own
            )
            pools = self.pools[unit.start : unit.stop]
            roles = tuple((pool.vendor_id, pool.dev_type, bool(self._wiring(pool.address).primary)) for pool in pools)
            shapes.append((roles, local_rules))
        return shapes
