"""Creates and recognises login keys, which linked users give to ``jetbridge login`` in place of a password."""

from __future__ import annotations

import hmac
import re
import secrets
import uuid
from dataclasses import replace
from typing import TYPE_CHECKING

from jetbridge import limits
from jetbridge.db import login_keys as rows
from jetbridge.errors import Conflict, Forbidden, NotFound, Unauthorized
from jetbridge.identity.overrides import digest
from jetbridge.identity.users import PasswordEntry, Principal
from jetbridge.model.admittance import LoginKey

if TYPE_CHECKING:
    from jetbridge.identity.directory import Edit

KEY_PREFIX = "key:"
"""Begins the ``login`` to which a key's tokens, consoles and transfers are tied."""
_SECRET = re.compile(r"jbk_[0-9a-f]{48}")


def has_form_of_key(password: str) -> bool:
    return _SECRET.fullmatch(password) is not None


def create(edit: Edit, caller: Principal, name: str) -> tuple[LoginKey, str]:
    """Return the key and its secret."""
    if caller.has_key:
        raise Forbidden("A login key cannot create another. Sign in to the web console with single sign-on.")
    account = edit.account_of(caller)
    if not account.is_linked:
        raise Conflict("Login keys are for accounts with single sign-on. Link yours first, or use your password.")
    names = [key.name for key in rows.listing(edit.conn, user_id=caller.user_id)]
    if name in names:
        raise Conflict(f"A login key named {name!r} exists. Delete it, or use another name.")
    limits.LOGIN_KEYS.check([*names, name])
    secret = f"jbk_{secrets.token_hex(24)}"
    key = LoginKey(uuid.uuid4().hex, caller.user_id, name, digest(secret), _password_of(account.entry), edit.now)
    rows.add(edit.conn, key)
    return key, secret


def delete(edit: Edit, user_id: str, key_id: str) -> None:
    if not rows.end(edit.conn, edit.now, user_id=user_id, id=key_id):
        raise NotFound(noun="Login key", key=key_id)


def id_in(login: str) -> str:
    return login.removeprefix(KEY_PREFIX).partition(":")[0]


def is_valid(key: LoginKey, entry: PasswordEntry) -> bool:
    return hmac.compare_digest(key.password, _password_of(entry))


def principal_of(key: LoginKey, entry: PasswordEntry) -> Principal:
    """Return the user with a ``login`` that ends with the key, and also when the user's own does."""
    if not is_valid(key, entry):
        raise Unauthorized(reason="the login key has ended, because the user's password was changed")
    login = f"{KEY_PREFIX}{key.id}:{entry.principal.login[:24]}"
    return replace(entry.principal, login=login, has_key=True)


def _password_of(entry: PasswordEntry) -> str:
    return digest(entry.bcrypt_hash.decode())
