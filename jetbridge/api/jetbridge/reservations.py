"""/jetbridge/v1/reservations. A member sees only their project's reservations, and no host."""

from __future__ import annotations

from collections.abc import Iterable, Mapping, Sequence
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
from jetbridge.api.results import returns, returns_nothing
from jetbridge.db import choices, queue, quota_usage, request_specs, reservation_members, reservations, servers
from jetbridge.db.clock import utcnow
from jetbridge.db.connection import Connection
from jetbridge.errors import Conflict, Forbidden, Invalid, JetbridgeError, NotFound, ReservationRefused
from jetbridge.model.footprint import restored
from jetbridge.model.request_spec import RequestSpec
from jetbridge.model.reservation import OUT_OF_SERVICE, RESERVATION_HINT, Reservation, may_use_reservation
from jetbridge.model.server import Server
from jetbridge.model.time_limit import DURATION_SYNTAX, MAX_SECONDS, format_duration, parse_duration
from jetbridge.model.times import read_time
from jetbridge.model.waiting import PREEMPTIBLE_KEY, is_preemptible
from jetbridge.quota import demand, reserved
from jetbridge.sentences import Sentence
from jetbridge.steps import evictions, reservation_notices
from jetbridge.views.reservations import (
    CreatedReservation,
    IdAndName,
    ReservationList,
    ReservationResult,
    ReservationView,
)

RULE = "jetbridge:reservations:"
CLOCK_SKEW = timedelta(minutes=5)
"""A start that is at most this far in the past means now."""

REVIEW_SECONDS = 3.0


class NewReservation(Body):
    """``server`` reserves the flavor of an existing server, on a host where that server can start."""

    flavor: Line | None = None
    server: Line | None = None
    count: Annotated[Positive, Field(le=limits.RESERVED_SERVERS.maximum)] = 1
    start: Line = "now"
    duration: Line
    name: Name | None = None


class Creation(Body):
    reservation: NewReservation


class NewEnd(Body):
    """``duration`` counts from the reservation's start."""

    end: Line | None = None
    duration: Line | None = None


class Change(Body):
    reservation: NewEnd


router = APIRouter(prefix=f"{PREFIX}/reservations")


@router.get("", dependencies=[needs(f"{RULE}list")], **returns(ReservationList))
def index(call: ComputeCall, names: NamesOf, ended: bool = False) -> ReservationList:
    """List the ``reservations``. ``ended`` adds recent ones that are over."""
    project, (duration, advance) = call.context.project_scope, _member_limits(call)
    _review(call)
    with call.services.database.read() as conn:
        found = {each.id: each for each in reservations.current(conn, utcnow(), project)}
        if ended:
            recent = reservations.recent(conn, project, len(found) + limits.ENDED_RESERVATIONS.maximum)
            found |= {each.id: each for each in recent}
        views = _views(call, conn, sorted(found.values(), key=lambda each: each.start))
        enabled = choices.allows_reservations(conn, call.services.settings.reservations_enabled)
    return {
        "reservations": [
            {
                **view,
                "project_name": names.projects.get(view["project_id"], view["project_id"]),
                "user": names.user(view["user_id"]),
            }
            for view in views
        ],
        "enabled": enabled,
        "max_duration_seconds": duration,
        "max_advance_seconds": advance,
    }


@router.post("", dependencies=[needs(f"{RULE}create")], **returns(CreatedReservation, 201))
def create(body: Creation, call: ComputeCall) -> CreatedReservation | Response:
    """Reserve the devices of a ``flavor`` or of a ``server`` for a ``duration``. A 409 has the ``earliest`` start."""
    return _create(call, body.reservation)


@router.get("/{key:path}", dependencies=[needs(f"{RULE}show")], **returns(ReservationResult))
def show(key: str, call: ComputeCall) -> ReservationResult:
    """Show a reservation, by ID or name."""
    _review(call)
    with call.services.database.read() as conn:
        return {"reservation": _views(call, conn, [_find(call, conn, key)])[0]}


@router.patch("/{key:path}", dependencies=[needs(f"{RULE}update")], **returns(ReservationResult))
def update(key: str, body: Change, call: ComputeCall) -> ReservationResult | Response:
    """Extend or shorten a reservation, by its ``end`` or ``duration``. A refused extension has the ``latest`` end."""
    services = call.services
    with services.database.read() as conn:
        found = _find(call, conn, key)
        headroom = services.quotas.headroom(conn, found.project, found.user)
        allowances = reserved.allowances_at(conn, headroom, found.project, found.user, found.end, found.server)
    end = _new_end(found, body.reservation)
    if end > found.end:
        _require_enabled(call)
    payload = {
        "id": found.id,
        "end": end.isoformat(),
        "allowances": [asdict(each) for each in allowances],
        "max_seconds": _member_limits(call)[0],
    }
    reply = services.bus.call(call.context, "scheduler", "change_reservation", payload, source="api")
    if not reply["changed"]:
        return _refused_extension(found, end, datetime.fromisoformat(reply["latest"]))
    _wake_scheduler(call)
    with services.database.read() as conn:
        return {"reservation": _views(call, conn, [_find(call, conn, found.id)])[0]}


