"""The configuration passed to the embedded Placement's child process."""

from __future__ import annotations

import json
from dataclasses import asdict, dataclass

from jetbridge.config.settings import Settings


@dataclass(frozen=True)
class ChildConfig:
    """The child's settings. The parent reads the operator's files, because it can refuse to start.

    ``database`` is the SQLite file and ``listen`` the socket's address. ``users`` holds password file lines, or is None
    if every caller is an admin. ``own_token`` authenticates Jetbridge's own services.
    """

    database: str
    listen: str
    users: tuple[str, ...] | None
    own_token: str
    password_file: str | None = None
    """Replaces ``users`` whenever it is valid."""
    log: str | None = None
    log_max_mb: int = Settings.log_max_mb
    log_backups: int = Settings.log_backups
    failed_login_burst: int = Settings.failed_login_burst
    failed_login_delay: int = Settings.failed_login_delay
    users_database: str | None = None
    """The URL of the database that holds changes to the password file's users."""

    def to_json(self) -> str:
        return json.dumps(asdict(self))

    @classmethod
    def from_json(cls, text: str) -> ChildConfig:
        return cls(**json.loads(text))
