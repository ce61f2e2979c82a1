"""Compares the guests of a host's servers with a restored database, which has missed what happened since its backup."""

from __future__ import annotations

import logging
import threading
from collections.abc import Collection
from contextlib import suppress
from dataclasses import replace
from functools import partial

from jetbridge.compute import lost_disks, ownership, store
from jetbridge.compute.devices.base import HostView
from jetbridge.compute.holders import devices_of, uses_folder
from jetbridge.compute.host import AgentHost, log_fields
from jetbridge.db import compute_nodes, device_health, restore_holds, used_devices, volumes
from jetbridge.db.codec import flavor_to_json
from jetbridge.db.connection import Connection
from jetbridge.errors import DomainNotFound, GuestXmlInvalid, JetbridgeError
from jetbridge.model import states
from jetbridge.model.adoption import Goal, Guest, nic_differences, of_guest
from jetbridge.model.claim import Claim, Role
from jetbridge.model.footprint import frees_devices
from jetbridge.model.restore_hold import GuestReport
from jetbridge.model.server import Server
from jetbridge.pci.lost_cards import is_lost
from jetbridge.pci.used import returned_to
from jetbridge.rpc import replies
from jetbridge.steps import noted_changes
from jetbridge.virt.connection import DomainInfo
from jetbridge.virt.guest import hostdevs_of, mdevs_of
from jetbridge.virt.guest.nics import all_macs
from jetbridge.virt.guest.volumes import slots_of
from jetbridge.virt.holders import RUNNING
from jetbridge.virt.nodedev import parse_node_device
from jetbridge.volume.slots import record_attached

logger = logging.getLogger(__name__)


def record_volumes(host: AgentHost, view: HostView) -> bool:
    """Record the free local volumes that the guests have. Return whether there were any."""
    with host.database.read() as conn:
        free = volumes.unattached_on(conn, host.name) if view.servers and used_devices.was_ever_restored(conn) else ()
    found = False
    if free:
        for claim, info in _idle_guests(view):
            uuid = claim.server.uuid
            # A stopped guest is about to lose the volumes that were detached while the host was down.
            leaving = () if info.state in RUNNING else claim.server.detached_volumes
            with host.locks.try_hold(uuid) as is_idle, suppress(DomainNotFound, GuestXmlInvalid):
                slots = (
                    slots_of(host.connection.domain_xml(info.name)) if is_idle and not store.is_busy(host, uuid) else {}
                )
                for volume_id, slot in slots.items():
                    if volume_id not in free or slot is None or volume_id in leaving:
                        continue
                    if host.database.write(partial(record_attached, server_uuid=uuid, volume_id=volume_id, slot=slot)):
                        text = "Volume %s was attached to server %s after the backup, and is recorded again"
                        logger.warning(text, volume_id, uuid, extra=log_fields(None, uuid))
                        found = True
    return found


class RestoreReport:
    """Reports which of the host's servers have changed since a restored backup. Admission holds them."""

    def __init__(self, host: AgentHost) -> None:
        self._host = host
        self._lock = threading.Lock()  # an older report must not be stored after a newer one
        self._was_restored = True  # until the database says otherwise. A restore starts a new agent

    def refresh(self) -> None:
        """If the host cannot be read, its servers stay on hold."""
        with self._lock:
            try:
                if self._was_restored:
                    self._report()
            except JetbridgeError as error:
                logger.warning("Could not compare host %s with the database; will retry: %s", self._host.name, error)

    def _report(self) -> None:
        host = self._host
        with host.database.read() as conn:
            self._was_restored = used_devices.was_ever_restored(conn)
            is_first = restore_holds.is_unreported(conn, host.name)
            stored = restore_holds.reports_of_host(conn, host.name)
        due = {uuid for uuid, report in stored.items() if is_first or report is not GuestReport.UNCHANGED}
        if not (is_first or due):
            return
        view = store.view(host)
        if is_first:
            lost_disks.require_report(host)
            if record_volumes(host, view):
                view = store.view(host)
            view = replace(view, busy=frozenset())  # the cancelled operations may still be correcting Placement
            _record_noted_changes(host, view, due)
        found = _changes(host, view)
        changed = {*found["goals"], *found["grown"], *found["detached"].values()}
        if is_first:
            reclaim_devices(host, [view.domains[uuid] for uuid in found["goals"] if uuid in view.domains])
        reports = {}
        for uuid in (due & view.servers.keys()) - view.busy:
            if uuid in changed:
                reports[uuid] = GuestReport.CHANGED
            elif ownership.owns_folder(host, view.servers[uuid]):
                reports[uuid] = GuestReport.UNCHANGED
            else:
                reports[uuid] = GuestReport.ABSENT
        news = {uuid: report for uuid, report in reports.items() if report is not stored[uuid]}
        if news or is_first:
            host.database.write(partial(restore_holds.store_reports, node_id=view.node.id, reports=news))


def keep_drives(host: AgentHost, guest: DomainInfo, server: Server) -> None:
    """Give the drives of a guest that is being recovered to the server's project. A restore withholds them from all.

    A stopped guest proves nothing about a drive that another guest has too.
    """
    addresses = set(devices_of(host, [guest]))
    if guest.state not in RUNNING:
        addresses -= set(devices_of(host, [other for other in host.connection.domains() if other.uuid != guest.uuid]))
    if not addresses:
        return
    node_id = store.node(host).id

    def write(conn: Connection) -> None:
        compute_nodes.lock(conn, node_id)
        uses = [use for use in used_devices.of_node(conn, node_id).values() if use.address in addresses]
        drives = [drive for use in uses if (drive := returned_to(use, server.uuid, server.project_id))]
        used_devices.change(conn, node_id, save=drives)

    host.database.write(write)


