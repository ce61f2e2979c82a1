"""jetbridge reservation."""

from __future__ import annotations

from collections.abc import Sequence
from contextlib import suppress
from datetime import UTC, datetime, timedelta
from typing import TYPE_CHECKING, Annotated

import typer

from jetbridge.cli.shared import own_servers, running_jobs
from jetbridge.cli.shared.failures import USAGE, CliError
from jetbridge.cli.shared.options import Json
from jetbridge.cli.shared.owner_column import with_owners
from jetbridge.cli.shared.service import Service, with_service
from jetbridge.cli.shared.times import local_time, table_time, with_local_times
from jetbridge.cli.shared.typed_times import TIME_HELP, with_zone

if TYPE_CHECKING:
    from jetbridge.client.api import Client
    from jetbridge.views.reservations import ReservationView
    from jetbridge.views.states import ReservationStatus

reservation = typer.Typer(no_args_is_help=True, help="Reserve GPUs for a period.")

Key = Annotated[str, typer.Argument(metavar="RESERVATION", help="Name or id.")]

_AT_THE_END = running_jobs.JobEffect("It is interrupted if it still runs at the reservation's new end")
_OVER: tuple[ReservationStatus, ...] = ("ended", "cancelled")
_JUST_NOW = timedelta(minutes=4)
"""A time of day that has just passed means today. The API accepts a start of up to five minutes ago."""


@reservation.command()
@with_service
def create(
    service: Service,
    duration: Annotated[str, typer.Option(help="How long, such as 90m, 8h or 2d.")],
    flavor: Annotated[str | None, typer.Option(help="Name or id of the servers' flavor.")] = None,
    count: Annotated[int, typer.Option(min=1, help="The number of servers.")] = 1,
    start: Annotated[str, typer.Option(help=f"now, a delay such as +2h, or a time {TIME_HELP}")] = "now",
    server: Annotated[
        str | None, typer.Option(help="Instead of --flavor: an existing server, on a host where it can start.")
    ] = None,
    name: Annotated[str | None, typer.Option(help="A name for the reservation.")] = None,
    as_json: Json = False,
    yes: own_servers.Yes = False,
) -> None:
    """Reserve the GPUs, CPUs and memory of some servers.

    The reservation is granted only if it can be kept. Otherwise the error
    names the earliest start. While it is active, the project's servers of
    that flavor use it when they are created, started or unshelved. At its
    end they carry on into the project's next reservation. Without one, they
    are stopped and released, and keep their disks.

    [bold]Examples[/bold]

      jetbridge reservation create --flavor gpu --count 2 --start +1d --duration 8h

      jetbridge reservation create --server train --start "2026-01-31 09:00 UTC+1" --duration 2d
    """
    from jetbridge.cli.shared.output import warn

    if (flavor is None) == (server is None):
        raise CliError("give either --flavor or --server", USAGE)
    start = _start(start)
    client = service.connect()
    if server is not None:
        server = own_servers.resolve(client, server, own_servers.Others.CHANGE, yes=yes).id
    created = client.reservations.create(
        flavor=flavor, server=server, count=count, start=start, duration=duration, name=name
    )
    _print_one(created["reservation"], as_json)
    if warning := created["warning"]:
        warn(with_local_times(warning))


@reservation.command("list")
@with_service
def list_reservations(
    service: Service,
    ended: Annotated[bool, typer.Option("--ended", help="Also list the most recent ones that have ended.")] = False,
    as_json: Json = False,
) -> None:
    """List your project's reservations. An admin sees those of all projects.

    [bold]Examples[/bold]

      jetbridge reservation list

      jetbridge reservation list --ended --json
    """
    from jetbridge.cli.shared.output import needs_ids, print_json, print_table

    found = service.connect().reservations.list(ended=ended)
    if as_json:
        print_json(found["reservations"])
        return
    rows = [
        (
            one["name"] or None,
            one["project_name"],
            one["flavor"]["name"],
            one["count"],
            table_time(one["start"], exact=True),
            table_time(one["end"], exact=True),
            _status(one),
            one["id"],
            one["user"],
        )
        for one in found["reservations"]
    ]
    empty = "no reservations" if found["enabled"] else "no reservations; an admin can run `jetbridge allow reserve`"
    names = [one["name"] for one in found["reservations"]]
    columns = ("NAME", "PROJECT", "FLAVOR", "COUNT", "START", "END", "STATUS", "ID", "OWNER")
    print_table(columns, rows, empty=empty, optional=("PROJECT",) if needs_ids(names) else ("ID", "PROJECT"))
    _warn_at_risk(found["reservations"])