@router.delete("/{key:path}", dependencies=[needs(f"{RULE}delete")], **returns_nothing())
def delete(key: str, call: ComputeCall) -> Response:
    """End a reservation, and stop its servers."""

    def cancel(conn: Connection) -> None:
        queue.lock(conn)
        found, now = _find(call, conn, key), utcnow()
        with reservation_notices.changing(conn, call.context, found, now):
            reservations.cancel(conn, found, now)

    call.services.database.write(cancel)
    evictions.evict_overdue(call.services.database, call.services.bus, call.services.settings, "api")
    _wake_scheduler(call)
    return Response(status_code=204)


def _wake_scheduler(call: Call) -> None:
    with suppress(JetbridgeError):  # the scheduler's periodic pass serves the queue too
        call.services.bus.cast(call.context, "scheduler", "serve_queue", {}, source="api")


def _review(call: Call) -> None:
    """Have the scheduler bring the risks up to date. If it does not answer, those of its last pass are shown."""
    with call.services.database.read() as conn:
        if not reservations.checksum(conn):
            return
    with suppress(JetbridgeError):
        call.services.bus.call(
            call.context, "scheduler", "review_reservations", {"shared": True}, source="api", timeout=REVIEW_SECONDS
        )


def _require_enabled(call: Call) -> None:
    configured = call.services.settings.reservations_enabled
    with call.services.database.read() as conn:
        if choices.allows_reservations(conn, configured):
            return
    if configured is None:
        raise Forbidden("Reservations are turned off. Ask an admin to run `jetbridge allow reserve`.")
    raise Forbidden("Reservations are turned off by [reservations]enabled=false. Ask an admin to change that option.")


def _create(call: Call, new: NewReservation) -> CreatedReservation | Response:
    services, context = call.services, call.context
    _require_enabled(call)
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
        "server": server,
        "max_seconds": _member_limits(call)[0],
    }
    grant = services.bus.call(context, "scheduler", "reserve", payload, source="api")
    if not grant["granted"]:
        return _refusal(call, new, spec, start, grant)
    with services.database.read() as conn:
        view = _views(call, conn, [_find(call, conn, uuid)])[0]
        return {"reservation": view, "warning": _runs_outside(conn, server, view) if server else None}


def _runs_outside(conn: Connection, server_uuid: str, view: ReservationView) -> str | None:
    """Return a warning if a reservation was made for a server that has devices now, and will not carry on into it."""
    server = servers.get_many(conn, [server_uuid]).get(server_uuid)
    if server is None or server.host is None or not evictions.holds_resources(server):
        return None
    if any(each["id"] == server_uuid for each in view["carrying_on"]):
        return None
    return (
        f"Server {server.display_name} holds devices now, and the reservation does not keep it running. It enters the"
        " reservation only if it is released, and then started during the period."
    )


def _member_limits(call: Call) -> tuple[int | None, int | None]:
    """Return the longest duration and the furthest start that the caller may ask for, in seconds."""
    if call.allowed(f"{RULE}beyond_max"):
        return None, None
    settings = call.services.settings
    return settings.reservations_max_duration_hours * 3600, settings.reservations_max_advance_days * 86400


def _period(call: Call, new: NewReservation) -> tuple[datetime, datetime]:
    now, seconds = utcnow().replace(microsecond=0), _seconds(new.duration)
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


def _seconds(duration: str) -> int:
    if (seconds := parse_duration(duration)) is None:
        raise Invalid(f"Invalid duration {duration!r}: write {DURATION_SYNTAX}.")
    return seconds


def _new_end(found: Reservation, new: NewEnd) -> datetime:
    now = utcnow()
    if found.has_ended(now):
        raise Conflict(f"Reservation {found.name or found.id} has ended, so it cannot be changed. Create a new one.")
    if new.duration is not None and new.end is None:
        field, end = f"duration {new.duration!r}", found.start + timedelta(seconds=_seconds(new.duration))
    elif new.end is not None and new.duration is None:
        field = f"end {new.end!r}"
        try:
            end = read_time(new.end, max(found.start, now)).replace(microsecond=0)
        except ValueError as error:
            raise Invalid(f"Invalid {field}: {error}.") from None
    else:
        raise Invalid("A change of a reservation needs either an end or a duration: give exactly one of them.")
    if end <= max(found.ready, now):
        raise Invalid(
            f"Invalid {field}: the reservation would end at {timestamp(end)}, and must last beyond"
            f" {timestamp(max(found.ready, now))}. To end it now, delete it."
        )
    if (end - found.start).total_seconds() > MAX_SECONDS:
        raise Invalid(f"Invalid {field}: a reservation may last at most {format_duration(MAX_SECONDS)}.")
    return end


