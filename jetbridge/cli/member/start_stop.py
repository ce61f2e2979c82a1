"""jetbridge stop, release, start and unshelve: give back a server's GPUs, and claim them again."""

from __future__ import annotations

import sys
import time
from contextlib import suppress
from typing import TYPE_CHECKING, Annotated, Any

import typer

from jetbridge.cli.member.servers import Server
from jetbridge.cli.shared import own_servers, watch
from jetbridge.cli.shared.failures import CliError
from jetbridge.cli.shared.options import Json
from jetbridge.cli.shared.output import cell, note, print_json, warn
from jetbridge.cli.shared.prompts import agrees
from jetbridge.cli.shared.sentences import failure, local_time, said, text_of
from jetbridge.cli.shared.service import Service, with_service

if TYPE_CHECKING:
    from jetbridge.client.api import Client

SHELVED = "shelved_offloaded"
MOVE_EVENT = "compute_move_disks"
"""As in ``model.workflow``, which is too slow to import for a command."""
_PAGES_AND_EVENTS = {"OpenStack-API-Version": "compute 2.58"}
"""Earlier microversions list all actions of a server, and those before 2.51 show a member no events."""

NoWait = Annotated[bool, typer.Option("--no-wait", help="Return as soon as the request is accepted.")]
Queue = Annotated[
    str | None,
    typer.Option(
        metavar="DURATION", help="If the GPU is busy, wait in the queue this long, such as 2h. 0 fails at once."
    ),
]


@with_service
def stop(service: Service, name: own_servers.Name, as_json: Json = False) -> None:
    """Shut a server down and give back its GPU.

    Its files stay, and `jetbridge start` brings it back. Programs that run in
    it are ended. If the server waits for a start, it leaves the queue.

    [bold]Examples[/bold]

      jetbridge stop train
    """

    client = service.connect()
    server = _out_of_the_queue(client, own_servers.find(client, name), name)
    uuid, gpus = server["id"], own_servers.gpus_of(server)
    held = cell(gpus) or "CPUs and memory"
    reserved_until = client.get(f"/jetbridge/v1/servers/{uuid}/deadline")["reservation_end"]
    if server["vm_state"] not in ("stopped", SHELVED):
        patience = (
            "The server is shutting down. If you press Ctrl-C, repeat this command to be sure that its GPU is free."
        )
        server = run_action(client, uuid, {"os-stop": None}, None, patience=patience)
    elif not _holds_resources(server):
        held = ""
    if _holds_resources(server):
        try:
            server = run_action(client, uuid, {"jetbridge:release": None}, None)
        except CliError as error:
            warn(f"the server still holds its {held}, so others cannot use that: {text_of(error)}")
    if as_json:
        print_json(server)
        return
    if _holds_resources(server):
        result = "is stopped"
    else:
        result = f"is stopped, and has given back its {held}" if held else "is stopped, and holds no GPU"
    typer.echo(f"Server {cell(server['name'])} {result}.")
    typer.echo(f"Its files stay. `{own_servers.command_for('start', name)}` brings it back.")
    if reserved_until:
        note(f"its reservation keeps that place for your project until {local_time(reserved_until)}")


def _holds_resources(server: Any) -> bool:
    return bool(server["vm_state"] != SHELVED and server["footprint"] != "disks_only")


def _out_of_the_queue(client: Client, server: Any, key: str) -> Any:
    """Cancel the server's waiting start, and return its view when no request is under way."""
    polled, began = watch.views(client, server["id"]), time.monotonic()
    told = False
    while server["task_state"] is not None:
        entry = watch.queue_entry(client, server["id"])
        if entry and server["vm_state"] == "building":
            raise CliError(
                f"server {cell(server['name'])} waits for its first start, and holds no GPU yet."
                f" `{own_servers.command_for('delete', key)}` takes it out of the queue"
            )
        if entry and entry["cancellable"]:
            client.send("DELETE", f"/jetbridge/v1/queue/{server['id']}", {})
            watch.tell("The server has left the queue.")
            return watch.until_settled(client, server["id"], "Its start is being cancelled.")
        if not told and time.monotonic() - began > watch.PATIENCE_SECONDS:
            told = True
            watch.tell("The server is busy with an earlier request, and is stopped after that.")
        server = next(polled)
    return server


@with_service
def release(service: Service, server: Server, no_wait: NoWait = False, as_json: Json = False) -> None:
    """Give back the GPUs, CPUs and memory of a stopped server.

    It keeps its disks, addresses, TPM and passed drives. The next start claims
    equivalent devices. A flavor with jetbridge:release_on_stop=true does this
    at every stop, and `jetbridge stop` does it with any flavor.

    [bold]Examples[/bold]

      jetbridge release train
    """

    client = service.connect()
    key = own_servers.preferring_own(client, server)
    run_action(client, key, {"jetbridge:release": None}, "is released", wait=not no_wait, as_json=as_json)


