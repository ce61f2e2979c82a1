"""An immutable list of host states, and sets of its hosts.

A set of hosts is a bit mask: bit N stands for the host at position N. Intersecting two masks of 10,000 hosts takes
about a microsecond, so a request can combine cached sets freely.
"""

from __future__ import annotations

from collections.abc import Collection, Hashable, Iterable, Iterator, Sequence
from functools import reduce
from itertools import chain
from operator import or_
from typing import TypeVar

from jetbridge.model.host_state import HostState

T = TypeVar("T")

ROW_SIZE = 16
"""The number of hosts per row. Changing one host copies its row."""


def mask_of(positions: Collection[int]) -> int:
    data = bytearray(max(positions, default=0) // 8 + 1)
    for position in positions:
        data[position >> 3] |= 1 << (position & 7)
    return int.from_bytes(data, "little")


def positions_of(mask: int) -> Iterator[int]:
    """Yield the positions in a mask, in ascending order."""
    digits = bin(mask)
    index = len(digits)
    while (index := digits.rfind("1", 0, index)) >= 0:
        yield len(digits) - 1 - index


def union(masks: Iterable[int]) -> int:
    return reduce(or_, masks, 0)


class Fleet:
    """Host states in a fixed order.

    ``rows`` has the states, and ``fingerprints`` their fingerprints, in rows of ``ROW_SIZE``. ``changed`` returns a new fleet
    that shares all untouched rows, so that ``differences`` can skip them.
    """

    def __init__(self, states: Iterable[HostState]) -> None:
        states = list(states)
        self._size = len(states)
        self.rows = [states[at : at + ROW_SIZE] for at in range(0, len(states), ROW_SIZE)]
        self.fingerprints = [[state.fingerprint for state in row] for row in self.rows]
        self._by_id = {state.compute_node_id: position for position, state in enumerate(states)}
        self._by_name: dict[str, list[int]] = {}
        for position, state in enumerate(states):
            self._by_name.setdefault(state.host, []).append(position)
        self._pending = {position: state for position, state in enumerate(states) if state.pending}
        self._index_profiles()

    def _index_profiles(self) -> None:
        groups: dict[Hashable, list[int]] = {}
        for position, state in enumerate(self):
            groups.setdefault(state.profile, []).append(position)
        self.profiles: Sequence[int] = [mask_of(group) for group in groups.values()]
        """One mask per distinct ``HostState.profile``. Derived fleets share this object until a profile changes."""
        self.device_classes = frozenset(each for group in groups.values() for each in self[group[0]].device_classes)
        self.drive_projects = frozenset(each for group in groups.values() for each in self[group[0]].drive_projects)

    @property
    def all(self) -> int:
        """The mask of all hosts."""
        return (1 << len(self)) - 1

    @property
    def pending(self) -> dict[str, str]:
        """Map each pending server, one that is scheduled but has not claimed yet, to its host."""
        return {server: state.host for state in self._pending.values() for server in state.pending}

    def __len__(self) -> int:
        return self._size

    def __iter__(self) -> Iterator[HostState]:
        return chain.from_iterable(self.rows)

    def __getitem__(self, position: int) -> HostState:
        return self.rows[position // ROW_SIZE][position % ROW_SIZE]

    def get(self, compute_node_id: int) -> HostState | None:
        position = self._by_id.get(compute_node_id)
        return None if position is None else self[position]

    def named(self, hosts: Iterable[str]) -> int:
        """Return the mask of the named hosts. Unknown names are ignored."""
        return mask_of([position for host in hosts for position in self._by_name.get(host, ())])

    def states(self, mask: int) -> Iterator[HostState]:
        return map(self.__getitem__, positions_of(mask))

    def changed(self, states: Iterable[HostState]) -> Fleet:
        """Return a fleet with these hosts replaced, or this fleet if none of them differs."""
        by_position = {self._by_id[state.compute_node_id]: state for state in states}
        new = {position: state for position, state in by_position.items() if state is not self[position]}
        if not new:
            return self
        other = Fleet.__new__(Fleet)
        vars(other).update(vars(self), rows=self.rows.copy(), fingerprints=self.fingerprints.copy())
        for position, state in new.items():
            _replace(other.rows, position, state)
            if state.fingerprint != self[position].fingerprint:
                _replace(other.fingerprints, position, state.fingerprint)
        other._pending = {position: state for position, state in {**self._pending, **new}.items() if state.pending}
        if any(state.profile != self[position].profile for position, state in new.items()):
            other._index_profiles()
        return other


def _replace(rows: list[list[T]], position: int, value: T) -> None:
    row, column = divmod(position, ROW_SIZE)
    rows[row] = [*rows[row][:column], value, *rows[row][column + 1 :]]


def differences(before: Sequence[Sequence[T]], after: Sequence[Sequence[T]]) -> Iterator[tuple[int, T, T]]:
    """Compare the rows of two equally large fleets by identity. Yield each position with its old and new value."""
    for row, (old_row, new_row) in enumerate(zip(before, after, strict=True)):
        if old_row is not new_row:
            for column, (old, new) in enumerate(zip(old_row, new_row, strict=True)):
                if old is not new:
                    yield row * ROW_SIZE + column, old, new
