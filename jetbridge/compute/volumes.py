"""Gives a guest its volumes, and compares the volumes in the host's domains with the database."""

from __future__ import annotations

from collections.abc import Collection, Iterator
from contextlib import suppress

from jetbridge.compute import volume_files
from jetbridge.compute.devices.base import AuditFinding, HostView
from jetbridge.compute.host import AgentHost
from jetbridge.errors import Conflict, DomainNotFound
from jetbridge.model.block_device import BlockDevice
from jetbridge.model.claim import Claim
from jetbridge.model.server import Server
from jetbridge.model.volume import LOCAL
from jetbridge.virt.connection import DomainInfo
from jetbridge.virt.guest.volumes import GuestVolume, volumes_of
from jetbridge.virt.xml import parse_xml


def guest_volume(host: AgentHost, claim: Claim, device: BlockDevice) -> GuestVolume:
    connection = device.connection_on(claim.compute_node_id)
    if connection is None:
        raise Conflict(
            f"Volume {device.volume_id} is not connected to the server's host. Detach it and attach it again"
        )
    path = volume_files.path_of(host, connection.volume_id) if connection.kind == LOCAL else None
    return GuestVolume(connection, device.slot, path)


def differ(host: AgentHost, claim: Claim, domain: str) -> bool:
    """Return whether the definition lacks the boot volume, or names a file in an earlier volume folder.

    A stale copy may be in that folder.
    """
    if not claim.server.attached_volumes:
        return False
    disks = volumes_of(host.connection.domain_xml(domain, defined=True))
    return any(each.boots and each.volume_id not in disks for each in claim.server.attached_volumes) or any(
        source.get("file") != str(host.connection.volumes.path(volume_id))
        for volume_id, disk in disks.items()
        for source in parse_xml(disk).iterfind("source[@file]")
    )


def require_exclusive(host: AgentHost, server_uuid: str, devices: Collection[BlockDevice]) -> None:
    """Raise ``Conflict`` if another guest of this host has one of the volumes, as after a restore of the database."""
    if not devices:
        return
    if shared := in_other_guests(host, server_uuid) & {device.volume_id for device in devices}:
        raise Conflict(
            f"Volume {min(shared)} is still in another guest. An administrator can find it with `jetbridge audit`"
        )


def in_other_guests(host: AgentHost, server_uuid: str | None) -> set[str]:
    """Return the volumes of the host's domains, except those of this server's."""
    return {volume for info, in_domain in _volumes_by_domain(host) if info.uuid != server_uuid for volume in in_domain}


def unsafe_to_delete(host: AgentHost, server: Server) -> set[str]:
    """Return the server's volumes that another guest has, or that its own guest lacks.

    These must not be deleted with the server. After a restore, the database may still list a volume that a user has
    detached in order to keep it.
    """
    recorded, unsafe = {device.volume_id for device in server.volumes if device.volume_id}, set()
    for info, in_domain in _volumes_by_domain(host):
        if info.uuid != server.uuid:
            unsafe |= recorded & in_domain
        elif not server.stale_definition:
            unsafe |= recorded - in_domain
    return unsafe


def _volumes_by_domain(host: AgentHost) -> Iterator[tuple[DomainInfo, set[str]]]:
    """Yield the volumes that each domain runs or is defined with, whatever the database says."""
    for info in host.connection.domains():
        with suppress(DomainNotFound):
            defined_flags = (True,) if info.state == "shutoff" else (True, False)
            yield (
                info,
                {
                    each
                    for defined in defined_flags
                    for each in volumes_of(host.connection.domain_xml(info.name, defined=defined))
                },
            )


def findings(host: AgentHost, view: HostView) -> list[AuditFinding]:
    found, domains = [], list(_volumes_by_domain(host))
    holders = {volume: info.name for info, in_domain in domains for volume in in_domain}
    for info, in_domain in domains:
        server = view.servers.get(info.uuid)
        if info.uuid in view.busy or (server is None and info.uuid in view.claimants):
            continue
        recorded = {str(device.volume_id) for device in server.attached_volumes} if server else set()
        reboot = f"`openstack server reboot --hard {info.uuid}`"
        for volume in sorted(in_domain - recorded):
            fix = f"Keep it with `openstack server add volume {info.uuid} {volume}`, or remove it with {reboot}"
            text = f"has volume {volume}, which the database does not attach to it"
            found.append(AuditFinding("domains", info.name, f"{text}. {fix}" if server else text))
        if server and not server.stale_definition:
            for volume in sorted(recorded - in_domain):
                remove = f"`openstack server remove volume {info.uuid} {volume}`"
                fix = f"Add it with {reboot}, or run {remove}"
                if volume in holders:  # a reboot would stop the guest, and then fail to start it
                    fix = f"It cannot start again while {holders[volume]} has that volume. To leave it there, run {remove}"
                found.append(AuditFinding("domains", info.name, f"lacks its volume {volume}. {fix}"))
    return found
