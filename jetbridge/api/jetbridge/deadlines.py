"""/jetbridge/v1/deadlines: when servers with a time limit will be shelved or released, and changes of that time."""

from __future__ import annotations

from dataclasses import replace
from datetime import datetime, timedelta

from fastapi import APIRouter

from jetbridge.api.call import Call, ComputeCall
from jetbridge.api.compute import server_durations
from jetbridge.api.compute.server_views import timestamp
from jetbridge.api.compute.servers import find
from jetbridge.api.fields import Body, Line
from jetbridge.api.jetbridge.access import PREFIX, find_server
from jetbridge.api.policy import needs
from jetbridge.api.results import returns
from jetbridge.db import choices, queue, reservation_members, reservations, servers, time_limits
from jetbridge.db.clock import utcnow
from jetbridge.db.connection import Connection
from jetbridge.errors import Conflict, Forbidden, Invalid, JetbridgeError
from jetbridge.model.refusals import name_in_commands
from jetbridge.model.server import Server, TaskState
from jetbridge.model.time_limit import (
    DURATION_SYNTAX,
    MAX_KEY,
    MAX_SECONDS,
    Timer,
    admins_limit,
    format_duration,
    has_limit,
    parse_duration,
)
from jetbridge.steps import notice_events, own_limits
from jetbridge.steps.admission import reservation_end
from jetbridge.steps.evictions import shelves_at_deadline
from jetbridge.steps.stop_warnings import holds_gpus
from jetbridge.views.deadlines import DeadlineList, DeadlineView

EXTEND = "jetbridge:servers:extend"


class Extension(Body):
    extend: Line


class OwnLimit(Body):
    limit: Line | None


class Duration(Body):
    duration: Line | None


router = APIRouter(prefix=PREFIX)


@router.get("/deadlines", dependencies=[needs("jetbridge:servers:list")], **returns(DeadlineList))
def index(call: ComputeCall, reserved: bool = False) -> DeadlineList:
    """List the ``deadlines`` of the servers that the caller sees, the earliest first.

    With ``reserved``, the servers that have only a ``reservation_end`` follow.
    """
    with call.services.database.read() as conn:
        ends = reservation_members.end_times(conn, utcnow())
        running = time_limits.running(conn, call.context.project_scope)
        site_allows = choices.extension_seconds(conn) if running else 0
        views = [_view(server, timer, ends.get(server.uuid), site_allows) for server, timer in running]
        views = sorted((view for view in views if view["deadline"]), key=lambda view: str(view["deadline"]))
        if reserved:
            for server in servers.get_many(conn, ends.keys() - {view["id"] for view in views}).values():
                if call.context.sees(server.project_id) and server.host and not server.is_released:
                    views.append(_view(server, None, ends[server.uuid], site_allows))
    return {"deadlines": views}


@router.get("/servers/{key}/deadline", dependencies=[needs("jetbridge:servers:show")], **returns(DeadlineView))
def show(key: str, call: ComputeCall) -> DeadlineView:
    """Show the ``deadline`` of a server's time limit, and its ``reservation_end``."""
    server = find_server(call.services, call.context, key)
    call.require_owner(server.project_id, server.user_id)
    with call.services.database.read() as conn:
        return _read_view(conn, server, time_limits.of_server(conn, server))


@router.post("/servers/{key}/deadline", dependencies=[needs(EXTEND)], **returns(DeadlineView))
def extend(key: str, body: Extension, call: ComputeCall) -> DeadlineView:
    """Postpone a server's deadline by a duration, such as ``8h``."""
    uuid, seconds = find_server(call.services, call.context, key).uuid, parse_duration(body.extend)
    if seconds is None:
        raise Invalid(f"Invalid extension {body.extend!r}: write {DURATION_SYNTAX}.")
    return _extend(call, uuid, seconds)