def reclaim_devices(host: AgentHost, guests: Collection[DomainInfo]) -> None:
    """Record the devices that Jetbridge made for these guests after the backup. They would count as another system's."""
    names = devices_of(host, guests).keys()
    for driver in host.drivers:
        driver.reclaim(names)


def _record_noted_changes(host: AgentHost, view: HostView, server_uuids: Collection[str]) -> None:
    for server in (each for uuid, each in view.servers.items() if uuid in server_uuids):
        note = lost_disks.trusted_note(host, server) if uses_folder(host, server.uuid, server.folder) else None
        if note is None or server.compute_node_id is None:
            continue
        record = partial(
            noted_changes.record, compute_node_id=server.compute_node_id, server_uuid=server.uuid, note=note
        )
        if names := host.database.write(record):
            text = "Server %s was changed after the backup. This is recorded again: %s"
            logger.warning(text, server.uuid, ", ".join(names), extra=log_fields(None, server.uuid))


def changes(host: AgentHost) -> replies.GuestChanges:
    """Name the servers that were started, released or shelved, have another flavor or disk size, or have lost a volume."""
    with host.database.read() as conn:
        was_restored = used_devices.was_ever_restored(conn)
    view = store.view(host)
    found = _changes(host, view) if was_restored else _no_changes()
    return {**found, "lost_cards": lost_cards_of(host, view.domains.values())}


def lost_cards_of(host: AgentHost, guests: Collection[DomainInfo]) -> dict[str, list[str]]:
    """Return, by server, the devices of running guests whose card is lost. The database may not know these guests."""
    holders = devices_of(host, [each for each in guests if each.state in RUNNING])
    if not holders:
        return {}
    cards = _cards_of_devices(host)
    with host.database.read() as conn:
        records = device_health.of_node(conn, compute_nodes.of_host(conn, host.name).id)
    found: dict[str, list[str]] = {}
    for name, guest in sorted(holders.items()):
        if name not in cards or is_lost(records.get(cards[name])):
            found.setdefault(guest.uuid, []).append(cards.get(name, name))
    return found


def _cards_of_devices(host: AgentHost) -> dict[str, str]:
    """Return the card of each PCI function and mdev. That of a VF is its PF, and that of an mdev is its parent's."""
    devices = [parse_node_device(document) for document in host.connection.node_devices()]
    functions = {each.name: each.pci for each in devices if each.pci}
    cards = {each.address: each.parent_addr or each.address for each in functions.values()}
    for each in devices:
        if each.mdev and each.parent in functions:
            cards[each.mdev.uuid] = cards[functions[each.parent].address]
    return cards


def _no_changes() -> replies.GuestChanges:
    return {"goals": {}, "flavors": {}, "grown": {}, "detached": {}, "nics": {}}


def _changes(host: AgentHost, view: HostView) -> replies.GuestChanges:
    found = _no_changes()
    for uuid, server in view.servers.items():
        has_guest = uuid in view.domains or uuid in view.busy or ownership.owns_folder(host, server)
        if server.flavor.volume_backed and not has_guest and server.vm_state in states.SHELVE.vm_states:
            found["goals"][uuid] = Goal.SHELVED.value
    for claim, info in _idle_guests(view):
        server = claim.server
        if not uses_folder(host, server.uuid, server.folder):  # it has a newer disk, and is adopted with that
            continue
        with suppress(DomainNotFound, GuestXmlInvalid):
            xml, flavor = host.connection.domain_xml(info.name), lost_disks.noted_flavor(host, server)
            if flavor is not None and flavor.flavorid != server.flavor.flavorid:
                found["flavors"][server.uuid] = flavor_to_json(flavor)
            elif flavor is not None and flavor.grown_gb > server.flavor.grown_gb:
                found["grown"][server.uuid] = flavor.root_gb
            if goal := _goal(host, claim, info, xml, has_new_flavor=server.uuid in found["flavors"]):
                found["goals"][server.uuid] = goal.value
            if differences := nic_differences(server, all_macs(xml)):
                found["nics"][server.uuid] = differences
            data = {str(each.volume_id) for each in server.attached_volumes if not each.boots}
            found["detached"] |= dict.fromkeys(sorted(data - slots_of(xml).keys()), server.uuid)
    return found


def _goal(host: AgentHost, claim: Claim, info: DomainInfo, xml: str, *, has_new_flavor: bool) -> Goal | None:
    # Ports and drives stay with a released server, and some ports are no host devices in the definition.
    kept = {name: request for driver in host.drivers_of(claim) for name, request in driver.kept(None, claim).items()}
    guest = Guest(
        is_running=info.state in RUNNING,
        devices=frozenset((*hostdevs_of(xml), *mdevs_of(xml))).difference(kept),
        has_new_flavor=has_new_flavor,
    )
    recorded = frozenset(host.functions_of(claim)).difference(kept)
    return of_guest(guest, claim.server, recorded, frees_devices(claim.spec, kept.values()))


def _idle_guests(view: HostView) -> list[tuple[Claim, DomainInfo]]:
    return [
        (claim, view.domains[claim.server.uuid])
        for claim in view.live.values()
        if claim.role is Role.CURRENT and claim.server.uuid in view.domains and claim.server.uuid not in view.busy
    ]