@with_service
def start(
    service: Service,
    server: Server,
    without_gpus: Annotated[
        bool, typer.Option("--without-gpus", help="Start without a GPU, to fetch files while it is busy.")
    ] = False,
    stay: Annotated[bool, typer.Option("--stay", help="Start only on the server's own host.")] = False,
    no_wait: NoWait = False,
    as_json: Json = False,
    queue: Queue = None,
) -> None:
    """Start a stopped or failed server, with its files.

    If its GPU is busy, you are asked whether to join the queue. Without a
    terminal the start is refused, unless you add --queue or an admin has made
    waiting the default. `jetbridge stop` leaves the queue.

    To start with another GPU, first run `jetbridge change-flavor`.

    Without its GPUs, a server can copy files while another one has the card.
    After the next stop, a normal start claims the GPUs again.

    If its own host has no room, the server moves to another one with its
    disks, unless you add --stay or it has the property jetbridge:stay_on_host=true.

    [bold]Examples[/bold]

      jetbridge start train

      jetbridge start train --queue 2d

      jetbridge start train --without-gpus
    """

    client = service.connect()
    key = own_servers.preferring_own(client, server)

    def attempt(wait: str | None) -> Any:
        found = own_servers.show(client, key)
        action = _start_action(found, without_gpus=without_gpus, stay=stay, queue=wait)
        if found["vm_state"] == "error" and "reboot" not in action:
            run_action(client, found["id"], {"os-stop": None}, None)
        return run_action(client, found["id"], action, "runs", wait=not no_wait, as_json=as_json)

    try:
        started = attempt(queue)
    except CliError as error:
        if queue is not None or not (longest := _offer_queue(client, error.sentence)):
            raise
        started = attempt(longest)
    if not no_wait and not as_json:
        watch.tell(f"Log in with `{own_servers.command_for('ssh', server)}`.")
        with suppress(CliError):  # the start has succeeded, whatever an application credential may read
            if remark := own_servers.deadline_remark(client, started["id"]):
                watch.tell(remark)


def _offer_queue(client: Client, sentence: Any) -> str | None:
    """Return the wait to ask for, if the refused start could wait and the user at a terminal agrees."""
    if not sentence or sentence["remedy"] != "queue" or not sys.stdin.isatty():
        return None
    if advice := own_servers.holders_advice(client, sentence):
        watch.tell(advice)
    if not agrees(f"{said(sentence, advice=False)} Join the queue?"):
        raise CliError("the server stays stopped. `jetbridge start --help` says how to start it without this GPU")
    return str(sentence["fields"]["wait"])


def _start_action(server: Any, *, without_gpus: bool, stay: bool, queue: str | None) -> dict[str, Any]:
    if server["vm_state"] == SHELVED and not without_gpus and not stay:
        return {"jetbridge:unshelve": {"wait": queue}}
    if queue is not None:
        return {"jetbridge:start": {"without_gpus": without_gpus, "stay": stay, "wait": queue}}
    if stay:
        return {"jetbridge:startOnHost": {"without_gpus": without_gpus}}
    if without_gpus:
        return {"jetbridge:startWithoutGpus": None}
    # A hard reboot keeps the GPUs, which a stop may release. A guest that still runs would lose data by it.
    if server["vm_state"] == "error" and server["power_state"] != "RUNNING":
        return {"reboot": {"type": "HARD"}}
    return {"os-start": None}


@with_service
def unshelve(
    service: Service, server: Server, queue: Queue = None, no_wait: NoWait = False, as_json: Json = False
) -> None:
    """Start a shelved server. Unlike `openstack server unshelve`, this can ask to wait for devices.

    [bold]Examples[/bold]

      jetbridge unshelve train --queue 2d --no-wait
    """

    client, action = service.connect(), {"jetbridge:unshelve": {"wait": queue}}
    run_action(client, own_servers.preferring_own(client, server), action, "runs", wait=not no_wait, as_json=as_json)


def run_action(
    client: Client,
    key: str,
    action: dict[str, Any],
    result: str | None,
    *,
    wait: bool = True,
    as_json: bool = False,
    patience: str = "Still waiting. Ctrl-C does not cancel the request; `jetbridge list` shows its state.",
) -> Any:
    """Send ``action`` to the server whose name or id is ``key``, and return its view.

    ``result`` completes the message "Server NAME ...". ``patience`` is shown if that takes a while.
    """
    before = own_servers.show(client, key)
    uuid = before["id"]
    path = f"/compute/v2.1/servers/{uuid}"
    history = f"{path}/os-instance-actions"
    client.post(f"{path}/action", action)
    (newest,) = client.send("GET", history, {"limit": "1"}, None, _PAGES_AND_EVENTS)["instanceActions"]
    try:
        server = watch.until_settled(client, uuid, patience) if wait else own_servers.show(client, uuid)
    except KeyboardInterrupt:
        typer.echo("\nThe request stays, and keeps any place in the queue. `jetbridge list` shows its state.", err=True)
        raise
    outcome = client.send("GET", f"{history}/{newest['request_id']}", {}, None, _PAGES_AND_EVENTS)["instanceAction"]
    if error := failure(outcome):
        raise error
    if message := outcome["message"]:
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
    return server
