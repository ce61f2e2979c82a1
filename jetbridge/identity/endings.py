"""Decides whose access has ended, by comparing the users with their state as last seen.

The password file is edited by hand, so its changes can only be noticed. Changes through the API take the same path.
"""

from __future__ import annotations

from collections.abc import Mapping
from dataclasses import replace
from datetime import datetime

from jetbridge.identity import overrides
from jetbridge.identity.overrides import digest
from jetbridge.identity.users import PasswordEntry
from jetbridge.model.ended_access import PASSWORD, PROJECT_AND_ROLES, EndedAccess, Key
from jetbridge.model.user import Login, StoredUser, UserRecords

Lines = Mapping[str, PasswordEntry]


def settle(lines: Lines, records: UserRecords, now: datetime, serial: str) -> UserRecords:
    """Return the records as they must be for these lines. ``serial`` is a new value for each login that has ended."""
    users = _apply_pending(lines, _without_superseded(lines, records.users), records.ended)
    entries = {each.entry.principal.user_id: each.entry for each in overrides.accounts(lines, users).values()}
    hashes = {user_id: entry.bcrypt_hash.decode() for user_id, entry in entries.items()}
    ended = {
        key: replace(each, pending=False) if each.kind == PASSWORD else each for key, each in records.ended.items()
    }

    changed = {
        user_id: login.password
        for user_id, login in records.logins.items()
        if user_id not in hashes or digest(hashes[user_id]) != login.password
    }
    for key, each in ended.items():
        if each.kind == PASSWORD and each.subject in changed and each.replacement is not None:
            ended[key] = replace(each, replacement=hashes.get(each.subject))
    # A line whose password a stored change hides has ended too, even if that happened before logins were recorded.
    hidden = [key[1:] for key in map(password_key, lines.values()) if key[2] != digest(hashes.get(key[1], ""))]
    for user_id, secret in (*changed.items(), *hidden):
        record = EndedAccess(PASSWORD, user_id, secret, hashes.get(user_id), now)
        ended.setdefault(record.key, record)

    logins = {}
    for user_id, entry in entries.items():
        was_put_back = ended.pop(password_key(entry), None) is not None
        login = Login(user_id, password_key(entry)[2], entry.principal.project_id)
        before = records.logins.get(user_id, login)
        has_ended = was_put_back or replace(before, serial="") != login
        logins[user_id] = replace(login, serial=serial) if has_ended else before
    return replace(records, users=users, logins=logins, ended=ended)


def lose_credentials(before: UserRecords, after: UserRecords) -> set[str]:
    """Return the ids of the users whose application credentials end: by a removal, a new project or a new password.

    A password that a restore has carried over does not count. If that was a reset, each credential has its own record.
    """
    stored_hashes = {row.password_hash for row in after.users.values()}
    carried_over = {
        (each.subject, digest(each.replacement))
        for each in before.ended.values()
        if each.pending and each.replacement and each.replacement in stored_hashes
    }

    def keeps_them(old: Login, new: Login) -> bool:
        return old == new or (old.project_id == new.project_id and (new.user_id, new.password) in carried_over)

    return {
        key for key, old in before.logins.items() if not (key in after.logins and keeps_them(old, after.logins[key]))
    }


def carry_over(records: UserRecords, ended: Mapping[Key, EndedAccess]) -> UserRecords:
    """Add the records of a later database to those of a backup."""
    return replace(
        records, ended={**records.ended, **{key: replace(each, pending=True) for key, each in ended.items()}}
    )


def with_row(lines: Lines, records: UserRecords, row: StoredUser, now: datetime, serial: str) -> UserRecords:
    """Store a user's row. If it changes the project or the roles, record that under the new value ``serial``."""
    users, ended = {**records.users, row.name: row}, dict(records.ended)
    before, after = (overrides.accounts(lines, each).get(row.name) for each in (records.users, users))
    if before and after and before.entry.principal != after.entry.principal:
        record = EndedAccess(PROJECT_AND_ROLES, before.entry.principal.user_id, serial, None, now)
        ended[record.key] = record
    return replace(records, users=users, ended=ended)


def with_later_access(lines: Lines, backup: UserRecords, current: UserRecords) -> dict[str, StoredUser]:
    """Return the backup's rows with the projects and roles of the database that it replaces.

    That database may itself be an older backup. Where no record shows which is later, no role is added.
    """
    users, accounts_now = dict(backup.users), overrides.accounts(lines, current.users)
    for name, saved in overrides.accounts(lines, backup.users).items():
        if name not in accounts_now or (now := accounts_now[name].entry.principal) == saved.entry.principal:
            continue
        saved_changes, changes = (_changes_of_access(each, now.user_id) for each in (backup, current))
        if changes < saved_changes:
            continue
        roles = now.roles if changes - saved_changes else (now.roles & saved.entry.principal.roles or now.roles)
        users[name] = replace(saved.stored, project=now.project_name, roles=",".join(sorted(roles)))
    return users


def _changes_of_access(records: UserRecords, user_id: str) -> set[Key]:
    return {key for key in records.ended if key[:2] == (PROJECT_AND_ROLES, user_id)}


def password_key(entry: PasswordEntry) -> Key:
    return PASSWORD, entry.principal.user_id, digest(entry.bcrypt_hash.decode())


def without(lines: Lines, users: Mapping[str, StoredUser], name: str) -> dict[str, StoredUser]:
    """Remove a user. The service cannot delete a line, so a row hides it."""
    if name in lines:
        return {**users, name: replace(overrides.unchanged(name, lines[name]), removed=True)}
    return {other: row for other, row in users.items() if other != name}


def _without_superseded(lines: Lines, users: Mapping[str, StoredUser]) -> dict[str, StoredUser]:
    """Drop for good what an edit of a line has replaced, so that undoing the edit does not bring it back.

    The row of a deleted line stays: if the line returns, its old password or a removed user must not.
    """
    return {
        name: overrides.still_valid(name, lines[name], row) if name in lines else row for name, row in users.items()
    }


def _apply_pending(
    lines: Lines, users: dict[str, StoredUser], ended: Mapping[Key, EndedAccess]
) -> dict[str, StoredUser]:
    for name, account in overrides.accounts(lines, users).items():
        if not ((record := ended.get(password_key(account.entry))) and record.pending):
            continue
        if record.replacement is None:
            users = without(lines, users, name)
        else:
            users = {**users, name: replace(account.stored, password_hash=record.replacement)}
    return users
