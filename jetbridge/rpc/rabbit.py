"""Sends and receives casts, calls and replies through RabbitMQ.

One thread and one connection consume all queues of a process. A message is acknowledged after its handler ends, so RabbitMQ
redelivers the messages of a dead process (https://www.rabbitmq.com/docs/confirms). Messages use oslo.messaging's 2.0 envelope,
so those queued by an earlier release stay readable.

RabbitMQ also redelivers every message of a live process once one of them exceeds its ``consumer_timeout``. So no message stays
unacknowledged for longer than ``HOLD_SECONDS``: a running one is acknowledged early, and a waiting one is queued again.
"""

from __future__ import annotations

import json
import logging
import queue
import threading
import time
import uuid
from collections import OrderedDict, deque
from collections.abc import Callable, Iterator, Mapping
from concurrent.futures import Future
from contextlib import contextmanager, suppress
from dataclasses import dataclass, field
from functools import partial
from typing import Any

import kombu

from jetbridge.errors import ServiceUnavailable
from jetbridge.rpc.broker import CONNECTION_ERRORS, Broker, disconnect
from jetbridge.rpc.queues import QueueOptions, Route

logger = logging.getLogger(__name__)

POLL_SECONDS = 0.1
RECONNECT_SECONDS = 1.0
HEARTBEAT_SECONDS = 15
"""A hung node is noticed after twice this time, well within a call's timeout."""
HOLD_SECONDS = 20.0
"""Well below one minute, the shortest ``consumer_timeout`` that RabbitMQ supports."""
SETTLE_SECONDS = 5.0
"""How often a replaced or unavailable queue is checked."""
DECLARE_SECONDS = 60.0
STOP_SECONDS = 10.0
REPLY_QUEUE_SECONDS = 1800
"""How long the reply queue of a dead process stays."""
MAX_FINISHED_IDS = 10_000
_CONTEXT = "_context_"


@dataclass(frozen=True)
class Delivery:
    """A received message. Handle it only if ``begin`` returns true, then call ``finish``."""

    context: Mapping[str, Any]
    message: Mapping[str, Any]
    queue: str
    wants_reply: bool
    reply: Callable[[Mapping[str, Any]], None]
    begin: Callable[[], bool]
    finish: Callable[[], None]


@dataclass
class _PendingMessage:
    """An unfinished message. ``copies`` are its unacknowledged deliveries, the first of which arrived at ``since``."""

    key: str
    body: Mapping[str, Any]
    copies: list[kombu.Message] = field(default_factory=list)
    since: float = 0.0
    running: bool = False
    acknowledged: bool = False
    requeued: bool = False


