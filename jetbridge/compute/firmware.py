"""Keeps a guest's UEFI variables and TPM state with its disks, through moves and shelving."""

from __future__ import annotations

import logging
from dataclasses import dataclass

from jetbridge.compute import guest_warnings
from jetbridge.compute.devices.base import HostView
from jetbridge.compute.host import AgentHost
from jetbridge.errors import DomainNotFound, HypervisorError, JetbridgeError
from jetbridge.extra_specs.resolve import stored_settings
from jetbridge.model.claim import Claim
from jetbridge.model.firmware import recorded
from jetbridge.model.guests.guest_warning import GuestWarning
from jetbridge.sentences.message import worded
from jetbridge.sentences.prose import closed
from jetbridge.virt.guest.definition import folder_of, has_tpm, nvram_of
from jetbridge.virt.guest.firmware import firmware_of
from jetbridge.virt.storage import EMPTY_TPM_STATE, TPM_SAVED

logger = logging.getLogger(__name__)


@dataclass(frozen=True)
class _Definition:
    folder: str
    xml: str


def _definition(host: AgentHost, server_uuid: str) -> _Definition | None:
    """Return the server's domain on this host with the folder that it uses.

    libvirt's TPM state belongs to that folder.
    """
    info, folders = host.connection.domain_by_uuid(server_uuid), host.connection.folders
    try:
        xml = host.connection.domain_xml(info.name, defined=True) if info else ""
    except DomainNotFound:
        return None
    folder = folder_of(xml) if xml else None
    if folder is None or folder.parent != folders.root or folders.owner(folder.name) != server_uuid:
        return None
    return _Definition(folder.name, xml)


def save_to_folder(host: AgentHost, server_uuid: str) -> None:
    """Save a stopped guest's firmware state in its folder.

    That copy is authoritative until ``install`` or ``load_from_folder``.
    """
    if (definition := _definition(host, server_uuid)) is not None:
        _save_to_folder(host, definition)


def try_to_save(host: AgentHost, server_uuid: str) -> None:
    """Like ``save_to_folder``, for work that must go on. After a failure, the folder has only the periodic copy."""
    try:
        save_to_folder(host, server_uuid)
    except JetbridgeError as error:
        logger.warning("Could not save the firmware state of server %s on host %s: %s", server_uuid, host.name, error)


def _save_to_folder(host: AgentHost, definition: _Definition) -> None:
    _copy(host, definition)
    if has_tpm(definition.xml):
        host.connection.firmware.seal(definition.folder)


def _copy(host: AgentHost, definition: _Definition) -> None:
    if nvram := nvram_of(definition.xml):
        host.connection.firmware.collect_nvram(definition.folder, nvram)
    if has_tpm(definition.xml):
        host.connection.firmware.back_up_tpm(definition.folder)


def is_outdated(host: AgentHost, claim: Claim, previous: str) -> bool:
    """Return whether the server's firmware was changed since ``previous`` was defined. An edit by hand is no change."""
    wanted = recorded(claim.spec.image_properties)
    if wanted in (None, firmware_of(previous)):
        return False
    return wanted != firmware_of(host.connection.folders.definition(claim.server.folder) or previous)


def install(host: AgentHost, claim: Claim, xml: str) -> None:
    """Load the TPM state of the claim's folder into libvirt, before the stopped domain is defined with ``xml``.

    libvirt keeps one TPM state per server. If the current state belongs to another folder, it is saved there and is not
    inherited.
    """
    firmware, folder = host.connection.firmware, claim.server.folder
    present = _definition(host, claim.server.uuid) if claim.server.launched_at else None
    if present is not None and present.folder != folder and has_tpm(present.xml):
        _save_to_folder(host, present)
        firmware.seal(folder)
        if TPM_SAVED not in firmware.files(folder):
            firmware.put(folder, {TPM_SAVED: EMPTY_TPM_STATE})
    (firmware.install_tpm if has_tpm(xml) else firmware.uninstall_tpm)(folder)


def load_from_folder(host: AgentHost, claim: Claim) -> None:
    """Load the TPM state that ``save_to_folder`` saved back into libvirt before a start.

    A restored database may not record that the state was saved. The saved copy would then become stale.
    """
    if _wants_tpm(claim) and (definition := _definition(host, claim.server.uuid)) and has_tpm(definition.xml):
        host.connection.firmware.install_tpm(definition.folder)


def back_up(host: AgentHost, server_uuid: str) -> None:
    """Copy libvirt's UEFI variables and TPM state into the guest folder, for an evacuation or a backup.

    A failure becomes a warning on the server.
    """
    warnings = []
    try:
        if (definition := _definition(host, server_uuid)) is not None:
            _copy(host, definition)
    except HypervisorError as error:
        text = worded(
            "Could not copy the firmware state: {error} A backup or an evacuation would get an"
            " older one. The host keeps trying.",
            error=closed(error.message),
        )
        warnings.append(GuestWarning("firmware-not-copied", text))
    guest_warnings.record_for_server(host, server_uuid, "firmware-copy", warnings)


def back_up_all(host: AgentHost, view: HostView) -> None:
    for claim in view.live.values():
        uuid, is_uefi = claim.server.uuid, recorded(claim.spec.image_properties) == "uefi"
        if uuid not in view.busy and (is_uefi or _wants_tpm(claim)):
            with host.locks.try_hold(uuid) as free:
                if free:
                    back_up(host, uuid)


def _wants_tpm(claim: Claim) -> bool:
    return bool(stored_settings(claim.spec.full_flavor, claim.spec.image_properties).text("hw:tpm_version"))
