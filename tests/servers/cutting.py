"""A database proxy that can drop the connection after the server receives COMMIT and before the client gets the reply."""

from __future__ import annotations

import shutil
import socket
import tempfile
import threading
from pathlib import Path
from types import TracebackType


class CuttingProxy:
    """Forwards to ``target`` from a socket of the same name in ``folder``."""

    def __init__(self, target: Path) -> None:
        self.folder = Path(tempfile.mkdtemp(prefix="jb-", dir="/tmp"))
        self._target = target
        self._cut_next_commit = threading.Event()
        self.cuts = 0
        self._listening = socket.socket(socket.AF_UNIX)
        self._listening.bind(str(self.folder / target.name))
        self._listening.listen()
        threading.Thread(target=self._accept, daemon=True).start()

    def cut_next_commit(self) -> None:
        self._cut_next_commit.set()

    def __enter__(self) -> CuttingProxy:
        return self

    def __exit__(
        self, kind: type[BaseException] | None, error: BaseException | None, trace: TracebackType | None
    ) -> None:
        self._listening.close()
        shutil.rmtree(self.folder)

    def _accept(self) -> None:
        while True:
            try:
                client, _ = self._listening.accept()
            except OSError:
                return
            server = socket.socket(socket.AF_UNIX)
            server.connect(str(self._target))
            committed = threading.Event()
            for source, sink, side in ((client, server, self._to_server), (server, client, self._to_client)):
                threading.Thread(target=side, args=(source, sink, committed), daemon=True).start()

    def _to_server(self, client: socket.socket, server: socket.socket, committed: threading.Event) -> None:
        while data := _receive(client):
            if b"COMMIT" in data and self._cut_next_commit.is_set():
                self._cut_next_commit.clear()
                committed.set()
            _send(server, data)
        _close(server)

    def _to_client(self, server: socket.socket, client: socket.socket, committed: threading.Event) -> None:
        while data := _receive(server):
            if committed.is_set():
                self.cuts += 1
                break
            _send(client, data)
        _close(client)


def _receive(source: socket.socket) -> bytes:
    try:
        return source.recv(65536)
    except OSError:
        return b""


def _send(sink: socket.socket, data: bytes) -> None:
    try:
        sink.sendall(data)
    except OSError:
        return


def _close(end: socket.socket) -> None:
    try:
        end.shutdown(socket.SHUT_RDWR)
    except OSError:
        return
