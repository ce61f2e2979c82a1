"""Channels, users' mailboxes, and the choice of the next message."""

from __future__ import annotations

import enum
from collections.abc import Iterable, Mapping, Sequence
from dataclasses import dataclass
from datetime import datetime, timedelta

from jetbridge.model.notice import Kind, Notice

MAIL = "mail"
"""The name of the one channel that sends to users' addresses. Every other channel is a chat."""

GIVE_UP_AFTER = timedelta(hours=24)
FIRST_RETRY = timedelta(seconds=5)
CHANNEL_RETRY = timedelta(minutes=2)
"""The longest wait for a channel that fails. It is shorter than the time that a warning gives."""
MESSAGE_RETRY = timedelta(hours=1)
"""The longest wait for a message that the server has refused."""
UNCONFIRMED_TRIES = 3
"""How often a message is sent that may have arrived each time."""
UNCONFIRMED_RETRY = timedelta(minutes=1)
FAULT_AFTER = timedelta(minutes=3)
"""How long a channel fails before the admins are told."""

RATE_PERIOD = timedelta(hours=1)
SINGLE_MESSAGES = 12
"""How many messages a recipient gets in ``RATE_PERIOD`` before notices are collected."""
DIGEST_GAP = timedelta(minutes=10)
WARNING_GAP = timedelta(seconds=30)
DIGEST_NOTICES = 500


@dataclass(frozen=True)
class Channel:
    """``secret`` is encrypted. The process ``sender`` alone may send, until ``sender_until``."""

    name: str
    service: str
    secret: str
    projects: tuple[str, ...] = ()
    for_admins: bool = False
    sent_at: datetime | None = None
    error: str | None = None
    failing_since: datetime | None = None
    retry_at: datetime | None = None
    sender: str | None = None
    sender_until: datetime | None = None

    @property
    def is_mail(self) -> bool:
        return self.name == MAIL

    def carries(self, notice: Notice) -> bool:
        if notice.kind is Kind.CHANNEL_FAILING and notice.name == self.name:
            return False  # it could arrive only once it is untrue
        return self.is_mail or (self.for_admins if notice.project_id is None else notice.project_id in self.projects)


@dataclass(frozen=True)
class Mailbox:
    """A user's confirmed ``address``. It stays in use while a new one is ``unconfirmed``.

    ``was_admin`` is the role at the last change. It only selects the users whose role is checked for an admins' notice.
    """

    user_id: str
    address: str | None = None
    enabled: bool = False
    was_admin: bool = False
    unconfirmed: str | None = None
    code: str | None = None
    code_expires_at: datetime | None = None
    wrong_codes: int = 0
    codes_sent: int = 0
    counted_since: datetime | None = None


class State(enum.StrEnum):
    WAITING = "waiting"
    SENT = "sent"
    GIVEN_UP = "given_up"


@dataclass(frozen=True)
class Delivery:
    """One notice that waits for one recipient: a user, or with an empty ``user_id`` a chat channel."""

    channel: str
    user_id: str
    notice_id: int
    is_warning: bool
    created_at: datetime
    retry_at: datetime | None = None
    unconfirmed: int = 0


@dataclass(frozen=True)
class Backlog:
    """A channel's notices that wait, and those that it has given up. The server has ``refused`` some that wait."""

    waiting: int = 0
    refused: int = 0
    given_up: int = 0
    refusal: str | None = None


def next_try(failing_since: datetime, now: datetime, longest: timedelta) -> datetime:
    """Wait as long as the failure has lasted, which doubles each wait."""
    return now + min(max(now - failing_since, FIRST_RETRY), longest)


def next_message(waiting: Iterable[Delivery], sent: Mapping[str, Sequence[datetime]], now: datetime) -> list[Delivery]:
    """Choose the notices of a channel's next message. ``sent`` has the times of each recipient's recent messages."""
    by_recipient: dict[str, list[Delivery]] = {}
    for each in sorted(waiting, key=lambda each: (not each.is_warning, each.notice_id)):
        by_recipient.setdefault(each.user_id, []).append(each)
    for user_id, theirs in by_recipient.items():
        times = sent.get(user_id, ())
        left = SINGLE_MESSAGES - len(times)
        if len(theirs) <= left:
            return [min(theirs, key=lambda each: each.notice_id)]
        if left > 0 or now - max(times) >= (WARNING_GAP if theirs[0].is_warning else DIGEST_GAP):
            return theirs[:DIGEST_NOTICES]
    return []
