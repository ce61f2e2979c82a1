"""/jetbridge/v1/reservations. A member sees only their project's reservations, and no host."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from contextlib import suppress
from dataclasses import asdict, replace
from datetime import datetime, timedelta
from typing import Annotated, Any

from fastapi import APIRouter, Response
from pydantic import Field
from starlette.responses import JSONResponse

from jetbridge import limits
from jetbridge.api.call import Call, ComputeCall
from jetbridge.api.compute.flavor_request import request_for
from jetbridge.api.compute.server_views import timestamp
from jetbridge.api.fields import Body, Line, Name, Positive
from jetbridge.api.jetbridge.access import PREFIX, find_server
from jetbridge.api.jetbridge.diagnosis import find_flavor
from jetbridge.api.jetbridge.names import NamesOf
from jetbridge.api.policy import needs
from jetbridge.db import queue, quota_usage, request_specs, reservations, servers
from jetbridge.db.clock import utcnow
from jetbridge.db.connection import Connection
from jetbridge.errors import Conflict, Forbidden, Invalid, JetbridgeError, NotFound, ReservationRefused
from jetbridge.model.footprint import restored
from jetbridge.model.request_spec import RequestSpec
from jetbridge.model.reservation import RESERVATION_HINT, Reservation, may_use_reservation
from jetbridge.model.time_limit import DURATION_SYNTAX, MAX_SECONDS, format_duration, parse_duration
from jetbridge.model.times import read_time
from jetbridge.model.waiting import PREEMPTIBLE_KEY, is_preemptible
from jetbridge.quota import demand, reserved
from jetbridge.steps import evictions

RULE = "jetbridge:reservations:"
CLOCK_SKEW = timedelta(minutes=5)
"""A start that is at most this far in the past means now."""


class NewReservation(Body):
    """``server`` reserves the flavor of an existing server on its own host."""

    flavor: Line | None = None
    server: Line | None = None
    count: Annotated[Positive, Field(le=limits.RESERVED_SERVERS.maximum)] = 1
    start: Line = "now"
    duration: Line
    name: Name | None = None


class Creation(Body):
    reservation: NewReservation


router = APIRouter(prefix=f"{PREFIX}/reservations", include_in_schema=False)


@router.get("", dependencies=[needs(f"{RULE}list")])
def index(call: ComputeCall, names: NamesOf, ended: bool = False) -> Any:
    project, (duration, advance) = call.context.project_scope, _member_limits(call)
    with call.services.database.read() as conn:
        found = {each.id: each for each in reservations.current(conn, utcnow(), project)}
        if ended:
            recent = reservations.recent(conn, project, len(found) + limits.ENDED_RESERVATIONS.maximum)
            found |= {each.id: each for each in recent}
        views = _views(call, conn, sorted(found.values(), key=lambda each: each.start))
    return {
        "reservations": [
            {**view, "project_name": names.projects.get(view["project_id"], view["project_id"])} for view in views
        ],
        "enabled": call.services.settings.reservations_enabled,
        "max_duration_seconds": duration,
        "max_advance_seconds": advance,
    }


@router.post("", status_code=201, dependencies=[needs(f"{RULE}create")])
def create(body: Creation, call: ComputeCall) -> Any:
    return _create(call, body.reservation)


@router.get("/{key:path}", dependencies=[needs(f"{RULE}show")])
def show(key: str, call: ComputeCall) -> Any:
    with call.services.database.read() as conn:
        return {"reservation": _views(call, conn, [_find(call, conn, key)])[0]}


@router.delete("/{key:path}", status_code=204, dependencies=[needs(f"{RULE}delete")])
def delete(key: str, call: ComputeCall) -> Response:
    def cancel(conn: Connection) -> None:
        queue.lock(conn)
        reservations.cancel(conn, _find(call, conn, key).id, utcnow())

    call.services.database.write(cancel)
    evictions.evict_overdue(call.services.database, call.services.bus, call.services.settings, "api")
    with suppress(JetbridgeError):  # the scheduler's periodic pass serves the queue too
        call.services.bus.cast(call.context, "scheduler", "serve_queue", {}, source="api")
    return Response(status_code=204)


def _create(call: Call, new: NewReservation) -> Any:
    services, context = call.services, call.context
    if not services.settings.reservations_enabled:
        raise Forbidden("Reservations are turned off. Ask an admin to set [reservations]enabled=true.")
    start, end = _period(call, new)
    spec, server = _request(call, new)
    with services.database.read() as conn:
        headroom = services.quotas.headroom(conn, spec.project_id, context.user)
        allowances = reserved.allowances_at(conn, headroom, spec.project_id, context.user, start, server)
        amounts = demand.of_server(spec, quota_usage.device_kinds(conn))
    uuid = services.new_id()
    payload = {
        "id": uuid,
        "name": new.name or "",
        "spec": request_specs.to_json(spec),
        "count": new.count,
        "start": start.isoformat(),
        "end": end.isoformat(),
        "amounts": dict(amounts),
        "allowances": [asdict(each) for each in allowances],
    }
    grant = services.bus.call(context, "scheduler", "reserve", payload, source="api")
    if not grant["granted"]:
        return _refusal(call, new, spec, start, grant)
    with services.database.read() as conn:
        return {"reservation": _views(call, conn, [_find(call, conn, uuid)])[0]}


def _member_limits(call: Call) -> tuple[int | None, int | None]:
    """Return the longest duration and the furthest start that the caller may ask for, in seconds."""
    if call.allowed(f"{RULE}beyond_max"):
        return None, None
    settings = call.services.settings
    return settings.reservations_max_duration_hours * 3600, settings.reservations_max_advance_days * 86400


def _period(call: Call, new: NewReservation) -> tuple[datetime, datetime]:
    now, seconds = utcnow().replace(microsecond=0), parse_duration(new.duration)
    if seconds is None:
        raise Invalid(f"Invalid duration {new.duration!r}: write {DURATION_SYNTAX}.")
    try:
        start = now if new.start.strip().lower() == "now" else read_time(new.start, now - CLOCK_SKEW)
    except ValueError as error:
        raise Invalid(f"Invalid start {new.start!r}: {error}.") from None
    if start < now - CLOCK_SKEW:
        raise Invalid(f"Invalid start {new.start!r}: it is in the past. The time is now {timestamp(now)}.")
    start = max(start.replace(microsecond=0), now)
    ahead, (max_duration, max_advance) = (start - now).total_seconds(), _member_limits(call)
    if ahead > MAX_SECONDS:
        raise Invalid(f"Invalid start {new.start!r}: it may be at most {format_duration(MAX_SECONDS)} ahead.")
    if max_duration is not None and seconds > max_duration:
        raise Forbidden(
            f"The duration {new.duration} exceeds the limit of {format_duration(max_duration)}"
            " ([reservations]max_duration_hours). Choose a shorter one, or ask an admin."
        )
    if max_advance is not None and ahead > max_advance:
        raise Forbidden(
            f"The start {timestamp(start)} is more than {format_duration(max_advance)} ahead"
            " ([reservations]max_advance_days). Choose an earlier one, or ask an admin."
        )
    return start, start + timedelta(seconds=seconds)


def _request(call: Call, new: NewReservation) -> tuple[RequestSpec, str | None]:
    """Return the request of one reserved server, and the UUID of the existing server that it is for, if any."""
    if new.flavor is not None and new.server is None:
        spec, uuid = request_for(call, find_flavor(call, new.flavor)), None
    elif new.server is not None and new.flavor is None:
        server = find_server(call.services, call.context, new.server)
        call.require_owner(server.project_id, server.user_id)
        if new.count != 1:
            raise Invalid(f"Invalid count {new.count}: a reservation for server {server.display_name} has one place.")
        with call.services.database.read() as conn:
            spec, uuid = replace(restored(request_specs.get(conn, server.uuid)), force_host=server.host), server.uuid
        if not may_use_reservation(spec):
            raise Conflict(f"Server {server.display_name} was created with the hint {RESERVATION_HINT}=none.")
    else:
        raise Invalid("A reservation needs either a flavor or a server: give exactly one of them.")
    if is_preemptible(spec.flavor):
        raise Invalid(f"Flavor {spec.flavor.name} has {PREEMPTIBLE_KEY}, so it cannot be reserved. Use another flavor.")
    return spec, uuid


def _refusal(call: Call, new: NewReservation, spec: RequestSpec, start: datetime, grant: Mapping[str, Any]) -> Response:
    """Build the error response, which also has the earliest start as a field."""
    earliest = datetime.fromisoformat(grant["earliest"]) if grant["earliest"] else None
    reason, (_, max_advance) = grant["reason"], _member_limits(call)
    if earliest is not None:
        reason += f" The earliest start is {timestamp(earliest)}."
        if max_advance is not None and (earliest - utcnow()).total_seconds() > max_advance:
            reason += " Only an admin can reserve that far ahead."
    what = f"{new.count} server{'s' * (new.count > 1)} of flavor {spec.flavor.name}"
    error = ReservationRefused(what=what, start=timestamp(start), duration=new.duration, reason=reason)
    body = {"code": error.code, "status": error.http_status, "message": error.message, "earliest": timestamp(earliest)}
    return JSONResponse({"error": body}, error.http_status)


def _find(call: Call, conn: Connection, key: str) -> Reservation:
    """Find a reservation by ID or name. Prefer those that have not ended."""
    found, now = reservations.matching(conn, key, call.context.project_scope) if key else [], utcnow()
    found = [each for each in found if each.end > now] or found[-1:]
    if not found:
        raise NotFound(f"Reservation {key} could not be found. See `jetbridge reservation list`.")
    if len(found) > 1:
        ids = ", ".join(each.id for each in found)
        raise Conflict(f"{len(found)} reservations are named {key!r}: use one of the ids {ids}")
    call.require_owner(found[0].project, found[0].user)
    return found[0]


def _views(call: Call, conn: Connection, found: Sequence[Reservation]) -> list[dict[str, Any]]:
    now, ids = utcnow(), {each.id for each in found}
    reservation_by_server = {server: uuid for server, uuid in reservations.members(conn).items() if uuid in ids}
    active_members = [
        each for each in servers.get_many(conn, reservation_by_server).values() if evictions.holds_resources(each)
    ]
    return [
        {
            "id": each.id,
            "name": each.name,
            "project_id": each.project,
            "user_id": each.user,
            "flavor": {"id": each.flavor, "name": each.spec.flavor.name},
            "count": each.count,
            "start": timestamp(each.start),
            "end": timestamp(each.end),
            "status": each.status(now),
            "at_risk": each.missing > 0 and each.end > now,
            "missing": each.missing if each.end > now else 0,
            "servers": [
                {"id": member.uuid, "name": member.display_name}
                for member in active_members
                if reservation_by_server[member.uuid] == each.id
            ],
            **({"hosts": [host for host in each.hosts if host]} if call.allowed(f"{RULE}show:host") else {}),
        }
        for each in found
    ]
