"""Compares a host's rows with its hypervisor and with Placement. Changes nothing."""

from __future__ import annotations

import shlex
from collections import defaultdict
from collections.abc import Mapping, Sequence
from contextlib import suppress

from jetbridge.compute import (
    full_disk,
    guest_warnings,
    lost_disks,
    manual_edits,
    ownership,
    released_guests,
    shares,
    store,
    volume_records,
    volumes,
)
from jetbridge.compute.devices.base import AuditFinding, HasProviders, HostView, drivers_with
from jetbridge.compute.holders import known_guests, known_servers, orphaned_domains
from jetbridge.compute.host import AgentHost
from jetbridge.compute.reporting.allocations import classify_consumers
from jetbridge.db import providers, used_devices
from jetbridge.db.providers import ProviderRecord
from jetbridge.errors import JetbridgeError, PlacementUnknownName
from jetbridge.model.claim import Claim, Role
from jetbridge.model.disk import DiskKind, UnusedDisk, revert_advice
from jetbridge.model.guests.guest_warning import UNDEFINED
from jetbridge.model.request_group import RequestGroup
from jetbridge.model.server import VmState
from jetbridge.placement.client import PlacementClient
from jetbridge.placement.host_tree import server_resources
from jetbridge.placement.records import Resources
from jetbridge.rpc import replies
from jetbridge.virt.connection import DomainInfo


def audit(host: AgentHost) -> list[AuditFinding]:
    """Return the differences found.

    Raises ``HypervisorError`` or ``PlacementUnavailable`` if a source cannot be read.
    """
    findings = _findings(host)
    # The sources are not read atomically, so a concurrent operation can look like a difference. Report only the
    # findings that a second read confirms.
    return [finding for finding in _findings(host) if finding in findings] if findings else []


def _findings(host: AgentHost) -> list[AuditFinding]:
    view = store.view(host)
    domains = list(view.domains.values())
    placed = {uuid: server.domain_name for uuid, server in view.servers.items()}
    findings = [finding for driver in host.drivers for finding in driver.audit(view)]
    # A start that has moved its server may wait for devices before it defines the domain.
    busy = view.busy | {uuid for uuid, server in view.servers.items() if server.is_released and server.task_state}
    for uuid, warnings in guest_warnings.on_host(host, guest_warnings.DEFINITION).items():
        if any(each.code == UNDEFINED for each in warnings):
            busy |= {uuid}
    findings += _domain_findings(placed, busy, domains, orphaned_domains(host, domains, view.claimants, view.busy))
    owners = host.connection.folders.owners()
    findings += _unknown_guests(host, domains, placed, owners)
    findings += _guests_of_other_hosts(host, view)
    findings += full_disk.findings(host, domains)
    findings += volumes.findings(host, view)
    findings += manual_edits.findings(host, view)
    findings += released_guests.findings(view)
    findings += shares.findings(host, view)
    findings += _lost_disk_findings(host, view)
    findings += volume_records.findings(host)
    findings += _reverted_resizes(host, view)
    findings += _guests_without_disks(view, owners)
    findings += [_retained_disk_finding(host, claim) for claim in view.claims if _is_earlier_disk(claim)]
    if host.placement is not None:
        findings += _allocation_findings(host, host.placement.by(host.source), view)
    return findings


def _domain_findings(
    placed: Mapping[str, str], busy: frozenset[str], domains: Sequence[DomainInfo], orphans: Sequence[DomainInfo]
) -> list[AuditFinding]:
    defined = {info.uuid for info in domains}
    orphan_findings = [
        AuditFinding(
            "domains",
            info.name,
            f"is an orphan of server {info.uuid}, which is not on this host. Reconciliation will remove it",
        )
        for info in orphans
    ]
    advice = (
        "After a restore, run `jetbridge adopt`. Otherwise `openstack server start` defines it, if its folder exists"
    )
    return orphan_findings + [
        AuditFinding("domains", name, f"of server {uuid} does not exist. {advice}")
        for uuid, name in placed.items()
        if uuid not in defined and uuid not in busy
    ]


def _guests_of_other_hosts(host: AgentHost, view: HostView) -> list[AuditFinding]:
    known = known_servers(host, view.domains.keys() - view.claimants - view.busy)
    text = "is a guest of server {}, which the database does not place on this host. It is left alone, with its devices"
    return [
        AuditFinding("domains", view.domains[uuid].name, text.format(uuid))
        for uuid in sorted(known - known_guests(host, known))
    ]


