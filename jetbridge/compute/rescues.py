"""Finds out whether a server's guest is a rescue system, and removes what one leaves behind.

The running domain decides. The database can be wrong after a restore, a host's reboot or a reset of the server's state.
"""

from __future__ import annotations

import logging
from contextlib import suppress

from jetbridge.compute import ownership, store
from jetbridge.compute.devices.base import HostView
from jetbridge.compute.host import AgentHost, log_fields
from jetbridge.db import servers
from jetbridge.errors import DomainNotFound, HypervisorError
from jetbridge.model import states
from jetbridge.model.disk import is_uuid
from jetbridge.model.server import Server, VmState
from jetbridge.virt.guest.rescue import rescue_image_of
from jetbridge.virt.holders import RUNNING

logger = logging.getLogger(__name__)


def running_image(host: AgentHost, server: Server) -> str | None:
    """Return the ID of the image if the server's guest is a running rescue system."""
    info = host.connection.domain_by_uuid(server.uuid)
    with suppress(DomainNotFound):
        if info is not None and info.state in RUNNING:
            return rescue_image_of(host.connection.domain_xml(info.name))
    return None


def discard(host: AgentHost, server: Server) -> None:
    """Delete the files of a rescue system that is off. After a failure, reconciliation tries again."""
    try:
        if ownership.owns_folder(host, server):
            host.connection.rescues.remove(server.folder)
    except HypervisorError as error:
        fields = log_fields(None, server.uuid)
        logger.warning("Could not delete the rescue disk of server %s: %s", server.uuid, error, extra=fields)


def reconcile(host: AgentHost, view: HostView) -> bool:
    """Make the idle servers' states agree with their guests. Return whether any changed."""
    folders = host.connection.rescues.folders() if view.servers else []
    suspects = (each for each in view.servers.values() if each.vm_state is VmState.RESCUED or each.folder in folders)
    return sum(_reconcile(host, each.uuid) for each in suspects if each.uuid not in view.busy) > 0


def _reconcile(host: AgentHost, uuid: str) -> bool:
    with store.idle_server(host, uuid) as server:
        if server is None or server.task_state is not None or server.host != host.name:
            return False
        if (image := running_image(host, server)) is None:
            discard(host, server)
        info = host.connection.domain_by_uuid(uuid)
        is_running = info is not None and info.state in RUNNING
        # A stop is recorded like any other. A resize must stay unconfirmed.
        if not is_running or (server.vm_state is VmState.RESCUED) == (image is not None):
            return False
        if server.vm_state is VmState.RESIZED:
            return False
        event = states.to_state(VmState.ACTIVE if image is None else VmState.RESCUED, task_ended=False)
        # A joined host has its own copy of the image, and must not keep others from deleting one.
        in_use = image if image and is_uuid(image) and not host.joined else None
        logger.warning("Server %s was %s, and is %s", uuid, server.vm_state, event.name, extra=log_fields(None, uuid))
        return host.database.write(lambda conn: servers.transition(conn, uuid, event, rescue_image=in_use))
