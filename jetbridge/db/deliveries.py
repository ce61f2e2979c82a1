"""Stores which notice waits for which recipient. Hold ``channels.lock`` for a change."""

from __future__ import annotations

from collections.abc import Sequence
from datetime import datetime

import sqlalchemy as sa
from sqlalchemy.engine import Connection

from jetbridge.db.codec import from_row, to_row
from jetbridge.db.tables import deliveries
from jetbridge.model.sending import GIVE_UP_AFTER, RATE_PERIOD, UNCONFIRMED_TRIES, Backlog, Channel, Delivery, State

_d = deliveries.c
_WAITS = _d.state == State.WAITING.value
_WAS_SENT = _d.state == State.SENT.value
_GIVEN_UP = _d.state == State.GIVEN_UP.value
_IS_DUE = sa.and_(_WAITS, sa.or_(_d.retry_at.is_(None), _d.retry_at <= sa.bindparam("now")))
_OF_CHANNEL = _d.channel == sa.bindparam("of_channel")
_DUE = sa.select(deliveries).where(_IS_DUE, _OF_CHANNEL)
_DUE_CHANNELS = sa.select(_d.channel).where(_IS_DUE).distinct()
_SENT = sa.select(_d.user_id, _d.ended_at).where(_WAS_SENT, _OF_CHANNEL, _d.ended_at > sa.bindparam("since")).distinct()


def add(conn: Connection, new: Sequence[Delivery]) -> None:
    if new:
        rows = [to_row(deliveries, each, state=State.WAITING.value, error=None, ended_at=None) for each in new]
        conn.execute(deliveries.insert(), rows)


def due(conn: Connection, channel: str, now: datetime) -> list[Delivery]:
    return [from_row(Delivery, row) for row in conn.execute(_DUE, {"of_channel": channel, "now": now})]


def channels_with_due(conn: Connection, now: datetime) -> set[str]:
    return set(conn.scalars(_DUE_CHANNELS, {"now": now}))


def are_due(conn: Connection, message: Sequence[Delivery], now: datetime) -> bool:
    count = sa.select(sa.func.count()).where(_IS_DUE, _in(message))
    return conn.scalar(count, {"now": now}) == len(message)


def recent_messages(conn: Connection, channel: str, now: datetime) -> dict[str, list[datetime]]:
    """Return when each recipient got the messages that count for its rate."""
    times: dict[str, list[datetime]] = {}
    for user_id, sent_at in conn.execute(_SENT, {"of_channel": channel, "since": now - RATE_PERIOD}):
        times.setdefault(user_id, []).append(sent_at)
    return times


def mark_sent(conn: Connection, message: Sequence[Delivery], now: datetime) -> None:
    conn.execute(deliveries.update().where(_in(message)).values(state=State.SENT.value, ended_at=now, error=None))


def postpone(conn: Connection, message: Sequence[Delivery], until: datetime, error: str) -> None:
    conn.execute(deliveries.update().where(_in(message)).values(retry_at=until, error=error))


def count_unconfirmed(conn: Connection, message: Sequence[Delivery], now: datetime) -> None:
    """Count an attempt that may have arrived, and give up the notices for which it was the last."""
    conn.execute(deliveries.update().where(_in(message)).values(unconfirmed=_d.unconfirmed + 1))
    used_up = deliveries.update().where(_in(message), _d.unconfirmed >= UNCONFIRMED_TRIES)
    conn.execute(used_up.values(state=State.GIVEN_UP.value, ended_at=now))


def retry_now(conn: Connection, channel: str) -> None:
    conn.execute(deliveries.update().where(_WAITS, _d.channel == channel).values(retry_at=None))


def drop(conn: Connection, message: Sequence[Delivery]) -> None:
    if message:
        conn.execute(deliveries.delete().where(_in(message)))


def drop_all(conn: Connection) -> None:
    conn.execute(deliveries.delete())


def expire(conn: Connection, now: datetime) -> int:
    """Delete the rows that nothing counts any more, and give up what has waited too long. Return how much that is."""
    conn.execute(deliveries.delete().where(_WAS_SENT, _d.ended_at < now - RATE_PERIOD))
    conn.execute(deliveries.delete().where(_GIVEN_UP, _d.ended_at < now - GIVE_UP_AFTER))
    overdue = deliveries.update().where(_WAITS, _d.created_at < now - GIVE_UP_AFTER)
    return conn.execute(overdue.values(state=State.GIVEN_UP.value, ended_at=now)).rowcount


def backlog(conn: Connection, channel: str) -> Backlog:
    of_channel = _d.channel == channel
    waiting = sa.select(sa.func.count(), sa.func.count(_d.error), sa.func.max(_d.error)).where(_WAITS, of_channel)
    count, refused, refusal = conn.execute(waiting).one()
    given_up = conn.scalar(sa.select(sa.func.count()).where(_GIVEN_UP, of_channel))
    return Backlog(count, refused, given_up or 0, refusal)


def outage(conn: Connection, channel: Channel) -> tuple[datetime, str] | None:
    """Return since when and why a channel sends nothing: it fails as a whole, or each of its messages does."""
    if channel.failing_since and channel.error:
        return channel.failing_since, channel.error
    failed = sa.select(_d.created_at, _d.error).where(_d.channel == channel.name, _d.error.is_not(None))
    if channel.sent_at:
        failed = failed.where(_d.created_at > channel.sent_at)
    first = conn.execute(failed.order_by(_d.created_at).limit(1)).first()
    return (first.created_at, first.error) if first else None


def _in(message: Sequence[Delivery]) -> sa.ColumnElement[bool]:
    """Match deliveries that have one recipient."""
    ids = [each.notice_id for each in message]
    return sa.and_(_d.channel == message[0].channel, _d.user_id == message[0].user_id, _d.notice_id.in_(ids))
