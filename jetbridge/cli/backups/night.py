"""One night's backup: every server and volume, then the control plane, then the retention."""

from __future__ import annotations

import time
from collections.abc import Iterable, Iterator, Mapping
from dataclasses import dataclass, field
from itertools import chain
from pathlib import Path
from typing import Any

from jetbridge import archive
from jetbridge.cli.backups.restic import Repository, Snapshot
from jetbridge.cli.client import Client
from jetbridge.cli.failures import CliError
from jetbridge.cli.output import cell, note, warn
from jetbridge.cli.transfer import with_progress
from jetbridge.errors import JetbridgeError
from jetbridge.install.backup_timer import BackupTimer, Schedule
from jetbridge.install.plan import CLOUDS, UNITS
from jetbridge.model.backup import Kind
from jetbridge.model.space import size_text
from jetbridge.service import operator_files
from jetbridge.service.backup import write_backup
from jetbridge.service.host_name_file import stored_host_name
from jetbridge.service.statedir import DATABASE_NOTE

BACKUPS = "/jetbridge/v1/backups"
CONTROL_PLANE_FILE = "control-plane.tar.gz"
MACHINE_FILES = (CLOUDS, UNITS / "jetbridge.service")
"""Saved with the control plane: the admin's password, and the address that the service listens on."""

_ATTEMPTS = 3
_IDLE_WAIT_SECONDS = 60
_EXPIRED_PER_NIGHT = 10_000  # their IDs fit into one request

Subject = Mapping[str, Any]


def label(subject: Subject) -> str:
    if subject["kind"] == Kind.CONTROL_PLANE:
        return "the control plane"
    return f"{subject['kind']} {cell(subject['name'] or '')} ({subject['id']})".replace("  (", " (")


