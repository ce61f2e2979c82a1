"""Queues each new notice for its recipients, and sends what waits.

Each channel with work gets a thread of its own, so a server that hangs delays only its own messages. A message is
recorded as sent after the server has accepted it, so a kill in between repeats that one message.
"""

from __future__ import annotations

import logging
import threading
import time
from collections.abc import Callable, Collection, Iterator, Mapping, Sequence
from dataclasses import dataclass, replace
from datetime import datetime, timedelta
from functools import partial

from jetbridge.db import channels, deliveries, mailboxes, notices
from jetbridge.db.clock import utcnow
from jetbridge.db.connection import Connection
from jetbridge.db.engine import Database
from jetbridge.errors import JetbridgeError, ServiceUnavailable
from jetbridge.model.notice import Notice
from jetbridge.model.sending import CHANNEL_RETRY, MESSAGE_RETRY, Channel, Delivery, Mailbox, next_message, next_try
from jetbridge.sending import messages, targets, transport
from jetbridge.sending.failures import Failure
from jetbridge.sending.members import Members
from jetbridge.steps.notice_truth import still_true

logger = logging.getLogger(__name__)

LEASE = timedelta(seconds=2 * transport.SEND_SECONDS)
"""How long other processes leave a channel to the one that has begun a message."""
DISPATCHED_AT_ONCE = 200
STOP_SECONDS = 5.0


@dataclass(frozen=True)
class _Claim:
    """A message that this process alone sends."""

    channel: Channel
    target: targets.Target
    address: str | None
    deliveries: Sequence[Delivery]
    notices: Sequence[Notice]


class Outbox:
    """``owner`` names this process. ``has_exited`` says whether another is known to be dead."""

    def __init__(
        self,
        database: Database,
        members: Members,
        public_endpoint: str | None,
        owner: str,
        has_exited: Callable[[str], bool],
    ) -> None:
        self._database = database
        self._members = members
        self._public_endpoint = public_endpoint
        self._owner = owner
        self._has_exited = has_exited
        self._threads: dict[str, threading.Thread] = {}
        self._lock = threading.Lock()
        self._stopping = False

    def poll(self) -> None:
        """Queue the new notices, and start sending. It waits for no server."""
        while not self._stopping and (new := self._new_notices()):
            admins, recipients = self._members.known_admins(), self._members.recipients(new)
            self._database.write(partial(_dispatch, admins=admins, recipients=recipients))
        with self._database.read() as conn:
            due = deliveries.channels_with_due(conn, utcnow())
        with self._lock:
            self._threads = {name: thread for name, thread in self._threads.items() if thread.is_alive()}
            for name in () if self._stopping else sorted(due - self._threads.keys()):
                self._threads[name] = threading.Thread(target=self._drain, args=(name,), name="outbox", daemon=True)
                self._threads[name].start()

    def expire(self) -> None:
        """Give up the notices that have waited too long."""

        def write(conn: Connection) -> int:
            channels.lock(conn)
            return deliveries.expire(conn, utcnow())

        if count := self._database.write(write):
            logger.error(
                "Gave up %d notices that could not be sent for a day. See `jetbridge notices channel list`", count
            )

    def stop(self) -> None:
        """Wait briefly for the messages that are being sent. The next start repeats those that take longer."""
        with self._lock:
            self._stopping = True
        end = time.monotonic() + STOP_SECONDS
        for thread in self._threads.values():
            thread.join(max(end - time.monotonic(), 0))

    def _new_notices(self) -> list[Notice]:
        with self._database.read() as conn:
            return notices.undispatched(conn, DISPATCHED_AT_ONCE)

    def _drain(self, name: str) -> None:
        try:
            while not self._stopping and self._send_next(name):
                pass
        except JetbridgeError as error:
            logger.error("Could not work on the notices of channel %s; will retry: %s", name, error.message)
        except Exception:
            logger.exception("Could not work on the notices of channel %s; will retry", name)

    def _send_next(self, name: str) -> bool:
        """Send or drop the channel's next message. Return False if it has none now."""
        now = utcnow()
        with self._database.read() as conn:
            channel = channels.find(conn, name)
            if channel is None or not self._is_free(channel, now):
                return False
            chosen = next_message(deliveries.due(conn, name, now), deliveries.recent_messages(conn, name, now), now)
            found = notices.get(conn, [each.notice_id for each in chosen])
        if not chosen:
            return False
        try:
            found = self._members.readable(chosen[0].user_id, found) if channel.is_mail else found
        except ServiceUnavailable as error:
            self._record(channel, chosen, Failure(error.message))
            return False
        if claim := self._database.write(lambda conn: self._claim(conn, name, chosen, found)):
            self._record(claim.channel, claim.deliveries, self._send(claim))
        return True

    def _send(self, claim: _Claim) -> Failure | None:
        try:
            named = self._members.named(self._database, claim.notices)
            message = messages.of_notices(named, self._public_endpoint, claim.channel, self._members.names())
        except Exception:  # one bad notice must not block the channel
            logger.exception("Could not write the message for notices %s", [each.id for each in claim.notices])
            return Failure("Jetbridge could not write the message. See its log", of_message=True)
        return transport.send(claim.target, message, claim.address)

    def _is_free(self, channel: Channel, now: datetime) -> bool:
        if channel.retry_at and channel.retry_at > now:
            return False
        if channel.sender is None or channel.sender == self._owner:
            return True
        return (channel.sender_until or now) <= now or self._has_exited(channel.sender)

    def _claim(self, conn: Connection, name: str, chosen: Sequence[Delivery], found: Sequence[Notice]) -> _Claim | None:
        """Drop what must not be sent any more, and take the channel for the rest."""
        channels.lock(conn)
        now, channel = utcnow(), channels.find(conn, name)
        if channel is None or not self._is_free(channel, now) or not deliveries.are_due(conn, chosen, now):
            return None
        mailbox = mailboxes.get(conn, chosen[0].user_id)
        wanted = [each for each in found if channel.carries(each) and (mailbox.enabled or not channel.is_mail)]
        valid = {each.id: each for each in still_true(conn, wanted, now)}
        deliveries.drop(conn, [each for each in chosen if each.notice_id not in valid])
        if not (kept := [each for each in chosen if each.notice_id in valid]):
            return None
        channels.save(conn, replace(channel, sender=self._owner, sender_until=now + LEASE))
        target = targets.decrypt(channel.secret, channels.key(conn))
        return _Claim(channel, target, mailbox.address, kept, [valid[each.notice_id] for each in kept])

    def _record(self, used: Channel, message: Sequence[Delivery], failure: Failure | None) -> None:
        def write(conn: Connection) -> None:
            channels.lock(conn)
            now, channel = utcnow(), channels.find(conn, used.name)
            if channel is None:
                return
            if failure is None:
                deliveries.mark_sent(conn, message, now)
            elif failure.of_message:
                since = max(each.created_at for each in message)
                longest = CHANNEL_RETRY if any(each.is_warning for each in message) else MESSAGE_RETRY
                deliveries.postpone(conn, message, next_try(since, now, longest), failure.reason)
            if channel.sender == self._owner:
                channel = replace(channel, sender=None, sender_until=None)
            channels.save(conn, after(channel, failure, now) if channel.secret == used.secret else channel)

        self._database.write(write)
        if failure and failure.reason != used.error:
            logger.warning("Could not send a notice through channel %s; will retry: %s", used.name, failure.reason)
        elif used.error and not failure:
            logger.info("Channel %s works again", used.name)


