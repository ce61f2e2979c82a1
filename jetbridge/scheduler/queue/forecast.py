"""Describes each waiting request's place in the queue. The texts name no host, server or project."""

from __future__ import annotations

from functools import cache
from math import inf

from jetbridge.queueing import policy
from jetbridge.queueing.decisions import Cause, Wait
from jetbridge.queueing.state import Request
from jetbridge.rpc import replies
from jetbridge.scheduler.devices import DeviceMatcher
from jetbridge.scheduler.filters.guest import refusal_if_empty
from jetbridge.scheduler.queue.shortage import Shortages, failure_beside_free_devices
from jetbridge.scheduler.queue.view import QueueView, RequestKind

REASONS = {
    Cause.BUSY: "the devices are in use",
    Cause.CROWDED: "the memory or CPUs are in use",
    Cause.QUEUED: "other requests come first",
    Cause.KEPT: "the free resources are kept for a request that waits for servers without a time limit",
    Cause.RESERVED: "the devices are reserved",
    Cause.PREEMPTING: "preemptible servers are shutting down",
    Cause.IDLE: "idle servers will be released, unless they are used",
    Cause.STAYING: "waiting for its own host is quicker than a move",
    Cause.APART: "its affinity group waits for a host with room for all",
    Cause.UNFIT: "no host can take it",
    Cause.UNAVAILABLE: "the hosts or devices that fit are out of service",
    Cause.NEVER: "no host fits it any more",
}


def queue_positions(view: QueueView) -> list[replies.QueuePlace]:
    """Return the requests that cannot start now, in the order of their starts."""
    requests = {each.server: each for each in view.state.waiting}
    shortages = Shortages(view)
    unusable = cache(lambda shape: _why_free_devices_are_unusable(view, view.kinds[shape]))

    def reason(server: str, wait: Wait) -> str:
        if failure_beside_free_devices(view, requests[server], wait):
            return "it cannot use the free devices: it has already failed on their host"
        if wait.place and wait.place.reservation and wait.cause is not Cause.PREEMPTING:
            return "it starts in its reservation"
        if wait.cause is Cause.BUSY and (cause := unusable(view.entries[server].shape)):
            return f"it cannot use the free devices: {cause}"
        return reason_of(view, server, wait)

    def place(server: str, wait: Wait) -> replies.QueuePlace:
        host = wait.place.host if wait.place else wait.host
        found: replies.QueuePlace = {
            "server": server,
            "reason": reason(server, wait),
            "expected_start": wait.expected.isoformat() if wait.expected else None,
            "turn": _turn(requests[server], wait),
            "moves": host is not None and requests[server].moves_to(host),
            "shortage": shortages.of(view.kinds[view.entries[server].shape], requests[server], wait),
        }
        if wait.in_the_way and wait.host is not None:
            found["kept"] = {"host": wait.host, "in_the_way": list(wait.in_the_way)}
        if wait.starts_with:
            found["starts_with"] = wait.starts_with
        if wait.would_borrow:
            found["would_borrow"] = True
        if wait.unused:
            found["unused_reservations"] = list(wait.unused)
        return found

    return [place(server, wait) for server, wait in policy.forecast(view.state).items()]


def _turn(request: Request, wait: Wait) -> replies.ExpectedTurn | None:
    if wait.place is None:
        return None
    seconds = int(request.length) if request.length < inf else None
    return {"host": wait.place.host, "reservation": wait.place.reservation, "seconds": seconds}


def reason_of(view: QueueView, server: str, wait: Wait) -> str:
    detail = view.kinds[view.entries[server].shape].refusal if wait.cause is Cause.NEVER else wait.reason
    return f"{REASONS[wait.cause]}: {detail}" if detail else REASONS[wait.cause]


def _why_free_devices_are_unusable(view: QueueView, kind: RequestKind) -> str | None:
    """Return why the server's firmware rules out a host that has its devices free, if there is such a host."""
    spec, matcher = kind.spec, DeviceMatcher(kind.spec)
    others = (model for name, model in view.models.items() if name not in kind.shape.demands)
    states = [model.state for model in others if model.host.available and spec.force_host in (None, model.host.name)]
    for state in {state.fingerprint.devices: state for state in states}.values():
        if 0 < matcher.requested <= matcher.matching(state).free and (refusal := refusal_if_empty(state, spec)):
            return refusal.text
    return None
