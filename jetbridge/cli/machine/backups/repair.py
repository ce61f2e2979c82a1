"""Leads from a damaged repository to a good backup.

restic never stores a chunk that its index lists, so a damaged pack spoils every later backup of the same data. Once the
pack has left the index, a new backup stores that data again, which also mends the older snapshots that share it.
"""

from __future__ import annotations

from dataclasses import dataclass, field

from jetbridge.cli.machine.backups import retention
from jetbridge.cli.machine.backups.night import Night
from jetbridge.cli.machine.backups.restic import BAD_INDEX, Snapshot
from jetbridge.cli.shared.failures import CliError
from jetbridge.cli.shared.output import note
from jetbridge.cli.shared.prompts import confirm
from jetbridge.reasons import counted


@dataclass
class Repair:
    """``lost`` are the snapshots that were removed."""

    night: Night
    yes: bool
    lost: list[Snapshot] = field(default_factory=list)

    def __post_init__(self) -> None:
        self.repository, self.checks = self.night.repository, self.night.checks

    def run(self) -> bool:
        """Return whether there was damage. It can be repeated."""
        self.repository.remove_stale_locks()
        self.checks.read_damaged()  # a failed read may have been the network's
        if not self.checks.record.has_damage:
            return False
        confirm(self.yes, "nothing was changed", "Take the damaged files out of the repository, and save again?")
        with self.repository.using_reserve():
            self._take_out()
        unsaved = self._save_again(self._damaged())  # their snapshots may yet be mended
        if lost := [each for each in self._damaged() if unsaved.isdisjoint((each.subject, *each.volumes))]:
            self._remove(lost)
        return True

    def _take_out(self) -> None:
        repository, record = self.repository, self.checks.record
        if BAD_INDEX in (record.message or ""):
            repository.rebuild_index()
        packs = record.packs & repository.listed("packs")
        files = [f"snapshots/{each}*" for each in sorted(record.snapshot_files)]
        if repository.can_salvage():
            repository.salvage(packs)
        else:  # a pack of trees can hold those of all snapshots, so it stays until a prune has copied the intact ones
            files += [f"data/{each[:2]}/{each}" for each in sorted(repository.data_in(packs))]
        self._set_aside(files)
        repository.rebuild_index()

    def _set_aside(self, files: list[str]) -> None:
        if not files:
            return
        if self.repository.local is None:
            raise CliError(
                f"restic cannot remove these damaged files: {', '.join(files)}. On the server of {self.repository}, move"
                " them out of the repository. Then repeat this command"
            )
        self.repository.local.set_aside(files)

    def _damaged(self) -> list[Snapshot]:
        self.checks.read([None])
        own = self.night.reports.installation
        return [each for each in self.checks.locate() if each.is_damaged and each.tags["installation"] == own]

    def _save_again(self, snapshots: list[Snapshot]) -> set[str]:
        """Save the servers and volumes of these snapshots that still exist. Return those that have failed."""
        keys = {key for each in snapshots for key in (each.subject, *each.volumes)}
        due = (each for each in self.night.reports.subjects() if not each["opted_out"])
        return self.night.save({each["id"] for each in due if keys.intersection((each["id"], *each["volumes"]))})

    def _remove(self, lost: list[Snapshot]) -> None:
        for each in lost:
            note(f"cannot be repaired: {each.label}")
        question = f"Remove {counted(len(lost), 'backup')}? Until then, restic frees no space."
        confirm(self.yes, "the backups that cannot be repaired were kept", question)
        last = {each.subject: each.id for each in self.repository.snapshots()}
        retention.remove(self.repository, lost)
        self.lost = lost
        self._damaged()
        # A new backup can have reused a damaged tree, which has left the index only now.
        self._save_again([each for each in lost if last.get(each.subject) == each.id])
