"""Describes each waiting request's place in the queue. The texts name no host, server or project."""

from __future__ import annotations

from jetbridge.queueing import policy
from jetbridge.queueing.decisions import Cause
from jetbridge.queueing.state import State
from jetbridge.rpc import replies

REASONS = {
    Cause.BUSY: "the devices are in use",
    Cause.QUEUED: "other requests come first",
    Cause.RESERVED: "the devices are reserved",
    Cause.PREEMPTING: "preemptible servers are shutting down",
    Cause.UNAVAILABLE: "the hosts or devices that fit are out of service",
    Cause.NEVER: "no host fits it any more",
}


def queue_positions(state: State) -> list[replies.QueuePlace]:
    """Return the requests that cannot start now, in the order of the queue."""
    waits = sorted(policy.forecast(state).items(), key=lambda item: item[1].position)
    return [
        {
            "server": server,
            "reason": REASONS[wait.cause],
            "expected_start": wait.expected.isoformat() if wait.expected else None,
        }
        for server, wait in waits
    ]
