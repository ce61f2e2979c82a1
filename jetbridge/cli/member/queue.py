"""jetbridge queue."""

from __future__ import annotations

from typing import Annotated

import typer

from jetbridge.cli.shared.options import Json
from jetbridge.cli.shared.own_servers import Others, Yes, resolve
from jetbridge.cli.shared.running_jobs import ENDS
from jetbridge.cli.shared.service import Service, with_service
from jetbridge.cli.shared.times import table_time

COLUMNS = ("POSITION", "SERVER", "PROJECT", "ACTION", "FLAVOR", "EXPECTED START", "WAITS UNTIL", "REASON", "OWNER")


@with_service
def queue(
    service: Service,
    cancel: Annotated[
        str | None, typer.Option(metavar="SERVER", help="Cancel this server's request. Name or id.")
    ] = None,
    as_json: Json = False,
    yes: Yes = False,
) -> None:
    """List the requests that wait for a GPU, or cancel one.

    A request waits if it asks to: `jetbridge launch`, `jetbridge start --queue 2h`
    or `openstack server create --hint wait=2h`. With the flavor property
    jetbridge:wait, it waits unasked. The project with the least recent use goes
    first, and within a project the person.

    A start can also be cancelled while it copies its server
    to another host. After a cancel, a stopped or shelved server stays so.
    A new server cannot be used: `jetbridge delete` it. `jetbridge explain SERVER` says
    which servers hold the devices, and whether they are stopped.

    [bold]Examples[/bold]

      jetbridge queue

      jetbridge queue --cancel train
    """
    from jetbridge.cli.shared.output import cell, note, print_json, print_table
    from jetbridge.cli.shared.sentences import while_waiting

    client = service.connect()
    if cancel is not None:
        client.queue.cancel(resolve(client, cancel, Others.CHANGE, yes=yes, job_effect=ENDS._replace(running=None)).id)
        if as_json:
            print_json({"cancelled": cancel})
        else:
            print(f"Server {cancel} no longer waits for devices.")
        return
    reply = client.queue.show()
    found = reply["queue"]
    if as_json:
        print_json(found)
        return
    rows = [
        (
            one["position"],
            one["server_name"],
            one["project_name"],
            f"{one['action']} (preempted)" if one["preempted"] else one["action"],
            one["flavor"],
            table_time(one["expected_start"]) or ("unknown" if one["position"] else "now"),
            table_time(one["expires_at"]),
            f"{one['reason']}; then it moves to another host" if one["position"] and one["moves"] else one["reason"],
            one["user"],
        )
        for one in found
    ]
    scope = " in your project; other projects' requests are not listed" if reply["project_id"] else ""
    optional = ("PROJECT", "REASON", "WAITS UNTIL", "ACTION", "FLAVOR")
    print_table(COLUMNS, rows, empty=f"no request waits for devices{scope}", optional=optional)
    if others := reply["others_waiting"]:
        waiting = "1 request of another project waits" if others == 1 else f"{others} requests of other projects wait"
        note(f"{waiting}: see `jetbridge who`")
    for one in found:
        if one["sentence"]:
            _, sentence = while_waiting(one["sentence"])
            note(f"server {cell(one['server_name'])}: {sentence}")
        if one["expected_start"] and one["expires_at"] and one["expires_at"] < one["expected_start"]:
            note(f"server {cell(one['server_name'])} stops waiting before its turn, unless devices become free early")
