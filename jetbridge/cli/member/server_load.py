"""jetbridge load."""

from __future__ import annotations

import sys
from collections.abc import Sequence
from datetime import UTC, datetime
from typing import TYPE_CHECKING, Annotated, Literal

import typer

from jetbridge.cli.shared import completion
from jetbridge.cli.shared.failures import USAGE, CliError
from jetbridge.cli.shared.options import Json
from jetbridge.cli.shared.own_servers import Others, Yes, resolve
from jetbridge.cli.shared.service import Service, with_service
from jetbridge.cli.shared.times import local_time

if TYPE_CHECKING:
    from jetbridge.views.load import LoadHistory, ServerLoad
    from jetbridge.views.servers import ServerView

Figure = Literal["gpu", "cpu", "disk", "network"]
FIGURES: tuple[Figure, ...] = ("gpu", "cpu", "disk", "network")


@with_service
def load(
    service: Service,
    server: Annotated[
        str | None,
        typer.Argument(help="Id or name of the server.", metavar="[SERVER]", autocompletion=completion.servers),
    ] = None,
    period: Annotated[str, typer.Option(help="How far to look back, at most 7d.")] = "1d",
    postpone: Annotated[
        str | None, typer.Option(help="Keep the server for this time even if it is idle, at most 7d.")
    ] = None,
    reporter: Annotated[
        bool, typer.Option("--reporter", help="Print the program that reports from the guest.")
    ] = False,
    as_json: Json = False,
    yes: Yes = False,
) -> None:
    """Show a server's GPU, CPU, disk and network load, or postpone its release for being idle.

    GPU figures come from a reporter in the guest, which the flavor key
    jetbridge:report_load turns on. With jetbridge:idle_limit, an idle server
    is warned and then released. --json has the history in steps of ten minutes.

    [bold]Examples[/bold]

      jetbridge load train --period 7d

      jetbridge load train --postpone 8h
    """
    from jetbridge.cli.shared.output import cell, note, print_json, print_table

    if reporter == bool(server) or (reporter and postpone is not None):
        raise CliError("give either SERVER or --reporter. `jetbridge servers` shows the load of all servers", USAGE)
    if not server:
        from jetbridge.virt.in_guest.load_reporter import REPORTER

        print_json({"reporter": REPORTER}) if as_json else sys.stdout.write(REPORTER)
        return
    client = service.connect()
    found: ServerLoad
    if postpone is not None:
        found = client.servers.postpone_idle_release(resolve(client, server, Others.CHANGE, yes=yes).id, postpone)
    else:
        found = history = client.servers.load(resolve(client, server, Others.READ).id, period)
        if not as_json:
            print_table(("LOAD", "NOW", "MEAN", "PEAK"), [_row(name, history) for name in FIGURES], empty="")
            if missing := _why_no_gpu_load(history):
                note(missing)
    if as_json:
        print_json(found)
    elif text := idle_notice(found):
        print(cell(text))


def figure(name: str, value: float | None) -> str | None:
    if value is None:
        return None
    if name in ("gpu", "cpu"):
        return f"{value:.0f}%"
    size, unit = next((each for each in ((1e9, "GB/s"), (1e6, "MB/s")) if value >= each[0]), (1e3, "kB/s"))
    return f"{value / size:.0f}{unit}"


def age(timestamp: str | None) -> str | None:
    """Format the time since then in its largest unit."""
    if timestamp is None:
        return None
    seconds = max((datetime.now(UTC) - datetime.fromisoformat(timestamp).replace(tzinfo=UTC)).total_seconds(), 0)
    size, unit = next((each for each in ((86400, "d"), (3600, "h"), (60, "m")) if seconds >= each[0]), (1, "s"))
    return f"{int(seconds // size)}{unit}"


def idle_notice(server: ServerLoad | ServerView) -> str | None:
    """Say what the idle limit means for the server now."""
    idle, name = server["idle"], server["name"]
    if idle["release_at"]:
        when = f"from {local_time(idle['release_at'])} on" + (
            ", if a waiting request needs its devices" * idle["only_when_needed"]
        )
        keep = f"jetbridge load {server['id']} --postpone 8h"
        return f"Server {name} is idle, and will be shut down and released {when}. Use it, or run `{keep}`."
    if idle["postponed_until"]:
        return f"Server {name} is not released for being idle before {local_time(idle['postponed_until'])}."
    return f"Server {name} has been idle since {local_time(idle['since'])}." if idle["since"] else None


def _row(name: Figure, found: LoadHistory) -> Sequence[str | None]:
    points = [(value, each) for each in found["history"] if (value := each[name]) is not None]
    seconds = sum(each["seconds"] for _, each in points)
    mean = sum(value * each["seconds"] for value, each in points) / seconds if seconds else None
    peaks = [each["gpu_peak"] if name == "gpu" else value for value, each in points]
    peak = max((each for each in peaks if each is not None), default=None)
    now = found["load"][name] if found["load"] else None
    return name, figure(name, now), figure(name, mean), figure(name, peak)


def _why_no_gpu_load(found: ServerLoad) -> str | None:
    if not found["reporter"]:
        return (
            "the server did not get jetbridge:report_load=true from its flavor, so its GPU load is unknown."
            " See docs/how-to/idle-gpus.md"
        )
    if not found["load"]:
        return "there are no current figures: the server is not running, has just started, or its host does not report"
    if found["load"]["gpu"] is None:
        return f"the guest reports no GPU load. `jetbridge explain {found['id']}` says whether its GPUs work"
    return None
