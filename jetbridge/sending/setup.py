"""Adds, tests and removes channels."""

from __future__ import annotations

import threading
from collections.abc import Callable
from dataclasses import replace

from jetbridge import limits
from jetbridge.db import channels, deliveries, notices
from jetbridge.db.clock import utcnow
from jetbridge.db.connection import Connection
from jetbridge.db.engine import Database
from jetbridge.errors import Conflict, Invalid, NotFound, ServiceUnavailable
from jetbridge.model.sending import Channel
from jetbridge.sending import messages, targets, transport
from jetbridge.sending.failures import Failure
from jetbridge.sending.outbox import after

TIMEOUT_SECONDS = 30.0
"""Shorter than the outbox's, because a client waits for the result."""

_waiting_requests = threading.BoundedSemaphore(4)


def _send_now(target: targets.Target, message: messages.Message, address: str | None) -> Failure | None:
    """Send within a request. Few may do so at once, so that a server that hangs cannot take the API's threads."""
    if not _waiting_requests.acquire(blocking=False):
        raise ServiceUnavailable("Other requests are waiting for a mail server or a chat service. Retry in a minute.")
    try:
        return transport.send(target, message, address, TIMEOUT_SECONDS)
    finally:
        _waiting_requests.release()


def add(database: Database, new: Channel, target: targets.Target, address: str | None) -> Channel:
    """Send a test, and only then store the channel. It replaces one of the same name, and takes over what waits."""

    def others(conn: Connection) -> dict[str, Channel]:
        existing = {each.name: each for each in channels.listing(conn)}
        limits.CHANNELS.check({*existing, new.name})
        return existing

    def write(conn: Connection) -> Channel:
        channels.lock(conn)
        if not (existing := others(conn)):
            notices.mark_dispatched(conn)  # without a channel, nothing has looked at them
        secret = targets.encrypt(target, channels.ensure_key(conn, targets.new_key))
        old = existing.get(new.name, new)
        channel = replace(new, secret=secret, sent_at=utcnow(), sender=old.sender, sender_until=old.sender_until)
        channels.save(conn, channel)
        deliveries.retry_now(conn, new.name)
        return channel

    with database.read() as conn:
        others(conn)
    if failure := _send_now(target, messages.test(new), address):
        raise Invalid(f"The test message failed: {failure.reason}. Nothing was changed.")
    return database.write(write)


def send_test(database: Database, name: str, address: str | None) -> None:
    """Send a test. After a success, what waits is sent at once. Raises ``Conflict`` with the cause of a failure."""
    with database.read() as conn:
        tested = _get(conn, name)
    if tested.is_mail and address is None:
        raise Invalid("A test of mail needs a recipient. Give --to ADDRESS, or `test_to` in the API.")
    if address and not tested.is_mail:
        raise Invalid(f"Channel {name} is a chat, which has no e-mail address. Leave the address out.")
    if failure := send_through(database, tested, messages.test(tested), address):
        raise Conflict(f"The test message failed: {failure.reason}.")
    _change(database, name, _resume)


def _resume(conn: Connection, channel: Channel) -> None:
    channels.save(conn, replace(channel, retry_at=None))
    deliveries.retry_now(conn, channel.name)


def send_through(
    database: Database, channel: Channel, message: messages.Message, address: str | None
) -> Failure | None:
    """Send within a request, and record what that shows of the channel's health."""
    with database.read() as conn:
        target = targets.decrypt(channel.secret, channels.key(conn))
    failure = _send_now(target, message, address)

    def record(conn: Connection, latest: Channel) -> None:
        if latest.secret == channel.secret:
            channels.save(conn, after(latest, failure, utcnow()))

    _change(database, channel.name, record)
    return failure


def remove(database: Database, name: str) -> None:
    _change(database, name, lambda conn, _: channels.remove(conn, name))


def _change(database: Database, name: str, change: Callable[[Connection, Channel], None]) -> None:
    def write(conn: Connection) -> None:
        channels.lock(conn)
        change(conn, _get(conn, name))

    database.write(write)


def _get(conn: Connection, name: str) -> Channel:
    if channel := channels.find(conn, name):
        return channel
    raise NotFound(f"Channel {name!r} could not be found. `jetbridge notices channel list` shows the channels.")
