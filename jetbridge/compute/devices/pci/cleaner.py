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

MARK = "JETBRIDGE_CLEANING"
"""In the command's environment, and so in that of all it starts: by it they are found again."""
LAST_LINES = 20
LOOK_SECONDS = 0.5
LONGEST_OUTPUT = 4096
READ_BACK = 4 * LONGEST_OUTPUT  # bytes: a character has four at most


@dataclass(frozen=True)
class Outcome:
    """``reason`` None: it succeeded. ``cut``: it was ended because its process stops, which says nothing of the device."""

    exit_code: int | None
    seconds: float
    output: str
    reason: str | None
    cut: bool = False


def run_cleaner(
    command: str, address: str, timeout: float, mark: str, stopping: threading.Event | None = None
) -> Outcome:
    """Runs it to its end, or until ``stopping`` is set. Raises nothing: what goes wrong is the outcome. What it leaves running in the
    background is not waited for."""
    stopping = stopping or threading.Event()
    began = time.monotonic()
    # Not a pipe: that would be read until a daemon which the command started ends too.
    with tempfile.TemporaryFile() as output:
        try:
            process = subprocess.Popen(
                [*shlex.split(command), address],
                stdin=subprocess.DEVNULL,
                stdout=output,
                stderr=subprocess.STDOUT,
                env={**os.environ, MARK: mark},
                start_new_session=True,
            )
        except (OSError, ValueError) as error:
            return Outcome(None, time.monotonic() - began, "", f"the cleaner {command!r} can't be run: {error}")
        cut = False
        if _ended(process, timeout, stopping):
            reason = None if process.returncode == 0 else f"the cleaner ended with {_ending(process.returncode)}"
        else:
            cut = stopping.is_set()
            with contextlib.suppress(ProcessLookupError):
                os.killpg(process.pid, signal.SIGKILL)
            kill_marked(mark)
            process.wait()
            reason = "the service stops" if cut else f"the cleaner timed out after {timeout:g} s"
        return Outcome(process.returncode, time.monotonic() - began, _tail(output), reason, cut)


def _ended(process: subprocess.Popen[bytes], timeout: float, stopping: threading.Event) -> bool:
    end = time.monotonic() + timeout
    while not stopping.is_set():
        left = end - time.monotonic()
        with contextlib.suppress(subprocess.TimeoutExpired):
            process.wait(max(0, min(left, LOOK_SECONDS)))
            return True
        if left <= 0:
            return False
    return process.poll() is not None


def _ending(returncode: int) -> str:
    if returncode >= 0:
        return f"exit code {returncode}"
    try:
        return f"signal {signal.Signals(-returncode).name}"
    except ValueError:
        return f"signal {-returncode}"


def _tail(output: BinaryIO) -> str:
    output.seek(max(0, output.seek(0, os.SEEK_END) - READ_BACK))
    # A NUL, which wiping tools print, is no text for PostgreSQL: the end could not be written, and the device was cleaned again for ever.
    text = output.read().decode(errors="replace").replace("\x00", "\N{REPLACEMENT CHARACTER}")
    lines = text.splitlines()
    return "\n".join(lines[-LAST_LINES:])[-LONGEST_OUTPUT:]


def kill_marked(mark: str) -> None:
    """Whatever runs with that mark in its environment."""
    wanted = f"{MARK}={mark}".encode()
    for folder in Path("/proc").glob("[0-9]*"):
        with contextlib.suppress(OSError):
            if wanted in (folder / "environ").read_bytes().split(b"\0"):
                os.kill(int(folder.name), signal.SIGKILL)
