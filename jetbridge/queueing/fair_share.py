"""Orders waiting requests by their projects' recent usage, and within a project by their owners'."""

from __future__ import annotations

import math
from collections import defaultdict
from collections.abc import Hashable, Iterable, Sequence
from datetime import datetime, timedelta
from functools import lru_cache
from math import inf
from typing import NamedTuple, TypeVar

from jetbridge.model.device_category import Category
from jetbridge.queueing.state import Account, Payer, Person, Request, Shape, State, account_of

ASSUMED_SECONDS = 3600
"""A server without a time limit is expected to hold its devices this much longer."""

_T = TypeVar("_T")
_Pools = frozenset[tuple[str, str]]
"""Pairs of a host and a pool."""


class _Meter(NamedTuple):
    """The decayed ``hours`` at the time ``since``, and the ``devices`` that are held from then on."""

    hours: float
    since: datetime
    devices: int = 0


def decayed_hours(start: datetime, end: datetime | None, now: datetime, half_life: timedelta) -> float:
    """Return the hours for which one device was held, with each moment's weight halved for every ``half_life`` of age."""
    since, until = max((now - start) / half_life, 0), max((now - (end or now)) / half_life, 0)
    return max(math.exp2(-until) - math.exp2(-since), 0) * (half_life / timedelta(hours=1)) / math.log(2)


class GrowingUsage:
    """The usage of a state at later times, while people hold devices."""

    def __init__(self, state: State) -> None:
        self._half_life = timedelta(seconds=state.rules.half_life)
        self._accounts = {account: _Meter(hours, state.now) for account, hours in state.usage.items()}
        self._people = {person: _Meter(hours, state.now) for person, hours in state.personal_usage.items()}

    def change(self, time: datetime, person: Person, category: Category, devices: int) -> None:
        """Record that the person has this many more devices from ``time`` on."""
        if devices:
            project, user = person
            account = account_of(project, category)
            self._accounts[account] = self._changed(self._accounts.get(account), time, devices)
            self._people[account, user] = self._changed(self._people.get((account, user)), time, devices)

    def at(self, time: datetime) -> tuple[dict[Account, float], dict[Payer, float]]:
        """Return ``State.usage`` and ``State.personal_usage`` for a time after the last change."""
        accounts = {account: self._hours(meter, time) for account, meter in self._accounts.items()}
        return accounts, {payer: self._hours(meter, time) for payer, meter in self._people.items()}

    def _changed(self, meter: _Meter | None, time: datetime, devices: int) -> _Meter:
        meter = meter or _Meter(0, time)
        return _Meter(self._hours(meter, time), time, meter.devices + devices)

    def _hours(self, meter: _Meter, time: datetime) -> float:
        earlier = meter.hours * math.exp2((meter.since - time) / self._half_life)
        if not meter.devices:
            return earlier
        return earlier + meter.devices * decayed_hours(meter.since, None, time, self._half_life)


def in_order(state: State, requests: Iterable[Request]) -> list[Request]:
    """Sort requests: preemptible ones last, protected ones first, then by the project's usage, then oldest first.

    That gives each project its places. They go to its people by their own usage. Each category of device has its
    own usage.
    """
    usage, never = state.usage, datetime.max.replace(tzinfo=state.now.tzinfo)
    ordered = sorted(
        requests,
        key=lambda each: (each.preemptible, each.protected or never, usage.get(each.account, 0), each.submitted),
    )
    people = {each.owner for each in ordered}
    if len(people) == len({project for project, _ in people}):  # no two colleagues wait
        return ordered
    hours = _usage_at_turn(state, ordered)
    lines: dict[Hashable, list[Request]] = defaultdict(list)
    for request in sorted(ordered, key=lambda each: hours[each.server]):
        lines[_line(request)].append(request)
    remaining = {line: iter(waiting) for line, waiting in lines.items()}
    return [next(remaining[_line(each)]) for each in ordered]


def _line(request: Request) -> Hashable:
    """Return a key that is equal for the requests that may exchange their places."""
    return request.account, request.preemptible, request.protected


def _usage_at_turn(state: State, ordered: Sequence[Request]) -> dict[str, float]:
    """Return, by server, its owner's usage after their running turns and their earlier requests for the same devices.

    By past usage alone, a sweep would take all GPUs that become free together. It would also be forecast to run in one
    piece, although each of its turns moves the rest back.
    """
    available = _shared(frozenset(host.name for host in state.hosts if host.available))
    used = _usage_after_running_turns(state)
    requested: dict[Payer, dict[_Pools, float]] = defaultdict(lambda: defaultdict(float))
    found = {}
    for request in ordered:
        pools, devices = _wanted(request.shape, request.host, available)
        owner, length = request.payer, request.length
        earlier, ahead = requested[owner], 0.0
        for others, hours in earlier.items():
            if not others.isdisjoint(pools):
                ahead += hours
        found[request.server] = used[owner] + ahead
        earlier[pools] += devices * (ASSUMED_SECONDS if length == inf else length) / 3600
    return found


@lru_cache(maxsize=1024)
def _wanted(shape: Shape, only: str | None, available: frozenset[str]) -> tuple[_Pools, int]:
    """Return the pools that a request could use, and its least number of devices."""
    demands = {host: each for host, each in shape.demands.items() if host in available and only in (None, host)}
    pools = frozenset((host, pool) for host, each in demands.items() for need in each.needs for pool in need.pools)
    return _shared(pools), min((each.devices - shape.other_devices for each in demands.values()), default=0)


@lru_cache(maxsize=1024)
def _shared(members: frozenset[_T]) -> frozenset[_T]:
    """Return one object for equal sets, so that a look-up need not compare their members."""
    return members


def _remaining_seconds(now: datetime, deadline: datetime | None, reserved_until: datetime | None) -> float:
    end = min(deadline, reserved_until) if deadline and reserved_until else deadline or reserved_until
    return ASSUMED_SECONDS if end is None else max((end - now).total_seconds(), 0)


def _usage_after_running_turns(state: State) -> defaultdict[Payer, float]:
    hosts = {host.name: host for host in state.hosts}
    used = defaultdict(float, state.personal_usage)
    reserved_until: dict[str | None, datetime] = {each.id: each.end for each in state.reservations}
    for holder in state.holders:
        if holder.host not in hosts or holder.owner is None or holder.leaving or holder.spare or holder.preemptible:
            continue
        seconds = _remaining_seconds(state.now, holder.ends, reserved_until.get(holder.reservation))
        project, user = holder.owner
        for category, devices in hosts[holder.host].counted(holder.demand).items():
            used[account_of(project, category), user] += devices * seconds / 3600
    return used
