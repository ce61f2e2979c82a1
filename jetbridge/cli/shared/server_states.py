"""Asks the API for the state of servers that a command knows only by their IDs."""

from __future__ import annotations

from contextlib import suppress
from typing import TYPE_CHECKING

from jetbridge.cli.shared.failures import CliError

if TYPE_CHECKING:
    from jetbridge.client.api import Client


def shown_state(client: Client, uuid: str, otherwise: str) -> str:
    """Return a server's state, or ``otherwise`` if the server cannot be read."""
    with suppress(CliError):
        return client.servers.show(uuid)["state"]
    return otherwise


def shown_states(client: Client) -> dict[str, str]:
    """Return the state of each server that the caller sees by its ID."""
    with suppress(CliError):
        return {each["id"]: each["state"] for each in client.servers.list()}
    return {}
