"""Combines a line of the password file with the stored changes to that user. The later change wins.

A stored row has digests of the line as it was when the row was written: ``file_password`` of the password hash, and
``file_access`` of the project and roles. A different digest means that the file was edited since.
"""

from __future__ import annotations

import hashlib
import secrets
from collections.abc import Mapping
from dataclasses import dataclass, field, replace

from jetbridge.identity.users import PasswordEntry, parse_user
from jetbridge.model.admittance import Standing
from jetbridge.model.user import StoredUser

NO_PASSWORD = "$2b$10$" + "." * 53
"""The hash of an invited user. No password matches it."""
_SIGN_ON_SALT = "$2b$10$" + "single.sign.on".ljust(22, ".")


@dataclass(frozen=True)
class Account:
    """A user as the service sees it. ``stored`` holds the changes that still apply."""

    entry: PasswordEntry
    stored: StoredUser
    standing: Standing = field(default_factory=Standing)

    @property
    def is_linked(self) -> bool:
        return self.standing.signed_in_at is not None

    @property
    def has_password(self) -> bool:
        hashed = self.entry.bcrypt_hash.decode()
        return hashed != NO_PASSWORD and not hashed.startswith(_SIGN_ON_SALT)

    @property
    def is_active_admin(self) -> bool:
        return self.has_password and "admin" in self.entry.principal.roles


def unusable_password() -> str:
    """Return a new hash that no password matches. Like any new hash, it ends what the earlier one gave."""
    return _SIGN_ON_SALT + secrets.token_hex(16)[:31]


def digest(text: str) -> str:
    return hashlib.sha256(text.encode(errors="surrogatepass")).hexdigest()


def credential(entry: PasswordEntry, serial: str = "") -> str:
    """Return a digest that changes with the user's password or project, which invalidates the user's tokens."""
    return digest(f"{entry.bcrypt_hash.decode()}:{entry.principal.project_id}{serial}")


def unchanged(name: str, line: PasswordEntry | None) -> StoredUser:
    """Return a row that changes nothing, and records the present state of the user's line."""
    if line is None:
        return StoredUser(name)
    _, password, access = line.line.split(":", 2)
    return StoredUser(name, file_password=digest(password), file_access=digest(access))


def still_valid(name: str, line: PasswordEntry | None, stored: StoredUser | None) -> StoredUser:
    """Drop the stored changes that an edit of the password file has superseded."""
    from_file = unchanged(name, line)
    if stored is None or (stored.file_password is None) != (line is None):
        return from_file
    if stored.file_access != from_file.file_access:
        stored = replace(stored, project=None, roles=None, file_access=from_file.file_access)
    if stored.file_password != from_file.file_password:
        return from_file if stored.removed else replace(from_file, project=stored.project, roles=stored.roles)
    return stored


def account(line: PasswordEntry | None, stored: StoredUser) -> Account | None:
    """Apply changes that are still valid. Return None if no such user exists."""
    if stored.removed or (line is None and stored.project is None):
        return None
    if line is not None and stored == unchanged(stored.name, line):
        return Account(line, stored)
    _, password, project, roles = line.line.split(":") if line else ("", NO_PASSWORD, "", "")
    fields = (stored.name, stored.password_hash or password, stored.project or project, stored.roles or roles)
    return Account(parse_user(":".join(fields)), stored)


def accounts(lines: Mapping[str, PasswordEntry], stored: Mapping[str, StoredUser]) -> dict[str, Account]:
    found = {
        name: account(lines.get(name), still_valid(name, lines.get(name), stored.get(name)))
        for name in {**lines, **stored}
    }
    return {name: each for name, each in found.items() if each is not None}
