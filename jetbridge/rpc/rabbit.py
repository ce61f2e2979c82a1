"""Sends and receives casts, calls and replies through RabbitMQ.

One thread and one connection consume all queues of a process. A message is acknowledged after its handler ends, so RabbitMQ
redelivers the messages of a dead process (https://www.rabbitmq.com/docs/confirms). Messages use oslo.messaging's 2.0 envelope,
so those queued by an earlier release stay readable.
"""

from __future__ import annotations

import json
import logging
import queue
import threading
import time
import uuid
from collections import OrderedDict
from collections.abc import Callable, Iterator, Mapping
from concurrent.futures import Future
from contextlib import contextmanager, suppress
from dataclasses import dataclass
from functools import partial
from typing import Any

import kombu

from jetbridge.errors import ServiceUnavailable
from jetbridge.rpc.broker import CONNECTION_ERRORS, EXCHANGE, Broker, disconnect

logger = logging.getLogger(__name__)

SEND_SECONDS = 40.0
"""Long enough for RabbitMQ to restart."""
POLL_SECONDS = 0.1
RECONNECT_SECONDS = 1.0
HEARTBEAT_SECONDS = 60
DECLARE_SECONDS = 60.0
STOP_SECONDS = 10.0
REPLY_QUEUE_SECONDS = 1800
"""How long the reply queue of a dead process stays."""
MAX_FINISHED_IDS = 10_000
_CONTEXT = "_context_"


@dataclass(frozen=True)
class Delivery:
    """A received message. Unless ``finish`` is called, RabbitMQ redelivers it when the connection closes."""

    context: Mapping[str, Any]
    message: Mapping[str, Any]
    queue: str
    wants_reply: bool
    reply: Callable[[Mapping[str, Any]], None]
    finish: Callable[[], None]


