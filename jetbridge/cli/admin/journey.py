"""jetbridge journey: prints the traces of a server's requests."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from typing import TYPE_CHECKING, Annotated

import typer

from jetbridge.cli.shared.options import Json
from jetbridge.cli.shared.own_servers import Others, Server, resolve
from jetbridge.cli.shared.service import Service, with_service
from jetbridge.cli.shared.times import table_time

if TYPE_CHECKING:
    from jetbridge.views.journeys import ServerJourneys


@with_service
def journey(
    service: Service,
    server: Server,
    request: Annotated[
        str | None,
        typer.Option("--request", help="Only this request.", metavar="REQ-ID", show_default="all of the server"),
    ] = None,
    as_json: Json = False,
) -> None:
    r"""Show the traces of a server's requests.

    Each hop is REST (HTTP), CAST (a message without a reply), CALL (a message
    with a reply) or LIBRARY (a hypervisor call). Traces are kept for
    \[jetbridge]keep_days, also for deleted servers.

    [bold]Examples[/bold]

      jetbridge journey my-server

      jetbridge journey my-server --json | jq '.requests[].spans[] | select(.seconds > 1)'
    """
    from jetbridge.cli.shared.failures import NOT_FOUND, CliError
    from jetbridge.cli.shared.output import console, print_json

    client = service.connect()
    result = client.servers.journey(resolve(client, server, Others.READ, deleted_too=True).id)
    if request is not None:
        result["requests"] = [each for each in result["requests"] if each["request_id"] == request]
        if not result["requests"]:
            raise CliError(f"no step of request {request} is known for server {server}", NOT_FOUND)
    if as_json:
        print_json(result)
        return
    from rich.text import Text

    out = console()
    for line in lines(result):
        out.print(Text.assemble(*line))


def lines(result: ServerJourneys) -> Sequence[Sequence[tuple[str, str]]]:
    """Format the traces as lines of (text, style) pairs.

    A span's ``seam`` is the kind of hop, ``what`` its operation, ``at`` its start and ``essentials`` its attributes.
    """
    from jetbridge.cli.shared.output import HOP_STYLES

    shown: list[list[tuple[str, str]]] = [[(f"{result['name']} ({result['server']})", "bold")]]
    if not result["requests"]:
        shown.append(
            [
                (
                    "no journey is stored: its requests are older than [jetbridge]keep_days, or the service was"
                    " killed before it stored them",
                    "",
                )
            ]
        )
    for request in result["requests"]:
        heading = f"{request['request_id']}  {table_time(request['started_at'], exact=True)}  {_ms(request['seconds'])}"
        shown.append([(heading, "dim")])
        hops = [f"{'  ' * span['depth']}{span['from']} -> {span['to']}" for span in request["spans"]]
        width = max(map(len, hops), default=0)
        for hop, span in zip(hops, request["spans"], strict=True):
            shown.append(
                [
                    (f"  {span['at'] * 1000:6.0f} ms  ", "dim"),
                    (f"{span['seam']:<9}", HOP_STYLES.get(span["seam"], "")),
                    (hop.ljust(width) + "  ", ""),
                    (span["what"], "bold"),
                    # A cast's duration is only the time to send it. The next line shows when it took effect.
                    ("" if span["seam"] == "CAST" else f"  {_ms(span['seconds'])}", "dim"),
                    (_attributes(span["essentials"]), "dim"),
                ]
            )
            if span["error"]:
                shown.append([(f"{' ' * 22}{span['error']}", "red")])
    return shown


def _attributes(attributes: Mapping[str, str]) -> str:
    from jetbridge.cli.shared.output import cell

    short = {key: value for key, value in attributes.items() if key != "xml"}
    return f"  {cell(short)}" if short else ""


def _ms(seconds: float) -> str:
    return f"{seconds * 1000:.0f} ms" if seconds < 10 else f"{seconds:.1f} s"
