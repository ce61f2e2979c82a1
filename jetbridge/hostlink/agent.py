"""The agent of a joined host: it connects to a controller, and runs that controller's calls."""

from __future__ import annotations

import asyncio
import logging
import random
import socket
import ssl
import threading
from collections.abc import Callable, Mapping
from concurrent.futures import Executor, Future
from contextlib import suppress
from dataclasses import dataclass, field
from pathlib import Path
from typing import Any

from websockets.asyncio.client import ClientConnection, connect
from websockets.asyncio.server import broadcast
from websockets.exceptions import InvalidStatus, WebSocketException

from jetbridge.errors import HypervisorError, JetbridgeError, NotSupported
from jetbridge.hostlink import frames, streams, wire
from jetbridge.hostlink.calls import CALLS, Call
from jetbridge.hostlink.credentials import CONNECT_SECONDS, Credential
from jetbridge.hostlink.leftovers import Leftovers
from jetbridge.hostlink.wire import Envelope, Hello, Message
from jetbridge.limits import HOST_BULK_BYTES
from jetbridge.virt.connection import HypervisorEvent

logger = logging.getLogger(__name__)

RETRY_SECONDS = (0.5, 15.0)
"""The first and the longest pause before another attempt to connect."""
CANCEL_SECONDS = 0.5
"""How long the calls of a lost session get to end, before they are left to the next session."""


class Cancelled(Exception):
    """Ends a call at its next report of progress."""


@dataclass(frozen=True)
class _Request:
    number: int
    name: str
    arguments: bytes
    envelope: Envelope
    cancel: threading.Event = field(default_factory=threading.Event)

    @classmethod
    def of(cls, message: Message) -> _Request:
        envelope, _, arguments = message.body.partition(b"\n")
        return cls(message.number, message.name, arguments, Envelope.model_validate_json(envelope))


@dataclass
class _Session:
    """One connection to a controller, with its calls by number, and its streams."""

    websocket: ClientConnection
    address: str
    running: dict[int, tuple[Future[None], _Request]] = field(default_factory=dict)
    streams: set[ClientConnection] = field(default_factory=set)


