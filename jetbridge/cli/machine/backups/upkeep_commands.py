"""``jetbridge backups check``, ``repair`` and ``prune``."""

from __future__ import annotations

from collections.abc import Iterable, Iterator
from contextlib import contextmanager
from pathlib import Path
from typing import TYPE_CHECKING, Annotated, Any

import typer

from jetbridge.cli.machine.backups.options import Root
from jetbridge.cli.machine.backups.run_command import RetryAfter, begin, ended_by_sigterm
from jetbridge.cli.shared.failures import FAILURE
from jetbridge.cli.shared.options import Json, Password, User
from jetbridge.cli.shared.output import print_json
from jetbridge.client.locations import SYSTEM
from jetbridge.reasons import counted

if TYPE_CHECKING:
    from jetbridge.cli.machine.backups.night import Night
    from jetbridge.cli.machine.backups.restic import Snapshot


def check(
    everything: Annotated[bool, typer.Option("--all", help="Read all data, not only the next part.")] = False,
    as_json: Json = False,
    root: Root = SYSTEM,
    user: User = None,
    password: Password = None,
) -> None:
    """Read the next part of the repository back, as the nightly backup does, and name the damaged backups.

    The exit code is 1 if there is damage.

    [bold]Examples[/bold]

      jetbridge backups check --all
    """
    from jetbridge.model.backup import CHECK_DAYS

    with _night(root, user, password) as night:
        night.checks.read_next(1 if everything else night.schedule.check_days or CHECK_DAYS)
        night.reports.repository(check_error=None)
        damaged = [each for each in night.assess() if each.is_damaged]
    if as_json:
        print_json({"damaged": _views(damaged), "problems": night.problems})
    elif night.problems:
        _echo("damaged", damaged)
    else:
        typer.echo("No damage was found.")
    if night.problems:
        raise typer.Exit(FAILURE)


def repair(
    yes: Annotated[bool, typer.Option("--yes", "-y", help="Do not ask for confirmation.")] = False,
    retry_after: RetryAfter = 120,
    as_json: Json = False,
    root: Root = SYSTEM,
    user: User = None,
    password: Password = None,
) -> None:
    """Take known damage out of the repository, and make good backups of all that it touches.

    The new backups also mend older ones that have the same data. It then asks
    to remove those that stay damaged. Restore from the good backups at any time.

    [bold]Examples[/bold]

      jetbridge backups repair
    """
    from jetbridge.cli.machine.backups.repair import Repair

    with _night(root, user, password, retry_after) as night:
        work = Repair(night, yes)
        had_damage = work.run()
        night.assess()
    results = list(night.results.values())
    is_repaired = not night.problems and not any(each["error"] for each in results)
    if as_json:
        print_json({"results": results, "removed": _views(work.lost), "problems": night.problems})
    elif not had_damage:
        typer.echo("No damage is known. `jetbridge backups check --all` reads the whole repository.")
    else:
        _echo("removed", work.lost)
        typer.echo("The repository is repaired." if is_repaired else "The repair is incomplete. See the warnings.")
    if not is_repaired:
        raise typer.Exit(FAILURE)


def prune_(
    dry_run: Annotated[bool, typer.Option("--dry-run", help="Only list the backups that would be removed.")] = False,
    as_json: Json = False,
    root: Root = SYSTEM,
    user: User = None,
    password: Password = None,
) -> None:
    """Remove old backups now, and free their space. It saves nothing, and works on a full repository.

    It keeps what `setup` says, the last two days, and the last good backup of
    each server and volume that exists.

    [bold]Examples[/bold]

      jetbridge backups prune --dry-run
    """
    with _night(root, user, password) as night:
        if not dry_run:
            night.repository.remove_stale_locks()
        old = night.retention.apply(night.checks.locate(), dry_run=dry_run)
    if as_json:
        print_json({"removed": _views(old), "dry_run": dry_run})
        return
    _echo("would remove" if dry_run else "removed", old)
    typer.echo(f"{counted(len(old), 'backup')} {'to remove' if dry_run else 'removed'}")


@contextmanager
def _night(root: Path, user: str | None, password: str | None, retry_seconds: float = 0) -> Iterator[Night]:
    from jetbridge.cli.machine.backups.site import opened

    with opened(root, None, user, password) as site, site.exclusive(), ended_by_sigterm():
        yield begin(site, retry_seconds, attempts=1)


def _echo(what: str, snapshots: Iterable[Snapshot]) -> None:
    for each in snapshots:
        typer.echo(f"{what}: {each.label}")


def _views(snapshots: Iterable[Snapshot]) -> list[dict[str, Any]]:
    return [each.view() for each in snapshots]
