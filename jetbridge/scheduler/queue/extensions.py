"""Lengthens a running server's turn, unless that could delay a waiting request or a reservation.

The decision is made and stored under the lock that admissions take, so no two processes promise the same resources.
"""

from __future__ import annotations

import math
from datetime import datetime, timedelta
from functools import partial

from jetbridge.db import queue_inputs, reservation_members, servers, time_limits
from jetbridge.db.clock import utcnow
from jetbridge.db.connection import Connection
from jetbridge.db.reservation_members import Membership
from jetbridge.errors import Conflict, JetbridgeError
from jetbridge.model.context import RequestContext
from jetbridge.model.server import Server
from jetbridge.model.time_limit import Timer, format_duration
from jetbridge.queueing.policy import latest_end, latest_stated_end
from jetbridge.rpc import payloads, replies
from jetbridge.scheduler.queue.reader import RELEASING_OPERATIONS, StateReader
from jetbridge.scheduler.queue.view import QueueView
from jetbridge.steps import notice_events, own_limits


def extend(reader: StateReader, context: RequestContext, payload: payloads.ExtendTimeLimit) -> replies.Done:
    """Store an extension that the API has allowed. Raises ``Conflict``."""
    reader.read()
    reader.locked(partial(_extend, context, payload))
    return {}


def drop_duration(reader: StateReader, context: RequestContext, payload: payloads.DropDuration) -> replies.Done:
    """Remove a running server's stated duration. Raises ``Conflict``."""
    reader.read()
    reader.locked(partial(_drop_duration, context, payload))
    return {}


def set_own_limit(reader: StateReader, context: RequestContext, payload: payloads.SetOwnLimit) -> replies.Done:
    """Set or remove a server's own time limit. Raises ``Conflict``."""
    reader.read()
    reader.locked(partial(_set_own_limit, context, payload))
    return {}


def _extend(context: RequestContext, payload: payloads.ExtendTimeLimit, conn: Connection, view: QueueView) -> None:
    server = servers.get(conn, payload["server_uuid"])  # the row lock excludes a stop at the deadline
    refused, wanted = f"Cannot extend server {server.display_name}", datetime.fromisoformat(payload["deadline"])
    timer, deadline = _running_timer(conn, server, refused)
    if wanted <= deadline:  # a duplicate message
        return
    latest = _latest(view, server, by_admin=payload.get("by_admin", False))
    if latest is not None and wanted > latest:
        member = _membership(conn, view, server)
        if member and member.until == latest:
            raise _beyond_reservation(refused, member, wanted)
        raise _promised(refused, view, deadline, latest)
    extended = timer.extended(server.flavor, round((wanted - deadline).total_seconds()))
    _store(conn, context, server, extended, "extend_deadline")


def _drop_duration(context: RequestContext, payload: payloads.DropDuration, conn: Connection, view: QueueView) -> None:
    server = servers.get(conn, payload["server_uuid"])
    if server.stated_seconds is None:  # a duplicate message
        return
    refused = f"Cannot drop the duration of server {server.display_name}"
    timer, deadline = _running_timer(conn, server, refused)
    if (latest := _latest(view, server, by_admin=payload["by_admin"])) is not None:
        member = _membership(conn, view, server)
        other_ends = timer.admins_deadline(server.flavor), member.until if member else None
        if min(filter(None, other_ends), default=datetime.max) > latest:
            raise _promised(refused, view, deadline, latest)
    _store(conn, context, server, timer.stating(None), "set_duration")


def _set_own_limit(context: RequestContext, payload: payloads.SetOwnLimit, conn: Connection, view: QueueView) -> None:
    server, now = servers.get(conn, payload["server_uuid"]), utcnow()
    change = own_limits.plan(conn, server, payload["seconds"], now)
    if change.is_longer and (latest := latest_end(view.state, server.uuid)) is not None:
        member = _membership(conn, view, server)
        ends = change.deadline, member.until if member else None
        if min(filter(None, ends), default=datetime.max) > latest:
            raise Conflict(
                f"Cannot change the time limit of server {server.display_name}: after"
                f" {max(latest, now):%Y-%m-%dT%H:%M:%SZ}, its resources are promised to the queue or a reservation."
                " Give a limit that ends by then, or change it when this turn is over."
            )
    own_limits.store(conn, context, change, now)


def _running_timer(conn: Connection, server: Server, refused: str) -> tuple[Timer, datetime]:
    timer = time_limits.of_server(conn, server)
    deadline = timer.deadline(server.flavor) if timer else None
    if timer is None or deadline is None or server.uuid in queue_inputs.in_operation(conn, RELEASING_OPERATIONS):
        raise Conflict(f"{refused}: its time limit is no longer running.")
    return timer, deadline


def _latest(view: QueueView, server: Server, *, by_admin: bool) -> datetime | None:
    """Return how long the turn may last, or None for no bound. An admin may keep a request without a date waiting."""
    if server.stated_seconds is None or by_admin:
        return latest_end(view.state, server.uuid)
    return latest_stated_end(view.state, server.uuid)


def _membership(conn: Connection, view: QueueView, server: Server) -> Membership | None:
    return reservation_members.read(conn, view.state.now, server.uuid).get(server.uuid)


def _store(conn: Connection, context: RequestContext, server: Server, timer: Timer, action: str) -> None:
    time_limits.save_with_stated(conn, server.uuid, timer)
    notice_events.record_action(conn, context, servers.get(conn, server.uuid), action)


def _beyond_reservation(refused: str, member: Membership, wanted: datetime) -> JetbridgeError:
    missing = format_duration(60 * math.ceil((wanted - member.until) / timedelta(minutes=1)))
    error = Conflict(f"{refused}: its reservation ends at {member.until:%Y-%m-%dT%H:%M:%SZ}. Extend that first.")
    return error.with_sentence(
        "refused.extension_reserved",
        at=member.until,
        remedy="reservation_first",
        extension=missing,
        reservation_id=member.chain[-1],
    )


def _promised(refused: str, view: QueueView, deadline: datetime, latest: datetime) -> JetbridgeError:
    seconds, until = int((latest - deadline).total_seconds()), max(latest, view.state.now)
    rest = f"Extend it by at most {format_duration(seconds)}." if seconds > 0 else "Start it again later."
    error = Conflict(
        f"{refused}: after {until:%Y-%m-%dT%H:%M:%SZ}, its resources are promised to the queue or a reservation. {rest}"
    )
    return error.with_sentence("refused.extension_promised", at=until, remedy="shorter" if seconds > 0 else None)