class HostAgent:
    """Keeps a session with a controller open, and runs its calls on ``threads``.

    ``parts`` maps each name in ``calls.INTERFACES`` to the object that implements it.
    ``on_change`` receives a line whenever the link's state changes.
    The file ``duplicate_mark`` is created if the machine is refused as the copy of a host. It then stays refused.
    """

    def __init__(
        self,
        credential: Credential,
        parts: Mapping[str, Any],
        hello: Hello,
        threads: Executor,
        on_change: Callable[[str], None] = lambda state: None,
        duplicate_mark: Path | None = None,
    ) -> None:
        self._credential, self._parts, self._hello, self._threads = credential, parts, hello, threads
        self._on_change, self._duplicate_mark = on_change, duplicate_mark
        self._is_duplicate = duplicate_mark is not None and duplicate_mark.exists()
        self._leftovers: Leftovers = parts["leftovers"]
        self._tls_context = credential.trust()
        self._session: _Session | None = None
        self._tasks: set[asyncio.Task[None]] = set()
        self._handshake_seconds = CONNECT_SECONDS
        self._was_ready = False
        self.state = "connecting"

    async def run(self) -> None:
        """Serve until the task is cancelled. Guests are not touched while no controller is reachable."""
        self._loop = asyncio.get_running_loop()
        try:
            await self._keep_connecting()
        finally:
            await asyncio.gather(*map(asyncio.wrap_future, self._leftovers.calls.copy()))

    async def _keep_connecting(self) -> None:
        pause, longest = RETRY_SECONDS
        addresses = random.sample(self._credential.addresses, len(self._credential.addresses))
        while True:
            # A token lists all of a controller's addresses, and most may be unreachable. Pause only between rounds.
            problems, pause = [], min(pause * 1.5, longest)
            for address in addresses:
                began, self._was_ready = self._loop.time(), False
                problems.append(await self._attempt(address))
                if self._was_ready:
                    problems, addresses = problems[-1:], [address, *(each for each in addresses if each != address)]
                    pause = RETRY_SECONDS[0] if self._loop.time() - began > 2 * longest else pause
                    break
            self._set_state("; ".join(problems))
            await asyncio.sleep(pause * random.uniform(0.5, 1))

    async def _attempt(self, address: str) -> str:
        """Serve one session, and return why it ended or did not begin."""
        try:
            await self._serve(address)
        except InvalidStatus as refusal:
            return f"refused by {address}: {bytes(refusal.response.body).decode(errors='replace').strip()}"
        except ssl.SSLCertVerificationError:
            return (
                f"no link to {address}: it has another certificate than the controller that this host joined."
                " If the controller was reinstalled or restored, join again with a token from"
                f" `jetbridge hosts token {self._credential.host}`"
            )
        except (OSError, WebSocketException, JetbridgeError, ValueError) as error:
            return f"no link to {address}: {error}"
        return f"no link to {address}"

    def notify(self, event: HypervisorEvent) -> None:
        """Pass an event on, from any thread. Without a session it is dropped: a new session reads the whole host."""
        name = event.name.encode(errors="replace")[: wire.NOTIFICATION_BYTES]
        self._post(self._session, Message("event", name=event.kind, body=name))

    def open_stream(self, ticket: str, end: socket.socket) -> None:
        """Join ``end`` to the stream that the ticket names, and close it when the stream ends. Raises ``OSError``."""

        async def start() -> None:
            try:
                if (session := self._session) is None:
                    raise OSError("the link to the controller is down")
                websocket = await self._connect(session.address, wire.STREAM_PATH, ticket, 2 * streams.CHUNK)
            except (OSError, WebSocketException) as error:
                end.close()
                raise OSError(f"could not open a stream to the controller: {error}") from error
            self._start_task(bridge(session, websocket))

        async def bridge(session: _Session, websocket: ClientConnection) -> None:
            session.streams.add(websocket)
            if session is not self._session:
                websocket.transport.abort()
            try:
                await streams.bridge(websocket, end)
            finally:
                session.streams.discard(websocket)

        asyncio.run_coroutine_threadsafe(start(), self._loop).result()

    async def _connect(self, address: str, path: str, secret: str, max_size: int) -> ClientConnection:
        """Open a WebSocket. If the controller accepts the connection but the handshake times out, double that timeout.

        The controller may be busy with many hosts' handshakes. With a fixed timeout, all of them would retry for ever.
        """
        deadline, handshake_seconds = asyncio.timeout(CONNECT_SECONDS), self._handshake_seconds

        def accepted(*positional: Any, **named: Any) -> ClientConnection:
            deadline.reschedule(self._loop.time() + handshake_seconds)
            self._handshake_seconds = min(2 * handshake_seconds, wire.HANDSHAKE_SECONDS)
            return ClientConnection(*positional, **named)

        # Streams are not pinged: a reader that pauses would miss the pong.
        pings = wire.PING_SECONDS if path == wire.SESSION_PATH else None
        connecting = connect(
            f"wss://{address}{path}",
            ssl=self._tls_context,
            additional_headers={"Authorization": f"Bearer {secret}"},
            proxy=None,
            compression=None,
            extensions=[frames.Offer()],
            open_timeout=None,
            create_connection=accepted,  # type: ignore[arg-type]  # any factory will do
            ping_interval=pings,
            ping_timeout=pings and 2 * pings,
            max_size=max_size,
            max_queue=4,
        )
        try:
            async with deadline:
                websocket = await connecting
        except TimeoutError:
            raise TimeoutError("timed out") from None
        self._handshake_seconds = CONNECT_SECONDS
        return websocket

    async def _serve(self, address: str) -> None:
        websocket = await self._connect(
            address, wire.SESSION_PATH, self._credential.secret, 2 * HOST_BULK_BYTES.maximum
        )
        session = self._session = _Session(websocket, address)
        try:
            hello = self._hello.model_copy(update={"is_duplicate": self._is_duplicate})
            await websocket.send(Message("hello", body=hello.model_dump_json().encode()).encode())
            while True:
                self._handle(session, Message.decode(await websocket.recv()))
        finally:
            self._session = None
            await self._end(session)

    async def _end(self, session: _Session) -> None:
        """Cancel the session's calls. The next session repeats their steps, so it must never run beside one.

        It holds a call's locks until that call has ended. The agent waits for the calls that have no locks.
        """
        for stream in session.streams:
            stream.transport.abort()
        running = {asyncio.wrap_future(future): request for future, request in session.running.values()}
        for future, request in session.running.values():
            request.cancel.set()
            if request.envelope.locks:
                self._leftovers.add(future, request.envelope.locks)
        await session.websocket.close()
        unfinished = (await asyncio.wait(running, timeout=CANCEL_SECONDS))[1] if running else ()
        if awaited := [each for each in unfinished if not running[each].envelope.locks]:
            names = ", ".join(sorted({running[each].name for each in awaited}))
            self._set_state(f"no link to {session.address}. It connects again when these calls have ended: {names}")
            await asyncio.wait(awaited)

    def _handle(self, session: _Session, message: Message) -> None:
        if message.kind == "enveloped-call":
            request = _Request.of(message)
            session.running[message.number] = (self._threads.submit(self._run_and_reply, session, request), request)
        elif message.kind == "cancel" and message.number in session.running:
            session.running[message.number][1].cancel.set()
        elif message.kind == "ready":
            self._was_ready = True
            obstacle = f", but {message.body.decode(errors='replace')}" if message.body else ""
            self._set_state(f"connected to {session.address}{obstacle}")
        elif message.kind == "duplicate":
            self._mark_as_duplicate()
        elif message.kind == "refused":
            raise JetbridgeError(message.body.decode(errors="replace"))

    def _mark_as_duplicate(self) -> None:
        self._is_duplicate = True
        if self._duplicate_mark is not None:
            with suppress(OSError):  # the next refusal tries again
                self._duplicate_mark.write_text(f"This machine was refused as a copy of {self._credential.host}.\n")

    def _run_and_reply(self, session: _Session, request: _Request) -> None:
        try:
            reply = self._reply(request, self._run(session, request)).encode()
        except Exception as error:
            if not isinstance(error, JetbridgeError | Cancelled | OSError):
                logger.exception("%s failed", request.name)
            reply = Message("error", request.number, body=wire.encode_error(error)).encode()

        def finish() -> None:
            del session.running[request.number]
            broadcast([session.websocket], reply)

        with suppress(RuntimeError):  # the loop has stopped
            self._loop.call_soon_threadsafe(finish)

    def _run(self, session: _Session, request: _Request) -> bytes:
        reported = 0

        def progress(percent: int) -> None:
            nonlocal reported
            if request.cancel.is_set():
                raise Cancelled
            if int(percent) != reported:  # the controller reads a flood slowly, and replies would wait behind it
                reported = int(percent)
                self._post(session, Message("progress", request.number, str(reported)))

        call, arguments = self._decoded(request)
        callbacks = ((call.progress, progress), (call.cancel, request.cancel))
        arguments |= {name: value for name, value in callbacks if name}
        interface, method = call.name.split(".")
        return call.encode_result(getattr(self._parts[interface], method)(**arguments))

    def _decoded(self, request: _Request) -> tuple[Call, dict[str, Any]]:
        body = request.arguments
        if request.envelope.arguments_ticket:
            with streams.opened(self.open_stream, request.envelope.arguments_ticket) as stream:
                body = b"".join(streams.received(stream, int(body)))
        try:
            return CALLS[request.name], CALLS[request.name].decode_arguments(body)
        except (KeyError, ValueError) as error:
            logger.warning("Refused the call %s: %s", request.name, error)
            raise outdated(self._credential.host, request.name) from None

    def _reply(self, request: _Request, result: bytes) -> Message:
        """Return the message for a result. A large one is first sent through a stream."""
        call, envelope = CALLS[request.name], request.envelope
        if len(result) > envelope.result_bytes:
            reason = f"the reply has more than {envelope.result_bytes} bytes"
            raise HypervisorError(operation=call.name, host=self._credential.host, reason=reason)
        if len(result) <= wire.INLINE_BYTES:
            return Message("result", request.number, body=result)
        with streams.opened(self.open_stream, envelope.result_ticket) as stream:
            stream.settimeout(call.seconds / 3)  # fail this call before the controller ends the session for it
            stream.sendall(result)
            stream.shutdown(socket.SHUT_WR)
            stream.recv(1)  # the controller closes the stream when it has the result
        return Message("streamed-result", request.number, str(len(result)))

    def _post(self, session: _Session | None, message: Message) -> None:
        if session is not None:
            with suppress(RuntimeError):  # the loop has stopped
                self._loop.call_soon_threadsafe(broadcast, [session.websocket], message.encode())

    def _start_task(self, work: Any) -> None:
        """Run a coroutine, and keep a reference to its task, because the loop keeps only a weak one."""
        self._tasks.add(task := asyncio.create_task(work))
        task.add_done_callback(self._tasks.discard)

    def _set_state(self, state: str) -> None:
        if state != self.state:
            level = logging.INFO if state.startswith("connected") else logging.WARNING
            logger.log(level, "Host %s: %s", self._credential.host, state)
            self.state = state
            self._on_change(state)


def outdated(host: str, call: str) -> NotSupported:
    """Return the error for a call that the host's agent does not support."""
    return NotSupported(f"The agent on host {host} is too old for this action ({call}). Upgrade Jetbridge on {host}.")