@reservation.command()
@with_service
def show(service: Service, key: Key, as_json: Json = False) -> None:
    """Show a reservation, its servers, and whether it is at risk.

    [bold]Examples[/bold]

      jetbridge reservation show workshop
    """
    client = service.connect()
    found = client.reservations.show(key)
    _print_one(found, as_json, owner=None if as_json else _owner(client, found))


@reservation.command()
@with_service
def change(
    service: Service,
    key: Key,
    extend: Annotated[str | None, typer.Option(metavar="DURATION", help="End this much later, such as 2h.")] = None,
    shorten: Annotated[str | None, typer.Option(metavar="DURATION", help="End this much earlier.")] = None,
    duration: Annotated[str | None, typer.Option(help="The whole length, from its start.")] = None,
    end: Annotated[str | None, typer.Option(help=f"A time {TIME_HELP}")] = None,
    as_json: Json = False,
    yes: Annotated[
        bool, typer.Option("--yes", "-y", help="Do not ask before changing someone else's reservation or server.")
    ] = False,
) -> None:
    """Extend or shorten a reservation.

    Its servers keep running until the new end. An extension is refused if the
    GPUs are promised to others by then, and the error names the latest end.

    [bold]Examples[/bold]

      jetbridge reservation change workshop --extend 2h

      jetbridge reservation change workshop --end 2026-01-31T18:00Z
    """

    if sum(each is not None for each in (extend, shorten, duration, end)) != 1:
        raise CliError("give exactly one of --extend, --shorten, --duration and --end", USAGE)
    by = None
    if extend is not None:
        by = _delta("--extend", extend)
    elif shorten is not None:
        by = -_delta("--shorten", shorten)
    client = service.connect()
    reservations = client.reservations
    found = reservations.show(key)
    may_stop_sooner = [each["id"] for each in found["servers"]] if extend is None else []
    _require_consent(client, found, may_stop_sooner, yes=yes)

    def earliest_end() -> datetime:
        return max(datetime.fromisoformat(found["start"]), datetime.now(UTC))

    if end is not None:
        end = with_zone("--end", end, earliest_end)
    elif by is not None:
        end = f"{datetime.fromisoformat(found['end']) + by:%Y-%m-%dT%H:%M:%SZ}"
    _print_one(reservations.change(key, end=end, duration=duration), as_json)


@reservation.command()
@with_service
def delete(
    service: Service,
    key: Key,
    yes: Annotated[
        bool,
        typer.Option("--yes", "-y", help="Do not ask if it is someone else's, and stop the servers that run in it."),
    ] = False,
    as_json: Json = False,
) -> None:
    """Cancel a reservation.

    Servers that run in it are stopped and released, and keep their disks.

    [bold]Examples[/bold]

      jetbridge reservation delete workshop
    """
    from jetbridge.cli.shared.output import note, print_json

    client = service.connect()
    found = client.reservations.show(key)
    names = with_owners(client, {each["id"]: each["name"] for each in found["servers"]})
    running_jobs.announce(own_servers.shown(client, [each["id"] for each in found["servers"]]))
    if names and not yes:
        raise CliError(f"cancelling reservation {key} stops its servers ({names}): add --yes to confirm", USAGE)
    _require_consent(client, found, [], yes=yes)
    client.reservations.delete(found["id"])
    if as_json:
        print_json({"id": found["id"], "stopping": found["servers"]})
    elif found["status"] in _OVER:
        note(f"reservation {key} has already ended")
    else:
        note(f"cancelled reservation {key}" + (f"; stopping {names}" if names else ""))


