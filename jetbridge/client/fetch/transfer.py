"""Compares a guest's files with the destination, and copies those that it lacks. So a repeated fetch goes on."""

from __future__ import annotations

import errno
import stat
import sys
from collections.abc import Callable, Iterator, Sequence
from contextlib import contextmanager, suppress
from dataclasses import dataclass, field

from jetbridge.client.errors import ClientError
from jetbridge.client.fetch import names
from jetbridge.client.fetch.destination import Destination
from jetbridge.client.fetch.names import Asked
from jetbridge.client.fetch.replies import Entry, Guest, Unreadable

IS_WINDOWS = sys.platform == "win32"


@dataclass
class Report:
    """Entries are named as in the destination. Each mapping has the reason, except ``fetched``, which has the size.

    ``kept`` differ from the server's, and were not replaced. ``changed`` were written to during their copy.
    """

    sources: list[str] = field(default_factory=list)
    fetched: dict[str, int] = field(default_factory=dict)
    unchanged: list[str] = field(default_factory=list)
    kept: list[str] = field(default_factory=list)
    changed: list[str] = field(default_factory=list)
    left_out: dict[str, str] = field(default_factory=dict)
    failed: dict[str, str] = field(default_factory=dict)

    def for_next_attempt(self) -> Report:
        return Report(fetched=self.fetched, changed=self.changed)


class Transfer:
    """Call ``compare``, perhaps ``overwrite``, and then ``copy``. They fill the report, also if they raise."""

    def __init__(self, guest: Guest, destination: Destination, report: Report) -> None:
        self._guest, self._destination, self._report = guest, destination, report
        self._listed: dict[str, Entry] = {}
        self._new: list[str] = []
        self._replaced: set[str] = set()

    def compare(self, folder_name: str, asked: Sequence[Asked]) -> None:
        """List the guest's entries, and note those that differ here as ``kept``."""
        existing = set()
        for entry in self._guest.entries(folder_name, asked):
            existing.add(entry.request.typed)
            self._accept(entry)
        for request in asked:
            if request.typed not in existing:
                self._report.failed[request.typed] = "the server has no such file or folder"
        doubtful = []
        for entry in self._listed.values():
            with self._noting_failure(entry.name):
                if entry.kind != "folder" and not self._classify(entry):
                    doubtful.append(entry.name)
        self._guest.ask_for_digests(doubtful)
        for name in doubtful:
            with self._noting_failure(name):
                self._note_existing(name, is_same=self._guest.next_digest() == self._destination.digest(name))

    def overwrite(self) -> None:
        self._replaced = set(self._report.kept)
        self._new += self._report.kept
        self._report.kept = []

    @property
    def total_bytes(self) -> int:
        return sum(self._listed[name].size for name in self._new)

    def copy(self, advance: Callable[[int], None]) -> None:
        """``advance`` gets the number of bytes so far."""
        self._require_space()
        wanted = [self._listed[name] for name in self._new]
        for folder in (entry for entry in self._listed.values() if entry.kind == "folder"):
            with self._noting_failure(folder.name):
                self._destination.add_folder(folder.name)
        self._copy_files([entry.name for entry in wanted if entry.kind == "file"], advance)
        for link in (entry for entry in wanted if entry.kind == "link"):
            with self._noting_failure(link.name):
                self._destination.add_link(link.name, link.text, replaces=link.name in self._replaced)
                self._report.fetched[link.name] = 0

    def _accept(self, entry: Entry) -> None:
        name, report = entry.name, self._report
        if entry.kind == "source":
            report.sources.append(name)
        elif entry.kind == "unreadable":
            report.failed[name or entry.request.typed] = f"the server cannot read it: {entry.text}"
        elif problem := names.name_problem(name, entry.request, windows=IS_WINDOWS):
            report.failed[name] = problem
        elif reason := _why_left_out(entry):
            report.left_out[name] = reason
        elif name not in self._listed:
            self._listed[name] = entry
        elif (entry.kind, self._listed[name].kind) != ("folder", "folder"):
            report.failed[name] = "two paths have this name, and only the first is fetched. Fetch the other with --to"

    def _classify(self, entry: Entry) -> bool:
        """Note a file or link as new, unchanged or kept. Return False if only its content can tell."""
        status = self._destination.status(entry.name)
        if status is None:
            self._new.append(entry.name)
        elif entry.kind == "link":
            is_same = stat.S_ISLNK(status.st_mode) and self._destination.link_target(entry.name) == entry.text
            self._note_existing(entry.name, is_same=is_same)
        elif not stat.S_ISREG(status.st_mode) or status.st_size != entry.size:
            self._note_existing(entry.name, is_same=False)
        elif status.st_mtime_ns // 1000 == entry.modified_ns // 1000:  # an earlier fetch has written it
            self._note_existing(entry.name, is_same=True)
        else:
            return False
        return True

    def _note_existing(self, name: str, *, is_same: bool) -> None:
        if not is_same:
            self._report.kept.append(name)
        elif name not in self._report.fetched:
            self._report.unchanged.append(name)

    def _require_space(self) -> None:
        """A replaced file frees its space only once the new one is complete."""
        sizes = [self._listed[name].size for name in self._replaced]
        needed = self.total_bytes - sum(sizes) + max(sizes, default=0)
        if needed > (free := self._destination.free_bytes()):
            raise ClientError(
                f"the files need {needed >> 20:,} MiB, but the destination has {free >> 20:,} MiB free."
                " Name fewer, or another folder with --to"
            )

    def _copy_files(self, files: Sequence[str], advance: Callable[[int], None]) -> None:
        done = 0

        def counted(chunks: Iterator[bytes]) -> Iterator[bytes]:
            nonlocal done
            for chunk in chunks:
                done += len(chunk)
                advance(done)
                yield chunk

        self._guest.ask_for_contents(files)
        for name in files:
            with self._noting_failure(name):
                content, before = self._guest.next_content(), done
                chunks, replaces = counted(content.chunks), name in self._replaced
                try:
                    self._destination.add_file(name, chunks, content.mode, content.modified_ns, replaces=replaces)
                except OSError as error:
                    _skip_rest(name, chunks, error)
                    raise
                self._report.fetched[name] = done - before
                if content.has_changed:
                    self._report.changed.append(name)

    @contextmanager
    def _noting_failure(self, name: str) -> Iterator[None]:
        try:
            yield
        except Unreadable as error:
            self._report.failed[name] = f"the server cannot read it: {error.strerror}"
        except OSError as error:
            self._report.failed[name] = str(error.strerror)


def _skip_rest(name: str, chunks: Iterator[bytes], error: OSError) -> None:
    """Read what is left of a file that cannot be written, so that the next one can follow."""
    if error.errno in (errno.ENOSPC, errno.EDQUOT):
        raise ClientError(f"cannot write {name}: {error.strerror}. Free some space, and repeat this command")
    with suppress(Unreadable):
        for _ in chunks:
            pass


def _why_left_out(entry: Entry) -> str | None:
    if entry.kind == "special":
        return "it is a socket, a pipe or a device"
    if entry.kind == "link" and IS_WINDOWS:
        return "it is a link. Name it to fetch its target"
    if entry.kind == "link" and not names.stays_inside(entry.name, entry.text, entry.request):
        return "it is a link that leads out of the path. Name it to fetch its target"
    return None
