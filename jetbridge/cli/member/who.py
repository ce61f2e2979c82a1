"""jetbridge who."""

from __future__ import annotations

from typing import TYPE_CHECKING

from jetbridge.cli.shared.options import Json
from jetbridge.cli.shared.service import Service, with_service
from jetbridge.cli.shared.times import table_time

if TYPE_CHECKING:
    from jetbridge.views.holders import HolderState, HolderView

COLUMNS = ("GPU", "COUNT", "STATE", "OWNER", "PROJECT", "NAME", "UNTIL")
_NO_TIME: dict[HolderState, str] = {
    "held": "no time limit",
    "borrowed": "others need it",
    "waiting": "unknown",
    "offline": "its host is back",
    "lost": "it is repaired",
}


@with_service
def who(service: Service, as_json: Json = False) -> None:
    """Show who has the GPUs and until when, and who waits.

    NAME is the server, or a reservation whose GPUs are unused. For a waiting
    request, STATE has its position, and UNTIL its expected start.

    Other projects are only counted, with their earliest time, unless an admin
    has run `jetbridge allow names`.

    [bold]Examples[/bold]

      jetbridge who

      jetbridge who --json
    """
    from jetbridge.cli.shared.output import note, print_json, print_table

    reply = service.connect().queue.holders()
    if as_json:
        print_json(reply["holders"])
        return
    print_table(COLUMNS, map(_row, reply["holders"]), empty="no GPU is in service", optional=("PROJECT",))
    if reply["hides_names"]:
        note("other projects are only counted. An admin can show their names: `jetbridge allow names`")


def _row(holder: HolderView) -> tuple[object, ...]:
    state, position = holder["state"], holder["position"]
    return (
        holder["model"],
        holder["count"],
        f"{state} ({position})" if position else state,
        holder["user"],
        holder["project"] or (None if state == "free" else "(others)"),
        holder["name"] or None,
        _until(holder),
    )


def _until(holder: HolderView) -> str | None:
    """A waiting row's time is a start among ends, so it says that."""
    time = table_time(holder["until"])
    if time and holder["state"] == "waiting":
        return f"starts {time}"
    return time or _NO_TIME.get(holder["state"])
