"""Shell completion for host and server names. Prints nothing when the service is unreachable."""

from __future__ import annotations

import os
from dataclasses import replace
from pathlib import Path

from jetbridge.cli.shared.failures import CliError

STATUSES = ("available", "claimed", "allocated", "unclaimable", "unavailable", "removed", "deleted")
"""The statuses of a device, in lifecycle order."""

CONDITIONS = ("ok", "cleaning", "held", "accelerator", "unknown", "lost", "disabled", "quarantined", "unusable")
"""The other values that ``devices --status`` accepts."""

_TIMEOUT_SECONDS = 1.0


def hosts(incomplete: str) -> list[str]:
    return [name for name in _names("/jetbridge/v1/hosts", "hosts", "host") if name.startswith(incomplete)]


def servers(incomplete: str) -> list[str]:
    return [name for name in _names("/jetbridge/v1/servers", "servers", "name") if name.startswith(incomplete)]


def statuses(incomplete: str) -> list[str]:
    return [status for status in (*STATUSES, *CONDITIONS) if status.startswith(incomplete)]


def _names(path: str, collection: str, key: str) -> list[str]:
    from jetbridge.client.connection import connect

    try:
        folder = os.environ.get("JETBRIDGE_STATE_DIR")
        client = connect(
            os.environ.get("JETBRIDGE_URL"),
            Path(folder) if folder else None,
            os.environ.get("JETBRIDGE_USER"),
            os.environ.get("JETBRIDGE_PASSWORD"),
        )
        return [entry[key] for entry in replace(client, seconds=_TIMEOUT_SECONDS).get(path)[collection]]
    except CliError:
        return []
