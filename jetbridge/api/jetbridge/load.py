"""/jetbridge/v1/servers/SERVER/load: a server's load now and in the last days, and the postponement of its idle release."""

from __future__ import annotations

from collections.abc import Sequence
from datetime import datetime, timedelta

from fastapi import APIRouter

from jetbridge.api.call import ComputeCall
from jetbridge.api.compute.server_views import timestamp
from jetbridge.api.compute.servers import find
from jetbridge.api.fields import Body, Line
from jetbridge.api.jetbridge.access import PREFIX, find_server
from jetbridge.api.policy import needs
from jetbridge.api.results import returns
from jetbridge.db import load
from jetbridge.db.clock import utcnow
from jetbridge.db.connection import Connection
from jetbridge.errors import Conflict, Invalid
from jetbridge.model.guests.load import HISTORY, IDLE_KEY, STEP, Load, reports_load
from jetbridge.model.idle import MAX_POSTPONEMENT, idle_limit, releases_always
from jetbridge.model.server import PowerState, Server, TaskState
from jetbridge.model.time_limit import format_duration, parse_duration
from jetbridge.steps import idle_servers, notice_events
from jetbridge.views.load import LoadFigures, LoadHistory, LoadSummary, ServerLoad

router = APIRouter(prefix=f"{PREFIX}/servers")


class Postponement(Body):
    postpone: Line


@router.get("/{key}/load", dependencies=[needs("jetbridge:servers:show")], **returns(LoadHistory))
def show(key: str, call: ComputeCall, period: str = "1d") -> LoadHistory:
    """Show a server's ``load``, its ``idle`` state, and its ``history`` over a ``period`` of at most ``7d``."""
    server = find_server(call.services, call.context, key)
    call.require_owner(server.project_id, server.user_id)
    now = utcnow()
    start = now - _duration("period", period, HISTORY)
    with call.services.database.read() as conn:
        view, points = _view(conn, server), load.history(conn, server.uuid, start)
    return {
        **view,
        "start": timestamp(start),
        "end": timestamp(now),
        "step_seconds": int(STEP.total_seconds()),
        "history": [{**_figures(each.start, each.load), "seconds": round(each.seconds)} for each in points],
    }


@router.post("/{key}/load", dependencies=[needs("jetbridge:servers:postpone")], **returns(ServerLoad))
def postpone(key: str, body: Postponement, call: ComputeCall) -> ServerLoad:
    """Postpone the release of an idle server by a duration, such as ``8h``."""
    uuid, context = find_server(call.services, call.context, key).uuid, call.context
    duration = _duration("postponement", body.postpone, MAX_POSTPONEMENT)

    def write(conn: Connection) -> ServerLoad:
        server, now = find(call, uuid, conn), utcnow()  # the row lock excludes a release
        refused = f"Cannot postpone the release of server {server.display_name}"
        if idle_limit(server.flavor) is None:
            raise Conflict(f"{refused}: its flavor has no {IDLE_KEY}, so it is never released for being idle.")
        if server.host is None or server.is_released or server.task_state is TaskState.POWERING_OFF:
            raise Conflict(f"{refused}: it is shutting down, or holds no GPU. Start it first.")
        load.postpone(conn, uuid, now + duration, now)
        notice_events.record_action(conn, context, server, "postpone_idle", postponed=body.postpone.strip())
        return _view(conn, server)

    return call.services.database.write(write)


def summaries(conn: Connection, servers: Sequence[Server]) -> dict[str, LoadSummary]:
    """Return the fields ``load`` and ``idle`` of each server's view."""
    now, stored = utcnow(), load.stored(conn, [each.uuid for each in servers])
    has_warnings = any(each.idleness.release_at for each in stored.values())
    warned = idle_servers.release_times(conn, now) if has_warnings else {}
    return {each.uuid: _summary(each, stored.get(each.uuid), each.uuid in warned, now) for each in servers}


def _summary(server: Server, latest: load.Latest | None, is_warned: bool, now: datetime) -> LoadSummary:
    latest, limit = latest or load.Latest(now, now), idle_limit(server.flavor)
    is_current = latest.valid_until > now and server.host is not None and not server.is_released
    postponed_until = latest.postponed_until if limit else None
    runs = is_current and server.power_state is PowerState.RUNNING
    return {
        "load": _figures(latest.sampled_at, latest.load) if runs else None,
        "idle": {
            "since": timestamp(latest.idleness.since if is_current else None),
            "limit_seconds": int(limit.total_seconds()) if limit else None,
            "release_at": timestamp(latest.idleness.release_at if is_warned else None),
            "only_when_needed": not releases_always(server.flavor),
            "postponed_until": timestamp(postponed_until if postponed_until and postponed_until > now else None),
        },
    }


def _view(conn: Connection, server: Server) -> ServerLoad:
    summary = summaries(conn, [server])[server.uuid]
    return {"id": server.uuid, "name": server.display_name, "reporter": reports_load(server.flavor), **summary}


def _figures(time: datetime, figures: Load) -> LoadFigures:
    rounded = Load(*(None if value is None else round(value, 1) for value in figures))
    return {
        "time": timestamp(time),
        "gpu": rounded.gpu,
        "gpu_peak": rounded.gpu_peak,
        "cpu": rounded.cpu,
        "disk": rounded.disk,
        "network": rounded.network,
    }


def _duration(name: str, text: str, maximum: timedelta) -> timedelta:
    seconds, limit = parse_duration(text), int(maximum.total_seconds())
    if seconds is None or seconds > limit:
        raise Invalid(
            f"Invalid {name} {text[:40]!r}: write a duration such as 90m or 8h, of at most {format_duration(limit)}."
        )
    return timedelta(seconds=seconds)
