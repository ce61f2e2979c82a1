"""Warns the owners of servers before a time limit or the end of a reservation. ``idle_servers.py`` warns of idleness."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from dataclasses import replace
from datetime import datetime, timedelta
from functools import partial

from jetbridge.db import choices, clock, notices, reservation_members, servers, time_limits
from jetbridge.db.connection import Connection
from jetbridge.db.engine import Database
from jetbridge.db.reservation_members import Membership
from jetbridge.model.jobs.job_resume import may_resume
from jetbridge.model.notice import MIN_LEAD, Kind, Notice, for_owner, is_warning_due
from jetbridge.model.server import Footprint, Server, VmState
from jetbridge.model.time_limit import Timer, format_duration
from jetbridge.sentences import Sentence

TIME_LIMIT, RESERVATION_END, IDLE = "soon.time_limit", "soon.reservation_end", "soon.idle"
CLOCK = "soon.clock"
SUGGESTED_EXTENSION_SECONDS = 3600


def warning(server: Server, sentence: Sentence, stop: datetime, now: datetime) -> Notice:
    """Return the warning of one stop. A postponed stop is another event."""
    notice = for_owner(server, Kind.STOP_WARNING, sentence.with_fields(at=stop), now, sentence.code, stop)
    return replace(notice, due_at=stop)


def holds_gpus(server: Server) -> bool:
    return not server.deleted and server.host is not None and server.footprint is Footprint.FULL


def end_of_turn(conn: Connection, server: Server, now: datetime) -> datetime | None:
    """Return when the server's time limit or reservation will stop it."""
    return min((each for each in _ends(conn, server, now) if each > now), default=None)


def _ends(conn: Connection, server: Server, now: datetime) -> list[datetime]:
    timer = time_limits.of_server(conn, server)
    ends = (timer.deadline(server.flavor) if timer else None, _reservation_end(conn, server, now))
    return list(filter(None, ends))


def warn_of_time_limit(conn: Connection, server: Server, now: datetime) -> None:
    """Warn now if a time limit that has just begun or changed may end before the periodic pass sees it."""
    timer = time_limits.of_server(conn, server)
    if timer is None or not _is_limit_near(server, timer, now):
        return
    if notice := _of_time_limit(
        server, timer, _reservation_end(conn, server, now), now, choices.extension_seconds(conn)
    ):
        notices.add(conn, notice)


def record_due(
    database: Database,
    timers: Sequence[tuple[Server, Timer]],
    members: Mapping[str, Membership],
    now: datetime,
    pass_seconds: float,
) -> None:
    """Record the warnings that are due. Without any, this reads nothing."""
    min_lead = 2 * timedelta(seconds=pass_seconds)
    ends = {uuid: each.until for uuid, each in members.items()}
    near = [(server, timer) for server, timer in timers if _is_limit_near(server, timer, now, min_lead)]
    ending = {uuid: each for uuid, each in members.items() if _ends_soon(each, now, min_lead)}
    if not (ending or near):
        return
    deadlines = {server.uuid: timer.deadline(server.flavor) for server, timer in timers}
    ending = {uuid: each for uuid, each in ending.items() if each.until <= (deadlines.get(uuid) or datetime.max)}
    with database.read() as conn:
        site_allows = choices.extension_seconds(conn)
        found = [_of_time_limit(server, timer, ends.get(server.uuid), now, site_allows) for server, timer in near]
        for uuid, server in servers.get_many(conn, ending).items():
            found.append(_of_reservation(server, ending[uuid], now))
        due = [each for each in found if each and each.due_at and each.due_at > now]
        recorded = notices.recorded(conn, [each.event for each in due])
    for notice in due:
        if notice.event not in recorded:
            database.write(partial(_add, notice))


def warn_of_clock(database: Database, now: datetime) -> None:
    """Warn the servers whose usual warning a jump of the clock would skip. Without a doubt, this reads nothing."""
    if (doubt := clock.doubt()) is None:
        return
    with database.read() as conn:
        limited = {server.uuid: server for server, _ in time_limits.running(conn)}
        limited |= servers.get_many(conn, reservation_members.read(conn, now))
        found = [notice for server in limited.values() if (notice := _of_clock(conn, server, doubt, now))]
        recorded = notices.recorded(conn, [each.event for each in found])
    for notice in found:
        if notice.event not in recorded:
            database.write(partial(_add, notice))


def is_spared(conn: Connection, server: Server, now: datetime) -> bool:
    """Return whether a server's stop must wait for the end of the warning from ``warn_of_clock``."""
    doubt = clock.doubt()
    return doubt is not None and _of_clock(conn, server, doubt, now) is not None


