"""Decides when a server must give up its devices: at a time limit, at the end of a reservation, or by preemption.

Such an eviction can start only on an idle server. An overdue server must therefore not begin new tasks, or prolong its
present one.
"""

from __future__ import annotations

import enum
from datetime import datetime, timedelta
from uuid import uuid4

from jetbridge.db import actions, queue, reservations, time_limits
from jetbridge.db.connection import Connection
from jetbridge.model.context import RequestContext
from jetbridge.model.footprint import releases_on_stop
from jetbridge.model.server import Footprint, Server
from jetbridge.model.time_limit import limit_seconds
from jetbridge.model.waiting import is_preemptible

PREEMPTION_NOTICE = timedelta(seconds=30)
"""How long ``Server.preempted_at`` stays valid. The scheduler renews it for as long as it needs the devices."""


class Eviction(enum.StrEnum):
    """Each value is the user ID in the server's action history, which shows the owner why the server was stopped."""

    TIME_LIMIT = "time-limit"
    RESERVATION = "reservation"
    PREEMPTION = "preemption"

    def context(self, server: Server) -> RequestContext:
        return RequestContext(self.value, server.project_id, frozenset({"admin"}), f"req-{uuid4()}")

    def failed_within(self, conn: Connection, server: Server, pause: timedelta, now: datetime) -> bool:
        """Return whether the server's last action is a recent attempt at this eviction that failed."""
        return any(
            action.user_id == self and action.message and now - (action.finish_time or now) < pause
            for action in actions.of_server(conn, server.uuid, limit=1)
        )


CAUSES = {
    Eviction.TIME_LIMIT: "has reached its time limit",
    Eviction.RESERVATION: "has reached the end of its reservation",
    Eviction.PREEMPTION: "is being preempted",
}


def overdue(conn: Connection, server: Server, now: datetime) -> Eviction | None:
    """Return the reason why the server must release its devices now, or None."""
    if server.host is None or server.is_released:
        return None
    if server.preempted_at is not None and now - server.preempted_at < PREEMPTION_NOTICE:
        return Eviction.PREEMPTION
    ends = {Eviction.RESERVATION: _reservation_end(conn, server), Eviction.TIME_LIMIT: _deadline(conn, server)}
    return next((eviction for eviction, end in ends.items() if end is not None and end <= now), None)


def promised_from(conn: Connection, server: Server, now: datetime) -> datetime | None:
    """Return the time from which the scheduler may have promised this server's devices to other requests, or None."""
    if is_preemptible(server.flavor):
        return now
    deadline = _deadline(conn, server)
    if deadline and not (releases_on_stop(server.flavor) or queue.has_promises(conn, now)):
        deadline = None
    return min(filter(None, (deadline, _reservation_end(conn, server))), default=None)


def _deadline(conn: Connection, server: Server) -> datetime | None:
    timer = None if limit_seconds(server.flavor) is None else time_limits.of_server(conn, server)
    return timer.deadline(server.flavor) if timer else None


def _reservation_end(conn: Connection, server: Server) -> datetime | None:
    return reservations.end_times(conn, server.uuid).get(server.uuid) if server.footprint is Footprint.FULL else None
