"""Talks to ``virt/in_guest/send_files.py``, and checks the form and the size of each of its replies."""

from __future__ import annotations

import json
from collections.abc import Iterator, Sequence
from typing import IO, NamedTuple

from jetbridge import limits
from jetbridge.client.errors import ClientError
from jetbridge.client.fetch.names import Asked

GREETING = b"jetbridge-files"
_MAX_LINE_BYTES = 64 << 10
_MAX_CHUNK_BYTES = 1 << 20
_MAX_TEXT = 200


class Disconnected(ClientError):
    """The guest's program has ended early, or the connection to it."""


class Unreadable(OSError):
    """The guest could not read one file, and goes on with the next."""


class Entry(NamedTuple):
    """``kind`` is file, folder, link, special, unreadable, or source: the guest's own path of what was asked for.

    ``text`` is a link's target, or why the entry is unreadable.
    """

    kind: str
    request: Asked
    name: str
    size: int = 0
    modified_ns: int = 0
    text: str = ""


class Content:
    """A file that is being sent. Once its ``chunks`` are exhausted, ``has_changed`` says whether it was written to."""

    def __init__(self, guest: Guest, mode: int, modified_ns: int) -> None:
        self.mode, self.modified_ns, self.has_changed = mode, modified_ns, False
        self.chunks = self._read(guest)

    def _read(self, guest: Guest) -> Iterator[bytes]:
        while True:
            match guest.reply():
                case ["data", int(size)] if 0 < size <= _MAX_CHUNK_BYTES:
                    yield guest.data(size)
                case ["done", bool(has_changed)]:
                    self.has_changed = has_changed
                    return
                case other:
                    raise _failure(other)


class Guest:
    """The program's output after its greeting, and its input. Each method raises ``Disconnected`` or ``ClientError``."""

    def __init__(self, output: IO[bytes], requests: IO[bytes]) -> None:
        self._output, self._requests = output, requests

    def entries(self, folder_name: str, asked: Sequence[Asked]) -> Iterator[Entry]:
        self._request(folder_name, [(each.spellings, len(each.top)) for each in asked])
        for _ in range(limits.FETCHED_ENTRIES.maximum):
            match self.reply():
                case ["end"]:
                    return
                case [str(kind), int(number), str(name), *rest] if 0 <= number < len(asked):
                    yield _entry(kind, asked[number], name, rest)
                case _:
                    raise _garbled()
        raise ClientError(
            f"these paths have more than {limits.FETCHED_ENTRIES.maximum:,} files, links and folders."
            " Name fewer, or pack them in the server with tar"
        )

    def ask_for_digests(self, names: Sequence[str]) -> None:
        self._request("digests", names)

    def next_digest(self) -> str:
        """Raises ``Unreadable``."""
        match self.reply():
            case ["digest", str(digest)]:
                return digest
            case other:
                raise _failure(other)

    def ask_for_contents(self, names: Sequence[str]) -> None:
        self._request("contents", names)

    def next_content(self) -> Content:
        """Raises ``Unreadable``, and so do its chunks."""
        match self.reply():
            case ["begin", int(mode), int(modified_ns)]:
                return Content(self, mode, modified_ns)
            case other:
                raise _failure(other)

    def reply(self) -> object:
        line = self._output.readline(_MAX_LINE_BYTES)
        if not line.endswith(b"\n"):
            raise _garbled() if len(line) == _MAX_LINE_BYTES else _disconnected()
        try:
            return json.loads(line)
        except (ValueError, RecursionError):
            raise _garbled() from None

    def data(self, size: int) -> bytes:
        chunk = self._output.read(size)
        if len(chunk) < size:
            raise _disconnected()
        return chunk

    def _request(self, *fields: object) -> None:
        try:
            self._requests.write(json.dumps(fields).encode() + b"\n")
            self._requests.flush()
        except OSError:
            raise _disconnected() from None


def _entry(kind: str, request: Asked, name: str, rest: list[object]) -> Entry:
    match kind, rest:
        case "file", [int(size), int(modified_ns)] if 0 <= size < 1 << 63:
            return Entry(kind, request, name, size, modified_ns)
        case "link", [str(target)]:
            return Entry(kind, request, name, text=target)
        case "unreadable", [str(cause)]:
            return Entry(kind, request, name, text=cause[:_MAX_TEXT])
        case "folder" | "special" | "source", []:
            return Entry(kind, request, name)
    raise _garbled()


def _failure(reply: object) -> Exception:
    match reply:
        case ["unreadable", str(cause)]:
            return Unreadable(0, cause[:_MAX_TEXT])
    return _garbled()


def _garbled() -> ClientError:
    return ClientError("the server sent something other than its files, so the fetch was stopped")


def _disconnected() -> Disconnected:
    return Disconnected("the connection to the server ended early")
