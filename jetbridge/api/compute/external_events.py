"""``os-server-external-events``: receives events about servers from other services."""

from __future__ import annotations

from typing import Annotated, Any, Literal

from fastapi import APIRouter, Response
from pydantic import Field, StringConstraints

from jetbridge.accelerator import events as arq_events
from jetbridge.accelerator.service import BoundEvent
from jetbridge.api.call import ComputeCall
from jetbridge.api.compute import server_volumes
from jetbridge.api.fields import Body, Text, Uuid
from jetbridge.api.policy import needs
from jetbridge.db import servers
from jetbridge.errors import Invalid, NotFound
from jetbridge.network import events as port_events

router = APIRouter(tags=["external events"])

ACCELERATOR_SINCE = 82
IN_PROGRESS = "in-progress"
"""An event with this status is acknowledged, but does not end the wait for a binding."""

Kind = Literal[
    "accelerator-request-bound",
    "network-changed",
    "network-vif-deleted",
    "network-vif-plugged",
    "network-vif-unplugged",
    "power-update",
    "volume-extended",
    "volume-reimaged",
]


class Event(Body):
    name: Kind
    server_uuid: Uuid
    tag: Annotated[Text, StringConstraints(max_length=255)] | None = None
    status: Literal["completed", "failed", "in-progress"] = "completed"


class Events(Body):
    events: Annotated[list[Event], Field(min_length=1, max_length=256)]


@router.post(
    "/os-server-external-events",
    responses={207: {"description": "Some events name an unknown server."}},
    dependencies=[needs("os_compute_api:os-server-external-events:create")],
)
def create(body: Events, call: ComputeCall, response: Response) -> dict[str, Any]:
    """Deliver events to servers. Each event gets its own code: 200, 404 for an unknown server, or 400 for an unknown
    accelerator request or volume.
    """
    for event in body.events:
        if event.name == arq_events.NAME and not call.at_least(ACCELERATOR_SINCE):
            raise Invalid(f"Invalid event name {event.name}: it needs microversion 2.{ACCELERATOR_SINCE} or later.")
    with call.services.database.read() as conn:
        known_servers = servers.get_many(conn, [event.server_uuid for event in body.events])
    if not known_servers:
        raise NotFound("No instances found for any event: name the UUID of a server in server_uuid.")
    services = call.services
    for event in body.events:
        if services.neutron is not None and (server := known_servers.get(event.server_uuid)):
            port_events.deliver(
                services.database, services.bus, services.neutron, call.context, server, event.name, event.tag
            )
    bound_events = [
        BoundEvent(event.server_uuid, event.tag or "", event.status)
        for event in body.events
        if event.name == arq_events.NAME and event.server_uuid in known_servers and event.status != IN_PROGRESS
    ]
    unmatched_events = set(
        arq_events.deliver(call.services.database, call.services.bus, call.context, bound_events, source="api")
    )
    results = []
    for event in body.events:
        code = 200
        if event.server_uuid not in known_servers:
            code = 404
        elif (
            event.name == arq_events.NAME
            and BoundEvent(event.server_uuid, event.tag or "", event.status) in unmatched_events
        ):
            code = 400
        elif event.name == "volume-extended":
            code = 200 if server_volumes.on_volume_extended(call, known_servers[event.server_uuid], event.tag) else 400
        results.append(
            {**event.model_dump(exclude_none=True), "code": code, "status": event.status if code == 200 else "failed"}
        )
    response.status_code = 200 if all(result["code"] == 200 for result in results) else 207
    return {"events": results}
