"""Records the guests that QEMU paused on a full disk, and resumes them when there is space."""

from __future__ import annotations

import logging
from collections.abc import Iterable

from jetbridge.compute import kept_disks, store
from jetbridge.compute.devices.base import AuditFinding
from jetbridge.compute.host import AgentHost, log_fields
from jetbridge.compute.operations import power
from jetbridge.errors import JetbridgeError
from jetbridge.model.space import MIB, size_text
from jetbridge.virt.connection import DomainInfo

logger = logging.getLogger(__name__)

CHECK_SECONDS = 5.0
RESUME_BYTES = 64 * MIB
"""With less free space, a resumed guest would pause again at once. Guests may use the reserve."""


def check_paused_guests(host: AgentHost, *, resume: bool) -> bool:
    """Record paused guests and, with ``resume``, resume them if there is space. Return whether to check again.

    A failure is only logged, because the database may be on the same full disk.
    """
    try:
        paused = [info.uuid for info in host.connection.domains() if info.io_error]
        if paused:  # another program may have filled the disk
            kept_disks.make_room(host, RESUME_BYTES)
        resume = resume and bool(paused) and host.connection.folders.space(None).free >= RESUME_BYTES
    except JetbridgeError as error:
        logger.warning("Could not check host %s for guests that a full disk paused: %s", host.name, error)
        return False  # the periodic pass checks again
    waiting = [uuid for uuid in paused if _record_or_resume(host, uuid, resume=resume)]
    return bool(waiting)


def advice(host: AgentHost) -> str:
    return (
        f"free at least {size_text(RESUME_BYTES)} in {host.connection.folders.root}; guests then resume by themselves"
    )


def findings(host: AgentHost, domains: Iterable[DomainInfo]) -> list[AuditFinding]:
    text = f"is paused because the host's disk is full: {advice(host)}"
    return [AuditFinding("domains", info.name, text) for info in domains if info.io_error]


def _record_or_resume(host: AgentHost, uuid: str, *, resume: bool) -> bool:
    """Record or resume one paused guest. Return whether it belongs to a server of this host and may still be paused."""
    with host.locks.try_hold(uuid) as free:
        try:
            server = store.server(host, uuid)
            if server is None or server.host != host.name:
                return False
            if not free or server.task_state is not None:
                return True
            info = power.info_of(host, server)
            if resume and info is not None and info.io_error:
                with host.hypervisor_span(None, "resume_domain", uuid, domain=info.name):
                    host.connection.resume_domain(info.name)
                logger.info("Resumed server %s: host %s has space again", uuid, host.name, extra=log_fields(None, uuid))
                info = power.info_of(host, server)
            paused = info is not None and info.io_error
            if power.record_state(host, server, info) and paused:
                logger.error(
                    "Server %s is paused: the disk of host %s is full", uuid, host.name, extra=log_fields(None, uuid)
                )
        except JetbridgeError as error:
            logger.error("Server %s was paused by a full disk: %s", uuid, error, extra=log_fields(None, uuid))
            return True
    return paused
