"""Carries TCP connections through the API's WebSocket to a guest. An empty message ends one direction."""

from __future__ import annotations

import os
import socket
import threading
from collections.abc import Callable
from contextlib import suppress

from websockets.exceptions import ConnectionClosed, ConnectionClosedError, InvalidStatus, WebSocketException
from websockets.sync.client import ClientConnection, connect

from jetbridge.cli.client import Client, segment
from jetbridge.cli.failures import UNREACHABLE, CliError

CHUNK = 256 * 1024


class Tunnel:
    """One port of one server. Raises ``CliError`` if the API refuses it."""

    def __init__(self, client: Client, server: str, port: int) -> None:
        self._client, self._port, self.server = client, port, server
        self._lock = threading.Lock()
        self._path = self._request()

    def _request(self) -> str:
        path = f"/jetbridge/v1/servers/{segment(self.server)}/tunnels"
        tunnel = self._client.post(path, {"port": self._port})["tunnel"]
        self.server = tunnel["server"]  # the id: a later server of the same name is another machine
        return str(tunnel["path"])

    def open(self) -> ClientConnection:
        """Connect to the guest, with a new ticket if the last one has expired."""
        path = self._path
        try:
            try:
                return self._connect(path)
            except InvalidStatus as error:
                if error.response.status_code != 403:
                    raise
            with self._lock:
                if self._path == path:
                    self._path = self._request()
            return self._connect(self._path)
        except InvalidStatus as error:
            raise CliError(bytes(error.response.body).decode(errors="replace") or str(error)) from None
        except (WebSocketException, OSError) as error:
            raise CliError(f"the tunnel through {self._client.base} failed: {error}", UNREACHABLE) from None

    def _connect(self, path: str) -> ClientConnection:
        client = self._client
        return connect(
            f"ws{client.base.removeprefix('http')}{path}",
            ssl=client.websocket_tls(),
            proxy=True if client.uses_proxy else None,
            compression=None,
            open_timeout=client.seconds,
            ping_timeout=None,  # a pong waits behind the data of a slow receiver
        )


def carry_socket(remote: ClientConnection, local: socket.socket) -> None:
    _carry(remote, lambda: local.recv(CHUNK), local.sendall, lambda: local.shutdown(socket.SHUT_WR), half_close=True)


def carry_stdio(remote: ClientConnection) -> None:
    """Carry standard input and output, until the guest closes the connection."""

    def write(data: bytes) -> None:
        unsent = memoryview(data)
        while unsent:
            unsent = unsent[os.write(1, unsent) :]

    _carry(remote, lambda: os.read(0, CHUNK), write, lambda: None, half_close=False)


def _carry(
    remote: ClientConnection,
    read: Callable[[], bytes],
    write: Callable[[bytes], None],
    end_output: Callable[[], None],
    *,
    half_close: bool,
) -> None:
    def upload() -> None:
        with suppress(ConnectionClosed):
            try:
                while data := read():
                    remote.send(data)
                remote.send(b"")
            except OSError:
                remote.close()

    threading.Thread(target=upload, daemon=True).start()
    try:
        while data := remote.recv(decode=False):
            write(data)
        end_output()
        if half_close:
            remote.recv()  # the API closes when the upload has ended too
    except ConnectionClosedError as error:
        reason = error.rcvd.reason if error.rcvd else ""
        raise CliError(reason or f"the connection to the API broke: {error}") from None
    except (ConnectionClosed, OSError):
        return
    finally:
        _close(remote)


def _close(remote: ClientConnection) -> None:
    """Discard unread messages meanwhile, or the API's answer to the close would wait behind them."""
    threading.Thread(target=remote.close, daemon=True).start()
    with suppress(ConnectionClosed):
        for _ in remote:
            pass
