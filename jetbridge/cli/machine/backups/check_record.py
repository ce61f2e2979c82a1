"""What the checks of one repository have found. The controller stores it, because a repository may be full or append-only."""

from __future__ import annotations

from datetime import datetime
from pathlib import Path

from pydantic import BaseModel, ValidationError

from jetbridge.files.durable import sync


class CheckRecord(BaseModel):
    last_part: int | None = None  # of the packs, as in `restic check --read-data-subset`
    checked_at: datetime | None = None
    packs: set[str] = set()  # damaged or missing
    blobs: set[str] = set()  # one missing blob of each file that lacks any
    snapshot_files: set[str] = set()  # the beginnings of the names of those that cannot be read
    message: str | None = None  # restic's own, if the last check found any error
    snapshots: set[str] = set()  # those that the damage touches

    @property
    def has_damage(self) -> bool:
        return bool(self.packs or self.message)

    @classmethod
    def read(cls, path: Path) -> CheckRecord:
        """Without a readable record, the next checks find the damage again."""
        try:
            return cls.model_validate_json(path.read_bytes())
        except (FileNotFoundError, ValidationError):
            return cls()

    def write(self, path: Path) -> None:
        (new := path.with_suffix(".new")).write_text(self.model_dump_json(indent=1), encoding="utf-8")
        sync(new)
        new.replace(path)
