"""Connects a process to the embedded accelerator service or to Cyborg.

Internal callers reach the embedded service through a separate loopback server. A waiting API request therefore cannot
block the thread that must respond. The server runs from before the first agent starts until the last build ends.
"""

from __future__ import annotations

from collections.abc import Callable, Sequence
from functools import partial

from jetbridge.accelerator import events
from jetbridge.accelerator.client import AcceleratorClient
from jetbridge.accelerator.service import SERVICE_ROLE, AcceleratorService, BoundEvent
from jetbridge.accelerator.session import embedded_adapter, external_adapter
from jetbridge.api.app import create_accelerator_app
from jetbridge.config.settings import Settings
from jetbridge.db.engine import Database
from jetbridge.identity.authenticator import Authenticator
from jetbridge.identity.users import PasswordEntry, Principal
from jetbridge.journey.spans import HopTracer
from jetbridge.model.context import RequestContext
from jetbridge.model.user import stable_id
from jetbridge.rpc.bus import Bus
from jetbridge.service.http import HttpServer

SERVICE_PRINCIPAL = Principal(
    user_id=stable_id("user", "jetbridge"),
    user_name="jetbridge",
    project_id=stable_id("project", "jetbridge-services"),
    project_name="jetbridge-services",
    roles=frozenset({SERVICE_ROLE}),
)
"""The identity with which this process's services call the embedded service."""


def embedded_service(
    database: Database, bus: Callable[[], Bus], new_id: Callable[[], str], settings: Settings
) -> AcceleratorService:
    """Build the embedded service. Its binding events are delivered directly, without the HTTP API."""

    def notify(context: RequestContext, ended: Sequence[BoundEvent]) -> None:
        events.deliver(database, bus(), context, ended)

    return AcceleratorService(database, notify, new_id, settings)


class LoopbackServer:
    """Serves the embedded accelerator service on a loopback port, for this process only."""

    def __init__(self, service: AcceleratorService) -> None:
        # No password matches the empty hash, and tokens expire with the process.
        users = {SERVICE_PRINCIPAL.user_name: PasswordEntry(SERVICE_PRINCIPAL, b"")}
        self._authenticator = Authenticator(users)
        self._server = HttpServer("127.0.0.1", 0)
        self._service = service

    def start(self) -> AcceleratorClient:
        self._server.start(create_accelerator_app(self._service, self._authenticator))
        issue = partial(_token, self._authenticator)
        url = f"{self._server.base_url}/accelerator/v2"
        return AcceleratorClient(embedded_adapter(url, issue, SERVICE_PRINCIPAL.project_id))

    def stop(self) -> None:
        self._server.stop()


def external_client(settings: Settings, hops: HopTracer) -> AcceleratorClient | None:
    """Return a client for Cyborg, or None if it is not configured."""
    return AcceleratorClient(external_adapter(settings), hops) if settings.cyborg.is_configured else None


def _token(authenticator: Authenticator) -> str:
    return authenticator.issue_token(SERVICE_PRINCIPAL)[0]
