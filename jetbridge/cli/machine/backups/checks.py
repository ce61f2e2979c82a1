"""Reads the repository back, a part each night, and finds the backups that damage touches."""

from __future__ import annotations

import re
from collections.abc import Iterable, Sequence
from dataclasses import dataclass
from datetime import UTC, datetime, timedelta

from jetbridge.cli.machine.backups.check_record import CheckRecord
from jetbridge.cli.machine.backups.process import ResticError
from jetbridge.cli.machine.backups.reports import Reports
from jetbridge.cli.machine.backups.restic import BAD_INDEX, Repository, Snapshot
from jetbridge.cli.shared.output import note
from jetbridge.model.backup import CHECK_DAYS
from jetbridge.reasons import counted, some

Subset = tuple[int, int]
"""Part n of t. restic assigns a pack to a part by the first byte of its ID."""
EVERYTHING: Subset = (1, 1)
MAX_PARTS = 256
SMALL_PACKS = 64
"""A repository of about 1 GiB, which is read back whole unless the admin has asked for less than the default."""

_BAD_PACK = re.compile(
    r"(?:^pack|, want) ([0-9a-f]{64})(?!: not referenced| contained in several| contains a mix)", re.M
)
_MISSING_BLOB = re.compile(r"tree (\w+: file .*) blob ([0-9a-f]{64}) not found in index")
_BAD_SNAPSHOT_FILE = re.compile(r"^error: .*<snapshot/([0-9a-f]{10})>\)?: invalid data", re.M)


def due_parts(record: CheckRecord, days: int, now: datetime) -> list[Subset]:
    """Return the next of ``days`` parts, and one more for each night that was missed. Pure."""
    nights = max(1, round((now - (record.checked_at or now)) / timedelta(days=1)))
    if nights >= days:
        return [EVERYTHING]
    last = now.toordinal() if record.last_part is None else record.last_part
    return [((last + step) % days + 1, days) for step in range(nights)]


def part_of(pack: str, parts: int) -> Subset:
    return int(pack[:2], 16) % parts + 1, parts


@dataclass(frozen=True)
class Checks:
    repository: Repository
    reports: Reports

    @property
    def record(self) -> CheckRecord:
        return CheckRecord.read(self.repository.record_file)

    def read_next(self, days: int) -> None:
        """Read what is due if the whole repository is to be read in ``days`` nights."""
        now = datetime.now(UTC)
        is_small = days <= CHECK_DAYS and len(self.repository.listed("packs")) <= SMALL_PACKS
        due = [EVERYTHING] if is_small else due_parts(self.record, days, now)
        self.read(due)
        last_part = self.record.last_part if due == [EVERYTHING] else due[-1][0]
        self._store(last_part=last_part, checked_at=now)

    def read(self, subsets: Iterable[Subset | None]) -> None:
        """Check the structure and read these packs. A pack counts as damaged until it is gone, or reads well."""
        for subset in subsets:
            if subset:
                part = "the repository" if subset == EVERYTHING else "part {} of {} of the repository".format(*subset)
                note(f"reading back {part}")
            report = self.repository.check(subset)
            unread = {each for each in self.record.packs if not subset or part_of(each, subset[1]) != subset}
            remaining = unread and unread & self.repository.listed("packs")
            self._store(
                packs=remaining | set(_BAD_PACK.findall(report)),
                blobs=set(dict(_MISSING_BLOB.findall(report)).values()),
                snapshot_files=set(_BAD_SNAPSHOT_FILE.findall(report)),
                message=" ".join(report.split())[:300] or None,
            )

    def read_damaged(self) -> None:
        """Check whether the known damage is still there."""
        parts = sorted({part_of(each, MAX_PARTS) for each in self.record.packs})
        self.read([EVERYTHING] if len(parts) > MAX_PARTS // 4 else [*parts] or [None])

    def locate(self) -> list[Snapshot]:
        """Record which snapshots the known damage touches, and return all snapshots. A new one can reuse a bad pack."""
        record = self.record
        touched: set[str] = set()
        if record.has_damage:
            try:
                blobs = record.blobs.union(*self.repository.data_in(record.packs).values())
                touched = self.repository.touched_by(blobs)
            except ResticError as error:
                if BAD_INDEX not in error.output:
                    raise
                touched = record.snapshots  # a new index mends the others
        if touched != record.snapshots:
            self._store(snapshots=touched)
        return self.repository.snapshots()

    def report(self, snapshots: Sequence[Snapshot]) -> str | None:
        """Tell the service the damage and return it, or None."""
        record, damage = self.record, None
        if damaged := [each.label for each in reversed(snapshots) if each.is_damaged]:
            damage = f"It affects {counted(len(damaged), 'backup')}: {some(damaged)}"
        elif record.has_damage:
            damage = f"restic reports: {record.message or 'damaged pack ' + some(sorted(record.packs))}"
        if damage:
            damage = f"The repository is damaged. {damage[:1800]}. Run `jetbridge backups repair` on the controller"
        self.reports.repository(damage=damage, checked_at=record.checked_at and record.checked_at.isoformat())
        return damage

    def _store(self, **changes: object) -> None:
        self.record.model_copy(update=changes).write(self.repository.record_file)
