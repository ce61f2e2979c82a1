"""Records the result of an accelerator binding.

The embedded service calls this module directly. Cyborg uses ``POST /os-server-external-events``.
"""

from __future__ import annotations

import logging
from collections.abc import Sequence

from jetbridge.accelerator.service import BoundEvent
from jetbridge.db import server_arqs
from jetbridge.db.engine import Database
from jetbridge.errors import ServiceUnavailable
from jetbridge.model.context import RequestContext
from jetbridge.rpc.bus import Bus

logger = logging.getLogger(__name__)

NAME = "accelerator-request-bound"
SOURCE = "accelerator"


def deliver(
    database: Database, bus: Bus, context: RequestContext, events: Sequence[BoundEvent], *, source: str = SOURCE
) -> tuple[BoundEvent, ...]:
    """Record each event on its ARQ and wake the host's agent. Return the events that match no server's ARQ.

    Early and repeated events are harmless.
    """
    unknown = []
    for event in events:
        arq = database.write(
            lambda conn, event=event: server_arqs.record_event(  # type: ignore[misc]
                conn, event.instance_uuid, event.arq_uuid, event.status
            )
        )
        if arq is None:
            unknown.append(event)
            continue
        logger.info(
            "[%s] Accelerator request %s of server %s: %s",
            context.request_id,
            event.arq_uuid,
            event.instance_uuid,
            event.status,
            extra={"request_id": context.request_id, "server": event.instance_uuid},
        )
        if arq.hostname is None:
            continue
        payload = {"server_uuid": event.instance_uuid, "name": NAME, "tag": event.arq_uuid, "status": event.status}
        try:
            bus.cast(context, "compute", "external_event", payload, source=source, server=arq.hostname)
        except ServiceUnavailable as error:
            logger.info("Could not notify host %s of %s: %s", arq.hostname, NAME, error)  # the host also polls
    return tuple(unknown)
