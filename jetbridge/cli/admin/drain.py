"""jetbridge hosts drain: start, watch and cancel the drain of a host."""

from __future__ import annotations

import signal
import sys
import time
from collections.abc import Iterator, Mapping, Sequence
from contextlib import contextmanager
from typing import Annotated, Any

import typer

from jetbridge.cli.shared import completion
from jetbridge.cli.shared.failures import FAILURE, NOT_FOUND, USAGE, CliError
from jetbridge.cli.shared.options import Json
from jetbridge.cli.shared.output import cell, note, print_json, print_table, warn
from jetbridge.cli.shared.progress import POLL_SECONDS, progress_bar
from jetbridge.cli.shared.service import Service, with_service
from jetbridge.client.api import Client
from jetbridge.client.session import segment
from jetbridge.reasons import counted

UNDER_WAY = ("waiting", "moving", "confirming")
NOUNS = ("server", "volume")


@with_service
def drain(
    service: Service,
    host: Annotated[str, typer.Argument(help="The host to empty.", autocompletion=completion.hosts)],
    dry_run: Annotated[bool, typer.Option("--dry-run", help="Show the plan and change nothing.")] = False,
    yes: Annotated[bool, typer.Option("--yes", "-y", help="Do not ask on a terminal before moving servers.")] = False,
    reason: Annotated[str | None, typer.Option(help="Why the host is disabled. `jetbridge hosts` shows it.")] = None,
    no_wait: Annotated[bool, typer.Option("--no-wait", help="Return when the drain has started.")] = False,
    status: Annotated[bool, typer.Option("--status", help="Show the host's latest drain.")] = False,
    cancel: Annotated[bool, typer.Option("--cancel", help="Stop the drain after its current move.")] = False,
    as_json: Json = False,
) -> None:
    """Disable a host and move its servers and volumes to other hosts, one at a time.

    Running servers restart. Each move is confirmed, which deletes the old
    copy of the disk. Whatever cannot move stays as it is, and the exit
    code is then 1. The command can be repeated.

    The service runs the drain, so it continues if this command is killed.
    Repeat the command to watch it again. Ctrl-C stops the drain after its
    current move.

    [bold]Examples[/bold]

      jetbridge hosts drain gpu001 --dry-run

      jetbridge hosts drain gpu001 --reason 'replace a GPU'

      jetbridge hosts drain gpu001 --status
    """
    if dry_run + no_wait + status + cancel > 1 or (reason and (status or cancel)):
        raise CliError(
            "give only one of --dry-run, --no-wait, --status and --cancel; the last two take no --reason", USAGE
        )
    client, path = service.connect(), f"/jetbridge/v1/hosts/{segment(host)}/drain"
    if status or cancel:
        _print_drain(host, client.send("DELETE" if cancel else "GET", path, {})["drain"], as_json)
        return
    if dry_run:
        result = {**_show_plan(client, path, as_json), "host": host}
        left = {noun: [each for each in result.get(f"{noun}s", ()) if not each["destination"]] for noun in NOUNS}
    else:
        result = client.get(path)["drain"]
        already_running = result is not None and result["running"]
        if already_running:
            note(f"{host} is already being drained" + (", so --reason is not applied" if reason else ""))
        servers = [] if already_running else _show_plan(client, path, as_json)["servers"]
        if sys.stdin.isatty() and not yes and not already_running:
            restarts = counted(sum(server["restarts"] for server in servers), "server")
            typer.confirm(f"Disable {host} and restart {restarts}?", abort=True, err=True)
        with _cancel_on_interrupt(client, path, host):
            if not already_running:
                result = _start(client, path, servers, reason)
                note(f"{host} is disabled. To undo: openstack compute service set --enable {host} nova-compute")
            if no_wait:
                _print_drain(host, result, as_json)
                return
            result = _watch(client, path, result)
        plan = client.get(f"{path}-plan")  # includes what arrived after the first plan
        left = {noun: plan.get(f"{noun}s", ()) for noun in NOUNS}
    if as_json:
        print_json(
            {**result, "dry_run": dry_run, "remaining": len(left["server"]), "remaining_volumes": len(left["volume"])}
        )
    if remaining := " and ".join(counted(len(items), noun) for noun, items in left.items() if items):
        problem = "cannot leave" if dry_run else "did not leave"
        fix = "The drain was cancelled" if result.get("cancelled") else "Fix the causes and repeat the command"
        raise CliError(f"{remaining} {problem} {host}. {fix}", FAILURE)
    if not dry_run and not as_json:
        print(f"{host} is empty")


