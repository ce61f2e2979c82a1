"""Keeps track of the hosts on which a waiting request may have room during a forecast. While there is none, no pass is needed."""

from __future__ import annotations

from collections.abc import Collection
from math import inf

from jetbridge.queueing.calendar import Calendar
from jetbridge.queueing.entries import Hold
from jetbridge.queueing.future import Future
from jetbridge.queueing.state import Demand, Holder, Host, State


class OpenHosts:
    """``hosts`` has the open ones, each with whether preemptible or idle servers there could give way."""

    def __init__(self, state: State) -> None:
        self.hosts: dict[str, bool] = {}
        self._demands: dict[str, set[Demand]] = {host.name: set() for host in state.hosts}
        for shape in {each.shape for each in state.waiting}:
            for host in shape.demands.keys() & self._demands.keys():
                self._demands[host].add(shape.demands[host])
        # What a server holds counts as free for its own resize.
        self._resizing = {each.server for each in state.waiting} & {each.server for each in state.holders}

    def update(self, future: Future) -> dict[str, bool]:
        """Examine the hosts that have changed, and return ``hosts``."""
        idle = {server for server, time in future.idle.items() if time <= future.now}
        for name in future.hosts if idle else sorted(future.changed):
            self._examine(future.hosts[name], future.holders[name].values(), idle)
        future.changed.clear()
        return self.hosts

    def _examine(self, host: Host, holders: Collection[Holder], idle: Collection[str]) -> None:
        staying = [each for each in holders if not each.preemptible and each.server not in idle]
        can_give_way = len(staying) < len(holders)
        if can_give_way:  # that takes as long as the hand-overs that have begun
            staying = [each for each in staying if not each.leaving]
        calendar = Calendar(host, (Hold(each, inf) for each in staying if each.server not in self._resizing))
        if host.available and any(map(calendar.has_room, self._demands[host.name])):
            self.hosts[host.name] = can_give_way
        else:
            self.hosts.pop(host.name, None)
