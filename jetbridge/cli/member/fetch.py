"""jetbridge fetch: copy files from a server that runs, is stopped or waits."""

from __future__ import annotations

import dataclasses
import os
import sys
from pathlib import Path
from typing import TYPE_CHECKING, Annotated, NamedTuple

import typer

from jetbridge import limits
from jetbridge.cli.member.fetch_visit import Access, Interrupted
from jetbridge.cli.member.guest_program import GuestProgram
from jetbridge.cli.shared import own_servers, transfer, watch
from jetbridge.cli.shared.failures import USAGE, CliError
from jetbridge.cli.shared.options import Json
from jetbridge.cli.shared.output import cell, print_json, warn
from jetbridge.cli.shared.own_servers import Others, Server
from jetbridge.cli.shared.service import Service, with_service
from jetbridge.client.fetch import names
from jetbridge.client.fetch.destination import Destination
from jetbridge.client.fetch.replies import GREETING, Disconnected, Guest
from jetbridge.client.fetch.transfer import IS_WINDOWS, Report, Transfer
from jetbridge.reasons import counted, some

if TYPE_CHECKING:
    from collections.abc import Mapping

ATTEMPTS = 4
LOGIN_SECONDS = 120.0
NOTICE_SECONDS = 10.0
_MAX_SHOWN = 20
_STILL_BOOTING = ("booting up", "Connection closed")
"""What ssh prints while systemd admits only root, at the start of a boot."""


class _Request(NamedTuple):
    asked: list[names.Asked]
    folder: Path
    overwrite: bool


@with_service
def fetch(
    service: Service,
    server: Server,
    paths: Annotated[
        list[str],
        typer.Argument(metavar="PATH...", help="Files, folders or quoted patterns in the server.", show_default=False),
    ],
    to: Annotated[
        Path | None, typer.Option(metavar="FOLDER", help="Where to put them. Default: the current folder.")
    ] = None,
    overwrite: Annotated[
        bool, typer.Option("--overwrite", help="Replace your files that differ from the server's, without asking.")
    ] = False,
    as_json: Json = False,
) -> None:
    """Copy results from a server, also if it is stopped or waits.

    Such a server boots without a turn, and shuts down afterwards. It keeps its
    place in the queue and its jobs, even if you close your laptop midway.

    A relative path starts in the folder that `run --copy` has made, or else in
    the server's home, and keeps its folders here. Of any other path, only the
    last part is kept. Folders named .git and .jetbridge are left out.

    Files that you have already are skipped, so the same command goes on after
    an interruption. It asks before it replaces one that differs.

    [bold]Examples[/bold]

      jetbridge fetch train results

      jetbridge fetch train 'runs/*/best.pt' --to ~/models

    [bold]Exit codes[/bold]: 0 you have everything, 1 something is missing or was not replaced.
    """
    request = _Request(_asked(paths), Path(os.path.expanduser(to or ".")), overwrite)
    client = service.connect()
    watch.outlast_outages(client)
    uuid, key = own_servers.resolve(client, server, Others.REFUSE)
    _create(request.folder)
    access, report = Access(service, client, uuid, key), Report()
    for attempt in range(1, ATTEMPTS + 1):
        try:
            with access.running_guest():
                _attempt(service, access, uuid, request, report)
            break
        except Interrupted as error:
            if attempt == ATTEMPTS:
                raise CliError(f"{error.message}. The same command fetches the rest") from None
            watch.tell(f"{error.message}, so the fetch connects again.")
            report = report.for_next_attempt()
    _show(report, request.folder, as_json=as_json)


def _asked(paths: list[str]) -> list[names.Asked]:
    if len(paths) > limits.FETCHED_PATHS.maximum:
        raise CliError(
            f"give at most {limits.FETCHED_PATHS.maximum} paths. Name their folder, or quote the pattern", USAGE
        )
    if not all(paths):
        raise CliError("a path is empty. Write . for the whole folder", USAGE)
    return [names.asked(path, os.path.expanduser("~"), windows=IS_WINDOWS) for path in paths]


def _create(folder: Path) -> None:
    try:
        folder.mkdir(parents=True, exist_ok=True)
    except OSError as error:
        raise CliError(f"cannot use --to {cell(folder)} as a folder: {error.strerror}", USAGE) from None


def _attempt(service: Service, access: Access, uuid: str, request: _Request, report: Report) -> None:
    problem = ""
    for _ in watch.polls(access.explain_loss, LOGIN_SECONDS):
        with GuestProgram(service, uuid, "send_files.py") as program:
            has_logged_in = program.line_with(GREETING) is not None
            try:
                if has_logged_in:
                    _copy(Transfer(Guest(*program.streams), Destination(request.folder), report), request, report)
                    return
            except Disconnected:
                pass
            problem = program.finish() or "The connection has ended."
        if has_logged_in or not any(text in problem for text in _STILL_BOOTING):
            break
    if has_logged_in:  # a guest that powers off after its job is noticed a little later
        watch.until(access.explain_loss, NOTICE_SECONDS)
    raise CliError(f"the fetch has failed. The same command fetches the rest. SSH says: {problem}")


def _copy(work: Transfer, request: _Request, report: Report) -> None:
    work.compare(Path.cwd().name, request.asked)
    if report.sources:
        watch.tell(f"Fetching {some(report.sources)}.")
    if report.kept and (request.overwrite or _agrees_to_replace(report.kept)):
        work.overwrite()
    with transfer.bar("Fetching", work.total_bytes, in_bytes=True) as advance:
        work.copy(advance)


def _agrees_to_replace(differing: list[str]) -> bool:
    if not sys.stdin.isatty():
        return False
    watch.tell(f"You have other versions of {counted(len(differing), 'file')}:")
    for name in differing[:_MAX_SHOWN]:
        typer.echo(f"  {cell(name)}", err=True)
    if len(differing) > _MAX_SHOWN:
        typer.echo(f"  and {len(differing) - _MAX_SHOWN:,} more", err=True)
    return typer.confirm("Replace them with the server's?", err=True)


def _show(report: Report, folder: Path, *, as_json: bool) -> None:
    if as_json:
        print_json({"destination": str(folder.absolute()), **dataclasses.asdict(report)})
    else:
        size = f"{sum(report.fetched.values()) / 2**20:,.1f} MiB"
        had = f" You had {len(report.unchanged):,} already." if report.unchanged else ""
        typer.echo(f"Fetched {counted(len(report.fetched), 'file')} ({size}) into {cell(folder.absolute())}.{had}")
    _warn_of(report.left_out, "is left out")
    _warn_of(dict.fromkeys(report.changed, "the server wrote to it during the copy"), "may be incomplete")
    _warn_of(report.failed, "is not fetched")
    if report.kept:
        raise CliError(
            f"your versions of these files were kept: {cell(some(report.kept))}."
            " Add --overwrite to replace them, or --to FOLDER to get both"
        )
    if report.failed:
        raise CliError(f"{counted(len(report.failed), 'path')} could not be fetched")


def _warn_of(reasons: Mapping[str, str], effect: str) -> None:
    for name, reason in list(reasons.items())[:_MAX_SHOWN]:
        warn(f"{cell(name[: names.MAX_NAME_CHARACTERS])} {effect}: {cell(reason)}")
    if len(reasons) > _MAX_SHOWN:
        warn(f"the same holds for {len(reasons) - _MAX_SHOWN:,} more, which --json lists")
