"""Gives guests the dataset shares that they requested, as far as the host's configuration still allows them."""

from __future__ import annotations

import logging
from collections.abc import Iterable, Sequence
from contextlib import suppress

from jetbridge.compute.devices.base import AuditFinding, HostView
from jetbridge.compute.host import AgentHost, log_fields
from jetbridge.config.settings import Settings
from jetbridge.db import actions
from jetbridge.errors import ComputeResourcesUnavailable, DomainNotFound, HypervisorError
from jetbridge.model.claim import Claim
from jetbridge.model.context import RequestContext
from jetbridge.model.share import SHARE_HINT, Share, requested_shares, usable
from jetbridge.model.user import stable_id
from jetbridge.sentences.message import own
from jetbridge.sentences.prose import with_fix
from jetbridge.virt.guest import parse_domain
from jetbridge.virt.guest.spec import Filesystem
from jetbridge.virt.holders import RUNNING
from jetbridge.virt.shares import LAUNCHERS, share_problem

logger = logging.getLogger(__name__)

EVENT = "compute_drop_shares"


def offered(settings: Settings) -> tuple[Share, ...]:
    """Return the configured shares. Each listed project counts as an id, and as a name of the embedded identity API."""
    return tuple(
        Share(
            name,
            tuple(sorted({*options.projects, *(stable_id("project", each) for each in options.projects)})),
            options.writable,
            options.description or "",
            options.same_on_all_hosts,
        )
        for name, options in sorted(settings.shares.items())
    )


def filesystems(host: AgentHost, claim: Claim) -> tuple[Filesystem, ...]:
    """Return the requested shares that the host offers to the server's project."""
    return _as_offered(host, claim.server.project_id, requested_shares(claim.spec.hints))


def _as_offered(host: AgentHost, project_id: str, names: Sequence[str]) -> tuple[Filesystem, ...]:
    allowed = usable(offered(host.settings), project_id) if names else {}
    return tuple(
        Filesystem(
            launcher=LAUNCHERS[allowed[name].writable],
            cache="always" if host.settings.shares[name].cache == "always" else None,
            folder=host.settings.shares[name].path,
            tag=name,
        )
        for name in names
        if name in allowed
    )


def check_claim(host: AgentHost, claim: Claim) -> None:
    """Raise ``ComputeResourcesUnavailable`` if a share is unusable. A server that has run may lose a withdrawn one."""
    withdrawn = _withdrawn(host, claim) if claim.server.launched_at is None else []
    problems = [f"share {name} is no longer offered to the project" for name in withdrawn]
    if problems := problems or _problems(host, filesystems(host, claim)):
        raise ComputeResourcesUnavailable(reason="; ".join(problems))


def differ(host: AgentHost, claim: Claim, definition: str) -> bool:
    """Return whether the server's shares, or their configuration, have changed since its domain was defined."""
    return SHARE_HINT in claim.spec.hints and _shares_in(definition) != set(filesystems(host, claim))


def before_start(host: AgentHost, context: RequestContext, claim: Claim) -> None:
    """Prepare the host, and record which shares the guest starts without. Raises ``HypervisorError``."""
    server = claim.server
    if given := filesystems(host, claim):
        with host.hypervisor_span(context, "prepare_shares", server.uuid, shares=", ".join(each.tag for each in given)):
            if problems := _problems(host, given):
                raise HypervisorError(operation="start_domain", host=host.name, reason="; ".join(problems))
            host.connection.shares.prepare()
    if withdrawn := _withdrawn(host, claim):
        text = own(f"Started without the shares that its host no longer offers to the project: {', '.join(withdrawn)}.")
        logger.warning("Server %s: %s", server.uuid, text, extra=log_fields(context, server.uuid))
        host.database.write(
            lambda conn: actions.note(
                conn, server.uuid, context.request_id, EVENT, text, host=host.name, now=host.now()
            )
        )


def findings(host: AgentHost, view: HostView) -> list[AuditFinding]:
    """Report running guests that have a share in a way that the configuration no longer allows."""
    found = []
    for claim in view.live.values():
        uuid, info = claim.server.uuid, view.domains.get(claim.server.uuid)
        if SHARE_HINT in claim.spec.hints and info and info.state in RUNNING and uuid not in view.busy:
            with suppress(DomainNotFound):
                given = _shares_in(host.connection.domain_xml(info.name))  # also one that its owner has removed
                stale = given - set(_as_offered(host, claim.server.project_id, [each.tag for each in given]))
                for name in sorted(each.tag for each in stale):
                    text = f"still has share {name}, which was changed or withdrawn. Run `openstack server reboot --hard {uuid}`"
                    found.append(AuditFinding("domains", info.name, text))
    return found


def _withdrawn(host: AgentHost, claim: Claim) -> list[str]:
    given = {each.tag for each in filesystems(host, claim)}
    return [name for name in requested_shares(claim.spec.hints) if name not in given]


def _problems(host: AgentHost, given: Iterable[Filesystem]) -> list[str]:
    paths = {each.tag: str(each.folder) for each in given}
    problems = host.connection.shares.problems(paths) if paths else {}
    return [f"share {name} is unusable: {with_fix(*share_problem(name, code))}" for name, code in problems.items()]


def _shares_in(xml: str) -> set[Filesystem]:
    return {each for each in parse_domain(xml).filesystems if each.launcher in LAUNCHERS.values()}
