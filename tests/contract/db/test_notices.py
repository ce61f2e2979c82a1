"""Notices are stored once for each event, and kept for a bounded time and number."""

from dataclasses import replace
from datetime import datetime, timedelta

from jetbridge.db import notices
from jetbridge.model.notice import KEPT_FOR, KEPT_PER_RECIPIENT, Kind, Notice

NOW = datetime(2031, 3, 4, 18, 0)
STOP = Notice("0", Kind.STOPPED, "server", "naïve 🚀", "stopped.idle", {"server": "naïve 🚀"}, NOW, "vision", "ana")
FAULT = Notice("fault", Kind.HOST_DOWN, "host_down h1", "h1", "fault.host_down", {}, NOW, seen_at=NOW)


def store(database, *added, purge_at=None):
    """Return the notices that ana, as an admin, has afterwards, the newest first."""

    def write(conn):
        for each in added:
            notices.add(conn, each)
        if purge_at:
            notices.purge(conn, purge_at)
        return notices.newest(conn, "vision", "ana", 2000, admins=True)

    return database.write(write)


def test_an_event_is_stored_once(database):
    [stored] = store(database, STOP, replace(STOP, name="again"))
    assert replace(stored, id=0) == STOP


def test_only_a_lasting_fault_is_kept_beyond_the_period(database):
    assert len(store(database, STOP, FAULT, purge_at=NOW + KEPT_FOR)) == 2
    assert [each.event for each in store(database, purge_at=NOW + KEPT_FOR + timedelta(seconds=1))] == ["fault"]


def test_a_recipients_surplus_goes_but_not_a_pending_warning_or_another_recipients_notice(database):
    warning = replace(STOP, event="warning", kind=Kind.STOP_WARNING, due_at=NOW + timedelta(hours=1))
    many = [replace(STOP, event=str(number)) for number in range(KEPT_PER_RECIPIENT + 2)]
    ended = replace(FAULT, ended_at=NOW)
    kept = store(database, ended, warning, *many, purge_at=NOW)
    assert [each.event for each in reversed(kept)] == ["fault", "warning", *(each.event for each in many[2:])]


def test_the_admins_surplus_goes_too(database):
    many = [replace(FAULT, event=str(number), ended_at=NOW) for number in range(KEPT_PER_RECIPIENT + 1)]
    assert len(store(database, *many, purge_at=NOW)) == KEPT_PER_RECIPIENT
