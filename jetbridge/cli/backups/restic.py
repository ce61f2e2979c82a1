"""Runs restic, 0.14 or later. The host field of each of our snapshots is the ID of what it holds."""

from __future__ import annotations

import json
import os
import pwd
import re
import shutil
import signal
import subprocess
import tempfile
from collections.abc import Collection, Iterable, Iterator, Mapping, Sequence
from contextlib import contextmanager, suppress
from dataclasses import dataclass, field
from datetime import datetime
from pathlib import Path
from typing import IO, Any
from urllib.parse import quote, unquote

from jetbridge.archive import CHUNK
from jetbridge.cli.failures import CliError

OURS = "jetbridge"
"""The tag of all our snapshots. The others are KEY=VALUE."""
ARCHIVE = "export.tar"

_BATCH = 500  # IDs per command line
_EXIT_SECONDS = 30
_OVERRIDDEN = ("RESTIC_REPOSITORY_FILE", "RESTIC_PASSWORD_FILE", "RESTIC_PASSWORD_COMMAND")


@dataclass(frozen=True)
class Snapshot:
    """``subject`` is the ID of the server, volume or installation. ``stored_size`` is that of its archive, if it has one."""

    id: str
    time: datetime
    subject: str
    tags: Mapping[str, str]
    volumes: tuple[str, ...] = ()
    stored_size: int | None = None

    @property
    def is_complete(self) -> bool:
        """restic takes the end of a pipe for the end of the data, also if the writer was killed. So the size decides."""
        return "size" not in self.tags or str(self.stored_size) == self.tags["size"]


@dataclass(frozen=True)
class Repository:
    """Methods raise ``CliError`` with restic's own words. With ``as_timer``, restic gets none of the shell's variables."""

    location: str
    password: str = field(repr=False)
    cache: Path
    environment: Mapping[str, str] = field(default_factory=dict, repr=False)
    as_timer: bool = False

    def __str__(self) -> str:
        return re.sub(r"(//[^/:@]*):[^/@]*@", r"\1:***@", self.location)

    def open(self, *, may_create: bool) -> bool:
        """Return whether the repository is new."""
        try:
            self._run("cat", "config", "--no-lock")
        except CliError as error:
            if "wrong password" in error.message:
                raise CliError(f"{self} is a repository with another password. Give it with --password-file") from None
            if not may_create:
                raise CliError(f"{error.message}. Mount or connect it, or name a repository to create") from None
            self._create()
            return True
        return False

    def _create(self) -> None:
        try:
            self._run("init")
        except CliError as error:
            if self.location.startswith("/") or not shutil.which("restic"):
                raise
            advice = "As at night, restic had no SSH agent, and only the variables that --env names"
            raise CliError(f"{error.message}. {advice}") from None

    def remove_stale_locks(self) -> None:
        """Remove the locks of restic processes that have died."""
        self._run("unlock")

    def save_stream(self, subject: str, tags: Iterable[tuple[str, object]], size: int, data: Iterable[bytes]) -> Any:
        """Store an archive of ``size`` bytes, and return restic's summary. If ``data`` raises, no snapshot is made."""
        arguments = ("backup", "--stdin", f"--stdin-filename={ARCHIVE}", *_labels(subject, (*tags, ("size", size))))
        with tempfile.TemporaryFile() as output:
            with self._started(arguments, stdin=subprocess.PIPE, stdout=output) as process:
                assert process.stdin is not None
                with suppress(BrokenPipeError):  # restic has failed, and its message says why
                    for chunk in data:
                        process.stdin.write(chunk)
                    process.stdin.close()
            output.seek(0)
            return _summary(output.read())

    def save_files(self, subject: str, tags: Iterable[tuple[str, object]], paths: Sequence[Path], skip: str) -> Any:
        """Store files and folders, except names that match ``skip``. Return restic's summary."""
        return _summary(self._run("backup", f"--exclude={skip}", *_labels(subject, tags), "--", *map(str, paths)))

    def snapshots(self) -> list[Snapshot]:
        """Return our snapshots, oldest first, including those that were cut short."""
        listed = json.loads(self._run("snapshots", "--json", "--no-lock", f"--tag={OURS}")) or ()
        found = json.loads(self._run("find", "--json", "--no-lock", f"--tag={OURS}", f"/{ARCHIVE}")) if listed else ()
        sizes = {each["snapshot"]: each["matches"][0].get("size", 0) for each in found}
        snapshots = (_snapshot(each, sizes.get(each["id"])) for each in listed)
        return sorted((each for each in snapshots if {"kind", "installation"} <= each.tags.keys()), key=_by_time)

    def files(self, snapshot: Snapshot) -> dict[str, int]:
        """Return the size of each file in a snapshot, by path."""
        nodes = map(json.loads, self._run("ls", "--json", "--no-lock", snapshot.id).splitlines())
        return {each["path"]: each.get("size", 0) for each in nodes if each.get("type") == "file"}

    @contextmanager
    def reading(self, snapshot: Snapshot, path: str = f"/{ARCHIVE}") -> Iterator[Iterator[bytes]]:
        """Yield a file's data. Read it to its end, which raises if restic has failed."""

        def chunks() -> Iterator[bytes]:
            with self._started(("dump", "--no-lock", snapshot.id, path), stdout=subprocess.PIPE) as process:
                assert process.stdout is not None
                while chunk := process.stdout.read(CHUNK):
                    yield chunk

        data = chunks()
        try:
            yield data
        finally:
            data.close()  # type: ignore[attr-defined]

    def forget(self, snapshots: Collection[Snapshot]) -> None:
        for batch in _batches([each.id for each in snapshots]):
            self._run("forget", "--quiet", *batch)

    def apply_retention(self, installation: str, subjects: Collection[str], keep: Mapping[str, int]) -> None:
        """Forget the snapshots of these subjects that ``keep`` has no place for. The newest of each always stays."""
        policy = ("--keep-last=1", *(f"--keep-{period}={count}" for period, count in keep.items()))
        ours = f"--tag={OURS},installation={installation}"
        for batch in _batches(sorted(subjects)):
            self._run("forget", "--quiet", ours, "--group-by=host", *policy, *(f"--host={each}" for each in batch))

    def prune(self) -> None:
        """Delete the data that no snapshot has."""
        self._run("prune", "--quiet")

    def _run(self, *arguments: str) -> bytes:
        with self._started(arguments, stdout=subprocess.PIPE) as process:
            assert process.stdout is not None
            return process.stdout.read()

    @contextmanager
    def _started(
        self, arguments: Sequence[str], *, stdout: int | IO[bytes], stdin: int = subprocess.DEVNULL
    ) -> Iterator[subprocess.Popen[bytes]]:
        """Run restic until the block ends. If the block raises, restic ends before it sees the end of its input."""
        if (program := shutil.which("restic")) is None:
            raise CliError("restic is not installed. On Debian, run: apt install restic")
        inherited = {name: value for name, value in os.environ.items() if name not in _OVERRIDDEN}
        if self.as_timer:
            inherited = {"PATH": os.getenv("PATH", os.defpath), "HOME": pwd.getpwuid(os.geteuid()).pw_dir}
        cache = str(self.cache / "restic")  # restic backs up nothing that is in this folder
        own = {"RESTIC_REPOSITORY": self.location, "RESTIC_PASSWORD": self.password, "RESTIC_CACHE_DIR": cache}
        environment = {**inherited, **self.environment, **own}
        with tempfile.TemporaryFile() as errors:
            process = subprocess.Popen(
                [program, *arguments], stdin=stdin, stdout=stdout, stderr=errors, env=environment, pipesize=CHUNK
            )
            try:
                yield process
                process.wait()
            finally:
                _end(process)
            if process.returncode:
                errors.seek(0)
                words = " ".join(errors.read().decode(errors="replace").split()).replace(self.location, str(self))
                raise CliError(f"restic {arguments[0]} failed: {words[:800] or f'exit status {process.returncode}'}")


