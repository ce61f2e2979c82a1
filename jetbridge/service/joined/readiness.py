"""Tells a connected host when it can take servers, or why it cannot. ``jetbridge join`` waits for this."""

from __future__ import annotations

import logging

from jetbridge.db import compute_nodes, services
from jetbridge.db.engine import Database
from jetbridge.hostlink.link import Link
from jetbridge.hostlink.wire import NOT_READY_YET, Message

logger = logging.getLogger(__name__)

CHECK_SECONDS = (1.0, 30.0)
"""The first and the longest pause before an obstacle is checked again."""


def announce(link: Link, database: Database, *, has_placement: bool) -> None:
    """Send ``ready`` with the present obstacle, and again when that changes. Return when there is none, or no link."""
    sent, pause = None, CHECK_SECONDS[0]
    while True:
        try:
            if (obstacle := _obstacle(database, link.host, has_placement=has_placement)) != sent:
                link.send(Message("ready", body=obstacle.encode(errors="replace")))
                sent = obstacle
        except Exception as error:  # noqa: BLE001  the session must outlast an outage of the database
            logger.warning("Could not check whether host %s can take servers: %s", link.host, error)
        if sent == "" or link.ended.wait(pause):
            return
        pause = min(pause * 1.5, CHECK_SECONDS[1])


def _obstacle(database: Database, host: str, *, has_placement: bool) -> str:
    with database.read() as conn:
        node, service = compute_nodes.of_host(conn, host), services.computes(conn, [host]).get(host)
    undo = f"To change that, run `openstack compute service set {{}} {host} nova-compute`"
    if service and service.forced_down:
        return f"it is forced down and takes no servers. {undo.format('--os-compute-api-version 2.11 --up')}"
    if service and service.disabled:
        return f"it is disabled and takes no servers. {undo.format('--enable')}"
    if node.probe_error:
        return f"{NOT_READY_YET}: its device discovery failed: {node.probe_error[:300]}"
    if has_placement and not node.reported:
        return f"{NOT_READY_YET}: it is not in Placement. The controller's log has the cause"
    return ""
