"""A token of the embedded Identity API, as it is stored."""

from __future__ import annotations

from dataclasses import dataclass


@dataclass(frozen=True)
class Token:
    """``digest`` is the SHA-256 of the token, which is never stored. ``credential`` changes with the user's password.
    ``parent`` is the digest of the token that was exchanged for this one. ``expires`` is a Unix time."""

    digest: str
    user_name: str
    credential: str
    parent: str | None
    expires: int
