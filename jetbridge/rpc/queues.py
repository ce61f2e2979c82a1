"""Chooses the RabbitMQ queue behind a routing key, and moves messages when that choice changes.

RabbitMQ cannot change a queue's type or node, so a key has three possible queues, in order of preference:

* ``quorum.KEY`` is replicated. Once it exists, every process uses it, so the instances of a service cannot disagree.
* ``KEY`` is a classic queue, which lives on one node.
* ``standby.KEY`` is a classic queue that replaces ``KEY`` while that node is down, or if another program owns that name.

The consumer binds one of them. It unbinds the others, moves their messages and deletes them. Senders know only the key.
"""

from __future__ import annotations

import logging
import time
from contextlib import suppress
from dataclasses import dataclass
from typing import Any

import kombu
from amqp.exceptions import NotFound, PreconditionFailed

logger = logging.getLogger(__name__)

EXCHANGE = kombu.Exchange("jetbridge", type="topic", durable=True)
RETIRE_SECONDS = 120.0
"""How long a replaced queue must be unused before its deletion. RabbitMQ does not count the unacknowledged messages of a
stopping process, which return to the queue when it exits."""
NO_DELIVERY_LIMIT = 2**31 - 1
"""RabbitMQ 4 drops a message after 20 deliveries by default, and RabbitMQ 3 refuses -1."""


@dataclass(frozen=True)
class QueueOptions:
    """``quorum_replies``: None follows ``quorum``. ``delivery_limit``: 0 is no limit."""

    quorum: bool = False
    quorum_replies: bool | None = None
    delivery_limit: int = 0

    def for_replies(self) -> QueueOptions:
        return QueueOptions(self.quorum if self.quorum_replies is None else self.quorum_replies)


@dataclass(frozen=True)
class _Status:
    up: bool
    messages: int = 0
    consumers: int = 0

    @property
    def unused(self) -> bool:
        return self.up and not self.messages and not self.consumers


def queues_of(key: str) -> tuple[str, str, str]:
    return f"quorum.{key}", key, f"standby.{key}"


def has_queue(channel: Any, key: str) -> bool:
    """Tell whether the key has a queue, even one that is unbound or down."""
    return any(_inspect(channel, queue) is not None for queue in queues_of(key))


class Route:
    """The queues of one routing key. Call ``declare_and_bind`` after connecting, then ``poll`` for as long as ``has_replaced_queues`` is true."""

    def __init__(self, key: str, options: QueueOptions, expires: int | None = None) -> None:
        self.key = key
        self._options = options
        self._arguments: dict[str, object] = {} if expires is None else {"x-expires": expires * 1000}
        self._active: str | None = None
        self._name_is_taken = False
        self._existing: set[str] = set()
        self._unused_since: dict[str, float] = {}

    @property
    def has_replaced_queues(self) -> bool:
        return len(self._existing) > 1

    def declare_and_bind(self, channel: Any) -> str:
        """Declare and bind the best available queue, and return its name."""
        self._existing = set(queues_of(self.key))
        self._name_is_taken = False
        self._unused_since.clear()
        return self.poll(channel)

    def poll(self, channel: Any) -> str:
        """Like ``declare_and_bind``, but skip the queues known to be missing: RabbitMQ logs each such lookup as an error."""
        found = {queue: status for queue in self._existing if (status := _inspect(channel, queue)) is not None}
        quorum, classic, standby = queues_of(self.key)
        if classic in found and found[classic].up and not self._owns_classic(channel):
            logger.warning("Queue %s belongs to another program. Give Jetbridge its own RabbitMQ virtual host", classic)
            self._name_is_taken = True
            del found[classic]
        if self._options.quorum or quorum in found:
            active = quorum
        else:
            active = standby if self._name_is_taken or (classic in found and not found[classic].up) else classic
        if active != self._active or active not in found:
            self._declare(channel, active)
        self._active = active
        self._existing = {active, *found}
        self._unused_since.pop(active, None)
        replaced = {queue: status for queue, status in found.items() if queue != active}
        for queue, status in replaced.items():
            _move_messages(
                channel, queue, active, status.messages
            )  # before the binding, so that they stay ahead of new ones
        EXCHANGE(channel).declare()
        channel.queue_bind(active, EXCHANGE.name, self.key)
        for queue in replaced:
            with suppress(NotFound):
                self._retire(channel, queue, active)
        return active

    def delete(self, channel: Any) -> None:
        """Delete the queues that have neither messages nor consumers. Quorum queues refuse a conditional delete."""
        for queue in self._existing:
            if (status := _inspect(channel, queue)) is not None and status.unused:
                channel.queue_delete(queue)

    def _owns_classic(self, channel: Any) -> bool:
        """Tell whether ``KEY`` has the properties that Jetbridge declares. Nova's queues have the same names."""
        # Without a type, RabbitMQ compares with the virtual host's default, which may have changed.
        for queue_type in ({}, {"x-queue-type": "classic"}):
            with suppress(PreconditionFailed):
                channel.queue_declare(self.key, durable=True, auto_delete=False, arguments=self._arguments | queue_type)
                return True
        return False

    def _declare(self, channel: Any, queue: str) -> None:
        quorum, _, standby = queues_of(self.key)
        if queue == standby and not self._name_is_taken:
            logger.warning(
                "The RabbitMQ node of queue %s is down. Using %s; messages that were queued wait for that node. "
                "Set [oslo_messaging_rabbit]rabbit_quorum_queue to replicate them",
                self.key,
                standby,
            )
        if queue == quorum and not self._options.quorum:
            logger.warning(
                "Using the existing quorum queue %s, although [oslo_messaging_rabbit]rabbit_quorum_queue is off", queue
            )
            return
        arguments = dict(self._arguments)
        if queue == quorum:
            limit = self._options.delivery_limit or NO_DELIVERY_LIMIT
            arguments |= {"x-queue-type": "quorum", "x-delivery-limit": limit}
        try:
            channel.queue_declare(queue, durable=True, auto_delete=False, arguments=arguments)
        except PreconditionFailed as error:
            if "inequivalent arg" not in str(error):
                raise
            logger.warning("Queue %s keeps the arguments that it was created with: %s", queue, error)

    def _retire(self, channel: Any, queue: str, active: str) -> None:
        channel.queue_unbind(queue, EXCHANGE.name, self.key)
        status = _inspect(channel, queue) or _Status(up=False)
        _move_messages(channel, queue, active, status.messages)
        if not status.unused:
            self._unused_since.pop(queue, None)
        elif time.monotonic() - self._unused_since.setdefault(queue, time.monotonic()) > RETIRE_SECONDS:
            channel.queue_delete(queue)
            self._existing.remove(queue)
            del self._unused_since[queue]
            logger.info("Deleted queue %s, which %s has replaced", queue, active)


def _inspect(channel: Any, queue: str) -> _Status | None:
    """Return None if the queue does not exist."""
    try:
        _, messages, consumers = channel.queue_declare(queue, passive=True)
    except NotFound as error:  # also the reply for a queue whose node is down
        return None if "no queue '" in str(error) else _Status(up=False)
    return _Status(True, messages, consumers)


def _move_messages(channel: Any, source: str, target: str, count: int) -> None:
    """Acknowledge each message only after RabbitMQ has confirmed its copy."""
    moved = 0
    while moved < count and (message := channel.basic_get(source)) is not None:
        channel.basic_publish(message, exchange="", routing_key=target, mandatory=True)
        channel.basic_ack(message.delivery_tag)
        moved += 1
    if moved:
        logger.info("Moved %d messages from queue %s to %s", moved, source, target)