def _refused_extension(found: Reservation, end: datetime, latest: datetime) -> Response:
    """Build the error response, which also has the latest end as a field."""
    rest = f"It can last until {timestamp(latest)}." if latest > found.end else "Reserve a later period instead."
    error = Conflict(
        f"Cannot extend reservation {found.name or found.id} until {timestamp(end)}: its resources are promised to the"
        f" queue or to another reservation. {rest}"
    )
    body: dict[str, Any] = {
        "code": error.code,
        "status": error.http_status,
        "message": error.message,
        "latest": timestamp(latest),
    }
    body["sentence"] = Sentence.of("refused.extension_promised", at=max(latest, found.end)).view()
    return JSONResponse({"error": body}, error.http_status)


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
            spec, uuid = replace(restored(request_specs.get(conn, server.uuid)), force_host=None), server.uuid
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
    code = "refused.reservation"
    if earliest is not None:
        reason += f" The earliest start is {timestamp(earliest)}."
        if max_advance is not None and (earliest - utcnow()).total_seconds() > max_advance:
            reason += " Only an admin can reserve that far ahead."
            code = "refused.reservation_too_far"
    what = f"{new.count} server{'s' * (new.count > 1)} of flavor {spec.flavor.name}"
    error = ReservationRefused(what=what, start=timestamp(start), duration=new.duration, reason=reason)
    body: dict[str, Any] = {
        "code": error.code,
        "status": error.http_status,
        "message": error.message,
        "earliest": timestamp(earliest),
    }
    # A sentence shows no seconds, and its time must be granted when it is typed back.
    whole_minute = earliest and earliest + (datetime.min - earliest) % timedelta(minutes=1)
    body["sentence"] = Sentence.of(code, earliest=whole_minute).view()
    return JSONResponse({"error": body}, error.http_status)


def _find(call: Call, conn: Connection, key: str) -> Reservation:
    """Find a reservation by ID or name. Prefer those that have not ended."""
    found, now = reservations.matching(conn, key, call.context.project_scope) if key else [], utcnow()
    found = [each for each in found if not each.has_ended(now)] or found[-1:]
    if not found:
        raise NotFound(f"Reservation {key} could not be found. See `jetbridge reservation list`.")
    if len(found) > 1:
        ids = ", ".join(each.id for each in found)
        raise Conflict(f"{len(found)} reservations are named {key!r}: use one of the ids {ids}")
    call.require_owner(found[0].project, found[0].user)
    return found[0]


def _made_for(reservation: Reservation, by_uuid: Mapping[str, Server]) -> IdAndName | None:
    """A server that has moved to another project is not named: its name is that project's now."""
    server = by_uuid.get(reservation.server or "")
    if server is None or server.project_id != reservation.project:
        return None
    return {"id": server.uuid, "name": server.display_name}


def _views(call: Call, conn: Connection, found: Sequence[Reservation]) -> list[ReservationView]:
    now, ids = utcnow(), {each.id for each in found}
    chains = {server: each.chain for server, each in reservation_members.read(conn, now).items() if ids & {*each.chain}}
    members = [each for each in servers.get_many(conn, chains).values() if evictions.holds_resources(each)]
    made_for = servers.get_many(conn, [each.server for each in found if each.server])

    def named(servers: Iterable[Server]) -> list[IdAndName]:
        return [{"id": each.uuid, "name": each.display_name} for each in servers]

    views = []
    for each in found:
        view: ReservationView = {
            "id": each.id,
            "name": each.name,
            "project_id": each.project,
            "user_id": each.user,
            "flavor": {"id": each.flavor, "name": each.spec.flavor.name},
            "server": _made_for(each, made_for),
            "count": each.count,
            "start": timestamp(each.start),
            "end": timestamp(each.end),
            "ready": timestamp(each.ready),
            "stop": timestamp(each.stop),
            "status": each.status(now),
            "at_risk": each.missing > 0 and not each.has_ended(now),
            "missing": 0 if each.has_ended(now) else each.missing,
            "risk": (each.risk or OUT_OF_SERVICE) if each.missing and not each.has_ended(now) else None,
            "servers": named(member for member in members if chains[member.uuid][0] == each.id),
            "carrying_on": named(member for member in members if each.id in chains[member.uuid][1:]),
        }
        if call.allowed(f"{RULE}show:host"):
            view["hosts"] = [host for host in each.hosts if host]
        views.append(view)
    return views
