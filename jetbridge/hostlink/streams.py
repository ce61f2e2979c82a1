"""Carries a socket's bytes over a WebSocket of their own, so that bulk data never delays a session's calls."""

from __future__ import annotations

import asyncio
import socket
from collections.abc import Callable, Iterator
from contextlib import suppress

from websockets.asyncio.connection import Connection
from websockets.exceptions import ConnectionClosed

CHUNK = 1 << 20
IDLE_SECONDS = 300.0
"""A transfer fails if no byte moves for this long."""

OpenStream = Callable[[str, socket.socket], None]
"""Joins a socket to the stream that a ticket names."""


async def bridge(websocket: Connection, end: socket.socket) -> None:
    """Copy both ways until both directions have ended or one side fails. An empty message ends one direction."""
    loop = asyncio.get_running_loop()

    async def outgoing() -> None:
        with suppress(ConnectionClosed):  # data that has already arrived is still delivered
            while data := await loop.sock_recv(end, CHUNK):
                await websocket.send(data)
            await websocket.send(b"")

    async def incoming() -> None:
        while data := await websocket.recv(decode=False):
            await loop.sock_sendall(end, data)
        with suppress(OSError):
            end.shutdown(socket.SHUT_WR)
        # The peer may vanish while this side still sends.
        closed = asyncio.create_task(websocket.wait_closed())
        await asyncio.wait((sending, closed), return_when=asyncio.FIRST_COMPLETED)
        closed.cancel()

    with end:
        end.setblocking(False)
        try:
            async with asyncio.TaskGroup() as tasks:
                sending = tasks.create_task(outgoing())
                await incoming()
                sending.cancel()
        except* (OSError, ConnectionClosed):
            pass
    await websocket.close()


def opened(open_stream: OpenStream, ticket: str) -> socket.socket:
    """Return the host's end of a stream. Raises ``OSError``."""
    ours, theirs = socket.socketpair()
    ours.settimeout(IDLE_SECONDS)
    try:
        open_stream(ticket, theirs)
    except OSError:
        ours.close()
        raise
    return ours


def received(stream: socket.socket, size: int | None = None) -> Iterator[bytes]:
    """Yield the stream's data. Raises ``OSError`` if it stalls, or does not have ``size`` bytes."""
    stream.settimeout(IDLE_SECONDS)
    total = 0
    while data := stream.recv(CHUNK):
        total += len(data)
        if size is not None and total > size:
            raise OSError(f"the stream has more than {size} bytes")
        yield data
    if size not in (None, total):
        raise OSError(f"the stream ended after {total} of {size} bytes")
