"""Tries the advice for a refused or waiting request: would it start if some servers were released or shelved?

``jetbridge.queueing`` defines the terms, such as shape, holder and promise.
"""

from __future__ import annotations

from collections.abc import Collection
from dataclasses import replace

from jetbridge.db import request_specs
from jetbridge.model.context import RequestContext
from jetbridge.model.request_spec import RequestSpec
from jetbridge.queueing import policy
from jetbridge.queueing.state import Host, State
from jetbridge.rpc import payloads, replies
from jetbridge.scheduler.queue.guard import Guard
from jetbridge.scheduler.queue.reader import StateReader
from jetbridge.scheduler.queue.shared_forecast import LONG_QUEUE
from jetbridge.scheduler.queue.view import QueueView


def try_remedies(reader: StateReader, context: RequestContext, payload: payloads.TryRemedies) -> replies.Remedies:
    """Run the queue's policy once for each trial. Records nothing."""
    spec = request_specs.from_json(payload["spec"])
    view = reader.read([spec], payload["exclude_hosts"])
    trials = payload["trials"]

    def starts(released: Collection[str] = (), shelved: Collection[str] = ()) -> bool:
        state = _without(view.state, frozenset(released), frozenset(shelved))
        return _starts(view._replace(state=state), spec)

    is_blocked = bool(trials["released"]) and not _starts(view, spec)  # else no holder is in the way any more
    if is_blocked and len(view.state.waiting) >= LONG_QUEUE:
        # Each trial plans the queue, which usually takes whatever is freed. One trial with all of them shows that.
        is_blocked = starts(set(trials["released"]) - set(trials["shelved"]), trials["shelved"])
    return {
        "released": [uuid for uuid in trials["released"] if is_blocked and starts(released=[uuid])],
        "shelved": [uuid for uuid in trials["shelved"] if is_blocked and starts(shelved=[uuid])],
        "can_wait": Guard(view, [spec]).can_ever_fit(spec),
    }


def _without(state: State, released: frozenset[str], shelved: frozenset[str]) -> State:
    """Return the state after the servers have given up their resources. A released one keeps its disks and drives."""
    leaving = [each for each in state.holders if each.server in released | shelved]

    def vacated(host: Host) -> Host:
        here = frozenset(each.server for each in leaving if each.host == host.name)
        if not here or host.occupancy is None:
            return host
        return replace(host, occupancy=host.occupancy.without(released & here, shelved & here))

    holders = [each for each in state.holders if each not in leaving]
    return replace(state, hosts=[vacated(host) for host in state.hosts], holders=holders)


def _starts(view: QueueView, spec: RequestSpec) -> bool:
    """A request in the queue has its place there. Any other comes after all that wait."""
    if any(each.server == spec.instance_uuid for each in view.state.waiting):
        plan = policy.plan(view.state)
        return spec.instance_uuid in {each.server for each in plan.starts} | {each.server for each in plan.preemptions}
    guard = Guard(view, [spec])
    return bool(guard.admission(spec).hosts or guard.after_hand_over([spec]))
