"""The nightly backup's files on the controller: its schedule, its credential, the repository's password, and its systemd units."""

from __future__ import annotations

import os
import re
import secrets
from dataclasses import dataclass
from datetime import UTC, datetime
from pathlib import Path

from pydantic import BaseModel, ConfigDict, ValidationError

from jetbridge.errors import JetbridgeError
from jetbridge.files.backup_notes import BackupNotes
from jetbridge.files.textfile import decode
from jetbridge.install import machine
from jetbridge.install.layout import CONFIG, UNITS
from jetbridge.install.plan import PlannedFile
from jetbridge.install.shipped import program, unit_argument
from jetbridge.install.summer_time import with_skipped_nights
from jetbridge.model.backup import CHECK_DAYS, TIMEOUT_SECONDS

SERVICE, TIMER = "jetbridge-backup.service", "jetbridge-backup.timer"

_SERVICE = """\
[Unit]
Description=Jetbridge nightly backup
Wants=network-online.target
After=network-online.target remote-fs.target jetbridge.service

[Service]
Type=oneshot
# Runs as root, because only root can read the repository's password. That also gives restic root's SSH keys.
User=root
ExecStart={program} backups run --wait{options}
# The backup ends restic itself, so that restic removes its lock.
KillMode=mixed
Nice=10
IOSchedulingPriority=7
NoNewPrivileges=yes
ProtectSystem=yes
"""
_TIMER = """\
[Unit]
Description=Jetbridge nightly backup

[Timer]
OnCalendar=*-*-* {at}
# Catch up if the machine was off at that time.
Persistent=yes

[Install]
WantedBy=timers.target
"""


class Schedule(BaseModel):
    """``environment`` has the variables with which restic logs in to remote storage.

    ``accepted_on_own_disk`` is the repository of which the admin knows that it shares the state's file system.
    """

    model_config = ConfigDict(frozen=True, extra="forbid")

    repository: str
    state_dir: Path
    at: str = "02:00"
    keep_daily: int = 7
    keep_weekly: int = 4
    keep_monthly: int = 6
    keep_deleted_days: int = 30
    environment: dict[str, str] = {}
    prune: bool = True
    check_days: int = CHECK_DAYS
    timeout: int = TIMEOUT_SECONDS
    accepted_on_own_disk: str | None = None

    def keeping_as_much_as(self, other: Schedule) -> Schedule:
        counts = {key: max(value, getattr(other, key)) for key, value in self if key.startswith("keep_")}
        return self.model_copy(update={**counts, "prune": self.prune and other.prune})


@dataclass(frozen=True)
class BackupTimer:
    """``root`` is /, or the folder that `init --root` wrote to."""

    root: Path

    @property
    def schedule_file(self) -> Path:
        return self.root / CONFIG.with_name("backup.json")

    @property
    def password_file(self) -> Path:
        return self.root / CONFIG.with_name("backup-password")

    @property
    def credential_file(self) -> Path:
        return self.root / CONFIG.with_name("backup-credential")

    @property
    def cache(self) -> Path:
        return self.root / "var/cache/jetbridge-backup"

    @property
    def controls_systemd(self) -> bool:
        return self.root == Path("/") and machine.has_systemd()

    def units(self) -> list[Path]:
        """Return the installed units, the timer first. A service of the same name that runs another program is not ours."""
        service, timer = (self.root / UNITS / name for name in (SERVICE, TIMER))
        text = service.read_text(errors="replace") if service.is_file() else ""
        is_ours = re.search(r"^ExecStart=.*jetbridge\"? backups run\b", text, re.MULTILINE)
        return [each for each in (timer, service) if is_ours and each.is_file()]

    def passwords(self) -> list[Path]:
        """Return the files with the password and with earlier ones."""
        return sorted(self.password_file.parent.glob(f"{self.password_file.name}*"))

    def schedule(self) -> Schedule | None:
        try:
            return Schedule.model_validate_json(self.schedule_file.read_bytes())
        except FileNotFoundError:
            return None
        except ValidationError as error:
            problem = error.errors()[0]
            raise JetbridgeError(
                f"{self.schedule_file} is invalid at {'.'.join(map(str, problem['loc']))!r}: {problem['msg']}. Delete it,"
                " and run `jetbridge backups setup REPOSITORY`"
            ) from None

    def store_password(self, password: str) -> Path | None:
        """Return the copy of a different, earlier password. An earlier repository may still need it."""
        file = PlannedFile(self.password_file, f"{password}\n", 0o600, "the repository's password")
        if not file.path.exists():
            machine.write_file(file, None)
            return None
        file.path.chmod(0o600)
        return None if read_password(file.path) == password else machine.replace_file(file)

    def credential(self, state: Path) -> str:
        """Return the secret with which the night logs in to the service of this state folder. Create it if it is missing."""
        file = self.credential_file
        if not (file.exists() and read_password(file)):
            _write(PlannedFile(file, f"{secrets.token_urlsafe(32)}\n", 0o600, "the nightly backup's credential"))
        file.chmod(0o600)
        BackupNotes(state).allow(secret := read_password(file))
        return secret

    def cover_summer_time(self) -> None:
        """Bring the timer's additional starts up to date, also after a change of the time zone."""
        for path in (each for each in self.units() if each.name == TIMER):
            text = path.read_text("utf-8", "surrogateescape")
            if (covering := with_skipped_nights(text, datetime.now(UTC).astimezone().date())) != text:
                _write(PlannedFile(path, covering, 0o644, "starts it every night"))
                if self.controls_systemd:
                    machine.systemctl("daemon-reload")

    def store_schedule(self, schedule: Schedule) -> None:
        _write(
            PlannedFile(
                self.schedule_file, schedule.model_dump_json(indent=1, exclude_none=True) + "\n", 0o600, "the schedule"
            )
        )

    def require_free_names(self) -> None:
        if not self.units() and os.path.lexists(service := self.root / UNITS / SERVICE):
            raise JetbridgeError(f"Nothing was set up: {service} exists and runs another program. Rename that unit")

    def install(self, schedule: Schedule) -> None:
        options = "" if self.root == Path("/") else f" --root {unit_argument(self.root)}"
        service = _SERVICE.format(program=unit_argument(program()), options=options)
        self.store_schedule(schedule)
        _write(PlannedFile(self.root / UNITS / SERVICE, service, 0o644, "runs one backup"))
        _write(PlannedFile(self.root / UNITS / TIMER, _TIMER.format(at=schedule.at), 0o644, "starts it every night"))
        self.cover_summer_time()
        if self.controls_systemd:
            machine.systemctl("daemon-reload")
            machine.systemctl("enable", "--now", TIMER)

    def remove_units(self) -> None:
        """Also end a backup that is running. The schedule, the password and the repository stay."""
        if (units := self.units()) and self.controls_systemd:
            if units[0].name == TIMER:
                machine.systemctl("disable", "--now", TIMER)
            machine.systemctl("stop", SERVICE)
        for unit in units:
            unit.unlink()
        if units and self.controls_systemd:
            machine.systemctl("daemon-reload")


def _write(file: PlannedFile) -> None:
    if file.path.exists():
        machine.replace_file(file).unlink()
    else:
        machine.write_file(file, None)


def read_password(file: Path) -> str:
    """Read the file as restic would."""
    return decode(file.read_bytes(), "surrogateescape").strip()
