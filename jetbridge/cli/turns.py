"""jetbridge release, start and unshelve: free a stopped server's GPUs, and claim them again."""

from __future__ import annotations

import time
from collections.abc import Callable
from functools import partial
from typing import TYPE_CHECKING, Annotated, Any
from urllib.parse import quote

import typer

from jetbridge.cli.failures import CliError
from jetbridge.cli.options import Json, Password, ServiceStateDir, Url, User
from jetbridge.cli.servers import Server

if TYPE_CHECKING:
    from jetbridge.cli.client import Client

POLL_SECONDS = 0.3
MOVING = ("waiting", "running")
"""The values of a server's ``copy`` while its disks go to another host."""

NoWait = Annotated[bool, typer.Option("--no-wait", help="Return as soon as the request is accepted.")]
Queue = Annotated[
    str | None,
    typer.Option(
        metavar="DURATION", help="If the devices are busy, wait in the queue this long, such as 2h. 0 fails at once."
    ),
]


def release(
    server: Server,
    no_wait: NoWait = False,
    as_json: Json = False,
    url: Url = None,
    state_dir: ServiceStateDir = None,
    user: User = None,
    password: Password = None,
) -> None:
    """Give back the GPUs, CPUs and memory of a stopped server.

    It keeps its disks, addresses, TPM and passed drives. The next start claims
    equivalent devices. A flavor with jetbridge:release_on_stop=true does this
    at every stop.

    [bold]Examples[/bold]

      openstack server stop train

      jetbridge release train
    """
    from jetbridge.cli.client import connect

    client = connect(url, state_dir, user, password)
    run_action(client, server, {"jetbridge:release": None}, "is released", wait=not no_wait, as_json=as_json)


def start(
    server: Server,
    without_gpus: Annotated[
        bool, typer.Option("--without-gpus", help="Claim only CPUs and memory. The server must be released.")
    ] = False,
    stay: Annotated[bool, typer.Option("--stay", help="Start only on the server's own host.")] = False,
    no_wait: NoWait = False,
    as_json: Json = False,
    url: Url = None,
    state_dir: ServiceStateDir = None,
    user: User = None,
    password: Password = None,
    queue: Queue = None,
) -> None:
    """Start a stopped server, with or without its GPUs, and wait for the result.

    If its own host has no room, a released server moves to another one with
    its disks. `jetbridge queue --cancel SERVER` cancels that. The property
    jetbridge:stay_on_host=true keeps a server on its host at every start.

    If all GPUs are busy, the start fails, unless --queue or the flavor's
    jetbridge:wait lets it wait for its turn.

    Without its GPUs, a server can copy files while another one has the card.
    After the next stop, a normal start claims the GPUs again.

    [bold]Examples[/bold]

      jetbridge start train

      jetbridge start train --queue 2d --no-wait

      jetbridge start train --without-gpus
    """
    from jetbridge.cli.client import connect

    action: dict[str, Any] = {"jetbridge:startWithoutGpus" if without_gpus else "os-start": None}
    if queue is not None:
        action = {"jetbridge:start": {"without_gpus": without_gpus, "stay": stay, "wait": queue}}
    elif stay:
        action = {"jetbridge:startOnHost": {"without_gpus": without_gpus}}
    run_action(connect(url, state_dir, user, password), server, action, "runs", wait=not no_wait, as_json=as_json)


def unshelve(
    server: Server,
    queue: Queue = None,
    no_wait: NoWait = False,
    as_json: Json = False,
    url: Url = None,
    state_dir: ServiceStateDir = None,
    user: User = None,
    password: Password = None,
) -> None:
    """Start a shelved server. Unlike `openstack server unshelve`, this can ask to wait for devices.

    [bold]Examples[/bold]

      jetbridge unshelve train --queue 2d --no-wait
    """
    from jetbridge.cli.client import connect

    client, action = connect(url, state_dir, user, password), {"jetbridge:unshelve": {"wait": queue}}
    run_action(client, server, action, "runs", wait=not no_wait, as_json=as_json)


def run_action(
    client: Client,
    key: str,
    action: dict[str, Any],
    result: str | None,
    *,
    wait: bool = True,
    as_json: bool = False,
    patience: str = "Still waiting. Ctrl-C does not cancel the request; `jetbridge queue` shows waits.",
) -> None:
    """Send ``action`` to the server whose name or id is ``key``.

    ``result`` completes the message "Server NAME ...". ``patience`` is shown if that takes a while.
    """
    from jetbridge.cli.output import cell, print_json
    from jetbridge.model.workflow import MOVE_EVENT

    def show(key: str) -> Any:
        return client.get(f"/jetbridge/v1/servers/{quote(key, safe='')}")["server"]

    before = show(key)
    uuid = before["id"]
    path = f"/compute/v2.1/servers/{uuid}"
    client.post(f"{path}/action", action)
    request_id = client.get(f"{path}/os-instance-actions")["instanceActions"][0]["request_id"]
    polls = 0
    while (server := show(uuid))["task_state"] is not None and wait:
        if server.get("copy") in MOVING:
            _follow_copy(partial(show, uuid), server)
        elif (polls := polls + 1) == 10:
            typer.echo(patience, err=True)
        time.sleep(POLL_SECONDS)
    with_events = {"OpenStack-API-Version": "compute 2.51"}  # a member sees no events before that version
    outcome = client.send("GET", f"{path}/os-instance-actions/{request_id}", {}, None, with_events)["instanceAction"]
    message = outcome["message"] or ""
    if message.startswith("Error"):
        rest = f" See `jetbridge explain {uuid}`" if message.endswith("...") else ""
        raise CliError(f"server {cell(server['name'])}: {message.removeprefix('Error: ')}{rest}")
    if message:
        typer.echo(cell(message), err=True)
    elif wait and server.get("host") != before.get("host"):
        typer.echo(f"The server moved from host {cell(before['host'])} to {cell(server['host'])}.", err=True)
    elif wait and any(each["event"] == MOVE_EVENT for each in outcome.get("events", ())):
        typer.echo("The server moved to another host.", err=True)
    if as_json:
        print_json(server)
    elif result is not None:
        if server["vm_state"] == "active" and server.get("footprint") == "without_gpus":
            result += " without its GPUs"
        typer.echo(f"Server {cell(server['name'])} {result}." if wait else "The request is accepted.")


def _follow_copy(show: Callable[[], Any], server: Any) -> None:
    """Show the progress of a start that moves its server, until the copy has ended."""
    from jetbridge.cli.transfer import bar

    cancel = f"jetbridge queue --cancel {server['id']}"
    typer.echo(f"The server is moving to a host with free devices. Ctrl-C does not stop it; `{cancel}` does.", err=True)
    with bar("Copying its disks", 100) as advance:
        while (server := show())["copy"] in MOVING:
            advance(server["progress"])
            time.sleep(POLL_SECONDS)
