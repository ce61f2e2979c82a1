"""The users of the embedded identity service: the password file, and the changes that are stored in the database."""

from __future__ import annotations

import secrets
import time
from collections.abc import Callable, Mapping, Sequence
from dataclasses import dataclass, replace
from typing import Any

from jetbridge import limits
from jetbridge.db import users as rows
from jetbridge.db.connection import Connection
from jetbridge.db.engine import Database
from jetbridge.errors import Conflict, Invalid, NotFound
from jetbridge.identity import overrides
from jetbridge.identity.overrides import NO_PASSWORD, Account, digest
from jetbridge.identity.users import PasswordEntry, hash_password, hashed_line
from jetbridge.model.user import StoredUser

INVITATION_HOURS = 72
RETRY_SECONDS = 2.0
"""How long logins use the last known users after a failed read, so that each does not wait for a dead server."""


@dataclass(frozen=True)
class _Snapshot:
    lines: Mapping[str, PasswordEntry]
    stored: Mapping[str, StoredUser]
    accounts: Mapping[str, Account]
    entries: Mapping[str, PasswordEntry]


class UserDirectory:
    """``lines`` returns the password file's users. Every read queries the database, so changes apply at once."""

    def __init__(
        self,
        lines: Callable[[], Mapping[str, PasswordEntry]],
        database: Database,
        clock: Callable[[], float] = time.time,
    ) -> None:
        self._lines = lines
        self._database = database
        self._clock = clock
        self._last = _Snapshot({}, {}, {}, {})
        self._retry_at = 0.0

    def accounts(self) -> Mapping[str, Account]:
        return self._snapshot().accounts

    def entries(self) -> Mapping[str, PasswordEntry]:
        return self._snapshot().entries

    def _snapshot(self) -> _Snapshot:
        last, lines, stored = self._last, self._lines(), None
        if time.monotonic() >= self._retry_at and (stored := rows.try_read(self._database)) is None:
            self._retry_at = time.monotonic() + RETRY_SECONDS
        if stored is None:
            stored = dict(last.stored)
        if lines is not last.lines or stored != last.stored:
            accounts = overrides.accounts(lines, stored)
            last = self._last = _Snapshot(lines, stored, accounts, {name: a.entry for name, a in accounts.items()})
        return last

    def add(self, name: str, project: str, roles: Sequence[str], password: str | None) -> Account:
        """Add a user. Without a password, the user cannot log in before redeeming an invitation."""
        hashed = NO_PASSWORD if password is None else hash_password(password)
        _check(name, project, roles)

        def write(conn: Connection) -> Account:
            lines, accounts = self._locked(conn)
            if name in accounts:
                raise Conflict(f"User {name!r} already exists. Give it a new password or a new invitation instead.")
            limits.USERS.check([*accounts, name])
            new = overrides.unchanged(name, lines.get(name))
            return _store(conn, lines, replace(new, password_hash=hashed, project=project, roles=",".join(roles)))

        return self._database.write(write)

    def update(
        self, key: str, project: str | None = None, roles: Sequence[str] | None = None, password: str | None = None
    ) -> Account:
        """Change the values that are not None. A new password cancels the user's invitation."""
        _check("user", "project" if project is None else project, ["member"] if roles is None else roles)
        changes: dict[str, Any] = {} if password is None else _with_password(password)
        if project is not None:
            changes["project"] = project
        if roles is not None:
            changes["roles"] = ",".join(roles)

        def write(conn: Connection) -> Account:
            lines, accounts = self._locked(conn)
            before = find(accounts, key)
            after = _store(conn, lines, replace(before.stored, **changes))
            if not after.is_active_admin:
                _require_another_admin(accounts, before)
            return after

        return self._database.write(write)

    def remove(self, key: str) -> Account:
        def write(conn: Connection) -> Account:
            lines, accounts = self._locked(conn)
            account = find(accounts, key)
            name = account.stored.name
            _require_another_admin(accounts, account)
            if name in lines:
                rows.store(conn, replace(overrides.unchanged(name, lines[name]), removed=True))
            else:
                rows.delete(conn, name)
            return account

        return self._database.write(write)

    def forget(self, name: str) -> None:
        """Delete the stored changes of a user whose line was added to the password file, or deleted from it."""
        self._database.write(lambda conn: rows.delete(conn, name))

    def invite(self, key: str, hours: int = INVITATION_HOURS) -> tuple[Account, str]:
        """Return the secret of a new invitation, which replaces any other. Until it is redeemed, the old password works."""
        secret, expires = secrets.token_hex(20), int(self._clock()) + hours * 3600

        def write(conn: Connection) -> Account:
            lines, accounts = self._locked(conn)
            stored = find(accounts, key).stored
            return _store(conn, lines, replace(stored, invitation=digest(secret), invitation_expires=expires))

        return self._database.write(write), secret

    def redeem(self, secret: str, password: str) -> Account:
        """Set the invited user's password, and use up the invitation."""
        self._invited(self.accounts(), secret)  # a wrong secret must cost neither a bcrypt run nor a write lock
        changes = _with_password(password)

        def write(conn: Connection) -> Account:
            lines, accounts = self._locked(conn)
            return _store(conn, lines, replace(self._invited(accounts, secret).stored, **changes))

        return self._database.write(write)

    def _invited(self, accounts: Mapping[str, Account], secret: str) -> Account:
        wanted = digest(secret)
        for account in accounts.values():
            if account.stored.invitation == wanted and (account.stored.invitation_expires or 0) > self._clock():
                return account
        raise NotFound("The invitation is unknown, already used or expired. Ask an administrator for a new one.")

    def _locked(self, conn: Connection) -> tuple[Mapping[str, PasswordEntry], Mapping[str, Account]]:
        """Lock the stored users. Return the password file's users and the resulting accounts."""
        rows.lock(conn)
        lines = self._lines()
        return lines, overrides.accounts(lines, rows.read(conn))


def find(accounts: Mapping[str, Account], key: str) -> Account:
    """Return the user with this id or name. Raises ``NotFound``."""
    by_id = (each for each in accounts.values() if each.entry.principal.user_id == key)
    if found := next(by_id, accounts.get(key)):
        return found
    raise NotFound(f"User {key!r} could not be found. `jetbridge user list` shows the users.")


def _check(name: str, project: str, roles: Sequence[str]) -> None:
    """Raise ``Invalid`` unless the values fit the limits and form a valid line of a password file."""
    limits.USER_ROLES.check(roles)
    for field, value in (("user", name), ("project", project)):
        if len(value) > limits.USER_NAME.maximum:
            raise Invalid(f"The {field} name has {len(value)} characters. Use at most {limits.USER_NAME.maximum}.")
    hashed_line(name, NO_PASSWORD, project, roles)


def _with_password(password: str) -> dict[str, Any]:
    return {"password_hash": hash_password(password), "invitation": None, "invitation_expires": None}


def _store(conn: Connection, lines: Mapping[str, PasswordEntry], stored: StoredUser) -> Account:
    account = overrides.account(lines.get(stored.name), stored)
    assert account is not None
    rows.store(conn, stored)
    return account


def _require_another_admin(accounts: Mapping[str, Account], account: Account) -> None:
    if account.is_active_admin and sum(each.is_active_admin for each in accounts.values()) == 1:
        raise Conflict(f"{account.stored.name!r} is the last user with the role admin. Add another admin first.")