def _owner(client: Client, view: ReservationView) -> str:
    """Return the owner's name, which only the list has, or else the ID."""
    with suppress(CliError):
        for each in client.reservations.list(ended=view["status"] in _OVER)["reservations"]:
            if each["id"] == view["id"]:
                return each["user"]
    return view["user_id"]


def _is_own(client: Client, view: ReservationView) -> bool:
    with suppress(CliError):  # the access rules of a Keystone credential may forbid this request
        return view["user_id"] == client.console.session()["user_id"]
    return False


def _require_consent(client: Client, view: ReservationView, servers: list[str], *, yes: bool) -> None:
    """Name the other people who own the reservation or these servers, and ask once."""
    from jetbridge.cli.shared.output import cell, note

    if view["status"] in _OVER or _is_own(client, view):
        own_servers.require_consent(client, servers, yes=yes, job_effect=_AT_THE_END)
        return
    owner = cell(_owner(client, view))
    note(f"reservation {cell(view['name'] or view['id'])} belongs to {owner}")
    affected = own_servers.shown(client, servers)
    own_servers.require_consent(client, servers, yes=True, job_effect=_AT_THE_END)
    if not yes:
        own_servers.ask_to_continue(client, f"{owner}'s reservation", affected)


def _start(text: str) -> str:
    """Turn a delay into a time. The API reads any other time, by its own clock."""
    from jetbridge.model.time_limit import DURATION_SYNTAX, parse_duration

    text = text.strip()
    if text.lower() == "now" or (text[:1].isdigit() and parse_duration(text) is None):
        return with_zone("--start", text, lambda: datetime.now(UTC) - _JUST_NOW)
    if not text.startswith("+"):
        raise CliError(
            f"invalid --start {text!r}: write now, a delay such as +2h, or a time such as 2026-01-31T09:00+01:00", USAGE
        )
    if (seconds := parse_duration(text[1:])) is None:
        raise CliError(f"invalid --start {text!r}: after the plus sign, write {DURATION_SYNTAX}", USAGE)
    return (datetime.now(UTC) + timedelta(seconds=seconds)).isoformat()


def _delta(option: str, text: str) -> timedelta:
    from jetbridge.model.time_limit import DURATION_SYNTAX, parse_duration

    if (seconds := parse_duration(text.strip().removeprefix("+"))) is None:
        raise CliError(f"invalid {option} {text!r}: write {DURATION_SYNTAX}", USAGE)
    return timedelta(seconds=seconds)


def _status(view: ReservationView) -> str:
    return f"{view['status']}{', at risk' if view['at_risk'] else ''}"


def _print_one(view: ReservationView, as_json: bool, *, owner: str | None = None) -> None:
    from jetbridge.cli.shared.output import print_json, print_table

    if as_json:
        print_json(view)
        return
    fields: dict[str, object] = {"id": view["id"], "name": view["name"] or None}
    if server := view["server"]:
        fields["for server"] = server["name"]
    fields.update(flavor=view["flavor"]["name"], count=view["count"])
    fields.update(start=table_time(view["start"], exact=True), end=table_time(view["end"], exact=True))
    if view["ready"] != view["start"]:
        fields["ready"] = table_time(view["ready"], exact=True)
    if view["stop"] != view["end"]:
        fields["stop"] = table_time(view["stop"], exact=True)
    fields["status"] = _status(view)
    fields["servers"] = ", ".join(each["name"] for each in view["servers"]) or None
    if view["carrying_on"]:
        fields["carrying on"] = ", ".join(each["name"] for each in view["carrying_on"])
    if "hosts" in view:
        fields["hosts"] = ", ".join(dict.fromkeys(view["hosts"]))
    if owner:
        fields["owner"] = owner
    print_table(("FIELD", "VALUE"), fields.items(), empty="")
    _warn_at_risk([view])


def _warn_at_risk(views: Sequence[ReservationView]) -> None:
    from jetbridge.cli.shared.output import warn

    for view in views:
        if view["at_risk"]:
            warn(
                f"reservation {view['name'] or view['id']} is at risk: no host has room for {view['missing']} of its"
                f" {view['count']} servers from {local_time(view['start'])}: {view['risk']}."
                " An admin finds the cause with `jetbridge audit`, `jetbridge devices health` and `jetbridge hosts`."
            )
