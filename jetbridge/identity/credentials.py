"""Creates, checks and ends application credentials."""

from __future__ import annotations

import base64
import hashlib
import secrets
import uuid
from collections.abc import Iterable, Sequence
from dataclasses import replace
from datetime import datetime

from jetbridge import limits
from jetbridge.db import application_credentials as rows
from jetbridge.db.clock import utcnow
from jetbridge.db.connection import Connection
from jetbridge.errors import Conflict, Invalid, Unauthorized
from jetbridge.identity.overrides import digest
from jetbridge.identity.users import Principal, hash_password, with_implied
from jetbridge.model.application_credential import ApplicationCredential, Delegation
from jetbridge.model.ended_access import APPLICATION_CREDENTIAL, EndedAccess
from jetbridge.model.user import MIN_PASSWORD_CHARACTERS

LOGIN_PREFIX = "application:"
"""With a credential's id, this is the ``login`` to which its tokens, consoles and transfers are tied."""


def new_credential(
    user: Principal,
    name: str,
    description: str | None,
    secret: str | None,
    roles: Sequence[str],
    expires_at: datetime | None,
) -> tuple[ApplicationCredential, str]:
    """Return the credential and its secret. Without ``roles``, it gets all of the user's. Raises ``Invalid``."""
    if missing := sorted(set(roles) - user.roles):
        held = ", ".join(sorted(user.roles))
        raise Invalid(f"User {user.user_name} does not have the role {missing[0]!r}. Choose from {held}.")
    if expires_at is not None and expires_at <= utcnow():
        raise Invalid(f"expires_at={expires_at.isoformat()} (UTC) has passed. Give a later time, or none.")
    if secret and len(secret) < MIN_PASSWORD_CHARACTERS:
        raise Invalid(f"The secret is too short. Use at least {MIN_PASSWORD_CHARACTERS} characters, or leave it out.")
    secret = secret or secrets.token_hex(32)  # a leading dash would look like an option
    hashed, granted = hash_password(bcrypt_input(secret)), with_implied(roles) or user.roles
    return ApplicationCredential(
        uuid.uuid4().hex, user.user_id, user.project_id, name, description, hashed, granted, expires_at
    ), secret


def bcrypt_input(secret: str) -> str:
    """Condense a secret of any length, because bcrypt reads only 72 bytes."""
    return base64.b64encode(hashlib.sha256(secret.encode(errors="surrogatepass")).digest()).decode()


def add(conn: Connection, credential: ApplicationCredential) -> None:
    """Raises ``Conflict`` for a name that the user has used, and ``Invalid`` above the limit."""
    names = [each.name for each in rows.listing(conn, user_id=credential.user_id)]
    if credential.name in names:
        raise Conflict(f"An application credential named {credential.name!r} exists. Delete it, or use another name.")
    limits.APPLICATION_CREDENTIALS.check([*names, credential.name])
    rows.add(conn, credential)


def end(conn: Connection, credentials: Iterable[ApplicationCredential]) -> None:
    """Delete the credentials, and record that for a later restore."""
    for each in credentials:
        rows.end(conn, EndedAccess(APPLICATION_CREDENTIAL, each.id, digest(each.secret_hash), None, utcnow()))


def principal_of(credential: ApplicationCredential, user: Principal) -> Principal:
    """Return the caller that the credential stands for now. Raises ``Unauthorized``."""
    if credential.expires_at is not None and credential.expires_at <= utcnow():
        raise Unauthorized(reason=f"the application credential expired at {credential.expires_at:%Y-%m-%dT%H:%M:%SZ}")
    roles = credential.roles & user.roles
    if not roles or credential.project_id != user.project_id:
        raise Unauthorized(reason="the user no longer has any role of the application credential in its project")
    delegation = Delegation(credential.id, credential.name, user.roles)
    return replace(user, roles=roles, login=f"{LOGIN_PREFIX}{credential.id}", delegation=delegation)
