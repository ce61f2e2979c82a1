"""The record of a secret that no longer gives access. A restore carries these records over, so that it stays ended."""

from __future__ import annotations

from dataclasses import dataclass
from datetime import datetime

PASSWORD = "password"
"""The kind of a user's password. Its subject is the user's id."""
APPLICATION_CREDENTIAL = "application_credential"
"""Its subject is the credential's id. The restore itself deletes the credential from the backup's database."""
LOGIN_KEY = "login_key"
"""Its subject is the key's id. A restore treats it like an application credential."""
PROJECT_AND_ROLES = "project_and_roles"
"""A change through the API. Its subject is the user's id, and its secret is random: it shows which database is later."""

Key = tuple[str, str, str]
"""The kind, the subject and the secret."""


@dataclass(frozen=True)
class EndedAccess:
    """``secret`` is a digest of the secret's stored hash, so a later secret of the same subject is never affected.

    ``replacement`` is the hash that the subject has now, or None if the subject was removed. ``pending`` marks a record
    that a restore has carried over. The code that owns the kind applies it before it accepts a login.
    """

    kind: str
    subject: str
    secret: str
    replacement: str | None
    ended_at: datetime
    pending: bool = False

    @property
    def key(self) -> Key:
        return self.kind, self.subject, self.secret
