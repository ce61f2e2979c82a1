"""The control plane's end of one session with a host. Nothing that the host sends is trusted."""

from __future__ import annotations

import asyncio
import itertools
import logging
import secrets
import socket
import threading
import time
from collections.abc import Callable, Iterator, MutableMapping, Sequence
from concurrent.futures import Future, wait
from contextlib import ExitStack, contextmanager, suppress
from dataclasses import dataclass, field
from functools import partial
from typing import Any

from websockets.asyncio.server import ServerConnection, broadcast
from websockets.exceptions import ConnectionClosed, ConnectionClosedOK

from jetbridge.errors import HypervisorError
from jetbridge.hostlink import streams, wire
from jetbridge.hostlink.agent import outdated
from jetbridge.hostlink.calls import Call, OversizedReply
from jetbridge.hostlink.credentials import digest
from jetbridge.hostlink.wire import Envelope, Hello, Message
from jetbridge.limits import HOST_BULK_BYTES
from jetbridge.virt.connection import HypervisorEvent, LinkLost

logger = logging.getLogger(__name__)

POLL_SECONDS = 0.5
"""How often a waiting call reports its progress and checks for cancellation."""
CLEANUP_SECONDS = 10.0
"""How long a lost link waits for the control plane's end of a transfer to fail."""
BURST, PER_SECOND = 500, 50
"""A host's events and reports of progress are read at this rate at most."""
REPLY_UNIT = 128 << 10
"""The number of reply bytes that count as one event in that rate limit. This bounds the time spent on parsing."""


class _RateLimit:
    """A token bucket."""

    def __init__(self) -> None:
        self._tokens, self._last_refill = float(BURST), time.monotonic()

    def pause_after(self, cost: float) -> float:
        """Take tokens, and return the seconds until the bucket is no longer overdrawn."""
        now = time.monotonic()
        self._tokens, self._last_refill = min(BURST, self._tokens + PER_SECOND * (now - self._last_refill)) - cost, now
        return max(-self._tokens / PER_SECOND, 0)


@dataclass
class Ticket:
    """A one-time token that lets one host open one stream. ``serve`` gets the control plane's end, in a thread of its own."""

    link: Link
    serve: Callable[[socket.socket], None]
    secret: str = field(default_factory=secrets.token_urlsafe)
    used: bool = False
    outcome: Future[None] = field(default_factory=Future)

    def run(self, end: socket.socket) -> None:
        with end:
            try:
                self.serve(end)
                self.outcome.set_result(None)
            except Exception as error:  # noqa: BLE001 - the call that issued the ticket raises it
                self.outcome.set_exception(error)

    def wait(self) -> None:
        """Wait until the stream has been served, if the host opened it. Raises the error of ``serve``, and ``LinkLost``."""
        while self.used and not wait([self.outcome], POLL_SECONDS).done:
            if self.link.ended.is_set():
                wait([self.outcome], CLEANUP_SECONDS)  # the next session may send the same image again
                break
        if self.link.ended.is_set():
            raise LinkLost
        if self.used:
            self.outcome.result()


@dataclass
class _Pending:
    reply: Future[Message] = field(default_factory=Future)
    percent: int = 0


