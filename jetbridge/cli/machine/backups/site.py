"""What the commands of ``jetbridge backups`` find on the controller: its state folder, its API and its repository."""

from __future__ import annotations

import fcntl
import os
import time
from collections.abc import Iterator
from contextlib import contextmanager, suppress
from dataclasses import dataclass
from pathlib import Path

from jetbridge.cli.machine.backups.local import local_path
from jetbridge.cli.machine.backups.restic import Repository
from jetbridge.cli.machine.state_folder import state_dir_to_administer
from jetbridge.cli.shared.failures import UNREACHABLE, USAGE, CliError
from jetbridge.cli.shared.prompts import read_password as ask_password
from jetbridge.cli.shared.service import Service
from jetbridge.client.api import Client
from jetbridge.client.locations import SYSTEM
from jetbridge.files import backup_notes
from jetbridge.files.space import same_file_system
from jetbridge.install import layout, machine
from jetbridge.install.backup_timer import BackupTimer, Schedule, read_password
from jetbridge.install.layout import CLOUDS
from jetbridge.model.backup import TIMEOUT_SECONDS
from jetbridge.service import operator_files

_WAIT_SECONDS = 7 * 24 * 3600.0
"""The service responds only once a host has copied a disk, which has no time limit."""


@dataclass(frozen=True)
class Site:
    timer: BackupTimer
    schedule: Schedule | None
    state: Path
    user: str | None
    password: str | None

    @property
    def timeout(self) -> int:
        return self.schedule.timeout if self.schedule else TIMEOUT_SECONDS

    @property
    def uses_keystone(self) -> bool:
        return operator_files.settings_in(operator_files.recorded(self.state)).auth_strategy == "keystone"

    def connect(self) -> Client:
        """Log in as the admin. Use the file of ``init`` or the state folder's, whatever the shell selects."""
        return self._client(self.user, self.password, _WAIT_SECONDS)

    def connect_for_backups(self) -> Client:
        """Log in with the night's own credential, unless a user is given. That credential cannot restore.

        Keystone's users are not ours, and an API on another machine does not know it. The admin's login serves there.
        """
        if not (self.user or self.password or self.uses_keystone):
            client = self._client(backup_notes.USER, self.timer.credential(self.state), self.timeout)
            try:
                client.backups.show()
            except CliError as error:
                if error.code == UNREACHABLE:
                    raise
            else:
                return client
        return self._client(self.user, self.password, self.timeout)

    def _client(self, user: str | None, password: str | None, seconds: float) -> Client:
        clouds = self.timer.root / CLOUDS
        folder = clouds.parent if clouds.exists() else self.state
        client = Service(state_dir=folder, user=user, password=password).connect()
        client.seconds = seconds
        return client

    def folder_on_own_disk(self, schedule: Schedule) -> Path | None:
        """Return the repository's folder if it is on the file system of the state, or would be created there."""
        folder = local_path(schedule.repository)
        return folder if folder and same_file_system(folder, self.state) else None

    def note_own_disk(self, schedule: Schedule) -> None:
        """Tell the service of a repository that would be lost with the state, unless the admin has accepted that."""
        folder = self.folder_on_own_disk(schedule)
        is_at_risk = folder and (folder / "config").exists() and schedule.accepted_on_own_disk != schedule.repository
        backup_notes.BackupNotes(self.state).store_folder_on_own_disk(str(folder) if is_at_risk else None)

    def require_schedule(self) -> Schedule:
        if self.schedule is None:
            raise CliError("nightly backups are not set up. Run `jetbridge backups setup REPOSITORY`")
        return self.schedule

    def repository(self, location: str | None = None, password_file: Path | None = None) -> Repository:
        """Return the named repository, or else the one that is set up."""
        if location is None and self.schedule is None:
            raise CliError("nightly backups are not set up here. Name the repository with --repository", USAGE)
        location = absolute(location) if location else self.require_schedule().repository
        own = self.schedule if self.schedule and self.schedule.repository == location else None
        file = password_file or (self.timer.password_file if own else None)
        password = read_password(file) if file else ask_password("The repository's password", new=False)
        if not password:
            raise CliError("the repository's password is empty. Name its file with --password-file", USAGE)
        return Repository(location, password, self.timer.cache, own.environment if own else {}, timeout=self.timeout)

    @contextmanager
    def exclusive(self, wait_seconds: float = 0) -> Iterator[None]:
        """Keep a backup, which removes old snapshots, from running beside another or beside a restore."""
        deadline = time.monotonic() + wait_seconds
        with (self.timer.cache / "lock").open("a") as lock:
            while not _try_lock(lock.fileno()):
                if time.monotonic() >= deadline:
                    raise CliError(
                        "a backup, check or restore is running. Wait for it, or end the nightly backup with `systemctl"
                        " stop jetbridge-backup`"
                    )
                time.sleep(1)
            yield


def _try_lock(descriptor: int) -> bool:
    with suppress(BlockingIOError):
        fcntl.flock(descriptor, fcntl.LOCK_EX | fcntl.LOCK_NB)
        return True
    return False


def known_state(timer: BackupTimer) -> Path | None:
    """Return the state folder that the service's unit names, or else the schedule."""
    if installed := layout.installed_state(timer.root):
        return timer.root / installed.relative_to("/")
    return schedule.state_dir if (schedule := timer.schedule()) else None


@contextmanager
def opened(root: Path, state_dir: Path | None, user: str | None, password: str | None) -> Iterator[Site]:
    """Yield the site, and report a failure to read or write one of its files."""
    timer = BackupTimer(root.resolve())
    if timer.root == SYSTEM and os.geteuid():
        raise CliError(
            "this needs root on the controller, because only root can read the repository's password. Use sudo there,"
            " or ask an admin"
        )
    try:
        if machine.joined_state(timer.root):
            raise CliError("this machine has joined a controller. Run the command there: it covers all hosts")
        timer.cache.mkdir(0o700, parents=True, exist_ok=True)
        yield Site(timer, timer.schedule(), state_dir_to_administer(state_dir or known_state(timer)), user, password)
    except BrokenPipeError:
        raise
    except OSError as error:
        raise CliError(f"{error}. Correct this, and repeat the command") from None


def absolute(location: str) -> str:
    return str(local_path(location) or location)