def after(channel: Channel, failure: Failure | None, now: datetime) -> Channel:
    """Return the channel's health after an attempt to send."""
    if failure is None or failure.of_message:
        sent_at = channel.sent_at if failure else now
        return replace(channel, sent_at=sent_at, error=None, failing_since=None, retry_at=None)
    since = channel.failing_since or now
    return replace(channel, error=failure.reason, failing_since=since, retry_at=next_try(since, now, CHANNEL_RETRY))


def _dispatch(conn: Connection, admins: Collection[str], recipients: Mapping[int, Collection[str]]) -> None:
    """A project's notice that is newer than ``recipients`` is left for the next call."""
    channels.lock(conn)
    new, users = notices.undispatched(conn, DISPATCHED_AT_ONCE), mailboxes.enabled(conn)
    new = [each for each in new if each.project_id is None or each.id in recipients]
    queued = [
        Delivery(channel.name, user_id, notice.id, notice.is_warning, notice.created_at)
        for channel in channels.listing(conn)
        for notice in filter(channel.carries, new)
        for user_id in _recipients(channel, notice, users, recipients.get(notice.id, admins))
    ]
    deliveries.add(conn, queued)
    notices.mark_dispatched(conn, [notice.id for notice in new])


def _recipients(
    channel: Channel, notice: Notice, users: Mapping[str, Mailbox], addressed: Collection[str]
) -> Iterator[str]:
    if not channel.is_mail:
        yield ""
    elif notice.project_id is None:
        yield from (user_id for user_id, mailbox in users.items() if mailbox.was_admin or user_id in addressed)
    else:
        yield from sorted(users.keys() & addressed)
