"""Supervises the embedded Placement's child process. The parent keeps the socket open across restarts."""

from __future__ import annotations

import logging
import secrets
import socket
import subprocess
import sys
import threading
import time
from collections.abc import Callable
from pathlib import Path
from typing import Protocol

from jetbridge.config.settings import Settings
from jetbridge.db.sqlite_file import checkpoint, prepare
from jetbridge.errors import DatabaseUnusable, JetbridgeError
from jetbridge.identity.authenticator import Authenticator
from jetbridge.service.http import bind_socket, reachable_at
from jetbridge.service.placement_config import ChildConfig
from jetbridge.service.statedir import owner_only

logger = logging.getLogger(__name__)

STOP_SECONDS = 5.0
MIN_UPTIME_SECONDS = 5.0
"""A child that exits sooner is restarted only after a pause, because it would probably fail the same way."""
PAUSE_SECONDS = 2.0
BACKLOG = 512
START_SECONDS = 60.0
POLL_SECONDS = 0.5


class Child(Protocol):
    """A running child."""

    def wait(self, seconds: float | None = None) -> int | None:
        """Wait and return the exit code, or None if the child still runs after ``seconds``."""
        ...

    def end(self) -> None:
        """Ask the child to exit."""
        ...

    def kill(self) -> None: ...


Spawn = Callable[[ChildConfig, socket.socket, Path], Child]
"""Starts a child that serves on the socket and writes its log to the file."""


class EmbeddedPlacement:
    """The embedded Placement. It binds its address when created, or raises ``JetbridgeError``.

    Port 0 picks a free one. This process keeps the socket, so requests queue in it during a restart of the child, and
    clients see only a delay.
    """

    def __init__(
        self,
        authenticator: Authenticator,
        database: Path,
        log: Path,
        listen: str,
        port: int,
        spawn: Spawn,
        settings: Settings = Settings(),
        users_database: str | None = None,
    ) -> None:
        self._socket = bind_socket(
            listen, port, "--placement-port, or [placement]endpoint_override for an existing Placement"
        )
        self._socket.listen(BACKLOG)
        self.url = reachable_at(listen, self._socket.getsockname()[1])
        self.own_token = secrets.token_hex(32)
        self._config = ChildConfig(
            database=str(database),
            listen=listen,
            users=None if authenticator.users is None else tuple(user.line for user in authenticator.users.values()),
            own_token=self.own_token,
            password_file=str(authenticator.password_file) if authenticator.password_file else None,
            log=str(log),
            log_max_mb=settings.log_max_mb,
            log_backups=settings.log_backups,
            failed_login_burst=settings.failed_login_burst,
            failed_login_delay=settings.failed_login_delay,
            users_database=users_database,
        )
        self._log = log
        self._spawn = spawn
        self._child: Child | None = None
        self._serving = threading.Event()
        self._failed = threading.Event()
        self._stopping = threading.Event()
        self._child_lock = threading.Lock()
        self._watcher = threading.Thread(target=self._supervise, name="placement", daemon=True)

    def start(self) -> None:
        """Spawn the child without waiting for it. Requests queue until it serves.

        Raises ``JetbridgeError`` if the database file is unusable, which would crash every child.
        """
        database = Path(self._config.database)
        try:
            prepare(database)
        except DatabaseUnusable as error:
            raise JetbridgeError(
                f"The embedded Placement can't use its database. {error.message}. Restore the file, or move it away."
                " The hosts then report themselves again, and servers get their allocations back"
            ) from error
        self._child = self._spawn(self._config, self._socket, self._log)
        self._watcher.start()

    def wait_until_serving(self) -> None:
        """Wait until the child serves. If it exits, stop and raise ``JetbridgeError`` with its last log line."""
        end = time.monotonic() + START_SECONDS
        while not self._is_responding() and time.monotonic() < end:
            if self._failed.is_set():
                self.stop()
                raise JetbridgeError(
                    f"The embedded Placement can't serve its database {self._config.database}:"
                    f" {_last_line(self._log)} (more in {self._log})"
                )
        self._serving.set()

    def _is_responding(self) -> bool:
        try:
            with socket.create_connection(self._socket.getsockname()[:2], POLL_SECONDS) as connection:
                connection.sendall(b"GET / HTTP/1.0\r\nHost: localhost\r\n\r\n")
                return bool(connection.recv(1))
        except OSError:
            return False

    def stop(self) -> None:
        with self._child_lock:
            self._stopping.set()
            child = self._child
        if child is not None:
            child.end()
            if child.wait(STOP_SECONDS) is None:
                child.kill()
            self._watcher.join()
            checkpoint(Path(self._config.database))
        self._socket.close()

    def _supervise(self) -> None:
        while True:
            child, began = self._child, time.monotonic()
            assert child is not None
            code = child.wait()
            if code and code > 0 and not self._serving.is_set():  # not a signal, so a restart would fail too
                self._failed.set()
                return
            if not self._stopping.is_set():
                logger.error("The embedded Placement ended with %s, see %s: it is started again", code, self._log)
                if time.monotonic() - began < MIN_UPTIME_SECONDS:
                    self._stopping.wait(PAUSE_SECONDS)
            with self._child_lock:
                if self._stopping.is_set():
                    return
                self._child = self._spawn(self._config, self._socket, self._log)


def _last_line(log: Path) -> str:
    lines = log.read_text(encoding="utf-8", errors="replace").strip().splitlines()
    return lines[-1].strip() if lines else "its log is empty"


class _Process:
    def __init__(self, process: subprocess.Popen[bytes]) -> None:
        self._process = process

    def wait(self, seconds: float | None = None) -> int | None:
        try:
            return self._process.wait(seconds)
        except subprocess.TimeoutExpired:
            return None

    def end(self) -> None:
        assert self._process.stdin is not None
        self._process.stdin.close()

    def kill(self) -> None:
        self._process.kill()


def spawn_process(config: ChildConfig, listener: socket.socket, log: Path) -> Child:
    """Start the child in a new interpreter.

    Only this process holds the other end of its stdin, so the child sees EOF however this process ends.
    """
    fd = listener.fileno()
    with open(log, "ab", opener=owner_only) as stream:
        process = subprocess.Popen(
            [sys.executable, "-P", "-m", "jetbridge.service.placement_child", str(fd)],
            stdin=subprocess.PIPE,
            stdout=stream,
            stderr=stream,
            pass_fds=(fd,),
            start_new_session=True,
        )
    assert process.stdin is not None
    try:
        process.stdin.write(f"{config.to_json()}\n".encode())
        process.stdin.flush()
    except BrokenPipeError:
        raise JetbridgeError(f"The embedded Placement could not be started: see {log}") from None
    return _Process(process)
