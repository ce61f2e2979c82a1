"""Runs the operator's cleaner command, in the agent or in the privileged helper."""

from __future__ import annotations

import contextlib
import os
import shlex
import signal
import subprocess
import tempfile
import threading
import time
from dataclasses import dataclass
from pathlib import Path
from typing import BinaryIO

from jetbridge.virt.helper import Helper

MARK = "JETBRIDGE_CLEANING"
"""The environment variable that marks a cleaner and its child processes, so that they can be found and killed."""
OUTPUT_TAIL_LINES = 20
POLL_SECONDS = 0.5
MAX_OUTPUT_LENGTH = 4096
OUTPUT_TAIL_BYTES = 4 * MAX_OUTPUT_LENGTH  # bytes: a UTF-8 character has at most four


@dataclass(frozen=True)
class Outcome:
    """The result of a cleaner run.

    ``reason`` is None on success. ``cut`` means that the run was interrupted by a service shutdown, which is not a
    failure of the device.
    """

    exit_code: int | None
    seconds: float
    output: str
    reason: str | None
    cut: bool = False


@dataclass(frozen=True)
class Cleaner:
    """A host's cleaner. With a ``helper``, the helper runs the command of its own configuration."""

    command: str | None = None
    timeout: float = 0
    helper: Helper | None = None

    def run(self, address: str, mark: str, cancel: threading.Event) -> Outcome:
        """Run the cleaner until it exits, times out or ``cancel`` is set. Raises ``HypervisorError`` if the helper fails.

        The cleaner's failures are returned in the outcome. Background processes that it leaves are not waited for.
        """
        if self.helper is not None:
            return Outcome(**self.helper.call("clean_device", cancel, address=address, mark=mark))
        assert self.command is not None
        began = time.monotonic()
        # Use a file: a pipe would stay open as long as any daemon that the command started.
        with tempfile.TemporaryFile() as output:
            try:
                process = subprocess.Popen(
                    [*shlex.split(self.command), address],
                    stdin=subprocess.DEVNULL,
                    stdout=output,
                    stderr=subprocess.STDOUT,
                    env={**os.environ, MARK: mark},
                    start_new_session=True,
                )
            except (OSError, ValueError) as error:
                return Outcome(
                    None, time.monotonic() - began, "", f"the cleaner {self.command!r} can't be run: {error}"
                )
            interrupted = False
            if _wait_for_exit(process, self.timeout, cancel):
                reason = (
                    None if process.returncode == 0 else f"the cleaner ended with {_describe_exit(process.returncode)}"
                )
            else:
                interrupted = cancel.is_set()
                with contextlib.suppress(ProcessLookupError):
                    os.killpg(process.pid, signal.SIGKILL)
                self.kill(mark)
                process.wait()
                reason = "the service stops" if interrupted else f"the cleaner timed out after {self.timeout:g} s"
            return Outcome(process.returncode, time.monotonic() - began, _tail(output), reason, interrupted)

    def kill(self, mark: str) -> None:
        """Kill every process that has this mark in its environment."""
        variable = f"{MARK}={mark}".encode()
        for folder in Path("/proc").glob("[0-9]*"):
            with contextlib.suppress(OSError):
                if variable in (folder / "environ").read_bytes().split(b"\0"):
                    os.kill(int(folder.name), signal.SIGKILL)


def _wait_for_exit(process: subprocess.Popen[bytes], timeout: float, stopping: threading.Event) -> bool:
    end = time.monotonic() + timeout
    while not stopping.is_set():
        left = end - time.monotonic()
        with contextlib.suppress(subprocess.TimeoutExpired):
            process.wait(max(0, min(left, POLL_SECONDS)))
            return True
        if left <= 0:
            return False
    return process.poll() is not None


def _describe_exit(returncode: int) -> str:
    if returncode >= 0:
        return f"exit code {returncode}"
    try:
        return f"signal {signal.Signals(-returncode).name}"
    except ValueError:
        return f"signal {-returncode}"


def _tail(output: BinaryIO) -> str:
    output.seek(max(0, output.seek(0, os.SEEK_END) - OUTPUT_TAIL_BYTES))
    # Wiping tools print NULs, which PostgreSQL rejects in text. The result could then not be stored, and the device
    # would be cleaned endlessly.
    text = output.read().decode(errors="replace").replace("\x00", "\N{REPLACEMENT CHARACTER}")
    lines = text.splitlines()
    return "\n".join(lines[-OUTPUT_TAIL_LINES:])[-MAX_OUTPUT_LENGTH:]