@router.put("/servers/{key}/duration", dependencies=[needs("jetbridge:servers:duration")], **returns(DeadlineView))
def set_duration(key: str, body: Duration, call: ComputeCall) -> DeadlineView:
    """State how long a server needs its devices in this turn, such as ``2h``. Null drops the duration.

    A waiting request keeps its place. For a running server the time counts from now, and a later end is refused if it
    could delay the queue or a reservation. The server then has the field ``jetbridge:duration_seconds``.
    """
    uuid = find_server(call.services, call.context, key).uuid
    server_durations.change(call, uuid, body.duration)
    with call.services.database.read() as conn:
        server = find(call, uuid, conn)
        return _read_view(conn, server, time_limits.of_server(conn, server))


@router.put("/servers/{key}/deadline", dependencies=[needs("jetbridge:servers:time_limit")], **returns(DeadlineView))
def set_limit(key: str, body: OwnLimit, call: ComputeCall) -> DeadlineView:
    """Give the server its own time limit, such as ``8h``. Null removes it.

    It replaces the flavor's, and counts from now and from each later claim of the devices. The server then has the
    field ``jetbridge:time_limit_seconds``.
    """
    uuid, context = find_server(call.services, call.context, key).uuid, call.context
    seconds = None if body.limit is None else parse_duration(body.limit)
    if body.limit is not None and seconds is None:
        raise Invalid(f"Invalid limit {body.limit!r}: write {DURATION_SYNTAX}.")

    def write(conn: Connection) -> bool:
        """Return False if the turn would get longer while others may count on its end. The scheduler decides that."""
        server, now = find(call, uuid, conn), utcnow()
        change = own_limits.plan(conn, server, seconds, now)
        if change.is_longer and queue.has_promises(conn, now):
            return False
        own_limits.store(conn, context, change, now)
        return True

    if not call.services.database.write(write):
        payload = {"server_uuid": uuid, "seconds": seconds}
        call.services.bus.call(context, "scheduler", "set_own_limit", payload, source="api")
    with call.services.database.read() as conn:
        server = find(call, uuid, conn)
        return _read_view(conn, server, time_limits.of_server(conn, server))


def _extend(call: Call, uuid: str, seconds: int) -> DeadlineView:
    """Store the extension.

    If the queue or a reservation may need the same devices, the scheduler decides and stores it.
    """
    services, context = call.services, call.context

    def extend(conn: Connection) -> tuple[Server, Timer, bool]:
        server, timer = _extended(call, conn, uuid, seconds)
        needs_scheduler = (
            choices.allows_reservations(conn, services.settings.reservations_enabled)
            or queue.is_in_use(conn)
            or bool(reservations.checksum(conn))
        )
        server = replace(server, stated_seconds=timer.stated)
        if not needs_scheduler:
            time_limits.save_with_stated(conn, uuid, timer)
            notice_events.record_action(conn, context, server, "extend_deadline")
        return server, timer, needs_scheduler

    server, timer, needs_scheduler = services.database.write(extend)
    if needs_scheduler and (deadline := timer.deadline(server.flavor)):
        payload = {
            "server_uuid": uuid,
            "deadline": deadline.isoformat(),
            "by_admin": call.allowed(f"{EXTEND}:beyond_max"),
        }
        services.bus.call(context, "scheduler", "extend_time_limit", payload, source="api")
    with services.database.read() as conn:
        return _read_view(conn, server, timer)


