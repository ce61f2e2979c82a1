"""Applies Neutron's events to a server's NICs. An event only prompts a read: Neutron's current port decides."""

from __future__ import annotations

import logging
from contextlib import suppress
from functools import partial

from jetbridge.db import interfaces
from jetbridge.db.engine import Database
from jetbridge.errors import NotFound, ServiceUnavailable
from jetbridge.model.context import RequestContext
from jetbridge.model.server import Server, TaskState, VmState
from jetbridge.network.ports import Ports
from jetbridge.rpc.bus import Bus

logger = logging.getLogger(__name__)

PLUGGED, CHANGED, DELETED = "network-vif-plugged", "network-changed", "network-vif-deleted"


def deliver(
    database: Database, bus: Bus, ports: Ports, context: RequestContext, server: Server, name: str, port_id: str | None
) -> None:
    """Raises ``NetworkServiceFailed``."""
    with suppress(ServiceUnavailable):  # the host also polls
        if name == PLUGGED and server.host:
            payload = {"server_uuid": server.uuid, "name": name, "tag": port_id or "", "status": "completed"}
            bus.cast(context, "compute", "external_event", payload, source="api", server=server.host)
    if name in (CHANGED, DELETED) and _refresh(database, ports, server, port_id) and server.host:
        with suppress(ServiceUnavailable):  # the NIC is marked, so the host's next periodic pass detaches it
            bus.cast(context, "compute", "update_resources", {}, source="api", server=server.host)


def _refresh(database: Database, ports: Ports, server: Server, port_id: str | None) -> bool:
    """Store the ports' addresses, and mark the NICs of deleted ports for detaching. Return whether any was marked."""
    if server.vm_state is VmState.BUILDING or server.task_state is TaskState.DELETING:
        return False  # these operations change and delete ports themselves
    marked = False
    for nic in server.networks:
        if nic.port_id is None or nic.task is not None or port_id not in (None, nic.port_id):
            continue
        try:
            addresses = ports.port(nic.port_id).fixed_ips
        except NotFound:
            logger.warning("Port %s was deleted in Neutron. Detaching it from server %s", nic.port_id, server.uuid)
            marked |= database.write(partial(interfaces.update, nic_id=nic.id, task="detach"))
            continue
        if addresses != nic.fixed_ips:
            database.write(partial(interfaces.set_automatic_ips, nic_id=nic.id, addresses=addresses))
    return marked
