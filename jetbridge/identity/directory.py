"""The users of the embedded identity service: the password file, and the changes that are stored in the database."""

from __future__ import annotations

import logging
import secrets
import time
from collections.abc import Callable, Mapping, Sequence
from dataclasses import dataclass, replace
from typing import Any

from jetbridge import limits
from jetbridge.db import application_credentials, mailboxes, queue_users
from jetbridge.db import users as rows
from jetbridge.db.clock import utcnow
from jetbridge.db.connection import Connection
from jetbridge.db.engine import Database
from jetbridge.errors import Conflict, Invalid, NotFound, ServiceUnavailable, Unauthorized
from jetbridge.identity import credentials, endings, known_names, namesakes, overrides
from jetbridge.identity.endings import Lines
from jetbridge.identity.overrides import NO_PASSWORD, Account, digest
from jetbridge.identity.users import PasswordEntry, Principal, hash_password, hashed_line
from jetbridge.model.application_credential import ApplicationCredential
from jetbridge.model.user import (
    DEFAULT_INVITATION_HOURS,
    KnownNames,
    StoredUser,
    UserRecords,
)

logger = logging.getLogger(__name__)

RETRY_SECONDS = 2.0
"""How long logins use the last known users after a failed read, so that each does not wait for a dead server."""


Accounts = Mapping[str, Account]
_Stored = tuple[Mapping[str, StoredUser], Mapping[str, str]]
"""The stored users, and the serials of their logins."""


@dataclass(frozen=True)
class _Snapshot:
    lines: Lines
    stored: _Stored
    accounts: Accounts
    entries: Mapping[str, PasswordEntry]


class UserDirectory:
    """``lines`` returns the password file's users. Every read queries the database, so changes apply at once.

    A read also records what an edit of the file has ended, unless ``records_edits`` is false.
    """

    def __init__(
        self,
        lines: Callable[[], Lines],
        database: Database,
        clock: Callable[[], float] = time.time,
        *,
        records_edits: bool = True,
    ) -> None:
        self._records_edits = records_edits
        self._lines = lines
        self._database = database
        self._clock = clock
        self._last = _Snapshot({}, ({}, {}), {}, {})
        self._recorded_lines: Lines | None = None
        self._retry_at = 0.0

    def accounts(self) -> Accounts:
        return self._snapshot().accounts

    def entries(self) -> Mapping[str, PasswordEntry]:
        """Return the users by name. Each principal has its ``login``."""
        return self._snapshot().entries

    def former_names(self) -> KnownNames:
        """Return the removed users, and the projects without members. There are none while the database is down."""
        self.notice_edits()
        is_down = time.monotonic() < self._retry_at
        return {} if is_down else rows.try_read(self._database, rows.read_former_names) or {}

    def inheritance(self, name: str, project: str) -> str | None:
        """Say what a new user of this name would inherit from removed users, if anything."""
        self.notice_edits()
        with self._database.read() as conn:
            return namesakes.preview(conn, name, project)

    def notice_edits(self) -> None:
        """Record what an edit of the password file has ended. Without an edit, the database is not used."""
        if self._lines() is not self._recorded_lines:
            self._snapshot()

    def _snapshot(self) -> _Snapshot:
        last, lines, stored = self._last, self._lines(), None
        if time.monotonic() >= self._retry_at and (stored := self._read(lines)) is None:
            self._retry_at = time.monotonic() + RETRY_SECONDS
        stored = stored or last.stored
        if lines is not last.lines or stored != last.stored:
            users, serials = stored
            accounts = overrides.accounts(lines, users)
            entries = {name: _with_login(each.entry, serials) for name, each in accounts.items()}
            last = self._last = _Snapshot(lines, stored, accounts, entries)
        return last

    def _read(self, lines: Lines) -> _Stored | None:
        """Read the stored users. If the lines are new, first record their effect."""
        if lines is self._recorded_lines or not (lines and self._records_edits):  # a missing file removes no user
            return rows.try_read(self._database, rows.read_with_serials)
        if (records := rows.try_read(self._database, rows.read_records)) is None:
            return None
        if (settled := _settled(lines, records)) != records:
            try:
                settled = self._database.write(lambda conn: _save(conn, *self._locked(conn)))
            except ServiceUnavailable as error:
                logger.warning("Could not record the changes to the password file; will retry: %s", error)
                self._retry_at = time.monotonic() + RETRY_SECONDS
                return settled.users, settled.serials
        self._recorded_lines = lines
        return settled.users, settled.serials

    def _locked(self, conn: Connection) -> tuple[Lines, UserRecords, UserRecords]:
        """Lock the users. Return the lines, the records as stored, and the records with the effect of the lines."""
        rows.lock(conn)
        lines, stored = self._lines(), rows.read_records(conn)
        return lines, stored, _settled(lines, stored)

    def _change(self, change: Callable[[Lines, Accounts], StoredUser], *, by_owner: bool = False) -> Account:
        """Store the row that ``change`` returns. A change ``by_owner`` keeps the user's application credentials."""

        def write(conn: Connection) -> Account:
            lines, before, records = self._locked(conn)
            row = change(lines, overrides.accounts(lines, records.users))
            records = _save(conn, lines, before, records)
            changed = endings.with_row(lines, records, row, utcnow(), secrets.token_hex(16))
            _save(conn, lines, records, changed, keeps_credentials=by_owner)
            return _account(lines, row)

        return self._database.write(write)

    def add(self, name: str, project: str, roles: Sequence[str], password: str | None) -> Account:
        """Add a user. Without a password, the user cannot log in before redeeming an invitation."""
        hashed = NO_PASSWORD if password is None else hash_password(password)
        _check(name, project, roles)

        def added(lines: Lines, accounts: Accounts) -> StoredUser:
            if name in accounts:
                raise Conflict(f"User {name!r} already exists. Give it a new password or a new invitation instead.")
            limits.USERS.check([*accounts, name])
            new = overrides.unchanged(name, lines.get(name))
            return replace(new, password_hash=hashed, project=project, roles=",".join(roles))

        return self._change(added)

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

        def updated(lines: Lines, accounts: Accounts) -> StoredUser:
            before = find(accounts, key)
            after = replace(before.stored, **changes)
            if not _account(lines, after).is_active_admin:
                _require_another_admin(accounts, before)
            return after

        return self._change(updated)

    def change_own_password(self, key: str, password: str) -> None:
        """Unlike a reset by an admin, this keeps the user's application credentials."""
        changes = _with_password(password)
        self._change(lambda lines, accounts: replace(find(accounts, key).stored, **changes), by_owner=True)

    def remove(self, key: str) -> Account:
        def write(conn: Connection) -> Account:
            lines, before, records = self._locked(conn)
            accounts = overrides.accounts(lines, records.users)
            account = find(accounts, key)
            _require_another_admin(accounts, account)
            _save(
                conn, lines, before, replace(records, users=endings.without(lines, records.users, account.stored.name))
            )
            return account

        return self._database.write(write)

    def forget(self, name: str) -> None:
        """Delete the stored changes of a user whose line was added to the password file, or deleted from it."""

        def write(conn: Connection) -> None:
            lines, before, records = self._locked(conn)
            others = {other: row for other, row in records.users.items() if other != name}
            _save(conn, lines, before, replace(records, users=others))

        self._database.write(write)

    def invite(self, key: str, hours: int = DEFAULT_INVITATION_HOURS) -> tuple[Account, str]:
        """Return the secret of a new invitation, which replaces any other. Until it is redeemed, the old password works."""
        secret, expires = secrets.token_hex(20), int(self._clock()) + hours * 3600

        def invited(lines: Lines, accounts: Accounts) -> StoredUser:
            return replace(find(accounts, key).stored, invitation=digest(secret), invitation_expires=expires)

        return self._change(invited), secret

    def redeem(self, secret: str, password: str) -> Account:
        """Set the invited user's password, and use up the invitation."""
        self._invited(self.accounts(), secret)  # a wrong secret must cost neither a bcrypt run nor a write lock
        changes = _with_password(password)
        return self._change(lambda lines, accounts: replace(self._invited(accounts, secret).stored, **changes))

    def _invited(self, accounts: Mapping[str, Account], secret: str) -> Account:
        wanted = digest(secret)
        for account in accounts.values():
            if account.stored.invitation == wanted and (account.stored.invitation_expires or 0) > self._clock():
                return account
        raise NotFound("The invitation is unknown, already used or expired. Ask an administrator for a new one.")

    def credentials(self, **equal: str) -> list[ApplicationCredential]:
        """Return the application credentials that have these field values."""
        self.notice_edits()
        with self._database.read() as conn:
            return application_credentials.listing(conn, **equal)

    def add_credential(self, user: Principal, credential: ApplicationCredential) -> None:
        """Raises ``Unauthorized`` if the user's access has ended since the request began."""

        def write(conn: Connection) -> None:
            lines, before, records = self._locked(conn)
            records = _save(conn, lines, before, records)
            account = overrides.accounts(lines, records.users).get(user.user_name)
            if account is None or _with_login(account.entry, records.serials).principal.login != user.login:
                raise Unauthorized(reason="the user's password or project changed. Log in again")
            credentials.add(conn, credential)

        self._database.write(write)

    def delete_credential(self, credential_id: str) -> None:
        def write(conn: Connection) -> None:
            rows.lock(conn)
            credentials.end(conn, application_credentials.listing(conn, id=credential_id))

        self._database.write(write)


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


