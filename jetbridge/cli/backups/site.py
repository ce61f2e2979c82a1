"""What the commands of ``jetbridge backups`` find on the controller: its state folder, its API and its repository."""

from __future__ import annotations

import fcntl
import os
import re
from collections.abc import Iterator
from contextlib import contextmanager
from dataclasses import dataclass
from pathlib import Path

from jetbridge.cli.backups.restic import Repository
from jetbridge.cli.client import Client, connect
from jetbridge.cli.failures import USAGE, CliError
from jetbridge.cli.options import SYSTEM, state_dir_to_administer
from jetbridge.cli.prompts import read_password as ask_password
from jetbridge.install import machine
from jetbridge.install.backup_timer import BackupTimer, Schedule, read_password
from jetbridge.install.plan import CLOUDS

_WAIT_SECONDS = 7 * 24 * 3600.0
"""The service responds only once a host has copied a disk, which has no time limit."""


@dataclass(frozen=True)
class Site:
    timer: BackupTimer
    schedule: Schedule | None
    state: Path
    user: str | None
    password: str | None

    def connect(self) -> Client:
        """Use the file of ``init`` or the state folder's, whatever the shell selects: the timer has no other."""
        clouds = self.timer.root / CLOUDS
        client = connect(None, clouds.parent if clouds.exists() else self.state, self.user, self.password)
        client.seconds = _WAIT_SECONDS
        return client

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
        return Repository(location, password, self.timer.cache, own.environment if own else {})

    @contextmanager
    def exclusive(self) -> Iterator[None]:
        """Keep a backup, which removes old snapshots, from running beside another or beside a restore."""
        with (self.timer.cache / "lock").open("a") as lock:
            try:
                fcntl.flock(lock, fcntl.LOCK_EX | fcntl.LOCK_NB)
            except BlockingIOError:
                raise CliError(
                    "a backup or restore is running. Wait for it, or end the backup with `systemctl stop"
                    " jetbridge-backup`"
                ) from None
            yield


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
        schedule, installed = timer.schedule(), machine.installed_state(timer.root)
        known = timer.root / installed.relative_to("/") if installed else schedule.state_dir if schedule else None
        timer.cache.mkdir(0o700, parents=True, exist_ok=True)
        yield Site(timer, schedule, state_dir_to_administer(state_dir or known), user, password)
    except BrokenPipeError:
        raise
    except OSError as error:
        raise CliError(f"{error}. Correct this, and repeat the command") from None


def local_path(location: str) -> Path | None:
    """Return the folder of a local repository. restic's other locations begin with a scheme, such as ``sftp:``."""
    location = location.removeprefix("local:")
    return None if re.match(r"[a-z0-9]+:", location) else Path(location).absolute()


def absolute(location: str) -> str:
    return str(local_path(location) or location)
