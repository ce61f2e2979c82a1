"""jetbridge usage."""

from __future__ import annotations

import sys
from collections import defaultdict
from datetime import datetime, timedelta
from typing import TYPE_CHECKING, Annotated

import typer

from jetbridge.cli.shared.failures import USAGE, CliError
from jetbridge.cli.shared.options import Json
from jetbridge.cli.shared.service import Service, with_service
from jetbridge.cli.shared.times import local_time
from jetbridge.cli.shared.typed_times import TIME_HELP, with_zone

if TYPE_CHECKING:
    from jetbridge.views.usage import UsageReport, UsageRow

_DEVICES = {
    "gpu": ("GPU", "GPU-hours"),
    "drive": ("drive", "hours of drives"),
    "port": ("network device", "hours of network devices"),
    "other": ("other device", "hours of other devices"),
}
"""Each category's device and unit."""


@with_service
def usage(
    service: Service,
    start: Annotated[
        str | None, typer.Option(help=f"A date or time, {TIME_HELP} Default: the start of this month.")
    ] = None,
    end: Annotated[str | None, typer.Option(help="Like --start, and exclusive. Default: now.")] = None,
    month: Annotated[str | None, typer.Option(help="One calendar month in UTC, such as 2026-03.")] = None,
    by: Annotated[str, typer.Option(help="Any of project, user, model, class, server, day.")] = "project,user,model",
    project: Annotated[str | None, typer.Option(help="Only this project, by name or id.")] = None,
    category: Annotated[
        str, typer.Option(help="The devices to count: gpu, drive, port, or other, such as FPGAs.")
    ] = "gpu",
    as_csv: Annotated[bool, typer.Option("--csv", help="Print CSV.")] = False,
    as_json: Json = False,
) -> None:
    """Show GPU-hours for a period.

    A GPU or vGPU counts while a server holds it, also if the server is stopped
    or has since been deleted. Its audio and USB functions and NVSwitches come
    with it. Admins see all projects, and members their own.

    MEASURED are the hours for which the server's GPU load is known, and BUSY
    those of them in which its GPUs worked. Hours that were reserved and not used
    follow the total, and are not part of it. They count in the queue.

    [bold]Examples[/bold]

      jetbridge usage --by project

      jetbridge usage --month 2026-03 --csv > march.csv
    """
    from jetbridge.cli.shared.output import note, print_json
    from jetbridge.formats.usage_csv import usage_csv

    if as_csv and as_json:
        raise CliError("give either --csv or --json", USAGE)
    if month is not None:
        if start or end:
            raise CliError("give either --month, or --start and --end", USAGE)
        start, end = _month(month)
    else:
        start = start and with_zone("--start", start)
        end = end and with_zone("--end", end)
    client = service.connect()
    report = client.usage.report(start=start, end=end, by=by, project=project, category=category)
    if as_json:
        print_json(report)
    elif as_csv:
        sys.stdout.write(usage_csv(report))
    else:
        _print_report(report)
    if not as_json:
        for name, hours in report["other_categories"].items():
            note(f"not included: {hours:.2f} {_DEVICES[name][1]}. Show them with --category {name}")


def _print_report(report: UsageReport) -> None:
    from jetbridge.cli.shared.output import note, print_table

    device, unit = _DEVICES[report["category"]]
    period = f"from {local_time(report['start'])} to {local_time(report['end'])}"
    rows = [(*(row[name] for name in report["by"]), *_hours(row)) for row in report["rows"]]
    heading = "GPU-HOURS" if report["category"] == "gpu" else "HOURS"
    print_table(
        [*map(str.upper, report["by"]), heading, "BUSY", "MEASURED"], rows, empty=f"no {device} was held {period}"
    )
    if rows:
        note(f"{report['total_hours']:.2f} {unit} {period}")
    _note_unused(report, unit)


def _note_unused(report: UsageReport, unit: str) -> None:
    from jetbridge.cli.shared.output import cell, note

    hours: dict[tuple[str, str], float] = defaultdict(float)
    for each in report["unused_reservations"]:
        hours[each["project"], each["user"]] += each["device_hours"]
    for (project, user), total in sorted(hours.items()):
        note(f"reserved and not used by {cell(user)} of {cell(project)}: {total:.2f} {unit}")


def _hours(row: UsageRow) -> list[str | None]:
    figures = row["device_hours"], row["busy_hours"], row["measured_hours"]
    return [None if hours is None else f"{hours:.2f}" for hours in figures]


def _month(text: str) -> tuple[str, str]:
    try:
        first = datetime.strptime(text, "%Y-%m")
        return first.isoformat(), (first + timedelta(days=31)).replace(day=1).isoformat()
    except (ValueError, OverflowError):
        raise CliError(f"invalid --month {text!r}: write YYYY-MM, such as 2026-03", USAGE) from None