class Link:
    """Sends calls to one host. Calls block, and may come from any thread.

    ``tickets`` is the listener's table of unused stream tickets, keyed by the digest of their secret.
    ``held_locks`` returns the locks of the calling thread.
    Once the link has ended, ``failure`` says why, unless the host's agent was stopped.
    """

    def __init__(
        self,
        host: str,
        credential: str,
        hello: Hello,
        websocket: ServerConnection,
        tickets: MutableMapping[str, Ticket],
    ) -> None:
        self.host, self.credential, self.hello = host, credential, hello
        self.address = str(websocket.remote_address[0]).removeprefix("::ffff:")
        self.failure: str | None = None
        self.held_locks: Callable[[], Sequence[str]] = tuple
        self.on_event: Callable[[HypervisorEvent], None] = lambda event: None
        self.ended = threading.Event()
        self.streams: set[ServerConnection] = set()
        self._websocket, self._tickets, self._loop = websocket, tickets, asyncio.get_running_loop()
        self._pending: dict[int, _Pending] = {}
        self._numbers = itertools.count(1)
        self._lock = threading.Lock()
        self._streaming_result, self._stream_rate = threading.Lock(), _RateLimit()

    def call(self, call: Call, *positional: Any, **named: Any) -> Any:
        """Raises the host's error, ``NotSupported`` if its agent lacks the call, and ``LinkLost``. Nothing is resent."""
        if call.name not in self.hello.calls:
            raise outdated(self.host, call.name)
        arguments = call.bind(*positional, **named)
        body = call.encode_arguments(arguments)
        if len(body) > HOST_BULK_BYTES.maximum:
            reason = f"the request has more than {HOST_BULK_BYTES.maximum} bytes"
            raise HypervisorError(operation=call.name, host=self.host, reason=reason)
        reply = self._exchange_with_streams(call, body, arguments)
        try:
            if reply.kind == "result":
                return call.decode_result(reply.body)
            error = wire.decode_error(reply.body)
        except OversizedReply as excess:
            raise HypervisorError(operation=call.name, host=self.host, reason=f"the reply has {excess}") from None
        except ValueError as invalid:
            self.close(f"its reply to {call.name} is invalid: {str(invalid)[:200]!a}")
            raise LinkLost from None
        raise error

    @contextmanager
    def ticket(self, serve: Callable[[socket.socket], None]) -> Iterator[Ticket]:
        """Let the host open one stream while the block runs."""
        ticket = Ticket(self, serve)
        self._tickets[digest(ticket.secret)] = ticket
        try:
            yield ticket
        finally:
            self._tickets.pop(digest(ticket.secret), None)

    def send(self, message: Message) -> None:
        """Send without waiting. ``broadcast`` needs no task, which saves a fifth of a call's CPU time."""
        with suppress(RuntimeError):  # the listener has stopped
            self._loop.call_soon_threadsafe(broadcast, [self._websocket], message.encode())

    async def answers(self, seconds: float) -> bool:
        """Return whether the host answers a ping in time."""
        with suppress(ConnectionClosed, TimeoutError):
            async with asyncio.timeout(seconds):
                await (await self._websocket.ping())
            return not self.ended.is_set()
        return False

    def close(self, reason: str, *, is_failure: bool = True) -> None:
        """End the session and its streams, and tell the host why. Waiting calls raise ``LinkLost``."""
        with self._lock:
            if self.ended.is_set():
                return
            self.failure = reason if is_failure else None
            self.ended.set()
            waiting, self._pending = self._pending, {}
        logger.warning("The link to host %s has ended: %s", self.host, reason)
        for pending in waiting.values():
            pending.reply.set_exception(LinkLost())

        async def close() -> None:
            for stream in list(self.streams):
                stream.transport.abort()
            with suppress(ConnectionClosed, TimeoutError):
                async with asyncio.timeout(2):
                    await self._websocket.send(Message("refused", body=reason.encode(errors="replace")).encode())
                    await self._websocket.close()
            self._websocket.transport.abort()

        with suppress(RuntimeError):
            asyncio.run_coroutine_threadsafe(close(), self._loop)

    async def receive(self) -> None:
        """Read the host's messages until the session ends, at a limited rate."""
        rate = _RateLimit()
        try:
            while not self.ended.is_set():
                message = Message.decode(await self._websocket.recv())
                is_reply = message.kind in ("result", "streamed-result", "error")
                (self._handle_reply if is_reply else self._handle_notification)(message)
                if (pause := rate.pause_after(len(message.body) / REPLY_UNIT if is_reply else 1)) or not is_reply:
                    await asyncio.sleep(pause)
        except ConnectionClosedOK:
            self.close("its agent closed the connection", is_failure=False)
        except ConnectionClosed as error:
            self.close(f"the connection was lost ({str(error)[:200]!a})")
        except ValueError as error:
            self.close(f"it sent an invalid message ({str(error)[:200]!a})")
        await self._websocket.wait_closed()

    def _exchange(self, call: Call, body: bytes, arguments: dict[str, Any]) -> Message:
        number, pending = next(self._numbers), _Pending()
        with self._lock:
            if self.ended.is_set():
                raise LinkLost
            self._pending[number] = pending
        self.send(Message("enveloped-call", number, call.name, body))
        return self._wait(call, number, pending, arguments)

    def _exchange_with_streams(self, call: Call, body: bytes, arguments: dict[str, Any]) -> Message:
        """Like ``_exchange``, but large arguments and a large result each pass through a stream."""
        chunks: list[bytes] = []
        with ExitStack() as tickets:
            result = tickets.enter_context(self.ticket(partial(self._read_result, call.reply_bytes, chunks)))
            locks = tuple(self.held_locks())
            envelope = Envelope(result_ticket=result.secret, result_bytes=call.reply_bytes, locks=locks)
            if len(body) > wire.INLINE_BYTES:
                envelope.arguments_ticket = tickets.enter_context(self.ticket(partial(_send, body))).secret
                body = str(len(body)).encode()
            reply = self._exchange(call, envelope.model_dump_json().encode() + b"\n" + body, arguments)
        if reply.kind != "streamed-result":
            return reply
        try:
            result.wait()
            if str(sum(map(len, chunks))) != reply.name:
                raise OSError("the stream of its reply ended early")
        except OSError as error:
            raise HypervisorError(operation=call.name, host=self.host, reason=str(error)) from None
        return Message("result", body=b"".join(chunks))

    def _read_result(self, limit: int, chunks: list[bytes], stream: socket.socket) -> None:
        """Read one of the host's large results at a time, at a limited rate."""
        with self._streaming_result:
            size = 0
            for chunk in streams.received(stream):
                if (size := size + len(chunk)) > limit:
                    raise OSError(f"the reply has more than {limit} bytes")
                chunks.append(chunk)
                self.ended.wait(self._stream_rate.pause_after(len(chunk) / REPLY_UNIT))

    def _handle_reply(self, reply: Message) -> None:
        with self._lock:
            pending = self._pending.pop(reply.number, None)
        if pending is None:
            raise ValueError(f"a reply to call {reply.number}, which is not waiting")
        pending.reply.set_result(reply)

    def _handle_notification(self, message: Message) -> None:
        if len(message.body) > wire.NOTIFICATION_BYTES:
            raise ValueError(f"an oversized {message.kind}")
        if message.kind == "event":
            self.on_event(HypervisorEvent(message.name, message.body.decode(errors="replace")))
        elif message.kind == "progress" and (pending := self._pending.get(message.number)):
            pending.percent = min(max(int(message.name), 0), 100)

    def _wait(self, call: Call, number: int, pending: _Pending, arguments: dict[str, Any]) -> Message:
        """Wait for the reply. If the progress callback raises, cancel the call, and raise once the host has ended it."""
        progress, cancel = arguments.get(call.progress or ""), arguments.get(call.cancel or "")
        deadline, failure, cancelled = time.monotonic() + call.seconds, None, False
        while True:
            try:
                reply = pending.reply.result(POLL_SECONDS)
                break
            except TimeoutError:
                pass
            if time.monotonic() > deadline:
                self.close(f"it did not answer {call.name} in time")
            if cancelled:
                continue
            try:
                if progress is not None:
                    progress(pending.percent)
            except Exception as error:  # noqa: BLE001
                failure = error
            if cancelled := failure is not None or (cancel is not None and cancel.is_set()):
                self.send(Message("cancel", number))
        if failure is not None:
            raise failure
        return reply


def _send(data: bytes, stream: socket.socket) -> None:
    stream.sendall(data)
