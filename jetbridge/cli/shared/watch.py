"""Follows a server through the queue, its operation and its guest's boot, and reports the progress on stderr."""

from __future__ import annotations

import time
from collections.abc import Iterator
from contextlib import suppress
from typing import TYPE_CHECKING, Any

import typer

from jetbridge.cli.shared import own_servers
from jetbridge.cli.shared.failures import UNREACHABLE, CliError
from jetbridge.cli.shared.output import cell, warn
from jetbridge.cli.shared.sentences import said

if TYPE_CHECKING:
    from jetbridge.client.api import Client

FIRST_PAUSE, LONGEST_PAUSE = 0.1, 5.0
PATIENCE_SECONDS = 3.0
OUTAGE_SECONDS = 600.0
"""How long the service may be unreachable. A wait of days must outlast a restart, or a laptop's change of network."""
SSH_SECONDS = 600.0
REPORT_SECONDS = 90.0
"""A guest whose SSH has answered for this long without a first report will send none."""
MOVING = ("waiting", "running")
"""The values of a server's ``copy`` while its disks go to another host."""


class NoTunnel(CliError):
    """The server has no port that a tunnel could use, or the user may open none."""


def tell(text: str) -> None:
    typer.echo(cell(text), err=True)


def views(client: Client, uuid: str) -> Iterator[Any]:
    """Yield the server's view for ever. The pauses grow with the time that has passed."""
    began, unreachable_since = time.monotonic(), None
    while True:
        try:
            server = own_servers.show(client, uuid)
        except CliError as error:
            if error.code != UNREACHABLE:
                raise
            if unreachable_since is None:
                unreachable_since = time.monotonic()
                warn("the service does not answer. Your request stays, and this command keeps trying")
            elif time.monotonic() - unreachable_since > OUTAGE_SECONDS:
                raise
        else:
            unreachable_since = None
            yield server
        time.sleep(min(max((time.monotonic() - began) / 10, FIRST_PAUSE), LONGEST_PAUSE))


def queue_entry(client: Client, uuid: str) -> Any:
    """Return the server's request in the queue, or None."""
    return next((each for each in client.get("/jetbridge/v1/queue")["queue"] if each["server_id"] == uuid), None)


def is_waiting(server: Any) -> bool:
    return str((server.get("sentence") or {}).get("code")).startswith("waiting.")


def until_settled(client: Client, uuid: str, patience: str) -> Any:
    """Return the server's view once its operation has ended. ``patience`` is shown if that takes a while."""
    polled, began = views(client, uuid), time.monotonic()
    told_place, told_patience = None, False
    while (server := next(polled))["task_state"] is not None:
        if server.get("copy") in MOVING:
            _follow_copy(polled, server)
        elif is_waiting(server) and (place := _place(server["sentence"])) != told_place:
            told_place = place
            tell(said(server["sentence"], advice=False))
        if not told_patience and (told_place or time.monotonic() - began > PATIENCE_SECONDS):
            told_patience = True
            tell(patience)
    return server


def _place(sentence: Any) -> tuple[Any, ...]:
    """The expected start is left out, because it can move with every forecast."""
    return sentence["code"], sentence["fields"].get("position")


def _follow_copy(polled: Iterator[Any], server: Any) -> None:
    """Show the progress of a start that moves its server, until the copy has ended."""
    from jetbridge.cli.shared.transfer import bar

    cancel = f"jetbridge queue --cancel {server['id']}"
    tell(f"The server is moving to a host with free devices. Ctrl-C does not stop it; `{cancel}` does.")
    with bar("Copying its disks", 100) as advance:
        while (server := next(polled))["copy"] in MOVING:
            advance(server["progress"])


def until_reported(client: Client, uuid: str) -> Any:
    """Return the server's view once its guest has booted and run its recipes, or turns out to report nothing."""
    polled, told = views(client, uuid), None
    answered_at = None
    while (readiness := (server := next(polled))["readiness"])["state"] in ("starting", "installing"):
        if readiness["message"] != told:
            told = readiness["message"]
            tell(told)
        elif readiness["code"] == "booting" and answered_at is None:
            with suppress(NoTunnel):
                answered_at = None if _ssh_problem(client, uuid) else time.monotonic()
        elif readiness["code"] == "booting" and answered_at and time.monotonic() - answered_at > REPORT_SECONDS:
            break
    return server


def until_ssh_answers(client: Client, uuid: str, seconds: float, *, only_while_booting: bool = False) -> str | None:
    """Wait for the guest's SSH server. Return None when it answers, or else the reason why it does not."""
    polled, began, told = views(client, uuid), time.monotonic(), False
    while problem := _ssh_problem(client, uuid):
        server = next(polled)
        has_booted = only_while_booting and server["readiness"]["state"] != "starting"
        if has_booted or server["vm_state"] != "active" or time.monotonic() - began >= seconds:
            return problem
        if not told:
            told = True
            tell("Waiting for the server's SSH to answer.")
    return None


def _ssh_problem(client: Client, uuid: str) -> str | None:
    """Read the greeting on port 22. Raises ``NoTunnel``."""
    import asyncio

    from jetbridge.client.tunnel import Tunnel, read_greeting

    try:
        tunnel = Tunnel(client, uuid, 22)
    except CliError as error:
        raise NoTunnel(error.message, error.code) from None
    try:
        return None if asyncio.run(read_greeting(tunnel)).startswith(b"SSH-") else "Port 22 does not speak SSH."
    except CliError as error:
        return error.message