def _end(process: subprocess.Popen[bytes]) -> None:
    process.send_signal(signal.SIGINT)  # unlike a kill, this lets it remove its lock
    try:
        process.wait(_EXIT_SECONDS)
    except subprocess.TimeoutExpired:
        process.kill()
        process.wait()
    for pipe in filter(None, (process.stdin, process.stdout)):
        with suppress(BrokenPipeError):
            pipe.close()


def _labels(subject: str, tags: Iterable[tuple[str, object]]) -> list[str]:
    """restic splits a tag at commas, so the values are quoted."""
    given = (f"--tag={key}={quote(str(value), safe='')}" for key, value in tags if value is not None)
    return ["--json", "--quiet", f"--host={subject}", f"--tag={OURS}", *given]


def _snapshot(listed: Mapping[str, Any], stored_size: int | None) -> Snapshot:
    pairs = [(key, unquote(value)) for key, _, value in (each.partition("=") for each in listed["tags"])]
    volumes = tuple(value for key, value in pairs if key == "volume")
    time = datetime.fromisoformat(listed["time"])
    return Snapshot(listed["id"], time, listed.get("hostname", ""), dict(pairs), volumes, stored_size)


def _by_time(snapshot: Snapshot) -> datetime:
    return snapshot.time


def _summary(output: bytes) -> Any:
    messages = (json.loads(line) for line in output.splitlines() if line.startswith(b"{"))
    return next((each for each in messages if each.get("message_type") == "summary"), {})


def _batches(items: Sequence[str]) -> Iterator[Sequence[str]]:
    return (items[start : start + _BATCH] for start in range(0, len(items), _BATCH))
