"""An immutable, ordered collection of host states. Updated copies share the unchanged hosts."""

from __future__ import annotations

from collections.abc import Hashable, Iterable, Iterator, Mapping, Sequence
from functools import cached_property
from itertools import chain
from typing import NamedTuple

from jetbridge.model.host_state import Fingerprint, HostState
from jetbridge.scheduler.places import mask_of

ROW = 16
"""The number of hosts per row. Changing one host copies its row."""

Looks = Sequence[Sequence[Fingerprint]]
"""The hosts' fingerprints, in rows of ``ROW``. A row keeps its identity while its fingerprints are unchanged."""


class Moved(NamedTuple):
    """A host whose fingerprint has changed."""

    place: int
    before: Fingerprint
    now: Fingerprint


class Fleet:
    """Host states in a fixed order. A host's position in that order is its ``place``.

    Updating a host creates a new fleet that shares all other rows. Changed hosts are found by comparing rows.
    """

    def __init__(self, states: Iterable[HostState]) -> None:
        states = list(states)
        self._rows = [states[at : at + ROW] for at in range(0, len(states), ROW)]
        self.looks: Looks = [[state.fingerprint for state in row] for row in self._rows]
        self._names = _Names(states)
        self.profiles = _profiles(states)
        """One mask per distinct ``HostState.profile``. Derived fleets share this object until a profile changes."""
        self._pending = {place: state for place, state in enumerate(states) if state.pending}

    @property
    def all(self) -> int:
        """The mask of all hosts."""
        return (1 << len(self)) - 1

    @property
    def pending(self) -> dict[str, str]:
        """Map each pending server, one that is scheduled but has not claimed yet, to its host."""
        return {server: state.host for state in self._pending.values() for server in state.pending}

    def __len__(self) -> int:
        return len(self._names.who)

    def __iter__(self) -> Iterator[HostState]:
        return chain.from_iterable(self._rows)

    def __getitem__(self, place: int) -> HostState:
        return self._rows[place // ROW][place % ROW]

    def changed(self, states: Mapping[int, HostState]) -> Fleet:
        """Return a fleet with the hosts at these positions replaced, or this fleet if ``states`` is empty."""
        if not states:
            return self
        rows, looks = self._rows.copy(), list(self.looks)
        same_profiles = True
        for place, state in states.items():
            before = self[place]
            if before.compute_node_id != state.compute_node_id or before.host != state.host:
                raise ValueError(f"{state.host} is not the host at place {place}, which is {before.host}")
            same_profiles &= state.profile == before.profile
            row, at = divmod(place, ROW)
            rows[row] = [*rows[row][:at], state, *rows[row][at + 1 :]]
            if state.fingerprint != before.fingerprint:
                looks[row] = [*looks[row][:at], state.fingerprint, *looks[row][at + 1 :]]
        other = Fleet.__new__(Fleet)
        other._rows, other.looks, other._names = rows, looks, self._names
        other.profiles = self.profiles if same_profiles else _profiles(other)
        other._pending = {place: state for place, state in {**self._pending, **states}.items() if state.pending}
        return other

    def moved(self, since: Looks) -> Iterator[Moved]:
        """Yield the hosts whose fingerprint differs from ``since``, the fingerprints of a fleet of the same size.

        Fingerprints are compared by identity, so some unchanged hosts may be included.
        """
        for row, (before, now) in enumerate(zip(since, self.looks, strict=True)):
            if before is not now:
                for at, (old, new) in enumerate(zip(before, now, strict=True)):
                    if old is not new:
                        yield Moved(row * ROW + at, old, new)

    def place_of(self, compute_node_id: int) -> int | None:
        return self._names.by_id.get(compute_node_id)

    def named(self, hosts: Iterable[str]) -> frozenset[int]:
        """Return the positions of the named hosts. Unknown names are ignored."""
        return frozenset(chain.from_iterable(self._names.by_host.get(host, ()) for host in hosts))


def _profiles(states: Iterable[HostState]) -> Sequence[int]:
    places: dict[Hashable, list[int]] = {}
    for place, state in enumerate(states):
        places.setdefault(state.profile, []).append(place)
    return [mask_of(group) for group in places.values()]


class _Names:
    """Indexes hosts by ID and name. Few requests need the indexes, so they are built lazily."""

    def __init__(self, states: Sequence[HostState]) -> None:
        self.who = [(state.compute_node_id, state.host) for state in states]

    @cached_property
    def by_id(self) -> Mapping[int, int]:
        return {node: place for place, (node, _) in enumerate(self.who)}

    @cached_property
    def by_host(self) -> Mapping[str, Sequence[int]]:
        found: dict[str, list[int]] = {}
        for place, (_, host) in enumerate(self.who):
            found.setdefault(host, []).append(place)
        return found
