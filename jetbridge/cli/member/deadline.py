"""jetbridge deadline."""

from __future__ import annotations

from contextlib import suppress
from typing import TYPE_CHECKING, Annotated

import typer

from jetbridge.cli.shared import durations
from jetbridge.cli.shared.failures import USAGE, CliError
from jetbridge.cli.shared.options import Json
from jetbridge.cli.shared.own_servers import (
    Others,
    Resolved,
    Yes,
    command_for,
    look_up,
    require_consent,
    resolve,
    shown,
    stop_time,
)
from jetbridge.cli.shared.owner_column import print_with_owners
from jetbridge.cli.shared.running_jobs import NO_EFFECT, JobEffect
from jetbridge.cli.shared.service import Service, with_service
from jetbridge.cli.shared.times import local_time, table_time

if TYPE_CHECKING:
    from jetbridge.client.api import Client
    from jetbridge.views.deadlines import DeadlineView


@with_service
def deadline(
    service: Service,
    server: Annotated[str | None, typer.Argument(help="Name or id. Default: all servers with a time limit.")] = None,
    extend: Annotated[str | None, typer.Option(help="Time to add, such as 90m, 8h or 2d.")] = None,
    duration: Annotated[
        str | None,
        typer.Option(
            "--for",
            metavar="DURATION",
            help="How long you need this turn: from now, or from its start if it waits. none drops that.",
        ),
    ] = None,
    limit: Annotated[
        str | None,
        typer.Option(help="For admins: give the server its own limit, such as 8h, from now. none removes it."),
    ] = None,
    as_json: Json = False,
    yes: Yes = False,
) -> None:
    """Show or change the time until a server is stopped.

    You can state how long you need a turn, and an admin can limit each one,
    with `jetbridge flavor rules`. At the deadline the server is shut down, gives
    back its GPUs and keeps its files. `jetbridge start` begins a new turn.
    A terminal shows your local time.

    A waiting request keeps its place with --for, and may start sooner.

    A limit from --limit replaces the flavor's, also in each later turn.

    [bold]Examples[/bold]

      jetbridge deadline

      jetbridge deadline train --extend 2h

      jetbridge deadline train --for 30m

      jetbridge deadline train --limit 2d
    """
    from jetbridge.cli.shared.output import print_json

    changes = {"--extend": extend, "--for": duration, "--limit": limit}
    given = [option for option, value in changes.items() if value is not None]
    _check(server, given)
    if duration is not None:
        durations.check(_unless_none(duration))
    client = service.connect()
    if not server:
        _list_all(client, as_json)
        return

    new_limit = duration if limit is None else limit
    uuid, argument = _resolve(client, server, extend, new_limit, yes=yes)
    view = _changed(client, uuid, extend, duration, limit)
    if as_json:
        print_json(view)
    elif view["deadline"] is None and view["duration_seconds"]:  # the turn has not begun
        _print_requested(client, view)
        _print_notes(view, argument)
    else:
        _print_table(client, [view], empty=f"no time limit is running for server {server}")
        _print_notes(view, argument)
        _note_earlier_duration(view, argument)


def _list_all(client: Client, as_json: bool) -> None:
    from jetbridge.cli.shared.output import print_json

    found = client.servers.deadlines()
    if as_json:
        print_json(found)
        return
    _print_table(client, found, empty="no server has a running time limit")
    for view in found:
        _print_notes(view, None)


def _check(server: str | None, options: list[str]) -> None:
    if len(options) > 1:
        raise CliError(f"give only one of {' and '.join(options)}", USAGE)
    if options and not server:
        raise CliError(f"{options[0]} needs a server, as in `jetbridge deadline train {options[0]} 2h`", USAGE)


def _resolve(client: Client, server: str, extend: str | None, new_limit: str | None, *, yes: bool) -> Resolved:
    """Find the server, and ask for consent if the change affects a colleague or may interrupt a job."""
    if new_limit is None:
        access = Others.READ if extend is None else Others.CHANGE
        return resolve(client, server, access, yes=yes)
    found = look_up(client, server, Others.CHANGE)
    effect = NO_EFFECT
    if _ends_sooner(client, found.id, new_limit):
        effect = JobEffect("It is interrupted if it still runs at the new deadline")
    require_consent(client, [found.id], yes=yes, job_effect=effect)
    return found


def _ends_sooner(client: Client, uuid: str, new_limit: str) -> bool:
    from jetbridge.model.time_limit import parse_duration

    seconds, left = parse_duration(new_limit), None
    with suppress(CliError):  # an application credential may allow only the change
        left = client.servers.deadline(uuid)["seconds_left"]
    return seconds is not None and (left is None or seconds < left)


def _changed(client: Client, uuid: str, extend: str | None, duration: str | None, limit: str | None) -> DeadlineView:
    if limit is not None:
        return client.servers.set_time_limit(uuid, _unless_none(limit))
    if duration is not None:
        return client.servers.set_duration(uuid, _unless_none(duration))
    if extend is not None:
        return client.servers.extend(uuid, extend)
    return client.servers.deadline(uuid)


def _unless_none(text: str) -> str | None:
    return None if text.strip().lower() == "none" else text


def _print_requested(client: Client, view: DeadlineView) -> None:
    """Show the length of a turn that has not begun, and a shorter one with which it would begin now."""
    from jetbridge.cli.shared.output import cell, note
    from jetbridge.cli.shared.sentences import said
    from jetbridge.model.time_limit import format_duration

    seconds = min(filter(None, (view["duration_seconds"], view["limit_seconds"])))
    typer.echo(f"Server {cell(view['name'])} asks for a turn of {format_duration(seconds)}, counted from its start.")
    for server in shown(client, [view["id"]]):
        if server["sentence"] and server["sentence"]["remedy"] == "state_duration":
            note(said(server["sentence"]))


def _print_table(client: Client, found: list[DeadlineView], *, empty: str) -> None:
    from jetbridge.model.time_limit import format_duration

    rows = [
        (
            one["name"],
            table_time(one["deadline"]),
            format_duration(one["seconds_left"] or 0),
            table_time(one["latest"]) or "others need it",
            one["id"],
        )
        for one in found
        if one["deadline"]
    ]
    columns = ("SERVER", "DEADLINE", "LEFT", "EXTENDABLE UNTIL", "ID")
    print_with_owners(client, columns, rows, [row[-1] for row in rows], empty=empty, optional=("ID",))


def _note_earlier_duration(view: DeadlineView, argument: str) -> None:
    from jetbridge.cli.shared.output import note
    from jetbridge.model.time_limit import format_duration

    own = view["own_limit_seconds"]
    if own and view["duration_seconds"] and view["latest"] != view["deadline"]:
        command = f"jetbridge deadline {argument} --for none"
        note(f"the stated duration ends this turn before its limit of {format_duration(own)}. `{command}` drops it")


def _print_notes(view: DeadlineView, argument: str | None) -> None:
    """``argument`` names the server in a command, if the user has asked about one."""
    from jetbridge.cli.shared.output import note
    from jetbridge.model.time_limit import format_duration

    end, own = view["deadline"], view["own_limit_seconds"]
    if end is None and own:
        note(f"its limit of {format_duration(own)} starts when it next gets its devices")
    if argument and end and view["latest"] == end:
        again = command_for("start", argument)
        note(f"only an admin can extend this turn. Afterwards the files stay, and `{again}` asks for a new turn")
    reserved = view["reservation_end"]
    if reserved and reserved == stop_time(view) and reserved != end:  # it ends before the deadline in the table
        note(
            f"server {view['name']} stops at {local_time(reserved)}, with its reservation. See `jetbridge reservation change`"
        )
