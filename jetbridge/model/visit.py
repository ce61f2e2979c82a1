"""The leases that keep a visit going, and why a visit ends. Pure.

A client that stops renewing its lease, as a closed laptop does, cannot keep a guest running.
"""

from __future__ import annotations

import enum
from collections.abc import Mapping
from datetime import datetime, timedelta

LEASE = timedelta(minutes=2)

Leases = Mapping[str, str]
"""The end of each lease in ISO 8601, by its ID."""


class VisitEnd(enum.StrEnum):
    DONE = "done"  # its last client has left, or has fallen silent
    START = "start"  # the server's start goes on, or that start's wait has expired
    STOP = "stop"
    ROOM = "room"  # another server needs its memory or CPUs


def valid(leases: Leases, now: datetime) -> dict[str, str]:
    """Return the leases that have not expired. One from far in the future was granted before the clock was set back."""
    ends = {name: datetime.fromisoformat(end) for name, end in leases.items()}
    return {name: leases[name] for name, end in ends.items() if now < end <= now + 2 * LEASE}


def extended(leases: Leases, lease_id: str, now: datetime) -> dict[str, str]:
    return {**valid(leases, now), lease_id: (now + LEASE).isoformat()}
