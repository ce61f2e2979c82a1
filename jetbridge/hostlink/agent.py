"""The agent of a joined host: it connects to a controller, and runs that controller's calls."""

from __future__ import annotations

import asyncio
import logging
import random
import socket
import threading
from collections.abc import Callable, Mapping
from concurrent.futures import Executor, Future
from contextlib import suppress
from dataclasses import dataclass, field
from typing import Any

from websockets.asyncio.client import ClientConnection, connect
from websockets.asyncio.server import broadcast
from websockets.exceptions import InvalidStatus, WebSocketException

from jetbridge.errors import JetbridgeError, NotSupported
from jetbridge.hostlink import frames, streams, wire
from jetbridge.hostlink.calls import CALLS, FIRMWARE_REPLY_BYTES, Call
from jetbridge.hostlink.credentials import CONNECT_SECONDS, Credential
from jetbridge.hostlink.wire import Hello, Message
from jetbridge.virt.connection import HypervisorEvent

logger = logging.getLogger(__name__)

RETRY_SECONDS = (0.5, 15.0)
"""The first and the longest pause before another attempt to connect."""


class Cancelled(Exception):
    """Ends a call at its next report of progress."""


@dataclass
class _Session:
    """One connection to a controller. ``running`` maps each call's number to its future and its cancel event."""

    websocket: ClientConnection
    address: str
    running: dict[int, tuple[Future[None], threading.Event]] = field(default_factory=dict)


class HostAgent:
    """Keeps a session with a controller open, and runs its calls on ``threads``.

    ``parts`` maps each name in ``calls.INTERFACES`` to the object that implements it.
    ``on_change`` receives a line whenever the link's state changes.
    """

    def __init__(
        self,
        credential: Credential,
        parts: Mapping[str, Any],
        hello: Hello,
        threads: Executor,
        on_change: Callable[[str], None] = lambda state: None,
    ) -> None:
        self._credential, self._parts, self._hello, self._threads = credential, parts, hello, threads
        self._on_change = on_change
        self._tls_context = credential.trust()
        self._session: _Session | None = None
        self._tasks: set[asyncio.Task[None]] = set()
        self._handshake_seconds = CONNECT_SECONDS
        self.state = "connecting"

    async def run(self) -> None:
        """Serve until the task is cancelled. Guests are not touched while no controller is reachable."""
        self._loop = asyncio.get_running_loop()
        pause, longest = RETRY_SECONDS
        addresses = random.sample(self._credential.addresses, len(self._credential.addresses))
        while True:
            # A token lists all of a controller's addresses, and most may be unreachable. Pause only between rounds.
            problems, pause = [], min(pause * 1.5, longest)
            for address in addresses:
                began = self._loop.time()
                problems.append(await self._attempt(address))
                if self.state.startswith("connected"):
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
        except (OSError, WebSocketException, JetbridgeError, ValueError) as error:
            return f"no link to {address}: {error}"
        return f"no link to {address}"

    def notify(self, event: HypervisorEvent) -> None:
        """Pass an event on, from any thread. Without a session it is dropped: a new session reads the whole host."""
        self._post(self._session, Message("event", name=event.kind, body=event.name.encode(errors="replace")))

    def open_stream(self, ticket: str, end: socket.socket) -> None:
        """Join ``end`` to the stream that the ticket names, and close it when the stream ends. Raises ``OSError``."""

        async def start() -> None:
            try:
                if self._session is None:
                    raise OSError("the link to the controller is down")
                websocket = await self._connect(self._session.address, wire.STREAM_PATH, ticket, 2 * streams.CHUNK)
            except (OSError, WebSocketException) as error:
                end.close()
                raise OSError(f"could not open a stream to the controller: {error}") from error
            self._start_task(streams.bridge(websocket, end))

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
        websocket = await self._connect(address, wire.SESSION_PATH, self._credential.secret, 2 * FIRMWARE_REPLY_BYTES)
        session = self._session = _Session(websocket, address)
        try:
            await websocket.send(Message("hello", body=self._hello.model_dump_json().encode()).encode())
            while True:
                self._handle(session, Message.decode(await websocket.recv()))
        finally:
            self._session = None
            running = list(session.running.values())
            for _, cancel in running:
                cancel.set()
            await websocket.close()
            # The next session repeats the interrupted steps, so none of their calls may still be running.
            await asyncio.gather(*(asyncio.wrap_future(future) for future, _ in running))

    def _handle(self, session: _Session, message: Message) -> None:
        if message.kind == "call":
            cancel = threading.Event()
            session.running[message.number] = (
                self._threads.submit(self._run_and_reply, session, message, cancel),
                cancel,
            )
        elif message.kind == "cancel" and message.number in session.running:
            session.running[message.number][1].set()
        elif message.kind == "ready":
            self._set_state(f"connected to {session.address}")
        elif message.kind == "refused":
            raise JetbridgeError(message.body.decode(errors="replace"))

    def _run_and_reply(self, session: _Session, request: Message, cancel: threading.Event) -> None:
        reply = self._run(session, request, cancel).encode()

        def finish() -> None:
            del session.running[request.number]
            broadcast([session.websocket], reply)

        with suppress(RuntimeError):  # the loop has stopped
            self._loop.call_soon_threadsafe(finish)

    def _run(self, session: _Session, request: Message, cancel: threading.Event) -> Message:
        def progress(percent: int) -> None:
            if cancel.is_set():
                raise Cancelled
            self._post(session, Message("progress", request.number, str(int(percent))))

        try:
            call, arguments = self._decoded(request)
            arguments |= {name: value for name, value in ((call.progress, progress), (call.cancel, cancel)) if name}
            interface, method = call.name.split(".")
            result = getattr(self._parts[interface], method)(**arguments)
            return Message("result", request.number, body=call.encode_result(result))
        except Exception as error:
            if not isinstance(error, JetbridgeError | Cancelled | OSError):
                logger.exception("%s failed", request.name)
            return Message("error", request.number, body=wire.encode_error(error))

    def _decoded(self, request: Message) -> tuple[Call, dict[str, Any]]:
        try:
            return CALLS[request.name], CALLS[request.name].decode_arguments(request.body)
        except (KeyError, ValueError) as error:
            logger.warning("Refused the call %s: %s", request.name, error)
            raise outdated(self._credential.host, request.name) from None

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
