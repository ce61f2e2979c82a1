"""Starts service processes quickly from a fork server (``python -m tests.system.support.forked_services SOCKET``).

A child behaves like ``jetbridge SERVICE``, except that it skips interpreter shutdown. An embedded Placement still
starts in a new interpreter, as in production.
"""

from __future__ import annotations

import io
import json
import os
import signal
import socket
import sys
import time
from collections.abc import Mapping, Sequence
from contextlib import redirect_stdout
from functools import cache
from pathlib import Path
from typing import TextIO

from tests.servers.forks import DUMP_STACKS_SIGNAL, LENGTH, ChildMain, request_child, run_as_command, serve, start


class ForkedService:
    """The part of ``subprocess.Popen`` that the tests use. ``words`` are the arguments of ``jetbridge``."""

    def __init__(self, words: Sequence[str], environment: Mapping[str, str], folder: Path, stderr: Path) -> None:
        self.words = tuple(words)
        self._stderr = stderr
        self.returncode: int | None = None
        output, ours = os.pipe()[::-1]
        text = json.dumps([list(words), dict(environment), str(folder)])
        with stderr.open("w") as errors, open(os.devnull) as nothing:
            self._connection = request_child(_path(), text, [nothing.fileno(), output, errors.fileno()])
        os.close(output)
        self.stdout: TextIO = os.fdopen(ours)
        (self.pid,) = LENGTH.unpack(self._connection.recv(LENGTH.size, socket.MSG_WAITALL))

    def wait(self, seconds: float | None = None) -> int:
        """Return the exit code. On timeout, raise ``TimeoutError`` with the process's stderr and thread stacks."""
        if self.returncode is None:
            self._connection.settimeout(seconds)
            try:
                reply = self._connection.recv(LENGTH.size, socket.MSG_WAITALL)
            except TimeoutError:
                self.send_signal(DUMP_STACKS_SIGNAL)
                time.sleep(1)
                raise TimeoutError(f"jetbridge {' '.join(self.words)}: {self._stderr.read_text()}") from None
            self._connection.close()
            # A killed process sends no exit code.
            self.returncode = LENGTH.unpack(reply)[0] if reply else -signal.SIGKILL
        return self.returncode

    def send_signal(self, number: signal.Signals) -> None:
        if self.returncode is None:
            os.kill(self.pid, number)

    def kill(self) -> None:
        self.send_signal(signal.SIGKILL)


@cache
def _path() -> str:
    """Start one fork server for the whole run. It exits with this process."""
    return str(start("tests.system.support.forked_services"))


def _prepare() -> ChildMain:
    import jetbridge.cli.machine.demo.accelerator
    import jetbridge.cli.machine.demo.passthrough
    import jetbridge.cli.machine.demo.placement
    import jetbridge.cli.machine.demo.vgpu
    import jetbridge.db.migrations.runner
    import jetbridge.service.allinone
    import jetbridge.service.api
    import jetbridge.service.compute
    import jetbridge.service.conductor
    import jetbridge.service.scheduler
    import jetbridge.service.separate
    import tests.system.support.preload  # noqa: F401
    from jetbridge.cli.main import run as jetbridge

    with redirect_stdout(io.StringIO()):
        jetbridge(["help"])  # builds every parser

    def run(connection: socket.socket, text: str, files: list[int]) -> None:
        words, environment, folder = json.loads(text)

        def command() -> int:
            sys.argv = ["jetbridge", *words]
            connection.sendall(LENGTH.pack(os.getpid()))
            return jetbridge(words)

        run_as_command(connection, files, environment, folder, command)

    return run


if __name__ == "__main__":
    serve(sys.argv[1], _prepare)