class Receiver:
    """Consumes any number of queues and drops duplicates. ``deliver`` runs in the consumer thread and must not block."""

    def __init__(
        self,
        broker: Broker,
        deliver: Callable[[Delivery], None],
        *,
        queues: QueueOptions = QueueOptions(),
        stop_seconds: float = STOP_SECONDS,
    ) -> None:
        self._options = queues
        self._broker = broker
        self._deliver = deliver
        self._stop_seconds = stop_seconds
        self._reply_queue = f"reply_{uuid.uuid4().hex}"
        self._replies: dict[str, Future[Any]] = {}
        self._tasks: queue.SimpleQueue[Callable[[], None]] = queue.SimpleQueue()
        self._ending = threading.Event()
        self._thread = threading.Thread(target=self._run, name="messages", daemon=True)
        self._pending: dict[str, _PendingMessage] = {}
        self._pending_lock = threading.Lock()
        # Once started, only the consumer thread uses these.
        self._connection: Any = None
        self._routes = {self._reply_queue: Route(self._reply_queue, queues.for_replies(), REPLY_QUEUE_SECONDS)}
        self._consumers: dict[str, kombu.Consumer] = {}
        self._routes_to_poll: deque[tuple[float, Route]] = deque()
        self._next_overdue_check = 0.0
        self._finished_ids: OrderedDict[str, None] = OrderedDict()

    def start(self) -> None:
        """Connect. Raises ``ServiceUnavailable``."""
        try:
            self._connect()
        except CONNECTION_ERRORS as error:
            raise ServiceUnavailable(
                reason=f"RabbitMQ does not answer: {str(error) or type(error).__name__}. Check [DEFAULT]transport_url and that RabbitMQ is running."
            ) from error
        self._thread.start()

    def add(self, name: str) -> None:
        """Declare a queue and consume it."""
        self._run_in_consumer_thread(partial(self._add, Route(name, self._options)))

    def remove(self, name: str) -> None:
        """Stop consuming a queue. Delete it unless it has messages or other consumers."""
        self._run_in_consumer_thread(partial(self._remove, name))

    def pause(self) -> None:
        """Stop taking requests. Running handlers still get their replies and can finish."""

        def cancel_all() -> None:
            for name in self._routes.keys() - {self._reply_queue}:
                del self._routes[name]
                self._cancel(name)

        if self._thread.is_alive():
            self._run_in_consumer_thread(cancel_all, self._stop_seconds)

    def stop(self) -> None:
        """Acknowledge finished messages and disconnect, which returns the others to RabbitMQ."""
        self._ending.set()
        if self._thread.is_alive():
            self._thread.join(self._stop_seconds)
        if self._thread.is_alive():
            logger.warning(
                "The thread that receives messages does not end. RabbitMQ redelivers its messages when this process exits"
            )

    @contextmanager
    def expecting_reply(self) -> Iterator[tuple[dict[str, str], Future[Any]]]:
        """Provide the reply address to put into a call, and the future of its result."""
        call_id = uuid.uuid4().hex
        result = self._replies[call_id] = Future()
        try:
            yield {"_msg_id": call_id, "_reply_q": self._reply_queue}, result
        finally:
            self._replies.pop(call_id, None)

    def _run_in_consumer_thread(self, action: Callable[[], None], seconds: float = DECLARE_SECONDS) -> None:
        """Run ``action`` in the consumer thread, again after each lost connection. kombu is not thread-safe."""
        done, abandoned = threading.Event(), threading.Event()

        def task() -> None:
            if abandoned.is_set():
                return
            try:
                action()
            except CONNECTION_ERRORS:
                self._tasks.put(task)
                raise
            done.set()

        self._tasks.put(task)
        if not done.wait(seconds):
            abandoned.set()
            raise ServiceUnavailable(reason=f"RabbitMQ did not answer within {seconds:g} s")

    # --- the consumer thread ---

    def _run(self) -> None:
        while not self._ending.is_set():
            try:
                if not self._connection.connected:
                    self._connect()
                    logger.info("Reconnected to RabbitMQ")
                self._run_tasks()
                self._handle_overdue()
                self._poll_routes()
                with suppress(TimeoutError):
                    self._connection.drain_events(timeout=POLL_SECONDS)
                self._connection.heartbeat_check()
            except Exception as error:  # noqa: BLE001 - this thread must survive, or no message would arrive
                logger.warning("The connection to RabbitMQ failed; reconnecting: %r", error)
                self._connection.collect()
                self._ending.wait(RECONNECT_SECONDS)
        if self._connection.connected:
            with suppress(*CONNECTION_ERRORS):
                self._run_tasks()
                self._requeue_unfinished()
                self._remove(self._reply_queue)
            disconnect(self._connection)

    def _run_tasks(self) -> None:
        while not self._tasks.empty():
            self._tasks.get()()

    def _connect(self) -> None:
        self._connection = self._broker.connect(HEARTBEAT_SECONDS)
        for pending in self._all_pending():
            pending.copies.clear()  # they belong to the old connection and will be redelivered
        self._consumers.clear()
        self._routes_to_poll.clear()
        for route in list(self._routes.values()):
            self._add(route)

    def _add(self, route: Route) -> None:
        with self._connection.channel() as channel:
            source = route.declare_and_bind(channel)
        self._consume(route, source)

    def _poll_routes(self) -> None:
        if self._routes_to_poll and self._routes_to_poll[0][0] <= time.monotonic():
            _, route = self._routes_to_poll.popleft()
            if self._routes.get(route.key) is route:
                with self._connection.channel() as channel:
                    source = route.poll(channel)
                self._consume(route, source)

    def _consume(self, route: Route, source: str) -> None:
        name = route.key
        if name not in self._consumers or self._consumers[name].queues[0].name != source:
            self._cancel(name)
            consumer = kombu.Consumer(
                self._connection.default_channel,
                [kombu.Queue(source, no_declare=True)],
                on_message=partial(self._received, name),
            )
            consumer.consume()
            self._consumers[name] = consumer
        self._routes[name] = route
        if route.has_replaced_queues:
            self._routes_to_poll.append((time.monotonic() + SETTLE_SECONDS, route))

    def _cancel(self, name: str) -> None:
        if name in self._consumers:
            self._consumers.pop(name).cancel()

    def _remove(self, name: str) -> None:
        if (route := self._routes.pop(name, None)) is not None:
            self._cancel(name)
            with suppress(*self._connection.channel_errors), self._connection.channel() as channel:
                route.delete(channel)

    def _received(self, name: str, raw: kombu.Message) -> None:
        try:
            envelope = json.loads(raw.body)
            body = json.loads(envelope["oslo.message"])
            message_id = str(body["_unique_id"])
        except (ValueError, KeyError, TypeError):
            logger.error("Dropped a message in queue %s: it is not in Jetbridge's format", name)
            raw.ack()
            return
        if name == self._reply_queue:
            if (result := self._replies.pop(str(body.get("_msg_id")), None)) is not None:
                result.set_result(body.get("result"))
            raw.ack()
        elif message_id in self._finished_ids:
            raw.ack()
        elif self._add_pending(message_id, _PendingMessage(name, envelope), raw):
            context = {key.removeprefix(_CONTEXT): value for key, value in body.items() if key.startswith(_CONTEXT)}
            reply, begin = partial(_reply, self._broker, body), partial(self._begin, message_id)
            finish = partial(self._tasks.put, partial(self._finish, message_id))
            self._deliver(Delivery(context, body, name, "_msg_id" in body, reply, begin, finish))

    def _add_pending(self, message_id: str, new: _PendingMessage, raw: kombu.Message) -> bool:
        """Record a delivery. Return false if the message already waits for a worker or runs."""
        with self._pending_lock:
            pending = self._pending.setdefault(message_id, new)
            if not pending.copies:
                pending.since = time.monotonic()
            pending.copies.append(raw)
            pending.requeued = False
        return pending is new

    def _begin(self, message_id: str) -> bool:
        """Runs in the worker thread."""
        with self._pending_lock:
            pending = self._pending[message_id]
            pending.running = not pending.requeued
            if pending.requeued:
                del self._pending[message_id]
            return pending.running

    def _finish(self, message_id: str) -> None:
        self._finished_ids[message_id] = None
        if len(self._finished_ids) > MAX_FINISHED_IDS:
            self._finished_ids.popitem(last=False)
        with self._pending_lock:
            pending = self._pending.pop(message_id)
        for raw in pending.copies:
            raw.ack()

    def _all_pending(self) -> list[_PendingMessage]:
        with self._pending_lock:
            return list(self._pending.values())

    def _handle_overdue(self) -> None:
        now = time.monotonic()
        if now < self._next_overdue_check:
            return
        for pending in self._all_pending():
            if pending.copies and now - pending.since > HOLD_SECONDS:
                self._acknowledge_or_requeue(pending)
                if time.monotonic() - now > POLL_SECONDS:
                    return  # replies must not wait behind a long backlog
        self._next_overdue_check = now + HOLD_SECONDS / 20

    def _acknowledge_or_requeue(self, pending: _PendingMessage) -> None:
        with self._pending_lock:
            copies, pending.copies = pending.copies, []
            pending.acknowledged = pending.running
            pending.requeued = not pending.running
        if pending.requeued:
            # A new copy, because a rejected one would count towards the queue's delivery limit.
            self._requeue(pending)
        for raw in copies:
            raw.ack()

    def _requeue_unfinished(self) -> None:
        for pending in self._all_pending():
            if pending.acknowledged:
                self._requeue(pending)

    def _requeue(self, pending: _PendingMessage) -> None:
        with suppress(LookupError):  # the service was withdrawn
            self._broker.publish(pending.key, pending.body, seconds=RECONNECT_SECONDS)


