"""A fork server. Forking a process that has imported everything is much faster than starting an interpreter."""

from __future__ import annotations

import atexit
import contextlib
import faulthandler
import gc
import os
import shutil
import signal
import socket
import struct
import subprocess
import sys
import tempfile
import threading
import time
from collections.abc import Callable, Mapping, Sequence
from pathlib import Path
from typing import NoReturn

LENGTH = struct.Struct("!I")
"""The request header: the length of the text. The three file descriptors are sent with it."""

DUMP_STACKS_SIGNAL = signal.SIGUSR2
"""The signal that makes a child dump the stacks of its threads."""

ChildMain = Callable[[socket.socket, str, list[int]], None]
"""A child's main function. It takes the client's connection, the request text and the three file descriptors."""


def start(module: str, *options: str) -> Path:
    """Start ``python OPTIONS -m MODULE SOCKET`` and return the socket's path.

    The module must call ``serve``. The fork server exits with this process.
    """
    folder = Path(tempfile.mkdtemp(prefix="jetbridge-forks-"))
    atexit.register(shutil.rmtree, folder, ignore_errors=True)
    path = folder / "socket"
    process = subprocess.Popen([sys.executable, *options, "-m", module, str(path)], stdin=subprocess.PIPE)
    atexit.register(process.communicate)
    # The server listens before it imports, so early clients wait in the backlog.
    while not path.exists():
        assert process.poll() is None, f"the fork server {module} exited"
        time.sleep(0.01)
    return path


def request_child(path: str, text: str, files: Sequence[int]) -> socket.socket:
    """Fork a child, pass it ``text`` and the three ``files``, and return the connection to it."""
    connection = socket.socket(socket.AF_UNIX, socket.SOCK_STREAM)
    connection.connect(path)
    content = text.encode()
    socket.send_fds(connection, [LENGTH.pack(len(content))], files)
    connection.sendall(content)
    return connection


def run_as_command(
    connection: socket.socket,
    files: Sequence[int],
    environment: Mapping[str, str],
    folder: str,
    command: Callable[[], object],
) -> None:
    """Run ``command`` in a forked child as if it were a separate program.

    ``files`` become its stdin, stdout and stderr. The exit code is sent over ``connection``.
    """
    code = 1
    exit_at_once = os._exit

    def report_exit(code: int) -> NoReturn:
        with contextlib.suppress(OSError):  # the client has disconnected
            connection.sendall(LENGTH.pack(code))
        exit_at_once(code)

    os._exit = report_exit
    faulthandler.register(DUMP_STACKS_SIGNAL, file=2)  # fd 2 is redirected below
    try:
        for number, file in enumerate(files):
            os.dup2(file, number)
            os.close(file)
        os.environ.clear()
        os.environ.update(environment)
        time.tzset()
        os.chdir(folder)
        ended = command()
        code = ended if isinstance(ended, int) else 0
    except SystemExit as ending:
        code = ending.code if isinstance(ending.code, int) else 1
    finally:
        os._exit = exit_at_once
        sys.stdout.flush()
        sys.stderr.flush()
        connection.sendall(LENGTH.pack(code))


def serve(path: str, prepare: Callable[[], ChildMain]) -> None:
    """Fork a child for each connection to ``path``.

    ``prepare`` does the imports and returns the child's main function.
    """
    temporary = f"{path}.new"
    server = socket.socket(socket.AF_UNIX, socket.SOCK_STREAM)
    server.bind(temporary)
    server.listen(64)
    os.rename(temporary, path)
    threading.Thread(target=_end_with_parent, daemon=True).start()
    run = prepare()
    gc.freeze()  # or each child's first collection would copy every page
    signal.signal(signal.SIGCHLD, _reap_children)
    while True:
        connection, _ = server.accept()
        header, files, _, _ = socket.recv_fds(connection, LENGTH.size, 3)
        if os.fork() == 0:
            server.close()
            signal.signal(signal.SIGCHLD, signal.SIG_DFL)
            _run_child(connection, LENGTH.unpack(header)[0], files, run)
        connection.close()
        for file in files:
            os.close(file)


def _run_child(connection: socket.socket, length: int, files: list[int], run: ChildMain) -> None:
    try:
        text = b""
        while len(text) < length:
            if not (part := connection.recv(length - len(text))):
                return
            text += part
        run(connection, text.decode(), files)
    finally:
        os._exit(1)


def _reap_children(*_: object) -> None:
    """Wait for the ended children. If the kernel reaped them instead, their CPU time would count for no test."""
    with contextlib.suppress(ChildProcessError):
        while os.waitpid(-1, os.WNOHANG)[0]:
            pass


def _end_with_parent() -> None:
    while os.read(0, 1):
        pass
    os._exit(0)
