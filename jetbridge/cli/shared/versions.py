"""Tells the user of a failed command that the service has another version. The client has no path for older ones."""

from __future__ import annotations

from contextvars import ContextVar
from typing import TYPE_CHECKING

from jetbridge import __version__
from jetbridge.cli.shared.extras import has_service

if TYPE_CHECKING:
    from jetbridge.client.session import Session

connected: ContextVar[Session | None] = ContextVar("connected", default=None)
"""The running command's client."""


def mismatch() -> str | None:
    """Return both versions and the fix, if the command has reached a service of another version."""
    client = connected.get()
    if client is None or client.service_version in (None, __version__):
        return None
    from jetbridge.cli.shared.output import cell

    theirs = f"version {cell(client.service_version)}" if client.service_version else "an earlier one"
    fix = f'Install the service\'s own client: at {client.base}/ui/, select the key symbol and "Download the client"'
    if has_service():
        fix += ". If the service runs on this machine, restart it instead"
    return f"this command has version {__version__}, and the service has {theirs}. {fix}"
