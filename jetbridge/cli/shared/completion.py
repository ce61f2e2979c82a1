"""Shell completion for host and server names. Prints nothing when the service is unreachable."""

from __future__ import annotations

from collections.abc import Callable
from typing import TYPE_CHECKING

from jetbridge.cli.shared.failures import CliError

if TYPE_CHECKING:
    from jetbridge.client.api import Client
    from jetbridge.views.states import DeviceConditionName, DeviceStatusName

STATUSES: tuple[DeviceStatusName, ...] = (
    "available",
    "claimed",
    "allocated",
    "unclaimable",
    "unavailable",
    "removed",
    "deleted",
)
"""The statuses of a device, in lifecycle order."""

CONDITIONS: tuple[DeviceConditionName, ...] = (
    "ok",
    "cleaning",
    "held",
    "accelerator",
    "unknown",
    "lost",
    "disabled",
    "quarantined",
    "unusable",
)
"""The other values that ``devices --status`` accepts."""

_TIMEOUT_SECONDS = 1.0


def hosts(incomplete: str) -> list[str]:
    return _names(incomplete, lambda client: [each["host"] for each in client.hosts.list()])


def servers(incomplete: str) -> list[str]:
    return _names(incomplete, lambda client: [each["name"] for each in client.servers.list()])


def statuses(incomplete: str) -> list[str]:
    return [status for status in (*STATUSES, *CONDITIONS) if status.startswith(incomplete)]


def _names(incomplete: str, read: Callable[[Client], list[str]]) -> list[str]:
    from jetbridge.client.connection import connect

    try:
        client = connect()
        client.seconds = _TIMEOUT_SECONDS
        return [name for name in read(client) if name.startswith(incomplete)]
    except CliError:
        return []
