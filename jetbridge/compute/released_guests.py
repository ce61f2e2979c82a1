"""Checks that a released server's domain no longer has the devices that the server gave back.

It can still have them after a restore of the database, a manual edit or ``virsh start``.
"""

from __future__ import annotations

import logging
from collections.abc import Iterator

from jetbridge.compute import domain, store
from jetbridge.compute.devices.base import AuditFinding, HostView
from jetbridge.compute.holders import devices_of
from jetbridge.compute.host import AgentHost, log_fields
from jetbridge.model.claim import Claim, Role
from jetbridge.virt.connection import DomainInfo
from jetbridge.virt.holders import RUNNING

logger = logging.getLogger(__name__)


def vacate_stopped(host: AgentHost, view: HostView) -> None:
    """Remove the released devices from stopped domains. A running guest is left alone."""
    for claim, info in _released_domains(view):
        if info.state in RUNNING or devices_of(host, [info]).keys() <= host.functions_of(claim).keys():
            continue
        with store.idle_server(host, info.uuid) as server:
            if server is not None and server.is_released:
                logger.warning(
                    "Domain %s of released server %s names devices that it gave back: removing them",
                    info.name,
                    info.uuid,
                    extra=log_fields(None, info.uuid),
                )
                domain.vacate(host, None, info.uuid, host.functions_of(claim))


def findings(view: HostView) -> list[AuditFinding]:
    text = (
        "runs although server {0} is released, so its CPUs and memory are not counted. After a restore, run"
        " `jetbridge adopt`. Otherwise run: jetbridge stop {0}"
    )
    return [
        AuditFinding("domains", info.name, text.format(info.uuid))
        for _, info in _released_domains(view)
        if info.state in RUNNING
    ]


def _released_domains(view: HostView) -> Iterator[tuple[Claim, DomainInfo]]:
    for claim in view.live.values():
        info = view.domains.get(claim.server.uuid)
        if claim.role is Role.CURRENT and claim.server.is_released and info is not None and info.uuid not in view.busy:
            yield claim, info
