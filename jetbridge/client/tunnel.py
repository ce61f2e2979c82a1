"""Carries TCP connections through the API's WebSocket to a guest. An empty message ends one direction.

It uses asyncio, because the threaded client of websockets receives nothing while a send waits. A guest that waits for
its own output to be read would then never read again.
"""

from __future__ import annotations

import asyncio
import socket
from collections.abc import Callable
from contextlib import suppress
from functools import partial

from websockets.asyncio.client import ClientConnection, connect
from websockets.exceptions import ConnectionClosed, ConnectionClosedError, InvalidStatus, WebSocketException

from jetbridge.client.api import Client
from jetbridge.client.errors import UNREACHABLE, ClientError
from jetbridge.client.proxies import proxy_for
from jetbridge.client.stdio import CHUNK, Read, Write, standard_streams


class Tunnel:
    """One port of one server. Raises ``ClientError`` if the API refuses it."""

    def __init__(self, client: Client, server: str, port: int) -> None:
        self._client, self._port, self.server = client, port, server
        self._lock = asyncio.Lock()
        self.url = self._request()
        self._tls = client.websocket_tls()

    def _request(self) -> str:
        """Request a ticket for the port, and return the WebSocket URL that contains it."""
        tunnel = self._client.tunnels.create(self.server, self._port)
        self.server = tunnel["server"]  # use the id, because a later server may reuse the name
        return f"ws{self._client.base.removeprefix('http')}{tunnel['path']}"

    async def open(self) -> ClientConnection:
        """Connect to the guest, with a new ticket if the last one has expired."""
        url = self.url
        try:
            try:
                return await self._connect(url)
            except InvalidStatus as error:
                if error.response.status_code != 403:
                    raise
            async with self._lock:
                if self.url == url:
                    self.url = await asyncio.to_thread(self._request)
            return await self._connect(self.url)
        except InvalidStatus as error:
            raise ClientError(bytes(error.response.body).decode(errors="replace") or str(error)) from None
        except (WebSocketException, OSError) as error:
            raise ClientError(f"the tunnel through {self._client.base} failed: {error}", UNREACHABLE) from None

    async def _connect(self, url: str) -> ClientConnection:
        return await connect(
            url,
            ssl=self._tls,
            proxy=proxy_for(url),
            compression=None,
            open_timeout=self._client.seconds,
            ping_timeout=None,  # a pong waits behind the data of a slow receiver
        )


async def read_greeting(tunnel: Tunnel, seconds: float = 10.0) -> bytes:
    """Return the first bytes that the guest sends by itself, or none if it stays silent."""
    remote = await tunnel.open()
    try:
        async with asyncio.timeout(seconds):
            return await remote.recv(decode=False)
    except (ConnectionClosed, TimeoutError):
        return b""
    finally:
        await _close(remote)


async def carry_socket(tunnel: Tunnel, local: socket.socket) -> None:
    remote = await tunnel.open()
    local.setblocking(False)
    loop = asyncio.get_running_loop()
    read, write = partial(loop.sock_recv, local, CHUNK), partial(loop.sock_sendall, local)
    await _carry(remote, read, write, lambda: local.shutdown(socket.SHUT_WR))


async def carry_stdio(tunnel: Tunnel) -> None:
    """Carry standard input and output, until the guest closes the connection."""
    remote = await tunnel.open()
    with standard_streams() as (read, write):
        await _carry(remote, read, write, None)


async def _carry(remote: ClientConnection, read: Read, write: Write, half_close: Callable[[], None] | None) -> None:
    """Copy what ``read`` returns to the guest, and pass the guest's output to ``write``.

    When the output ends, call ``half_close`` and let the upload finish. Without ``half_close``, return at once.
    """
    upload = asyncio.create_task(_upload(remote, read))
    try:
        while data := await remote.recv(decode=False):
            await write(data)
        if half_close:
            half_close()
            await remote.recv()  # the API closes when the upload has ended too
    except ConnectionClosedError as error:
        reason = error.rcvd.reason if error.rcvd else ""
        raise ClientError(reason or f"the connection to the API broke: {error}") from None
    except (ConnectionClosed, OSError):
        return
    finally:
        upload.cancel()
        await asyncio.wait([upload])
        await _close(remote)


async def _upload(remote: ClientConnection, read: Read) -> None:
    with suppress(ConnectionClosed):
        try:
            while data := await read():
                await remote.send(data)
                await asyncio.sleep(0)  # a source that always has data must not starve the other direction
            await remote.send(b"")
        except OSError:
            await remote.close()


async def _close(remote: ClientConnection) -> None:
    """Close the WebSocket. Discard unread messages meanwhile, or the API's close frame would wait behind them."""

    async def discard() -> None:
        with suppress(ConnectionClosed):
            async for _ in remote:
                pass

    await asyncio.gather(remote.close(), discard())
