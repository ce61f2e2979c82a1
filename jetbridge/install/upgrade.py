"""Takes an installation through an upgrade of the Debian package, or from a pip installation to the package.

    old package: stop ─> dpkg replaces the files ─> new package: back up ─> migrate ─> update the units ─> start

Each stage can be repeated. A file records what was running until it runs again.
"""

from __future__ import annotations

import os
import subprocess
from collections.abc import Callable
from contextlib import ExitStack, closing, suppress
from datetime import UTC, datetime
from pathlib import Path

from pydantic import BaseModel

from jetbridge import __version__
from jetbridge.config.loader import load_settings
from jetbridge.config.settings import Settings
from jetbridge.db.engine import Database
from jetbridge.errors import JetbridgeError
from jetbridge.files.durable import sync
from jetbridge.install import machine
from jetbridge.install.backup_timer import BackupTimer
from jetbridge.install.layout import CONFIG, NETWORK_UNIT, UNITS
from jetbridge.install.plan import PlannedFile
from jetbridge.install.restart_effect import restart_effect
from jetbridge.install.shipped import adapted_to_state, program, shipped_files, shipped_text
from jetbridge.install.unit_merge import merge_unit, program_of, with_program
from jetbridge.scheduler.filters.loader import unknown_filters
from jetbridge.sentences.prose import closed
from jetbridge.service import operator_files
from jetbridge.service.backup import MAIN_DATABASE, write_backup
from jetbridge.service.statedir import DATABASE_NOTE, StateDir

RECORD = Path("var/lib/jetbridge-package/upgrade.json")
BACKUPS = Path("var/backups/jetbridge")
POLICY = Path("usr/sbin/policy-rc.d")
_POLICY_REFUSALS = (101, 106)  # forbidden, and forbidden with other actions to try
_RETRY = "correct this and run `apt install --fix-broken`"


class Record(BaseModel):
    """An unfinished upgrade. Earlier and later packages read it too, so fields may only be added, with defaults."""

    version: str
    stopped: list[str] = []
    shipped: dict[str, str] = {}  # each unit as the program that it was installed for ships it
    backup: Path | None = None  # once the database has been migrated


