"""What the nightly backup covers, and its results."""

from typing_extensions import TypedDict


class BackupIdentity(TypedDict):
    """``kind`` is server, volume, control-plane or, in a restore, image."""

    id: str
    kind: str
    name: str | None


class BackupSubject(BackupIdentity):
    """Something that gets its own snapshot. A server's includes its local ``volumes``. ``error`` is of the last attempt."""

    project_id: str | None
    user_id: str | None
    volumes: list[str]
    opted_out: bool
    saved_at: str | None
    error: str | None
    overdue: bool


class BackupView(BackupSubject):
    project_name: str | None


class BackupList(TypedDict):
    """``installation`` is its ID in the repository. Only a caller who may make backups gets it."""

    enabled: bool
    installation: str | None
    backups: list[BackupView]


class BackupOmissions(TypedDict):
    left_out: list[str]


class BackupSetting(TypedDict):
    enabled: bool
    installation: str


class BackupExpiry(TypedDict):
    """The IDs of the servers and volumes that were deleted long enough ago, and of all others that have backups."""

    expired: list[str]
    retained: list[str]


class SomeBackups(TypedDict):
    count: int
    first: list[BackupSubject]


class BackupRepository(TypedDict):
    """What the controller has last reported of the repository."""

    checked_at: str | None
    damage: str | None
    check_error: str | None
    retention_error: str | None


class BackupSummary(TypedDict):
    """``saved`` counts those of the ``covered`` subjects that have a backup of the last ``recent_hours``.

    ``night_error`` is why the last nightly backup could not begin or end.
    """

    enabled: bool
    recent_hours: int
    covered: int
    saved: int
    opted_out: int
    overdue: SomeBackups
    failed: SomeBackups
    night_error: str | None
    on_own_disk: str | None
    """The repository's folder, if it is on the file system of the state folder and no admin has accepted that."""
    repository: BackupRepository