def _account(lines: Lines, stored: StoredUser) -> Account:
    account = overrides.account(lines.get(stored.name), stored)
    assert account is not None
    return account


def _settled(lines: Lines, records: UserRecords) -> UserRecords:
    settled = endings.settle(lines, records, now := utcnow(), secrets.token_hex(16))
    return replace(settled, names=known_names.settle(lines, settled, now))


def _save(
    conn: Connection, lines: Lines, stored: UserRecords, changed: UserRecords, *, keeps_credentials: bool = False
) -> UserRecords:
    """Store changed users, with the access that the change ends."""
    after = _settled(lines, changed)
    reset = set() if keeps_credentials else endings.lose_credentials(stored, after)
    after = replace(after, names=known_names.doubt_keys(stored, after, reset, utcnow()))
    rows.save(conn, stored, after)
    namesakes.announce(conn, stored, after, utcnow())
    for user_id in reset:
        credentials.end(conn, application_credentials.listing(conn, user_id=user_id))
    for user_id, old in stored.logins.items():
        if user_id not in after.logins or after.logins[user_id].project_id != old.project_id:
            queue_users.cancel_requests(conn, user_id, old.project_id, utcnow())
        if user_id not in after.logins:
            mailboxes.remove(conn, user_id)  # a new user of that name gets the same id
    for name, line in lines.items():
        if (key := endings.password_key(line)) in stored.ended and key not in after.ended:
            logger.warning("The password file has given user %a a password back that had ended", name)
    return after


def _with_login(entry: PasswordEntry, serials: Mapping[str, str]) -> PasswordEntry:
    login = overrides.credential(entry, serials.get(entry.principal.user_id, ""))
    return replace(entry, principal=replace(entry.principal, login=login))


def _require_another_admin(accounts: Mapping[str, Account], account: Account) -> None:
    if account.is_active_admin and sum(each.is_active_admin for each in accounts.values()) == 1:
        raise Conflict(f"{account.stored.name!r} is the last user with the role admin. Add another admin first.")
