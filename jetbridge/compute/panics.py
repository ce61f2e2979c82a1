"""Records that a guest's kernel has panicked. That ends its job. A server without a job keeps running, and its owner is told."""

from __future__ import annotations

import logging

from jetbridge.compute import guest_warnings, jobs
from jetbridge.compute.host import AgentHost, log_fields
from jetbridge.db import guest_warnings as stored_warnings
from jetbridge.db.connection import Connection
from jetbridge.errors import JetbridgeError
from jetbridge.model.guests import kernel_panic
from jetbridge.model.guests.guest_warning import GuestWarning
from jetbridge.model.server import Server
from jetbridge.sentences.message import own
from jetbridge.steps import notice_events

logger = logging.getLogger(__name__)

_TOPIC = "panic"
_WARNING = GuestWarning(kernel_panic.CODE, own("The guest's kernel has panicked."))


def record_reading(host: AgentHost, server: Server, console: bytes) -> None:
    """Record what the console of a running guest says. The caller holds the server's lock."""
    if not kernel_panic.has_panicked(console):
        forget(host, server)
        return

    def write(conn: Connection) -> bool:
        claim_uuid = stored_warnings.current_claim(conn, host.name, server.uuid)
        if claim_uuid is None or stored_warnings.of_claim(conn, claim_uuid, _TOPIC):
            return False
        stored_warnings.replace(conn, claim_uuid, _TOPIC, [_WARNING])
        notice_events.guest_panicked(conn, server.uuid)
        return True

    if host.database.write(write):
        logger.warning("The kernel of server %s has panicked", server.uuid, extra=log_fields(None, server.uuid))
    jobs.after_panic(host, server)


def forget(host: AgentHost, server: Server) -> None:
    if _is_recorded(host, server):
        guest_warnings.record_for_server(host, server.uuid, _TOPIC, [])


def is_dead(host: AgentHost, server: Server) -> bool:
    """Return whether the guest cannot shut down. The console decides, because the guest may have been reset since."""
    if not _is_recorded(host, server):
        return False
    try:
        return kernel_panic.has_panicked(host.connection.console_log(server.folder))
    except JetbridgeError:
        return False


def _is_recorded(host: AgentHost, server: Server) -> bool:
    with host.database.read() as conn:
        return bool(stored_warnings.servers_with(conn, [server.uuid], kernel_panic.CODE))