@contextmanager
def _cancel_on_interrupt(client: Client, path: str, host: str) -> Iterator[None]:
    try:
        yield
    except KeyboardInterrupt:
        client.send("DELETE", path, {})
        note(f"the drain stops after its current move. See: jetbridge hosts drain {host} --status")
        raise


def _start(client: Client, path: str, servers: Sequence[Mapping[str, Any]], reason: str | None) -> Any:
    """Start the drain. Ctrl-C is delayed until then, because an earlier cancellation would find nothing to cancel."""
    moves = {server["id"]: server["destination"] for server in servers if server["destination"]}
    signal.pthread_sigmask(signal.SIG_BLOCK, {signal.SIGINT})
    try:
        return client.post(path, {"reason": reason, "moves": moves})["drain"]
    finally:
        signal.pthread_sigmask(signal.SIG_UNBLOCK, {signal.SIGINT})


def _watch(client: Client, path: str, drain: Any) -> Any:
    """Print the progress and the result of each move. Return the drain when it has ended."""

    def poll() -> Any:
        time.sleep(POLL_SECONDS)
        try:
            latest = client.get(path)["drain"]
        except CliError as error:
            raise CliError(
                f"{error.message}. The drain is not cancelled. Repeat the command to watch it", error.code
            ) from None
        if latest["id"] != drain["id"]:
            raise CliError("the drain has ended and another has started. Repeat the command to watch that one")
        return latest

    movable = [index for index, server in enumerate(_moves(drain)) if server["destination"]]
    for number, index in enumerate(movable, 1):
        server, reason = _moves(drain)[index], None
        label = f"[{number}/{len(movable)}] {cell(server['name'])}"
        if server["state"] in UNDER_WAY:
            with progress_bar(f"{label}: moving to {server['destination']}") as show:
                while server["state"] in UNDER_WAY:
                    show(server["progress"])
                    if server["reason"] not in (None, reason):
                        warn(reason := server["reason"])
                    drain = poll()
                    server = _moves(drain)[index]
        print(f"{label}: {_outcome(server)}", file=sys.stderr)
    while drain["running"]:
        drain = poll()
    return drain


def _moves(drain: Mapping[str, Any]) -> list[Any]:
    return [*drain["servers"], *drain.get("volumes", ())]


def _outcome(server: Mapping[str, Any]) -> str:
    state = "done" if server["moved"] else str(server["state"])
    return f"{state}: {cell(server['reason'])}" if server["reason"] else state


def _print_drain(host: str, drain: Mapping[str, Any] | None, as_json: bool) -> None:
    if drain is None:
        raise CliError(f"no drain of {host} is recorded", NOT_FOUND)
    if as_json:
        print_json(drain)
        return
    running_text, ended_text = (
        ("stops after its current move", "was cancelled") if drain["cancelled"] else ("is running", "has ended")
    )
    print(f"the drain of {host} {running_text if drain['running'] else ended_text}")
    rows = [(server["name"], server["destination"], _outcome(server)) for server in drain["servers"]]
    print_table(("SERVER", "DESTINATION", "STATE"), rows, empty=f"{host} had no servers")
    if rows := [(each["name"], each["destination"], _outcome(each)) for each in drain.get("volumes", ())]:
        print()
        print_table(("VOLUME", "DESTINATION", "STATE"), rows, empty="")


def _show_plan(client: Client, path: str, as_json: bool) -> dict[str, Any]:
    def action(server: Mapping[str, Any]) -> str:
        if server["destination"] is None:
            return f"cannot move: {server['reason']}"
        if server.get("is_starting"):
            return f"moves to {server['destination']}, and its start goes on"
        return (
            f"restarts on {server['destination']}"
            if server["restarts"]
            else f"moves to {server['destination']}, stays off"
        )

    plan = client.get(f"{path}-plan")
    if not as_json:
        rows = [(server["name"], server["status"], server["flavor"], action(server)) for server in plan["servers"]]
        print_table(("SERVER", "STATUS", "FLAVOR", "PLAN"), rows, empty=f"{plan['host']} has no servers")
        if volumes := plan.get("volumes"):
            print()
            print_table(("VOLUME", "KIND", "SIZE", "PLAN"), [_volume_row(each) for each in volumes], empty="")
        sys.stdout.flush()
    return dict(plan)


def _volume_row(volume: Mapping[str, Any]) -> tuple[str, ...]:
    action = f"moves to {volume['destination']}" if volume["destination"] else f"cannot move: {volume['reason']}"
    return volume["name"], volume["kind"], f"{volume['size']} GiB", action
