"""Chooses the idle servers whose release lets a waiting request start.

An idle server may resume its work at any moment, so nothing is promised on it. Instead the planner runs again as if some
were shutting down. They are released only if a request then gets its turn, and no other loses its own.
"""

from __future__ import annotations

from collections.abc import Collection
from dataclasses import replace

from jetbridge.queueing.decisions import Preemption
from jetbridge.queueing.planner import Planner
from jetbridge.queueing.state import State


def idle_victims(state: State) -> Preemption | None:
    """Return the first request that idle servers keep waiting, with a set of them from which none can be left out.

    The servers that were warned first go first. Further requests are served by the next passes.
    """
    due = {server: time for server, time in state.idle.items() if time <= state.now}
    if not due or not state.waiting:
        return None
    before, refused = _turns(state, ()), {each.server: each.refused_on for each in state.waiting}
    for request, host in _turns(state, due).items():
        if request in before or host in refused[request]:  # the policy does not know why that host refused
            continue
        victims = [each.server for each in state.holders if each.host == host and each.server in due]
        victims = sorted(set(victims), key=lambda server: (due[server], server), reverse=True)
        if not _turns(state, victims).keys() >= {request, *before}:
            continue
        for server in tuple(victims):
            others = [each for each in victims if each != server]
            if others and _turns(state, others).keys() >= {request, *before}:
                victims = others
        return Preemption(request, tuple(victims))
    return None


def _turns(state: State, released: Collection[str]) -> dict[str, str]:
    """Return the host of each request that would have its turn within one hand-over, in the order of the queue."""
    holders = [
        each._replace(ends=state.now, leaving=True, keeps_disk=True) if each.server in released else each
        for each in state.holders
    ]
    planner = Planner(replace(state, holders=holders))
    ordered = planner.run(state.waiting)
    hosts = {server: each.host for server, each in planner.promises.items() if each.start <= planner.soon}
    hosts |= {server: each.host for server, each in planner.starts.items()}
    return {each.server: hosts[each.server] for each in ordered if each.server in hosts}
