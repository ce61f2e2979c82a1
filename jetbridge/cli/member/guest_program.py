"""Runs a program of ``virt/in_guest`` in a guest through SSH. It is sent along, so no guest is too old for it."""

from __future__ import annotations

import base64
import io
import shlex
import subprocess
import tempfile
from contextlib import ExitStack, suppress
from typing import IO, TYPE_CHECKING, Self

from jetbridge.cli.member.tunnels import ssh_command
from jetbridge.cli.shared.output import cell
from jetbridge.model.jobs.job_report import log_text
from jetbridge.virt.in_guest.shell import source

if TYPE_CHECKING:
    from jetbridge.cli.shared.service import Service

CHUNK_BYTES = 64 * 1024
_ERROR_BYTES = 500
_OPTIONS = ("-T", "-o", "LogLevel=ERROR", "-o", "ServerAliveInterval=15")


def _as_shell_program(name: str) -> str:
    return f'exec python3 -I -c {shlex.quote(source(name))} "$@"' if name.endswith(".py") else source(name)


class GuestProgram:
    def __init__(self, service: Service, uuid: str, name: str, *arguments: str) -> None:
        argv, self._environment, _ = ssh_command(service, uuid)
        # Base64 passes through any login shell, and leaves the standard input to the program.
        text = base64.b64encode(_as_shell_program(name).encode()).decode()
        line = shlex.join(["sh", "-c", f'eval "$(echo {text} | base64 -d)"', name, *arguments])
        self._command = [*argv, *_OPTIONS, line]

    def __enter__(self) -> Self:
        with ExitStack() as stack:
            self._errors = stack.enter_context(tempfile.TemporaryFile())
            self._ssh = subprocess.Popen(
                self._command, env=self._environment, stdin=subprocess.PIPE, stdout=subprocess.PIPE, stderr=self._errors
            )
            stack.enter_context(self._ssh)
            stack.callback(self._ssh.terminate)
            self._stack = stack.pop_all()
        return self

    def __exit__(self, *_: object) -> None:
        with suppress(BrokenPipeError):  # input that ssh has not taken
            self._stack.close()

    @property
    def streams(self) -> tuple[IO[bytes], IO[bytes]]:
        """The program's output and input, for a dialogue."""
        assert self._ssh.stdout is not None
        assert self._ssh.stdin is not None
        return self._ssh.stdout, self._ssh.stdin

    def line_with(self, prefix: bytes) -> bytes | None:
        """Return the rest of the first line with this prefix, or None. The shell's startup files may print before it."""
        assert self._ssh.stdout is not None
        while line := self._ssh.stdout.readline(CHUNK_BYTES):
            if line.startswith(prefix):
                return bytes(line.removeprefix(prefix).strip())
        return None

    def read(self) -> bytes:
        """Return output as soon as there is any, and nothing at its end."""
        assert isinstance(self._ssh.stdout, io.BufferedReader)
        return self._ssh.stdout.read1(CHUNK_BYTES)

    def send(self, data: bytes) -> None:
        """Send the program's whole input."""
        assert self._ssh.stdin is not None
        with suppress(OSError), self._ssh.stdin:  # ssh has ended already, and ``finish`` says why
            self._ssh.stdin.write(data)

    def finish(self) -> str:
        """Wait for the program's end. Return why it or SSH has failed, or nothing."""
        while self.read():
            pass
        if not (code := self._ssh.wait()):
            return ""
        size = self._errors.seek(0, io.SEEK_END)
        self._errors.seek(max(size - _ERROR_BYTES, 0))
        return cell(" ".join(log_text(self._errors.read()).split())) or f"exit code {code}"
