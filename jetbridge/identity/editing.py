"""Changes the password file atomically. Comments, the order of lines, the owner and the mode are kept."""

from __future__ import annotations

import fcntl
import os
import tempfile
from collections.abc import Iterator, Sequence
from contextlib import contextmanager
from pathlib import Path

from jetbridge.errors import Conflict, JetbridgeError, NotFound
from jetbridge.files.textfile import NotText, read_text
from jetbridge.identity.users import hash_password, read_password_file, user_line


def add_user(path: Path, name: str, password: str, project: str, roles: Sequence[str]) -> None:
    """Add a user, and create the file if necessary."""
    line = user_line(name, password, project, roles)
    with _edited(path) as lines:
        if name in _positions(lines):
            raise Conflict(f"User {name!r} already exists in {path}. `jetbridge user passwd` changes the password.")
        lines.append(line)


def set_password(path: Path, name: str, password: str) -> None:
    hashed = hash_password(password)
    with _edited(path) as lines:
        position = _position(path, lines, name)
        user, _, rest = lines[position].split(":", 2)
        lines[position] = f"{user}:{hashed}:{rest}"


def remove_user(path: Path, name: str) -> None:
    with _edited(path) as lines:
        del lines[_position(path, lines, name)]
        if not _positions(lines):
            raise Conflict(f"{name!r} is the last user in {path}. Add another user first.")


def _positions(lines: Sequence[str]) -> dict[str, int]:
    names = (line.partition(":")[0].strip() for line in lines)
    return {name: position for position, name in enumerate(names) if name and not name.startswith("#")}


def _position(path: Path, lines: Sequence[str], name: str) -> int:
    if (position := _positions(lines).get(name)) is None:
        raise NotFound(f"User {name!r} is not in {path}. `jetbridge user list` shows the users.")
    return position


@contextmanager
def _edited(path: Path) -> Iterator[list[str]]:
    path = path.resolve()
    try:
        folder = os.open(path.parent, os.O_RDONLY)
        try:
            fcntl.flock(folder, fcntl.LOCK_EX)  # the file itself is replaced, so it cannot carry the lock
            text = read_text(path) if path.exists() else ""
            lines = (text.rstrip("\n") or "# user:bcrypt:project:roles").split("\n")
            if _positions(lines):
                read_password_file(path)  # the service would ignore a change to an invalid file
            yield lines
            _replace(path, "\n".join(lines) + "\n")
            os.fsync(folder)
        finally:
            os.close(folder)
    except (OSError, NotText) as error:
        raise JetbridgeError(f"Cannot change the password file {path}: {error}") from None


def _replace(path: Path, text: str) -> None:
    descriptor, temporary = tempfile.mkstemp(prefix=f".{path.name}.", dir=path.parent)
    try:
        with os.fdopen(descriptor, "w", encoding="utf-8") as file:
            if path.exists():
                before = path.stat()
                os.fchown(descriptor, before.st_uid, before.st_gid)
                os.fchmod(descriptor, before.st_mode)
            file.write(text)
            file.flush()
            os.fsync(descriptor)
        Path(temporary).replace(path)
    finally:
        Path(temporary).unlink(missing_ok=True)