def _reverted_resizes(host: AgentHost, view: HostView) -> list[AuditFinding]:
    return [
        AuditFinding("domains", server.folder, f"of server {server.uuid} is missing. {revert_advice(server.uuid)}")
        for server in view.servers.values()
        if server.vm_state is VmState.RESIZED and not server.task_state and not ownership.owns_folder(host, server)
    ]


def _guests_without_disks(view: HostView, owners: Mapping[str, str | None]) -> list[AuditFinding]:
    """Other findings cover a server without a domain, and one whose disks are in another folder."""
    unaccounted = view.domains.keys() - view.busy - set(owners.values())
    advice = "Check that the host's disk is mounted. If the data is lost, run `jetbridge backups restore --all`"
    return [
        AuditFinding("domains", server.folder, f"of server {uuid} has no disks on this host. {advice}")
        for uuid, server in view.servers.items()
        if uuid in unaccounted and server.launched_at is not None and server.folder not in owners
    ]


def _is_earlier_disk(claim: Claim) -> bool:
    return claim.role is Role.RETAINED and not claim.server.deleted


def _retained_disk_finding(host: AgentHost, claim: Claim) -> AuditFinding:
    path = host.connection.folders.path(claim.server.folder)
    text = f"is an earlier disk of server {claim.server.uuid}. It stays in {path} until the server is deleted."
    text += f" {UnusedDisk(claim.server.folder, DiskKind.RETAINED, host.name).advice}"
    return AuditFinding("domains", claim.server.folder, text, notice=True)


def _removal_commands(info: DomainInfo) -> list[str]:
    stop = [] if info.state == "shutoff" else [f"virsh destroy {info.uuid}"]
    return [*stop, f"virsh undefine --nvram {info.uuid}"]


def _lost_disk_findings(host: AgentHost, view: HostView) -> list[AuditFinding]:
    return [_deleted_disk_finding(host, disk) or _lost_disk_finding(host, disk, view) for disk in lost_disks.find(host)]


def _deleted_disk_finding(host: AgentHost, disk: UnusedDisk) -> AuditFinding | None:
    if not disk.expires or store.server(host, str(disk.server)) is not None:
        return None
    text = f"holds a disk of the deleted server {disk.server}. The host will erase it. {disk.advice}"
    return AuditFinding("domains", disk.id, text, notice=True)


def _lost_disk_finding(host: AgentHost, disk: UnusedDisk, view: HostView) -> AuditFinding:
    name = f"{disk.note.name} ({disk.server})" if disk.note else disk.server
    guest = view.domains.get(str(disk.server)) if disk.guest else None
    by_hand = [*(_removal_commands(guest) if guest else ()), shlex.join(["rm", "-r", str(disk.path)])]
    server, caution = store.server(host, str(disk.server)), "After a restore it may be the newest one."
    is_elsewhere = server is not None and server.host not in (None, host.name)
    with host.database.read() as conn:
        is_credible = disk.verified and disk.guest is not None and used_devices.was_ever_restored(conn)
    if server is not None and is_elsewhere and is_credible:
        caution = f"The server has probably moved here from host {server.host} since the backup: run `jetbridge adopt`."
    elif server is not None and is_elsewhere and disk.joined:
        caution = (
            f"The server is on host {server.host}, and only this host says that the disk is its own. Recover it only if"
            " the server moved here after the backup of a restored database."
        )
    text = (
        f"holds a disk of server {name} that the database has no record of, and is left alone. {caution}"
        f" {disk.advice} (or: {'; '.join(by_hand)})"
    )
    return AuditFinding("domains", disk.id, text)


def _unknown_guests(
    host: AgentHost, domains: Sequence[DomainInfo], placed: Mapping[str, str], owners: Mapping[str, str | None]
) -> list[AuditFinding]:
    """List the domains and guest folders that the database has no server for, with the commands that remove them."""
    folders = host.connection.folders
    known = known_servers(host, [*(info.uuid for info in domains), *filter(None, owners.values())])
    unknown_folders = {
        name for name, owner in owners.items() if owner not in known and (owner or name not in placed.values())
    }
    findings = []
    for info in domains:
        has_folder = info.name in unknown_folders and owners[info.name] in (None, info.uuid)
        if has_folder:
            unknown_folders.remove(info.name)
        if info.uuid in known or info.uuid in owners.values():  # a domain that owns a folder is reported as a lost disk
            continue
        commands = _removal_commands(info)
        if has_folder:
            commands.append(shlex.join(["rm", "-r", str(folders.path(info.name))]))
        text = f"is not in the database and is left alone, with its devices. To remove it: {'; '.join(commands)}"
        findings.append(AuditFinding("domains", info.name, text, notice=not has_folder))
    for name in sorted(name for name in unknown_folders if name.startswith("instance-") and not owners[name]):
        command = shlex.join(["rm", "-r", str(folders.path(name))])
        findings.append(AuditFinding("domains", name, f"is a guest folder without a server. To remove it: {command}"))
    return findings


