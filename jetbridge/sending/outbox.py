"""Queues each new notice for its recipients, and sends what waits.

Each channel with work gets a thread of its own. It sends in order, but begins the next message if one is slow. A message
is recorded as sent after the server has accepted it, so a kill repeats those that are in flight.
"""

from __future__ import annotations

import logging
import threading
import time
from collections.abc import Callable, Collection, Iterator, Mapping, Sequence
from concurrent.futures import FIRST_COMPLETED, Future, wait
from dataclasses import dataclass, replace
from datetime import datetime, timedelta
from functools import partial

from jetbridge.db import channels, deliveries, mailboxes, notices
from jetbridge.db.clock import utcnow
from jetbridge.db.connection import Connection
from jetbridge.db.engine import Database
from jetbridge.errors import JetbridgeError, ServiceUnavailable
from jetbridge.model.notice import Notice
from jetbridge.model.sending import (
    CHANNEL_RETRY,
    MESSAGE_RETRY,
    UNCONFIRMED_RETRY,
    Channel,
    Delivery,
    Mailbox,
    next_message,
    next_try,
)
from jetbridge.sending import messages, targets, transport
from jetbridge.sending.failures import Failure
from jetbridge.sending.members import Members
from jetbridge.steps.current_notices import still_true

logger = logging.getLogger(__name__)

TIMEOUT_SECONDS = 60.0
HEAD_START_SECONDS = 2.0
"""How long a channel's next message waits for the one before it. This also bounds the number of connections."""
LEASE = timedelta(seconds=TIMEOUT_SECONDS + 2 * transport.EXTRA_SECONDS)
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


_InFlight = dict[Future[Failure | None], _Claim]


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
        in_flight: _InFlight = {}
        while (has_more := self._step(name, in_flight)) or in_flight:
            if not has_more:
                wait(in_flight, HEAD_START_SECONDS, FIRST_COMPLETED)

    def _step(self, name: str, in_flight: _InFlight) -> bool:
        """Record the messages that have ended, and begin the next. Return False if there is none now."""
        try:
            for outcome in [each for each in in_flight if each.done()]:
                claim = in_flight.pop(outcome)
                self._record(claim.channel, claim.deliveries, outcome.result(), is_last=not in_flight)
            return not self._stopping and self._send_next(name, in_flight)
        except JetbridgeError as error:
            logger.error("Could not work on the notices of channel %s; will retry: %s", name, error.message)
        except Exception:
            logger.exception("Could not work on the notices of channel %s; will retry", name)
        return False

    def _send_next(self, name: str, in_flight: _InFlight) -> bool:
        """Begin or drop the channel's next message. Return False if it has none now."""
        now = utcnow()
        with self._database.read() as conn:
            channel = channels.find(conn, name)
            if channel is None or not self._is_free(channel, now):
                return False
            chosen = _choose(conn, name, in_flight.values(), now)
            found = notices.get(conn, [each.notice_id for each in chosen])
        if not chosen:
            return False
        try:
            found = self._members.readable(chosen[0].user_id, found) if channel.is_mail else found
        except ServiceUnavailable as error:
            self._record(channel, chosen, Failure(error.message), is_last=not in_flight)
            return False
        if claim := self._database.write(lambda conn: self._claim(conn, name, chosen, found)):
            outcome: Future[Failure | None] = Future()
            threading.Thread(target=self._send_into, args=(claim, outcome), name="send", daemon=True).start()
            in_flight[outcome] = claim
            wait([outcome], HEAD_START_SECONDS)
        return True

    def _send_into(self, claim: _Claim, outcome: Future[Failure | None]) -> None:
        """An executor would do this, but its threads delay the service's exit."""
        try:
            outcome.set_result(self._send(claim))
        except Exception as error:  # noqa: BLE001  the channel's thread logs it
            outcome.set_exception(error)

    def _send(self, claim: _Claim) -> Failure | None:
        try:
            named = self._members.named(self._database, claim.notices)
            message = messages.of_notices(named, self._public_endpoint, claim.channel, self._members.names(), utcnow())
        except Exception:  # one bad notice must not block the channel
            logger.exception("Could not write the message for notices %s", [each.id for each in claim.notices])
            return Failure("Jetbridge could not write the message. See its log", of_message=True)
        return transport.send(claim.target, message, claim.address, TIMEOUT_SECONDS)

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

    def _record(self, used: Channel, message: Sequence[Delivery], failure: Failure | None, *, is_last: bool) -> None:
        """Store a message's outcome. After the last one in flight, other processes may take the channel."""

        def write(conn: Connection) -> None:
            channels.lock(conn)
            now, channel = utcnow(), channels.find(conn, used.name)
            if channel is None:
                return
            if failure is None:
                deliveries.mark_sent(conn, message, now)
            elif failure.may_have_arrived:
                deliveries.postpone(conn, message, now + UNCONFIRMED_RETRY, failure.reason)
                deliveries.count_unconfirmed(conn, message, now)
            elif failure.of_message:
                since = max(each.created_at for each in message)
                longest = CHANNEL_RETRY if any(each.is_warning for each in message) else MESSAGE_RETRY
                deliveries.postpone(conn, message, next_try(since, now, longest), failure.reason)
            if is_last and channel.sender == self._owner:
                channel = replace(channel, sender=None, sender_until=None)
            if channel.secret == used.secret:
                channel = after(channel, failure, now)
            channels.save(conn, channel)

        self._database.write(write)
        if failure and failure.reason != used.error:
            logger.warning("Could not send a notice through channel %s: %s", used.name, failure.reason)
        elif used.error and not failure:
            logger.info("Channel %s works again", used.name)


def after(channel: Channel, failure: Failure | None, now: datetime) -> Channel:
    """Return the channel's health after an attempt to send.

    No outcome shortens a pause, because the server may have asked for it in its reply to another message.
    """
    if failure is None:
        return replace(channel, sent_at=now, error=None, failing_since=None)
    if failure.of_message and not failure.wait:
        return channel if failure.may_have_arrived else replace(channel, error=None, failing_since=None)
    since = channel.failing_since or now
    retry_at = now + failure.wait if failure.wait else next_try(since, now, CHANNEL_RETRY)
    return replace(channel, error=failure.reason, failing_since=since, retry_at=max(retry_at, channel.retry_at or now))


def _choose(conn: Connection, name: str, in_flight: Collection[_Claim], now: datetime) -> list[Delivery]:
    """Choose the next message as if those in flight had just been sent."""
    taken = {(each.user_id, each.notice_id) for claim in in_flight for each in claim.deliveries}
    waiting = [each for each in deliveries.due(conn, name, now) if (each.user_id, each.notice_id) not in taken]
    sent = deliveries.recent_messages(conn, name, now)
    for claim in in_flight:
        sent.setdefault(claim.deliveries[0].user_id, []).append(now)
    return next_message(waiting, sent, now)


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
