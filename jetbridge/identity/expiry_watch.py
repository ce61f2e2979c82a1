"""Warns users before their access ends, and cancels their queued work afterwards."""

from __future__ import annotations

from collections.abc import Iterable
from datetime import datetime, timedelta

from jetbridge.db import clock, notices, queue
from jetbridge.db.clock import utcnow
from jetbridge.identity.directory import Edit, UserDirectory
from jetbridge.identity.expiry import has_ended
from jetbridge.identity.users import Principal
from jetbridge.model.admittance import WARNING_LEAD
from jetbridge.model.notice import Kind, Notice, event_of
from jetbridge.sentences import Sentence

CHECK_SECONDS = 2.0
REPEAT_AFTER = timedelta(minutes=1)
"""A preemption, or a request that was admitted just before the end, can queue a server later."""

_Event = tuple[str, datetime, bool]
"""A user's id, the end of their access, and whether that has passed."""


class ExpiryWatch:
    """Each API process has one. Its work is idempotent, so a restart or a restore only repeats it."""

    def __init__(self, directory: UserDirectory) -> None:
        self._directory = directory
        self._handled: set[_Event] = set()
        self._reviewed_at = datetime.min

    def check(self) -> None:
        """While no end is near or past, the database is not used."""
        now = utcnow()
        events = _events((account.entry.principal for account in self._directory.last_read().values()), now)
        is_repeat_due = any(is_past for _, _, is_past in events) and abs(now - self._reviewed_at) >= REPEAT_AFTER
        if (is_repeat_due or not events <= self._handled) and clock.doubt() is None:
            self._handled = self._directory.edit(self._review)
            self._reviewed_at = now
            self._directory.accounts()  # another process may have moved an end

    def _review(self, edit: Edit) -> set[_Event]:
        users = [account.entry.principal for account in edit.accounts().values()]
        waiting_projects = {entry.project_id for entry in queue.entries(edit.conn)}
        for user in users:
            is_new = not _events([user], edit.now) <= self._handled
            if not has_ended(user, edit.now):
                if is_new:
                    _warn(edit, user)
            elif is_new or user.project_id in waiting_projects:
                edit.end_access(user)
        return _events(users, edit.now)


def _events(users: Iterable[Principal], now: datetime) -> set[_Event]:
    ends = ((user.user_id, user.end.at) for user in users if user.end)
    return {(user_id, end, end <= now) for user_id, end in ends if end - now <= WARNING_LEAD}


def _warn(edit: Edit, user: Principal) -> None:
    assert user.end is not None
    sentence = Sentence.of("users.lapsing" if user.end.is_lapse else "users.expiring", end=user.end.at)
    notice = Notice(
        event=event_of(Kind.ACCESS_ENDING, user.user_id, user.project_id, user.end.at),
        kind=Kind.ACCESS_ENDING,
        subject=user.user_id,
        name=user.user_name,
        code=sentence.code,
        fields=sentence.fields,
        created_at=edit.now,
        project_id=user.project_id,
        user_id=user.user_id,
        due_at=user.end.at,
    )
    notices.add(edit.conn, notice)
