"""Retries a move's calls to the source host if that host briefly loses its link to the control plane."""

from __future__ import annotations

import logging
import time
from collections.abc import Callable
from typing import TypeVar

from jetbridge.compute.host import AgentHost, log_fields
from jetbridge.db import host_credentials, services
from jetbridge.errors import JetbridgeError, ServiceUnavailable
from jetbridge.model.context import RequestContext

logger = logging.getLogger(__name__)

T = TypeVar("T")

RETRIES = 3
POLL_SECONDS = 0.5


def retry_after_lost_link(host: AgentHost, context: RequestContext, peer: str | None, attempt: Callable[[], T]) -> T:
    """Run ``attempt``, which needs the host ``peer``. If the peer's link was lost, retry after it reconnects."""
    if peer is None or peer == host.name:
        return attempt()
    for _ in range(RETRIES):
        with host.database.read() as conn:
            before = services.computes(conn, [peer]).get(peer) if host_credentials.has_joined(conn, peer) else None
        try:
            return attempt()
        except JetbridgeError as error:
            after = before and _wait_for(host, context, peer)
            if not (before and after) or (after.owner == before.owner and not isinstance(error, ServiceUnavailable)):
                raise
            logger.info("Host %s is back; retrying after: %s", peer, error, extra=log_fields(context))
    return attempt()


def _wait_for(host: AgentHost, context: RequestContext, peer: str) -> services.Service | None:
    """Return the peer's service once it responds, or None if it is down. Each new session changes its ``owner``."""
    down_time = host.settings.service_down_time
    deadline = time.monotonic() + down_time
    while True:
        try:
            host.bus.call(context, "compute", "uptime", {}, source=host.source, server=peer)
            responds = True
        except ServiceUnavailable:
            responds = False
        with host.database.read() as conn:
            service = services.computes(conn, [peer]).get(peer)
        if responds:
            return service
        if not (service and service.is_alive(host.now(), down_time)) or time.monotonic() > deadline:
            return None
        if host.stopping.wait(POLL_SECONDS):
            return None
