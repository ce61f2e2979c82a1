"""Stores the time limit that an administrator gives one server in place of its flavor's."""

from __future__ import annotations

from dataclasses import dataclass, replace
from datetime import datetime, timedelta

from jetbridge.db import actions, servers, time_limits
from jetbridge.db.connection import Connection
from jetbridge.errors import Conflict
from jetbridge.model.context import RequestContext
from jetbridge.model.server import Footprint, Server, VmState
from jetbridge.model.time_limit import Timer, format_duration, has_limit, limit_seconds
from jetbridge.sentences.message import own
from jetbridge.steps import notice_events
from jetbridge.steps.stop_warnings import warn_of_time_limit

_ROUNDING = timedelta(seconds=1)
"""A stated duration is stored in whole seconds, so its end shifts a little when the timer restarts."""


@dataclass(frozen=True)
class Change:
    """``seconds`` is the new limit, or None to remove it. ``old`` and ``new`` are the timers of the present turn."""

    server: Server
    seconds: int | None
    old: Timer | None = None
    new: Timer | None = None

    @property
    def deadline(self) -> datetime | None:
        return self.new.deadline(self.server.flavor) if self.new else None

    @property
    def is_longer(self) -> bool:
        before = self.old.deadline(self.server.flavor) if self.old else None
        return before is not None and (self.deadline or datetime.max) > before + _ROUNDING


def plan(conn: Connection, server: Server, seconds: int | None, now: datetime) -> Change:
    """Return what a new limit does to the server's turn. Raises ``Conflict`` while the server is busy."""
    has_no_devices = server.vm_state in (VmState.BUILDING, VmState.SHELVED_OFFLOADED) or server.is_released
    if server.task_state is not None and not has_no_devices:
        raise Conflict(f"Server {server.display_name} is {server.task_state}. Retry when that has ended.")
    if server.host is None or server.footprint is not Footprint.FULL:
        return Change(server, seconds)
    old = time_limits.of_server(conn, server) if has_limit(server) else None
    return Change(server, seconds, old, _replacing(old, server, seconds, now))


def store(conn: Connection, context: RequestContext, change: Change, now: datetime) -> None:
    uuid, seconds = change.server.uuid, change.seconds
    servers.update(conn, uuid, time_limit_seconds=seconds)
    if change.new is None:
        time_limits.end(conn, uuid)
    else:
        time_limits.save_with_stated(conn, uuid, change.new)
    server = servers.get(conn, uuid)
    warn_of_time_limit(conn, server, now)
    notice_events.record_action(conn, context, server, "set_time_limit")
    text = f"set a time limit of {format_duration(seconds)}" if seconds else "removed the server's own time limit"
    actions.set_message(conn, uuid, context.request_id, own(f"An administrator {text}."))


def _replacing(old: Timer | None, server: Server, own_limit: int | None, now: datetime) -> Timer | None:
    """Return the timer under another limit of the server's own. A stated duration keeps its end."""
    if own_limit is not None:
        return Timer(now, own_limit=own_limit).stating(old.stated_deadline if old else None)
    if old is None or not (old.stated or limit_seconds(server.flavor)):
        return None
    new = replace(old, own_limit=None)
    before, after = old.admins_deadline(server.flavor), new.admins_deadline(server.flavor)
    if before is None or after is None or after >= before:
        return new
    # The flavor's shorter limit may have passed already. It counts from now, so that the owner is warned.
    restarted = replace(new, started_at=min(now, old.started_at + (before - after)))
    return restarted.stating(old.stated_deadline)