def _allocation_findings(host: AgentHost, client: PlacementClient, view: HostView) -> list[AuditFinding]:
    node = view.node
    with host.database.read() as conn:
        records = providers.of_node(conn, node.id)
    if not node.reported:
        return [AuditFinding("allocations", host.name, "is not reported to Placement yet")]
    in_placement = {provider.uuid for provider in client.in_tree(node.uuid)}
    findings = [
        AuditFinding("allocations", record.name, "is recorded as a provider but is missing from Placement")
        for record in records
        if record.uuid not in in_placement
    ]
    allocated = client.provider_allocations(node.uuid)
    consumers = classify_consumers(host, node, allocated)
    busy = view.busy | consumers.moving
    required = {
        claim.consumer: server_resources(claim.spec.flavor, claim.topology)
        for claim in view.live.values()
        if not claim.overlaps
    }
    findings += [
        AuditFinding("allocations", uuid, "has an orphaned allocation on this host")
        for uuid in sorted(consumers.orphans)
    ]
    findings += [
        AuditFinding("allocations", uuid, "has an allocation on the host but is not a known server")
        for uuid in sorted(consumers.unknown)
    ]
    findings += [
        AuditFinding("allocations", uuid, "is on this host but has no allocation in Placement")
        for uuid in sorted(consumers.lacking)
    ]
    findings += [
        AuditFinding(
            "allocations",
            uuid,
            f"takes {_format_amounts(required[uuid])} of the host and has {_format_amounts(allocation)} of it allocated",
        )
        for uuid, allocation in sorted(allocated.items())
        if uuid in required and uuid not in busy and not required[uuid].items() <= allocation.items()
    ]
    unused = _unused_providers(client, node.uuid, records)
    for driver in drivers_with(HasProviders, host.drivers):
        for record in records:
            owned = (
                driver.allocated(view, record) if record.kind == driver.kind and record.uuid in in_placement else None
            )
            if owned or (owned is not None and record.uuid not in unused):
                findings += _provider_findings(record, client, owned, busy, driver.noun)
    return findings


def _unused_providers(client: PlacementClient, root_uuid: str, records: Sequence[ProviderRecord]) -> set[str]:
    """Return the device providers that have one class, and all of it free. Equal providers share one request."""
    by_capacity = defaultdict(set)
    for record in records:
        if record.kind != providers.ROOT and len(record.inventories) == 1:
            [(name, inventory)] = record.inventories.items()
            by_capacity[name, inventory["total"]].add(record.uuid)
    unused: set[str] = set()
    for (name, total), uuids in by_capacity.items():
        with suppress(PlacementUnknownName):
            unused |= uuids.intersection(client.eligible(RequestGroup("", {name: total}), root_uuid))
    return unused


def _format_amounts(resources: Resources) -> str:
    return ", ".join(f"{name}:{amount}" for name, amount in sorted(resources.items()))


def _provider_findings(
    record: ProviderRecord, client: PlacementClient, owned: Mapping[str, int], busy: frozenset[str], noun: str
) -> list[AuditFinding]:
    """Compare a provider's allocations with the owners of its devices."""
    allocated = {
        consumer: sum(amounts.values()) for consumer, amounts in client.provider_allocations(record.uuid).items()
    }
    findings = []
    for server in sorted((owned.keys() | allocated.keys()) - busy):
        in_placement, in_database = allocated.get(server, 0), owned.get(server, 0)
        if in_placement != in_database:
            findings.append(
                AuditFinding(
                    "allocations",
                    record.name,
                    f"server {server} owns {in_database} of its {noun} and has {in_placement} of it allocated",
                )
            )
    return findings


def audit_message(host: AgentHost) -> replies.Audit:
    """Return the RPC response. If libvirt or Placement cannot be read, that error is the only finding."""
    try:
        return {"findings": [finding.to_json() for finding in audit(host)]}
    except JetbridgeError as error:
        return {"findings": [AuditFinding("unknown", host.name, f"can't be audited: {error.message}").to_json()]}
