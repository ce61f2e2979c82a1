"""Warns idle servers, and says which warnings still stand. ``evictions.py`` releases the servers."""

from __future__ import annotations

from datetime import datetime, timedelta
from uuid import uuid4

from jetbridge.db import actions, load, notices, reservation_members, reservations
from jetbridge.db.connection import Connection
from jetbridge.model.eviction import Eviction
from jetbridge.model.idle import WARNING_ACTION, release_time
from jetbridge.model.server import Server
from jetbridge.sentences import Sentence
from jetbridge.steps import stop_warnings

MAX_SAMPLE_AGE = timedelta(minutes=15)
"""No server is released on an older sample, however rare its host's passes are."""

_NEXT_SAMPLE = timedelta(minutes=1)


def warn(conn: Connection, server: Server, now: datetime) -> bool:
    """Record the warning as an action and a notice, unless the server is exempt. Return whether it is warned."""
    if server.uuid in reserved(conn, now):
        return False
    request_id, user = f"req-{uuid4()}", Eviction.IDLE.value
    actions.start(conn, server.uuid, WARNING_ACTION, request_id, user_id=user, project_id=server.project_id, now=now)
    actions.finish(conn, server.uuid, request_id, now=now)
    release_at = release_time(server.flavor, now)
    notices.add(conn, stop_warnings.warning(server, Sentence(stop_warnings.IDLE), release_at, now))
    return True


def reserved(conn: Connection, now: datetime) -> set[str]:
    """Return the servers that run in a reservation, or for which one is active."""
    members = {uuid for uuid, end in reservation_members.end_times(conn, now).items() if end > now}
    return members | {each.server for each in reservations.current(conn, now) if each.server and each.start <= now}


def release_times(conn: Connection, now: datetime) -> dict[str, datetime]:
    """Return from when each warned server may be released. That is after ``now`` until a fresh sample allows it."""
    warned = load.warned(conn, now)
    exempt, times = reserved(conn, now) if warned else (), {}
    for uuid, latest in warned.items():
        release_at, postponed_until = latest.idleness.release_at, latest.postponed_until
        # An agent that read the row before a postponement may have written the warning back.
        if (
            release_at is None
            or uuid in exempt
            or (postponed_until is not None and postponed_until > latest.sampled_at)
        ):
            continue
        is_due = latest.idleness.is_due and now - latest.sampled_at <= MAX_SAMPLE_AGE
        times[uuid] = release_at if is_due or release_at > now else now + _NEXT_SAMPLE
    return times


def due(conn: Connection, now: datetime) -> set[str]:
    """Return the servers that may be released now."""
    return {uuid for uuid, time in release_times(conn, now).items() if time <= now}