@dataclass(frozen=True)
class Sender:
    """Raises ``LookupError`` if a queue does not exist, and ``ConnectionError`` if RabbitMQ stays unreachable."""

    broker: Broker
    receiver: Receiver

    def cast(self, name: str, context: Mapping[str, object], message: Mapping[str, Any]) -> None:
        self.broker.publish(name, _envelope(message, context), seconds=self.broker.send_seconds)

    def call(self, name: str, context: Mapping[str, object], message: Mapping[str, Any], timeout: float) -> Any:
        """Return the reply. Also raises ``TimeoutError``."""
        deadline = time.monotonic() + timeout
        with self.receiver.expecting_reply() as (address, result):
            body = _envelope({**message, **address}, context)
            self.broker.publish(name, body, seconds=min(timeout, self.broker.send_seconds), expiration=timeout)
            return result.result(max(deadline - time.monotonic(), 0.0))


def _reply(broker: Broker, call: Mapping[str, Any], result: Mapping[str, Any]) -> None:
    body = _envelope({"result": dict(result), "_msg_id": call["_msg_id"]}, {})
    broker.publish(call["_reply_q"], body, seconds=broker.send_seconds)


def _envelope(message: Mapping[str, Any], context: Mapping[str, object]) -> dict[str, str]:
    body = {**message, **{f"{_CONTEXT}{key}": value for key, value in context.items()}, "_unique_id": uuid.uuid4().hex}
    return {"oslo.version": "2.0", "oslo.message": json.dumps(body)}
