"""Compare the devices that domains use with the owners in the database."""

from __future__ import annotations

from collections.abc import Collection, Iterable, Mapping
from contextlib import suppress

from jetbridge.compute.host import AgentHost
from jetbridge.db import claims, operations, restore_holds, restores, servers
from jetbridge.db.connection import Connection
from jetbridge.db.server_filter import ServerFilter
from jetbridge.errors import DomainNotFound
from jetbridge.model.claim import Role
from jetbridge.model.server import Server
from jetbridge.model.workflow import WORKFLOWS
from jetbridge.virt.connection import DomainInfo
from jetbridge.virt.guest import definition
from jetbridge.virt.holders import RUNNING, Holders, read_holders


def known_servers(host: AgentHost, uuids: Iterable[str]) -> frozenset[str]:
    """Return those UUIDs that the database has a server for, deleted or not."""
    wanted = frozenset(uuids)
    if not wanted:
        return wanted
    with host.database.read() as conn:
        return frozenset(servers.find_uuids(conn, ServerFilter(uuids=wanted, deleted=None)))


def unrecorded_folders(host: AgentHost, owners: Mapping[str, str | None]) -> dict[str, str]:
    """Return those folders of known servers that no claim names, with their owners.

    Every unshelve, move and rebuild creates a folder. A database restored from before it has no claim for that folder.
    """
    known = known_servers(host, filter(None, owners.values()))
    with host.database.read() as conn:
        found = [servers.get(conn, uuid, deleted_too=True) for uuid in known]
        claimed = {claim.server.folder for server in found for claim in claims.of_server(conn, server)}
    return {name: uuid for name, uuid in owners.items() if uuid in known and name not in {*claimed, f".{uuid}"}}


def known_guests(host: AgentHost, uuids: Iterable[str]) -> frozenset[str]:
    """Return the domain UUIDs that the database accounts for: by a claim on this host, a failed build or a deletion.

    Only these may be removed. Any other guest is newer than a restored database, or from a host that was removed or renamed.
    """
    known = known_servers(host, uuids)
    if not known:
        return known
    with host.database.read() as conn:
        not_placed_here = known.difference(servers.find_uuids(conn, ServerFilter(uuids=known, host=host.name)))
        undeleted = servers.get_many(conn, list(not_placed_here))
        unrecorded = {uuid for uuid, server in undeleted.items() if not _was_scheduled_to_host(conn, host, server)}
        unrecorded |= restores.with_cancelled_build(conn, not_placed_here)
        # Such a server was deleted while this host was forced down. That decided only about its recorded disk.
        deleted = {uuid for uuid in not_placed_here - undeleted.keys() if restore_holds.is_from_backup(conn, uuid)}
    if not (recorded := (undeleted.keys() | deleted) - unrecorded):
        return known - unrecorded
    folders = host.connection.folders
    used_folders = {
        name: uuid
        for name, uuid in folders.owners().items()
        if uuid in recorded and (uuid in deleted or undeleted[uuid].launched_at or folders.was_in_service(name))
    }
    newer_than_database = {
        uuid for name, uuid in unrecorded_folders(host, used_folders).items() if uses_folder(host, uuid, name)
    }
    return known - unrecorded - newer_than_database


def _was_scheduled_to_host(conn: Connection, host: AgentHost, server: Server) -> bool:
    if any(claim.host == host.name and claim.role is not Role.RETAINED for claim in claims.of_server(conn, server)):
        return True
    builds = [each for each in operations.of_server(conn, server.uuid) if WORKFLOWS[each.kind].creates]
    # A build that failed permanently does not record its last host.
    return any(
        each.state == "failed" or host.name in each.tried_hosts or (each.host == host.name and each.state != "done")
        for each in builds
    )


def uses_folder(host: AgentHost, server_uuid: str, folder: str) -> bool:
    """Return whether the server has a domain on this host that uses files in the folder."""
    info = host.connection.domain_by_uuid(server_uuid)
    with suppress(DomainNotFound):
        return info is not None and f"/{folder}/" in host.connection.domain_xml(info.name)
    return False


def unknown_holders(host: AgentHost) -> Holders:
    """Return the devices of guests that the database does not know. Raises ``HypervisorError``."""
    domains = host.connection.domains()
    known = known_guests(host, (info.uuid for info in domains))
    return devices_of(host, [info for info in domains if info.uuid not in known])


def has_unknown_guests(host: AgentHost) -> bool:
    """Return whether the host has guest folders or domains of another database. Raises ``HypervisorError``."""
    owners = set(filter(None, host.connection.folders.owners().values()))
    domains = {info.uuid: info for info in host.connection.domains()}
    known = known_servers(host, {*owners, *domains})
    return bool(owners - known) or any(_is_ours(host, domains[uuid]) for uuid in domains.keys() - known)


def _is_ours(host: AgentHost, domain: DomainInfo) -> bool:
    with suppress(DomainNotFound):
        return definition.is_jetbridges(host.connection.domain_xml(domain.name))
    return False


def holders_of(host: AgentHost, domains: Collection[DomainInfo]) -> Holders:
    """Return the devices of running guests, and of stopped guests that the database does not know.

    Raises ``HypervisorError``.
    """
    stopped_servers = known_guests(host, (info.uuid for info in domains if info.state not in RUNNING))
    return devices_of(host, [info for info in domains if info.uuid not in stopped_servers])


def devices_of(host: AgentHost, domains: Iterable[DomainInfo]) -> Holders:
    return read_holders(host.connection, host.files, domains)


def orphaned_domains(
    host: AgentHost, domains: Iterable[DomainInfo], here: Collection[str], busy: Collection[str]
) -> list[DomainInfo]:
    """Return the domains of known servers that have no claim on this host (``here``) and no operation (``busy``)."""
    candidates = [info for info in domains if info.uuid not in here and info.uuid not in busy]
    known = known_guests(host, (info.uuid for info in candidates))
    return [info for info in candidates if info.uuid in known]


def describe_use(holder: DomainInfo) -> str:
    return f"domain {holder.name} {'is defined' if holder.state == 'shutoff' else 'runs'} with it"
