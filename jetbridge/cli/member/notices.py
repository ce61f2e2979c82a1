"""jetbridge notices, and the notices that follow a list of servers."""

from __future__ import annotations

from collections.abc import Collection
from typing import TYPE_CHECKING, Annotated

import typer

from jetbridge.cli.shared.failures import USAGE, CliError
from jetbridge.cli.shared.options import Json, runs_subcommand
from jetbridge.cli.shared.output import cell, note, print_json
from jetbridge.cli.shared.sentences import said
from jetbridge.cli.shared.service import Service, with_service
from jetbridge.cli.shared.times import local_time

if TYPE_CHECKING:
    from jetbridge.client.api import Client
    from jetbridge.views.notices import NoticeView

SHOWN_AFTER_LIST = 5


@with_service
def list_notices(
    service: Service,
    context: typer.Context,
    everything: Annotated[bool, typer.Option("--all", help="Also the earlier notices of the last 30 days.")] = False,
    project: Annotated[bool, typer.Option("--project", help="Also those of your project's other members.")] = False,
    dismiss: Annotated[bool, typer.Option("--dismiss", help="Show your notices, and then only with --all.")] = False,
    as_json: Json = False,
) -> None:
    """Show your notices, or have them sent to you.

    You are told when you lose or gain something that you did not cause: your
    turn has come, a stop is near, a host is down, or someone has changed your
    server or reservation. Admins are also told of faults.

    [bold]Examples[/bold]

      jetbridge notices

      jetbridge notices email ana@example.org

      jetbridge notices --dismiss

      jetbridge notices --all --json
    """
    if runs_subcommand(context):
        return

    if dismiss and project:
        raise CliError("only your own notices can be dismissed: leave out --project", USAGE)
    client = service.connect()
    found = client.notices.list(current=not everything, project=project)
    if as_json:
        print_json(found)
    elif not found:
        note("you have no notices" if everything else "you have no current notices. --all shows earlier ones")
    else:
        for each in reversed(found):
            typer.echo(f"{local_time(each['created_at'])}  {cell(each['title'])}\n    {_said(each)}")
    if dismiss and (ids := [each["id"] for each in found if each["current"]]):
        client.notices.dismiss(ids)


def print_current(client: Client, explained: Collection[tuple[str, str]] = ()) -> None:
    """Print the caller's current notices on stderr. An error must not spoil the list.

    ``explained`` has the server's id and the code of each sentence that the command has printed itself.
    """
    try:
        found = client.notices.list(current=True)
    except CliError:
        return
    found = [each for each in found if (each["server_id"], each["sentence"]["code"]) not in explained]
    for each in found[:SHOWN_AFTER_LIST]:
        subject = f"{cell(each['name'])}: " if each["server_id"] else ""
        typer.echo(f"notice: {subject}{_said(each)}", err=True)
    if more := found[SHOWN_AFTER_LIST:]:
        typer.echo(f"notice: `jetbridge notices` shows {len(more)} more", err=True)


def _said(notice: NoticeView) -> str:
    """Leave out the advice of a notice that is no longer current."""
    return said(notice["sentence"], advice=notice["current"])
