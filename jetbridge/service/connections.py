"""Limits the number of API connections, and closes those whose client stalls.

uvicorn has a timeout only between requests. A client that sends nothing, stalls in a request or stops reading would keep
its file descriptor, and the agents in the same process need descriptors too.
"""

from __future__ import annotations

import asyncio
import logging
from collections.abc import Iterator
from contextlib import contextmanager
from dataclasses import dataclass
from typing import Any

from starlette.types import ASGIApp, Message, Receive, Scope, Send
from uvicorn.protocols.http.h11_impl import H11Protocol

from jetbridge.service.open_files import raise_limit

logger = logging.getLogger(__name__)

SWEEP_SECONDS = 1.0
WARNING_SECONDS = 60.0
DESCRIPTORS_PER_CONNECTION = 4
"""One for the socket, one for an image file or console relay, and two spare for the rest of the process."""
_SCOPE_KEY = "connection"


def reserve_descriptors(connections: int) -> int:
    """Raise the process's limit on open files. Return how many of the connections it allows."""
    needed = connections * DESCRIPTORS_PER_CONNECTION
    soft = raise_limit(needed)  # its minimum also covers the connections in a TLS handshake, which are not counted
    if soft < needed:
        logger.warning(
            "The API accepts only %d connections: [api]max_connections=%d needs %d open files, but the limit is %d."
            " Raise LimitNOFILE or `ulimit -n`",
            *(soft // DESCRIPTORS_PER_CONNECTION, connections, needed, soft),
        )
    return min(connections, soft // DESCRIPTORS_PER_CONNECTION)


@dataclass(eq=False)
class _Connection:
    transport: asyncio.Transport | None = None
    peer: tuple[str, int] | None = None
    requests: int = 0
    unsent_bytes: int = 0


class Connections:
    """The connections of one server. Use ``protocol`` and ``application`` together, on one event loop."""

    def __init__(self, maximum: int, timeout: float, keep_alive: float) -> None:
        self._maximum = maximum
        self._timeout = timeout
        self._keep_alive = keep_alive
        self._open: set[_Connection] = set()
        self._deadlines: dict[_Connection, float] = {}
        """The deadlines of the connections that are waiting for their client. The longest waiter comes first."""
        self._sweeper: asyncio.TimerHandle | None = None
        self._next_warning = 0.0

    def protocol(self) -> type[asyncio.Protocol]:
        connections = self

        class Bounded(H11Protocol):  # httptools has no limit on the size of headers
            def __init__(self, app_state: dict[str, Any], **arguments: Any) -> None:
                self._tracked = _Connection()
                super().__init__(app_state={**app_state, _SCOPE_KEY: self._tracked}, **arguments)

            def connection_made(self, transport: asyncio.Transport) -> None:  # type: ignore[override]
                super().connection_made(transport)
                peer = transport.get_extra_info("peername")
                self._tracked.transport, self._tracked.peer = transport, peer and peer[:2]
                connections._admit(self._tracked)

            def connection_lost(self, exc: Exception | None) -> None:
                connections._forget(self._tracked)
                super().connection_lost(exc)

        return Bounded

    def application(self, app: ASGIApp, *, forwarded: bool) -> ASGIApp:
        """Without ``forwarded``, ignore the X-Forwarded-For that uvicorn accepts from any local process."""

        async def bounded(scope: Scope, receive: Receive, send: Send) -> None:
            connection: _Connection = scope["state"].pop(_SCOPE_KEY)
            if not forwarded:
                scope["client"] = connection.peer
            connection.requests += 1
            self._deadlines.pop(connection, None)
            try:
                if scope["type"] == "http":
                    await self._serve(connection, app, scope, receive, send)
                else:  # uvicorn's pings end a dead WebSocket
                    await app(scope, receive, send)
            finally:
                connection.requests -= 1
                if scope["type"] != "http":  # after an upgrade, the HTTP protocol does not see the close
                    self._forget(connection)
                elif not connection.requests:
                    self._set_deadline(connection, self._keep_alive + self._timeout)

        return bounded

    async def _serve(self, connection: _Connection, app: ASGIApp, scope: Scope, receive: Receive, send: Send) -> None:
        more_body = True

        async def timed_receive() -> Message:
            nonlocal more_body
            if not more_body:  # the handler only listens for a disconnect
                return await receive()
            with self._with_deadline(connection):
                message = await receive()
            more_body = message.get("more_body", False)
            return message

        async def timed_send(message: Message) -> None:
            with self._with_deadline(connection):
                await send(message)

        await app(scope, timed_receive, timed_send)

    def _admit(self, connection: _Connection) -> None:
        self._open.add(connection)
        self._set_deadline(connection, self._timeout)
        if len(self._open) > self._maximum:
            self._abort(next(iter(self._deadlines)))  # the new one, if all others are being served
            if (now := asyncio.get_running_loop().time()) >= self._next_warning:
                self._next_warning = now + WARNING_SECONDS
                logger.warning("Closing connections: %d are open. See [api]max_connections", self._maximum)

    @contextmanager
    def _with_deadline(self, connection: _Connection) -> Iterator[None]:
        self._set_deadline(connection, self._timeout)
        try:
            yield
        finally:
            self._deadlines.pop(connection, None)

    def _set_deadline(self, connection: _Connection, seconds: float) -> None:
        if connection.transport is None or connection not in self._open:
            return
        loop = asyncio.get_running_loop()
        connection.unsent_bytes = connection.transport.get_write_buffer_size()
        self._deadlines.pop(connection, None)
        self._deadlines[connection] = loop.time() + seconds
        self._sweeper = self._sweeper or loop.call_later(SWEEP_SECONDS, self._close_expired)

    def _close_expired(self) -> None:
        loop = asyncio.get_running_loop()
        self._sweeper = loop.call_later(SWEEP_SECONDS, self._close_expired) if self._deadlines else None
        now = loop.time()
        for connection in [each for each, deadline in self._deadlines.items() if deadline <= now]:
            if connection.transport and 0 < connection.transport.get_write_buffer_size() < connection.unsent_bytes:
                self._set_deadline(connection, self._timeout)  # the client is still reading a response
            else:
                self._abort(connection)

    def _abort(self, connection: _Connection) -> None:
        self._forget(connection)
        if connection.transport is not None:
            connection.transport.abort()

    def _forget(self, connection: _Connection) -> None:
        self._open.discard(connection)
        self._deadlines.pop(connection, None)