def _of_clock(conn: Connection, server: Server, doubt: clock.Doubt, now: datetime) -> Notice | None:
    """A guest that is off has no work to save, so it gives its GPUs back without a warning."""
    if server.deleted or server.vm_state in (VmState.STOPPED, VmState.ERROR, VmState.BUILDING):
        return None
    end = min(_ends_in_doubt(conn, server, doubt, now), default=datetime.max)
    was_cancelled = end == datetime.min
    has_usual_warning = doubt.ignores_step and end <= now + MIN_LEAD
    if was_cancelled or has_usual_warning or end >= doubt.until + MIN_LEAD:
        return None
    return warning(server, Sentence(CLOCK), max(end, doubt.until), now)


def _ends_in_doubt(conn: Connection, server: Server, doubt: clock.Doubt, now: datetime) -> list[datetime]:
    """A turn that has begun by the doubted clock has its whole length and its usual warning, even if that is wrong."""
    timer = time_limits.of_server(conn, server)
    if timer and not doubt.ignores_step and timer.started_at >= doubt.since:
        return list(filter(None, [_reservation_end(conn, server, now)]))
    return _ends(conn, server, now)


def _clock_warning_stands(conn: Connection, stop: datetime, server: Server, now: datetime) -> bool:
    """The process that asks may not share the conductor's doubt, because it was not restarted."""
    doubt = clock.doubt()
    shown = doubt.since if doubt else now
    is_near = shown < stop <= shown + clock.SETTLE + MIN_LEAD
    return is_near and any(end <= stop for end in _ends(conn, server, now))


def stands(conn: Connection, notice: Notice, server: Server, now: datetime) -> bool:
    """Return whether the time limit or the reservation's end of this warning is still the first to stop the server."""
    if notice.code == CLOCK and notice.due_at:
        return _clock_warning_stands(conn, notice.due_at, server, now)
    if notice.due_at is None or notice.due_at <= now:
        return False
    timer = time_limits.of_server(conn, server)
    stops = {
        TIME_LIMIT: timer.deadline(server.flavor) if timer else None,
        RESERVATION_END: _reservation_end(conn, server, now),
    }
    return stops[notice.code] == notice.due_at == min(filter(None, stops.values()))


def _reservation_end(conn: Connection, server: Server, now: datetime) -> datetime | None:
    return reservation_members.end_times(conn, now, server.uuid).get(server.uuid) if holds_gpus(server) else None


def _add(notice: Notice, conn: Connection) -> None:
    server = servers.get_many(conn, [notice.subject]).get(notice.subject)  # the lock excludes other conductors
    if server is not None and stands(conn, notice, server, notice.created_at):
        notices.add(conn, notice)


def _is_limit_near(server: Server, timer: Timer, now: datetime, min_lead: timedelta = timedelta(0)) -> bool:
    stop = timer.deadline(server.flavor)
    return stop is not None and is_warning_due(timer.started_at, stop, now, min_lead)


def _of_time_limit(
    server: Server, timer: Timer, reserved_until: datetime | None, now: datetime, site_allows: int
) -> Notice | None:
    """Return None if the reservation ends first. No extension can pass that end, so the suggested one stays within it."""
    stop = timer.deadline(server.flavor)
    if stop is None or (reserved_until and reserved_until < stop) or may_resume(server.job):
        return None
    minutes_left = (reserved_until - stop) // timedelta(minutes=1) if reserved_until else 0
    longest = min(60 * minutes_left or SUGGESTED_EXTENSION_SECONDS, SUGGESTED_EXTENSION_SECONDS)
    if seconds := min(timer.extendable_seconds(server.flavor, site_allows), longest):
        return warning(server, Sentence.of(TIME_LIMIT, remedy="extend", extension=format_duration(seconds)), stop, now)
    return warning(server, Sentence.of(TIME_LIMIT, remedy="ask_extension"), stop, now)


def _ends_soon(member: Membership, now: datetime, min_lead: timedelta) -> bool:
    return member.until > now and is_warning_due(member.since or now, member.until, now, min_lead)


def _of_reservation(server: Server, member: Membership, now: datetime) -> Notice | None:
    if not holds_gpus(server) or may_resume(server.job):
        return None
    # The server runs until the end of the last reservation that it carries on into.
    sentence = Sentence.of(RESERVATION_END, remedy="extend_reservation", reservation_id=member.chain[-1])
    return warning(server, sentence, member.until, now)
