"""Lets the disks of deleted servers yield to a file of the control plane, where both share a file system."""

from __future__ import annotations

import logging
from collections.abc import Callable
from uuid import uuid4

from jetbridge.db import host_credentials, host_space, kept_disks
from jetbridge.db.engine import Database
from jetbridge.errors import JetbridgeError
from jetbridge.model.context import ADMIN_ID, RequestContext
from jetbridge.model.space import Space
from jetbridge.rpc.bus import Bus

logger = logging.getLogger(__name__)


def make_room(database: Database, bus: Callable[[], Bus], space: Space, size: int) -> None:
    """Ask the hosts that keep disks on a file system of the same size. Each checks that it is the same one."""
    with database.read() as conn:
        keeping = {disk.host for disk in kept_disks.listing(conn)}
        alike = [host for host, own in host_space.by_host(conn).items() if host in keeping and own.total == space.total]
        hosts = [host for host in alike if not host_credentials.has_joined(conn, host)]
    context = RequestContext(ADMIN_ID, ADMIN_ID, frozenset({"admin"}), f"req-{uuid4()}")
    for host in hosts:
        try:
            bus().call(context, "compute", "make_room", {"size": size, "folder": space.path}, source="api", server=host)
        except JetbridgeError as error:
            logger.warning("Host %s could not free the space of deleted servers: %s", host, error)
