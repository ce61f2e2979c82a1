"""Runs in a guest, with its Python 3.6 or later. Lists and sends files for `jetbridge fetch`, and changes nothing.

It reads requests and writes replies, each a line of JSON. ``client/fetch/transfer.py`` is the other end.
"""

import glob
import hashlib
import json
import os
import stat
import sys
from collections.abc import Iterator
from typing import BinaryIO

LEFT_OUT = (b".git", b".jetbridge")
CHUNK_BYTES = 1 << 20
HOME = os.path.expanduser(b"~")
OUT = sys.stdout.buffer


def reply(*fields: object) -> None:
    texts = [field.decode("utf-8", "surrogateescape") if isinstance(field, bytes) else field for field in fields]
    OUT.write(json.dumps(texts).encode() + b"\n")


def copied_folder(name: bytes) -> bytes:
    """Return the folder of this name if `run --copy` has made it, or else the latest such folder, or else the home."""
    records = glob.glob(os.path.join(glob.escape(HOME), b"*", b".jetbridge", b"copied.json"))
    folders = [os.path.dirname(os.path.dirname(record)) for record in sorted(records, key=os.path.getmtime)]
    named = [folder for folder in folders if os.path.basename(folder) == name]
    return (named or folders or [HOME])[-1]


def matches(spellings: "list[str]", folder: bytes) -> "list[bytes]":
    """Return what the first spelling that matches anything means. A name wins over a pattern."""
    for spelling in spellings:
        path = spelling.encode("utf-8", "surrogateescape")
        is_in_home = path == b"~" or path.startswith(b"~/")
        for base in [HOME] if is_in_home else [folder, HOME]:
            rest = path[2:] if is_in_home else path
            exact = os.path.join(base, rest)
            paths = [exact] if os.path.lexists(exact) else sorted(glob.glob(os.path.join(glob.escape(base), rest)))
            if paths:
                return [os.path.normpath(each) for each in paths]
    return []


def children(path: bytes, name: bytes) -> "list[tuple[bytes, bytes]]":
    entries = sorted(entry for entry in os.listdir(path) if entry not in LEFT_OUT)
    return [(os.path.join(path, entry), os.path.join(name, entry)) for entry in entries]


def walk(number: int, top: bytes, top_name: bytes, seen: "set[tuple[bytes, bytes]]") -> "Iterator[tuple[bytes, bytes]]":
    """List a path, and yield the name and the path of each file. Only a link that was asked for is followed."""
    pending = [(top, top_name)]
    while pending:
        path, name = pending.pop()
        if (path, name) in seen:  # it was asked for twice
            continue
        seen.add((path, name))
        try:
            status = os.stat(path) if path == top else os.lstat(path)
            if stat.S_ISDIR(status.st_mode):
                pending += reversed(children(path, name))
                if name:
                    reply("folder", number, name)
            elif stat.S_ISLNK(status.st_mode):
                reply("link", number, name, os.readlink(path))
            elif stat.S_ISREG(status.st_mode):
                reply("file", number, name, status.st_size, status.st_mtime_ns)
                yield name, path
            else:
                reply("special", number, name)
        except OSError as error:
            reply("unreadable", number, name, error.strerror)


def list_files(asked: "list[tuple[list[str], int]]", folder: bytes) -> "dict[bytes, bytes]":
    """List each asked path under the last ``depth`` parts of its name. Return the path of each file by its name."""
    files: dict[bytes, bytes] = {}
    seen: set[tuple[bytes, bytes]] = set()
    for number, (spellings, depth) in enumerate(asked):
        for top in matches(spellings, folder):
            reply("source", number, top)
            top_name = b"/".join(top.split(b"/")[-depth:]) if depth else b""
            for name, path in walk(number, top, top_name, seen):
                files.setdefault(name, path)
    reply("end")
    return files


def send_digest(file: BinaryIO) -> None:
    digest = hashlib.sha256()
    for chunk in iter(lambda: file.read(CHUNK_BYTES), b""):
        digest.update(chunk)
    reply("digest", digest.hexdigest())


def send_content(file: BinaryIO) -> None:
    """Send the file as long as it is now, so that a growing log has an end."""
    before = os.fstat(file.fileno())
    reply("begin", before.st_mode & 0o777, before.st_mtime_ns)
    left = before.st_size
    while left:
        chunk = file.read(min(left, CHUNK_BYTES))
        if not chunk:
            reply("unreadable", "It was cut short during the copy")
            return
        reply("data", len(chunk))
        OUT.write(chunk)
        left -= len(chunk)
    reply("done", os.fstat(file.fileno()).st_mtime_ns != before.st_mtime_ns)


def main() -> None:
    OUT.write(b"\njetbridge-files\n")
    OUT.flush()
    folder_name, asked = json.loads(sys.stdin.readline())
    files = list_files(asked, copied_folder(folder_name.encode("utf-8", "surrogateescape")))
    OUT.flush()
    for line in iter(sys.stdin.readline, ""):
        wanted, names = json.loads(line)
        for name in names:
            try:
                with open(files[name.encode("utf-8", "surrogateescape")], "rb") as file:
                    (send_digest if wanted == "digests" else send_content)(file)
            except OSError as error:
                reply("unreadable", error.strerror)
            OUT.flush()


if __name__ == "__main__":
    main()