class Upgrade:
    def __init__(self, root: Path, say: Callable[[str], None]) -> None:
        self._root, self._say = root, say
        self._state_in_units = machine.state_of_host(root)
        self._state = root / self._state_in_units.relative_to("/")
        paths = sorted((root / UNITS).glob("jetbridge*.service"))
        texts = {path: path.read_text("utf-8", "surrogateescape") for path in paths if path.is_file()}
        self.units = {path: text for path, text in texts.items() if program_of(text)}
        commands = {str(program_of(text)) for text in self.units.values()}
        self.other_programs = sorted(each for each in commands if Path(each).resolve() != program())
        """The programs that units run instead of the package's."""

    def running_units(self) -> list[str]:
        """Return the running services of our units, including instances of templates."""
        if self._root != Path("/"):
            return []
        return machine.running_units([path.name.replace("@.", "@*.") for path in self.units])

    def stop(self) -> Record:
        """Stop the services, after recording how to bring them back.

        policy-rc.d is not asked: no service can run while its program is replaced and its database migrated.
        """
        path = self._root / RECORD
        record = Record.model_validate_json(path.read_bytes()) if path.exists() else self._new_record()
        running = [unit for unit in self.running_units() if unit != NETWORK_UNIT]  # it guards the running guests
        one_shots = {path.name for path, text in self.units.items() if "\nType=oneshot" in text}  # a timer starts these
        record.stopped = sorted({*record.stopped, *running} - one_shots)
        self._save(record)
        if running:
            self._say(f"stopping {', '.join(running)}. {restart_effect(self._root)}")
            machine.systemctl("stop", *running)
        return record

    def finish(self) -> None:
        """Raises ``JetbridgeError`` with the way back."""
        if self.other_programs:
            self._check_plug_ins()
        record = self.stop()
        try:
            can_start = self._prepare_database(record)
        except (JetbridgeError, OSError) as error:
            raise JetbridgeError(f"{closed(str(error))}\nYour data is unchanged. {self._way_back(record)}") from None
        self._update_units(record)
        self._update_nightly_backup()
        if NETWORK_UNIT in self.running_units():
            self._invoke("restart", [NETWORK_UNIT])
        if can_start:
            self._start(record)
        (self._root / RECORD).unlink()

    def _new_record(self) -> Record:
        shipped = {}
        for path, text in self._shipped_units():
            if (command := str(program_of(text))) not in self.other_programs:
                shipped[path.name] = shipped_text(path.name)
                continue
            with suppress(OSError, subprocess.CalledProcessError):  # it may be gone, or lack this command
                shipped[path.name] = subprocess.check_output(
                    [command, "files", path.name], text=True, stderr=subprocess.DEVNULL
                )
        return Record(version="" if self.other_programs else __version__, shipped=shipped)

    def _shipped_units(self) -> list[tuple[Path, str]]:
        return [(path, text) for path, text in self.units.items() if path.name in shipped_files()]

    def _save(self, record: Record) -> None:
        path = self._root / RECORD
        path.parent.mkdir(parents=True, exist_ok=True)
        (new := path.with_suffix(".new")).write_text(record.model_dump_json(indent=1), encoding="utf-8")
        sync(new)
        new.replace(path)

    def _settings(self) -> Settings:
        files = operator_files.config_files(operator_files.recorded(self._state))
        return load_settings([path for path in files or [self._root / CONFIG] if path.exists()]).settings

    def _check_plug_ins(self) -> None:
        """The scheduler would leave out a filter that only the other installation has."""
        if not machine.joined_state(self._root) and (missing := unknown_filters(self._settings())):
            raise JetbridgeError(
                f"The services still run {', '.join(self.other_programs)}: the package lacks {', '.join(missing)} of"
                " [filter_scheduler]enabled_filters. Install the plug-in with `pip install --no-deps --target"
                " /usr/local/lib/jetbridge PLUG-IN`, or remove the name. Then run `apt install --fix-broken`"
            )

    def _prepare_database(self, record: Record) -> bool:
        """Back up and migrate an embedded database. Return whether the services can start."""
        if machine.joined_state(self._root):
            return True
        settings = self._settings()  # a configuration that this release refuses must not cost a migration
        if settings.database_connection or (self._state / DATABASE_NOTE).exists():
            return self._fits_shared_database(settings, record)
        if not (self._state / MAIN_DATABASE).exists():
            return True
        with ExitStack() as stack:
            folder = StateDir(self._state)
            if (self._state / "lock").exists():  # root must not create it: the service could not open it
                folder.take()
                stack.callback(folder.release)
            backup = self._back_up(settings)
            database = stack.enter_context(closing(Database(folder.database_url)))
            if database.upgrade():
                record.backup = backup
                self._save(record)
                self._say("migrated the database")
        return True

    def _back_up(self, settings: Settings) -> Path:
        (self._root / BACKUPS).parent.mkdir(parents=True, exist_ok=True)
        (self._root / BACKUPS).mkdir(mode=0o700, exist_ok=True)
        target = self._root / BACKUPS / f"before-upgrade-{datetime.now(UTC):%Y%m%d-%H%M%S-%f}.tar.gz"
        files, _ = operator_files.to_back_up(operator_files.named_by(settings), self._state)
        write_backup(target, self._state, files, None, lambda text: None, None)
        self._say(f"backed up the database to {target}")
        return target

    def _fits_shared_database(self, settings: Settings, record: Record) -> bool:
        problem = "its URL is in no known file"
        if settings.database_connection:
            try:
                with closing(Database(settings.database_connection)) as database:
                    database.check_schema()
                return True
            except JetbridgeError as error:
                problem = error.message
        start = f" Then run `systemctl start {' '.join(record.stopped)}`." if record.stopped else ""
        self._say(
            f"The services stay stopped. {closed(problem)}\nOther machines may share this database, so the package"
            " does not migrate it. Upgrade every machine that uses it, dump it, and run `jetbridge db upgrade"
            f" --config-file FILE` once.{start}"
        )
        return False

    def _update_units(self, record: Record) -> None:
        texts = {path: with_program(text, shipped_text("jetbridge.service")) for path, text in self.units.items()}
        for path, text in self._shipped_units():
            before = record.shipped.get(path.name)
            before = adapted_to_state(before, self._state_in_units) if before else None
            merged = merge_unit(text, before, shipped_text(path.name, self._state_in_units))
            texts[path] = merged.text
            if merged.conflicts or before is None:
                changed = ", ".join(merged.conflicts) or "settings"
                self._say(f"{path} keeps its own {changed}. Compare it with `jetbridge files {path.name}`")
            record.shipped[path.name] = shipped_text(path.name)
        for path in (each for each, text in texts.items() if text != self.units[each]):
            copy = machine.replace_file(PlannedFile(path, texts[path], 0o644, "runs this release"))
            self._say(f"updated {path}; the previous one is {copy.name}")
        self._save(record)
        if self._root == Path("/") and machine.has_systemd():
            machine.systemctl("daemon-reload")

    def _update_nightly_backup(self) -> None:
        timer = BackupTimer(self._root)
        if not timer.schedule_file.exists():
            return
        try:
            if not timer.credential_file.exists():
                timer.credential(self._state)
                self._say(f"created {timer.credential_file}, with which the nightly backup logs in")
            timer.cover_summer_time()
        except (JetbridgeError, OSError) as error:
            self._say(f"could not update the nightly backup: {error}. Its next run tries again")

    def _start(self, record: Record) -> None:
        try:
            self._invoke("start", record.stopped)
        except JetbridgeError as error:
            steps = [f"install {_previous(record)}"]
            if record.backup:
                steps[:0] = [
                    f"run `systemctl stop {' '.join(record.stopped)}`",
                    f"run `jetbridge restore {record.backup} --state-dir '{self._state}'`",
                ]
            raise JetbridgeError(
                f"{error.message}\nGuests keep running. Either {_RETRY}, or go back: {', then '.join(steps)}"
            ) from None

    def _invoke(self, action: str, units: list[str]) -> None:
        """Start or restart the units that the admin's policy-rc.d allows, as Debian Policy 9.3.3 asks of a package."""
        forbidden = [unit for unit in units if self._policy_forbids(unit, action)]
        if forbidden:
            command = f"systemctl {action} {' '.join(forbidden)}"
            self._say(f"/{POLICY} forbids the package to {action} services. When you are ready, run `{command}`")
        if allowed := [unit for unit in units if unit not in forbidden]:
            self._say(f"{action}ing {', '.join(allowed)}")
            machine.systemctl(action, *allowed)

    def _policy_forbids(self, unit: str, action: str) -> bool:
        policy = self._root / POLICY
        if not os.access(policy, os.X_OK):
            return False
        # Through a shell, as in deb-systemd-invoke, because such a script often has no #! line.
        done = subprocess.run(["/bin/sh", "-c", '"$@"', "sh", policy, unit, action], check=False)
        return done.returncode in _POLICY_REFUSALS

    def _way_back(self, record: Record) -> str:
        if not self.other_programs:
            return f"Guests keep running. Either {_RETRY}, or install {_previous(record)}, which starts the services"
        # The units still run the other installation, which fits the unchanged database.
        self._invoke("start", record.stopped)
        (self._root / RECORD).unlink()
        return f"The units still run {', '.join(self.other_programs)}. Either {_RETRY}, or run `apt remove jetbridge`"


def _previous(record: Record) -> str:
    if not record.version:
        return "the previous units from their .bak copies"
    return f"the previous package with `apt install --allow-downgrades ./jetbridge_{record.version}*.deb`"
