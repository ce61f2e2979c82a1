"""Regenerates a stopped guest's definition during a hard reboot, so that it gets new options and fixes."""

from __future__ import annotations

import logging

from jetbridge.compute import domain, ownership
from jetbridge.compute.host import AgentHost, log_fields
from jetbridge.errors import HypervisorError, JetbridgeError
from jetbridge.model.claim import Claim
from jetbridge.model.context import RequestContext
from jetbridge.virt.guest import parse_domain

logger = logging.getLogger(__name__)


def regenerate_and_start(host: AgentHost, context: RequestContext, claim: Claim, *, tries: int) -> None:
    """Start the guest with new XML. If the host cannot define or start that, use the previous definition."""
    name = ownership.own_domain(host, claim.server)
    previous = host.connection.domain_xml(name, defined=True)
    generated = host.connection.folders.definition(claim.server.folder)
    try:
        ownership.require_folder(host, claim.server)
        domain.define_domain(host, context, claim, host.drivers_of(claim), previous=previous)
    except JetbridgeError as error:
        _warn(context, claim, error)
    try:
        domain.start_domain(host, context, claim, tries=tries)
    except HypervisorError as error:
        if parse_domain(host.connection.domain_xml(name, defined=True)) == parse_domain(previous):
            raise
        _warn(context, claim, error)
        host.connection.define_domain(previous)
        host.connection.folders.store_definition(claim.server.folder, generated or "")
        domain.start_domain(host, context, claim, tries=tries)


def _warn(context: RequestContext, claim: Claim, error: JetbridgeError) -> None:
    uuid = claim.server.uuid
    logger.warning(
        "Server %s keeps its previous definition; the new one failed: %s", uuid, error, extra=log_fields(context, uuid)
    )
