"""Records the notices about reservations: their start, a risk, and what another user has done to them."""

from __future__ import annotations

from collections.abc import Iterator
from contextlib import contextmanager
from datetime import datetime, timedelta
from functools import partial

from jetbridge.db import locks, notices, reservation_members, reservations, servers
from jetbridge.db.clock import utcnow
from jetbridge.db.connection import Connection
from jetbridge.db.engine import Database
from jetbridge.model.context import RequestContext
from jetbridge.model.notice import Kind, Notice, event_of, for_owner
from jetbridge.model.reservation import Reservation
from jetbridge.model.server_changes import caused_by
from jetbridge.sentences import Sentence
from jetbridge.steps import joint_notices
from jetbridge.steps.notice_events import LOCK

_BEGUN_WITHIN = timedelta(days=1)
"""An earlier start of a reservation is no news, and its notice may have been purged."""


def announce(database: Database) -> None:
    """Tell the owners of the reservations that have begun."""
    now = utcnow()
    with database.read() as conn:
        is_due = bool(_newly_begun(conn, now))
    if is_due:
        database.write(partial(record_begun, now))


def record_begun(now: datetime, conn: Connection) -> None:
    locks.acquire(conn, LOCK)
    for notice in _newly_begun(conn, now):
        notices.add(conn, notice)


def at_risk(conn: Connection, uuid: str, now: datetime) -> None:
    """Call this before storing that places are missing. A risk that comes and goes gives at most one notice an hour."""
    for each in reservations.matching(conn, uuid):
        if each.id == uuid and not each.missing:
            sentence = Sentence("reservation.at_risk")
            notices.add(conn, _about(conn, each, Kind.RESERVATION_AT_RISK, sentence, now, f"{now:%F %H}"))


def created(conn: Connection, caller: RequestContext, new: Reservation, now: datetime) -> None:
    """Tell the owner of a server that another user has reserved time for it."""
    sentence = caused_by(caller, Sentence("reservation.made"))
    notices.add(conn, _about(conn, new, Kind.RESERVATION_CHANGED, sentence, now))


@contextmanager
def changing(conn: Connection, caller: RequestContext, old: Reservation, now: datetime) -> Iterator[None]:
    """Report the block's change of a reservation, also to the people whose servers now stop at another time."""
    ends = reservation_members.end_times(conn, now)
    yield
    new = next((each for each in reservations.current(conn, now, old.project) if each.id == old.id), None)
    if old.has_ended(now) or (new and new.stop == old.stop):
        return
    if new is None:
        kind, sentence = Kind.RESERVATION_CANCELLED, Sentence("reservation.cancelled")
    else:
        kind, sentence = Kind.RESERVATION_CHANGED, Sentence.of("reservation.changed", longer=new.stop > old.stop)
    notice = _about(conn, new or old, kind, caused_by(caller, sentence), now, caller.request_id)
    notices.add(conn, notice)

    moved = {uuid: end for uuid, end in reservation_members.end_times(conn, now).items() if end != ends.get(uuid)}
    for uuid, server in servers.get_unlocked(conn, moved).items():
        sentence = caused_by(
            caller, Sentence.of("changed.reservation", cancelled=new is None, end=max(moved[uuid], now))
        )
        of_server = for_owner(server, Kind.CHANGED, sentence, now, caller.request_id)
        is_affected = server.project_id == old.project and server.host and not server.is_released
        if is_affected and of_server.recipients() - notice.recipients():
            joint_notices.add(conn, of_server)


def _newly_begun(conn: Connection, now: datetime) -> list[Notice]:
    begun = (each for each in reservations.current(conn, now) if now - _BEGUN_WITHIN < each.ready <= now)
    by_event = {event_of(Kind.RESERVATION_BEGUN, each.id): each for each in begun}
    recorded, sentence = notices.recorded(conn, by_event), Sentence("reservation.begins")
    new = (each for event, each in by_event.items() if event not in recorded)
    return [_about(conn, each, Kind.RESERVATION_BEGUN, sentence, now) for each in new]


def _about(
    conn: Connection, reservation: Reservation, kind: Kind, sentence: Sentence, now: datetime, *occasion: object
) -> Notice:
    """Whoever has reserved time for another's server counts as the asker."""
    uuid, name = reservation.id, reservation.name or reservation.id
    server = servers.get_unlocked(conn, [reservation.server]).get(reservation.server) if reservation.server else None
    owner = server.user_id if server else reservation.user
    asker = None if owner == reservation.user else reservation.user
    sentence = sentence.with_fields(reservation=name, at=reservation.ready, until=reservation.stop)
    fields = sentence.with_fields(server=server.display_name if server else None).fields
    event = event_of(kind, uuid, *occasion)
    return Notice(event, kind, uuid, name, sentence.code, fields, now, reservation.project, owner, asker_id=asker)