def _extended(call: Call, conn: Connection, uuid: str, seconds: int) -> tuple[Server, Timer]:
    server = find(call, uuid, conn)  # the row lock excludes a shelve at the deadline
    timer, refused = time_limits.of_server(conn, server), f"Cannot extend server {server.display_name}"
    if not has_limit(server):
        raise Conflict(f"{refused}: it has no time limit.").with_sentence("refused.no_deadline")
    releasing = server.task_state is TaskState.POWERING_OFF and not shelves_at_deadline(conn, server)
    if timer is None or server.task_state is TaskState.SHELVING or releasing:
        raise _not_running(call, server, seconds)
    allowed = timer.extendable_seconds(server.flavor, choices.extension_seconds(conn))
    if seconds > allowed and not call.allowed(f"{EXTEND}:beyond_max"):
        raise _too_long(server, timer, seconds, allowed)
    timer = timer.extended(server.flavor, seconds)
    if max(timer.extended_seconds, timer.stated or 0) > MAX_SECONDS:
        raise Invalid(f"{refused}: extensions can total at most {format_duration(MAX_SECONDS)}.")
    return server, timer


def _not_running(call: Call, server: Server, seconds: int) -> JetbridgeError:
    """Return the refusal to extend a turn that has ended or not begun. A waiting request can ask for more instead."""
    error = Conflict(
        f"Cannot extend server {server.display_name}: its time limit is not running. A new one begins when the server"
        " next gets its turn."
    )
    longest = admins_limit(server.flavor, server.time_limit_seconds) or MAX_SECONDS
    if server.stated_seconds is None or server.stated_seconds >= longest or holds_gpus(server):
        return error.with_sentence("refused.no_deadline")
    duration = format_duration(min(server.stated_seconds + seconds, longest))
    name = name_in_commands(server, call.context.project)
    return error.with_sentence("refused.no_deadline", remedy="restate", duration=duration, server=name)


def _too_long(server: Server, timer: Timer, seconds: int, allowed: int) -> JetbridgeError:
    """Return the refusal of an extension. It names `jetbridge allow` only if that command would help."""
    refused = f"Cannot extend server {server.display_name}"
    longest = format_duration(allowed) if allowed else None
    if server.time_limit_seconds:
        left = f", which leaves {longest}" if longest else ""
        error = Forbidden(f"{refused}: an administrator has set its time limit{left}. Ask an admin.")
        return error.with_sentence("refused.extension", longest=longest)
    refused += f" by {format_duration(seconds)}"
    rest = f"only {longest} more" if longest else "no extension"
    if MAX_KEY in server.flavor.extra_specs:
        error = Forbidden(f"{refused}: its flavor allows {rest} ({MAX_KEY}). Ask an admin.")
        return error.with_sentence("refused.extension", longest=longest)
    total = format_duration(min(timer.extended(server.flavor, seconds).extended_seconds, MAX_SECONDS))
    error = Forbidden(f"{refused}: this site allows {rest}. Ask an admin to run `jetbridge allow extend {total}`.")
    code = "refused.extension" if allowed or timer.extended_seconds else "refused.extension_off"
    return error.with_sentence(code, longest=longest, remedy="allow_extension", extension=total)


def _read_view(conn: Connection, server: Server, timer: Timer | None) -> DeadlineView:
    return _view(server, timer, reservation_end(conn, server), choices.extension_seconds(conn) if timer else 0)


def _view(server: Server, timer: Timer | None, reserved_until: datetime | None, site_allows: int) -> DeadlineView:
    stop = max(reserved_until, utcnow()) if reserved_until and server.host else None
    view: DeadlineView = {
        "id": server.uuid,
        "name": server.display_name,
        "project_id": server.project_id,
        "reservation_end": timestamp(stop),
        "own_limit_seconds": server.time_limit_seconds,
        "limit_seconds": admins_limit(server.flavor, server.time_limit_seconds),
        "duration_seconds": server.stated_seconds,
        "deadline": None,
        "latest": None,
        "seconds_left": None,
    }
    if timer is not None and (deadline := timer.deadline(server.flavor)) is not None:
        view["deadline"] = timestamp(deadline)
        if timer.admins_deadline(server.flavor) is not None:
            extendable = timer.extendable_seconds(server.flavor, site_allows)
            view["latest"] = timestamp(deadline + timedelta(seconds=extendable))
        view["seconds_left"] = max(int((deadline - utcnow()).total_seconds()), 0)
    return view
