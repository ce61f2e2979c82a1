"""Runs one restic process, and ends it when it makes no progress."""

from __future__ import annotations

import os
import re
import select
import signal
import subprocess
import tempfile
import time
from collections.abc import Iterator, Mapping, Sequence
from contextlib import contextmanager, suppress
from pathlib import Path
from typing import IO

from jetbridge.cli.shared.failures import CliError
from jetbridge.formats.archive import CHUNK

_POLL_MILLISECONDS = 250
_EXIT_SECONDS = 30
_PROGRESS_BYTES = 1 << 20
"""More than a restic that is stuck reads and writes for its retries and its lock."""


class ResticError(CliError):
    """``output`` is all of restic's standard error."""

    def __init__(self, message: str, output: str = "") -> None:
        super().__init__(message)
        self.output = output


class Stalled(ResticError):
    """The repository does not respond, so further commands would only wait as long."""

    def __init__(self, step: str, seconds: float) -> None:
        super().__init__(
            f"{step} timed out: it made no progress for {seconds:g} s. Check the repository's mount or server, or raise"
            " the limit with `jetbridge backups setup --timeout SECONDS`"
        )


class Process:
    """Only the time in which the caller waits for restic counts towards ``timeout``. No method blocks for longer."""

    def __init__(self, child: subprocess.Popen[bytes], errors: IO[bytes], timeout: float, give_up_on: str) -> None:
        self._child, self._errors, self._timeout, self._give_up_on = child, errors, timeout, give_up_on
        assert isinstance(child.args, list)
        self._step = f"restic {child.args[1]}"

    def write(self, data: bytes) -> None:
        """Raises ``BrokenPipeError`` if restic has ended."""
        assert self._child.stdin is not None
        rest, pipe = memoryview(data), self._child.stdin.fileno()
        while rest:
            self._wait_for(pipe, select.POLLOUT)
            rest = rest[os.write(pipe, rest) :]

    def output(self) -> Iterator[bytes]:
        """End restic's input, and yield its output in whole chunks. Raises ``ResticError`` if it has failed."""
        assert self._child.stdin is not None
        assert self._child.stdout is not None
        self._child.stdin.close()
        while chunk := self._read_chunk(self._child.stdout.fileno()):
            yield chunk
        try:
            if self._child.wait(self._timeout):
                raise self._error()
        except subprocess.TimeoutExpired:
            raise Stalled(self._step, self._timeout) from None

    def _read_chunk(self, pipe: int) -> bytes:
        parts, missing = [], CHUNK
        while missing:
            self._wait_for(pipe, select.POLLIN)
            if not (part := os.read(pipe, missing)):
                break
            parts.append(part)
            missing -= len(part)
        return b"".join(parts)

    def _wait_for(self, pipe: int, event: int) -> None:
        poll = select.poll()
        poll.register(pipe, event)
        since, moved = time.monotonic(), None
        while not poll.poll(_POLL_MILLISECONDS):
            if self._give_up_on and re.search(self._give_up_on, self._stderr()):
                raise self._error()
            total = self._bytes_moved()
            if moved is None or total - moved >= _PROGRESS_BYTES:
                since, moved = time.monotonic(), total
            elif time.monotonic() - since > self._timeout:
                raise Stalled(self._step, self._timeout)

    def _bytes_moved(self) -> int:
        """Return what restic has read and written so far, on files, pipes and sockets."""
        with suppress(OSError):
            counters = Path(f"/proc/{self._child.pid}/io").read_text(encoding="ascii")
            return sum(map(int, re.findall(r"^[rw]char: (\d+)", counters, re.MULTILINE)))
        return 0

    def _stderr(self) -> str:
        file = self._errors.fileno()
        return os.pread(file, os.fstat(file).st_size, 0).decode(errors="replace")

    def _error(self) -> ResticError:
        output = without_passwords(self._stderr())
        words = " ".join(output.split())[:800] or f"exit status {self._child.returncode}"
        return ResticError(f"{self._step} failed: {words}", output)


@contextmanager
def started(
    command: Sequence[str], environment: Mapping[str, str], folder: Path | None, timeout: float, give_up_on: str = ""
) -> Iterator[Process]:
    """Run restic until the block ends. If the block raises, restic ends before it sees the end of its input.

    restic retries some errors for up to 15 minutes. It is ended as soon as its messages match ``give_up_on``.
    """
    with tempfile.TemporaryFile() as errors:
        pipe = subprocess.PIPE
        child = subprocess.Popen(
            list(command), stdin=pipe, stdout=pipe, stderr=errors, env=environment, cwd=folder, pipesize=CHUNK
        )
        assert child.stdin is not None
        assert child.stdout is not None
        with child.stdin, child.stdout:
            try:
                os.set_blocking(child.stdin.fileno(), False)
                yield Process(child, errors, timeout, give_up_on)
            finally:
                _end(child, min(timeout, _EXIT_SECONDS))


def _end(child: subprocess.Popen[bytes], seconds: float) -> None:
    """SIGINT lets restic remove its lock. A process in a hung mount may outlive even SIGKILL, and is then left behind."""
    assert child.stdout is not None
    for number in (signal.SIGINT, signal.SIGKILL):
        child.send_signal(number)
        deadline = time.monotonic() + seconds
        while child.poll() is None and time.monotonic() < deadline:
            if select.select([child.stdout], [], [], 0.05)[0] and not os.read(child.stdout.fileno(), CHUNK):
                time.sleep(0.01)  # reading lets a restic go on that waits for room in the pipe


def without_passwords(text: str) -> str:
    return re.sub(r"(//[^/:@\s]*):[^/@\s]*@", r"\1:***@", text)
