"""``jetbridge backups run``."""

from __future__ import annotations

import signal
import threading
import time
from collections import defaultdict
from collections.abc import Iterator, Mapping, Sequence
from contextlib import contextmanager, suppress
from datetime import UTC, datetime
from pathlib import Path
from typing import TYPE_CHECKING, Annotated, Any

import typer

from jetbridge.cli.machine.backups.options import Root
from jetbridge.cli.shared.failures import FAILURE, NOT_FOUND, UNREACHABLE, USAGE, CliError
from jetbridge.cli.shared.options import Json, Password, User
from jetbridge.cli.shared.output import cell, note, print_json, warn
from jetbridge.client.locations import SYSTEM
from jetbridge.errors import JetbridgeError
from jetbridge.reasons import some
from jetbridge.sentences.times import show_time

if TYPE_CHECKING:
    from jetbridge.cli.machine.backups.night import Night
    from jetbridge.cli.machine.backups.site import Site
    from jetbridge.views.backups import BackupView

_LOCK_WAIT_SECONDS = 12 * 3600

RetryAfter = Annotated[
    float, typer.Option(min=0, max=86400, metavar="SECONDS", help="The pause before each of the two retries.")
]


def run(
    retry_after: RetryAfter = 120,
    as_json: Json = False,
    root: Root = SYSTEM,
    user: User = None,
    password: Password = None,
    server: Annotated[
        str | None, typer.Argument(help="Save only this server or detached volume, and remove nothing. Name or id.")
    ] = None,
    wait: Annotated[
        bool, typer.Option("--wait", help="Wait up to 12 hours for a backup, check or restore that is running.")
    ] = False,
) -> None:
    """Make one backup now, as the timer does: save, read a part back, and remove old backups.

    One server's failure does not stop the others. The exit code is then 1, as
    it is if the repository is damaged. A server that stays busy with an operation
    is only named, unless it has had no backup for 36 hours.

    [bold]Examples[/bold]

      jetbridge backups run

      jetbridge backups run train
    """
    from jetbridge.cli.machine.backups.site import opened

    lock_seconds = _LOCK_WAIT_SECONDS if wait else 0
    if server is None:
        with _failure_noted(root), opened(root, None, user, password) as site:
            _cover_summer_time(site)
            with site.exclusive(lock_seconds), ended_by_sigterm():
                night = begin(site, retry_after)
                night.run()
            if any(not each["error"] for each in night.results.values()):  # otherwise its mount may hang
                site.note_own_disk(site.require_schedule())
            left_out = night.client.backups.left_out()
        _print(night, [*night.too_late, *left_out], as_json)
    else:
        with opened(root, None, user, password) as site, site.exclusive(lock_seconds), ended_by_sigterm():
            night = begin(site, retry_after, attempts=1)
            night.save([_named(night.reports.subjects()[:-1], server)])
            night.assess()
        _print(night, [], as_json)


def begin(site: Site, retry_seconds: float, attempts: int = 3) -> Night:
    """Connect to the service, which may be restarting."""
    from jetbridge.cli.machine.backups.night import Night

    schedule = site.require_schedule()
    try:
        client = site.connect_for_backups()
    except CliError as error:
        if error.code != UNREACHABLE or attempts == 1:
            raise
        note(f"{error.message}. Trying again in {retry_seconds:g} s")
        time.sleep(retry_seconds)
        return begin(site, retry_seconds, attempts - 1)
    return Night(client, site.repository(), site.timer, schedule, retry_seconds)


@contextmanager
def ended_by_sigterm() -> Iterator[None]:
    """Treat SIGTERM as Ctrl-C, so that restic is ended and removes its lock. restic 0.14 ignores SIGTERM."""
    if threading.current_thread() is not threading.main_thread():
        yield
        return
    before = signal.signal(signal.SIGTERM, signal.default_int_handler)
    try:
        yield
    finally:
        signal.signal(signal.SIGTERM, before)


def _cover_summer_time(site: Site) -> None:
    try:
        site.timer.cover_summer_time()
    except (JetbridgeError, OSError) as error:
        warn(f"the timer may skip the night in which summer time begins: {error}")


@contextmanager
def _failure_noted(root: Path) -> Iterator[None]:
    """Leave the service a note if the night does not reach its end, and remove the note if it does."""
    from jetbridge.cli.machine.backups.site import known_state
    from jetbridge.files.backup_notes import BackupNotes
    from jetbridge.install.backup_timer import BackupTimer

    began, failure = show_time(datetime.now(UTC), UTC), None
    try:
        yield
    except BaseException as error:
        reason = "it was interrupted" if isinstance(error, KeyboardInterrupt) else cell(error)
        failure = f"The nightly backup of {began} failed: {reason}"
        raise
    finally:
        with suppress(JetbridgeError, OSError):
            if state := known_state(BackupTimer(root.resolve())):
                BackupNotes(state).store_failure(failure)


def _named(subjects: Sequence[BackupView], key: str) -> str:
    matches = [each for each in subjects if key == each["id"]] or [
        each for each in subjects if key == each["name"] or key in each["volumes"]
    ]
    if len(matches) > 1:
        choices = sorted(f"{each['id']} ({each['kind']} of project {cell(each['project_name'])})" for each in matches)
        raise CliError(f"several have the name {key!r}: use one of the IDs {', '.join(choices)}", USAGE)
    if not matches:
        raise CliError(
            f"no server or detached volume with local data is named {key!r}. See `jetbridge servers`. An attached"
            " volume is saved with its server, and a server that waits for its first turn has no data yet",
            NOT_FOUND,
        )
    return matches[0]["id"]


def _print(night: Night, left_out: list[str], as_json: bool) -> None:
    results = list(night.results.values())
    failed = sum(bool(each["error"]) for each in results)
    if as_json:
        print_json({"results": results, "left_out": left_out, "problems": night.problems})
    else:
        for text in (*left_out, *_parts_left_out(results)):
            note(f"not saved: {cell(text)}")
        typer.echo(f"{len(results) - failed} saved, {failed} failed")
    if failed or night.problems:
        raise typer.Exit(FAILURE)


def _parts_left_out(results: Sequence[Mapping[str, Any]]) -> Iterator[str]:
    """Yield one line for each part, because most servers lack the same ones."""
    names = defaultdict(list)
    for result in results:
        for part in result["left_out"]:
            names[part].append(result["name"] or result["kind"].replace("-", " "))
    return (f"{part} (of {some(each, 10)})" for part, each in names.items())
