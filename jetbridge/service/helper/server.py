"""Serves the privileged actions on a Unix socket that only this process's group can open."""

from __future__ import annotations

import json
import logging
import socket
import struct
import threading
from collections.abc import Iterator
from contextlib import contextmanager, suppress
from pathlib import Path
from socketserver import StreamRequestHandler, ThreadingUnixStreamServer

from jetbridge.errors import JetbridgeError, error_text
from jetbridge.service.helper.actions import ACTIONS, Caller, Machine

logger = logging.getLogger(__name__)

MAX_REQUEST_BYTES = 8192
MAX_NETWORK_BYTES = 64 << 20
"""The limit for the state of the routed network, which lists the guests of all hosts."""
_NETWORK_PREFIX = b'{"action": "apply_network",'
# These come with every periodic pass. Only apply_network changes anything, and the keeper logs when it does.
_PERIODIC_REQUEST_PREFIXES = tuple(
    b'{"action": "%s",' % action
    for action in (
        b"device_users",
        b"read_sysfs",
        b"read_tpm",
        b"read_nvram",
        b"find_guest_address",
        b"version",
        b"network_key",
        b"network_problems",
        b"apply_network",
    )
)
_CREDENTIALS = struct.Struct("3I")


class _Server(ThreadingUnixStreamServer):
    daemon_threads = True
    request_queue_size = 128
    machine: Machine


class _Handler(StreamRequestHandler):
    server: _Server

    def handle(self) -> None:
        credentials = self.connection.getsockopt(socket.SOL_SOCKET, socket.SO_PEERCRED, _CREDENTIALS.size)
        caller = Caller(uid=_CREDENTIALS.unpack(credentials)[1], gone=threading.Event())
        line = self.rfile.readline(MAX_REQUEST_BYTES)
        level = logging.DEBUG if line.startswith(_PERIODIC_REQUEST_PREFIXES) else logging.INFO
        logger.log(level, "User %d requests %r", caller.uid, line.decode(errors="replace").strip())
        if line.startswith(_NETWORK_PREFIX) and not line.endswith(b"\n"):
            line += self.rfile.readline(MAX_NETWORK_BYTES)
        threading.Thread(target=self._wait_for_disconnect, args=(caller,), daemon=True).start()
        try:
            request = json.loads(line)
            reply = {"result": ACTIONS[request["action"]](self.server.machine, caller, **request["arguments"])}
        except (JetbridgeError, OSError, ValueError, TypeError, KeyError) as error:
            reply = {"error": error_text(error)}
            logger.warning("The request of user %d failed: %r", caller.uid, reply["error"])
        with suppress(OSError):
            if isinstance(connected := reply.get("result"), socket.socket):
                with connected:
                    socket.send_fds(self.connection, [b'{"result": null}\n'], [connected.fileno()])
            else:
                self.wfile.write(json.dumps(reply).encode() + b"\n")

    def _wait_for_disconnect(self, caller: Caller) -> None:
        with suppress(OSError):
            self.connection.recv(1)
        caller.gone.set()


@contextmanager
def serving(path: Path, machine: Machine) -> Iterator[None]:
    """Raises ``JetbridgeError`` if the socket cannot be created."""
    with _Server(str(path), _Handler, bind_and_activate=False) as server:
        server.machine = machine
        try:
            path.parent.mkdir(exist_ok=True)
            server.server_bind()
            path.chmod(0o660)
        except OSError as error:
            fix = "Run the helper as root, and remove the socket if no helper is running"
            raise JetbridgeError(f"Cannot listen on {path}: {error}. {fix}") from error
        server.server_activate()
        threading.Thread(target=server.serve_forever, args=(0.1,), name="helper", daemon=True).start()
        try:
            yield
        finally:
            server.shutdown()
            path.unlink(missing_ok=True)
