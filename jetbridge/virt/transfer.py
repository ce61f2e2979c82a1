"""Copies a file locally, from another host over SSH or through a relay, and verifies the copy."""

from __future__ import annotations

import os
import re
import subprocess
import tempfile
from collections.abc import Callable, Generator, Iterator
from contextlib import closing, contextmanager
from pathlib import Path, PurePosixPath

from jetbridge.virt import disk_stream
from jetbridge.virt.storage import Progress, Remote

# Never prompt, and notice a dead peer within a minute. ssh keeps the first value of an option, so the operator's wins.
_SSH_OPTIONS = "-o BatchMode=yes -o ConnectTimeout=30 -o ServerAliveInterval=15 -o ServerAliveCountMax=4"
_SSH_FAILED = (12, 255)  # rsync exits with 12 if it sees the closed stream before it sees ssh's status
_PERCENT = re.compile(r"\s(\d+)%\s")


class TransferFailed(OSError):
    pass


def location(remote: Remote, path: str) -> str:
    if not PurePosixPath(path).is_relative_to(remote.root):
        raise TransferFailed(f"{path} is outside [libvirt]migration_rsync_root = {remote.root} of {remote.address}")
    host = f"[{remote.address}]" if ":" in remote.address else remote.address
    return f"{host}:/{PurePosixPath(path).relative_to(remote.root)}"


@contextmanager
def copier(remote: Remote | None) -> Iterator[Callable[[str, Path, Progress], None]]:
    """Yield a function like ``copy_verified``. Through a relay, the source decides which files come, and in which order."""
    if remote is None or remote.relay is None:
        yield lambda path, target, progress: copy_verified(path, remote, target, progress)
        return
    with disk_stream.opened(remote.relay) as stream:
        yield lambda path, target, progress: disk_stream.receive(stream, target, remote.min_free_mb, progress)


def copy_verified(path: str, remote: Remote | None, target: Path, progress: Progress) -> None:
    """Copy ``path`` to ``target``, keeping holes, then read both files again and compare their checksums."""
    shell = [f"--rsh={remote.ssh_command} {_SSH_OPTIONS}"] if remote else []
    files = [*shell, "--", location(remote, path) if remote else path, str(target.absolute())]
    reported = None
    with closing(_rsync("--sparse", "--whole-file", "--info=progress2", "--outbuf=N", *files)) as lines:
        for line in lines:
            if (match := _PERCENT.search(line)) and match[1] != reported:
                reported = match[1]
                progress(int(reported))
    if any(line.strip() for line in list(_rsync("--checksum", "--dry-run", "--out-format=%n", *files))):
        raise TransferFailed(
            f"the copy of {path} has a different checksum. The source changed or the storage is faulty"
        )


def _rsync(*arguments: str) -> Generator[str, None, None]:
    """Run rsync and yield its output lines."""
    with tempfile.TemporaryFile("w+", errors="replace") as errors:
        try:
            process = subprocess.Popen(
                ["rsync", *arguments],
                stdin=subprocess.DEVNULL,
                stdout=subprocess.PIPE,
                stderr=errors,
                errors="replace",
                env={**os.environ, "LC_ALL": "C"},
            )
        except FileNotFoundError:
            raise TransferFailed("rsync is missing. Install the rsync package on both hosts") from None
        with process:
            assert process.stdout is not None
            try:
                yield from process.stdout
            except BaseException:
                process.terminate()
                raise
        if process.returncode:
            errors.seek(0)
            reason = " ".join(errors.read(2000).split()) or f"rsync exited with status {process.returncode}"
            if process.returncode in _SSH_FAILED and "(0 bytes received" in reason:
                reason += ". Check that [libvirt]migration_ssh_command logs in to the source host without a prompt"
            raise TransferFailed(reason)
