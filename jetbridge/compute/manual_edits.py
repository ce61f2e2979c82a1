"""Reports what an administrator added to a guest by hand, before an operation drops it."""

from __future__ import annotations

import enum
import logging
from collections.abc import Sequence
from contextlib import suppress
from dataclasses import dataclass

from jetbridge.compute.devices.base import AuditFinding, HostView
from jetbridge.compute.host import AgentHost, log_fields
from jetbridge.db import actions
from jetbridge.errors import Conflict, DomainNotFound
from jetbridge.model.claim import Claim, Role
from jetbridge.model.context import RequestContext
from jetbridge.model.server import Server
from jetbridge.sentences.message import worded
from jetbridge.virt.guest import hostdevs_of, mdevs_of
from jetbridge.virt.guest.manual import manual_edits
from jetbridge.virt.guest.rescue import rescue_image_of
from jetbridge.virt.guest.vacate import vacated
from jetbridge.virt.holders import RUNNING

logger = logging.getLogger(__name__)

EVENT = "compute_drop_manual_changes"


class Scope(enum.IntEnum):
    """How long a change lasts. An operation that ends one scope also ends the earlier ones."""

    RUN = enum.auto()
    DEFINITION = enum.auto()
    FOLDER = enum.auto()
    HOST = enum.auto()


_LIFETIME_TEXTS = {
    Scope.RUN: "It is dropped when the guest stops",
    Scope.DEFINITION: "The next hard reboot, release, resize, move, shelve or rebuild drops it",
    Scope.FOLDER: "The next resize, move, shelve or rebuild drops it",
    Scope.HOST: "It is kept until the server is shelved or leaves this host",
}


@dataclass(frozen=True)
class _Change:
    """A manual change. With ``blocks``, it holds data, so operations that replace the guest folder are refused."""

    text: str
    scope: Scope
    blocks: bool = False


def record_definition(host: AgentHost, claim: Claim) -> None:
    """Store the new definition as libvirt returns it, so that later manual changes can be detected."""
    server = claim.server
    host.connection.folders.store_definition(
        server.folder, host.connection.domain_xml(server.domain_name, defined=True)
    )


def _changes(host: AgentHost, claim: Claim) -> list[_Change]:
    connection, changes = host.connection, []
    info = connection.domain_by_uuid(claim.server.uuid)
    if info is None:
        return []
    assigned = {*host.functions_of(claim), *(nic.mac.lower() for nic in claim.server.networks if nic.mac)}
    with suppress(DomainNotFound):
        generated = connection.folders.definition(claim.server.folder)
        persistent = connection.domain_xml(info.name, defined=True)
        if claim.server.stale_definition:
            if not generated or f"/{claim.server.folder}/" not in persistent:
                return []  # it is the definition of another claim
            kept = (*hostdevs_of(persistent), *mdevs_of(persistent))
            generated, persistent = vacated(generated, kept), vacated(persistent, kept)
        changes = [
            _Change(edit.text, Scope.HOST if edit.kept else Scope.DEFINITION, edit.blocks)
            for edit in manual_edits(persistent, generated, assigned)
        ]
        if info.state in RUNNING and rescue_image_of(live := connection.domain_xml(info.name)) is None:
            defined = {edit.text for edit in manual_edits(persistent, None, assigned)}
            changes += [
                _Change(f"{edit.text} (attached without --config)", Scope.RUN, edit.blocks)
                for edit in manual_edits(live, None, assigned)
                if edit.text not in defined
            ]
        changes += [_Change(text, Scope.FOLDER) for text in _snapshots(host, info.name, claim.server.folder)]
    return changes


def _snapshots(host: AgentHost, domain: str, folder: str) -> list[str]:
    found = host.connection.domain_snapshots(domain)  # libvirt also lists the snapshots of earlier folders
    return [f"libvirt snapshot {name}" for name, xml in found.items() if f"/{folder}/" in xml]


def tied_to_host(host: AgentHost, server: Server) -> list[str]:
    """Name the manual changes that outlast a release, and that a move to another host would lose."""
    if (info := host.connection.domain_by_uuid(server.uuid)) is None:
        return []
    edits = manual_edits(host.connection.domain_xml(info.name, defined=True), None, ())
    return [*(edit.text for edit in edits if edit.kept), *_snapshots(host, info.name, server.folder)]


def require_folder_replaceable(host: AgentHost, claim: Claim) -> None:
    """Raise ``Conflict`` if replacing the guest folder would destroy data that was added by hand."""
    if blocking := [change for change in _changes(host, claim) if change.blocks]:
        raise Conflict(
            f"Added by hand and would be lost: {_names(blocking)}. An administrator must move it out of the guest folder,"
            " or merge it into the root disk with `virsh blockcommit` if it is a snapshot"
        )


def report_losses(host: AgentHost, context: RequestContext, claim: Claim, ending: Scope = Scope.DEFINITION) -> None:
    """Record an action event that lists the manual changes lost when ``ending`` ends. Call before the guest stops."""
    lost, uuid = [change for change in _changes(host, claim) if change.scope <= ending], claim.server.uuid
    if not lost:
        return
    text = worded(
        "Added by hand and not kept: {lost}. No file outside the guest folder was deleted.", lost=_names(lost)
    )
    logger.warning("Server %s: %s", uuid, text, extra=log_fields(context, uuid))
    host.database.write(
        lambda conn: actions.note(conn, uuid, context.request_id, EVENT, text, host=host.name, now=host.now())
    )


def findings(host: AgentHost, view: HostView) -> list[AuditFinding]:
    found = []
    for claim in view.live.values():
        if claim.role is Role.CURRENT and claim.server.uuid not in view.busy:
            for change in _changes(host, claim):
                text = f"of server {claim.server.uuid} has {change.text}, added by hand. {_lifetime_text(change)}"
                found.append(AuditFinding("domains", claim.server.domain_name, text, notice=True))
    return found


def _lifetime_text(change: _Change) -> str:
    if change.blocks:
        return "A resize, move, shelve or rebuild would lose its data, and is refused"
    return _LIFETIME_TEXTS[change.scope]


def _names(changes: Sequence[_Change]) -> str:
    return "; ".join(change.text for change in changes)
