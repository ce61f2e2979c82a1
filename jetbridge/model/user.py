"""A user that was added, changed or removed through the API, as it is stored."""

from __future__ import annotations

from dataclasses import dataclass


@dataclass(frozen=True)
class StoredUser:
    """A field that is None keeps the value of the user's line in the password file.

    ``file_password`` and ``file_access`` are digests of that line's hash, and of its project and roles, at the time of
    the change. They are None for a user without a line. ``invitation`` is the SHA-256 of an unused invitation's secret,
    and ``invitation_expires`` a Unix time.
    """

    name: str
    password_hash: str | None = None
    project: str | None = None
    roles: str | None = None
    removed: bool = False
    file_password: str | None = None
    file_access: str | None = None
    invitation: str | None = None
    invitation_expires: int | None = None
