"""A secret with which a program logs in for a user, with some or all of that user's roles."""

from __future__ import annotations

from dataclasses import dataclass, field
from datetime import datetime


@dataclass(frozen=True)
class ApplicationCredential:
    """A row of ``application_credentials``. ``roles`` include the implied ones, and count while the user has them."""

    id: str
    user_id: str
    project_id: str
    name: str
    description: str | None
    secret_hash: str = field(repr=False)
    roles: frozenset[str]
    expires_at: datetime | None


@dataclass(frozen=True)
class Delegation:
    """Marks a caller that has logged in with an application credential. ``user_roles`` are all roles of its user."""

    id: str
    name: str
    user_roles: frozenset[str]
