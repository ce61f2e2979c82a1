"""Remembers the access that restores have dropped, so that restoring a newer backup does not take it for ended.

The record is a file beside the database, because a restore replaces that and keeps the backup's schema.
"""

from __future__ import annotations

from contextlib import suppress
from datetime import datetime
from pathlib import Path

from pydantic import AwareDatetime, BaseModel

from jetbridge.files.atomic import replace_file

FILE = "dropped-access.json"

Grants = frozenset[str]
"""As ``backup_grants.read`` names them."""


class Losses(BaseModel, frozen=True):
    restored_at: AwareDatetime | None = None
    dropped: Grants = frozenset()  # a replaced database had them, and no restore has brought them back
    database_lost_at: AwareDatetime | None = None  # the last restore that could not tell what it dropped
    restored: Grants = frozenset()  # those that a restore has put in place

    def never_ended(self, saved: Grants, saved_at: datetime) -> Grants:
        """Return those of a backup's grants that the present database may lack only because it was set back."""
        if self.restored_at is None or saved_at > self.restored_at:
            return frozenset()
        if self.database_lost_at is not None and saved_at <= self.database_lost_at:
            return saved & self.dropped | saved - self.restored
        return saved & self.dropped

    def after_restore(self, replaced: Grants | None, restored: Grants, now: datetime) -> Losses:
        """``replaced`` is None if the database is lost, damaged or that of another installation."""
        if replaced is None:
            return Losses(restored_at=now, database_lost_at=now, restored=restored)
        return Losses(
            restored_at=now,
            dropped=(self.dropped | replaced) - restored,
            database_lost_at=self.database_lost_at,
            restored=self.restored | restored,
        )


def read(state: Path) -> Losses:
    """A missing or damaged record must not prevent a restore, which then gives no access back."""
    with suppress(OSError, ValueError):
        return Losses.model_validate_json((state / FILE).read_bytes())
    return Losses()


def write(state: Path, losses: Losses) -> None:
    replace_file(state / FILE, losses.model_dump_json().encode())