class Receiver:
    """Consumes any number of queues and drops duplicates. ``deliver`` runs in the consumer thread and must not block."""

    def __init__(
        self, broker: Broker, deliver: Callable[[Delivery], None], *, stop_seconds: float = STOP_SECONDS
    ) -> None:
        self._broker = broker
        self._deliver = deliver
        self._stop_seconds = stop_seconds
        self._reply_queue = f"reply_{uuid.uuid4().hex}"
        self._replies: dict[str, Future[Any]] = {}
        self._tasks: queue.SimpleQueue[Callable[[], None]] = queue.SimpleQueue()
        self._ending = threading.Event()
        self._thread = threading.Thread(target=self._run, name="messages", daemon=True)
        # Once started, only the consumer thread uses these.
        self._connection: Any = None
        self._consumers: dict[str, kombu.Consumer] = {}
        self._unacknowledged: dict[str, list[kombu.Message]] = {}
        self._finished: OrderedDict[str, None] = OrderedDict()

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
        self._in_thread(partial(self._consume, name))

    def remove(self, name: str) -> None:
        """Stop consuming a queue. Delete it unless it has messages or other consumers."""
        self._in_thread(partial(self._remove, name))

    def pause(self) -> None:
        """Stop taking requests. Running handlers still get their replies and can finish."""

        def cancel_all() -> None:
            for name in self._consumers.keys() - {self._reply_queue}:
                self._consumers.pop(name).cancel()

        if self._thread.is_alive():
            self._in_thread(cancel_all, self._stop_seconds)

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

    def _in_thread(self, action: Callable[[], None], seconds: float = DECLARE_SECONDS) -> None:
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
                with suppress(TimeoutError):
                    self._connection.drain_events(timeout=POLL_SECONDS)
                self._connection.heartbeat_check()
            except Exception as error:  # noqa: BLE001 - the process is deaf without this thread
                logger.warning("The connection to RabbitMQ failed; reconnecting: %r", error)
                self._connection.collect()
                self._ending.wait(RECONNECT_SECONDS)
        if self._connection.connected:
            with suppress(*CONNECTION_ERRORS):
                self._run_tasks()
                self._remove(self._reply_queue)
            disconnect(self._connection)

    def _run_tasks(self) -> None:
        while not self._tasks.empty():
            self._tasks.get()()

    def _connect(self) -> None:
        self._connection = self._broker.connect(HEARTBEAT_SECONDS)
        for copies in self._unacknowledged.values():
            copies.clear()  # they belong to the old connection and will be redelivered
        for name in {self._reply_queue, *self._consumers}:
            self._consume(name)

    def _consume(self, name: str) -> None:
        expires = REPLY_QUEUE_SECONDS if name == self._reply_queue else None
        source = kombu.Queue(name, EXCHANGE, routing_key=name, durable=True, expires=expires)
        consumer = kombu.Consumer(self._connection.default_channel, [source], on_message=partial(self._received, name))
        consumer.consume()
        self._consumers[name] = consumer

    def _remove(self, name: str) -> None:
        if name in self._consumers:
            self._consumers.pop(name).cancel()
        # A refusal closes the channel, so use a separate one.
        with suppress(*self._connection.channel_errors), self._connection.channel() as channel:
            channel.queue_delete(queue=name, if_unused=True, if_empty=True)

    def _received(self, name: str, raw: kombu.Message) -> None:
        try:
            body = json.loads(json.loads(raw.body)["oslo.message"])
            message_id = str(body["_unique_id"])
        except (ValueError, KeyError, TypeError):
            logger.error("Dropped a message in queue %s: it is not in Jetbridge's format", name)
            raw.ack()
            return
        if name == self._reply_queue:
            if (result := self._replies.pop(str(body.get("_msg_id")), None)) is not None:
                result.set_result(body.get("result"))
            raw.ack()
        elif message_id in self._finished:
            raw.ack()
        elif message_id in self._unacknowledged:
            self._unacknowledged[message_id].append(raw)
        else:
            self._unacknowledged[message_id] = [raw]
            context = {key.removeprefix(_CONTEXT): value for key, value in body.items() if key.startswith(_CONTEXT)}
            finish = partial(self._tasks.put, partial(self._finish, message_id))
            self._deliver(Delivery(context, body, name, "_msg_id" in body, partial(_reply, self._broker, body), finish))

    def _finish(self, message_id: str) -> None:
        self._finished[message_id] = None
        if len(self._finished) > MAX_FINISHED_IDS:
            self._finished.popitem(last=False)
        for raw in self._unacknowledged.pop(message_id):
            raw.ack()


@dataclass(frozen=True)
class Sender:
    """Raises ``LookupError`` if a queue does not exist, and ``ConnectionError`` if RabbitMQ stays unreachable."""

    broker: Broker
    receiver: Receiver

    def cast(self, name: str, context: Mapping[str, object], message: Mapping[str, Any]) -> None:
        self.broker.publish(name, _envelope(message, context), seconds=SEND_SECONDS)

    def call(self, name: str, context: Mapping[str, object], message: Mapping[str, Any], timeout: float) -> Any:
        """Return the reply. Also raises ``TimeoutError``."""
        deadline = time.monotonic() + timeout
        with self.receiver.expecting_reply() as (address, result):
            body = _envelope({**message, **address}, context)
            self.broker.publish(name, body, seconds=min(timeout, SEND_SECONDS), expiration=timeout)
            return result.result(max(deadline - time.monotonic(), 0.0))


def _reply(broker: Broker, call: Mapping[str, Any], result: Mapping[str, Any]) -> None:
    body = _envelope({"result": dict(result), "_msg_id": call["_msg_id"]}, {})
    broker.publish(call["_reply_q"], body, seconds=SEND_SECONDS)


def _envelope(message: Mapping[str, Any], context: Mapping[str, object]) -> dict[str, str]:
    body = {**message, **{f"{_CONTEXT}{key}": value for key, value in context.items()}, "_unique_id": uuid.uuid4().hex}
    return {"oslo.version": "2.0", "oslo.message": json.dumps(body)}