@dataclass
class Night:
    """``results`` has the last outcome for each subject, by ID."""

    client: Client
    repository: Repository
    timer: BackupTimer
    schedule: Schedule
    retry_seconds: float
    results: dict[str, dict[str, Any]] = field(default_factory=dict)
    installation: str = ""

    def run(self) -> None:
        """A subject that fails is tried again after the others, because it may only have been busy."""
        *_, control_plane = self._subjects()
        self.installation = control_plane["id"]
        try:
            self.repository.remove_stale_locks()
        except CliError as error:
            self._record(
                control_plane, error=f"Nothing was saved, because the repository cannot be used: {error.message}"
            )
            return
        for attempt in range(_ATTEMPTS):
            if attempt and self._failed():
                note(f"trying again in {self.retry_seconds:g} s")
                time.sleep(self.retry_seconds)
            current = {each["id"]: each for each in self._subjects()[:-1]}
            self.results = {key: each for key, each in self.results.items() if key in current or not each["error"]}
            for key, subject in current.items():
                if key not in self.results or self.results[key]["error"]:
                    self._attempt(subject)
            if not self._failed():
                break
        self._attempt(control_plane)
        try:
            self._apply_retention()
        except CliError as error:
            self._record(control_plane, error=f"Old snapshots were not removed: {error.message}")

    def _failed(self) -> bool:
        return any(each["error"] for each in self.results.values())

    def _subjects(self) -> list[Subject]:
        """Return what is due, with the control plane last."""
        listed = self.client.get(BACKUPS)
        if listed["enabled"] and listed["installation"] is None:
            raise CliError(f"the user {self.client.user} is no admin, and cannot make backups")
        if not listed["enabled"]:
            raise CliError("the nightly backup of this installation is not enabled. Run `jetbridge backups setup`")
        return [each for each in listed["backups"] if not each["opted_out"]]

    def _attempt(self, subject: Subject) -> None:
        save = self._save_control_plane if subject["kind"] == Kind.CONTROL_PLANE else self._save_archive
        try:
            saved = save(subject)
        except (CliError, JetbridgeError) as error:
            self._record(subject, error=error.message)
        except OSError as error:
            self._record(subject, error=str(error))
        else:
            self._record(subject, **saved)

    def _record(
        self, subject: Subject, *, error: str | None = None, summary: Any = None, volumes: Iterable[str] = ()
    ) -> None:
        added, identity = (summary or {}).get("data_added", 0), {key: subject[key] for key in ("id", "kind")}
        if error:
            warn(f"{label(subject)}: {cell(error)}")
        else:
            note(f"saved {label(subject)}: {size_text(added)} of new data")
        snapshot = (summary or {}).get("snapshot_id", "")[:8] or None
        outcome = {"name": subject["name"], "snapshot": snapshot, "added_bytes": added, "error": error}
        self.results[subject["id"]] = {**identity, **outcome}
        try:
            body = {**identity, "volumes": list(volumes), "error": error and cell(error)[:2000]}
            self.client.post(f"{BACKUPS}/results", body)
        except CliError as failure:  # the status then shows no recent backup, which errs on the safe side
            warn(f"could not record the result for {label(subject)}: {failure.message}")

    def _tags(self, subject: Subject) -> list[tuple[str, object]]:
        keys = ("kind", "name", "project_id", "project_name", "user_id")
        return [("installation", self.installation), *((key, subject[key]) for key in keys)]

    def _save_archive(self, subject: Subject) -> dict[str, Any]:
        is_server = subject["kind"] == Kind.SERVER
        path = f"/jetbridge/v1/{subject['kind']}s/{subject['id']}/archive{'?volumes=true' if is_server else ''}"
        with self.client.downloading(path) as (size, chunks):
            manifest, data = verified(with_progress(f"Saving {label(subject)}", size, chunks))
            volumes = [key for each in manifest.files if (key := archive.volume_id_of(each))]
            tags = (*self._tags(subject), *(("volume", each) for each in volumes))
            summary = self.repository.save_stream(subject["id"], tags, size, data)
        return {"summary": summary, "volumes": volumes if is_server else ()}

    def _save_control_plane(self, subject: Subject) -> dict[str, Any]:
        """restic reads the images in place, so that it skips those that it has."""
        state, file = self.schedule.state_dir, self.timer.cache / CONTROL_PLANE_FILE
        files, images = operator_files.to_back_up(operator_files.recorded(state), state)
        if (state / DATABASE_NOTE).exists():
            warn("the database is not in the state folder, so the backup lacks it. Dump it with its own tools")
        file.unlink(missing_ok=True)
        try:
            write_backup(file, state, files, None, lambda text: None, _IDLE_WAIT_SECONDS)
            others = (images, self.timer.schedule_file, *(self.timer.root / name for name in MACHINE_FILES))
            paths = [each for each in others if each.exists()]
            tags = (*self._tags(subject), ("host", stored_host_name(state)))
            resolved = list(map(Path.resolve, (file, *paths)))  # restic would store only a symbolic link
            return {"summary": self.repository.save_files(subject["id"], tags, resolved, "*.uploading")}
        finally:
            file.unlink(missing_ok=True)

    def _apply_retention(self) -> None:
        """Remove old snapshots only of what this night has saved, or what was deleted long ago."""
        schedule, repository = self.schedule, self.repository
        ours = [each for each in repository.snapshots() if each.tags["installation"] == self.installation]
        newest = {each.subject: each for each in ours}
        saved = {
            key for key, each in self.results.items() if not each["error"] and key in newest and newest[key].is_complete
        }
        expiry = {"days": schedule.keep_deleted_days}
        expired = self.client.post(f"{BACKUPS}/expiry", expiry)["expired"][:_EXPIRED_PER_NIGHT]
        # A volume that was detached may have its only backups in those of its earlier server.
        unsaved = self._unsaved_volumes(saved, newest)
        needed = {each.subject for each in ours if unsaved.intersection(each.volumes)}
        saved, expired = saved - needed, set(expired) - needed
        cut = [each for each in ours if each.stored_size is not None and not each.is_complete]
        repository.forget([each for each in ours if each in cut or each.subject in expired])
        keep = {"daily": schedule.keep_daily, "weekly": schedule.keep_weekly, "monthly": schedule.keep_monthly}
        repository.apply_retention(self.installation, saved, keep)
        if saved or cut or expired:
            repository.prune()
        if expired:
            self.client.post(f"{BACKUPS}/expiry", {**expiry, "forgotten": sorted(expired)})

    def _unsaved_volumes(self, saved: set[str], newest: Mapping[str, Snapshot]) -> set[str]:
        """Return the volumes that were due, on their own or with a server, and are in none of tonight's snapshots."""
        due = {key for each in self._subjects() for key in (each["id"], *each["volumes"])}
        return due - {key for each in saved for key in (each, *newest[each].volumes)}


def verified(chunks: Iterable[bytes]) -> tuple[archive.Manifest, Iterator[bytes]]:
    """Return an archive's manifest and all its bytes. The last ones come only once its checksums have matched."""
    read: list[bytes] = []

    def kept() -> Iterator[bytes]:
        for chunk in chunks:
            read.append(chunk)
            yield chunk

    def passed_on(reader: archive.Reader) -> Iterator[bytes]:
        for _ in chain.from_iterable(data for _, data in reader.members()):
            while len(read) > 1:
                yield read.pop(0)
        yield from read

    reader = archive.Reader(kept())
    return reader.manifest, passed_on(reader)
